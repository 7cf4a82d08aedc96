// Binary encoding of commands and plant models.
#include <limits>

#include "platform/base/assert.h"
#include "platform/base/feature_table.h"
#include "platform/wire/packed_fields.h"
#include "services/catalog/command.h"
#include "services/plant_book/state/calendar_fields.h"
#include "services/plant_book/state/operation_fields.h"
#include "services/plant_book/state/process_rule_fields.h"

namespace cohort::services::dispatch {

namespace {

/// An adapter that encodes or decodes a command's fields without their names. Rejected commands are
/// also logged, so the decoder must accept user-supplied strings and slot lists of any length.
/// Lengths are validated later, when the command is applied to the book.
template <typename Io>
struct UnnamedFields {
  static constexpr bool kIsBinary = true;
  Io& io;

  void operator()(std::string_view, auto& value) {
    using T = std::remove_cvref_t<decltype(value)>;
    if constexpr (std::same_as<T, std::string> || std::same_as<T, Bytes>) {
      io(at_most(std::numeric_limits<std::uint32_t>::max(), value));
    } else if constexpr (std::same_as<T, std::vector<ImportedLot>>) {
      io(wire::elements(std::numeric_limits<std::uint32_t>::max(), value,
                        [this](auto&, auto& row) { ImportedLot::fields(*this, row); }));
    } else {
      io(value);
    }
  }
  void unless_default(std::string_view name, auto& value) { (*this)(name, value); }
  void thousandths(std::string_view, auto& value) { io(value); }
  void own(auto&... values) { io(values...); }
  void own_text(auto& text) { io(reason(text)); }
};

/// A job has one entry per lot, and one for values whose lot is unknown.
constexpr std::size_t kMaxValueGroups = stations::limits::kLotsPerJob + 1;

bool has_wafer_values(const Command& command) {
  const auto* const done = std::get_if<OrderDone>(&command);
  return done != nullptr && !done->values.empty();
}

bool has_named_values(const Command& command) {
  const auto* const done = std::get_if<OrderDone>(&command);
  return done != nullptr && !done->results.empty();
}

bool has_large_model(const Command& command) {
  const auto* const change = std::get_if<ChangeModel>(&command);
  return change != nullptr && stations::exceeds_legacy_limits(change->model);
}

bool has_process_rules(const Command& command) {
  if (const auto* const change = std::get_if<ChangeModel>(&command)) {
    return stations::has_process_rules(change->model);
  }
  const auto* const start = std::get_if<ReleaseLots>(&command);
  return start != nullptr && start->options != ReleaseLots::Options();
}

bool has_hold_cause(const Command& command) {
  const auto* const hold = std::get_if<HoldLot>(&command);
  return hold != nullptr && hold->cause.has_value();
}

bool has_obstacle_cause(const Command& command) {
  const auto* const waits = std::get_if<OrderWaits>(&command);
  return waits != nullptr && !waits->cause.empty();
}

bool has_record_options(const ReleaseLots& start) {
  return !start.attributes.empty() || start.at_ms || !start.reason.empty();
}

/// Returns true if the encoding has the IDs, which precede the options of level 6.
bool has_start_ids(const ReleaseLots& start) {
  return !start.box.empty() || !start.wafer_ids.empty() || has_record_options(start);
}

void start_record_fields(auto io, Of<ReleaseLots> auto& start) {
  constexpr std::uint32_t kAnyLength = std::numeric_limits<std::uint32_t>::max();
  io(at_most(kAnyLength, start.attributes), start.at_ms, at_most(kAnyLength, start.reason));
}

void start_id_fields(auto io, Of<ReleaseLots> auto& start) {
  constexpr std::uint32_t kAnyLength = std::numeric_limits<std::uint32_t>::max();
  io(at_most(kAnyLength, start.box), at_most(kAnyLength, start.wafer_ids));
}

bool has_later_options(const Command& command) {
  if (const auto* const start = std::get_if<ReleaseLots>(&command))
    return start->due_ms != 0 || has_start_ids(*start);
  if (const auto* const expedite = std::get_if<ExpediteLot>(&command)) return expedite->due_ms != 0;
  if (const auto* const release = std::get_if<ReleaseHold>(&command))
    return !release->reason.empty();
  if (const auto* const rework = std::get_if<ReworkLot>(&command))
    return rework->bypasses_rework_route;
  if (const auto* const route = std::get_if<ChangeRoute>(&command))
    return route->lifts_restrictions;
  if (const auto* const resolve = std::get_if<ResolveLot>(&command))
    return !resolve->from_slots.empty();
  const auto* const change = std::get_if<ChangeModel>(&command);
  return change != nullptr && change->lifts_restrictions;
}

bool has_level5_model_change(const Command& command) {
  const auto* const change = std::get_if<ChangeModel>(&command);
  return change != nullptr &&
         (change->lifts_restrictions || stations::has_level5_fields(change->model));
}

bool has_edition(const Command& command) {
  const auto* const change = std::get_if<ChangeModel>(&command);
  return change != nullptr && change->model.edition != kNoEdition;
}

bool has_release3_file(const Command& command) {
  const auto* const use = std::get_if<UseLevel>(&command);
  return use != nullptr && use->has_release3_file;
}

bool has_level6_options(const Command& command) {
  if (const auto* const start = std::get_if<ReleaseLots>(&command))
    return has_record_options(*start);
  const auto* const track_out = std::get_if<TrackOut>(&command);
  return track_out != nullptr && (track_out->resolves || !track_out->source.empty());
}

/// Writes the edition and the planning fields, each if it or a later part is set.
void write_level6_fields(wire::ByteWriter io, const stations::PlantModel& model) {
  const bool has_planning_fields = stations::has_planning_fields(model);
  if (has_planning_fields || model.edition != kNoEdition) io(model.edition);
  if (has_planning_fields) planning_fields(io, model);
}

void read_level6_fields(wire::Decoder& in, stations::PlantModel& model) {
  if (in.left() == 0) return;
  wire::ByteReader{in}(model.edition);
  const bool has_more = in.left() > 0;
  if (has_more) planning_fields(wire::ByteReader{in}, model);
  if (has_more ? !stations::has_planning_fields(model) : model.edition == kNoEdition) {
    in.fail("unexpected bytes after the model");
  }
}

/// Lists the fields that follow the process rules of a ChangeModel, if any of them is set.
void level5_model_fields(auto io, Of<ChangeModel> auto& change) {
  operation_fields(io, change.model);
  io(change.lifts_restrictions);
}

/// Lists the fields that later levels append to a released command, if any of them is set.
void appended_fields(auto io, Of<Command> auto& command) {
  if (auto* const done = std::get_if<OrderDone>(&command)) {
    io(at_most(kMaxValueGroups, done->values));
  } else if (auto* const change = std::get_if<ChangeModel>(&command)) {
    process_rule_fields(io, change->model);
  } else if (auto* const start = std::get_if<ReleaseLots>(&command)) {
    io(start->options.wafers, start->options.due_in_ms, start->options.step);
  } else if (auto* const expedite = std::get_if<ExpediteLot>(&command)) {
    io(expedite->due_ms);
  } else if (auto* const hold = std::get_if<HoldLot>(&command)) {
    io(hold->cause);
  } else if (auto* const waits = std::get_if<OrderWaits>(&command)) {
    io(reason(waits->cause));
  } else if (auto* const release = std::get_if<ReleaseHold>(&command)) {
    io(at_most(std::numeric_limits<std::uint32_t>::max(), release->reason));
  } else if (auto* const rework = std::get_if<ReworkLot>(&command)) {
    io(rework->bypasses_rework_route);
  } else if (auto* const route = std::get_if<ChangeRoute>(&command)) {
    io(route->lifts_restrictions);
  } else if (auto* const resolve = std::get_if<ResolveLot>(&command)) {
    io(at_most(std::numeric_limits<std::uint32_t>::max(), resolve->from_slots));
  } else if (auto* const use = std::get_if<UseLevel>(&command)) {
    io(use->has_release3_file);
  } else if (auto* const track_out = std::get_if<TrackOut>(&command)) {
    io(track_out->resolves, at_most(std::numeric_limits<std::uint32_t>::max(), track_out->source));
  }
}

bool has_appended_fields(const Command& command) {
  return has_wafer_values(command) || has_named_values(command) || has_process_rules(command) ||
         has_hold_cause(command) || has_obstacle_cause(command) || has_later_options(command) ||
         has_level5_model_change(command) || has_release3_file(command) ||
         has_level6_options(command);
}

}  // namespace

void drop_later_options(Command& command, std::uint32_t level) {
  if (FeatureSet(level).has(feature::kLotRecords)) return;
  if (auto* const track_out = std::get_if<TrackOut>(&command)) track_out->source.clear();
  if (auto* const start = std::get_if<ReleaseLots>(&command)) {
    start->attributes.clear();
    start->at_ms.reset();
    start->reason.clear();
  }
  if (FeatureSet(level).has(feature::kDerivedRules)) return;
  if (auto* const start = std::get_if<ReleaseLots>(&command)) {
    start->due_ms = 0;
    start->box.clear();
    start->wafer_ids.clear();
  }
  if (auto* const expedite = std::get_if<ExpediteLot>(&command)) expedite->due_ms = 0;
  if (auto* const release = std::get_if<ReleaseHold>(&command)) release->reason.clear();
  if (auto* const rework = std::get_if<ReworkLot>(&command)) rework->bypasses_rework_route = false;
  if (auto* const route = std::get_if<ChangeRoute>(&command)) route->lifts_restrictions = false;
  if (auto* const resolve = std::get_if<ResolveLot>(&command)) resolve->from_slots.clear();
  if (auto* const change = std::get_if<ChangeModel>(&command)) change->lifts_restrictions = false;
}

std::uint32_t level_of(const Command& command) {
  if (has_edition(command) || has_release3_file(command)) return feature::kEditions.level;
  if (const auto* const change = std::get_if<ChangeModel>(&command);
      change != nullptr && stations::exceeds_level5_sizes(change->model)) {
    return feature::kLargeLines.level;
  }
  if (const auto* const change = std::get_if<ChangeModel>(&command);
      change != nullptr && stations::has_planning_fields(change->model)) {
    return feature::kWorkCalendar.level;
  }
  if (has_level6_options(command)) return feature::kPastRestrictions.level;
  if (has_later_options(command)) return feature::kDerivedRules.level;
  if (has_level5_model_change(command)) return feature::kOperations.level;
  if (has_obstacle_cause(command)) return feature::kCauses.level;
  if (has_hold_cause(command)) return feature::kHoldKinds.level;
  if (has_named_values(command)) return feature::kNamedValues.level;
  if (has_wafer_values(command)) return feature::kWaferValues.level;
  if (has_large_model(command)) return feature::kLargePlants.level;
  if (has_process_rules(command)) return feature::kProcessRules.level;
  return std::visit(
      []<typename Part>(const Part&) {
        if constexpr (requires { Part::kCommand; }) {
          static const catalog::Command* const kDescription =
              catalog::find_message("scheduling", Part::kCommand);
          COHORT_ASSERT(kDescription != nullptr, "a user command must be in the catalog");
          return kDescription->feature.level;
        }
        if constexpr (requires { Part::kFeature; }) return Part::kFeature.level;
        return kFirstLevel;
      },
      command);
}

Bytes encode_model(const stations::PlantModel& model) {
  wire::Encoder out;
  wire::ByteWriter io(out);
  io(model);
  const bool has_level5_fields = stations::has_level5_fields(model);
  if (has_level5_fields || stations::has_process_rules(model)) process_rule_fields(io, model);
  if (has_level5_fields) operation_fields(io, model);
  write_level6_fields(io, model);
  return out.take();
}

Result<stations::PlantModel> decode_model(ByteView bytes) {
  wire::Decoder in(bytes);
  stations::PlantModel model;
  wire::ByteReader io(in);
  io(model);
  if (in.left() > 0) process_rule_fields(io, model);
  if (in.left() > 0) {
    operation_fields(io, model);
    read_level6_fields(in, model);
    if (!stations::has_level5_fields(model)) in.fail("unexpected bytes after the model");
  }
  if (auto finished = in.finish(); !finished) return std::unexpected(finished.error());
  return model;
}

Bytes encode_command(const Command& command) {
  wire::Encoder out;
  out.u8(static_cast<std::uint8_t>(command.index()));
  wire::ByteWriter io(out);
  UnnamedFields named{io};
  std::visit([&named]<typename Part>(const Part& part) { Part::fields(named, part); }, command);
  if (has_appended_fields(command)) appended_fields(io, command);
  if (has_named_values(command)) wire::Packer{out}(std::get<OrderDone>(command).results);
  if (has_level5_model_change(command)) level5_model_fields(io, std::get<ChangeModel>(command));
  if (const auto* const change = std::get_if<ChangeModel>(&command))
    write_level6_fields(io, change->model);
  const auto* const start = std::get_if<ReleaseLots>(&command);
  if (start != nullptr && has_later_options(command)) io(start->due_ms);
  if (start != nullptr && has_start_ids(*start)) start_id_fields(io, *start);
  if (start != nullptr && has_record_options(*start)) start_record_fields(io, *start);
  return out.take();
}

Result<Command> decode_command(ByteView bytes) {
  wire::Decoder in(bytes);
  const std::uint8_t kind = in.u8();
  if (kind >= kCommandKinds) in.fail("unknown command type");
  Command command(in.failed() ? std::size_t{0} : kind);
  wire::ByteReader reader(in);
  UnnamedFields named{reader};
  std::visit([&named]<typename Part>(Part& part) { Part::fields(named, part); }, command);
  if (in.left() > 0) {
    appended_fields(wire::ByteReader(in), command);
    if (auto* const done = std::get_if<OrderDone>(&command); done != nullptr && in.left() > 0) {
      wire::Unpacker{in}(done->results);
      if (done->results.empty()) in.fail("unexpected bytes after the command");
    }
    if (auto* const change = std::get_if<ChangeModel>(&command);
        change != nullptr && in.left() > 0) {
      level5_model_fields(wire::ByteReader(in), *change);
      read_level6_fields(in, change->model);
      if (!has_level5_model_change(command)) in.fail("unexpected bytes after the model");
    }
    if (auto* const start = std::get_if<ReleaseLots>(&command); start != nullptr && in.left() > 0) {
      wire::ByteReader io(in);
      io(start->due_ms);
      const bool has_ids = in.left() > 0;
      if (has_ids) start_id_fields(io, *start);
      const bool has_options = in.left() > 0;
      if (has_options) start_record_fields(io, *start);
      if (has_options ? !has_record_options(*start)
          : has_ids   ? !has_start_ids(*start)
                      : start->due_ms == 0)
        in.fail("unexpected bytes after the command");
    }
    if (!has_appended_fields(command)) in.fail("unexpected bytes after the command");
  }
  if (auto finished = in.finish(); !finished) return std::unexpected(finished.error());
  return command;
}

}  // namespace cohort::services::dispatch
