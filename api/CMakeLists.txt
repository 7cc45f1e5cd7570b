# The edge: HTTP, routes, access, configuration, the command line, and the one binary.
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)
pkg_check_modules(CJOSE REQUIRED IMPORTED_TARGET GLOBAL cjose)

esaas_library(esaas_logging
  SOURCES logging/log.cc
  DEPS esaas_base
  PRIVATE_DEPS spdlog::spdlog Boost::json)

esaas_library(esaas_http
  SOURCES http/cookies.cc http/hangups.cc http/listening.cc http/problem.cc http/request_reader.cc http/response.cc http/router.cc http/server.cc http/session.cc
          http/shard.cc http/target.cc
  DEPS esaas_base Boost::headers Boost::json OpenSSL::SSL OpenSSL::Crypto Threads::Threads
  PRECOMPILED edge)

# What the API says of itself.
file(GLOB described CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/core/*/*.proto)
set(description ${CMAKE_CURRENT_BINARY_DIR}/openapi.yaml ${CMAKE_CURRENT_BINARY_DIR}/description.cc)
add_custom_command(OUTPUT ${description}
  COMMAND ${python_with_yaml} ${CMAKE_CURRENT_SOURCE_DIR}/describe.py ${description}
  DEPENDS describe.py openapi.yaml openapi_examples.json ${described} VERBATIM)
add_library(esaas_description STATIC ${description})
target_include_directories(esaas_description PRIVATE ${PROJECT_SOURCE_DIR})

# The web console, from npm's packages.
file(GLOB_RECURSE console_files CONFIGURE_DEPENDS console/src/*)
set(console ${CMAKE_CURRENT_BINARY_DIR}/console)
add_custom_command(OUTPUT ${console}.cc
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/console/build ${console} ${CMAKE_CURRENT_BINARY_DIR}/openapi.yaml ${console}.cc
  DEPENDS ${console_files} console/build console/embed.py console/generate.mjs console/index.html console/package-lock.json console/tsconfig.json
          console/vite.config.ts ${CMAKE_CURRENT_BINARY_DIR}/openapi.yaml
  VERBATIM)
add_library(esaas_console STATIC ${console}.cc)
target_include_directories(esaas_console PRIVATE ${PROJECT_SOURCE_DIR})

esaas_library(esaas_routes
  SOURCES auth/credential.cc auth/id_token.cc auth/identity_provider.cc auth/lockout.cc auth/passwords.cc auth/refusals.cc auth/token.cc auth/token_uses.cc
          routes/admin_routes.cc routes/agent_routes.cc routes/api_service.cc routes/backup_routes.cc routes/batch_route.cc routes/billing_routes.cc routes/body.cc routes/catalogue_routes.cc routes/change_routes.cc routes/cluster_routes.cc routes/companion_lists.cc routes/companion_routes.cc routes/console_routes.cc routes/digest_routes.cc routes/endpoints.cc routes/proxy_passwords.cc
          routes/event_feed.cc routes/event_routes.cc routes/event_snapshot.cc routes/event_stream.cc routes/export_routes.cc routes/health_routes.cc routes/fleet_gauges.cc routes/metrics.cc
          routes/invoice_turn.cc routes/kept_secrets.cc routes/installation_routes.cc routes/ledger_routes.cc routes/log_routes.cc routes/look.cc routes/operation_body.cc routes/operation_list.cc routes/operation_routes.cc routes/page.cc routes/past_call.cc routes/past_routes.cc routes/pem.cc routes/present.cc routes/query.cc
          routes/audit_text.cc routes/report_routes.cc routes/route_table.cc routes/settings_routes.cc routes/sink_routes.cc routes/sink_secrets.cc routes/sink_status.cc routes/snapshot_routes.cc routes/submit.cc routes/tenant_routes.cc routes/tenant_use.cc routes/terms_routes.cc routes/invoice_page.cc routes/trace_text.cc routes/turn.cc routes/undo_route.cc routes/usage_text.cc routes/visible.cc
          routes/alert_text.cc routes/monitored.cc routes/attention.cc routes/cluster_filter.cc routes/data_sizes.cc routes/name_match.cc routes/quote_text.cc routes/sign_ins.cc
          routes/why_routes.cc routes/advice_routes.cc routes/autoscaling_routes.cc routes/alert_routes.cc routes/signal_routes.cc routes/metric_routes.cc routes/security_routes.cc routes/cost_routes.cc routes/shard_routes.cc routes/search_routes.cc routes/fleet_routes.cc routes/people_routes.cc routes/oidc_routes.cc routes/session_routes.cc routes/controller_routes.cc
  DEPS esaas_config esaas_reconcilers esaas_http esaas_http_client esaas_core esaas_store esaas_console esaas_description PkgConfig::PROMETHEUS
  PRIVATE_DEPS esaas_advice_history esaas_monitor_text esaas_tls PkgConfig::CJOSE PkgConfig::SODIUM OpenSSL::Crypto ICU::uc
  PRECOMPILED edge)

esaas_library(esaas_config
  SOURCES auth/access.cc config/load.cc config/secret_file.cc config/sign_in.cc config/suggestion.cc config/table_reader.cc config/toml_text.cc
          config/companions.cc config/sources.cc config/ha.cc
  DEPS esaas_http esaas_logging esaas_mesos_protocol esaas_reconcilers
  PRIVATE_DEPS re2)

esaas_library(esaas_cli
  SOURCES cli/admin_commands.cc cli/agent_commands.cc cli/backup_commands.cc cli/bill_verify_command.cc cli/billing_commands.cc cli/change.cc cli/cli.cc cli/client.cc cli/cluster_commands.cc cli/companion_commands.cc cli/digest_commands.cc cli/elasticsearch_commands.cc cli/export_command.cc cli/exported_log.cc cli/help_texts.cc cli/installation_commands.cc cli/data_file.cc cli/yaml_text.cc cli/apply_command.cc cli/batch_command.cc cli/desired_changes.cc cli/terms_commands.cc
          cli/event_reader.cc cli/alert_commands.cc cli/autoscale_commands.cc cli/signal_text.cc cli/top_command.cc
          cli/advice_command.cc cli/advice_replay.cc cli/import_command.cc cli/what_if_autoscaling.cc
          cli/log_commands.cc cli/logs_command.cc cli/operation_commands.cc cli/output.cc cli/past_commands.cc cli/plain_commands.cc cli/plan_command.cc cli/quota_commands.cc cli/replay.cc cli/replay_command.cc cli/report_commands.cc
          cli/rollout_commands.cc cli/session.cc cli/settings_text.cc cli/verify_command.cc cli/sink_commands.cc cli/what_if_command.cc cli/why_commands.cc cli/workbook.cc cli/person_commands.cc cli/copy_commands.cc cli/security_commands.cc cli/ha_commands.cc
  DEPS esaas_config esaas_http esaas_http_client esaas_core esaas_store OpenSSL::SSL
  PRIVATE_DEPS PkgConfig::SODIUM PkgConfig::XLSXWRITER yaml-cpp fmt::fmt esaas_advice_history esaas_kafka_log esaas_marathon esaas_scaling
  PRECOMPILED cli)

esaas_library(esaas_serve
  SOURCES serve/backup_keeper.cc serve/budget_watch.cc serve/cloud_event.cc serve/controller_identity.cc serve/controller_life.cc serve/embedded_process.cc serve/failed_commit.cc serve/first_token.cc serve/http_side.cc serve/life_clock.cc serve/past_keeper.cc serve/reading_life.cc serve/recovered_state.cc serve/serve.cc serve/sinks.cc serve/wiring.cc
          serve/leader_duties.cc serve/local_copy.cc serve/replica.cc serve/standby_life.cc serve/stores.cc
  DEPS esaas_config esaas_routes esaas_controller_host esaas_ha esaas_haproxy esaas_kafka esaas_kafka_files esaas_monitor esaas_sinks esaas_store esaas_webhook OpenSSL::SSL
  PRECOMPILED edge)

add_executable(esaas main.cc)
target_compile_definitions(esaas PRIVATE ESAAS_VERSION="${PROJECT_VERSION}")
target_link_libraries(esaas PRIVATE esaas_cli esaas_serve esaas_embedded esaas_warnings esaas_allocator)

esaas_library(esaas_advice_history SOURCES routes/advice_history.cc DEPS esaas_advice esaas_history esaas_store)

add_subdirectory(ha)
add_subdirectory(marathon)
add_subdirectory(monitor)
add_subdirectory(package)
