# ESaaS: one binary, `esaas`, built from folders whose dependencies point one way:
#
#   core <- store ; core <- reconcilers (pure) <- loop -> store ; effects -> core ; api -> all
#
# Each folder is a CMake library, so an include that goes against the arrows does not link.
cmake_minimum_required(VERSION 3.25)
project(esaas VERSION 0.2.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

option(ESAAS_SANITIZE_ADDRESS "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(ESAAS_SANITIZE_THREAD "Build with ThreadSanitizer" OFF)
option(ESAAS_WARNINGS_ARE_ERRORS "Stop at a warning in our own code (the presets dev, release and asan do)" OFF)
option(ESAAS_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(ESAAS_UNITY_BUILD "Compile sources in groups: a cold build takes half the time, a small change more" OFF)

find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/.ci/compile)
endif()
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()

set(Boost_NO_BOOST_CMAKE OFF)
find_package(Boost 1.81 REQUIRED COMPONENTS json url)
find_package(Protobuf REQUIRED)
find_package(RocksDB REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(ICU 72 REQUIRED COMPONENTS i18n uc)
find_package(Threads REQUIRED)
find_package(fmt REQUIRED)
find_package(spdlog REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
find_package(yaml-cpp REQUIRED)
pkg_check_modules(XLSXWRITER REQUIRED IMPORTED_TARGET xlsxwriter)
pkg_check_modules(JEMALLOC REQUIRED IMPORTED_TARGET jemalloc)
find_package(GTest REQUIRED)
enable_testing()
include(GoogleTest)

if(ESAAS_SANITIZE_ADDRESS)
  add_compile_options(-fsanitize=address,undefined -fno-omit-frame-pointer -fno-sanitize-recover=undefined)
  add_link_options(-fsanitize=address,undefined)
endif()
if(ESAAS_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)  # libFuzzer sees only what is compiled for it
endif()
if(ESAAS_SANITIZE_THREAD)
  add_compile_options(-fsanitize=thread $<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
  add_link_options(-fsanitize=thread)
  add_library(esaas_c11_threads OBJECT tests/support/tsan_c11_threads.cc)
  link_libraries($<TARGET_OBJECTS:esaas_c11_threads>)
endif()
add_compile_definitions(BOOST_ASIO_NO_DEPRECATED BOOST_ALLOW_DEPRECATED_HEADERS)

add_library(esaas_warnings INTERFACE)
# GCC 12 takes Asio's own operator new and delete of a coroutine frame for a mismatched pair when it optimises.
target_compile_options(esaas_warnings INTERFACE -Wall -Wextra -Wconversion -Wshadow
  $<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>
  # Clang tells of what libstdc++ 12 uses in its own std::stable_sort.
  $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>
  # It is about what headers define, and takes each source in a group for one.
  $<$<AND:$<BOOL:${ESAAS_UNITY_BUILD}>,$<CXX_COMPILER_ID:GNU>>:-Wno-subobject-linkage>
  $<$<BOOL:${ESAAS_WARNINGS_ARE_ERRORS}>:-Werror>)

# For programs that run long or are measured: threads free what other threads allocated, which glibc's allocator pays
# for. The sanitizers bring an allocator of their own.
add_library(esaas_allocator INTERFACE)
if(NOT ESAAS_SANITIZE_ADDRESS AND NOT ESAAS_SANITIZE_THREAD)
  target_link_libraries(esaas_allocator INTERFACE -Wl,--no-as-needed PkgConfig::JEMALLOC)
endif()

# As a shared library RocksDB reaches its thread-local counters by a call with each comparison of keys, which costs a sixth of
# an append. The sanitizers' suppressions know it by the shared library's name.
add_library(esaas_rocksdb INTERFACE)
if(ESAAS_SANITIZE_ADDRESS OR ESAAS_SANITIZE_THREAD)
  target_link_libraries(esaas_rocksdb INTERFACE RocksDB::rocksdb-shared)
else()
  target_link_libraries(esaas_rocksdb INTERFACE RocksDB::rocksdb)
endif()

# esaas_group(VARIABLE NAME SOURCE...): what to compile for the target NAME: the sources, or with ESAAS_UNITY_BUILD files
# that include several of them each. CMake's own UNITY_BUILD would ask for names that are unique in a whole target.
if(ESAAS_UNITY_BUILD)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
endif()
function(esaas_group variable name)
  set(sources ${ARGN})
  list(LENGTH sources count)
  if(ESAAS_UNITY_BUILD AND count GREATER 1)
    list(TRANSFORM sources PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ REGEX "^[^/]")
    # What is private to a source may change with it, and with that which others it can be compiled with.
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources} ${PROJECT_SOURCE_DIR}/.ci/unity.py)
    execute_process(
      COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/.ci/unity.py ${CMAKE_CURRENT_BINARY_DIR}/${name}.unity 8 ${sources}
      OUTPUT_VARIABLE sources COMMAND_ERROR_IS_FATAL ANY)
  endif()
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# esaas_library(NAME SOURCES a.cc ... DEPS target ... [PRECOMPILED set]): a static library of this project, includes
# rooted at the top. The set of precompiled headers is `common` unless told.
function(esaas_library name)
  cmake_parse_arguments(ARG "" "PRECOMPILED" "SOURCES;DEPS;PRIVATE_DEPS" ${ARGN})
  if(NOT ARG_PRECOMPILED)
    set(ARG_PRECOMPILED common)
  endif()
  esaas_group(sources ${name} ${ARG_SOURCES})
  add_library(${name} STATIC ${sources})
  target_include_directories(${name} PUBLIC ${PROJECT_SOURCE_DIR})
  target_link_libraries(${name} PUBLIC ${ARG_DEPS} PRIVATE esaas_warnings ${ARG_PRIVATE_DEPS})
  target_precompile_headers(${name} REUSE_FROM esaas_${ARG_PRECOMPILED}_headers)
endfunction()

# All code that is generated, and nothing compiled: what clang-tidy needs.
add_custom_target(generated_sources)

# esaas_proto_library(NAME PROTOS core/x/y.proto ... DEPS target ...): generated code, included as "core/x/y.pb.h";
# paths are relative to the top.
function(esaas_proto_library name)
  cmake_parse_arguments(ARG "" "" "PROTOS;DEPS" ${ARGN})
  set(out ${PROJECT_BINARY_DIR}/generated)
  file(MAKE_DIRECTORY ${out})
  set(sources)
  foreach(proto ${ARG_PROTOS})
    string(REGEX REPLACE "\\.proto$" "" stem ${proto})
    add_custom_command(
      OUTPUT ${out}/${stem}.pb.cc ${out}/${stem}.pb.h
      COMMAND ${Protobuf_PROTOC_EXECUTABLE} --cpp_out=${out} -I ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/${proto}
      DEPENDS ${PROJECT_SOURCE_DIR}/${proto}
      VERBATIM)
    list(APPEND sources ${out}/${stem}.pb.cc)
  endforeach()
  add_custom_target(${name}_sources DEPENDS ${sources})
  add_dependencies(generated_sources ${name}_sources)
  add_library(${name} STATIC ${sources})
  add_dependencies(${name} ${name}_sources)
  # Undefined behaviour is looked for in our own code; the checks would double the time of these, the largest files.
  target_compile_options(${name} PRIVATE -w $<$<BOOL:${ESAAS_SANITIZE_ADDRESS}>:-fno-sanitize=undefined>)
  target_include_directories(${name} SYSTEM PUBLIC ${out})
  target_link_libraries(${name} PUBLIC protobuf::libprotobuf ${ARG_DEPS})
endfunction()

# Builds every test program with the label `unit`: what the sanitizer builds need.
add_custom_target(unit_tests)

# A test asks once of each thing: what the compiler would optimise in it comes to more than its run. What it tests is
# optimised all the same.
set(quick_to_compile $<$<CONFIG:Release>:-O1>)

# esaas_test(NAME SOURCES ... DEPS ... [LABELS ...] [TIMEOUT s] [PRECOMPILED set] [OPTIMIZED]): a GoogleTest program and
# one ctest; label `unit` and precompiled headers `common` unless told. OPTIMIZED: one that computes for long.
function(esaas_test name)
  cmake_parse_arguments(ARG "OPTIMIZED" "TIMEOUT;PRECOMPILED" "SOURCES;DEPS;LABELS" ${ARGN})
  if(NOT ARG_PRECOMPILED)
    set(ARG_PRECOMPILED common)
  endif()
  esaas_group(sources ${name} ${ARG_SOURCES})
  add_executable(${name} ${sources})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE ${ARG_DEPS} esaas_source_dir esaas_warnings GTest::gtest GTest::gmock GTest::gtest_main)
  if(ARG_OPTIMIZED)
    target_precompile_headers(${name} REUSE_FROM esaas_${ARG_PRECOMPILED}_headers)
  else()
    target_compile_options(${name} PRIVATE ${quick_to_compile})
    target_precompile_headers(${name} REUSE_FROM esaas_${ARG_PRECOMPILED}_test_headers)
  endif()
  if(NOT ARG_LABELS)
    set(ARG_LABELS unit)
  endif()
  if(unit IN_LIST ARG_LABELS)
    add_dependencies(unit_tests ${name})
  endif()
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 120)
  endif()
  if(ESAAS_SANITIZE_ADDRESS OR ESAAS_SANITIZE_THREAD)  # not optimised, and checked at each step
    math(EXPR ARG_TIMEOUT "${ARG_TIMEOUT} * 5")
  endif()
  # One ctest per program and not per TEST: thousands of process starts cost more than the tests themselves.
  add_test(NAME ${name} COMMAND ${name})
  set_tests_properties(${name} PROPERTIES LABELS "${ARG_LABELS}" TIMEOUT ${ARG_TIMEOUT})
endfunction()

# What most files of a kind include, compiled once: it halves the time of a build. A file still includes what it uses
# (the target headers_alone, the fuzz preset and clang-tidy compile without this).
if(ESAAS_FUZZ)
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()
# Of the same headers clang makes the same bytes then, as ccache needs.
add_compile_options("$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
file(WRITE ${PROJECT_BINARY_DIR}/empty.cc.in "")
configure_file(${PROJECT_BINARY_DIR}/empty.cc.in ${PROJECT_BINARY_DIR}/empty.cc COPYONLY)

# esaas_precompile(SET HEADERS ... [DEPS ...]): the set SET for libraries, and for tests, where GoogleTest is in it too.
function(esaas_precompile set)
  cmake_parse_arguments(ARG "" "" "HEADERS;DEPS" ${ARGN})
  foreach(name esaas_${set}_headers esaas_${set}_test_headers)
    add_library(${name} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cc)
    target_link_libraries(${name} PRIVATE esaas_warnings esaas_core_proto ${ARG_DEPS})
    target_precompile_headers(${name} PRIVATE ${ARG_HEADERS})
  endforeach()
  target_compile_options(esaas_${set}_test_headers PRIVATE ${quick_to_compile})
  target_link_libraries(esaas_${set}_test_headers PRIVATE GTest::gtest GTest::gmock)
  target_precompile_headers(esaas_${set}_test_headers PRIVATE <gmock/gmock.h> <gtest/gtest.h>)
endfunction()

set(common_headers <algorithm> <chrono> <cstdint> <expected> <functional> <map> <memory> <optional> <ranges> <set> <span>
    <string> <string_view> <unordered_map> <variant> <vector> <google/protobuf/message.h>
    <core/events/event.pb.h> <core/model/model.pb.h> <core/state/state.pb.h>)
set(wire reconcilers/effects/mesos/wire)
set(wire_headers <${wire}/mesos.pb.h> <${wire}/scheduler.pb.h> <${wire}/master.pb.h> <${wire}/quota.pb.h>)
set(edge_headers <boost/asio/awaitable.hpp> <boost/asio/co_spawn.hpp> <boost/asio/io_context.hpp>
    <boost/asio/ip/tcp.hpp> <boost/asio/post.hpp> <boost/asio/redirect_error.hpp> <boost/asio/steady_timer.hpp>
    <boost/asio/use_awaitable.hpp> <boost/asio/write.hpp> <boost/json.hpp>)
esaas_precompile(common HEADERS ${common_headers})
esaas_precompile(wire HEADERS ${common_headers} ${wire_headers} DEPS esaas_mesos_wire)
esaas_precompile(edge HEADERS ${common_headers} ${edge_headers} DEPS Boost::headers Boost::json)
esaas_precompile(cli HEADERS ${common_headers} <CLI/CLI.hpp> <boost/json.hpp> DEPS Boost::headers Boost::json)

# Reads and writes the description of the API. Debian's has PyYAML where another one that comes first may lack it.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(python_with_yaml ${Python3_EXECUTABLE})
execute_process(COMMAND ${Python3_EXECUTABLE} -c "import yaml" RESULT_VARIABLE lacks_yaml ERROR_QUIET)
if(lacks_yaml)
  set(python_with_yaml /usr/bin/python3)
endif()

foreach(folder core store reconcilers api tests bench)
  if(EXISTS ${PROJECT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
