pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET rdkafka)

esaas_library(esaas_kafka_files SOURCES files.cc DEPS esaas_base)

esaas_library(esaas_kafka_client
  SOURCES election.cc handle.cc lag.cc partition_reader.cc producer.cc topics.cc
  DEPS esaas_base
  PRIVATE_DEPS esaas_kafka_files fmt::fmt PkgConfig::RDKAFKA)
