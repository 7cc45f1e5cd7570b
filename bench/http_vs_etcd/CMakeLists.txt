add_library(esaas_http_load STATIC load.cc peers.cc server_process.cc)
target_include_directories(esaas_http_load PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(esaas_http_load PUBLIC esaas_base Boost::headers Threads::Threads fmt::fmt esaas_warnings)

# esaas_http_bench(NAME): NAME.cc puts the real program under load.
function(esaas_http_bench name)
  add_executable(${name} ${name}.cc)
  target_link_libraries(${name} PRIVATE esaas_http_load)
  add_test(NAME ${name} COMMAND ${name} $<TARGET_FILE:esaas>)
  set_tests_properties(${name} PROPERTIES LABELS bench TIMEOUT 300 ENVIRONMENT ESAAS_BENCH_SMOKE=1 RUN_SERIAL ON)
endfunction()

esaas_http_bench(http_vs_etcd)
