esaas_test(copy_test SOURCES copy_test.cc DEPS esaas_copy Boost::json)

add_executable(copy_driver driver.cc)
target_link_libraries(copy_driver PRIVATE esaas_copy esaas_warnings Boost::json)

# Each pair runs in both directions. Exit code 77: skipped, with the reason in the output.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
function(esaas_copy_pair label one other)
  add_test(NAME copy_${one}_${other}_test
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/contract_test.py $<TARGET_FILE:copy_driver> ${one} ${other})
  set_tests_properties(copy_${one}_${other}_test PROPERTIES LABELS ${label} TIMEOUT 600 SKIP_RETURN_CODE 77
                       RESOURCE_LOCK copy_nodes)
endfunction()

esaas_copy_pair(contract 2.3.3 opensearch-2.19.4)
esaas_copy_pair(matrix 2.3.3 5.6.16)
esaas_copy_pair(matrix 5.6.16 9.2.0)
esaas_copy_pair(matrix 6.8.23 8.19.0)
esaas_copy_pair(matrix 7.10.2 opensearch-1.3.20)
esaas_copy_pair(matrix 7.17.28 opensearch-3.3.2)
esaas_copy_pair(matrix 9.2.0 opensearch-3.3.2)
