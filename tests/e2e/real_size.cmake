# Large, slow and long-running clusters. Each story has 45 minutes.
function(real_size_story name label)
  story(${name} ${label} ${ARGN})
  set_tests_properties(${name}_test PROPERTIES TIMEOUT 2700)
endfunction()

real_size_story(wide_cluster wide wide_cluster 2.3.3 300)
real_size_story(wide_cluster_opensearch wide wide_cluster opensearch-2.19.1 300)

# slow_stories(LABEL VERSION PART...): those of OpenSearch in groups that fit into the memory.
function(slow_stories label version)
  foreach(part ${ARGN})
    real_size_story(slow_master_${part}_${version} ${label} slow_master ${version} ${part})
  endforeach()
endfunction()
slow_stories(slow 2.3.3 nodes data settings switch kept restart install remove upgrade fleet)
slow_stories(slow-opensearch-1 opensearch-2.19.1 nodes data switch)
slow_stories(slow-opensearch-2 opensearch-2.19.1 settings install remove)
slow_stories(slow-opensearch-3 opensearch-2.19.1 upgrade security)
slow_stories(slow-opensearch-4 opensearch-2.19.1 fleet kept restart)
real_size_story(slow_move slow slow_move 2.3.3)
real_size_story(slow_take_over slow take_over 2.3.3 20)
real_size_story(slow_take_over_secured slow-move-opensearch take_over_secured 20)
real_size_story(slow_move_opensearch slow-move-opensearch slow_move opensearch-2.19.1)

real_size_story(long_recovery slow long_recovery 2.3.3)
real_size_story(long_recovery_opensearch slow-opensearch-3 long_recovery opensearch-2.19.1)
real_size_story(stalled_drain slow stalled_drain 2.3.3)
