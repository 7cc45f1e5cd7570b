pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET rdkafka)

esaas_library(esaas_webhook
  SOURCES retry_after.cc webhook.cc
  DEPS esaas_core esaas_http_client
  PRIVATE_DEPS PkgConfig::SODIUM OpenSSL::SSL OpenSSL::Crypto
  PRECOMPILED edge)

esaas_library(esaas_kafka
  SOURCES kafka.cc
  DEPS esaas_core
  PRIVATE_DEPS PkgConfig::RDKAFKA)
