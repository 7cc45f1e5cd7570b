# One program, several entries: the model is a unit test, the real nodes (10 s a scenario) are contract tests. README.md says
# which versions run where.
esaas_test(elasticsearch_contract_test
  SOURCES contract_test.cc lab.cc model_lab.cc plain_http.cc real_lab.cc
  DEPS esaas_model_elasticsearch esaas_elasticsearch_text fmt::fmt
  LABELS contract
  TIMEOUT 1500)
set_tests_properties(elasticsearch_contract_test PROPERTIES ENVIRONMENT GTEST_FILTER=*Real2_3_3*
                     COST 300)  # begins first: few others take so many seconds
add_test(NAME elasticsearch_contract_of_others_test
  COMMAND elasticsearch_contract_test --gtest_filter=*Real*-*Real2_3_3*:Current/*)
set_tests_properties(elasticsearch_contract_of_others_test PROPERTIES LABELS matrix TIMEOUT 1500)
add_test(NAME elasticsearch_model_contract_test
  COMMAND elasticsearch_contract_test --gtest_filter=*Model*)
set_tests_properties(elasticsearch_model_contract_test PROPERTIES LABELS unit TIMEOUT 60)
add_dependencies(unit_tests elasticsearch_contract_test)

foreach(engine 8_19 9_2 opensearch_1_3 opensearch_2_19 opensearch_3_3)
  add_test(NAME engine_contract_${engine}_test COMMAND elasticsearch_contract_test --gtest_filter=*Real${engine}_*)
  set_tests_properties(engine_contract_${engine}_test PROPERTIES LABELS matrix TIMEOUT 1500 PROCESSORS 2)
endforeach()
set_tests_properties(engine_contract_8_19_test engine_contract_opensearch_2_19_test PROPERTIES LABELS contract)
