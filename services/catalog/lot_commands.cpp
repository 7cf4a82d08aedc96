// Commands that start and change lots.
#include "services/catalog/tables.h"

namespace cohort::services::catalog {
namespace {

Field priority_field(Presence presence) {
  return choice_field("priority", "--priority", "Priority", "normal, hot or super-hot",
                      {"normal", "hot", "super-hot"}, presence);
}

Field slots_field(Presence presence) {
  return {.name = "slots",
          .option = "--slots",
          .label = "Slots",
          .help = "carrier slots of the wafers, for example 3,7",
          .type = FieldType::kSlots,
          .presence = presence,
          .min = 1,
          .max = kMaxWafers};
}

Field due_date_field(Presence presence) {
  return with_hint(
      {"due", "--due", "Due date",
       "due date in a plant that runs in real time: 2027-01-15 for the end of that day, or "
       "2027-01-15T14:00Z",
       FieldType::kDate, presence},
      "such as 2027-01-15");
}

Field box_field(Presence presence) {
  return with_hint(
      {"box", "--box", "Box", "ID on the label of the lot's box", FieldType::kNewName, presence},
      "scan its label");
}

Field wafer_ids_field(Presence presence) {
  return with_hint(
      list_field("wafer_ids", "--wafer-id", "Wafer IDs",
                 "ID of the wafer in a slot, as SLOT=ID; repeat for each wafer", presence),
      "SLOT=ID, one per line");
}

void describe_start(Table& table) {
  table.push_back(
      {.name = "lots start",
       .alias = "release",
       .message = "release",
       .target = Target::kProduct,
       .roles = Role::kOperator,
       .summary = "Start lots of a product now",
       .title = "Start lots of {product}",
       .effect = "New lots are queued for their first op.",
       .done = "started:",
       .fields =
           {name_field("product", "PRODUCT", "Product", "the product, for example Pa",
                       Target::kProduct),
            advanced(with_hint(integer_field("count", "--count", "Lots",
                                             "number of lots (default 1)", kMaxLotsPerStart),
                               "default: 1")),
            with_hint({"lot", "--lot", "Lot name",
                       "lot name, when starting a single lot (default: generated)",
                       FieldType::kNewName, Presence::kOptional, Target::kLot},
                      "default: generated"),
            priority_field(Presence::kOptional),
            with_hint(
                integer_field("wafers", "--wafers", "Wafers",
                              "number of wafers in each lot (default: the product's lot size)",
                              kMaxWafers),
                "default: a full lot"),
            advanced(with_hint(
                {"due_in_ms", "--due-in", "Due in",
                 "plant time until the lots are due; negative if overdue (default: the product's "
                 "cycle time)",
                 FieldType::kDuration},
                "such as 36h or 5d")),
            due_date_field(Presence::kOptional),
            advanced(step_field("First step",
                                "first step, if the earlier steps were done elsewhere",
                                Presence::kOptional)),
            operation_field(), box_field(Presence::kOptional),
            advanced(wafer_ids_field(Presence::kOptional)),
            advanced(attributes_field(Presence::kOptional)),
            advanced(with_hint({"at", "--at", "Actual time",
                                "actual start, for a late entry: 14:30 (today) or 2027-01-15 14:30",
                                FieldType::kEventTime},
                               kTimeHint)),
            advanced(with_hint(
                optional_reason_field("reason for a late entry; required with the actual time"),
                "needed with an actual time"))},
       .console = Form::kCustom,
       .action = 3,
       .route = "lots",
       .operation = "createLot"});
}

void describe_other_starts(Table& table) {
  // The message that `lots start` sends if it has options (scheduling::kStartCommand).
  table.push_back({.name = "lots start-with-options",
                   .message = "start",
                   .target = Target::kProduct,
                   .roles = Role::kOperator,
                   .feature = feature::kProcessRules,
                   .command_line = Form::kNone,
                   .console = Form::kNone,
                   .action = 3});
  table.push_back(
      {.name = "lots start-week",
       .alias = "release-week",
       .message = "release-plan",
       .roles = Role::kOperator,
       .summary = "Plan one week of lot starts",
       .title = "Plan a week of lot starts",
       .effect = "The weekly starts of each product are added to those already planned.",
       .done = "lots planned:",
       .fields = {integer_field(
           "lots", "--count,--lots", "Number of lots",
           "plan only the first N lots (default: all weekly starts in the plant file)", 10'000)},
       .action = 29,
       .route = "start-week",
       .operation = "startWeek"});
}

void describe_holds(Table& table) {
  table.push_back(
      {.name = "lots hold",
       .message = "hold",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .summary = "Put a lot on hold before its next step",
       .title = "Hold lot {lot}",
       .effect = "Any running op will finish. The next op will not start until the hold is "
                 "released.",
       .done = "hold done: {lot}",
       .fields = {lot_field(), reason_field(),
                  advanced(with_hint(
                      checked_by_service(step_field(
                          "Effective", "hold the lot when it reaches this step (default: now)",
                          Presence::kOptional)),
                      "default: now")),
                  operation_field()},
       .console = Form::kCustom,
       .action = 4,
       .route = "lots/{lot}/hold",
       .operation = "holdLot"});
  table.push_back(
      {.name = "lots release-hold",
       .message = "release-hold",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .summary = "Release a hold; the lot continues unless it has other holds",
       .title = "Release hold on lot {lot}",
       .effect = "The lot can be dispatched again immediately.",
       .done = "release-hold done: {lot}",
       .fields = {lot_field(),
                  integer_field("hold", "--hold", "Hold",
                                "hold number, if the lot has several (see cohort lots show)",
                                UINT32_MAX),
                  optional_reason_field("reason, for the lot history and the audit trail; the "
                                        "plant may require it for a quality hold")},
       .console = Form::kCustom,
       .action = 5,
       .route = "lots/{lot}/release-hold",
       .operation = "releaseHold"});
}

void describe_comment(Table& table) {
  table.push_back({.name = "lots comment",
                   .message = "comment",
                   .target = Target::kLot,
                   .roles = kOperatorOrMaintainer,
                   .feature = feature::kCompleteHistory,
                   .summary = "Add a comment to a lot's history",
                   .title = "Comment on lot {lot}",
                   .effect = "The comment is added to the lot's history and cannot be changed.",
                   .done = "comment added: {lot}",
                   .fields = {lot_field(),
                              {"text", "TEXT", "Comment", "the comment", FieldType::kText,
                               Presence::kRequired, Target::kNone, 0, kMaxCommentCharacters}},
                   .action = 49,
                   .route = "lots/{lot}/comment",
                   .operation = "commentLot"});
}

void describe_ids(Table& table) {
  table.push_back(
      {.name = "lots label",
       .message = "label",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .feature = feature::kLotImport,
       .summary = "Set or correct the IDs of a lot's box and wafers",
       .title = "Set the IDs of lot {lot}",
       .effect = "The IDs are used in scans, lists and travelers. The history records the change.",
       .done = "IDs set: {lot}",
       .fields = {lot_field(), box_field(Presence::kAnyOf), wafer_ids_field(Presence::kAnyOf),
                  advanced(flag_field("clear_box", "--clear-box", "No box",
                                      "remove the box ID, so that another lot can use the box",
                                      Presence::kAnyOf)),
                  optional_reason_field("reason, for the lot history and the audit trail")},
       .action = 57,
       .route = "lots/{lot}/label",
       .operation = "labelLot"});
  table.push_back({.name = "lots import",
                   .message = "import",
                   .roles = Role::kEngineer,
                   .feature = feature::kLotImport,
                   .command_line = Form::kCustom,
                   .console = Form::kNone});
}

void describe_resolve(Table& table) {
  table.push_back(
      {.name = "lots resolve",
       .message = "resolve",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .needs_approval = true,
       .summary = "Record the outcome of a step or transfer that is unknown, or of failed or "
                  "skipped wafers",
       .title = "Resolve lot {lot}",
       .effect = "The outcome of the last job is unknown. Inspect the wafers first.",
       .done = "resolve done: {lot}",
       .fields = {lot_field(),
                  flag_field("done", "--done", "Done", "the step was completed", Presence::kOneOf),
                  flag_field("not_done", "--not-done", "Not done",
                             "the step was not run; dispatch it again", Presence::kOneOf),
                  advanced({"at", "--area,--at", "Found in",
                            "the lot was in transit and is now in this area", FieldType::kName,
                            Presence::kOneOf, Target::kArea}),
                  reason_field("who verified the outcome, and how"),
                  advanced(slots_field(Presence::kOptional))},
       .console = Form::kCustom,
       .action = 16,
       .route = "lots/{lot}/resolve",
       .operation = "resolveLot"});
}

void describe_route_changes(Table& table) {
  table.push_back(
      {.name = "lots rework",
       .message = "rework",
       .target = Target::kLot,
       .roles = Role::kEngineer,
       .summary = "Rework a lot, starting at the given step",
       .title = "Rework lot {lot}",
       .effect = "The lot will repeat its route from the selected op.",
       .done = "rework done: {lot}",
       .fields = {lot_field(),
                  checked_by_service(step_field(
                      "Rework from",
                      "the first step to repeat, or the first step of the rework route")),
                  operation_field(), reason_field(),
                  advanced(flag_field(
                      "bypass_rework_route", "--bypass-rework-route", "Bypass rework route",
                      "repeat the steps of a rework loop without running its rework route"))},
       .console = Form::kCustom,
       .action = 15,
       .route = "lots/{lot}/rework",
       .operation = "reworkLot"});
  table.push_back(
      {.name = "lots change-route",
       .message = "change-route",
       .target = Target::kLot,
       .roles = Role::kEngineer,
       .feature = feature::kRouteVersions,
       .summary = "Move a lot to the current version of its route",
       .title = "Change the route version of lot {lot}",
       .effect = "The lot will continue on the current version of its route.",
       .done = "change-route done: {lot}",
       .fields = {lot_field(),
                  checked_by_service(
                      integer_field("step", "--step,--next-step", "Next step",
                                    "step of the current route at which the lot continues",
                                    kMaxStep + 1, Presence::kRequired)),
                  operation_field(), reason_field(),
                  advanced(flag_field(
                      "lift_restrictions", "--lift-restrictions", "Lift restrictions",
                      "allow the change to end a running queue time, wait or dedication"))},
       .action = 30,
       .route = "lots/{lot}/change-route",
       .operation = "changeRoute"});
}

void describe_route_update(Table& table) {
  table.push_back(
      {.name = "lots update-routes",
       .message = "update-routes",
       .roles = Role::kEngineer,
       .feature = feature::kOperationIdentity,
       .summary = "Move all lots to the same place in the current version of their route",
       .title = "Move all lots to the current route versions",
       .effect = "Lots will run the ops that were inserted ahead of them. A lot stays on "
                 "its version if its place is unclear.",
       .done = "routes updated",
       .fields =
           {reason_field(),
            flag_field(
                "new_masks", "--new-masks", "New masks",
                "also move the lots that were patterned with masks that have since been replaced"),
            advanced(
                flag_field("lift_restrictions", "--lift-restrictions", "Lift restrictions",
                           "allow the change to end a running queue time, wait or dedication"))},
       .action = 64,
       .route = "update-routes",
       .operation = "updateRoutes"});
}

void describe_route_edit(Table& table) {
  table.push_back(
      {.name = "lots edit-route",
       .message = "edit-route",
       .target = Target::kLot,
       .roles = Role::kEngineer,
       .feature = feature::kPrivateRoutes,
       .summary = "Replace or insert steps for one lot, for an experiment or an unplanned rework",
       .title = "Edit the route of lot {lot}",
       .effect =
           "The lot will get a private route. The plant file and other lots are not affected.",
       .done = "route edited: {lot}",
       .fields =
           {lot_field(),
            choice_field("edit", "EDIT", "Edit",
                         "replace, insert-before, insert-after, or rework: run the new steps, "
                         "then go back to the given step",
                         {"replace", "insert-before", "insert-after", "rework"}),
            step_field("Step", "the step to replace, to insert next to, or to go back to"),
            operation_field(),
            with_hint(list_field("recipes", "--recipe", "Recipes",
                                 "recipe of a new step, from the plant file; repeat for each step"),
                      "one per line"),
            with_hint(
                list_field("copies", "--copy", "Copy of operations",
                           "operation label, or step such as S12, to copy with its instructions, "
                           "materials and limits; repeat for each step"),
                "one label per line"),
            advanced({"variant", "--variant", "Variant",
                      "name for running the recipe with other settings, at a manual tool",
                      FieldType::kNewName}),
            advanced({"label", "--label", "Label", "operation label of an inserted step",
                      FieldType::kNewName}),
            {"instructions", "--instructions", "Instructions", "instructions for the operator"},
            advanced(with_hint(
                list_field("measures", "--measure", "Measurements",
                           "NAME=LOW..HIGH or NAME=pass/fail, optionally followed by ,unit=U "
                           ",target=X ,wafers=N and ,sites=N; repeat for each quantity"),
                "NAME=LOW..HIGH, one per line")),
            advanced(with_hint(
                list_field("materials", "--material", "Materials",
                           "material whose batch ID the operator must give; repeat for each one"),
                "one per line")),
            advanced({"mask", "--mask", "Mask", "mask of the step", FieldType::kNewName}),
            reason_field("reason, for the lot history and the audit trail"),
            advanced(
                flag_field("lift_restrictions", "--lift-restrictions", "Lift restrictions",
                           "allow the edit to end a dedication, drop a measurement or bypass a "
                           "rework route"))},
       .action = 58,
       .route = "lots/{lot}/edit-route",
       .operation = "editRoute"});
}

void describe_dispatch_controls(Table& table) {
  table.push_back({.name = "lots expedite",
                   .message = "expedite",
                   .target = Target::kLot,
                   .roles = Role::kOperator,
                   .summary = "Set a lot's priority or due time",
                   .title = "Change priority of lot {lot}",
                   .effect = "Hot lots are dispatched before normal lots at every op.",
                   .done = "expedite done: {lot}",
                   .fields = {lot_field(), priority_field(Presence::kAnyOf),
                              advanced(with_hint({"due_in_ms", "--due-in", "Due in",
                                                  "plant time until the lot is due",
                                                  FieldType::kDuration, Presence::kAnyOf},
                                                 "such as 36h or 5d")),
                              due_date_field(Presence::kAnyOf), optional_reason_field()},
                   .console = Form::kCustom,
                   .action = 14,
                   .route = "lots/{lot}/expedite",
                   .operation = "expediteLot"});
  table.push_back({.name = "lots cancel",
                   .message = "cancel",
                   .target = Target::kLot,
                   .roles = Role::kOperator,
                   .summary = "Cancel a lot and remove it from WIP",
                   .title = "Cancel lot {lot}",
                   .effect = "Cancelling cannot be undone.",
                   .done = "cancel done: {lot}",
                   .fields = {lot_field(), reason_field()},
                   .action = 6,
                   .route = "lots/{lot}/cancel",
                   .operation = "cancelLot"});
  table.push_back(
      {.name = "lots dispatch-rule",
       .alias = "policy",
       .message = "policy",
       .roles = Role::kEngineer,
       .summary = "Set the dispatch rule that stations use to pick their next lot",
       .title = "Set the dispatch rule",
       .effect = "The rule applies to all tools, from their next job.",
       .done = "dispatch rule: {policy}",
       .fields = {checked_by_service(choice_field(
           "policy", "RULE", "Rule",
           "fifo, least-setup, last-step-first, first-step-first, earliest-due, critical-ratio, "
           "shortest-remaining, planned-clock, slack, first-released, shortest-step or "
           "operation-due",
           {"fifo", "least-setup", "last-step-first", "first-step-first", "earliest-due",
            "critical-ratio", "shortest-remaining", "planned-clock", "slack", "first-released",
            "shortest-step", "operation-due"}))},
       .action = 31,
       .route = "dispatch-rule",
       .operation = "setDispatchRule"});
}

void describe_step_overrides(Table& table) {
  table.push_back(
      {.name = "lots skip-step",
       .message = "skip-step",
       .target = Target::kLot,
       .roles = Role::kEngineer,
       .feature = feature::kProcessRules,
       .summary = "Skip the next step of an idle lot",
       .title = "Skip an op of lot {lot}",
       .effect = "The lot's history will show the op as skipped.",
       .done = "skip-step done: {lot}",
       .fields = {lot_field(), step_field("Step", "the step to skip; must be the lot's next step"),
                  operation_field(), reason_field()},
       .action = 25,
       .route = "lots/{lot}/skip-step",
       .operation = "skipStep"});
  table.push_back({.name = "lots waive-check",
                   .message = "waive-check",
                   .target = Target::kLot,
                   .roles = Role::kEngineer,
                   .feature = feature::kChartChecks,
                   .summary = "Let a lot continue without a control chart's result",
                   .title = "Waive the chart check of lot {lot}",
                   .effect = "The lot's history will show the waiver. If the chart finds a "
                             "violation later, the lot is still held.",
                   .done = "chart check waived: {lot}",
                   .fields = {lot_field(), reason_field()},
                   .action = 52,
                   .route = "lots/{lot}/waive-check",
                   .operation = "waiveChartCheck"});
  const Field step = step_field("Step", "a step that has not been dispatched");
  table.push_back({.name = "lots dedicate",
                   .message = "dedicate",
                   .target = Target::kLot,
                   .roles = Role::kEngineer,
                   .feature = feature::kProcessRules,
                   .summary = "Set or clear the tool that must run one step of a lot",
                   .title = "Change the dedication of lot {lot}",
                   .effect = "A dedicated op waits for its tool, even if other tools are free.",
                   .done = "dedicate done: {lot}",
                   .fields = {lot_field(),
                              step,
                              operation_field(),
                              {"station", "--station", "Tool", "the required tool",
                               FieldType::kName, Presence::kOneOf, Target::kStation},
                              flag_field("clear", "--clear", "Any tool", "allow any qualified tool",
                                         Presence::kOneOf),
                              reason_field()},
                   .action = 26,
                   .route = "lots/{lot}/dedicate",
                   .operation = "dedicateLot"});
  table.push_back({.name = "lots clear-dedication",
                   .message = "dedicate",
                   .target = Target::kLot,
                   .roles = Role::kEngineer,
                   .feature = feature::kProcessRules,
                   .summary = "Allow any qualified tool to run one step of a lot",
                   .fields = {lot_field(), step, operation_field(), reason_field()},
                   .command_line = Form::kNone,
                   .console = Form::kNone,
                   .route = "lots/{lot}/clear-dedication",
                   .operation = "clearDedication"});
}

void describe_genealogy(Table& table) {
  table.push_back({.name = "lots split",
                   .message = "split",
                   .target = Target::kLot,
                   .roles = Role::kOperator,
                   .summary = "Split wafers off into a new lot",
                   .title = "Split lot {lot}",
                   .effect = "The wafers will form a new lot that inherits this lot's history.",
                   .done = "split done: {lot}",
                   .fields = {lot_field(),
                              advanced(checked_by_service(integer_field(
                                  "wafers", "--wafers", "Wafers (from last slot)",
                                  "number of wafers to split off, starting from the last slot",
                                  kMaxWafers, Presence::kOneOf))),
                              slots_field(Presence::kOneOf),
                              with_hint({"child", "--child", "New lot",
                                         "name of the new lot (default: generated)",
                                         FieldType::kNewName, Presence::kOptional, Target::kLot},
                                        "default: generated"),
                              reason_field()},
                   .action = 17,
                   .route = "lots/{lot}/split",
                   .operation = "splitLot"});
  table.push_back(
      {.name = "lots merge",
       .message = "merge",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .summary = "Merge a lot into another lot that is waiting for the same step",
       .title = "Merge lot {lot}",
       .effect = "All wafers will be moved to the selected lot.",
       .done = "merge done: {lot}",
       .fields = {lot_field(),
                  name_field("into", "--into", "Merge into", "destination lot", Target::kLot),
                  reason_field()},
       .console = Form::kCustom,
       .action = 18,
       .route = "lots/{lot}/merge",
       .operation = "mergeLot"});
  table.push_back({.name = "lots scrap",
                   .message = "scrap",
                   .target = Target::kLot,
                   .roles = Role::kEngineer,
                   .summary = "Scrap some or all of a lot's wafers",
                   .title = "Scrap wafers of lot {lot}",
                   .effect = "Scrapping cannot be undone.",
                   .done = "scrap done: {lot}",
                   .fields = {lot_field(),
                              advanced(checked_by_service(
                                  integer_field("wafers", "--wafers", "Wafers (from last slot)",
                                                "number of wafers (default: all)", kMaxWafers))),
                              with_hint(slots_field(Presence::kOptional), "default: all wafers"),
                              reason_field()},
                   .console = Form::kCustom,
                   .action = 19,
                   .route = "lots/{lot}/scrap",
                   .operation = "scrapLot"});
}

}  // namespace

void describe_lot_commands(Table& table) {
  describe_start(table);
  describe_other_starts(table);
  describe_holds(table);
  describe_comment(table);
  describe_ids(table);
  describe_resolve(table);
  describe_route_changes(table);
  describe_route_update(table);
  describe_route_edit(table);
  describe_dispatch_controls(table);
  describe_step_overrides(table);
  describe_genealogy(table);
}

}  // namespace cohort::services::catalog
