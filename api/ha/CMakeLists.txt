# What `esaas log move` needs too.
esaas_library(esaas_kafka_log
  SOURCES keys.cc log_move.cc shared_topic.cc term.cc topic_copy.cc topic_setup.cc
  DEPS esaas_config esaas_kafka_client esaas_standby
  PRIVATE_DEPS PkgConfig::SODIUM)

esaas_library(esaas_ha
  SOURCES forwarding.cc membership.cc peer_link.cc peer_service.cc seed.cc
  DEPS esaas_kafka_log esaas_routes
  PRIVATE_DEPS re2 PkgConfig::SODIUM
  PRECOMPILED edge)
