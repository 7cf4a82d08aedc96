cohort_add_test(tst_cli_words LABEL unit SOURCES tst_cli_words.cpp DEPS base config wire cli_words)
cohort_add_test(tst_audit_rows LABEL unit SOURCES tst_audit_rows.cpp DEPS base wire cli)
cohort_add_test(tst_option_rules LABEL unit SOURCES tst_option_rules.cpp DEPS base cli)
cohort_add_test(tst_cli_show LABEL unit SOURCES tst_cli_show.cpp DEPS base config wire task cli)
cohort_add_test(tst_history_chart LABEL unit SOURCES tst_history_chart.cpp DEPS base sensors cli)
cohort_add_test(tst_cli_command_line LABEL unit ALONE
  SOURCES tst_cli_command_line.cpp
  DEPS base config cli)
target_compile_definitions(tst_cli_command_line PRIVATE COHORT_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
cohort_add_test(tst_store_forecast LABEL unit SOURCES tst_store_forecast.cpp DEPS base sensors cli)
cohort_add_test(tst_named_archive LABEL unit SOURCES tst_named_archive.cpp DEPS base sensors cli)
cohort_add_test(tst_due_dates LABEL unit SOURCES tst_due_dates.cpp DEPS base mini_fab planning dispatch stations cli)
cohort_add_test(tst_replications LABEL unit SOURCES tst_replications.cpp DEPS base mini_fab plant_fab simulation simulation_study cli)
cohort_add_test(tst_best_cases LABEL unit SOURCES tst_best_cases.cpp DEPS base cli)
