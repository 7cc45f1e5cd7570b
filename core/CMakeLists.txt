# The domain: pure. No I/O, no Asio, no clock, no logging.
esaas_proto_library(esaas_model_proto
  PROTOS core/model/billing.proto core/model/sink.proto core/model/model.proto core/model/monitoring.proto
         core/model/campaign.proto core/events/values.proto core/state/state.proto core/definition/definition.proto)
esaas_proto_library(esaas_event_proto PROTOS core/events/event.proto DEPS esaas_model_proto)

esaas_library(esaas_core PRECOMPILED common
  SOURCES **.cc
  DEPS esaas_event_proto Boost::json fmt::fmt
  PRIVATE_DEPS absl::time Boost::url re2 PkgConfig::SODIUM ICU::i18n ICU::uc)
