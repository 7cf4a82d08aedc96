#include "sensors/catalogue/sensor_register.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>

namespace cohort::sensors {

namespace {

/// Marks a sensor whose equipment sends it under a name that a person has given to another one.
constexpr const char* kNewcomer = "equipment";

/// Names that people give cannot end like this.
std::string marked(const std::string& name, std::string_view mark) {
  return fmt::format("{} [{}]", name, mark);
}

const Scale& scale_at(const RegisteredSensor& sensor, WallTime time) {
  const auto later =
      std::ranges::find_if(sensor.scales, [time](const Scale& scale) { return scale.from > time; });
  return later == sensor.scales.begin() ? *later : *std::prev(later);
}

/// Appends the sensor's readings, a row for each of the store's sensors that they belong to.
void add_stored(const RegisteredSensor& sensor, const SensorReadings& all, Batch& stored) {
  const std::string* into = nullptr;
  const bool is_ahead = sensor.is_dated_ahead(stored.sent);
  for (const Reading& said : all.readings) {
    const Scale& scale = is_ahead ? sensor.scales.back() : scale_at(sensor, said.time);
    if (into == nullptr || *into != scale.stored_as) {
      stored.readings.push_back({scale.stored_as, {}});
      into = &scale.stored_as;
    }
    Reading& reading = stored.readings.back().readings.emplace_back(said);
    // One rounding, on whatever machine a member runs.
    reading.value = std::fma(said.value, scale.factor, scale.offset);
    reading.value_error = said.value_error * std::abs(scale.factor);
  }
}

}  // namespace

Result<void> Scale::check() const {
  if (std::isfinite(factor) && std::isfinite(offset) && factor != 0) return {};
  return make_error(Errc::kInvalidArgument,
                    "the factor and offset must be finite, and the factor must not be zero");
}

// ---- changes

Result<void> SensorRegister::add(const SensorInfo& sensor,
                                 const std::optional<Derivation>& derivation) {
  if (auto ok = check_info(sensor); !ok) return ok;
  if (auto ok = check_free(sensor.name, ""); !ok) return ok;
  if (sensors_.contains(sensor.name)) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("name already in use: the equipment still calls sensor '{}' '{}'",
                                  sensors_.at(sensor.name).name, sensor.name));
  }
  if (derivation) {
    if (auto ok = check(*derivation); !ok) return ok;
    for (const Derivation::Part& part : derivation->parts) {
      const RegisteredSensor* const known = find(name_of(part.sensor));
      if (known == nullptr || !known->derivation) continue;
      return make_error(Errc::kInvalidArgument,
                        fmt::format("sensor '{}' is itself derived; use its source sensors instead",
                                    known->name));
    }
  }
  return put(sensor.name, {sensor.name,
                           sensor.station,
                           sensor.quantity,
                           {{{}, sensor.name, sensor.unit}},
                           false,
                           derivation});
}

Result<void> SensorRegister::rename(const SensorInfo& sensor, const std::string& name) {
  auto known = described(sensor);
  if (!known) return std::unexpected(known.error());
  const std::string source = source_of(sensor.name);
  if (auto ok = check_free(name, source); !ok) return ok;
  known->name = name;
  return put(source, std::move(*known));
}

Result<void> SensorRegister::rescale(const SensorInfo& sensor, Scale scale) {
  auto known = described(sensor);
  if (!known) return std::unexpected(known.error());
  if (auto ok = scale.check(); !ok) return ok;
  const std::string source = source_of(sensor.name);
  const auto same = std::ranges::find(known->scales, scale.unit, &Scale::unit);
  const bool is_new_unit = same == known->scales.end();
  scale.stored_as = is_new_unit ? marked(source, scale.unit) : same->stored_as;
  if (auto ok = check_info(known->stored(scale)); !ok) return ok;
  const std::string& before = known->scales.back().stored_as;
  if (const auto derived = derived_from(before); scale.stored_as != before && !derived.empty()) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("cannot change the unit: '{}' is derived from '{}' in {}; retire "
                                  "the derived sensor first",
                                  derived.front()->name, known->name, known->scales.back().unit));
  }
  // What was changed before holds before: the clock that dated it was ahead.
  for (Scale& old : known->scales) old.from = std::min(old.from, scale.from);
  if (known->scales.size() == limits::kScales) {
    // The last scale of each unit has to stay: it has the name under which those readings are
    // stored.
    const auto spare = std::ranges::find_if(known->scales, [&](const Scale& old) {
      return old.stored_as == scale.stored_as ||
             std::ranges::count(known->scales, old.stored_as, &Scale::stored_as) > 1;
    });
    if (spare == known->scales.end()) {
      return make_error(Errc::kLimit,
                        fmt::format("sensor '{}' has reached the limit of {} different units",
                                    known->name, limits::kScales));
    }
    known->scales.erase(spare);
  }
  known->scales.push_back(std::move(scale));
  return put(source, std::move(*known));
}

Result<void> SensorRegister::retire(const SensorInfo& sensor, bool is_retired) {
  auto known = described(sensor);
  if (!known) return std::unexpected(known.error());
  if (known->is_retired == is_retired) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("nothing to change: sensor '{}' is already {}", known->name,
                                  is_retired ? "retired" : "in use"));
  }
  known->is_retired = is_retired;
  return put(source_of(sensor.name), std::move(*known));
}

/// The registered sensor, or a new one from the caller's description.
Result<RegisteredSensor> SensorRegister::described(const SensorInfo& sensor) const {
  if (former(sensor.name) != nullptr) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format(
            "sensor '{}' only holds readings in a previous unit; change the current sensor instead",
            sensor.name));
  }
  if (const RegisteredSensor* const known = find(sensor.name)) {
    RegisteredSensor now = *known;
    // The unit is the equipment's until it is changed.
    const bool is_as_said = now.scales.size() == 1 && !sensor.unit.empty();
    if (is_as_said) now.scales.front().unit = sensor.unit;
    return now;
  }
  if (auto ok = check_info(sensor); !ok) return std::unexpected(ok.error());
  return RegisteredSensor{
      sensor.name, sensor.station, sensor.quantity, {{{}, source_of(sensor.name), sensor.unit}}};
}

/// `source`: the sensor that may have the name already.
Result<void> SensorRegister::check_free(const std::string& name, const std::string& source) const {
  if (name.empty() || name.ends_with(']')) {
    return make_error(Errc::kInvalidArgument, "a sensor name must not be empty or end with ']'");
  }
  const auto taken = sources_.find(name);
  if (taken == sources_.end() || taken->second == source) return {};
  return make_error(Errc::kInvalidArgument,
                    fmt::format("a sensor named '{}' already exists", name));
}

Result<void> SensorRegister::put(const std::string& source, RegisteredSensor sensor) {
  const bool is_marked = sensor.name != source || sensor.scales.size() > 1;
  if (is_marked && sensor.name.size() > limits::kGivenNameBytes) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format(
            "the name '{}' is {} bytes long; the maximum for a renamed or rescaled sensor is {}",
            sensor.name, sensor.name.size(), limits::kGivenNameBytes));
  }
  if (!sensors_.contains(source) && sensors_.size() == limits::kMaxRegisteredSensors) {
    return make_error(Errc::kLimit,
                      fmt::format("the plant has reached its limit of {} added or modified sensors",
                                  limits::kMaxRegisteredSensors));
  }
  sensors_[source] = std::move(sensor);
  index();
  return {};
}

void SensorRegister::index() {
  names_.clear();
  sources_.clear();
  renamed_.clear();
  over_.clear();
  derived_.clear();
  for (const auto& [source, sensor] : sensors_) {
    sources_[sensor.name] = source;
    if (sensor.derivation && !sensor.is_retired) {
      for (const Derivation::Part& part : sensor.derivation->parts) {
        derived_.emplace(part.sensor, source);
      }
    }
    for (const Scale& scale : sensor.scales) {
      const bool is_now = scale.stored_as == sensor.scales.back().stored_as;
      if (sensor.is_retired || !is_now) over_.insert(scale.stored_as);
      names_[scale.stored_as] = is_now ? sensor.name : marked(sensor.name, scale.unit);
    }
  }
  for (const auto* names : {&names_, &sources_}) {
    for (const auto& entry : *names) {
      if (name_of(entry.first) != entry.first) renamed_.insert(entry.first);
    }
  }
}

// ---- names

/// The store's name of a sensor's readings in a former unit; null: `name` is not such a sensor.
const std::string* SensorRegister::former(const std::string& name) const {
  if (sources_.contains(name) || sensors_.contains(name)) return nullptr;
  const auto found =
      std::ranges::find(names_, name, &std::pair<const std::string, std::string>::second);
  return found == names_.end() ? nullptr : &found->first;
}

/// The equipment's name, by the plant's name.
std::string SensorRegister::source_of(const std::string& name) const {
  const auto known = sources_.find(name);
  if (known != sources_.end()) return known->second;
  const std::string mark = marked("", kNewcomer);
  if (!name.ends_with(mark)) return name;
  const std::string plain = name.substr(0, name.size() - mark.size());
  return sources_.contains(plain) ? plain : name;
}

const RegisteredSensor* SensorRegister::find(const std::string& name) const {
  const auto found = sensors_.find(source_of(name));
  return found == sensors_.end() ? nullptr : &found->second;
}

std::string SensorRegister::name_of(const std::string& stored_as) const {
  const auto known = names_.find(stored_as);
  if (known != names_.end()) return known->second;
  return sources_.contains(stored_as) ? marked(stored_as, kNewcomer) : stored_as;
}

std::string SensorRegister::stored_as(const std::string& name, WallTime at) const {
  if (const std::string* const before = former(name)) return *before;
  const std::string source = source_of(name);
  const auto known = sensors_.find(source);
  return known == sensors_.end() ? source : scale_at(known->second, at).stored_as;
}

std::string SensorRegister::stored_in(const std::string& name, const std::string& unit) const {
  const RegisteredSensor* const known = former(name) == nullptr ? find(name) : nullptr;
  if (known == nullptr) return stored_as(name);
  const auto scale = std::ranges::find(known->scales, unit, &Scale::unit);
  return scale == known->scales.end() ? stored_as(name) : scale->stored_as;
}

std::vector<const RegisteredSensor*> SensorRegister::derived_from(
    const std::string& stored_as) const {
  std::vector<const RegisteredSensor*> derived;
  const auto [first, last] = derived_.equal_range(stored_as);
  for (auto at = first; at != last; ++at) derived.push_back(&sensors_.at(at->second));
  return derived;
}

// ---- readings of the equipment

Batch SensorRegister::stored(const Batch& batch) const {
  Batch stored{batch.sent, batch.links};
  stored.marks = batch.marks;
  for (const SensorInfo& info : batch.sensors) {
    const auto known = sensors_.find(info.name);
    if (known == sensors_.end()) {
      stored.sensors.push_back(info);
    } else if (!known->second.is_retired) {
      const Scale& now = known->second.scales.back();
      const bool is_as_said = known->second.scales.size() == 1;
      stored.sensors.push_back(
          {now.stored_as, info.station, info.quantity, is_as_said ? info.unit : now.unit});
    }
  }
  for (const SensorReadings& all : batch.readings) {
    const auto known = sensors_.find(all.sensor);
    if (known == sensors_.end()) {
      stored.readings.push_back(all);
    } else if (!known->second.is_retired) {
      add_stored(known->second, all, stored);
    }
  }
  for (const Event& event : batch.events) {
    const auto known = sensors_.find(event.sensor);
    if (known != sensors_.end() && known->second.is_retired) continue;
    Event& kept = stored.events.emplace_back(event);
    if (known != sensors_.end()) kept.sensor = scale_at(known->second, event.from).stored_as;
  }
  return stored;
}

}  // namespace cohort::sensors
