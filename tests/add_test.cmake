# How tests are registered. A test has one label, which decides the command that runs it: see README.md.
include(${CMAKE_CURRENT_LIST_DIR}/durations.cmake)

# esaas_add_test(NAME LABEL COMMAND...): exit code 77 skips it, with the reason in a line "skipped: ...". GoogleTest leaves its
# cases in the folder `results` of the build, for .ci/report.py.
function(esaas_add_test name label)
  cmake_parse_arguments(PARSE_ARGV 2 ARG "" "" "")
  add_test(NAME ${name} COMMAND ${ARG_UNPARSED_ARGUMENTS})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 900 SKIP_RETURN_CODE 77
                       ENVIRONMENT GTEST_OUTPUT=xml:${PROJECT_BINARY_DIR}/results/${name}.xml)
  if(DEFINED seconds_of_${name})
    set_tests_properties(${name} PROPERTIES COST ${seconds_of_${name}})
  endif()
endfunction()

# esaas_unit_test(PROGRAM [SHARDS count]): shards run beside each other. One process for each case would cost more than the cases.
function(esaas_unit_test program)
  cmake_parse_arguments(ARG "" "SHARDS" "" ${ARGN})
  if(NOT ARG_SHARDS)
    esaas_add_test(${program} unit ${program})
    return()
  endif()
  math(EXPR last "${ARG_SHARDS} - 1")
  foreach(shard RANGE ${last})
    esaas_add_test(${program}_${shard} unit ${program})
    set_property(TEST ${program}_${shard} APPEND PROPERTY ENVIRONMENT GTEST_TOTAL_SHARDS=${ARG_SHARDS} GTEST_SHARD_INDEX=${shard})
  endforeach()
endfunction()

# esaas_script_test(NAME LABEL SCRIPT ARGUMENT...): a Python script, relative to the calling folder.
function(esaas_script_test name label script)
  esaas_add_test(${name} ${label} ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
endfunction()

# esaas_real_mesos_test(NAME LABEL LAB option... RUN command...): the command beside a real Mesos, which with_mesos.py starts
# with these options, or beside the master that ESAAS_MESOS_MASTER names. One at a time: some use the same addresses.
function(esaas_real_mesos_test name label)
  cmake_parse_arguments(PARSE_ARGV 2 ARG "" "" "LAB;RUN")
  esaas_add_test(${name} ${label} ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/tests/lab/mesos/with_mesos.py ${ARG_LAB} -- ${ARG_RUN})
  set_tests_properties(${name} PROPERTIES RESOURCE_LOCK real_mesos)
endfunction()
