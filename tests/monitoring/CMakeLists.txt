# Exit code 77: skipped, with the reason in the output.
foreach(part rules examples queries dashboard)
  add_test(NAME monitoring_${part}_test COMMAND ${python_with_yaml} ${CMAKE_CURRENT_SOURCE_DIR}/monitoring_test.py ${part})
  set_tests_properties(monitoring_${part}_test PROPERTIES LABELS e2e TIMEOUT 400 SKIP_RETURN_CODE 77)
endforeach()
