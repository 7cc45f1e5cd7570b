# Several controllers on one log in real Kafka.
esaas_story(ha_move e2e ha_move)
esaas_story(ha_standby e2e ha_standby)
esaas_story(ha_secured e2e ha_secured)
esaas_story(ha_versions matrix ha_versions)
esaas_story(ha_chaos e2e ha_chaos --faults 13 --seed 1)
esaas_story(ha_chaos_200 matrix ha_chaos --faults 200 --seed 2)
set_tests_properties(ha_chaos_test ha_chaos_200_test PROPERTIES PROCESSORS 2)
set_tests_properties(ha_chaos_200_test PROPERTIES TIMEOUT 1800)

add_test(NAME ha_history_checker_test COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/ha_history_checker_test.py)
set_tests_properties(ha_history_checker_test PROPERTIES LABELS e2e TIMEOUT 60)
set_tests_properties(ha_versions_test PROPERTIES TIMEOUT 3600)  # it may have to build the earlier version
