find_package(Python3 REQUIRED COMPONENTS Interpreter)

esaas_test(api_ha_test
  SOURCES ha_config_test.cc peer_service_test.cc term_end_test.cc
  DEPS esaas_api_test_support esaas_cli esaas_serve esaas_store_samples
  PRECOMPILED edge)

add_executable(log_on_kafka ${PROJECT_SOURCE_DIR}/tests/store/event_log_suite_test.cc fence_test.cc)
target_compile_definitions(log_on_kafka PRIVATE ESAAS_ON_KAFKA)
target_compile_options(log_on_kafka PRIVATE ${quick_to_compile})
target_link_libraries(log_on_kafka PRIVATE esaas_kafka_log esaas_store_samples esaas_warnings GTest::gmock GTest::gtest_main)
add_test(NAME log_on_kafka_test COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/log_on_kafka_test.py $<TARGET_FILE:log_on_kafka>)
set_tests_properties(log_on_kafka_test PROPERTIES LABELS contract TIMEOUT 600 SKIP_RETURN_CODE 77)
