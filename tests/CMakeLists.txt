# The test programs and the unit tests. A program holds the tests of several folders, since every further one costs a
# compilation of the same templates and a link. Tests with real parts are registered in their own folders.
find_package(rapidcheck REQUIRED)
include(add_test.cmake)

# All in one folder, where a test finds the programs that it starts (support/source_dir.h).
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})

# What the unit tests run, what .ci/test and the gate run, and what the other stories of .ci/full run.
add_custom_target(unit_tests)
add_custom_target(all_tests)
add_custom_target(story_programs)
add_dependencies(all_tests unit_tests esaas help_texts shifted_clock through_relay)
add_dependencies(story_programs esaas shifted_clock through_relay export_writer)

# Alone, so that the path in it leaves the compiler cache of the other files valid in another clone.
add_library(esaas_source_dir STATIC support/source_dir.cc)
target_compile_definitions(esaas_source_dir PRIVATE ESAAS_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
target_include_directories(esaas_source_dir PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(esaas_source_dir PRIVATE esaas_warnings)

# Preloaded by tests that set the clock. Not sanitized: it is in the program before any sanitizer is.
add_library(shifted_clock MODULE support/shifted_clock.cc)
target_compile_options(shifted_clock PRIVATE -fno-sanitize=all)
# The same for tests with slow engines.
add_library(through_relay MODULE support/through_relay.cc)
target_compile_options(through_relay PRIVATE -fno-sanitize=all)

# What several programs share, benches among them: first without sockets, then with them.
set(models reconcilers/loop/fake_ports.cc reconcilers/placement_oracle.cc reconcilers/world.cc reconcilers/world_checks.cc
    store/log_fixture.cc store/memory_event_log.cc store/sample_events.cc)
esaas_library(esaas_test_models PRECOMPILED common
  SOURCES ${models}
  DEPS esaas_loop esaas_source_dir
  PRIVATE_DEPS re2 PkgConfig::LIBZSTD)

set(peers api/fake_front.cc api/test_api.cc api/test_client.cc contract/mesos/framework.cc contract/mesos/raw_client.cc
    core/story.cc lab/zookeeper/group_member.cc monitor/monitored_fleet.cc reconcilers/elasticsearch/fake_node.cc
    reconcilers/http_client/certificates.cc reconcilers/mesos/fake_master.cc)
esaas_library(esaas_test_peers PRECOMPILED edge
  SOURCES ${peers}
  DEPS esaas_test_models esaas_server esaas_embedded GTest::gtest
  PRIVATE_DEPS ${ZOOKEEPER_MT})
target_compile_definitions(esaas_test_peers PRIVATE THREADED)  # ZooKeeper's synchronous calls

esaas_library(esaas_simulation_parts PRECOMPILED common
  SOURCES simulation/**.cc EXCEPT simulation/**_test.cc simulation/main.cc simulation/search/main.cc
  DEPS esaas_test_models esaas_embedded)

# esaas_helper(NAME SOURCE TARGET DEPENDENCY...): a program that tests start; TARGET builds it.
function(esaas_helper name source target)
  esaas_program(${name} PRECOMPILED edge SOURCES ${source} DEPS ${ARGN})
  add_dependencies(${target} ${name})
endfunction()
esaas_helper(store_crash_writer store/crash_writer.cc unit_tests esaas_test_models)
esaas_helper(otlp_writer store/otlp_writer.cc unit_tests esaas_test_models)
esaas_helper(embedded_helper reconcilers/embedded/embedded_helper.cc unit_tests esaas_embedded)
esaas_helper(export_writer readers/export_writer.cc all_tests esaas_test_models)
esaas_helper(company_year_writer readers/company_year_writer.cc story_programs esaas_store)
esaas_helper(copy_driver reconcilers/copy/driver.cc story_programs esaas_runtime)
esaas_helper(master_in_zookeeper lab/zookeeper/master_in_zookeeper.cc story_programs esaas_test_peers)
esaas_helper(read_lag reconcilers/companion/read_lag.cc story_programs esaas_server)
esaas_program(log_fixture_writer PRECOMPILED edge SOURCES store/log_fixture_writer.cc DEPS esaas_test_models)
esaas_program(esaas_simulation PRECOMPILED edge SOURCES simulation/main.cc DEPS esaas_simulation_parts esaas_allocator)
esaas_program(esaas_search PRECOMPILED edge SOURCES simulation/search/main.cc DEPS esaas_simulation_parts esaas_allocator)
set_target_properties(esaas_simulation esaas_search PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/simulation)

# esaas_test_program(NAME SOURCES pattern... [EXCEPT pattern...] [DEPS target...])
function(esaas_test_program name)
  esaas_program(${name} PRECOMPILED test ${ARGN})
  target_link_libraries(${name} PRIVATE esaas_test_peers GTest::gmock GTest::gtest_main)
  add_dependencies(unit_tests ${name})
endfunction()

esaas_test_program(core_test
  SOURCES core/*.cc properties/*.cc scaling/*.cc support/*_test.cc EXCEPT ${peers}
  DEPS rapidcheck)
esaas_unit_test(core_test SHARDS 2)
# support/sanitizers_test.cc commits faults, and reads their reports.
set_tests_properties(core_test_0 core_test_1 PROPERTIES ENVIRONMENT_MODIFICATION ASAN_OPTIONS=string_append::log_path=stderr)

esaas_test_program(store_test
  SOURCES store/*_test.cc store/fault_file_system.cc store/tampering.cc
  DEPS esaas_rocksdb rapidcheck PkgConfig::LIBZSTD)
esaas_unit_test(store_test SHARDS 6)

esaas_test_program(reconcilers_test
  SOURCES reconcilers/**_test.cc reconcilers/loop/controller_fixture.cc reconcilers/side_scene.cc
          reconcilers/http_client/scripted_peer.cc reconcilers/sinks/refusing_broker.cc
  EXCEPT reconcilers/mesos/master_contract_test.cc
  DEPS rapidcheck PkgConfig::RDKAFKA)
esaas_unit_test(reconcilers_test SHARDS 6)

# The routes are a program of their own: what they answer is recorded, and held against the API's description.
set(beside_routes api/backup_keeper_test.cc api/*cli*_test.cc api/cloud_event_test.cc api/config_test.cc api/first_token_test.cc
    api/life_clock_test.cc api/lives_test.cc api/log_test.cc api/secret_file_test.cc api/wiring_test.cc)
esaas_test_program(api_routes_test SOURCES api/*_test.cc EXCEPT ${beside_routes} DEPS PkgConfig::CJOSE yaml-cpp)
set(answers ${CMAKE_CURRENT_BINARY_DIR}/answers.jsonl)
esaas_unit_test(api_routes_test)
set_property(TEST api_routes_test APPEND PROPERTY ENVIRONMENT ESAAS_RECORDED_ANSWERS=${answers})
esaas_add_test(openapi_answers_test unit ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/api/openapi_answers_test.py ${answers}
               ${answers}.served ${CMAKE_CURRENT_SOURCE_DIR}/api/terminal/answers.jsonl)
esaas_add_test(served_answers_test manual ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/api/served_answers_test.py
               $<TARGET_FILE:esaas> ${PROJECT_BINARY_DIR}/api/openapi.yaml ${answers}.served)
esaas_add_test(openapi_valid_test manual ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/api/openapi_valid_test.py
               ${PROJECT_BINARY_DIR}/api/openapi.yaml)
set_tests_properties(api_routes_test served_answers_test PROPERTIES FIXTURES_SETUP answers)
set_tests_properties(openapi_answers_test PROPERTIES FIXTURES_REQUIRED answers)

esaas_test_program(api_test
  SOURCES ${beside_routes} api/ha/*_test.cc advice/*.cc marathon/*.cc monitor/*_test.cc EXCEPT api/ha/fence_test.cc
  DEPS esaas_cli)
esaas_unit_test(api_test SHARDS 3)

# What the README and the manual tell people to type, and what users' programs rely on.
esaas_add_test(manual_test manual ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/api/manual_test.py $<TARGET_FILE:esaas>)
esaas_add_test(reference_test manual ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/.ci/reference.py $<TARGET_FILE:esaas> --check)
esaas_add_test(terminal_test manual ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/api/terminal_test.py $<TARGET_FILE:esaas>
               $<TARGET_FILE:shifted_clock>)
esaas_add_test(messages_test manual ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/api/messages_test.py)
set(grammar ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/api/grammar_test.py)
esaas_add_test(grammar_test manual ${grammar} Names $<TARGET_FILE:esaas> ${PROJECT_BINARY_DIR}/api/openapi.yaml)
# It starts the program thousands of times, which takes minutes.
esaas_add_test(grammar_effects_test stories ${grammar} Effects $<TARGET_FILE:esaas> ${PROJECT_BINARY_DIR}/api/openapi.yaml)
set_tests_properties(grammar_effects_test PROPERTIES TIMEOUT 1800)
esaas_add_test(kept_contract_test manual ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/api/kept_contract_test.py
               $<TARGET_FILE:esaas> ${PROJECT_BINARY_DIR}/api/openapi.yaml)

esaas_test_program(simulation_test SOURCES simulation/**_test.cc DEPS esaas_simulation_parts esaas_allocator)
esaas_add_test(simulation_parts_test unit simulation_test --gtest_filter=-*Seeds.*:LongRecoveries.*:Shapes/Previews.*)
foreach(shard RANGE 2)
  esaas_add_test(previews_test_${shard} simulation simulation_test --gtest_filter=Shapes/Previews.*)
  set_property(TEST previews_test_${shard} APPEND PROPERTY ENVIRONMENT GTEST_TOTAL_SHARDS=3 GTEST_SHARD_INDEX=${shard})
endforeach()
set(plain_seeds FewSeeds.Plain:FewSeeds.LeadOut)
esaas_add_test(simulation_test simulation simulation_test --gtest_filter=${plain_seeds})
esaas_add_test(simulation_features_test simulation simulation_test --gtest_filter=FewSeeds.*-${plain_seeds})
# These two cost half of a simulation's time. The unit tests have them, and so has a failed seed that is run again by hand.
# With no frame at all, LeakSanitizer would report nothing.
set_property(TEST simulation_test simulation_features_test previews_test_0 previews_test_1 previews_test_2 APPEND
             PROPERTY ENVIRONMENT ASAN_OPTIONS=malloc_context_size=2:detect_stack_use_after_return=0)
esaas_add_test(long_simulation_test long-simulation simulation_test --gtest_filter=Seeds.*:LongRecoveries.*)
set_tests_properties(long_simulation_test PROPERTIES TIMEOUT 1800)

esaas_test_program(contract_test
  SOURCES contract/**.cc reconcilers/mesos/master_contract_test.cc lab/zookeeper/*_test.cc lab/zookeeper/zookeeper_server.cc
  EXCEPT ${peers}
  DEPS esaas_simulation_parts)

esaas_program(log_on_kafka PRECOMPILED test
  SOURCES store/event_log_suite_test.cc api/ha/fence_test.cc
  DEPS esaas_test_peers GTest::gmock GTest::gtest_main)
target_compile_definitions(log_on_kafka PRIVATE ESAAS_ON_KAFKA)
add_dependencies(all_tests log_on_kafka)

foreach(folder contract e2e fuzz monitoring package readers reconcilers/copy tidy walk)
  add_subdirectory(${folder})
endforeach()
