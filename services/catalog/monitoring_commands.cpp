// Commands for alarms, control charts, sensor limits, reference sets, annotations and handover
// notes.
#include "services/catalog/tables.h"

namespace cohort::services::catalog {
namespace {

Field sensor_field() {
  return name_field("sensor", "SENSOR", "Sensor", "sensor name", Target::kSensor);
}

Field number_field(std::string_view name, std::string_view option, std::string_view label,
                   std::string_view help, Presence presence = Presence::kOptional) {
  return {name, option, label, help, FieldType::kNumber, presence};
}

void describe_alarms(Table& table) {
  const Field alarm = name_field("alarm", "ALARM", "Alarm", "alarm name", Target::kAlarm);
  const Field who = checked_by_service(
      {"who", "--by", "Name", "name to record without a login (default: the current OS user)"});
  table.push_back({.name = "alarms acknowledge",
                   .service = "alarms",
                   .message = "acknowledge",
                   .target = Target::kAlarm,
                   .roles = kOperatorOrMaintainer,
                   .summary = "Acknowledge an alarm",
                   .title = "Acknowledge alarm {alarm}",
                   .done = "acknowledged: {alarm}",
                   .fields = {alarm, who},
                   .console = Form::kCustom,
                   .action = 7,
                   .route = "alarms/{alarm}/acknowledge",
                   .operation = "acknowledgeAlarm"});
  table.push_back(
      {.name = "alarms shelve",
       .service = "alarms",
       .message = "shelve",
       .target = Target::kAlarm,
       .roles = kOperatorOrMaintainer,
       .summary = "Shelve an alarm: hide it for a limited time",
       .title = "Shelve alarm {alarm}",
       .effect = "The alarm will be hidden for this period, even if it is raised again.",
       .done = "shelved: {alarm}",
       .fields = {alarm, who,
                  integer_field("minutes", "--for,--minutes", "Duration (min)",
                                "shelving duration in minutes (default 60)", kMaxShelveMinutes),
                  reason_field()},
       .console = Form::kCustom,
       .action = 8,
       .route = "alarms/{alarm}/shelve",
       .operation = "shelveAlarm"});
  table.push_back({.name = "alarms unshelve",
                   .service = "alarms",
                   .message = "unshelve",
                   .target = Target::kAlarm,
                   .roles = kOperatorOrMaintainer,
                   .summary = "Unshelve an alarm",
                   .title = "Unshelve alarm {alarm}",
                   .effect = "The alarm will be visible to all users again.",
                   .done = "unshelved: {alarm}",
                   .fields = {alarm, who},
                   .console = Form::kCustom,
                   .action = 9,
                   .route = "alarms/{alarm}/unshelve",
                   .operation = "unshelveAlarm"});
}

void describe_charts(Table& table) {
  table.push_back(
      {.name = "charts save",
       .service = "charts",
       .message = "save-chart",
       .target = Target::kChart,
       .roles = Role::kEngineer,
       .feature = feature::kCharts,
       .summary = "Save a chart's limits and check every new run against them",
       .title = "Save chart {chart}",
       .effect = "A new run that violates a rule will raise an alarm.",
       .fields = {{"chart", "CHART", "Chart", "chart name", FieldType::kNewName,
                   Presence::kRequired, Target::kChart},
                  sensor_field(),
                  {"recipe", "--recipe", "Recipe",
                   "recipe (default: that of the station's newest run)", FieldType::kName,
                   Presence::kOptional, Target::kRecipe},
                  {"recipe_step", "--recipe-step", "Recipe step",
                   "recipe step (default: the whole run)", FieldType::kName},
                  choice_field("type", "--type", "Type", "chart type (default individuals)",
                               {"individuals", "xbar-s"}, Presence::kOptional),
                  choice_field("statistic", "--statistic", "Statistic",
                               "value of each run on an individuals chart (default mean)",
                               {"mean", "min", "max", "deviation"}, Presence::kOptional),
                  {"baseline_start", "--baseline-start", "First baseline run",
                   "first run of the baseline (default: the chart's first run)"},
                  {"baseline_runs", "--baseline-runs", "Baseline runs",
                   "length of the baseline (default 25)", FieldType::kInteger, Presence::kOptional,
                   Target::kNone, 10, 10'000},
                  number_field("lsl", "--lsl", "LSL", "lower specification limit, for capability"),
                  number_field("usl", "--usl", "USL", "upper specification limit, for capability"),
                  flag_field(
                      "hold", "--hold", "Hold lots",
                      "make lots wait for the check, and hold those of a run that violates a rule"),
                  flag_field("replace", "--replace", "Replace",
                             "overwrite a chart with the same name")},
       .command_line = Form::kCustom,
       .action = 43,
       .route = "charts",
       .operation = "saveChart"});
  table.push_back({.name = "charts remove",
                   .service = "charts",
                   .message = "remove-chart",
                   .target = Target::kChart,
                   .roles = Role::kEngineer,
                   .feature = feature::kCharts,
                   .summary = "Remove a saved chart; lots stay on hold",
                   .title = "Remove chart {chart}",
                   .effect = "New runs will no longer be checked. Held lots stay on hold.",
                   .done = "removed chart {chart}",
                   .fields = {name_field("chart", "CHART", "Chart", "chart name", Target::kChart)},
                   .action = 44,
                   .route = "charts/{chart}/remove",
                   .operation = "removeChart"});
}

void describe_limits(Table& table) {
  table.push_back(
      {.name = "history limits",
       .service = "sensors",
       .message = "set-limits",
       .target = Target::kSensor,
       .roles = Role::kEngineer,
       .summary = "Set a sensor's alarm limits, replacing all of its current limits",
       .title = "Set alarm limits of {sensor}",
       .effect = "These limits replace the sensor's current limits.",
       .fields = {sensor_field(),
                  number_field("low", "--low", "Low limit", "raise an alarm below this value",
                               Presence::kAnyOf),
                  number_field("high", "--high", "High limit", "raise an alarm above this value",
                               Presence::kAnyOf),
                  number_field("hysteresis", "--hysteresis", "Deadband",
                               "how far a value must return inside the limits to clear the alarm "
                               "(default 0)"),
                  integer_field("priority", "--priority", "Alarm priority",
                                "alarm priority, from 1 (urgent) to 4 (default 3)", 4),
                  optional_reason_field()},
       .command_line = Form::kCustom,
       .action = 45,
       .route = "sensors/{sensor}/limits",
       .operation = "setSensorLimits"});
  // On the command line, this is `history limits --clear`.
  table.push_back({.name = "history remove-limits",
                   .service = "sensors",
                   .message = "remove-limits",
                   .target = Target::kSensor,
                   .roles = Role::kEngineer,
                   .summary = "Remove a sensor's alarm limits",
                   .title = "Remove alarm limits of {sensor}",
                   .effect = "The sensor will no longer raise limit alarms.",
                   .fields = {sensor_field(), optional_reason_field()},
                   .command_line = Form::kCustom,
                   .action = 46,
                   .route = "sensors/{sensor}/remove-limits",
                   .operation = "removeSensorLimits"});
}

void describe_references(Table& table) {
  // Imported runs can have stations and recipes that the plant model lacks, so these are texts.
  const Field station{"station",      "STATION",        "Tool",
                      "station name", FieldType::kText, Presence::kRequired};
  table.push_back(
      {.name = "history save-reference",
       .service = "sensors",
       .message = "save-reference",
       .roles = Role::kEngineer,
       .feature = feature::kLongHistory,
       .summary = "Save known good runs as a recipe's baseline for run comparisons",
       .title = "Save a reference set",
       .effect = "The recipe's runs at this tool will be compared with these runs. An earlier "
                 "reference set is replaced.",
       .done = "saved a reference set for {station}; see cohort history references",
       .fields = {station,
                  {"recipe", "--recipe", "Recipe",
                   "recipe (default: that of --first-run, --last-run or the newest run)"},
                  {"first_run", "--first-run", "First run", "first run (default: the oldest)"},
                  {"last_run", "--last-run", "Last run", "last run (default: the newest)"},
                  {"run", "--run", "Run names", "only runs with this name; * matches any text"},
                  {"label", "--label", "Label", "only runs with this label"},
                  list_field("exclude", "--exclude", "Excluded runs", "omit a run; repeatable"),
                  optional_reason_field()},
       .action = 61,
       .route = "references",
       .operation = "saveReference"});
  table.push_back(
      {.name = "history remove-reference",
       .service = "sensors",
       .message = "remove-reference",
       .roles = Role::kEngineer,
       .feature = feature::kLongHistory,
       .summary = "Remove a recipe's reference set",
       .title = "Remove a reference set",
       .effect = "The recipe's runs at this tool will be compared with an automatic baseline.",
       .done = "removed a reference set of {station}",
       .fields = {station,
                  {"recipe", "--recipe", "Recipe", "recipe (default: the runs without a recipe)"},
                  optional_reason_field()},
       .action = 62,
       .route = "references/remove",
       .operation = "removeReference"});
}

void describe_notes(Table& table) {
  table.push_back(
      {.name = "history annotate",
       .service = "sensors",
       .message = "annotate",
       .roles = kOperatorOrMaintainer,
       .summary = "Annotate a point in time or an interval",
       .title = "Add an annotation",
       .effect = "The annotation will appear in the sensor history, and cannot be removed.",
       .fields = {{"text", "TEXT", "Text", "text of the annotation", FieldType::kText,
                   Presence::kRequired},
                  {"sensor", "--sensor", "Sensor", "sensor to annotate", FieldType::kName,
                   Presence::kOptional, Target::kSensor},
                  {"station", "--station", "Tool", "station to annotate", FieldType::kName,
                   Presence::kOptional, Target::kStation},
                  {"from_ns", "--from", "From", "start time (default: now)", FieldType::kTime},
                  {"to_ns", "--to", "To", "end time (default: the start time)", FieldType::kTime}},
       .command_line = Form::kCustom,
       .action = 47,
       .route = "annotations",
       .operation = "annotate"});
  table.push_back({.name = "shift sign",
                   .service = "recorder",
                   .message = "sign-note",
                   .roles = kOperatorOrMaintainer,
                   .feature = feature::kHandoverNotes,
                   .title = "Sign handover note",
                   .command_line = Form::kCustom,
                   .console = Form::kCustom,
                   .action = 24});
}

}  // namespace

void describe_monitoring_commands(Table& table) {
  describe_alarms(table);
  describe_charts(table);
  describe_limits(table);
  describe_references(table);
  describe_notes(table);
}

}  // namespace cohort::services::catalog
