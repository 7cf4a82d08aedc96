#include "sensors/intake/catalogue_book.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "platform/base/feature_table.h"
#include "sensors/catalogue/replicated_texts.h"
#include "sensors/catalogue/values.h"
#include "sensors/runs/retraction.h"
#include "sensors/runs/run_record.h"
#include "sensors/store/removal.h"
#include "sensors/unit_support.h"

namespace cohort::sensors {

namespace {

using Kind = Change::Kind;
using wire::Message;

/// Marks a RetainedSensors set that covers every import since the first. No sensor has this name.
constexpr std::string_view kCoversAllImports = "";

/// Adds the sensor, as a derived one if the change describes that. Returns the text of the event.
Result<std::string> add(const Change& change, SensorRegister& next) {
  std::optional<Derivation> derivation = change.derivation;
  if (derivation) {
    for (Derivation::Part& part : derivation->parts) part.sensor = next.stored_as(part.sensor);
  }
  if (auto ok = next.add(change.described, derivation); !ok) return std::unexpected(ok.error());
  if (!change.derivation) return std::string("added");
  return clipped_reason(to_text(*change.derivation));
}

/// Changes the register. Returns the text of the event.
Result<std::string> changed(const Change& change, SensorRegister& next) {
  if (change.kind == Kind::kAdd) return add(change, next);
  const SensorInfo& sensor = change.described;
  const bool is_retired = change.kind == Kind::kRetire;
  const Result<void> done = change.kind == Kind::kRename ? next.rename(sensor, change.name)
                                                         : next.retire(sensor, is_retired);
  if (!done) return std::unexpected(done.error());
  if (is_retired) return std::string("retired");
  if (change.kind != Kind::kRename) return format_text<wording::kRestored>(change.level);
  return format_text<wording::kRenamed>(change.level, sensor.name, change.name);
}

/// Rejects a sensor without a unit wherever releases 0.1 and 0.2 did, so that their members and
/// logs reach the same state. Requires: the sensor is not registered.
Result<void> check_legacy_unit(const Change& change, bool is_known) {
  const bool registers =
      change.is_logged() && change.kind != Kind::kLimits && change.kind != Kind::kWithdraw;
  if (FeatureSet(change.level).has(feature::kOptionalUnits) || (is_known && !registers)) return {};
  if (!change.described.unit.empty() || !check_info(change.described)) return {};
  return make_error(Errc::kInvalidArgument, "the sensor's unit must not be empty");
}

}  // namespace

CatalogueBook::CatalogueBook(Store& store, Intake& intake,
                             std::function<void(const Error&)> on_broken)
    : store_(store), intake_(intake), on_broken_(std::move(on_broken)) {}

void CatalogueBook::look_for_breakage(const Result<void>& done) const {
  if (is_broken(done)) on_broken_(done.error());
}

// ---- changes

Message CatalogueBook::change(const Message& message) {
  if (ReferenceTable::handles(message)) return references_.apply(message);
  if (message.text("change") == "retract" &&
      FeatureSet(message.integer("level")).has(feature::kLotRecords))
    return retract(message);
  Message answer;
  Result<Change> read = read_change(message);
  Result<void> done = read ? find_sensor(*read) : std::unexpected(read.error());
  const bool had_limits = read && limits_.contains(read->event.sensor);
  const std::string sensor = read ? read->event.sensor : std::string();
  const auto values = [&] { return values_of(*read, sensor, intake_.sensor_register(), limits_); };
  const wire::Values before = done ? values() : wire::Values();
  if (done) done = apply(*read);
  answer.set("ok", done.has_value());
  if (!done) {
    return answer.set("error", refusal_at_level(done.error().text, message.integer("level")));
  }
  answer.set("changes", changes_of(*read, before, values()));
  look_for_breakage(store_.append_event(read->event));
  if (read->kind == Kind::kImport && read->import > 0) answer.set("import", read->import);
  const bool are_over = had_limits && !limits_.contains(sensor) && read->kind != Kind::kLimits;
  return are_over ? answer.set("limits_over", true) : answer;
}

Message CatalogueBook::retract(const Message& message) {
  const auto request = wire::from_message<ChangeRequest>(message);
  const auto is_valid = [](const ReadingRange& range) { return check_stretch(range).has_value(); };
  if (!request || request->stretches.size() > limits::kStretches ||
      !std::ranges::all_of(request->stretches, is_valid))
    return Message().set("ok", false).set("error", "the retraction is invalid");
  if (!request->stretches.empty()) {
    const Withdrawal withdrawal = withdrawals_.withdraw(request->stretches, request->at);
    intake_.forget(withdrawal);
    look_for_breakage(store_.withdraw(withdrawal));
  }
  look_for_breakage(finish_retraction(store_, *request));
  return Message().set("ok", true);
}

/// Puts the store's name of the sensor into the event, and adds the sensor to the store.
Result<void> CatalogueBook::find_sensor(Change& change) {
  Event& event = change.event;
  if (event.sensor.empty()) return {};
  const SensorRegister& known = intake_.sensor_register();
  const std::string name = event.sensor;
  const bool is_of_a_time = !change.is_logged() || change.kind == Kind::kWithdraw;
  event.sensor = is_of_a_time ? known.stored_as(name, event.to) : known.stored_as(name);
  const RegisteredSensor* const registered = known.find(name);
  SensorInfo& described = change.described;
  if (registered != nullptr) {
    const std::string unit = described.name.empty() ? std::string() : described.unit;
    described = registered->stored(registered->scales.back());
    if (registered->scales.size() == 1 && !unit.empty()) described.unit = unit;
  } else if (described.name.empty() && !intake_.knows(event.sensor)) {
    return make_error(Errc::kInvalidArgument, "there is no sensor '" + name + "'");
  } else if (auto ok = check_legacy_unit(change, intake_.knows(event.sensor)); !ok) {
    return ok;
  }
  if (!intake_.knows(event.sensor)) {
    SensorInfo info = described;
    info.name = event.sensor;
    if (auto ok = intake_.know(info); !ok) return ok;
  }
  described.name = name;
  return {};
}

Result<void> CatalogueBook::apply(Change& change) {
  switch (change.kind) {
    case Kind::kNote:
      return {};
    case Kind::kLimits:
      set_limits(change.event.sensor, change.limits, change.event.from);
      return {};
    case Kind::kImport:
      if (importers_.size() == limits::kImports) importers_.erase(importers_.begin());
      importers_.push_back(change.importer);
      remember(change);
      return {};
    case Kind::kWithdraw:
      return withdraw(change);
    default:
      return change_register(change);
  }
}

/// Gives the import its number, if it can be taken back.
void CatalogueBook::remember(Change& change) {
  if (change.stretches.empty()) return;
  const Event& event = change.event;
  for (ReadingRange& stretch : change.stretches) {
    stretch.sensor = intake_.sensor_register().stored_as(stretch.sensor);
  }
  const std::vector<KnownImport> earlier = withdrawals_.imports();
  change.import =
      withdrawals_.remember({0, change.at, event.who, event.text, std::move(change.stretches)});
  if (!FeatureSet(change.level).has(feature::kLongHistory)) return;
  for (const KnownImport& import : earlier) {
    if (import.number >= withdrawals_.imports().front().number) break;
    if (import.number == 1) retained_.add(kCoversAllImports);
    for (const ReadingRange& range : import.stretches) retained_.add(range.sensor);
  }
}

Result<void> CatalogueBook::withdraw(Change& change) {
  Event& event = change.event;
  Withdrawal withdrawal;
  if (change.import > 0) {
    const auto import = withdrawals_.find(change.import);
    if (!import) return std::unexpected(import.error());
    event.text = format_text<wording::kImportWithdrawn>(
        change.level, clipped_reason((*import)->text), event.text);
    const WallTime imported_at = (*import)->at;
    withdrawal = withdrawals_.withdraw_import(change.import, change.at);
    if (FeatureSet(change.level).has(feature::kSensorRemoval)) removes_unused_sensors_ = true;
    // It is an event of the readings' time, as the import is.
    event.from = std::ranges::min(withdrawal.stretches, {}, &ReadingRange::from).from;
    event.to = std::ranges::max(withdrawal.stretches, {}, &ReadingRange::to).to;
    if (FeatureSet(change.level).has(feature::kRuns)) {
      look_for_breakage(withdraw_runs(store_, imported_at, std::max(event.to, change.at)));
    }
  } else {
    event.text = format_text<wording::kReadingsWithdrawn>(change.level, event.text);
    withdrawal = withdrawals_.withdraw({{event.sensor, event.from, event.to}}, change.at);
  }
  intake_.forget(withdrawal);
  look_for_breakage(store_.withdraw(withdrawal));
  return {};
}

Result<void> CatalogueBook::change_register(Change& change) {
  SensorRegister next = intake_.sensor_register();
  if (change.kind == Kind::kRescale) return rescale(change, next);
  const Result<std::string> done = changed(change, next);
  if (!done) return std::unexpected(done.error());
  Event& event = change.event;
  event.text = *done + ": " + event.text;
  if (change.kind == Kind::kRetire) {
    intake_.interrupt(event.sensor, "the sensor was retired");
    end_limits(change);
  }
  // An alarm ends under the old name; if it still holds, the next reading raises it again.
  const auto kept = limits_.find(event.sensor);
  if (kept != limits_.end()) {
    look_for_breakage(intake_.set_limits(event.sensor, std::nullopt, event.from));
  }
  intake_.set_register(std::move(next));
  if (kept != limits_.end()) {
    look_for_breakage(intake_.set_limits(event.sensor, kept->second, event.from));
  }
  return {};
}

Result<void> CatalogueBook::rescale(Change& change, SensorRegister& next) {
  Event& event = change.event;
  const std::string old_unit = change.described.unit;
  if (change.scale.unit.empty()) change.scale.unit = old_unit;
  if (auto ok = next.rescale(change.described, change.scale); !ok) return ok;
  const RegisteredSensor& sensor = *next.find(change.described.name);
  const Scale& now = sensor.scales.back();
  event.text = format_text<wording::kRescaled>(change.level, now.factor, now.offset, event.text);
  if (now.stored_as != event.sensor) {
    const std::string reason = format_text<wording::kUnitGap>(change.level, old_unit, now.unit);
    if (auto ok = intake_.succeed(sensor.stored(now), event.sensor, reason); !ok) return ok;
    end_limits(change);
    event.kind = EventKind::kUnitChange;
    event.sensor = now.stored_as;
    event.text = format_text<wording::kUnitChanged>(change.level, now.unit, old_unit, event.text);
  }
  intake_.set_register(std::move(next));
  return {};
}

void CatalogueBook::end_limits(const Change& change) {
  if (limits_.contains(change.event.sensor)) {
    set_limits(change.event.sensor, std::nullopt, change.event.from);
  }
}

void CatalogueBook::set_limits(const std::string& sensor, const std::optional<Limits>& limits,
                               WallTime at) {
  if (limits) limits_[sensor] = *limits;
  if (!limits) limits_.erase(sensor);
  look_for_breakage(intake_.set_limits(sensor, limits, at));
}

Result<void> CatalogueBook::take_import(ProcessId from, const Batch& batch) {
  if (std::ranges::find(importers_, from) == importers_.end()) {
    return make_error(Errc::kRefused, "this process has not started an import");
  }
  const auto taken = intake_.import(batch);
  look_for_breakage(taken);
  return taken;
}

Result<void> CatalogueBook::import_runs(const RunBatch& batch) {
  WallTime imported_at;
  if (batch.import != 0) {
    const auto import = withdrawals_.find(batch.import);
    if (!import) return std::unexpected(import.error());
    imported_at = (*import)->at;
  }
  for (Run run : batch.runs) {
    run.imported_at = imported_at;
    Result<void> stored = append_run(store_, run);
    look_for_breakage(stored);
    if (!stored) return stored;
  }
  return {};
}

std::vector<std::string> CatalogueBook::find_unused_sensors() const {
  std::vector<std::string> unused = intake_.find_unused_sensors();
  const WallTime horizon = store_.complete_from(DataClass::kReadings);
  if (horizon.ns == 0) return unused;
  // Any sensor may belong to an import that was forgotten below level 5.
  const std::vector<KnownImport>& imports = withdrawals_.imports();
  if (!imports.empty() && imports.front().number > 1 && !retained_.contains(kCoversAllImports))
    return {};
  std::set<std::string_view> withdrawn;
  for (const Withdrawal& each : withdrawals_.made()) {
    for (const ReadingRange& range : each.stretches) withdrawn.insert(range.sensor);
  }
  std::set<std::string_view> expired;
  for (const KnownImport& import : withdrawals_.imports()) {
    for (const ReadingRange& range : import.stretches) {
      if (range.from < horizon) expired.insert(range.sensor);
    }
  }
  const bool knows_all_withdrawals = !withdrawals_.is_full();
  std::erase_if(unused, [&](const std::string& sensor) {
    return expired.contains(sensor) || retained_.contains(sensor) ||
           (knows_all_withdrawals && !withdrawn.contains(sensor));
  });
  return unused;
}

// ---- questions

Message CatalogueBook::read(const Message& question) const {
  if (question.text("question") == ImportsQuery{}.question) {
    return wire::to_message(read_imports());
  }
  if (question.text("question") == ReferencesQuery{}.question) {
    return wire::to_message(references_.list(question.text("station")));
  }
  const bool is_register = question.text("question") == RegisterQuery{}.question;
  return is_register ? wire::to_message(read_register()) : wire::to_message(read_limits());
}

LimitsAnswer CatalogueBook::read_limits() const {
  LimitsAnswer answer;
  for (const auto& [sensor, watched] : intake_.limits().watched()) {
    LimitedSensor& row =
        answer.limits.emplace_back(intake_.sensor_register().name_of(sensor), watched.limits);
    if (watched.passed) row.passed = to_string(*watched.passed);
  }
  return answer;
}

RegisterAnswer CatalogueBook::read_register() const {
  const SensorRegister& known = intake_.sensor_register();
  RegisterAnswer answer;
  for (const auto& [source, sensor] : known.sensors()) {
    const Scale& scale = sensor.scales.back();
    ChangedSensor& row =
        answer.sensors.emplace_back(sensor.name, source, sensor.station, scale.unit, scale.factor,
                                    scale.offset, scale.from, sensor.is_retired);
    if (!sensor.derivation) continue;
    Derivation called = *sensor.derivation;
    for (Derivation::Part& part : called.parts) part.sensor = known.name_of(part.sensor);
    row.derived = to_text(called);
  }
  for (const auto& [source, sensor] : known.sensors()) {
    for (const Scale& scale : sensor.scales) {
      const std::string name = known.name_of(scale.stored_as);
      if (name != scale.stored_as) answer.names.push_back({scale.stored_as, name});
    }
  }
  return answer;
}

ImportsAnswer CatalogueBook::read_imports() const {
  ImportsAnswer answer;
  for (const KnownImport& import : withdrawals_.imports()) {
    answer.imports.push_back(
        {import.number, import.at, import.who, import.text, import.is_withdrawn});
  }
  return answer;
}

// ---- the logged state

namespace {

void pack(auto& io, auto& by_sensor, auto& sensors, auto& importers) {
  io.list(limits::kSensors, by_sensor, [](auto& each, auto& sensor, auto& its) {
    each.text(cohort::limits::kNameBytes, sensor), each(its);
    each.check(LimitWatch::check(its).has_value(), "invalid sensor limits");
  });
  io(sensors), io.list(limits::kImports, importers);
}

}  // namespace

void CatalogueBook::encode(wire::Encoder& out) const {
  wire::Packer io(out);
  pack(io, limits_, intake_.sensor_register(), importers_);
  // The first release reads no further. There are none before the plant's level is above it.
  const bool has_level_5_state = !references_.empty() || !retained_.empty();
  if (!withdrawals_.empty() || has_level_5_state) io(withdrawals_);
  if (removes_unused_sensors_ || has_level_5_state) io(removes_unused_sensors_);
  if (has_level_5_state) io(references_, retained_);
}

/// The other members would copy the withdrawn readings back from a store that still has them.
Result<void> CatalogueBook::check_missed(const Withdrawals& withdrawals) const {
  if (!withdrawals.is_full() || store_.withdrawn() >= withdrawals.made().front().number) return {};
  const bool has_readings = std::ranges::any_of(store_.sensors(), [this](const auto& sensor) {
    return store_.state(sensor.second).readings > 0;
  });
  if (!has_readings) return {};
  return make_error(Errc::kRefused,
                    "cannot use this site's sensor store: it has missed " +
                        std::to_string(withdrawals.made().size()) +
                        " or more withdrawals, and may hold withdrawn readings; move the site's "
                        "'sensors' folder away, and the member copies the history from the others");
}

Result<void> CatalogueBook::decode(wire::Decoder& in) {
  std::map<std::string, Limits> limits;
  SensorRegister sensors;
  std::vector<ProcessId> importers;
  wire::Unpacker io(in);
  pack(io, limits, sensors, importers);
  Withdrawals withdrawals;
  if (in.left() > 0) io(withdrawals);
  bool removes_unused_sensors = false;
  if (in.left() > 0) io(removes_unused_sensors);
  ReferenceTable references;
  RetainedSensors retained;
  if (in.left() > 0) io(references, retained);
  if (auto ok = in.finish(); !ok) return ok;
  if (auto ok = check_missed(withdrawals); !ok) {
    on_broken_(ok.error());
    return ok;
  }
  removes_unused_sensors_ = removes_unused_sensors;
  references_ = std::move(references);
  retained_ = std::move(retained);
  limits_ = std::move(limits);
  importers_ = std::move(importers);
  withdrawals_ = std::move(withdrawals);
  for (const Withdrawal& each : withdrawals_.made()) look_for_breakage(store_.withdraw(each));
  intake_.set_register(std::move(sensors));
  for (const auto& [sensor, each] : limits_) {
    look_for_breakage(intake_.set_limits(sensor, each, {}));
  }
  return {};
}

}  // namespace cohort::sensors
