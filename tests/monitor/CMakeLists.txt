esaas_library(esaas_monitored_fleet
  SOURCES monitored_fleet.cc ${PROJECT_SOURCE_DIR}/tests/reconcilers/elasticsearch/fake_node.cc
  DEPS esaas_monitor esaas_routes esaas_source_dir esaas_store_samples
  PRIVATE_DEPS fmt::fmt
  PRECOMPILED edge)

esaas_test(monitor_test
  SOURCES fleet_monitor_test.cc history_test.cc meter_test.cc
  DEPS esaas_api_test_support esaas_monitored_fleet
  PRECOMPILED edge)
