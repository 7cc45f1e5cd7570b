add_library(esaas_test_world STATIC world.cc)
target_link_libraries(esaas_test_world PUBLIC esaas_reconcilers PRIVATE esaas_warnings)

esaas_test(reconcilers_test
  SOURCES adoption_test.cc companions_test.cc constraint_rules_test.cc containerizer_test.cc evacuation_test.cc growth_test.cc launch_rules_test.cc leaving_test.cc ledger_test.cc life_test.cc maintenance_test.cc minimum_master_nodes_test.cc observe_test.cc offer_set_test.cc waiting_test.cc
          offer_rules_test.cc phase_test.cc placement_test.cc plugins_test.cc progress_test.cc recovery_guard_test.cc recovery_test.cc refused_settings_test.cc rollout_rules_test.cc rollout_test.cc stop_rules_test.cc transient_places_test.cc upgrade_test.cc voting_test.cc
          rehearsal_test.cc upgrade_obstacles_test.cc repository_writers_test.cc shard_limits_test.cc owners_settings_test.cc mesos_refusals_test.cc renewal_test.cc
  DEPS esaas_test_world esaas_test_support)

esaas_test(explanation_test SOURCES data_moved_test.cc explanation_test.cc DEPS esaas_reconcilers)

esaas_test(side_operations_test
  SOURCES policies_test.cc side_operations_test.cc side_scene.cc
  DEPS esaas_test_world esaas_test_support)

# Rules against what real Elasticsearch showed.
esaas_test(recorded_tables_test
  SOURCES recorded_tables_test.cc
  DEPS esaas_test_world esaas_elasticsearch_text Boost::json)

esaas_test(reconcilers_properties_test SOURCES properties_test.cc DEPS esaas_test_world rapidcheck)

# What the simulation checks of places too.
add_library(esaas_placement_oracle STATIC placement_oracle.cc)
target_link_libraries(esaas_placement_oracle PUBLIC esaas_core PRIVATE re2 esaas_warnings)

esaas_test(placement_properties_test
  SOURCES placement_properties_test.cc
  DEPS esaas_test_world esaas_placement_oracle rapidcheck)

# The logs of older programs, under the eyes of these reconcilers.
esaas_test(plan_since_test SOURCES plan_since_test.cc what_if_test.cc DEPS esaas_reconcilers esaas_store_samples)
