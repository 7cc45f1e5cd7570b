esaas_library(esaas_scaling
  SOURCES autoscaler.cc grow.cc limits.cc replay.cc shrink.cc window.cc wish.cc
  DEPS esaas_core
  PRIVATE_DEPS fmt::fmt)
