esaas_library(esaas_kibana_text
  SOURCES launch.cc status.cc
  DEPS esaas_core
  PRIVATE_DEPS esaas_companion_text esaas_elasticsearch_text fmt::fmt Boost::json)
