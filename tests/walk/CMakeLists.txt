# The random walk: a short one for the gate, and long ones for the parts `walk-*` of .ci/full.
esaas_script_test(walk_checker_test unit checker_test.py)

# walk(NAME LABEL LAST_BYTE_OF_THE_FIRST_AGENT OPTION...)
function(walk name label agent)
  esaas_script_test(${name}_test ${label} walk_test.py $<TARGET_FILE:esaas> --first-agent-address 127.0.71.${agent} ${ARGN})
endfunction()

walk(walk gate 11 --seed 2 --steps 40 --nodes 2)
walk(walk_1 walk-1 16 --seed 1 --steps 600)
walk(walk_2 walk-1 26 --seed 2 --steps 600)
walk(walk_3 walk-2 36 --seed 3 --steps 600)
walk(walk_adopted walk-moves 76 --seed 7 --steps 300 --engines 2.3.3 --adopted)
walk(walk_secured walk-2 46 --seed 4 --steps 200 --pause 2 --nodes 1 --engines opensearch-2.19.1)
walk(walk_kubernetes walk-kubernetes 56 --seed 5 --steps 1000 --kubernetes)
walk(walk_moves walk-moves 66 --seed 6 --steps 200 --nodes 2 1 --kubernetes --moves)
walk(walk_no_spare walk-kubernetes 58 --seed 6 --steps 500 --kubernetes --machines 3 --engines 7.17.28)
set_tests_properties(walk_no_spare_test walk_kubernetes_test walk_moves_test PROPERTIES TIMEOUT 5400 PROCESSORS 4)
set_tests_properties(walk_1_test walk_2_test walk_3_test walk_adopted_test walk_secured_test PROPERTIES TIMEOUT 3600 PROCESSORS 2)
