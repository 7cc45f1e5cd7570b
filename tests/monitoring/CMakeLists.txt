foreach(part rules examples queries dashboard)
  esaas_add_test(monitoring_${part}_test gate ${python_with_yaml} -B ${CMAKE_CURRENT_SOURCE_DIR}/monitoring_test.py ${part})
endforeach()
