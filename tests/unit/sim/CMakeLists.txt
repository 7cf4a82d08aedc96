cohort_add_test(tst_checkers LABEL unit SOURCES tst_checkers.cpp three_members.h story.h DEPS sim_checkers)
cohort_add_test(tst_checkers_tools LABEL unit SOURCES tst_checkers_tools.cpp three_members.h story.h
  DEPS sim_checkers)
cohort_add_test(tst_checkers_transactions LABEL unit SOURCES tst_checkers_transactions.cpp three_members.h story.h
  DEPS sim_checkers)
cohort_add_test(tst_scenario LABEL unit SOURCES tst_scenario.cpp DEPS sim_scenario)
# tests/run gives `sim` tests the lowest priority, so the limit allows for time spent waiting for a processor.
cohort_add_test(tst_crash_pairs LABEL sim TIMEOUT ${COHORT_SIM_TIMEOUT} SOURCES tst_crash_pairs.cpp DEPS sim_scenario)
cohort_add_test(tst_interrupted_histories LABEL sim TIMEOUT ${COHORT_SIM_TIMEOUT} SOURCES tst_interrupted_histories.cpp
  DEPS sim sim_checkers)
cohort_add_test(tst_shrink LABEL unit SOURCES tst_shrink.cpp DEPS sim_scenario)
cohort_add_test(tst_explore LABEL unit SOURCES tst_explore.cpp DEPS sim_explore)
cohort_add_test(tst_event_queue LABEL unit SOURCES tst_event_queue.cpp DEPS sim)
cohort_add_test(tst_network LABEL unit SOURCES tst_network.cpp DEPS sim)
cohort_add_test(tst_lease_watch LABEL unit SOURCES tst_lease_watch.cpp DEPS sim sim_checkers)
foreach(test tst_place_watch tst_restart_watch)
  cohort_add_test(${test} LABEL unit SOURCES ${test}.cpp DEPS sim sim_checkers)
endforeach()
cohort_add_test(tst_remaining_quorum LABEL unit SOURCES tst_remaining_quorum.cpp DEPS sim)
cohort_add_test(tst_test_plant LABEL unit SOURCES tst_test_plant.cpp DEPS sim)
