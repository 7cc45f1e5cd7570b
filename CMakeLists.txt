# ESaaS: one binary, `esaas`, built from folders whose dependencies point one way:
#
#   core <- store, reconcilers (pure) <- loop <- mesos <- runtime <- api
#
# tests/tidy checks the arrows. Why the build is laid out as it is: core/decisions/0043.
cmake_minimum_required(VERSION 4.4)
project(esaas VERSION 0.3.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and a scan reads each source once more
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# Clang builds with the standard library of this GCC. By itself it would take Debian's, which is older.
set(gcc ${CMAKE_CXX_COMPILER})
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(gcc g++)
  execute_process(COMMAND ${gcc} -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  add_compile_options(--gcc-install-dir=${gcc_folder})
  add_link_options(--gcc-install-dir=${gcc_folder})
endif()
execute_process(COMMAND ${gcc} -dumpfullversion OUTPUT_VARIABLE gcc_version OUTPUT_STRIP_TRAILING_WHITESPACE)
if(gcc_version VERSION_LESS 16)
  message(FATAL_ERROR "The build needs GCC 16 or later, and ${gcc} is ${gcc_version}")
endif()

option(BUILD_TESTING "Build the tests and benches, which need more libraries" ON)
option(ESAAS_SANITIZE_ADDRESS "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(ESAAS_SANITIZE_THREAD "Build with ThreadSanitizer" OFF)
option(ESAAS_WARNINGS_ARE_ERRORS "Stop at a warning in our own code (dev, test, release, syntax and asan do)" OFF)
option(ESAAS_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(ESAAS_UNITY_BUILD "Compile sources in groups: a cold build takes a fraction of the time, a small change more" OFF)
set(ESAAS_UNITY_FOLDER unity CACHE STRING "Where the groups are written, below the build")
option(ESAAS_TEST_BUILD "With clang: optimise only the libraries that tests spend their time in, and check libstdc++'s preconditions" OFF)

if(NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/.ci/compile)
endif()
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()

find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS json url)
find_package(Protobuf REQUIRED)
find_package(RocksDB REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(ICU 72 REQUIRED COMPONENTS i18n uc)
find_package(absl REQUIRED)
find_package(Threads REQUIRED)
find_package(fmt REQUIRED)
find_package(spdlog REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(LIBZSTD REQUIRED IMPORTED_TARGET libzstd)  # RocksDB's own search uses the variables ZSTD_*
find_package(yaml-cpp REQUIRED)
pkg_check_modules(XLSXWRITER REQUIRED IMPORTED_TARGET xlsxwriter)
pkg_check_modules(JEMALLOC REQUIRED IMPORTED_TARGET jemalloc)
pkg_check_modules(RDKAFKA REQUIRED IMPORTED_TARGET rdkafka)

if(ESAAS_SANITIZE_ADDRESS)
  add_compile_options(-fsanitize=address,undefined -fno-omit-frame-pointer -fno-sanitize-recover=undefined)
  add_link_options(-fsanitize=address,undefined)
endif()
if(ESAAS_TEST_BUILD)
  add_compile_definitions(_GLIBCXX_ASSERTIONS)
endif()
if(ESAAS_TEST_BUILD AND ESAAS_SANITIZE_ADDRESS)
  add_compile_definitions(ESAAS_POINTER_CHECKS_TRAP)
  # Nearly every line has a check of a pointer, and a message for each would take a seventh of the build.
  add_compile_options(-fsanitize-trap=null,alignment,pointer-overflow,object-size)
  add_library(esaas_asan_options OBJECT tests/support/asan_options.cc)
  target_compile_options(esaas_asan_options PRIVATE -fno-sanitize=all)
  link_libraries($<TARGET_OBJECTS:esaas_asan_options>)
  # The tests start thousands of commands, and each would relocate the sanitizers' tables.
  string(APPEND CMAKE_EXE_LINKER_FLAGS " -no-pie")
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
# GCC would collect its garbage every 128 MiB, which takes a tenth of its time on a large group.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576>)
add_compile_definitions(BOOST_ASIO_NO_DEPRECATED BOOST_ALLOW_DEPRECATED_HEADERS)
# A GCC that was built for a glibc before 2.30, as conda-forge's is, times every wait by the system clock. Setting that clock
# back would then stop heartbeats and sinks for as long. Debian's glibc has the functions that take the monotonic clock.
add_compile_definitions(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1 _GLIBCXX_USE_PTHREAD_MUTEX_CLOCKLOCK=1
  _GLIBCXX_USE_PTHREAD_RWLOCK_CLOCKLOCK=1)

add_library(esaas_warnings INTERFACE)
target_compile_options(esaas_warnings INTERFACE -Wall -Wextra -Wconversion -Wshadow
  # GCC takes Asio's own operator new and delete of a coroutine frame for a mismatched pair when it optimises.
  $<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>
  # Debian's Abseil includes <ciso646>, which has a #warning.
  -Wno-cpp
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

# esaas_find_sources(VARIABLE PATTERN... [EXCEPT PATTERN...]): the files that match, relative to this folder. "**" in a
# pattern also matches in subfolders.
function(esaas_find_sources variable)
  cmake_parse_arguments(ARG "" "" "EXCEPT" ${ARGN})
  set(found)
  foreach(pattern ${ARG_UNPARSED_ARGUMENTS})
    if(pattern MATCHES "\\*\\*")
      file(GLOB_RECURSE matches CONFIGURE_DEPENDS ${pattern})
    else()
      file(GLOB matches CONFIGURE_DEPENDS ${pattern})
    endif()
    if(NOT matches)
      message(FATAL_ERROR "No source matches ${pattern}")
    endif()
    list(APPEND found ${matches})
  endforeach()
  if(ARG_EXCEPT)
    esaas_find_sources(left_out ${ARG_EXCEPT})
    list(REMOVE_ITEM found ${left_out})
  endif()
  set(${variable} ${found} PARENT_SCOPE)
endfunction()

# esaas_compile(TARGET SET PATTERN... [EXCEPT PATTERN...]): compiles the sources with the precompiled headers SET, and with
# ESAAS_UNITY_BUILD in groups. CMake's own UNITY_BUILD would ask for private names that are unique in a whole target.
function(esaas_compile target set)
  esaas_find_sources(sources ${ARGN})
  if(ESAAS_UNITY_BUILD)
    set_property(GLOBAL APPEND_STRING PROPERTY esaas_grouped "${target};${sources}\n")
  else()
    target_sources(${target} PRIVATE ${sources})
  endif()
  target_include_directories(${target} PUBLIC ${PROJECT_SOURCE_DIR})
  target_link_libraries(${target} PRIVATE esaas_warnings esaas_${set}_options)
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${target} REUSE_FROM esaas_${set}_headers)
  endif()
endfunction()

# esaas_library(NAME PRECOMPILED set SOURCES pattern... [EXCEPT pattern...] DEPS target... [PRIVATE_DEPS target...])
function(esaas_library name)
  cmake_parse_arguments(ARG "" "PRECOMPILED" "SOURCES;DEPS;PRIVATE_DEPS" ${ARGN})
  add_library(${name} STATIC)
  esaas_compile(${name} ${ARG_PRECOMPILED} ${ARG_SOURCES})
  target_link_libraries(${name} PUBLIC ${ARG_DEPS} PRIVATE ${ARG_PRIVATE_DEPS})
endfunction()

# esaas_program(NAME PRECOMPILED set SOURCES pattern... [EXCEPT pattern...] DEPS target...)
function(esaas_program name)
  cmake_parse_arguments(ARG "" "PRECOMPILED" "SOURCES;DEPS" ${ARGN})
  add_executable(${name})
  esaas_compile(${name} ${ARG_PRECOMPILED} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE ${ARG_DEPS})
  # The linker keeps the first copy of a template, and the product would otherwise call unoptimised ones.
  if(ESAAS_TEST_BUILD)
    foreach(optimised esaas_core esaas_store esaas_reconcilers esaas_loop)
      target_link_options(${name} PRIVATE $<TARGET_FILE:${optimised}>)
      add_dependencies(${name} ${optimised})
    endforeach()
  endif()
endfunction()

# All code that is generated, and nothing compiled: what clang-tidy needs.
add_custom_target(generated_sources)

# esaas_proto_library(NAME PROTOS core/x/y.proto... [DEPS target...]): generated code, included as "core/x/y.pb.h" and
# compiled as one file; paths are relative to the top.
function(esaas_proto_library name)
  cmake_parse_arguments(ARG "" "" "PROTOS;DEPS" ${ARGN})
  set(out ${PROJECT_BINARY_DIR}/generated)
  set(outputs)
  set(text "#include <google/protobuf/generated_message_reflection.h>\n")
  foreach(proto ${ARG_PROTOS})
    string(REGEX REPLACE "\\.proto$" "" stem ${proto})
    add_custom_command(
      OUTPUT ${out}/${stem}.pb.cc ${out}/${stem}.pb.h
      COMMAND ${Protobuf_PROTOC_EXECUTABLE} --cpp_out=${out} -I ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/${proto}
      DEPENDS ${PROJECT_SOURCE_DIR}/${proto}
      VERBATIM)
    list(APPEND outputs ${out}/${stem}.pb.cc)
    # protoc gives two private arrays the same name in every file.
    string(MAKE_C_IDENTIFIER ${stem} id)
    string(APPEND text "#define schemas schemas_${id}\n#define file_default_instances instances_${id}\n"
                       "#include \"${stem}.pb.cc\"\n#undef schemas\n#undef file_default_instances\n")
  endforeach()
  file(CONFIGURE OUTPUT ${out}/${name}.cc CONTENT "${text}")
  set_source_files_properties(${out}/${name}.cc PROPERTIES OBJECT_DEPENDS "${outputs}")
  add_custom_target(${name}_sources DEPENDS ${outputs})
  add_dependencies(generated_sources ${name}_sources)
  add_library(${name} STATIC ${out}/${name}.cc)
  add_dependencies(${name} ${name}_sources)
  # Undefined behaviour is looked for in our own code; the checks would double the time of these, the largest files.
  target_compile_options(${name} PRIVATE -w -g0 $<$<BOOL:${ESAAS_SANITIZE_ADDRESS}>:-fno-sanitize=undefined>)
  target_include_directories(${name} SYSTEM PUBLIC ${out})
  target_link_libraries(${name} PUBLIC protobuf::libprotobuf ${ARG_DEPS} PRIVATE esaas_common_options)
endfunction()

# What most files of a kind include is compiled once. A file still includes what it uses: the target headers_alone and
# the fuzz preset compile without this.
if(ESAAS_FUZZ)
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()
# Of the same headers clang makes the same bytes then, as ccache needs.
add_compile_options("$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cc CONTENT "")

# esaas_precompile(SET HEADERS header... [DEPS target...] [OPTIONS option...]): OPTIONS also apply to all that use the set.
function(esaas_precompile set)
  cmake_parse_arguments(ARG "" "" "HEADERS;DEPS;OPTIONS" ${ARGN})
  add_library(esaas_${set}_options INTERFACE)
  target_compile_options(esaas_${set}_options INTERFACE ${ARG_OPTIONS})
  add_library(esaas_${set}_headers OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cc)
  target_include_directories(esaas_${set}_headers PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(esaas_${set}_headers PRIVATE esaas_warnings esaas_${set}_options esaas_model_proto Boost::json
                        fmt::fmt ${ARG_DEPS})
  target_precompile_headers(esaas_${set}_headers PRIVATE ${ARG_HEADERS})
endfunction()

# event.pb.h is in no set of the product: a new event would rebuild everything.
set(common_headers <algorithm> <charconv> <chrono> <deque> <expected> <filesystem> <functional> <map> <memory> <mutex>
    <optional> <ranges> <set> <span> <string> <unordered_map> <variant> <vector> <boost/json.hpp> <fmt/format.h>
    <core/base/result.h> <core/state/fleet_state.h> <core/commands/decide.h>)
set(edge_headers ${common_headers} <fstream> <iostream> <thread>
    <boost/asio/awaitable.hpp> <boost/asio/co_spawn.hpp> <boost/asio/detached.hpp> <boost/asio/io_context.hpp>
    <boost/asio/ip/tcp.hpp> <boost/asio/post.hpp> <boost/asio/redirect_error.hpp> <boost/asio/steady_timer.hpp>
    <boost/asio/use_awaitable.hpp> <boost/asio/write.hpp>)
esaas_precompile(common HEADERS ${common_headers})
# Debian's Beast uses std::aligned_storage, and clang reports that where our code instantiates it.
set(for_beast $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
# The edge mostly waits for sockets.
esaas_precompile(edge HEADERS ${edge_headers} OPTIONS ${for_beast} $<$<BOOL:${ESAAS_TEST_BUILD}>:-O0>)

# Generators and tests run in a virtual environment with the packages of .ci/python.txt.
execute_process(COMMAND ${PROJECT_SOURCE_DIR}/.ci/fetch-python OUTPUT_VARIABLE python_folder OUTPUT_STRIP_TRAILING_WHITESPACE
                COMMAND_ERROR_IS_FATAL ANY)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS .ci/python.txt)
set(Python3_EXECUTABLE ${python_folder}/bin/python)
find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)

foreach(folder core store reconcilers api)
  add_subdirectory(${folder})
endforeach()

if(BUILD_TESTING)
  find_package(GTest REQUIRED)
  enable_testing()
  # A test runs each line once, so optimising it costs more than it saves.
  esaas_precompile(test HEADERS ${edge_headers} <core/events/event.pb.h> <reconcilers/mesos/wire/scheduler.pb.h>
                   <reconcilers/mesos/wire/master.pb.h> <gmock/gmock.h> <gtest/gtest.h>
                   DEPS esaas_event_proto esaas_mesos_proto GTest::gmock OPTIONS ${for_beast} -O0)
  add_subdirectory(tests)
  add_subdirectory(bench)
endif()

if(ESAAS_UNITY_BUILD)
  get_property(grouped GLOBAL PROPERTY esaas_grouped)
  set(groups ${PROJECT_BINARY_DIR}/${ESAAS_UNITY_FOLDER})
  file(WRITE ${groups}/targets.txt "${grouped}")
  execute_process(COMMAND ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/.ci/unity.py ${groups} COMMAND_ERROR_IS_FATAL ANY)
  include(${groups}/groups.cmake)
  # Which sources can share a group changes with the names in them.
  esaas_find_sources(named .ci/unity.py .ci/cpp_names.py core/**.cc core/**.h store/**.cc store/**.h reconcilers/**.cc
                     reconcilers/**.h api/**.cc api/**.h tests/**.cc tests/**.h bench/**.cc bench/**.h)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${named})
endif()
