cohort_add_test(tst_order_table LABEL unit SOURCES tst_order_table.cpp
  DEPS station_service stations wire base)
cohort_add_test(tst_heard_queue LABEL unit SOURCES tst_heard_queue.cpp
  DEPS station_service sensors wire base)
cohort_add_test(tst_order_results LABEL unit SOURCES tst_order_results.cpp
  DEPS station_service stations wire base)
cohort_add_test(tst_job_starts LABEL unit SOURCES tst_job_starts.cpp
  DEPS mini_fab scheduling dispatch station_service stations secs wire base)
cohort_add_test(tst_dead_stations LABEL unit SOURCES tst_dead_stations.cpp service_plant.h
  DEPS mini_fab scheduling dispatch station_service store core client tools stations wire task base)
cohort_add_test(tst_concurrent_jobs LABEL unit SOURCES tst_concurrent_jobs.cpp scheduling_hosts.h
  DEPS mini_fab scheduling dispatch station_service store core client tools stations wire task base)
cohort_add_test(tst_station_service LABEL unit
  SOURCES tst_station_service.cpp service_plant.h
  DEPS mini_fab station_service core client tools stations wire task base)
cohort_add_test(tst_carrier_words LABEL unit
  SOURCES tst_carrier_words.cpp service_plant.h
  DEPS mini_fab station_service core client tools stations wire task base)
cohort_add_test(tst_tool_relay LABEL unit SOURCES tst_tool_relay.cpp service_plant.h
  DEPS mini_fab station_service core client tools hsms stations wire task base)
cohort_add_test(tst_job_preparation LABEL unit SOURCES tst_job_preparation.cpp service_plant.h
  DEPS mini_fab scheduling dispatch station_service store core client tools stations wire task base)
cohort_add_test(tst_tool_members LABEL unit
  SOURCES tst_tool_members.cpp service_plant.h
  DEPS mini_fab alarms_service news_service station_service core client tools stations sensors wire task base)
cohort_add_test(tst_transport LABEL unit
  SOURCES tst_transport.cpp service_plant.h
  DEPS mini_fab station_service transport_blocks core client tools stations wire task base)
cohort_add_test(tst_right_of_way LABEL unit
  SOURCES tst_right_of_way.cpp
  DEPS mini_fab planning dispatch transport_blocks stations base)
cohort_add_test(tst_scheduling LABEL unit
  SOURCES tst_scheduling.cpp service_plant.h
  DEPS mini_fab scheduling dispatch station_service news_service store core client tools stations wire task base)
cohort_add_test(tst_scheduling_restart LABEL unit
  SOURCES tst_scheduling_restart.cpp scheduling_hosts.h service_plant.h
  DEPS mini_fab commands scheduling dispatch station_service news_service store core client tools stations wire task base)
cohort_add_test(tst_row_follower LABEL unit
  SOURCES tst_row_follower.cpp scheduling_hosts.h service_plant.h
  DEPS mini_fab scheduling dispatch station_service news_service store core client tools stations wire task base)
cohort_add_test(tst_event_failover LABEL unit
  SOURCES tst_event_failover.cpp scheduling_hosts.h service_plant.h
  DEPS mini_fab scheduling dispatch station_service news_service store core client tools stations wire task base)
cohort_add_test(tst_scheduling_log LABEL unit
  SOURCES tst_scheduling_log.cpp scheduling_hosts.h service_plant.h
  DEPS mini_fab scheduling dispatch station_service news_service store core client tools stations wire task base)
cohort_add_test(tst_lot_archive LABEL unit
  SOURCES tst_lot_archive.cpp
  DEPS mini_fab lot_archive_file scheduling dispatch stations wire base)
cohort_add_test(tst_job_matcher LABEL unit SOURCES tst_job_matcher.cpp DEPS scheduling dispatch stations base)
cohort_add_test(tst_wafer_history LABEL unit SOURCES tst_wafer_history.cpp DEPS mini_fab lot_archive_file scheduling dispatch stations wire base)
cohort_add_test(tst_trace LABEL unit SOURCES tst_trace.cpp DEPS mini_fab lot_archive_file scheduling dispatch stations wire base)
cohort_add_test(tst_measurements LABEL unit SOURCES tst_measurements.cpp service_plant.h
  DEPS mini_fab lot_archive_file scheduling dispatch station_service sensors_service sensors_intake sensors store core client tools tool_host stations wire task base
  EXTERNAL Boost::headers)
cohort_add_test(tst_stall_watch LABEL unit SOURCES tst_stall_watch.cpp DEPS mini_fab scheduling dispatch stations wire base)
cohort_add_test(tst_lot_archives LABEL unit
  SOURCES tst_lot_archives.cpp service_plant.h
  DEPS mini_fab lot_archive_file scheduling station_service news_service store core client tools stations wire task base)
cohort_add_test(tst_recipe_bodies LABEL unit
  SOURCES tst_recipe_bodies.cpp service_plant.h
  DEPS mini_fab body_folder scheduling station_service news_service services_protocols store core client tools stations wire task base)
cohort_add_test(tst_scheduling_api LABEL unit
  SOURCES tst_scheduling_api.cpp
  DEPS mini_fab scheduling services_protocols dispatch stations wire base)
cohort_add_test(tst_log_comparison LABEL unit
  SOURCES tst_log_comparison.cpp
  DEPS mini_fab scheduling dispatch store task stations wire base)
cohort_add_test(tst_steady_time LABEL unit SOURCES tst_steady_time.cpp DEPS scheduling stations base)
cohort_add_test(tst_restart_plan LABEL unit
  SOURCES tst_restart_plan.cpp
  DEPS restart base)
cohort_add_test(tst_news_bodies LABEL unit
  SOURCES tst_news_bodies.cpp
  DEPS services_protocols wire base)
cohort_add_test(tst_remote_execution LABEL unit
  SOURCES tst_remote_execution.cpp service_plant.h
  DEPS remote_execution services_protocols core client tools stations wire task base)
cohort_add_test(tst_hung_members LABEL unit
  SOURCES tst_hung_members.cpp service_plant.h
  DEPS remote_execution alarms_service news_service core client tools stations wire task base)
cohort_add_test(tst_added_stations LABEL unit
  SOURCES tst_added_stations.cpp service_plant.h
  DEPS mini_fab scheduling station_service store core client tools stations wire task base)
cohort_add_test(tst_path_watch LABEL unit
  SOURCES tst_path_watch.cpp
  DEPS remote_execution wire base)
cohort_add_test(tst_backup_watch LABEL unit SOURCES tst_backup_watch.cpp DEPS remote_execution base)
cohort_add_test(tst_disk_watch LABEL unit
  SOURCES tst_disk_watch.cpp
  DEPS remote_execution alarms_service store wire base)
cohort_add_test(tst_alarms LABEL unit
  SOURCES tst_alarms.cpp service_plant.h
  DEPS mini_fab alarms_service news_service station_service core client tools stations sensors wire task base)
cohort_add_test(tst_alarm_states LABEL unit
  SOURCES tst_alarm_states.cpp service_plant.h
  DEPS mini_fab alarms_service scheduling dispatch news_service service_member station_service core client tools stations sensors wire task base)
cohort_add_test(tst_notices LABEL unit
  SOURCES tst_notices.cpp service_plant.h
  DEPS mini_fab alarm_notification alarms_service news_service station_service core client tools stations sensors wire task base)
cohort_add_test(tst_sink_table LABEL unit SOURCES tst_sink_table.cpp DEPS history_forwarding forward base)
cohort_add_test(tst_held_lots LABEL unit
  SOURCES tst_held_lots.cpp
  DEPS mini_fab alarms_service scheduling dispatch stations wire base)
cohort_add_test(tst_obstacles LABEL unit
  SOURCES tst_obstacles.cpp
  DEPS mini_fab alarms_service scheduling dispatch stations wire base)
cohort_add_test(tst_transfers LABEL unit
  SOURCES tst_transfers.cpp
  DEPS mini_fab planning dispatch stations gem secs base)
cohort_add_test(tst_operators LABEL unit
  SOURCES tst_operators.cpp
  DEPS operators_service scheduling gate wire base)
cohort_add_test(tst_recorded_commands LABEL unit
  SOURCES tst_recorded_commands.cpp
  DEPS mini_fab operators_service scheduling alarms_service sensors sensors_intake charts_service dispatch stations gate wire base)
cohort_add_test(tst_operators_service LABEL unit
  SOURCES tst_operators_service.cpp service_plant.h
  DEPS mini_fab operators_service scheduling station_service store core client tools stations gate wire task base)
cohort_add_test(tst_audit_files LABEL unit
  SOURCES tst_audit_files.cpp
  DEPS audit_files operators_service base)
cohort_add_test(tst_record LABEL unit
  SOURCES tst_record.cpp memory_shelf.h
  DEPS mini_fab record scheduling dispatch store stations wire base EXTERNAL fmt::fmt)
cohort_add_test(tst_shift LABEL unit SOURCES tst_shift.cpp random_commands.h
  DEPS mini_fab shift record scheduling dispatch stations wire base)
cohort_add_test(tst_stays LABEL unit SOURCES tst_stays.cpp DEPS record services_protocols wire base)
cohort_add_test(tst_recorder LABEL unit
  SOURCES tst_recorder.cpp memory_shelf.h service_plant.h
  DEPS mini_fab shift operators_service recorder_service alarms_service news_service station_service store core client tools
    stations wire task base EXTERNAL fmt::fmt)
cohort_add_test(tst_manual_services LABEL unit SOURCES tst_manual_services.cpp scheduling_hosts.h service_plant.h
  DEPS charts_service scheduling dispatch mini_fab station_service sensors_service sensors_intake store core client tools tool_host stations sensors wire task base)
cohort_add_test(tst_manual_reports LABEL unit SOURCES tst_manual_reports.cpp DEPS shift record scheduling dispatch stations wire base)
# Times labelled UTC must not depend on the host's time zone.
set_property(TEST tst_alarms APPEND PROPERTY ENVIRONMENT TZ=JST-9)
cohort_add_test(tst_operate_query LABEL unit SOURCES tst_operate_query.cpp DEPS scheduling dispatch stations wire base)
cohort_add_test(tst_record_retention LABEL unit SOURCES tst_record_retention.cpp memory_shelf.h
  DEPS recorder_service record record_shelf sensors store wire base EXTERNAL fmt::fmt)
cohort_add_test(tst_figures LABEL unit SOURCES tst_figures.cpp DEPS scheduling dispatch stations wire base EXTERNAL fmt::fmt)
cohort_add_test(tst_mqtt_alarms LABEL unit
  SOURCES tst_mqtt_alarms.cpp service_plant.h
  DEPS mini_fab mqtt_gateway alarms_service news_service station_service core client tools stations sensors wire task base)
cohort_use_optimized_book(tests-unit-services)
