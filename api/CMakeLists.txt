# The edge: HTTP, routes, access, configuration, the command line, and the one binary.
pkg_check_modules(CJOSE REQUIRED IMPORTED_TARGET GLOBAL cjose)

# All that follows from the declarations of the routes.
file(GLOB described CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/core/*/*.proto routes/*/*.yaml)
set(description ${CMAKE_CURRENT_BINARY_DIR}/openapi.yaml ${CMAKE_CURRENT_BINARY_DIR}/description.cc)
set(routes ${CMAKE_CURRENT_BINARY_DIR}/routes.json)
set(handlers ${PROJECT_BINARY_DIR}/generated/api/routes/handlers.h)
set(route_table ${CMAKE_CURRENT_BINARY_DIR}/route_table.cc)
add_custom_command(OUTPUT ${description} BYPRODUCTS ${routes} ${handlers} ${route_table}
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/describe.py ${description} ${routes} ${handlers} ${route_table}
  DEPENDS describe.py routes/declarations.py openapi.yaml openapi_examples.json ${described} VERBATIM)
add_custom_target(esaas_routes DEPENDS ${description})
add_dependencies(generated_sources esaas_routes)
add_library(esaas_description STATIC ${description})
add_dependencies(esaas_description esaas_routes)
target_include_directories(esaas_description PRIVATE ${PROJECT_SOURCE_DIR})

# The ids of the server's sentences, and their Chinese for the console.
file(GLOB message_files CONFIGURE_DEPENDS messages/*.json)
set(message_ids ${CMAKE_CURRENT_BINARY_DIR}/message_ids.cc)
set(chinese ${CMAKE_CURRENT_BINARY_DIR}/zh_server.json)
add_custom_command(OUTPUT ${message_ids} BYPRODUCTS ${chinese}
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/messages/collect.py ${message_ids} ${chinese}
  DEPENDS messages/collect.py ${message_files} VERBATIM)
target_sources(esaas_description PRIVATE ${message_ids})

# The definitions of companions that come with the program.
file(GLOB kinds CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/config/kinds config/kinds/*)
foreach(name ${kinds})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS config/kinds/${name})
  file(READ config/kinds/${name} text)
  string(APPEND shipped "  if (name == \"${name}\") return R\"kind(${text})kind\";\n")
endforeach()
file(CONFIGURE OUTPUT shipped.cc @ONLY CONTENT [[#include "api/config/shipped.h"
std::string_view esaas::api::config::shipped_text(std::string_view name) {
@shipped@  return {};
}
]])
target_sources(esaas_description PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/shipped.cc)

# The web console, from npm's packages.
file(GLOB_RECURSE console_files CONFIGURE_DEPENDS console/src/*)
set(console ${CMAKE_CURRENT_BINARY_DIR}/console)
add_custom_command(OUTPUT ${console}.cc
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/console/build ${console} ${routes} ${chinese} ${console}.cc
  DEPENDS ${console_files} console/build console/embed.py console/generate.mjs console/index.html console/package-lock.json console/tsconfig.json
          console/vite.config.ts ${routes} ${chinese}
  VERBATIM)
add_library(esaas_console STATIC ${console}.cc)
add_dependencies(esaas_console esaas_description)
target_include_directories(esaas_console PRIVATE ${PROJECT_SOURCE_DIR})

esaas_library(esaas_server PRECOMPILED edge
  SOURCES auth/*.cc config/*.cc http/*.cc messages/*.cc routes/**.cc serve/*.cc
  DEPS esaas_runtime esaas_console esaas_description
  PRIVATE_DEPS esaas_embedded re2 yaml-cpp PkgConfig::CJOSE PkgConfig::XLSXWRITER PkgConfig::SODIUM ICU::uc)
target_sources(esaas_server PRIVATE ${route_table})
add_dependencies(esaas_server esaas_routes)

esaas_library(esaas_cli PRECOMPILED edge
  SOURCES cli/**.cc marathon/*.cc
  DEPS esaas_server
  PRIVATE_DEPS re2 PkgConfig::SODIUM ICU::uc)

esaas_program(esaas PRECOMPILED edge SOURCES main.cc DEPS esaas_cli esaas_embedded esaas_allocator)
target_compile_definitions(esaas PRIVATE ESAAS_VERSION="${PROJECT_VERSION}")

# A release hardly optimises the command line, which waits for the server, and the embedded Mesos, which serves evaluations. Of
# a template that several libraries instantiate the linker keeps the first copy, so it is shown the optimised ones first.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  foreach(library esaas_embedded esaas_cli)
    target_compile_options(${library} PRIVATE -Og -Wno-maybe-uninitialized)  # at -Og GCC guesses wrong
    set_target_properties(${library} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # they are for -O2 only
  endforeach()
endif()
foreach(library event_proto model_proto mesos_proto core store reconcilers loop runtime server)
  target_link_options(esaas PRIVATE $<$<CONFIG:Release>:$<TARGET_FILE:esaas_${library}>>)
endforeach()

add_subdirectory(package)
