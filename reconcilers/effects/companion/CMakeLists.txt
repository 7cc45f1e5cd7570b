esaas_library(esaas_companion_text
  SOURCES built_in.cc launch.cc template.cc values.cc
  DEPS esaas_core
  PRIVATE_DEPS esaas_elasticsearch_text fmt::fmt)

esaas_library(esaas_companion_probe
  SOURCES probe.cc
  DEPS esaas_core esaas_http_client Boost::headers Threads::Threads
  PRECOMPILED edge)
