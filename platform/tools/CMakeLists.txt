cohort_add_library(tools LAYER tools INSTRUMENTED
  SOURCES action_ledger.cpp action_ledger.h action_table.cpp action_table.h coordinator_cohort.cpp coordinator_cohort.h group_rpc.cpp group_rpc.h news.cpp news.h news_backlog.h news_board.cpp news_board.h
    news_desk.cpp news_desk.h news_hub.h
    news_protocol.h CUT pending_requests.cpp pending_requests.h plant_level.cpp plant_level.h posting_queue.cpp posting_queue.h replicated_data.cpp replicated_data.h
    asker.cpp asker.h board_table.cpp board_table.h bulletin_boards.cpp bulletin_boards.h configuration.cpp configuration.h
    deadlock.cpp deadlock.h departures.cpp departures.h join_gate.cpp join_gate.h join_gate_table.cpp join_gate_table.h described.cpp described.h durability.cpp durability.h group_logs.cpp group_logs.h CUT lock_table.cpp lock_table.h lost_logs.cpp lost_logs.h logged_group.cpp logged_group.h logged_group_parts.h logged_restart.cpp plant_clock.h CUT quorum.cpp quorum.h refusal.cpp refusal.h migration.cpp migration.h monitoring.cpp monitoring.h
    scheduled_actions.cpp scheduled_actions.h semaphore_table.cpp semaphore_table.h
    CUT semaphores.cpp semaphores.h
    subgroups.cpp subgroups.h state_transfer.cpp state_transfer.h transfer_donor.cpp transfer_image.cpp transfer_image.h transfer_parts.h
    joint_commit.cpp CUT joint_decisions.cpp joint_decisions.h joint_protocol.cpp joint_protocol.h
    transaction.cpp transaction_recovery.cpp transaction_steps.cpp transactions_parts.h transaction_record.cpp transaction_record.h transaction_scope.h transaction_store.cpp transaction_store.h transactions.cpp transactions.h
  DEPS base wire task client
  EXTERNAL fmt::fmt)
