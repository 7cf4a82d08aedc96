# The simulator over many seeds (tests/README.md). Each of these uses up to eight cores by itself.
execute_process(COMMAND nproc OUTPUT_VARIABLE jobs OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
if(jobs GREATER 8)
  set(jobs 8)  # the limit of cohort-sim explore
endif()
function(cohort_add_sim_test name)
  add_test(NAME ${name} COMMAND cohort-sim ${ARGN} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES LABELS sim TIMEOUT ${COHORT_SIM_TIMEOUT} RUN_SERIAL ON)
endfunction()

cohort_add_sim_test(sim_sample run --seeds 1..200 --jobs ${jobs})
cohort_add_sim_test(sim_seeds run --seeds 1..1000 --jobs ${jobs} --require probes.req --probes)
cohort_add_sim_test(sim_mutants mutants --registry mutants.tsv --seeds 10000 --jobs ${jobs})
# In this seed clients send without pause, which once led to 1.6 million events and to minutes in the checkers.
cohort_add_sim_test(sim_busy_seed run --seeds 83792..83792 --quiet)
# In this seed a disk is rolled back between its acknowledgement of an update and the report to the sender.
cohort_add_sim_test(sim_rollback_seed run --seeds 413526..413526 --quiet)
cohort_add_sim_test(sim_leases run --profile leases --seeds 1..500 --jobs ${jobs} --quiet)
cohort_add_sim_test(sim_flood run --profile flood --seeds 1..30 --jobs ${jobs} --quiet)
cohort_add_sim_test(sim_determinism run --seeds 5001..5040 --jobs ${jobs} --twice 1)
cohort_add_sim_test(sim_explore explore --multicasts 1 --jobs ${jobs} --must-complete --quiet)
cohort_add_sim_test(sim_explore_cut explore --multicasts 2 --no-crash --cut --jobs ${jobs} --compare 100 --must-complete --quiet)
cohort_add_sim_test(sim_explore_cold explore --multicasts 0 --no-crash --cut --cold decided-at-one --jobs ${jobs} --must-complete --quiet)
cohort_move_to_second_tier(seeds sim_seeds sim_mutants sim_leases sim_flood sim_determinism sim_explore sim_explore_cut sim_explore_cold)

# The mutants that a unit test detects.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS mutants.tsv)
file(STRINGS mutants.tsv rows REGEX " unit$")
foreach(row IN LISTS rows)
  string(REGEX MATCH "^([^ ]+) +([^ ]+)" row "${row}")
  cohort_add_unit_mutant(${CMAKE_MATCH_1} ${CMAKE_MATCH_2} DEPS tools_instrumented client_instrumented core_instrumented)
endforeach()
