# Argument parsing and output formatting, which need no plant.
cohort_add_library(cli_words LAYER services_cli COLD
  SOURCES arguments.cpp arguments.h printer.cpp printer.h words.cpp words.h
  DEPS base calendar config wire table_cells
  EXTERNAL fmt::fmt)

# The reader for `lots import`. Opens no files, so tests and fuzzers can pass any bytes.
cohort_add_library(wip_sheet LAYER services_cli COLD
  SOURCES wip/wip_columns.cpp wip/wip_columns.h wip/wip_sheet.cpp wip/wip_sheet.h
  DEPS base calendar catalog dispatch stations table_cells table_reader
  EXTERNAL fmt::fmt)

# Exports, reports and certificates from lot records.
cohort_add_library(lot_reports LAYER services_cli COLD
  SOURCES records/certificate.cpp records/certificate.h records/lot_events.cpp records/lot_events.h records/period_report.cpp
    records/period_report.h records/record_tables.cpp records/record_tables.h
  DEPS base calendar catalog cli_words dispatch readings_import services_protocols shift simulation_report stations table_cells
    table_files table_reader wire
  EXTERNAL fmt::fmt)

# Reads logs with the options of `history import`, for the command line and the console.
cohort_add_library(log_files LAYER services_cli COLD
  SOURCES history/import_files.cpp history/import_files.h history/log_files.cpp history/api.h
  DEPS base calendar cli_words config readings_import sensors sensors_sqlite
  EXTERNAL fmt::fmt CLI11::CLI11)

# The parser and the parts that all commands share.
cohort_add_library(cli_frame LAYER services_cli COLD
  SOURCES command.cpp command.h commands.h confirmation.cpp confirmation.h context.h examples.cpp examples.h help.cpp help.h
    invocation.cpp invocation.h local_plant.cpp local_plant.h
    option_rules.cpp option_rules.h shared_option_rules.cpp shared_option_rules.h show.cpp show.h guard_note.h
  DEPS base config wire task client sensors catalog gate cli_words
  EXTERNAL fmt::fmt CLI11::CLI11)

# The commands that can read a log file instead of a plant.
cohort_add_library(cli_logs LAYER services_cli COLD
  SOURCES charts/chart_output.cpp charts/chart_output.h charts/chart_plot.cpp charts/chart_plot.h history/compare_command.cpp
    history/file_option.cpp history/file_option.h history/history_chart.cpp history/history_chart.h history/history_client.cpp
    history/history_client.h history/history_course.cpp history/history_queries.cpp history/run_selection.cpp history/run_selection.h
  DEPS cli_frame log_files sensors_client control_charts run_review sheet_names
  EXTERNAL fmt::fmt CLI11::CLI11)

# The commands that simulate or convert a model.
cohort_add_library(cli_models LAYER services_cli COLD
  SOURCES plant_file/first_commands.cpp plant_file/first_commands.h plant_file/plant_convert_command.cpp
    plant_file/plant_convert_command.h plant_file/plant_new_command.cpp plant_file/plant_new_command.h
    plant_file/retention_estimate.cpp plant_file/retention_estimate.h plant_file/sheet_conversion.cpp
    plant_file/sheet_conversion.h simulate/best_cases.cpp simulate/best_cases.h simulate/model_study.cpp simulate/model_study.h
    simulate/outcome_json.cpp simulate/outcome_json.h simulate/outcome_text.cpp simulate/outcome_text.h simulate/replications.cpp
    simulate/replications.h simulate/run_request.cpp simulate/run_request.h simulate/simulate_command.cpp
    simulate/simulate_command.h simulate/simulated_fab.cpp simulate/simulated_fab.h simulate/simulation_files.cpp
    simulate/simulation_files.h simulate/estimates.h simulate/progress_line.h simulate/simulate_options.h
  DEPS cli_frame table_files fab_config plant_fab plant_sheets simulation simulation_config simulation_report simulation_study
    fab_sheets fab_tables
  EXTERNAL fmt::fmt CLI11::CLI11 nlohmann_json::nlohmann_json)

# All other commands. main is separate, so that tests can parse command lines.
cohort_add_library(cli LAYER services_cli COLD
  SOURCES alarm_commands.cpp certificate_report.cpp certificate_report.h app/all_commands.cpp console_recording.cpp console_recording.h
    news_command.cpp output_path.h record_commands.cpp session.cpp shift_commands.cpp charts/chart_commands.cpp
    derived/derived_commands.cpp derived/derived_commands.h derived/refinements.cpp derived/side_query.h derived/tracking.cpp
    derived/tracking.h equipment/recipe_commands.cpp equipment/recipe_comparison.cpp equipment/recipe_comparison.h
    equipment/station_commands.cpp equipment/station_lists.cpp equipment/station_lists.h equipment/station_messages.cpp
    equipment/station_messages.h equipment/station_queue.cpp equipment/station_queue.h equipment/tool_check_command.cpp
    equipment/tool_learn_command.cpp equipment/tool_target.cpp equipment/tool_target.h equipment/tool_trial_command.cpp
    history/change_client.cpp history/forwarding_command.cpp history/history_changes.cpp history/history_commands.cpp
    history/history_export.cpp history/history_import.cpp history/history_members.cpp
    history/history_readings.cpp history/history_sensors.cpp history/history_withdraw.cpp history/import_retention.cpp
    history/import_retention.h history/import_runs.cpp history/import_runs.h history/named_archive.cpp history/named_archive.h
    history/references_command.cpp history/runs_command.cpp history/stay_commands.cpp history/stay_search.cpp
    history/stay_search.h history/store_comparison.cpp history/store_comparison.h lots/eta_command.cpp lots/import_command.cpp
    lots/lot_commands.cpp lots/lot_compare_command.cpp lots/lot_comparison.cpp lots/lot_comparison.h lots/lot_history.cpp
    lots/lot_history.h lots/lot_lookup.cpp lots/lot_lookup.h lots/material_commands.cpp lots/next_step.cpp lots/next_step.h
    lots/scheduling_calls.cpp lots/scheduling_calls.h spellings.cpp spellings.h lots/trace_command.cpp
    lots/transport_commands.cpp lots/traveler_commands.cpp plant_file/data_commands.cpp plant_file/data_commands.h
    plant_file/plant_file_commands.cpp plant_file/plant_run_command.cpp
    plant_file/plant_run_command.h plant_file/plant_warnings.cpp plant_file/plant_warnings.h plant_file/sensor_checks.cpp
    plant_file/sensor_checks.h plant_file/site_supervisor.cpp plant_file/site_supervisor.h plant_file/terminal_command.cpp plant_file/terminal_command.h
    simulate/due_dates.cpp
    simulate/due_dates.h simulate/live_forecast.cpp simulate/live_forecast.h simulate/remote_runner.cpp simulate/remote_runner.h
    simulate/start_list.cpp simulate/start_list.h simulate/what_if.cpp simulate/what_if.h simulate/what_if_options.cpp
    sites/clock_command.cpp sites/disk_command.cpp sites/drain_command.cpp sites/log_commands.cpp sites/departure_story.cpp sites/departure_story.h sites/plant_commands.cpp
    sites/service_commands.cpp sites/site_commands.cpp sites/tool_commands.cpp sites/transaction_commands.cpp
    users/approve_command.cpp users/approve_command.h users/audit_commands.cpp users/audit_rows.cpp users/audit_rows.h
    users/people_commands.cpp lots/lot_record_commands.cpp lots/lot_record_commands.h derived/values_option.cpp
    derived/values_option.h sheet_output.cpp sheet_output.h
  DEPS cli_logs cli_models client_adapters tools aggregate lot_lineage services_protocols operators_service dispatch secs stations
    stations_config integration integration_adapters sensors_config gateways_config postgres_archive record retention_client playback
    failure_story shift planning charts_client commands wip_sheet traveler result_file lot_reports
  EXTERNAL fmt::fmt CLI11::CLI11 nlohmann_json::nlohmann_json)

cohort_add_executable(cohort LAYER services_cli SOURCES app/main.cpp DEPS cli)

# Parts of `cohort` that work on files. deploy/cohort runs them, so that a first result does not wait for the whole build.
foreach(part logs models)
  cohort_add_executable(cohort-${part} LAYER services_cli COLD SOURCES app/${part}_main.cpp DEPS cli_${part} EXTERNAL CLI11::CLI11)
  cohort_forbid_libraries(cohort-${part} dispatch net secs)
endforeach()
