# Each fuzz_NAME.cc defines the function fuzz_NAME. Every build replays the corpora; the fuzz preset also makes a libFuzzer
# program of each.
esaas_find_sources(targets fuzz_*.cc)
list(TRANSFORM targets REPLACE ".*/fuzz_(.+)\\.cc" "\\1")

list(TRANSFORM targets REPLACE ".+" "ESAAS_FUZZ_TARGET(\\0)\n" OUTPUT_VARIABLE lines)
list(JOIN lines "" lines)
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/tests/fuzz/targets.inc CONTENT "${lines}")
esaas_test_program(fuzz_replay_test SOURCES *.cc)
esaas_unit_test(fuzz_replay_test)

if(ESAAS_FUZZ)
  add_custom_target(fuzz_targets)
  foreach(name ${targets})
    esaas_program(fuzz_${name} PRECOMPILED edge SOURCES fuzz_${name}.cc DEPS esaas_server esaas_embedded)
    target_compile_definitions(fuzz_${name} PRIVATE fuzz_${name}=LLVMFuzzerTestOneInput)
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
    set_target_properties(fuzz_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/fuzz)
    add_dependencies(fuzz_targets fuzz_${name})
  endforeach()
  target_sources(fuzz_export PRIVATE ../store/memory_event_log.cc)
endif()
