find_package(Python3 REQUIRED COMPONENTS Interpreter)

# The real binary and real Elasticsearch, on the embedded or a real Mesos. Exit code 77: skipped, with the reason in the output.
# Each has agents of its own addresses, so that two may run beside each other; the long ones begin. Label `e2e` is run by
# .ci/test; `matrix`, the rest of the versions and what takes longest, by .ci/full.
function(esaas_story name label script)
  add_test(NAME ${name}_test
    COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${script}_test.py $<TARGET_FILE:esaas> ${ARGN})
  set_tests_properties(${name}_test PROPERTIES LABELS ${label} TIMEOUT 900 SKIP_RETURN_CODE 77)
endfunction()

# Every operation under writes, with every kill in its middle. Of each kind one is in .ci/test: what restarts nodes on 2.3.3;
# on 7.17.28 what replaces nodes, adds and removes them, and what does none of it.
esaas_story(operations_2.3.3_in_part e2e operations_under_writes 2.3.3 restart configure)
esaas_story(operations_7.17.28_in_part e2e operations_under_writes 7.17.28 replace scale snapshot)
set_tests_properties(operations_2.3.3_in_part_test operations_7.17.28_in_part_test PROPERTIES
                     COST 400 PROCESSORS 2)  # begin first
foreach(version 2.3.3 2.4.6 5.6.16 6.8.23 7.17.28)
  esaas_story(operations_${version} matrix operations_under_writes ${version})
endforeach()

# From one version to the next, likewise: with this each version is seen to start, to be written to and to be restarted.
esaas_story(upgrade_2.3.3_to_2.4.6 matrix upgrade 2.3.3 2.4.6)
esaas_story(upgrade_2.4.6_to_5.6.16 matrix upgrade 2.4.6 5.6.16)
esaas_story(upgrade_6.8.23_to_7.17.28 matrix upgrade 6.8.23 7.17.28)
esaas_story(chain e2e chain)
esaas_story(chain_with_kills matrix chain kill)
set_tests_properties(chain_test chain_with_kills_test PROPERTIES COST 400 TIMEOUT 1800)

foreach(name real_mesos_operators life_cycle proxy real_mesos_proxy real_mesos undo_and_why real_mesos_placement
        elasticsearch_operations preemptible_node main_job)
  esaas_story(${name} e2e ${name})
endforeach()
esaas_story(served_past e2e past)
esaas_story(repositories e2e repositories)
esaas_story(two_installations e2e two_installations)
esaas_story(elasticsearch_operations_7.17.28 e2e elasticsearch_operations 7.17.28)
esaas_story(owners_settings e2e owners_settings)
esaas_story(owners_settings_7.17.28 matrix owners_settings 7.17.28)

# Wrong configurations: tried beforehand, explained, and left by a way that keeps the data.
esaas_story(rehearsal e2e rehearsal)
esaas_story(ways_out e2e exits)
esaas_story(task_logs e2e task_logs)
esaas_story(clock e2e clock $<TARGET_FILE:shifted_clock>)
add_test(NAME real_mesos_task_logs_test
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/lab/mesos/with_mesos.py --agents 2 --cpus 4 --mem-mib 2048
          --disk-mib 4096 --first-agent-address 127.0.9.161 -- ${Python3_EXECUTABLE}
          ${CMAKE_CURRENT_SOURCE_DIR}/task_logs_test.py $<TARGET_FILE:esaas>)
set_tests_properties(real_mesos_task_logs_test PROPERTIES LABELS e2e TIMEOUT 600 SKIP_RETURN_CODE 77
                     RESOURCE_LOCK real_mesos)
esaas_story(real_mesos_fixed_volumes matrix real_mesos_fixed_volumes)
esaas_story(real_mesos_agents matrix real_mesos_agents)
esaas_story(real_mesos_static_reservations matrix real_mesos_static_reservations)
esaas_story(real_mesos_disk_alone matrix real_mesos_disk_alone)
esaas_story(real_mesos_machines e2e real_mesos_machines)
set_tests_properties(real_mesos_agents_test PROPERTIES TIMEOUT 1500)
foreach(version 2.3.3 7.17.28)
  esaas_story(plugins_${version} matrix plugins ${version})
endforeach()

# Each version from creation to deletion, and 7.17.28 on a real Mesos too.
foreach(version 2.3.3 2.4.6 5.6.16 6.8.23 7.17.28)
  esaas_story(versions_${version} matrix versions ${version})
endforeach()
add_test(NAME real_mesos_versions_7.17.28_test
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/lab/mesos/with_mesos.py --agents 4 --cpus 4 --mem-mib 2048
          --disk-mib 4096 --first-agent-address 127.0.9.141 -- ${Python3_EXECUTABLE}
          ${CMAKE_CURRENT_SOURCE_DIR}/versions_test.py $<TARGET_FILE:esaas> 7.17.28)
set_tests_properties(real_mesos_versions_7.17.28_test PROPERTIES LABELS matrix TIMEOUT 600 SKIP_RETURN_CODE 77
                     RESOURCE_LOCK real_mesos)

# Programs that others wrote, and Kibana.
esaas_story(independent_client_2.3.3 e2e independent_client 2.3.3)
esaas_story(independent_client_7.17.28 matrix independent_client 7.17.28)
esaas_story(kibana matrix kibana)

# The web console in a browser: a first visit, every task in each language, and node logs from a real Mesos.
esaas_story(console e2e console $<TARGET_FILE:shifted_clock> first_visit en)
foreach(language en zh)
  foreach(story first_visit changes administration kibana engines monitoring)
    esaas_story(console_${story}_${language} matrix console $<TARGET_FILE:shifted_clock> ${story} ${language} --every-width)
    set_tests_properties(console_${story}_${language}_test PROPERTIES TIMEOUT 1800 RESOURCE_LOCK console)
  endforeach()
endforeach()
set_tests_properties(console_test PROPERTIES RESOURCE_LOCK console)
add_test(NAME real_mesos_console_test
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/lab/mesos/with_mesos.py --agents 1 --cpus 4 --mem-mib 2048
          --disk-mib 4096 --first-agent-address 127.0.78.21 -- ${Python3_EXECUTABLE}
          ${CMAKE_CURRENT_SOURCE_DIR}/console_test.py $<TARGET_FILE:esaas> $<TARGET_FILE:shifted_clock> node_logs en)
set_tests_properties(real_mesos_console_test PROPERTIES LABELS matrix TIMEOUT 600 SKIP_RETURN_CODE 77
                     RESOURCE_LOCK real_mesos)

# Made of the API's own description by a public generator.
esaas_story(generated_client e2e generated_client)
esaas_story(schemathesis e2e schemathesis 10)
esaas_story(schemathesis_at_length matrix schemathesis 100)

# Local accounts, and single sign-on with a real provider.
esaas_story(sign_in e2e sign_in)

# From lag to an alert to one more indexer; and a cluster that comes from Marathon.
esaas_story(signals e2e signals)
esaas_story(served_marathon e2e marathon)

# Agents of a real Mesos lend nothing without an estimator: the node makes do with what is ordinary.
add_test(NAME real_mesos_preemptible_node_test
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/lab/mesos/with_mesos.py --agents 4 --cpus 2 --mem-mib 1024
          --disk-mib 2048 --first-agent-address 127.0.9.121 -- ${Python3_EXECUTABLE}
          ${CMAKE_CURRENT_SOURCE_DIR}/preemptible_node_test.py $<TARGET_FILE:esaas>)
set_tests_properties(real_mesos_preemptible_node_test PROPERTIES LABELS matrix TIMEOUT 300 SKIP_RETURN_CODE 77
                     RESOURCE_LOCK real_mesos)

# What is sent on to others, a real Kafka among them; no Elasticsearch.
esaas_story(served_sinks e2e sinks)

# What is signed of the log, read by a stranger, and killed while it signs; no Elasticsearch.
esaas_story(served_digests e2e digests)

# The disk of the log fills to the last byte; no Elasticsearch.
esaas_story(full_disk e2e full_disk)

# How it finds its master: a real ZooKeeper, and embedded Mesos that ask for credentials.
add_test(NAME master_detection_test
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/master_detection_test.py $<TARGET_FILE:esaas>
          $<TARGET_FILE:master_in_zookeeper>)
set_tests_properties(master_detection_test PROPERTIES LABELS contract TIMEOUT 300 SKIP_RETURN_CODE 77)

# Who it is, on a real Mesos that asks.
add_test(NAME master_credentials_test
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/master_credentials_test.py $<TARGET_FILE:esaas>)
set_tests_properties(master_credentials_test PROPERTIES LABELS contract TIMEOUT 300 SKIP_RETURN_CODE 77
                     RESOURCE_LOCK real_mesos)

# Guarantees and limits beside a neighbour that takes all it is offered; no Elasticsearch.
add_test(NAME quota_test
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/quota_test.py $<TARGET_FILE:esaas>)
set_tests_properties(quota_test PROPERTIES LABELS e2e TIMEOUT 300)
add_test(NAME real_mesos_quota_test
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/lab/mesos/with_mesos.py --agents 4 --first-agent-address
          127.0.9.81 -- ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/quota_test.py $<TARGET_FILE:esaas>)
set_tests_properties(real_mesos_quota_test PROPERTIES LABELS contract TIMEOUT 300 SKIP_RETURN_CODE 77
                     RESOURCE_LOCK real_mesos)

# One tenant's role is allowed, another's is not.
add_test(NAME real_mesos_refused_roles_test
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/lab/mesos/with_mesos.py --own --agents 2 --first-agent-address
          127.0.9.221 --master-flag [=[acls={"permissive": true, "register_frameworks": [{"principals": {"type": "ANY"},
          "roles": {"values": ["es-alpha"]}}, {"principals": {"type": "ANY"}, "roles": {"type": "NONE"}}]}]=]
          -- ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/refused_roles_test.py $<TARGET_FILE:esaas>)
set_tests_properties(real_mesos_refused_roles_test PROPERTIES LABELS contract TIMEOUT 300 SKIP_RETURN_CODE 77
                     RESOURCE_LOCK real_mesos)

# What a master's access lists hide and refuse.
add_test(NAME real_mesos_access_lists_test
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/lab/mesos/with_mesos.py --own --agents 2 --first-agent-address
          127.0.9.231 --master-flag [=[acls={"permissive": true,
          "view_roles": [{"principals": {"type": "NONE"}, "roles": {"values": ["es-hidden"]}}],
          "reserve_resources": [{"principals": {"type": "NONE"}, "roles": {"values": ["es-barred"]}}],
          "create_volumes": [{"principals": {"type": "NONE"}, "roles": {"values": ["es-diskless"]}}],
          "unreserve_resources": [{"principals": {"values": ["no-unreserve"]}, "reserver_principals": {"type": "NONE"}}],
          "destroy_volumes": [{"principals": {"values": ["no-destroy"]}, "creator_principals": {"type": "NONE"}}]}]=]
          -- ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/access_lists_test.py $<TARGET_FILE:esaas>)
set_tests_properties(real_mesos_access_lists_test PROPERTIES LABELS contract TIMEOUT 300 SKIP_RETURN_CODE 77
                     RESOURCE_LOCK real_mesos)

# Two controllers on one master, every kind of operation on both at once.
esaas_story(side_by_side matrix side_by_side)
set_tests_properties(side_by_side_test PROPERTIES PROCESSORS 2 TIMEOUT 1500)

# An old backup restored beside a fleet that went on, with kills of the server that backs up and of the restore.
esaas_story(served_backup e2e backup)

include(companions.cmake)
include(containers.cmake)
include(engines.cmake)
include(ha.cmake)
