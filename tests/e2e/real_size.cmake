# Large, slow and long-running clusters. Each story has 45 minutes.
function(real_size_story name label)
  story(${name} ${label} ${ARGN})
  set_tests_properties(${name}_test PROPERTIES TIMEOUT 2700)
endfunction()

real_size_story(wide_cluster wide wide_cluster 2.3.3 300)
real_size_story(slow_master_nodes slow slow_master 2.3.3 nodes)
real_size_story(slow_master_data slow slow_master 2.3.3 data)
real_size_story(long_recovery long long_recovery 2.3.3)
real_size_story(stalled_drain long stalled_drain 2.3.3)
