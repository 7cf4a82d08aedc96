# Argument parsing and output formatting, which need no plant.
cohort_add_library(cli_words LAYER services_cli COLD
  SOURCES arguments.cpp arguments.h printer.cpp printer.h words.cpp words.h
  DEPS base config wire stations table_cells
  EXTERNAL fmt::fmt)

# Everything but main, so that tests can parse command lines.
cohort_add_library(cli LAYER services_cli
  SOURCES alarm_commands.cpp sites/clock_command.cpp command.cpp command.h option_rules.cpp option_rules.h commands.h context.h sites/drain_command.cpp CUT simulate/due_dates.cpp simulate/due_dates.h CUT history/forwarding_command.cpp history/history_changes.cpp history/history_chart.cpp history/history_chart.h CUT history/history_client.cpp history/history_client.h history/history_commands.cpp history/history_course.cpp CUT history/history_export.cpp CUT history/history_import.cpp history/import_files.cpp history/import_files.h CUT history/history_members.cpp history/history_readings.cpp history/history_sensors.cpp CUT history/history_withdraw.cpp invocation.cpp invocation.h simulate/live_forecast.cpp simulate/live_forecast.h simulate/estimates.h CUT lots/eta_command.cpp CUT lots/lot_commands.cpp CUT lots/lot_changes.cpp CUT lots/material_commands.cpp history/named_archive.cpp history/named_archive.h CUT news_command.cpp
          console_recording.cpp console_recording.h CUT sites/plant_commands.cpp plant_file/plant_file_commands.cpp CUT equipment/recipe_commands.cpp equipment/recipe_comparison.cpp equipment/recipe_comparison.h CUT record_commands.cpp lots/scheduling_calls.cpp lots/scheduling_calls.h CUT sites/service_commands.cpp
          session.cpp show.cpp show.h CUT history/stay_commands.cpp history/store_forecast.cpp history/store_forecast.h sites/site_commands.cpp CUT equipment/station_commands.cpp equipment/station_lists.cpp equipment/station_lists.h equipment/tool_check_command.cpp sites/tool_commands.cpp CUT equipment/tool_learn_command.cpp equipment/tool_target.cpp equipment/tool_target.h equipment/tool_trial_command.cpp sites/transaction_commands.cpp lots/transport_commands.cpp
          users/audit_commands.cpp CUT users/audit_rows.cpp users/audit_rows.h simulate/best_cases.cpp simulate/best_cases.h users/people_commands.cpp
          sites/disk_command.cpp sites/log_commands.cpp CUT simulate/model_study.cpp simulate/model_study.h simulate/progress_line.h simulate/simulate_options.h simulate/remote_runner.cpp simulate/remote_runner.h CUT simulate/replications.cpp simulate/replications.h simulate/run_request.cpp simulate/run_request.h CUT simulate/simulate_command.cpp simulate/simulated_fab.cpp simulate/simulated_fab.h CUT simulate/what_if.cpp simulate/what_if.h simulate/start_list.cpp simulate/start_list.h CUT simulate/outcome_json.cpp simulate/outcome_json.h simulate/outcome_text.cpp simulate/outcome_text.h simulate/simulation_files.cpp simulate/simulation_files.h
          CUT shift_commands.cpp
          CUT charts/chart_commands.cpp charts/chart_output.cpp charts/chart_output.h
          CUT plant_file/plant_convert_command.cpp plant_file/plant_convert_command.h
          CUT plant_file/plant_new_command.cpp plant_file/plant_new_command.h plant_file/plant_warnings.cpp plant_file/plant_warnings.h
          CUT history/compare_command.cpp history/import_runs.cpp history/import_runs.h history/run_selection.cpp history/run_selection.h history/runs_command.cpp
          CUT history/history_queries.cpp output_path.h plant_file/sensor_checks.cpp plant_file/sensor_checks.h shared_option_rules.cpp shared_option_rules.h
  DEPS base config wire task client client_adapters tools aggregate table_files readings_import run_review sensors sensors_client cli_words
       services_protocols operators_service gate dispatch secs stations stations_config integration integration_adapters sensors_config gateways_config postgres_archive record playback shift
       simulation simulation_report simulation_study fab_tables plant_fab planning simulation_config fab_sheets charts_client
  EXTERNAL fmt::fmt CLI11::CLI11 nlohmann_json::nlohmann_json)

cohort_add_executable(cohort LAYER services_cli SOURCES main.cpp DEPS cli)
