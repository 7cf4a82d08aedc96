// Commands for stations, transport, materials and recipes.
#include "services/catalog/tables.h"

namespace cohort::services::catalog {
namespace {

Field recipe_field() {
  return name_field("recipe", "RECIPE", "Recipe", "recipe name", Target::kRecipe);
}

Field vehicle_field() {
  return name_field("vehicle", "VEHICLE", "Vehicle", "name of the vehicle", Target::kVehicle);
}

Field bottle_field() {
  return name_field("bottle", "BOTTLE", "Bottle", "bottle name", Target::kBottle);
}

void describe_station_states(Table& table) {
  table.push_back({.name = "stations log-down",
                   .message = "set-station",
                   .target = Target::kStation,
                   .roles = kOperatorOrMaintainer,
                   .title = "Log {station} down",
                   .effect = "No lots will be dispatched to the tool until it is returned to "
                             "production.",
                   .fields = {station_field(),
                              choice_field("state", "STATE", "Type", "type of downtime",
                                           {"scheduled-down", "unscheduled-down"}),
                              optional_reason_field()},
                   .command_line = Form::kNone,
                   .console = Form::kCustom,
                   .action = 10});
  table.push_back({.name = "stations return",
                   .message = "set-station",
                   .target = Target::kStation,
                   .roles = kOperatorOrMaintainer,
                   .title = "Return {station} to production",
                   .effect = "The tool can accept lots immediately.",
                   .fields = {station_field(), optional_reason_field()},
                   .presets = {{"state", "standby"}},
                   .command_line = Form::kNone,
                   .action = 11});
  table.push_back(
      {.name = "stations set",
       .message = "set-station",
       .target = Target::kStation,
       .roles = kOperatorOrMaintainer,
       .summary =
           "Set a station's state after its current job (unscheduled-down applies immediately)",
       .title = "Set the state of {station}",
       .effect = "A current job will finish, unless the state is unscheduled-down.",
       .done = "{station} will be set to {state} as soon as it is free",
       .fields = {station_field(),
                  checked_by_service(choice_field("state", "STATE", "State",
                                                  "standby (accepts jobs), engineering, "
                                                  "scheduled-down, unscheduled-down or "
                                                  "non-scheduled",
                                                  {"standby", "engineering", "scheduled-down",
                                                   "unscheduled-down", "non-scheduled"})),
                  reason_field()},
       .action = 32,
       .route = "stations/{station}/state",
       .operation = "setStationState"});
}

void describe_qualification_and_pm(Table& table) {
  table.push_back({.name = "stations qualify",
                   .message = "qualify",
                   .target = Target::kStation,
                   .roles = Role::kEngineer,
                   .feature = feature::kProcessRules,
                   .summary = "Allow a tool to run a recipe",
                   .title = "Qualify {station}",
                   .effect = "The tool can run the recipe immediately.",
                   .done = "{station} is qualified for {recipe}",
                   .fields = {station_field(), recipe_field(), reason_field()},
                   .presets = {{"qualified", "true"}},
                   .action = 27,
                   .route = "stations/{station}/qualify",
                   .operation = "qualifyStation"});
  table.push_back({.name = "stations disqualify",
                   .message = "qualify",
                   .target = Target::kStation,
                   .roles = Role::kEngineer,
                   .feature = feature::kProcessRules,
                   .summary = "Stop dispatching a recipe to a tool; a running job is completed",
                   .title = "Disqualify {station}",
                   .effect = "A running job will finish. The tool gets no new jobs of this recipe.",
                   .done = "{station} is not qualified for {recipe}",
                   .fields = {station_field(), recipe_field(), reason_field()},
                   .presets = {{"qualified", "false"}},
                   .action = 33,
                   .route = "stations/{station}/disqualify",
                   .operation = "disqualifyStation"});
  table.push_back(
      {.name = "stations complete-pm",
       .message = "complete-pm",
       .target = Target::kStation,
       .roles = Role::kEngineer | Role::kMaintainer,
       .feature = feature::kProcessRules,
       .summary = "Sign off a PM and restart its counter",
       .title = "Sign off PM on {station}",
       .effect = "The next PM will be due a full period from now.",
       .done = "PM {plan} signed off for {station}",
       .fields = {station_field(),
                  name_field("plan", "PLAN", "PM plan",
                             "PM plan, as listed by cohort stations show", Target::kPmPlan),
                  reason_field()},
       .action = 28,
       .route = "stations/{station}/complete-pm",
       .operation = "completePm"});
}

void describe_carriers(Table& table) {
  table.push_back(
      {.name = "stations carrier",
       .service = "processing",
       .message = "decide-carrier",
       .target = Target::kStation,
       .roles = Role::kOperator,
       .summary = "Accept or reject a carrier with an unexpected ID or slot map at a load port",
       .title = "Accept or reject a box at {station}",
       .effect = "Check the box's ID and wafers at the load port first.",
       .done = "decision about carrier {carrier} sent to station {station}",
       .fields = {station_field(),
                  name_field("carrier", "CARRIER", "Carrier", "carrier ID", Target::kNone),
                  flag_field("accept", "--accept", "Accept", "proceed with the carrier",
                             Presence::kOneOf),
                  flag_field("reject", "--reject,--refuse", "Reject", "return the carrier",
                             Presence::kOneOf),
                  reason_field()},
       .action = 34,
       .route = "stations/{station}/carrier",
       .operation = "decideCarrier"});
}

void describe_tool_messages(Table& table) {
  table.push_back(
      {.name = "stations send",
       .service = "processing",
       .message = "send-message",
       .target = Target::kStation,
       .roles = Role::kEngineer,
       .feature = feature::kManualJobs,
       .needs_approval = true,
       .approval_flag = "modify",
       .summary = "Send one SECS message to a tool, and print the reply",
       .done = "message sent to {station}",
       .fields = {station_field(),
                  {"sml", "MESSAGE", "Message", "the message in SML, such as 'S1F3 W <L <U4 99>>.'",
                   FieldType::kText, Presence::kRequired},
                  flag_field("modify", "--modify", "Modify",
                             "allow a message that may change the tool; raises an alarm"),
                  reason_field()},
       .console = Form::kNone});
  table.push_back({.name = "stations display",
                   .service = "processing",
                   .message = "display-text",
                   .target = Target::kStation,
                   .roles = kOperatorOrMaintainer,
                   .feature = feature::kManualJobs,
                   .summary = "Show a text on a tool's terminal",
                   .title = "Show a text on the terminal of {station}",
                   .effect = "The operator at the tool sees the text immediately.",
                   .done = "text displayed at {station}",
                   .fields = {station_field(),
                              {"text", "TEXT", "Text", "up to 160 ASCII characters",
                               FieldType::kText, Presence::kRequired}},
                   .action = 59,
                   .route = "stations/{station}/display",
                   .operation = "displayText"});
}

void describe_transport(Table& table) {
  table.push_back(
      {.name = "transport withdraw",
       .message = "withdraw-move",
       .target = Target::kTransfer,
       .roles = Role::kOperator,
       .needs_approval = true,
       .approval_flag = "by_force",
       .summary = "Withdraw a transfer; lots already on board are still delivered",
       .title = "Withdraw transfer {order}",
       .effect = "Lots already on board are still delivered, unless you force the withdrawal.",
       .done = "withdrawn: job {order}",
       .fields = {integer_field("order", "JOB", "Job", "job number, as shown by cohort transport",
                                kNoLimit, Presence::kRequired),
                  reason_field(),
                  flag_field(
                      "by_force", "--force", "Force",
                      "abort immediately; the lots stay on hold until you report their location")},
       .action = 35,
       .route = "transport/jobs/{order}/withdraw",
       .operation = "withdrawTransfer"});
  table.push_back({.name = "transport take-out",
                   .message = "vehicle-level",
                   .target = Target::kVehicle,
                   .roles = kOperatorOrMaintainer,
                   .title = "Take {vehicle} out of service",
                   .effect = "The vehicle gets no new transfers until it is returned to service, "
                             "and still blocks the paths it occupies.",
                   .fields = {vehicle_field(), optional_reason_field()},
                   .presets = {{"level", "respected"}},
                   .command_line = Form::kNone,
                   .action = 12});
  table.push_back({.name = "transport return",
                   .message = "vehicle-level",
                   .target = Target::kVehicle,
                   .roles = kOperatorOrMaintainer,
                   .title = "Return {vehicle} to service",
                   .effect = "The vehicle can accept transfers immediately.",
                   .fields = {vehicle_field(), optional_reason_field()},
                   .presets = {{"level", "utilized"}},
                   .command_line = Form::kNone,
                   .action = 13});
  table.push_back({.name = "transport level",
                   .message = "vehicle-level",
                   .target = Target::kVehicle,
                   .roles = kOperatorOrMaintainer,
                   .summary = "Set a vehicle's integration level",
                   .title = "Set the integration level of {vehicle}",
                   .effect = "Only a utilized vehicle receives transfers.",
                   .done = "{vehicle} is {level}",
                   .fields = {vehicle_field(),
                              choice_field("level", "LEVEL", "Level",
                                           "utilized (receives jobs), respected (receives no jobs, "
                                           "keeps its blocks), noticed (only its position is "
                                           "shown) or ignored",
                                           {"ignored", "noticed", "respected", "utilized"}),
                              optional_reason_field()},
                   .action = 36,
                   .route = "transport/vehicles/{vehicle}/level",
                   .operation = "setVehicleLevel"});
}

void describe_reticles(Table& table) {
  const std::vector<Field> fields = {
      name_field("reticle", "RETICLE", "Reticle", "reticle name", Target::kReticle),
      reason_field("the reason, or the result of the inspection")};
  table.push_back({.name = "materials pass-reticle",
                   .message = "decide-reticle",
                   .target = Target::kReticle,
                   .roles = Role::kEngineer,
                   .summary = "Record that a reticle passed inspection",
                   .title = "Pass inspection of reticle {reticle}",
                   .effect = "The reticle can be used again, and its lot counter restarts.",
                   .done = "reticle passed inspection: {reticle}",
                   .fields = fields,
                   .presets = {{"fit", "true"}},
                   .action = 37,
                   .route = "materials/reticles/{reticle}/pass",
                   .operation = "passReticle"});
  table.push_back({.name = "materials quarantine-reticle",
                   .message = "decide-reticle",
                   .target = Target::kReticle,
                   .roles = Role::kEngineer,
                   .summary = "Quarantine a reticle",
                   .title = "Quarantine reticle {reticle}",
                   .effect = "The reticle cannot be used until it passes an inspection.",
                   .done = "reticle quarantined: {reticle}",
                   .fields = fields,
                   .presets = {{"fit", "false"}},
                   .action = 38,
                   .route = "materials/reticles/{reticle}/quarantine",
                   .operation = "quarantineReticle"});
}

void describe_bottles(Table& table) {
  table.push_back(
      {.name = "materials add-bottle",
       .message = "add-bottle",
       .target = Target::kBottle,
       .roles = kOperatorOrMaintainer,
       .summary = "Register a new bottle of resist, just taken out of cold storage",
       .title = "Add bottle {bottle}",
       .effect = "The bottle can be used once it has warmed up and is installed on a track.",
       .done = "bottle added: {bottle}",
       .fields = {checked_by_service({"bottle", "BOTTLE", "Bottle", "name of the bottle",
                                      FieldType::kNewName, Presence::kRequired, Target::kBottle}),
                  name_field("resist", "--resist", "Resist", "resist name", Target::kResist),
                  {"ml", "--ml", "Volume (ml)", "volume in milliliters", FieldType::kNumber,
                   Presence::kRequired},
                  {"expires_in_ms", "--expires-in", "Shelf life", "shelf life, in plant time",
                   FieldType::kDuration, Presence::kOptional, Target::kNone, 1, kNoLimit}},
       .action = 39,
       .route = "materials/bottles",
       .operation = "addBottle"});
  table.push_back({.name = "materials place-bottle",
                   .message = "place-bottle",
                   .target = Target::kBottle,
                   .roles = kOperatorOrMaintainer,
                   .summary = "Record that a bottle was installed on a track",
                   .title = "Install bottle {bottle}",
                   .effect = "The track will dispense from this bottle.",
                   .done = "bottle installed: {bottle}",
                   .fields = {bottle_field(),
                              {"station", "STATION", "Track", "track name", FieldType::kName,
                               Presence::kRequired, Target::kStation}},
                   .action = 40,
                   .route = "materials/bottles/{bottle}/place",
                   .operation = "placeBottle"});
  table.push_back({.name = "materials discard-bottle",
                   .alias = "drop-bottle",
                   .message = "place-bottle",
                   .target = Target::kBottle,
                   .roles = kOperatorOrMaintainer,
                   .summary = "Record that a bottle was discarded",
                   .title = "Discard bottle {bottle}",
                   .effect = "Discarding cannot be undone.",
                   .done = "bottle discarded: {bottle}",
                   .fields = {bottle_field()},
                   .presets = {{"station", ""}},
                   .action = 41,
                   .route = "materials/bottles/{bottle}/discard",
                   .operation = "discardBottle"});
}

void describe_recipes(Table& table) {
  table.push_back({.name = "recipes set",
                   .message = "set-recipe",
                   .target = Target::kRecipe,
                   .roles = Role::kEngineer,
                   .summary = "Set the state of a recipe",
                   .title = "Set the state of recipe {recipe}",
                   .effect = "Running jobs will finish. Only a released recipe is dispatched.",
                   .done = "recipe {recipe} is {state}",
                   .fields = {recipe_field(),
                              choice_field("state", "STATE", "State",
                                           "released (in use), draft (being edited), on-hold "
                                           "(suspended) or withdrawn (no longer in use)",
                                           {"draft", "released", "on-hold", "withdrawn"}),
                              reason_field()},
                   .action = 42,
                   .route = "recipes/{recipe}/state",
                   .operation = "setRecipeState"});
  table.push_back({.name = "recipes approve",
                   .message = "approve-recipe",
                   .target = Target::kRecipe,
                   .roles = Role::kEngineer,
                   .feature = feature::kRecipeApproval,
                   // The command line reads all but the recipe and the reason from a tool.
                   .fields = {recipe_field(),
                              {"tool", "", "Tool kind", ""},
                              {"format", "", "Format", ""},
                              {"size", "", "Size", "", FieldType::kInteger},
                              {"sha256", "", "SHA-256", ""},
                              reason_field()},
                   .command_line = Form::kCustom,
                   .console = Form::kNone});
  table.push_back({.name = "recipes download",
                   .service = "processing",
                   .message = "download-recipe",
                   .target = Target::kStation,
                   .roles = Role::kEngineer,
                   .command_line = Form::kCustom,
                   .console = Form::kNone});
}

}  // namespace

void describe_equipment_commands(Table& table) {
  describe_station_states(table);
  describe_qualification_and_pm(table);
  describe_carriers(table);
  describe_tool_messages(table);
  describe_transport(table);
  describe_reticles(table);
  describe_bottles(table);
  describe_recipes(table);
}

}  // namespace cohort::services::catalog
