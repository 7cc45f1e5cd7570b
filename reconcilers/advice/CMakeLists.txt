esaas_library(esaas_advice
  SOURCES
    amounts.cc availability_checks.cc cost_checks.cc disk_checks.cc episodes.cc exam.cc examine.cc
    filter_checks.cc heap_checks.cc inspection.cc inspection_codec.cc mapping_checks.cc node_checks.cc
    query_checks.cc repairs.cc replica_checks.cc shard_checks.cc upgrade_checks.cc
  DEPS esaas_core
  PRIVATE_DEPS fmt::fmt)
