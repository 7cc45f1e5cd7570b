esaas_library(esaas_copy
  SOURCES blocks.cc compare.cc copier.cc definitions.cc differences.cc documents.cc inventory.cc json.cc lost_writes.cc
          markers.cc mirror.cc receipts.cc rest.cc templates.cc translation.cc
  DEPS esaas_core
  PRIVATE_DEPS Boost::json)
