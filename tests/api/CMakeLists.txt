find_package(Python3 REQUIRED COMPONENTS Interpreter)

esaas_library(esaas_api_test_support
  SOURCES fake_front.cc test_api.cc test_client.cc
  DEPS esaas_routes GTest::gtest
  PRECOMPILED edge)

esaas_test(api_http_test
  SOURCES problem_test.cc request_reader_test.cc router_test.cc target_test.cc
  DEPS esaas_http
  PRECOMPILED edge)

esaas_test(api_routes_test
  SOURCES access_test.cc bad_input_test.cc change_routes_test.cc closed_stream_test.cc cluster_routes_test.cc companion_routes_test.cc security_routes_test.cc console_routes_test.cc digest_routes_test.cc event_stream_test.cc export_routes_test.cc http_conduct_test.cc ledger_routes_test.cc log_routes_test.cc openapi_test.cc
          operation_routes_test.cc billing_routes_test.cc pages_test.cc past_routes_test.cc read_stop_test.cc refusals_test.cc report_routes_test.cc sink_routes_test.cc snapshot_routes_test.cc tenant_routes_test.cc terms_routes_test.cc token_uses_test.cc undo_route_test.cc why_routes_test.cc
          fleet_routes_test.cc id_token_test.cc monitoring_routes_test.cc people_routes_test.cc
  DEPS esaas_api_test_support esaas_monitor esaas_test_certificates PkgConfig::CJOSE
  TIMEOUT 300
  PRECOMPILED edge)

esaas_test(api_config_test
  SOURCES config_test.cc log_test.cc secret_file_test.cc
  DEPS esaas_config)

esaas_test(api_wiring_test
  SOURCES cloud_event_test.cc wiring_test.cc
  DEPS esaas_serve)

esaas_test(api_backups_test
  SOURCES backup_keeper_test.cc
  DEPS esaas_api_test_support esaas_serve esaas_store_samples
  PRECOMPILED edge)

# What `serve` does while the disk is full, and before and after.
esaas_test(api_lives_test
  SOURCES first_token_test.cc lives_test.cc
  DEPS esaas_api_test_support esaas_serve
  PRECOMPILED edge)

esaas_test(api_cli_test
  SOURCES cli_test.cc cli_events_test.cc cli_export_test.cc cli_files_test.cc past_cli_test.cc
  DEPS esaas_api_test_support esaas_cli esaas_store_samples)

# Clocks that are set while the controller runs, and between its lives.
esaas_test(api_clock_test SOURCES life_clock_test.cc DEPS esaas_serve)

# What the README and the manual tell people to type. No unit test: those run where only they are built.
add_test(NAME manual_test COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/manual_test.py $<TARGET_FILE:esaas>)
set_tests_properties(manual_test PROPERTIES LABELS manual)

# What users' programs rely on.
add_test(NAME kept_contract_test COMMAND ${python_with_yaml} ${CMAKE_CURRENT_SOURCE_DIR}/kept_contract_test.py
         $<TARGET_FILE:esaas> ${CMAKE_BINARY_DIR}/api/openapi.yaml)
set_tests_properties(kept_contract_test PROPERTIES LABELS manual)

# What the API says of itself, beside what it answered in api_routes_test.
set(answers ${CMAKE_CURRENT_BINARY_DIR}/answers.jsonl)
set_tests_properties(api_routes_test PROPERTIES ENVIRONMENT ESAAS_RECORDED_ANSWERS=${answers} FIXTURES_SETUP answers)
add_test(NAME openapi_answers_test COMMAND ${python_with_yaml} ${CMAKE_CURRENT_SOURCE_DIR}/openapi_answers_test.py ${answers})
set_tests_properties(openapi_answers_test PROPERTIES LABELS unit TIMEOUT 120 FIXTURES_REQUIRED answers)
