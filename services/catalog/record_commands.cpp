// Commands that correct and complete a lot's record, and that restrict materials.
#include "services/catalog/tables.h"

namespace cohort::services::catalog {
namespace {

Field corrected_field(Field field) {
  field.presence = Presence::kOptional;
  return field;
}

Field material_id_field() {
  return {.name = "material",
          .option = "ID",
          .label = "Batch or mask",
          .help = "ID of a material batch or a mask",
          .presence = Presence::kRequired,
          .is_checked_by_service = true};
}

void describe_correction(Table& table) {
  table.push_back(
      {.name = "lots correct",
       .message = "correct",
       .target = Target::kLot,
       .roles = Role::kEngineer,
       .feature = feature::kLotRecords,
       .summary = "Correct the values, materials, mask, tool or times of a recorded step",
       .title = "Correct an op of lot {lot}",
       .effect = "The old entry stays in the history. The correction can hold the lot, but never "
                 "releases it.",
       .done = "corrected: {lot}",
       .fields =
           {lot_field(), step_field("Step", "step number, as it is in the history"),
            operation_field(),
            advanced(with_hint(
                {.name = "pass",
                 .option = "--pass",
                 .label = "Pass",
                 .help = "the pass as the history shows it, if the step was repeated (default: "
                         "its last run)",
                 .type = FieldType::kInteger,
                 .max = kMaxPass},
                "default: the last run")),
            with_hint(list_field("values", "--value", "Values",
                                 "NAME[@SLOT]=VALUE[,VALUE...]: all sites of one wafer; NAME@SLOT= "
                                 "removes the wafer's values"),
                      "NAME@SLOT=VALUE,VALUE, one wafer per line"),
            with_hint(list_field("materials", "--material", "Material batches",
                                 "NAME=ID: the batch that was really used"),
                      "NAME=ID, one per line"),
            advanced({"mask", "--mask", "Mask", "the mask that was really used"}),
            advanced(
                corrected_field(name_field("station", "--station", "Tool",
                                           "the tool that really ran the step", Target::kStation))),
            advanced(with_hint({"started", "--started", "Track-in", "actual time of the track-in",
                                FieldType::kEventTime},
                               kTimeHint)),
            advanced(with_hint({"ended", "--ended", "Track-out", "actual time of the track-out",
                                FieldType::kEventTime},
                               kTimeHint)),
            reason_field(),
            advanced({"source", "--source", "Source", "name and checksum of the values' file"})},
       .action = 65,
       .route = "lots/{lot}/correct",
       .operation = "correctStep"});
}

void describe_shipping(Table& table) {
  table.push_back(
      {.name = "lots ship",
       .message = "ship",
       .target = Target::kLot,
       .roles = Role::kOperator,
       .feature = feature::kLotRecords,
       .summary = "Record the shipment of a finished lot, and print its certificate",
       .title = "Ship lot {lot}",
       .effect = "The lot can no longer be held or scrapped.",
       .done = "shipped: {lot}",
       .fields = {lot_field(),
                  {"recipient", "--recipient,--to", "Recipient", "the customer or department",
                   FieldType::kText, Presence::kRequired},
                  with_hint({"reference", "--reference", "Reference", "order or tracking number"},
                            "order or tracking number"),
                  advanced(
                      with_hint({"at", "--at", "Actual time",
                                 "actual time, if the lot has already left", FieldType::kEventTime},
                                kTimeHint)),
                  advanced({"correction", "--correct", "Reason for a correction",
                            "replace the recorded shipment, for this reason; needs an engineer"})},
       .action = 66,
       .route = "lots/{lot}/ship",
       .operation = "shipLot"});
  table.push_back({.name = "lots set-attributes",
                   .message = "set-attributes",
                   .target = Target::kLot,
                   .roles = Role::kOperator,
                   .feature = feature::kLotRecords,
                   .summary = "Set a lot's attributes, such as its customer; KEY= removes one",
                   .title = "Set attributes of lot {lot}",
                   .effect = "Lots that are split off later inherit the attributes.",
                   .done = "attributes set: {lot}",
                   .fields = {lot_field(), attributes_field(Presence::kRequired)},
                   .action = 67,
                   .route = "lots/{lot}/set-attributes",
                   .operation = "setLotAttributes"});
}

void describe_material_rules(Table& table) {
  table.push_back({.name = "materials block",
                   .message = "block-material",
                   .roles = Role::kOperator,
                   .feature = feature::kLotRecords,
                   .summary = "Refuse track-ins with a material batch or a mask",
                   .title = "Block a batch or mask",
                   .effect = "No lot can be tracked in with it. Lots that have used it continue.",
                   .done = "blocked: {material}",
                   .fields = {material_id_field(), reason_field()},
                   .action = 68,
                   .route = "materials/block",
                   .operation = "blockMaterial"});
  table.push_back({.name = "materials unblock",
                   .message = "unblock-material",
                   .roles = Role::kEngineer,
                   .feature = feature::kLotRecords,
                   .summary = "Allow a blocked batch or mask again",
                   .title = "Unblock a batch or mask",
                   .effect = "Lots can be tracked in with it again, unless it has expired.",
                   .done = "unblocked: {material}",
                   .fields = {material_id_field(), reason_field()},
                   .action = 69,
                   .route = "materials/unblock",
                   .operation = "unblockMaterial"});
  table.push_back({.name = "materials set-expiry",
                   .message = "set-expiry",
                   .roles = Role::kEngineer,
                   .feature = feature::kLotRecords,
                   .summary = "Set or clear the expiry date of a batch or mask",
                   .title = "Set the expiry date of a batch or mask",
                   .effect = "After that date, no lot can be tracked in with it.",
                   .done = "expiry set: {material}",
                   .fields = {material_id_field(),
                              with_hint({"expires", "--expires", "Expiry date",
                                         "the last day of use, such as 2027-01-15",
                                         FieldType::kDate, Presence::kOneOf},
                                        "such as 2027-01-15"),
                              flag_field("clear", "--clear", "No expiry date",
                                         "remove the expiry date", Presence::kOneOf),
                              optional_reason_field()},
                   .action = 70,
                   .route = "materials/set-expiry",
                   .operation = "setMaterialExpiry"});
}

}  // namespace

void describe_record_commands(Table& table) {
  describe_correction(table);
  describe_shipping(table);
  describe_material_rules(table);
}

}  // namespace cohort::services::catalog
