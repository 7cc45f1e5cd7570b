# The formats, which routes use too, and the running monitor.
esaas_library(esaas_monitor_text
  SOURCES alertmanager.cc chart.cc exposition.cc
  DEPS esaas_config esaas_history PkgConfig::PROMETHEUS
  PRIVATE_DEPS fmt::fmt
  PRECOMPILED edge)

esaas_library(esaas_monitor
  SOURCES alert_sync.cc autoscale.cc cluster_reads.cc failed_operations.cc fleet_monitor.cc lag_reads.cc web_service.cc
  DEPS esaas_monitor_text esaas_advice_history esaas_controller_host esaas_kafka_client esaas_scaling
  PRECOMPILED edge)
