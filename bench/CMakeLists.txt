# One program per question. ctest runs each at smoke size (label bench), so that none rots; for figures run the program
# of a release build by itself.
find_package(benchmark REQUIRED)

function(esaas_bench name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPS" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE ${ARG_DEPS} esaas_warnings esaas_allocator benchmark::benchmark)
  add_test(NAME ${name} COMMAND ${name})
  set_tests_properties(${name} PROPERTIES LABELS bench TIMEOUT 120 ENVIRONMENT ESAAS_BENCH_SMOKE=1)
endfunction()

# The real program on Kafka. At smoke size it has one broker; without Kafka's jars it is skipped.
function(esaas_kafka_bench name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPS" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE ${ARG_DEPS} esaas_http_load esaas_allocator)
  add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/bench/with_kafka.py 1
                                $<TARGET_FILE:${name}> $<TARGET_FILE:esaas>)
  set_tests_properties(${name} PROPERTIES LABELS bench TIMEOUT 300 ENVIRONMENT ESAAS_BENCH_SMOKE=1 RUN_SERIAL ON
                                          SKIP_RETURN_CODE 77)
endfunction()

if(TARGET esaas_store_samples)
  esaas_bench(append_throughput SOURCES append_throughput.cc DEPS esaas_store_samples esaas_rocksdb)
  esaas_bench(replay SOURCES replay.cc DEPS esaas_store_samples)
  esaas_bench(past_state SOURCES past_state.cc DEPS esaas_store_samples)
  esaas_bench(trace SOURCES trace.cc DEPS esaas_store_samples)
  esaas_bench(usage_month SOURCES usage_month.cc DEPS esaas_store_samples)
  esaas_bench(log_verify SOURCES log_verify.cc DEPS esaas_store_samples)
endif()
if(TARGET esaas_store_samples)
  add_subdirectory(log_vs_postgresql)
endif()
if(TARGET esaas_loop)
  esaas_bench(reconcile_pass
    SOURCES reconcile_pass.cc ${PROJECT_SOURCE_DIR}/tests/reconcilers/loop/fake_ports.cc DEPS esaas_loop)
  esaas_bench(offer_pass
    SOURCES offer_pass.cc ${PROJECT_SOURCE_DIR}/tests/reconcilers/loop/fake_ports.cc DEPS esaas_loop)
  esaas_bench(waiting_clusters
    SOURCES waiting_clusters.cc ${PROJECT_SOURCE_DIR}/tests/reconcilers/loop/fake_ports.cc DEPS esaas_loop)
  esaas_bench(task_reconciliation
    SOURCES task_reconciliation.cc ${PROJECT_SOURCE_DIR}/tests/reconcilers/loop/fake_ports.cc DEPS esaas_loop)
  esaas_bench(status_updates
    SOURCES status_updates.cc ${PROJECT_SOURCE_DIR}/tests/reconcilers/loop/fake_ports.cc
    DEPS esaas_loop esaas_mesos esaas_fake_master)
  esaas_bench(launches
    SOURCES launches.cc ${PROJECT_SOURCE_DIR}/tests/reconcilers/loop/fake_ports.cc DEPS esaas_loop esaas_embedded)
endif()
if(TARGET esaas)
  add_subdirectory(http_vs_etcd)
  esaas_http_bench(console_reads)
  esaas_kafka_bench(kafka_log SOURCES bare_kafka.cc kafka_log.cc DEPS esaas_kafka_log rdkafka)
  add_subdirectory(fleet_scale)
  esaas_bench(monitoring SOURCES monitoring.cc DEPS esaas_http_load esaas_monitored_fleet)
endif()
