foreach(part rules examples queries dashboard)
  esaas_add_test(monitoring_${part}_test gate ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/monitoring_test.py ${part})
endforeach()
