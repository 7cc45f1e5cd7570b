# The domain: pure. No I/O, no Asio, no clock, no logging.
esaas_proto_library(esaas_core_proto PROTOS core/model/billing.proto core/model/sink.proto core/model/model.proto core/model/monitoring.proto core/events/event.proto core/state/state.proto)

esaas_library(esaas_base
  SOURCES base/assert.cc base/hash.cc base/proto_json.cc base/result.cc base/text.cc base/time.cc base/time_zone.cc base/units.cc
  DEPS protobuf::libprotobuf Boost::json
  PRIVATE_DEPS PkgConfig::SODIUM ICU::i18n ICU::uc)

esaas_library(esaas_core
  SOURCES billing/bill_kind.cc billing/budget.cc billing/calendar.cc billing/currency.cc billing/money.cc billing/month.cc billing/price_book.cc billing/written.cc events/codec.cc events/event_kind.cc events/storable.cc model/figure.cc model/ids.cc model/labels.cc model/mesos_operation_state.cc
          model/request.cc model/resources.cc model/rule_names.cc model/web_url.cc model/wildcard.cc model/task_state.cc model/version.cc model/engine.cc model/upgrade_path.cc state/fleet_state.cc state/fleet_codec.cc state/evolve.cc state/evolve_cluster.cc state/evolve_node.cc
          state/evolve_agents.cc state/evolve_books.cc state/evolve_clock.cc state/evolve_elasticsearch.cc state/evolve_operation.cc state/evolve_rehearsal.cc
          state/launch_inputs.cc state/log_clock.cc state/node_facts.cc state/people.cc state/following.cc state/security.cc
          commands/cluster_security.cc commands/copies.cc commands/engines.cc commands/companions.cc commands/companion_catalogue.cc model/companion_kind.cc state/companions.cc
          commands/accounts.cc commands/admission.cc commands/agents.cc commands/attribution.cc commands/begin.cc commands/begin_cluster.cc commands/begin_companions.cc commands/begin_nodes.cc
          commands/begin_side.cc commands/billing_terms.cc commands/books.cc commands/cancel.cc commands/checks.cc commands/control_operation.cc commands/decide.cc commands/decide_operation.cc commands/fulfil.cc commands/kafka_sink.cc commands/kibana_versions.cc commands/kinds.cc
          commands/official_plugins.cc commands/operation_holds.cc commands/operation_queue.cc commands/overridable.cc commands/set_policies.cc commands/set_quota.cc commands/sinks.cc commands/tenants.cc commands/validate.cc
          commands/validate_companions.cc commands/validate_group.cc commands/validate_indices.cc commands/validate_plugins.cc
          commands/validate_settings.cc commands/corrections.cc commands/repositories.cc
          commands/alerts.cc commands/autoscaling.cc model/index_changes.cc signals/meter.cc signals/sample.cc signals/scaling_policy.cc state/monitoring.cc
  DEPS esaas_base esaas_core_proto
  PRIVATE_DEPS re2 fmt::fmt)
