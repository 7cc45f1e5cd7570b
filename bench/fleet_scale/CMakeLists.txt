esaas_kafka_bench(fleet_scale
  SOURCES fleet_scale.cc generator.cc loopback.cc master_books.cc readers.cc stand_in_elasticsearch.cc stand_in_master.cc
          ${PROJECT_SOURCE_DIR}/tests/reconcilers/loop/fake_ports.cc
  DEPS esaas_loop esaas_mesos esaas_elasticsearch)

# Even at smoke size it waits for a move, elections and a lease.
option(ESAAS_SLOW_BENCHES "ctest also runs fleet_scale" OFF)
if(NOT ESAAS_SLOW_BENCHES)
  set_tests_properties(fleet_scale PROPERTIES DISABLED ON)
endif()
