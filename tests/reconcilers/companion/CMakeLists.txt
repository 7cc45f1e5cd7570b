esaas_test(companion_kinds_test SOURCES configured_test.cc life_test.cc DEPS esaas_config esaas_test_world)
esaas_test(lag_faults_test SOURCES lag_faults_test.cc DEPS esaas_kafka_client rdkafka)

add_executable(read_lag read_lag.cc)
target_link_libraries(read_lag PRIVATE esaas_config esaas_kafka_client esaas_warnings)
