esaas_test(advice_test
  SOURCES checks_test.cc examine_test.cc patient.cc replay_test.cc
  DEPS esaas_advice esaas_cli esaas_routes esaas_history esaas_store_samples esaas_test_story)
