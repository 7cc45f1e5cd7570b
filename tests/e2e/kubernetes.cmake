# On a real Kubernetes, each in a network of its own.
story(kubernetes e2e kubernetes)
foreach(name address move operators operations isolation chart zones company disruptions kept)
  story(kubernetes_${name} kubernetes kubernetes_${name})
  set_tests_properties(kubernetes_${name}_test PROPERTIES TIMEOUT 1500 RESOURCE_LOCK kubernetes)
endforeach()
story(kubernetes_move_failover kubernetes kubernetes_move failover)
story(kubernetes_services kubernetes kubernetes services)
story(kubernetes_patch_day kubernetes kubernetes_patch_day 2.3.3 7.17.28)
story(kubernetes_recovery_2 kubernetes kubernetes_recovery 2.3.3)
story(kubernetes_recovery_7 kubernetes kubernetes_recovery 7.17.28)
story(kubernetes_recovery_8 kubernetes kubernetes_recovery 8.19.0)
set_tests_properties(kubernetes_recovery_8_test kubernetes_recovery_2_test kubernetes_recovery_7_test kubernetes_move_failover_test kubernetes_services_test kubernetes_patch_day_test
  PROPERTIES TIMEOUT 1500 RESOURCE_LOCK kubernetes)
story(kubernetes_client gate kubernetes_client)

foreach(platform embedded mesos kubernetes)
  story(platform_contract_${platform} kubernetes platform_contract ${platform})
endforeach()
