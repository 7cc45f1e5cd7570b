# Several controllers on one log in real Kafka.
story(ha_standby e2e ha_standby)
story(stuck_thread stories stuck_thread)
story(ha_move stories ha_move)
story(ha_secured stories ha_secured)
story(ha_secured_4.1.0 stories ha_secured 4.1.0)
foreach(kafka 3.6.2 4.1.0)
  story(ha_refill_${kafka} faults ha_refill ${kafka})
  set_tests_properties(ha_refill_${kafka}_test PROPERTIES TIMEOUT 1500)
endforeach()
story(ha_broker_limit stories ha_broker_limit)
story(ha_mirror stories ha_mirror)
story(ha_versions earlier-version ha_versions)
story(ha_upgrade earlier-version ha_versions 8595d5b)
story(upgrade_in_place earlier-version upgrade_in_place ${clock})
story(kubernetes_upgrade earlier-version kubernetes_upgrade)
story(earlier_tutorial earlier-version earlier_tutorial)
story(unfinished_operations earlier-version unfinished_operations)
# Each builds a version.
set_tests_properties(ha_versions_test ha_upgrade_test upgrade_in_place_test kubernetes_upgrade_test earlier_tutorial_test
  unfinished_operations_test PROPERTIES TIMEOUT 3000 RUN_SERIAL ON)

story(ha_chaos faults ha_chaos --faults 13 --seed 1)  # short enough for ThreadSanitizer
story(ha_chaos_200 faults ha_chaos --faults 200 --seed 2)
set_tests_properties(ha_chaos_test ha_chaos_200_test PROPERTIES PROCESSORS 2 TIMEOUT 1800)
esaas_script_test(ha_history_checker_test unit ha_history_checker_test.py)
