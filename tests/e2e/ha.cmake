# Several controllers on one log in real Kafka.
story(ha_standby e2e ha_standby)
story(stuck_thread stories stuck_thread)
story(ha_move stories ha_move)
story(ha_secured stories ha_secured)
story(ha_secured_4.1.0 stories ha_secured 4.1.0)
story(ha_refill e2e ha_refill 4.1.0 gone-back)
foreach(kafka 3.6.2 4.1.0)
  story(ha_refill_${kafka} faults ha_refill ${kafka})
  set_tests_properties(ha_refill_${kafka}_test PROPERTIES TIMEOUT 1500)
endforeach()
story(ha_mirror stories ha_mirror)
story(ha_versions earlier-version ha_versions)
set_tests_properties(ha_versions_test PROPERTIES TIMEOUT 3000)  # it may have to build the earlier version

story(ha_chaos faults ha_chaos --faults 13 --seed 1)
story(ha_chaos_200 faults ha_chaos --faults 200 --seed 2)
set_tests_properties(ha_chaos_test ha_chaos_200_test PROPERTIES PROCESSORS 2 TIMEOUT 1800)
esaas_script_test(ha_history_checker_test unit ha_history_checker_test.py)
