foreach(test tst_group_rpc tst_coordinator_cohort tst_state_transfer tst_replicated_data)
  cohort_add_test(
    ${test} LABEL unit
    SOURCES ${test}.cpp ledger_service.h plant_harness.h
    DEPS tools client core wire task base)
endforeach()
cohort_add_test(
  tst_news LABEL unit
  SOURCES tst_news.cpp plant_harness.h
  DEPS news_service tools client core wire task base)
cohort_add_test(tst_news_board LABEL unit SOURCES tst_news_board.cpp DEPS tools wire base)
cohort_add_test(tst_posting_queue LABEL unit SOURCES tst_posting_queue.cpp DEPS tools client wire task base)
foreach(test tst_semaphore_table tst_lock_table tst_transaction_store)
  cohort_add_test(${test} LABEL unit SOURCES ${test}.cpp DEPS tools client wire task base)
endforeach()
foreach(test tst_semaphores tst_configuration tst_quorum tst_action_ledger tst_bulletin_boards tst_scheduled_actions tst_described tst_logged_group tst_migration tst_monitoring tst_subgroups tst_join_gate tst_transactions tst_joint_transactions tst_plant_level)
  cohort_add_test(
    ${test} LABEL unit
    SOURCES ${test}.cpp tool_house.h plant_harness.h
    DEPS tools client core wire task base)
endforeach()
cohort_add_test(
  tst_large_states LABEL unit
  SOURCES tst_large_states.cpp plant_harness.h
  DEPS store tools client core wire task base)

# What each call costs: platform/tools/costs.md. A new tool is measured by a new file costs_of_NAME.cpp.
file(GLOB costs CONFIGURE_DEPENDS costs/costs_of_*.cpp)
cohort_add_test(
  tst_costs LABEL unit
  SOURCES costs/tst_costs.cpp costs/cost_table.cpp costs/cost_table.h costs/cost_book.h costs/cost_house.h ${costs}
  DEPS news_service tidy_checks tools client core wire task base)
