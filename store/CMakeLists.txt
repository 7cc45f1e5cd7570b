# The event log, snapshots of the fold, and the views that are read from the log.
esaas_proto_library(esaas_store_proto
  PROTOS store/log/idempotency.proto
  DEPS esaas_model_proto)

esaas_library(esaas_store PRECOMPILED common
  SOURCES **.cc
  DEPS esaas_core esaas_store_proto Threads::Threads
  PRIVATE_DEPS esaas_rocksdb PkgConfig::SODIUM PkgConfig::LIBZSTD ICU::uc)
