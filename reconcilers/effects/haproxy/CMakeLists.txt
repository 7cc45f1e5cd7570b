# As with Elasticsearch: the text, which the pure reconcilers use, and the client, the only part that does I/O.
esaas_library(esaas_haproxy_text
  SOURCES launch.cc runtime.cc
  DEPS esaas_core
  PRIVATE_DEPS esaas_companion_text esaas_elasticsearch_text fmt::fmt OpenSSL::Crypto)

esaas_library(esaas_haproxy
  SOURCES client.cc identity.cc
  DEPS esaas_haproxy_text esaas_http_client Boost::headers Threads::Threads
  PRIVATE_DEPS fmt::fmt OpenSSL::SSL OpenSSL::Crypto
  PRECOMPILED edge)
