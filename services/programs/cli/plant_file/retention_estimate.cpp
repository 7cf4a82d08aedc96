#include "services/programs/cli/plant_file/retention_estimate.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "platform/config/retention_table.h"
#include "sensors/api.h"
#include "sensors/store/retention_forecast.h"
#include "services/programs/cli/words.h"
#include "stations/model/equipment_tables.h"

namespace cohort::cli {

namespace {

constexpr int kAssumedReadingBytes = 4;
constexpr int kAssumedStepsPerToolDay = 100;
constexpr int kAssumedStepBytes = 300;  ///< In the results, and again in the record.
constexpr std::int64_t kNewPlantReadingDays = 90;
constexpr std::int64_t kNewPlantRecordDays = 365;

/// Recorder's group name. Its api.h would make the conversion of sheets depend on the plant book.
constexpr const char* kRecorderService = "recorder";

std::size_t count_simulated_sensors(const stations::FabFile& fab, const config::Station& station) {
  const stations::Station* const modelled = fab.model.station(station.name);
  return modelled == nullptr ? 0 : stations::sensors_of(fab.model.family_of(*modelled).kind).size();
}

sensors::RetentionForecast forecast_estimate(const ClassEstimate& estimate) {
  return sensors::forecast_retention({.budget_bytes = estimate.rule.max_mb * config::kBytesPerMb,
                                      .max_days = estimate.rule.max_days,
                                      .bytes_per_day = estimate.bytes_per_day},
                                     {});
}

/// Returns a budget for `days` with a margin of 25 %, rounded up to two significant digits.
std::int64_t suggest_budget_mb(const ClassEstimate& estimate, std::int64_t days) {
  const double bytes = 1.25 * estimate.bytes_per_day * static_cast<double>(days);
  const auto mb = static_cast<std::int64_t>(std::ceil(bytes / config::kBytesPerMb));
  std::int64_t unit = 1;
  while (mb > 100 * unit) unit *= 10;
  return std::min((mb + unit - 1) / unit * unit, config::kMaxRetentionMb);
}

}  // namespace

RetentionEstimate estimate_retention(const stations::FabFile& fab,
                                     const std::vector<sensors::modbus::Device>& devices,
                                     std::size_t profile_sensors) {
  const config::PlantFile& plant = fab.plant;
  const auto daily_samples = [](Duration interval) {
    return static_cast<double>(sensors::kDayNs) / static_cast<double>(interval.count());
  };
  std::size_t sensor_count = profile_sensors;
  for (const config::Station& station : stations::connected_stations(plant)) {
    if (station.profile.empty()) sensor_count += count_simulated_sensors(fab, station);
  }
  double readings =
      static_cast<double>(sensor_count) * daily_samples(millis(plant.plant.sample_interval_ms));
  for (const sensors::modbus::Device& device : devices) {
    sensor_count += device.registers.size();
    readings += static_cast<double>(device.registers.size()) * daily_samples(device.period);
  }
  const auto tools = std::ranges::count_if(fab.model.stations, [&fab](const auto& station) {
    const stations::EquipmentKind kind = fab.model.family_of(station).kind;
    return !stations::moves_carriers(kind) && kind != stations::EquipmentKind::kStocker;
  });
  const auto step_bytes = static_cast<double>(tools * kAssumedStepsPerToolDay * kAssumedStepBytes);

  RetentionEstimate estimate;
  if (plant.service(sensors::protocol::kGroup) != nullptr) {
    estimate.classes.push_back(
        {"readings", plant.retention.readings, readings * kAssumedReadingBytes});
    estimate.classes.push_back({"results", plant.retention.results, step_bytes});
  }
  if (plant.service(kRecorderService) != nullptr) {
    estimate.classes.push_back({"record", plant.retention.record, step_bytes});
  }
  estimate.assumptions = fmt::format(
      "Assumed: {} with {:.0f} readings a day, at {} bytes each; {} with {} steps a day each, at "
      "{} "
      "bytes per step.",
      count_text(static_cast<std::int64_t>(sensor_count), "sensor", "sensors"), readings,
      kAssumedReadingBytes, count_text(tools, "tool", "tools"), kAssumedStepsPerToolDay,
      kAssumedStepBytes);
  return estimate;
}

void add_retention_warnings(const RetentionEstimate& estimate, wire::Message::List& warnings) {
  for (const ClassEstimate& each : estimate.classes) {
    const config::RetentionRule& rule = each.rule;
    // A file that sets neither value must still pass --strict, as it did in earlier releases.
    const bool is_default = each.name == "results" && !rule.has_explicit_budget &&
                            rule.min_days == config::kDefaultResultDays;
    const std::optional<double> days = forecast_estimate(each).days_that_fit;
    if (is_default || !days || *days >= static_cast<double>(rule.min_days)) continue;
    const std::string message = fmt::format(
        "retention.{0}.min_days is {1}, but the budget of {2} holds only about {3}; set "
        "retention.{0}.max_mb = {4}, or lower the minimum",
        each.name, rule.min_days, sensors::format_bytes(rule.max_mb * config::kBytesPerMb),
        sensors::format_days(*days), suggest_budget_mb(each, rule.min_days));
    warnings.emplace_back().set("retention", each.name).set("message", message);
  }
}

wire::Message::List retention_json(const RetentionEstimate& estimate) {
  wire::Message::List rows;
  rows.reserve(estimate.classes.size());
  for (const ClassEstimate& each : estimate.classes) {
    wire::Message& row = rows.emplace_back();
    row.set("class", each.name).set("budget_bytes", each.rule.max_mb * config::kBytesPerMb);
    row.set("bytes_per_day", static_cast<std::int64_t>(each.bytes_per_day));
    row.set("min_days", each.rule.min_days).set("max_days", each.rule.max_days);
    if (const auto days = forecast_estimate(each).days_that_fit) row.set("days_that_fit", *days);
  }
  return rows;
}

void print_retention(const RetentionEstimate& estimate, Printer& printer) {
  if (estimate.classes.empty()) return;
  const auto period = [](double days) {
    return days > 0 ? sensors::format_days(days) : std::string(kNothing);
  };
  Table table("HISTORY|>BUDGET|>PER DAY|>FITS|>MINIMUM");
  for (const ClassEstimate& each : estimate.classes) {
    table.row({each.name, sensors::format_bytes(each.rule.max_mb * config::kBytesPerMb),
               sensors::format_bytes(static_cast<std::int64_t>(each.bytes_per_day)),
               period(forecast_estimate(each).days_that_fit.value_or(0)),
               period(static_cast<double>(each.rule.min_days))});
  }
  printer.table(table);
  printer.line(estimate.assumptions);
}

Result<std::string> with_retention_tables(std::string text, const std::filesystem::path& path) {
  const auto fab = stations::parse_fab_file(text, path);
  if (!fab) return std::unexpected(fab.error());
  std::string tables =
      "\n\n# History at each site. When max_mb is reached, the oldest data is deleted; an alarm "
      "warns\n# before that cuts min_days short. `cohort plant check` shows how many days fit.";
  for (const ClassEstimate& each : estimate_retention(*fab, {}).classes) {
    const bool is_record = each.name == "record";
    const std::int64_t min_days = std::max(each.rule.min_days, kNewPlantReadingDays);
    const std::int64_t budget = suggest_budget_mb(each, is_record ? kNewPlantRecordDays : min_days);
    tables += fmt::format("\n[retention.{}]", each.name);
    if (!is_record) tables += fmt::format("\nmin_days = {}", min_days);
    tables += fmt::format("\nmax_mb = {}", std::max(budget, each.rule.max_mb));
  }
  const std::size_t end_of_plant = text.find("\n\n", text.find("\n[plant]\n"));
  return text.insert(std::min(end_of_plant, text.size()), tables) +
         (end_of_plant == std::string::npos ? "\n" : "");
}

}  // namespace cohort::cli
