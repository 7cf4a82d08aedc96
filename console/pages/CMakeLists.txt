cohort_add_library(console_pages
  LAYER console_pages
  SOURCES
    shell/about_page.cpp
    commands/action_dialog.cpp
    incidents/alarm_strip.cpp
    commands/audit_page.cpp
    common/bindings.cpp
    common/cell_delegate.cpp
    common/chart_axes.cpp
    common/click_guard.cpp
    common/column_layout.cpp
    common/column_widths.cpp
    commands/command_dialog.cpp
    commands/command_strip.cpp
    style/console_style.cpp
    common/data_table.cpp
    stations/day_lane.cpp
    common/detail_pane.cpp
    commands/downtime_fields.cpp
    timeline/difference_window.cpp
    common/elided_label.cpp
    incidents/evidence_exporter.cpp
    hosts/groups_page.cpp
    history/history_files.cpp
    history/history_page.cpp
    hosts/hosts_page.cpp
    incidents/incident_detail.cpp
    incidents/incidents_page.cpp
    incidents/incidents_refresh.cpp
    shell/navigator.cpp
    stations/key_figures.cpp
    shell/key_sheet.cpp
    history/lane_painter.cpp
    hosts/lane_view.cpp
    shell/layout_saver.cpp
    shell/log_window.cpp
    common/label.cpp
    common/list_with_detail.cpp
    commands/log_in_dialog.cpp
    commands/command_form.cpp
    commands/field_editor.cpp
    lots/lot_pane.cpp
    lots/lots_page.cpp
    shell/main_window.cpp
    shell/main_window_keys.cpp
    style/marks.cpp
    hosts/matrix_view.cpp
    shell/nav_rail.cpp
    news/news_page.cpp
    stations/overview_page.cpp
    common/page.cpp
    shell/palette_dialog.cpp
    timeline/past_frame.cpp
    stations/plant_legend.cpp
    stations/plant_painter.cpp
    stations/plant_view.cpp
    shell/preferences.cpp
    stations/queue_painter.cpp
    lots/route_line.cpp
    style/screen_icon.cpp
    history/run_plots.cpp
    history/run_window.cpp
    history/sensor_trends.cpp
    hosts/services_drawer.cpp
    shell/settings_page.cpp
    common/sparkline.cpp
    shell/state_banner.cpp
    stations/station_pane.cpp
    stations/station_gantt.cpp
    common/fixed_width_tab_bar.cpp
    shell/status_strip.cpp
    common/table_header.cpp
    style/theme.cpp
    timeline/time_bar.cpp
    timeline/timeline_controller.cpp
    timeline/time_track.cpp
    history/trend_painter.cpp
    history/trend_view.cpp
    stations/what_if_view.cpp
    common/wrap_layout.cpp
    CUT common/picker.cpp shell/area_picker.cpp shell/alarm_sound.cpp stations/station_page.cpp equipment/equipment_page.cpp equipment/tool_tabs.cpp
    CUT shift/shift_page.cpp
    CUT charts/charts_page.cpp charts/control_chart_view.cpp charts/charts_page_review.cpp charts/run_pane.cpp
    commands/batch_dialog.cpp commands/lot_list_dialog.cpp commands/recall_dialog.cpp common/slot_map.cpp lots/wafer_history_view.cpp
    CUT operate/operate_page.cpp operate/user_panel.cpp operate/control_panel.cpp operate/touch_widgets.cpp
    CUT setup/setup_dialog.cpp setup/setup_tasks.cpp common/scan_guard.cpp history/runs_page.cpp
  DEPS console_models base catalog failure_story
  EXTERNAL Qt6::Widgets)
