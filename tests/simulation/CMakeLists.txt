# The model Elasticsearch by itself: the contract suite links it too.
esaas_library(esaas_model_elasticsearch
  SOURCES allocation.cc cluster_json.cc discovery.cc elasticsearch_launch.cc elected_cluster.cc model_elasticsearch.cc
          model_http.cc recovery.cc votes.cc voting_configuration.cc
  DEPS esaas_core esaas_test_support
  PRIVATE_DEPS fmt::fmt Boost::json)

esaas_test(model_elasticsearch_test
  SOURCES elasticsearch_launch_test.cc model_elasticsearch_test.cc voting_configuration_test.cc
  DEPS esaas_model_elasticsearch esaas_elasticsearch_text)

if(TARGET esaas_loop AND TARGET esaas_embedded_model)
  esaas_library(esaas_simulation_parts
    SOURCES controller_process.cc effect_checks.cc elasticsearch_link.cc faults.cc hosted_controller.cc ledger.cc mesos_link.cc
            mesos_side.cc model_proxies.cc neighbours.cc operators.cc owners.cc proxy_link.cc seed_runner.cc simulation.cc
            task_runner.cc way_out.cc wishes.cc workload.cc
            replicated/history.cc replicated/model_kafka.cc replicated/model_membership.cc replicated/model_replica.cc
            replicated/model_shared_topic.cc replicated/model_term.cc replicated/replica_faults.cc replicated/replica_pair.cc
            replicated/term_writer.cc
    DEPS esaas_model_elasticsearch esaas_loop esaas_standby esaas_embedded_model esaas_store
    PRIVATE_DEPS esaas_placement_oracle esaas_source_dir fmt::fmt Threads::Threads
  PRECOMPILED wire)

  add_executable(esaas_simulation main.cc)
  target_link_libraries(esaas_simulation PRIVATE esaas_simulation_parts esaas_store_samples esaas_warnings esaas_allocator
    fmt::fmt)

  esaas_test(scenario_test SOURCES scenario_test.cc replicated/failover_test.cc DEPS esaas_simulation_parts)
  esaas_test(simulation_test SOURCES seeds_test.cc DEPS esaas_simulation_parts esaas_allocator
    OPTIMIZED LABELS simulation TIMEOUT 1200)
  set_tests_properties(simulation_test PROPERTIES COST 200)  # begins first
endif()
