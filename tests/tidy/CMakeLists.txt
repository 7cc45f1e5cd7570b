# The house rules that a program can check, and the scripts that build and report.
foreach(name tidy gate unity scratch machine report help progress compile free_port)
  esaas_script_test(${name}_test unit ${name}_test.py)
endforeach()
esaas_script_test(labels_test unit labels_test.py ${PROJECT_BINARY_DIR})

# Linters over what is new or changed since the first release, and the console's types. clang-tidy is in .ci/full.
esaas_add_test(lint lint ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/.ci/lint.py)
esaas_add_test(console_types lint ${PROJECT_SOURCE_DIR}/api/console/check ${PROJECT_BINARY_DIR}/api/console
               ${PROJECT_BINARY_DIR}/api/openapi.yaml)

# Every header compiles alone: one translation unit for each, built by `.ci/full alone`.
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
target_link_libraries(headers_alone PRIVATE esaas_cli esaas_embedded esaas_warnings)
