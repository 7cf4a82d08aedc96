cohort_add_library(console_models
  LAYER console_models
  SOURCES
    state/activity.cpp
    feed/alarm_fold.cpp
    incidents/alarm_kind.cpp
    incidents/attention_rows.cpp
    operations/audit_rows.cpp
    common/axis_ticks.cpp
    shell/clock_text.cpp
    operations/approval_text.cpp
    operations/command_draft.cpp
    operations/form_fields.cpp
    operations/command_text.cpp
    common/markup.cpp common/replies.h
    feed/earlier_fold.cpp
    history/event_lanes.cpp
    state/fab_info.cpp
    incidents/evidence.cpp
    incidents/evidence_html.cpp
    incidents/evidence_plot.cpp
    feed/failure_fold.cpp
    state/failure_text.cpp
    lots/flow_figures.cpp
    groups/group_rows.cpp
    state/host_names.cpp
    incidents/incident.cpp
    incidents/incident_actions.cpp
    incidents/incident_advice.cpp
    incidents/incident_causes.cpp
    incidents/incident_parts.cpp
    incidents/closed_incidents.cpp
    incidents/incident_rows.cpp
    incidents/incident_text.cpp
    incidents/alarm_summary.cpp
    history/history_export.cpp
    operations/host_actions.cpp
    operations/host_rows.cpp
    lots/late_lots.cpp
    lots/lot_actions.cpp
    lots/route_progress.cpp
    state/lot_list.cpp state/lot_list.h common/compact_string.h state/forecast.cpp
    lots/lot_status.cpp
    lots/lot_tables.cpp
    shell/missed_text.cpp
    common/moment_input.cpp
    news/production_news.cpp
    news/service_news.cpp
    news/news_table.cpp
    news/news_text.cpp
    shell/palette.cpp
    shell/palette_commands.cpp
    shell/palette_query.cpp
    shell/person_text.cpp
    shell/console_link.cpp
    history/plant_difference.cpp
    feed/plant_feed.cpp
    stations/plant_layout.cpp
    stations/plant_map_model.cpp
    state/plant_plan.cpp
    CUT state/plant_state.cpp
    state/plan_time.cpp
    history/question_desk.cpp
    history/readings_export.cpp
    history/readings_table.cpp
    CUT feed/recording.cpp
    CUT history/review.cpp
    history/run_tables.cpp
    shell/screen_notes.cpp
    groups/service_matrix.cpp
    groups/services_text.cpp
    CUT state/shell_state.cpp
    common/sorted_index_model.cpp
    feed/state_builder.cpp
    stations/station_day.cpp
    stations/station_plan.cpp
    stations/station_text.cpp
    history/statistics.cpp
    common/table_filter.cpp
    shell/time_marks.cpp
    common/time_text.cpp
    common/time_window.cpp
    history/trend.cpp
    history/open_logs.cpp
    common/value_text.cpp
    feed/requested_stops.cpp
    stations/what_if.cpp
    feed/window_source.cpp
    feed/plant_source.h
    CUT shell/area_filter.cpp equipment/family_rows.cpp equipment/tool_rows.cpp incidents/annunciator.cpp news/latest_news.cpp
    CUT operate/operate_session.cpp operate/tool_queue_rows.cpp
    CUT incidents/incident_story.cpp state/op_text.cpp equipment/wip_by_op.cpp disposition/disposition.cpp lots/wafer_history.cpp operations/command_batch.cpp operations/lot_batches.cpp
  DEPS base calendar catalog failure_story operate replies table_files
  EXTERNAL Qt6::Core)
target_link_libraries(cohort_console_models PUBLIC cohort_console_options)
