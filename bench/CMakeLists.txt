# One program per question. ctest runs each C++ one at smoke size (label bench), so that none rots; for figures run the program
# of a release build by itself.
find_package(benchmark REQUIRED)
pkg_check_modules(LIBPQ REQUIRED IMPORTED_TARGET libpq)
add_custom_target(benches)

# esaas_bench(NAME [SOURCES pattern...] DEPS target... [BELOW command...] [WITH argument...]): NAME.cc unless told. Its test is
# the command BELOW, the program, and the arguments WITH.
function(esaas_bench name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPS;BELOW;WITH" ${ARGN})
  if(NOT ARG_SOURCES)
    set(ARG_SOURCES ${name}.cc)
  endif()
  esaas_program(${name} PRECOMPILED edge SOURCES ${ARG_SOURCES} DEPS ${ARG_DEPS} esaas_allocator benchmark::benchmark)
  if(IS_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/${name})
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/${name})
  endif()
  add_dependencies(benches ${name})
  esaas_add_test(${name} bench ${ARG_BELOW} $<TARGET_FILE:${name}> ${ARG_WITH})
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT ESAAS_BENCH_SMOKE=1)
endfunction()

foreach(name replay past_state trace usage_month log_verify reconcile_pass offer_pass capacity conditions waiting_clusters task_reconciliation)
  esaas_bench(${name} DEPS esaas_test_models)
endforeach()
esaas_bench(append_throughput DEPS esaas_test_models esaas_rocksdb)
esaas_bench(log_vs_postgresql SOURCES log_vs_postgresql/*.cc DEPS esaas_test_models esaas_rocksdb PkgConfig::LIBPQ)
esaas_bench(status_updates DEPS esaas_test_peers)
esaas_bench(launches DEPS esaas_test_models esaas_embedded)

# These put the real program under load.
esaas_library(esaas_http_load PRECOMPILED edge
  SOURCES http_vs_etcd/*.cc EXCEPT http_vs_etcd/http_vs_etcd.cc
  DEPS esaas_core Boost::headers Threads::Threads)
add_dependencies(benches esaas)
esaas_bench(monitoring DEPS esaas_http_load esaas_test_peers)
esaas_bench(http_vs_etcd SOURCES http_vs_etcd/http_vs_etcd.cc DEPS esaas_http_load WITH $<TARGET_FILE:esaas>)
esaas_bench(console_reads DEPS esaas_http_load WITH $<TARGET_FILE:esaas>)

set(on_kafka BELOW ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/with_kafka.py 1 WITH $<TARGET_FILE:esaas>)
esaas_bench(kafka_log SOURCES bare_kafka.cc kafka_log.cc DEPS esaas_http_load esaas_server PkgConfig::RDKAFKA ${on_kafka})
esaas_bench(fleet_scale SOURCES fleet_scale/*.cc DEPS esaas_http_load esaas_test_models esaas_runtime ${on_kafka})
