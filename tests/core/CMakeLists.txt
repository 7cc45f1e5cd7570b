add_library(esaas_test_story STATIC story.cc)
target_link_libraries(esaas_test_story PUBLIC esaas_core GTest::gtest PRIVATE esaas_warnings)

esaas_test(core_base_test SOURCES assert_test.cc hash_test.cc proto_json_test.cc text_test.cc time_test.cc time_zone_test.cc units_test.cc wildcard_test.cc
           DEPS esaas_core)
esaas_test(core_events_test SOURCES codec_test.cc event_kind_test.cc ids_test.cc storable_test.cc task_state_test.cc
           DEPS esaas_core)
esaas_test(core_billing_test SOURCES billing_test.cc calendar_test.cc DEPS esaas_core)
esaas_test(core_commands_test SOURCES begin_test.cc cancel_test.cc control_operation_test.cc decide_agents_test.cc decide_books_test.cc decide_create_test.cc decide_sinks_test.cc kibana_versions_test.cc operation_queue_test.cc plugins_fit_test.cc
           quota_test.cc request_refused_test.cc requests.cc version_test.cc
                   corrections_test.cc engine_test.cc repositories_test.cc
           DEPS esaas_test_story)
# What is cancelled leaves nothing behind: with the reconcilers.
esaas_test(exits_test SOURCES exits_test.cc requests.cc DEPS esaas_test_story esaas_test_world)
esaas_test(core_state_test SOURCES evolve_books_test.cc evolve_cluster_test.cc evolve_elasticsearch_test.cc evolve_fleet_test.cc evolve_node_test.cc evolve_rehearsal_test.cc
                   fleet_codec_test.cc launch_inputs_test.cc
           DEPS esaas_test_story)
esaas_test(following_test SOURCES following_test.cc requests.cc DEPS esaas_test_story esaas_reconcilers)
