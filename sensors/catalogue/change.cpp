#include "sensors/catalogue/change.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sensors/catalogue/replicated_texts.h"

namespace cohort::sensors {

namespace {

using Kind = Change::Kind;

struct Word {
  std::string_view name;
  Kind kind;
};
constexpr std::array<Word, 12> kWords{{{"annotate", Kind::kNote},
                                       {"correct", Kind::kNote},
                                       {"set-limits", Kind::kLimits},
                                       {"remove-limits", Kind::kLimits},
                                       {"add-sensor", Kind::kAdd},
                                       {"derive-sensor", Kind::kAdd},
                                       {"rename-sensor", Kind::kRename},
                                       {"rescale-sensor", Kind::kRescale},
                                       {"retire-sensor", Kind::kRetire},
                                       {"restore-sensor", Kind::kRestore},
                                       {"import", Kind::kImport},
                                       {"withdraw", Kind::kWithdraw}}};

std::string limits_text(const std::optional<Limits>& limits, std::int64_t level) {
  if (!limits) return format_text<wording::kLimitsRemoved>(level);
  std::string text = "limits:";
  if (limits->low) text += fmt::format(" low {}", *limits->low);
  if (limits->high) text += fmt::format(" high {}", *limits->high);
  return text + fmt::format(", hysteresis {}, priority {}", limits->hysteresis, limits->priority);
}

Result<void> read_limits(const ChangeRequest& request, Change& change) {
  if (request.change == "set-limits") {
    const Limits limits{request.low, request.high, request.hysteresis,
                        static_cast<std::uint8_t>(request.priority)};
    if (auto ok = LimitWatch::check(limits); !ok) return ok;
    change.limits = limits;
  }
  change.event.text = limits_text(change.limits, change.level);
  return {};
}

Result<void> read_note(const ChangeRequest& request, Event& event) {
  if (request.change == "annotate") {
    event.kind = EventKind::kAnnotation;
    event.station = request.station;
    event.from = request.from.value_or(event.from);
    event.to = request.to.value_or(event.from);
    return {};
  }
  event.kind = EventKind::kCorrection;
  event.from = event.to = request.time;
  event.value = request.value;
  if (event.value) return {};
  return make_error(Errc::kInvalidArgument, "a correction requires a value");
}

Result<void> read_withdrawal(const ChangeRequest& request, Change& change) {
  change.import = request.import;
  change.event.kind = change.import > 0 ? EventKind::kImport : EventKind::kCorrection;
  if (change.import > 0 && request.sensor.empty()) return {};
  if (change.import == 0 && request.from && request.to) {
    change.event.from = *request.from;
    change.event.to = *request.to;
    return check_stretch({request.sensor, *request.from, *request.to});
  }
  return make_error(Errc::kInvalidArgument,
                    "specify what to withdraw: either an import, or a sensor and a time range");
}

Result<void> read_import(const ChangeRequest& request, Change& change) {
  change.importer = request.importer;
  change.event.kind = EventKind::kImport;
  change.event.from = request.from.value_or(WallTime{});
  change.event.to = request.to.value_or(WallTime{});
  change.stretches = request.stretches;
  if (change.stretches.size() > limits::kStretches) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("the import has {} ranges of readings; the maximum is {}",
                                  change.stretches.size(), limits::kStretches));
  }
  for (const ReadingRange& stretch : change.stretches) {
    if (auto ok = check_stretch(stretch); !ok) return ok;
  }
  if (change.importer.valid()) return {};
  return make_error(Errc::kInvalidArgument,
                    "an import must specify the process that sends the readings");
}

Result<void> read_sensor(const ChangeRequest& request, Change& change) {
  change.name = request.name;
  change.scale = {
      request.at, {}, request.unit, request.factor.value_or(1), request.offset.value_or(0)};
  if (request.change == "derive-sensor") {
    const auto function = derivation_function(request.function);
    if (!function) return std::unexpected(function.error());
    Derivation& derivation = change.derivation.emplace(*function);
    for (const auto& [sensor, factor] : request.parts) derivation.parts.push_back({sensor, factor});
    if (auto ok = check(derivation); !ok) return ok;
  }
  if (change.event.text.size() <= limits::kWhyBytes) return {};
  return make_error(Errc::kInvalidArgument,
                    fmt::format("the reason is {} bytes long; the maximum is {}",
                                change.event.text.size(), limits::kWhyBytes));
}

Result<void> read_kind(const ChangeRequest& request, Change& change) {
  switch (change.kind) {
    case Kind::kNote:
      return read_note(request, change.event);
    case Kind::kLimits:
      return read_limits(request, change);
    case Kind::kImport:
      return read_import(request, change);
    case Kind::kWithdraw:
      return read_withdrawal(request, change);
    default:
      return read_sensor(request, change);
  }
}

}  // namespace

Result<void> check_stretch(const ReadingRange& stretch) {
  const bool is_time =
      stretch.from.ns >= 0 && stretch.from <= stretch.to && stretch.to.ns <= limits::kTimeNs;
  if (is_time && !stretch.sensor.empty() && stretch.sensor.size() <= cohort::limits::kNameBytes) {
    return {};
  }
  return make_error(
      Errc::kInvalidArgument,
      "a range of readings requires a sensor name and a valid time range between 1970 and 2100");
}

Result<Change> read_change(const wire::Message& message) {
  const auto request = wire::from_message<ChangeRequest>(message);
  if (!request) return std::unexpected(request.error());
  const auto* const word = std::ranges::find(kWords, request->change, &Word::name);
  if (word == kWords.end()) {
    return make_error(Errc::kInvalidArgument, "unknown change type '" + request->change + "'");
  }
  Change change{word->kind, {request->at, request->at, EventKind::kCatalogue}, request->described};
  change.at = request->at;
  change.level = message.integer("level");
  Event& event = change.event;
  event.sensor = request->sensor;
  event.who = request->who;
  event.text = request->text;
  if (!change.described.station.empty()) change.described.name = event.sensor;
  change.instead_of = request->instead_of;
  if (auto ok = read_kind(*request, change); !ok) return std::unexpected(ok.error());
  const bool needs_sensor =
      change.kind != Kind::kNote && change.kind != Kind::kImport && change.import == 0;
  if (needs_sensor && event.sensor.empty()) {
    return make_error(Errc::kInvalidArgument,
                      "a sensor name is required for '" + request->change + "'");
  }
  if (event.text.empty())
    return make_error(Errc::kInvalidArgument, "the text or reason must not be empty");
  if (auto ok = check_event(event); !ok) return std::unexpected(ok.error());
  return change;
}

}  // namespace cohort::sensors
