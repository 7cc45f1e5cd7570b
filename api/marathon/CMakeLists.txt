esaas_library(esaas_marathon
  SOURCES data_commands.cc export.cc map_companion.cc map_nodes.cc mapping.cc program.cc proposal.cc report.cc
  DEPS esaas_core Boost::json
  PRIVATE_DEPS fmt::fmt re2)
