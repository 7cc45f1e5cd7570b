# The real binary with real engines, on the embedded or a real Mesos. The label `e2e` is run by .ci/test: the main features.
# Each other label is a part of .ci/full. Each story has agent addresses of its own, so that several can run at once.
set(esaas $<TARGET_FILE:esaas>)
set(clock $<TARGET_FILE:shifted_clock>)

# story(NAME LABEL SCRIPT ARGUMENT...): SCRIPT_test.py with the program and these arguments.
function(story name label script)
  esaas_script_test(${name}_test ${label} ${script}_test.py ${esaas} ${ARGN})
endfunction()

# story_on_mesos(NAME LABEL SCRIPT [WITH argument...] LAB option...): a story of the embedded Mesos, on a real one.
function(story_on_mesos name label script)
  cmake_parse_arguments(PARSE_ARGV 3 ARG "" "" "WITH;LAB")
  esaas_real_mesos_test(real_mesos_${name}_test ${label} LAB ${ARG_LAB}
                        RUN ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script}_test.py ${esaas} ${ARG_WITH})
endfunction()

include(clusters.cmake)
include(engines.cmake)
include(ha.cmake)
include(kubernetes.cmake)
include(mesos.cmake)
include(real_size.cmake)
include(services.cmake)
