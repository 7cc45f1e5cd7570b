# Suites that a model or a fake passes as well as the real thing. All are in the program contract_test.

# What a model does not imitate is asked of the real thing alone.
esaas_add_test(elasticsearch_model_contract_test unit contract_test --gtest_filter=*/Model*-*.TellsTheStatistics*)
# Real nodes take 10 s for a scenario.
function(esaas_engine_contract name label filter)
  esaas_add_test(${name}_test ${label} contract_test --gtest_filter=${filter})
  set_tests_properties(${name}_test PROPERTIES TIMEOUT 1500 PROCESSORS 2)
endfunction()
esaas_engine_contract(elasticsearch_contract contracts *Real2_3_3*)
esaas_engine_contract(elasticsearch_contract_of_others contracts Both/*Real7*:Real/*)
foreach(engine 8_19 9_2 opensearch_1_3 opensearch_2_19 opensearch_3_3)
  esaas_engine_contract(engine_contract_${engine} contracts *Real${engine}_*)
endforeach()

esaas_add_test(zookeeper_detector_test mesos contract_test --gtest_filter=ZookeeperDetectorTest.*:ClientFollowing.*)

esaas_add_test(mesos_contract_test unit contract_test
  --gtest_filter=Masters/*/Embedded*:MasterContract.*-*.OtherRegionsAre*:*.StaticReservationIs*:*.EndsAreReported*)
set_tests_properties(mesos_contract_test PROPERTIES ENVIRONMENT_MODIFICATION ESAAS_MESOS_MASTER=unset:)

# esaas_mesos_contract(NAME FILTER OPTION...): the cases of FILTER on a real Mesos with these options of with_mesos.py.
function(esaas_mesos_contract name filter)
  esaas_real_mesos_test(${name}_test gate LAB ${ARGN} RUN $<TARGET_FILE:contract_test> --gtest_filter=${filter})
endfunction()

esaas_mesos_contract(mesos_real_contract Masters/MesosContract.*/Real*:Masters/VolumeGrowth.*/Real* --agents 2)
esaas_mesos_contract(master_real_contract MasterContract.* --agents 2)
esaas_mesos_contract(master_rate_limits MasterContract.ManyCalls* --agents 1 --own --first-agent-address 127.0.9.41
  --master-flag [=[rate_limits={"limits": [{"principal": "contract", "qps": 0.1, "capacity": 1}]}]=])

# What agents bring with them: a master of one's own seldom has such.
esaas_mesos_contract(mesos_real_agents_contract Masters/AgentsContract.*/Real* --agents 0 --own
  --first-agent-address 127.0.9.31 --domain r1 z1
  --agent [=[{"region": "r1", "zone": "z1", "disks": [["mount", 64], ["path", 2048]],
              "reserved": {"es-static": {"cpus": 1, "mem": 256}}}]=]
  --agent [=[{"region": "r2", "zone": "z2", "flags": {"hostname": "machine-2.example"}}]=])

# An agent that cannot make a volume larger.
esaas_mesos_contract(mesos_real_fixed_volumes_contract Masters/FixedVolumes.*/Real* --agents 1 --own
  --first-agent-address 127.0.9.51 --agent-flag
  [=[agent_features={"capabilities": [{"type": "MULTI_ROLE"}, {"type": "HIERARCHICAL_ROLE"},
     {"type": "RESERVATION_REFINEMENT"}, {"type": "AGENT_OPERATION_FEEDBACK"}, {"type": "RESOURCE_PROVIDER"},
     {"type": "AGENT_DRAINING"}, {"type": "TASK_RESOURCE_LIMITS"}]}]=])

# What its operator does not allow.
esaas_mesos_contract(mesos_real_access_contract Masters/AccessContract.*/Real* --agents 1 --own
  --first-agent-address 127.0.9.61 --master-flag acls=file://${CMAKE_CURRENT_SOURCE_DIR}/mesos/access.json
  --master-flag roles=es-barred,es-hidden,es-open)

# Each encoding takes one agent down.
esaas_mesos_contract(mesos_real_removed_agents_contract Masters/RemovedAgents.*/Real* --agents 2 --own
  --first-agent-address 127.0.9.66)

# When agents are lost and how soon that is told, how they come back, and what the lab itself promises.
esaas_script_test(mesos_lost_agents_test mesos mesos/lost_agents_test.py)
esaas_script_test(mesos_returning_agents_test mesos mesos/returning_agents_test.py)
esaas_script_test(mesos_namespaces_test mesos ../lab/mesos/namespaces_test.py)
esaas_script_test(mesos_lab_test mesos ../lab/mesos/mesos_lab_test.py)
set_tests_properties(mesos_lost_agents_test mesos_returning_agents_test mesos_namespaces_test mesos_lab_test
                     PROPERTIES RESOURCE_LOCK real_mesos)

# The suite of every EventLog, and the fence, on a real Kafka.
esaas_script_test(log_on_kafka_test gate ../api/ha/log_on_kafka_test.py $<TARGET_FILE:log_on_kafka>)
