# Mirrors the tree; a folder's tests are a program (or a few) of their own.
foreach(folder support core store reconcilers reconcilers/http_client reconcilers/mesos reconcilers/embedded
               reconcilers/elasticsearch reconcilers/copy reconcilers/companion reconcilers/haproxy reconcilers/kibana reconcilers/loop reconcilers/sinks lab/zookeeper api api/ha
               advice marathon monitor monitoring scaling simulation properties contract fuzz tidy readers e2e package)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
