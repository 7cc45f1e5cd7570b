# The event log, snapshots of the fold, and the views that are read from the log.
esaas_proto_library(esaas_store_proto
  PROTOS store/history/sample.proto store/log/idempotency.proto store/topic/topic.proto
  DEPS esaas_model_proto)

esaas_library(esaas_store PRECOMPILED common
  SOURCES **.cc
  DEPS esaas_core esaas_store_proto Threads::Threads
  PRIVATE_DEPS esaas_rocksdb PkgConfig::SODIUM PkgConfig::ZSTD ICU::uc)
