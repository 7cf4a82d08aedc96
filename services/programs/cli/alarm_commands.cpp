/// The list of alarms.
#include "services/catalog/manual_hold.h"
#include "services/clients/alarms/api.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

namespace alarms = services::alarms;
using alarms::AlarmRow;

/// Returns the state as the console shows it; --json keeps the released values.
std::string state_label(const AlarmRow& row) {
  if (services::catalog::is_manual_hold(row.facts) && row.state != "shelved") {
    return row.active ? "manual hold" : "hold released";
  }
  return row.state == "returned" ? "cleared" : row.state;
}

task::Task<Exit> list_alarms(Context context) {
  const auto answer = co_await alarms::ask(context.process());
  co_return show(context, answer, [&](const alarms::Alarms& all) {
    if (all.alarms.empty()) return context.line("no alarms");
    if (all.flood) context.line("FLOOD: more than ten alarms in ten minutes");
    std::vector<AlarmRow> rows = all.alarms;
    for (AlarmRow& row : rows) row.state = state_label(row);
    print_table(context, rows,
                {{"PRIORITY", &AlarmRow::priority},
                 {"STATE", &AlarmRow::state},
                 {"ALARM", &AlarmRow::alarm},
                 {"SOURCE", &AlarmRow::source},
                 {"TEXT", &AlarmRow::text},
                 {"SINCE", &AlarmRow::raised},
                 {"ACKNOWLEDGED BY", &AlarmRow::acknowledged_by}});
  });
}

}  // namespace

void add_alarm_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const parent = app.add_subcommand("alarms", "List, acknowledge and shelve alarms");
  parent->require_subcommand(0, 1);
  parent->callback([&invocation] {
    if (!invocation.run) invocation.run = list_alarms;
  });
}

}  // namespace cohort::cli
