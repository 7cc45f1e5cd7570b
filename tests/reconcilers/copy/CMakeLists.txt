# Each pair of real engines runs in both directions.
function(esaas_copy_pair label one other)
  esaas_script_test(copy_${one}_${other}_test ${label} contract_test.py $<TARGET_FILE:copy_driver> ${one} ${other})
  set_tests_properties(copy_${one}_${other}_test PROPERTIES RESOURCE_LOCK copy_nodes)
endfunction()

esaas_copy_pair(copies 2.3.3 opensearch-2.19.1)
esaas_copy_pair(copies 2.3.3 5.6.16)
esaas_copy_pair(copies 5.6.16 9.2.0)
esaas_copy_pair(copies 6.8.23 8.19.0)
esaas_copy_pair(copies 7.10.2 opensearch-1.3.20)
esaas_copy_pair(copies 7.17.28 opensearch-3.5.0)
esaas_copy_pair(copies 9.2.0 opensearch-3.5.0)
