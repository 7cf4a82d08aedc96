add_subdirectory(dispatching)

cohort_add_library(dispatch LAYER services INSTRUMENTED
  SOURCES rules/archive.cpp types/archive.h rules/batch.cpp state/book.cpp state/book.h CUT state/book_codec.cpp state/book_codec.h state/book_fields.h CUT state/route_version_codec.cpp state/route_version_codec.h state/command_codec.cpp rules/change.cpp rules/change.h types/command.cpp types/command.h consequence.cpp consequence.h
    types/equipment_state.cpp types/equipment_state.h rules/holds.cpp rules/holds.h invariants.cpp types/limits.h rules/load_ports.cpp rules/load_ports.h CUT types/lot.cpp types/lot.h types/hold_facts.cpp types/hold_facts.h state/lot_table.h rules/lots.cpp rules/lots.h
    rules/materials.cpp rules/materials.h rules/model_change.cpp rules/model_change.h
    rules/strict_rules.cpp rules/strict_rules.h rules/change_control.cpp rules/change_control.h state/operation_fields.h
    rules/moves.cpp rules/moves.h rules/obstacles.cpp rules/obstacles.h rules/orders.cpp rules/orders.h queues/index_set.h CUT queues/planned_clock.cpp queues/planned_clock.h plant_book.cpp plant_book.h
    rules/queue_time.cpp rules/queue_time.h queues/queues.cpp queues/queues.h rules/recipe_states.cpp rules/recipe_states.h rules/release_plan.cpp rules/release_plan.h CUT report.cpp report.h
    rules/routes.cpp rules/routes.h rules/rules.cpp rules/rules.h queues/dispatch_candidates.cpp queues/dispatch_candidates.h rules/station_states.cpp rules/station_states.h state/stockers.cpp state/stockers.h queues/admission_gate.cpp queues/admission_gate.h rules/wafers.cpp rules/wafers.h why.cpp dispatch_list.cpp dispatch_list.h types/words.h
    types/body_facts.h types/enums.h types/plant_report.h types/replicated_texts.h rules/stalls.cpp rules/stalls.h
    CUT rules/permits.cpp rules/permits.h rules/recovery.cpp rules/recovery.h rules/lost_periods.cpp rules/lost_periods.h types/start_state.h types/recovery_commands.h types/station_commands.h
    rules/attachments.cpp types/attachments.h rules/measurements.cpp rules/measurements.h types/lot_values.h rules/level4_wafer_means.cpp rules/level4_wafer_means.h
    state/station_table.cpp state/station_table.h queues/place_index.cpp queues/place_index.h
    CUT rules/eligibility.cpp rules/eligibility.h rules/lot_flow.cpp rules/lot_flow.h rules/tool_usage.cpp rules/tool_usage.h
    rules/chart_checks.cpp rules/chart_checks.h types/chart_checks.h
    state/book_time.h state/pm_schedule.cpp state/pm_schedule.h state/level4_pm.cpp state/level4_pm.h state/process_rule_fields.h queues/tool_timers.h queues/obstacle_index.h rules/command_scope.h
    CUT rules/records.cpp rules/records.h rules/derived_rules.cpp rules/derived_rules.h state/wafer_groups.cpp state/wafer_groups.h
    rules/owed_results.cpp rules/owed_results.h rules/rework.cpp rules/rework.h rules/route_change.cpp
    rules/level4_copied_rules.h rules/level4_lot_flow.cpp rules/level4_lot_edits.cpp rules/level4_upgrade.cpp types/wafer_past.h state/history_fields.h
    CUT rules/admission.cpp rules/admission.h rules/batch_partners.cpp rules/batch_partners.h rules/engineering.cpp rules/engineering.h
    queues/steps_ahead.cpp queues/steps_ahead.h queues/stream.cpp queues/stream.h queues/zone_loads.cpp queues/zone_loads.h
    rules/level4_dispatching.cpp rules/level4_dispatching.h
    CUT rules/track_in.cpp rules/track_in.h rules/track_in_checks.cpp rules/track_in_checks.h rules/track_out.cpp rules/track_out.h
    rules/wafer_results.cpp rules/wafer_results.h rules/typed_values.cpp rules/typed_values.h rules/manual_transport.cpp rules/manual_transport.h
    types/manual_commands.h types/manual_state.h state/manual_fields.h
    rules/lot_ids.cpp rules/lot_ids.h rules/lot_import.cpp rules/lot_import.h types/import_commands.h
    CUT rules/private_routes.cpp rules/private_routes.h rules/private_steps.cpp rules/private_steps.h rules/route_change.h types/route_edit.h
    CUT rules/route_edits.cpp rules/route_edits.h rules/recipe_renames.cpp rules/recipe_renames.h
    rules/late_entries.cpp rules/late_entries.h types/past_restriction.h
    CUT rules/attributes.cpp rules/attributes.h rules/closed_lots.cpp rules/closed_lots.h rules/corrected_record.cpp rules/corrected_record.h
    rules/corrections.cpp rules/corrections.h rules/material_rules.cpp rules/material_rules.h types/record_commands.h state/record_fields.h
    rules/working_time.cpp rules/working_time.h state/calendar_fields.h
  DEPS base wire stations catalog dispatch_rules plant_fab
  EXTERNAL fmt::fmt)
