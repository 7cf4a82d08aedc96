# The simulator over many seeds (docs/testing.md). Each of these uses both cores by itself.
function(cohort_add_sim_test name timeout)
  add_test(NAME ${name} COMMAND cohort-sim ${ARGN} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES LABELS sim TIMEOUT ${timeout} PROCESSORS 2 RUN_SERIAL ON)
endfunction()

cohort_add_sim_test(sim_seeds 1800 run --seeds 1..1000 --jobs 2 --require probes.req --probes)
cohort_add_sim_test(sim_mutants 900 mutants --registry mutants.tsv --seeds 10000 --jobs 2)
# In this seed clients send without pause, which once led to 1.6 million events and to minutes in the checkers.
cohort_add_sim_test(sim_busy_seed 300 run --seeds 83792..83792 --quiet)
cohort_add_sim_test(sim_leases 300 run --profile leases --seeds 1..500 --jobs 2 --quiet)
cohort_add_sim_test(sim_flood 300 run --profile flood --seeds 1..30 --jobs 2 --quiet)
cohort_add_sim_test(sim_determinism 300 run --seeds 5001..5040 --jobs 2 --twice 1)
cohort_add_sim_test(sim_explore 600 explore --multicasts 1 --jobs 2 --must-complete --quiet)
cohort_add_sim_test(sim_explore_cut 600 explore --multicasts 2 --no-crash --cut --jobs 2 --compare 100 --must-complete --quiet)
cohort_add_sim_test(sim_explore_cold 600 explore --multicasts 0 --no-crash --cut --cold decided-at-one --jobs 2 --must-complete --quiet)
