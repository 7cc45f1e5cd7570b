find_package(Python3 REQUIRED COMPONENTS Interpreter)

# The house rules that a program can check. `python3 tests/tidy/tidy_test.py` says the same.
add_test(NAME tidy_test COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/tidy_test.py)
set_tests_properties(tidy_test PROPERTIES LABELS unit TIMEOUT 60)

# Which sources may be compiled in one group.
add_test(NAME unity_test COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/unity_test.py)
set_tests_properties(unity_test PROPERTIES LABELS unit TIMEOUT 60)

# Which tests with real parts run when there is not time for all.
add_test(NAME turns_test COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/turns_test.py)
set_tests_properties(turns_test PROPERTIES LABELS unit TIMEOUT 60)

# Where real engines keep their data when the disk is nearly full.
add_test(NAME scratch_test COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/scratch_test.py)
set_tests_properties(scratch_test PROPERTIES LABELS unit TIMEOUT 60)

# Linters over what is new or changed since the first release: clang-tidy where clang has precompiled the headers, else
# those that need no build.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  add_test(NAME clang_tidy COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/.ci/lint.py ${PROJECT_BINARY_DIR})
  set_tests_properties(clang_tidy PROPERTIES LABELS lint SKIP_RETURN_CODE 75 TIMEOUT 3600)
else()
  add_test(NAME lint COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/.ci/lint.py)
  set_tests_properties(lint PROPERTIES LABELS lint SKIP_RETURN_CODE 75 TIMEOUT 300)
endif()

# Every header compiles alone: one translation unit for each, built by `.ci/full` (target headers_alone).
file(GLOB_RECURSE headers RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
     ${PROJECT_SOURCE_DIR}/core/*.h ${PROJECT_SOURCE_DIR}/store/*.h ${PROJECT_SOURCE_DIR}/reconcilers/*.h
     ${PROJECT_SOURCE_DIR}/api/*.h)
set(units)
foreach(header ${headers})
  set(unit ${CMAKE_CURRENT_BINARY_DIR}/alone/${header}.cc)
  file(CONFIGURE OUTPUT ${unit} CONTENT "#include \"${header}\"\n#include \"${header}\"\n")
  list(APPEND units ${unit})
endforeach()
add_library(headers_alone OBJECT EXCLUDE_FROM_ALL ${units})
set(candidates esaas_core esaas_store esaas_reconcilers esaas_mesos esaas_elasticsearch esaas_embedded esaas_embedded_front
               esaas_embedded_runner esaas_loop esaas_http esaas_routes esaas_logging)
foreach(candidate ${candidates})
  if(TARGET ${candidate})
    target_link_libraries(headers_alone PRIVATE ${candidate})
  endif()
endforeach()
target_link_libraries(headers_alone PRIVATE esaas_warnings)
