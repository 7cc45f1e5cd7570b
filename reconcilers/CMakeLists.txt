# The pure part is this folder's own files and rules/; then what acts. The order is the direction of dependencies.
if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/pure.cmake)
  include(pure.cmake)
endif()
foreach(folder effects/http effects/mesos effects/elasticsearch effects/copy effects/tls effects/companion effects/haproxy effects/kibana effects/kafka effects/sinks embedded loop loop/sinks loop/standby advice scaling)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
