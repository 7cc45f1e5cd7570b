esaas_library(esaas_standby
  SOURCES handover.cc standby.cc succession.cc
  DEPS esaas_loop esaas_topic)
