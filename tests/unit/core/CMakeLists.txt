foreach(test tst_accusations tst_client_backlog tst_client_port tst_cold_start tst_cut tst_delivery tst_durable tst_failure_detector tst_flow_control tst_fragments
        tst_first_reporter tst_group_table tst_inspector tst_leases tst_levels
        tst_hosts tst_log_reader tst_memory tst_peer_protocol tst_protocols_process tst_router tst_sessions tst_skips tst_stream tst_total_order tst_view_acceptor tst_view_change)
  cohort_add_test(${test} LABEL unit SOURCES ${test}.cpp DEPS core wire base)
endforeach()
