/// Each adds its commands to the command line; the chosen one fills the invocation.
#pragma once

#include "services/programs/cli/invocation.h"

namespace CLI {
class App;
}

namespace cohort::cli {

void add_site_commands(CLI::App& app, Invocation& invocation);         ///< sites ..., settings ...
void add_disk_command(CLI::App& sites, Invocation& invocation);        ///< sites disk
void add_plant_commands(CLI::App& app, Invocation& invocation);        ///< groups views members
void add_log_commands(CLI::App& app, Invocation& invocation);          ///< logs ...
void add_plant_file_commands(CLI::App& app, Invocation& invocation);   ///< plant ...
void add_alarm_commands(CLI::App& app, Invocation& invocation);        ///< alarms ...
void add_chart_commands(CLI::App& app, Invocation& invocation);        ///< charts ...
void add_news_command(CLI::App& app, Invocation& invocation);          ///< news
void add_record_commands(CLI::App& app, Invocation& invocation);       ///< record ...
void add_shift_commands(CLI::App& app, Invocation& invocation);        ///< shift ...
void add_lot_commands(CLI::App& app, Invocation& invocation);          ///< lots ...
void add_eta_command(CLI::App& lots, Invocation& invocation);          ///< lots eta
void add_lot_compare_command(CLI::App& lots, Invocation& invocation);  ///< lots compare
void add_trace_command(CLI::App& lots, Invocation& invocation);        ///< lots trace
void add_lot_import_command(CLI::App& lots, Invocation& invocation);   ///< lots import
void add_material_commands(CLI::App& app, Invocation& invocation);     ///< materials ...
void add_people_commands(CLI::App& app, Invocation& invocation);       ///< login ... users, approve
void add_audit_commands(CLI::App& app, Invocation& invocation);        ///< audit ...
void add_service_commands(CLI::App& app, Invocation& invocation);      ///< services ...
void add_drain_commands(CLI::App& services, Invocation& invocation);   ///< services drain, resume
void add_recipe_commands(CLI::App& app, Invocation& invocation);       ///< recipes ...
void add_station_commands(CLI::App& app, Invocation& invocation);      ///< stations, report
void add_transport_commands(CLI::App& app, Invocation& invocation);    ///< transport ...
void add_history_commands(CLI::App& app, Invocation& invocation);      ///< history ...
void add_clock_command(CLI::App& app, Invocation& invocation);         ///< clock
void add_tool_commands(CLI::App& app, Invocation& invocation);         ///< tools
void add_tool_integration(CLI::App& app, Invocation& invocation);      ///< tool ...
void add_transaction_commands(CLI::App& app, Invocation& invocation);  ///< transactions ...

/// Adds `lots traveler` and `stations labels`. Requires: their parents have been added.
void add_traveler_commands(CLI::App& app, Invocation& invocation);
/// Adds the subcommands that the catalog describes. Requires: their parents have been added.
void add_derived_commands(CLI::App& app, Invocation& invocation);

// ---- of `cohort tool`

void add_tool_check(CLI::App& tool, Invocation& invocation);  ///< check
void add_tool_learn(CLI::App& tool, Invocation& invocation);  ///< learn
void add_tool_trial(CLI::App& tool, Invocation& invocation);  ///< trial

// ---- of `cohort history`

void add_history_values(CLI::App& history, Invocation& invocation);    ///< at, aggregate
void add_history_course(CLI::App& history, Invocation& invocation);    ///< plot, events
void add_history_readings(CLI::App& history, Invocation& invocation);  ///< interval, tail
void add_stay_commands(CLI::App& history, Invocation& invocation);     ///< lot, carrier, step
void add_export_command(CLI::App& history, Invocation& invocation);    ///< export
void add_history_import(CLI::App& history, Invocation& invocation);    ///< import
void add_history_members(CLI::App& history, Invocation& invocation);   ///< members
void add_history_changes(CLI::App& history, Invocation& invocation);  ///< annotate, correct, limits
void add_history_withdrawals(CLI::App& history, Invocation& invocation);  ///< withdraw, imports
void add_history_sensors(CLI::App& history, Invocation& invocation);      ///< sensors
void add_forwarding_command(CLI::App& history, Invocation& invocation);   ///< forwarding

}  // namespace cohort::cli
