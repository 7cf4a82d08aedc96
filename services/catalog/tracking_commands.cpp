// Commands with which people report their work at a tool.
#include "services/catalog/tables.h"

namespace cohort::services::catalog {
namespace {

Field tracked_lot_field() {
  return name_field("lot", "LOT", "Lot", "lot name; the command line also accepts a box ID",
                    Target::kLot);
}

Field pass_field() {
  return {.name = "pass",
          .option = "--pass",
          .label = "Pass",
          .help = "refuse the command unless the lot is on this pass",
          .type = FieldType::kInteger,
          .max = kMaxPass};
}

Field event_time_field() {
  return {"at", "--at", "Actual time",
          "actual time, for a late entry: 14:30 (today), 2027-01-15 14:30 or now",
          FieldType::kEventTime};
}

Field late_entry_reason_field() {
  return optional_reason_field("reason for a late entry; required with the actual time");
}

void describe_track_in(Table& table) {
  table.push_back(
      {.name = "lots track-in",
       .message = "track-in",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .feature = feature::kManualJobs,
       .summary = "Start the next step of a lot or a batch at a tool",
       .title = "Track in lot {lot}",
       .effect = "Start processing only after the plant has confirmed the track-in.",
       .done = "tracked in: {lot}",
       .fields = {tracked_lot_field(),
                  list_field("more_lots", "MORE_LOTS", "Other lots", "the other lots of a batch"),
                  name_field("station", "--station", "Tool", "the tool", Target::kStation),
                  list_field("operations", "--op", "Operations",
                             "operation label of the next step; one for all lots, or one per lot",
                             Presence::kOneOf),
                  list_field("steps", "--step", "Step numbers",
                             "number of the next step; one for all lots, or one per lot",
                             Presence::kOneOf),
                  list_field("passes", "--pass", "Passes",
                             "refuse the command unless the lots are on this pass; one for all "
                             "lots, or one per lot"),
                  list_field("materials", "--material", "Material batches",
                             "NAME=ID: the batch ID of each material that the step uses"),
                  {"mask", "--mask", "Mask", "the mask in the tool, which must be the step's"},
                  list_field("ports", "--port", "Load ports",
                             "load port of each lot, at a connected tool"),
                  flag_field("traveler_checked", "--traveler-checked", "Traveler checked",
                             "the traveler shows the same next step; needed after a plant restart"),
                  event_time_field(),
                  late_entry_reason_field()},
       .action = 53,
       .route = "lots/{lot}/track-in",
       .operation = "trackInLot"});
}

void describe_track_out(Table& table) {
  table.push_back(
      {.name = "lots track-out",
       .message = "track-out",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .feature = feature::kManualJobs,
       .needs_approval = true,
       .approval_flag = "resolve",
       .approval_feature = feature::kPastRestrictions,
       .summary = "Complete a tracked-in step, and record its measurements",
       .title = "Track out lot {lot}",
       .effect = "The op is recorded as done. A value outside its limits holds the lot.",
       .done = "tracked out: {lot}",
       .fields = {tracked_lot_field(),
                  step_field("Step", "the completed step"),
                  operation_field(),
                  pass_field(),
                  list_field("values", "--value", "Values",
                             "NAME[@SLOT]=VALUE[,VALUE...]: a measurement, with one number per "
                             "site, or pass or fail"),
                  {"comment", "--comment", "Comment", "comment for the lot's history",
                   FieldType::kText, Presence::kOptional, Target::kNone, 0, kMaxCommentCharacters},
                  event_time_field(),
                  optional_reason_field(
                      "reason; required with the actual time, and after an abort"),
                  flag_field("resolve", "--resolve", "Resolve",
                             "request a second person's approval, to complete a step that was "
                             "aborted or undone"),
                  {"source", "--source", "Source", "name and checksum of the values' file"}},
       .action = 54,
       .route = "lots/{lot}/track-out",
       .operation = "trackOutLot"});
}

void describe_tracking_corrections(Table& table) {
  table.push_back(
      {.name = "lots abort",
       .message = "abort",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .feature = feature::kManualJobs,
       .summary = "Abort a running job at a connected tool, or end a tracked-in step",
       .title = "Abort the op of lot {lot}",
       .effect = "The lot is held for a decision, unless its processing had not started.",
       .done = "aborted: {lot}",
       .fields = {tracked_lot_field(),
                  step_field("Step", "the running step; optional at a connected tool",
                             Presence::kOptional),
                  operation_field(), pass_field(),
                  flag_field("not_started", "--not-started", "Not started",
                             "the wafers are untouched; return the lot to the queue"),
                  reason_field()},
       .action = 55,
       .route = "lots/{lot}/abort",
       .operation = "abortStep"});
  table.push_back(
      {.name = "lots undo-track-out",
       .message = "undo-track-out",
       .target = Target::kLot,
       .roles = Role::kEngineer,
       .feature = feature::kManualJobs,
       .summary = "Void a lot's last track-out, if the step was not completed",
       .title = "Undo the track-out of lot {lot}",
       .effect = "The op's record is marked as void. The lot is held until it is tracked out "
                 "again or resolved.",
       .done = "track-out undone: {lot}",
       .fields = {tracked_lot_field(), step_field("Step", "the step that was tracked out"),
                  operation_field(), reason_field()},
       .action = 56,
       .route = "lots/{lot}/undo-track-out",
       .operation = "undoTrackOut"});
}

}  // namespace

void describe_tracking_commands(Table& table) {
  describe_track_in(table);
  describe_track_out(table);
  describe_tracking_corrections(table);
}

}  // namespace cohort::services::catalog
