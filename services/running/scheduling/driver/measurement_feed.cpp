#include "services/running/scheduling/driver/measurement_feed.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/wire/history.h"
#include "sensors/api.h"
#include "sensors/store/limits.h"
#include "services/plant_book/rules/measurements.h"
#include "services/running/scheduling/driver/requests.h"

namespace cohort::services::scheduling {

namespace {

std::set<int> occupied_slots(const dispatch::Lot& lot) {
  std::set<int> slots;
  for (const dispatch::Wafer& wafer : lot.wafers) slots.insert(wafer.slot);
  return slots;
}

/// Formats slots as ranges, such as "1-12,14".
std::string format_slots(const std::set<int>& slots) {
  std::string text;
  for (const int slot : slots) {
    if (!slots.contains(slot - 1)) {
      text += (text.empty() ? "" : ",") + std::to_string(slot);
    } else if (!slots.contains(slot + 1)) {
      text += "-" + std::to_string(slot);
    }
  }
  return text;
}

std::string series_label(const dispatch::Order& order, const std::string& lot) {
  return fmt::format("{}, step {}, job {}, slots", lot.empty() ? "unknown lot" : "lot " + lot,
                     order.step, order.id);
}

std::string slot_label(std::uint8_t slot) {
  return slot == 0 ? " ?" : fmt::format(" {}", slot);
}

/// Labels the values with their slots. "3x49" stands for 49 consecutive values from slot 3.
sensors::Measurements::Series site_series(const dispatch::Order& order,
                                          const stations::QuantityResult& entry) {
  sensors::Measurements::Series series{series_label(order, entry.lot), {}};
  std::vector<std::pair<std::uint8_t, std::size_t>> counts;
  for (const stations::WaferResult& wafer : entry.wafers) {
    if (counts.empty() || counts.back().first != wafer.slot) counts.emplace_back(wafer.slot, 0);
    counts.back().second += wafer.sites.size();
    for (const stations::SiteResult& each : wafer.sites) series.values.push_back(each.value);
  }
  for (const auto& [slot, count] : counts)
    series.label += slot_label(slot) + (count > 1 ? fmt::format("x{}", count) : "");
  series.label = cut_text(std::move(series.label), sensors::limits::kEventTextBytes);
  return series;
}

sensors::Measurements::Series wafer_series(const dispatch::Order& order,
                                           const dispatch::LotValues& group) {
  sensors::Measurements::Series series{series_label(order, group.lot), {}};
  for (const dispatch::SlotValue& each : group.values) {
    series.label += slot_label(each.slot);
    series.values.push_back(each.value);
  }
  return series;
}

std::string unit_of(const std::vector<stations::PlannedMeasurement>& plan,
                    const std::string& quantity) {
  for (const stations::PlannedMeasurement& each : plan) {
    if (each.quantity.name == quantity) return each.quantity.unit;
  }
  return {};
}

/// Shortens a quantity's name so that STATION.measured_NAME is a valid sensor name. A digest keeps
/// long names apart. A recipe's first quantity keeps the sensor that released versions gave it.
std::string sensor_quantity(const dispatch::Book& book, const dispatch::Order& order,
                            std::string name) {
  constexpr std::size_t kSuffixBytes = 9;
  constexpr std::size_t kMinStemBytes = 4;
  const std::size_t prefix_bytes = order.station.size() + std::string_view(".measured_").size();
  if (prefix_bytes + name.size() <= cohort::limits::kNameBytes ||
      prefix_bytes + kSuffixBytes + kMinStemBytes > cohort::limits::kNameBytes) {
    return name;
  }
  const auto recipe = std::ranges::find(book.model.recipes, order.recipe, &stations::Recipe::name);
  if (recipe != book.model.recipes.end() && recipe->measures && recipe->measures->name == name) {
    return name;
  }
  const auto digest =
      static_cast<std::uint32_t>(wire::history_digest(Bytes(name.begin(), name.end())));
  const std::size_t stem_bytes = cohort::limits::kNameBytes - prefix_bytes - kSuffixBytes;
  return fmt::format("{}~{:08x}", cut_text(std::move(name), stem_bytes), digest);
}

stations::QuantityResult result_of(const std::string& lot,
                                   const dispatch::QuantityValues& quantity) {
  stations::QuantityResult result{quantity.name, lot};
  for (const auto& [wafer, sites] : quantity.wafers) {
    stations::WaferResult& each = result.wafers.emplace_back();
    each.slot = wafer.slot;
    each.sites.reserve(sites.size());
    for (const auto& [site, value] : sites) each.sites.push_back({site, value});
  }
  return result;
}

WallTime from_utc_ms(std::int64_t utc_ms) {
  return {std::clamp<std::int64_t>(utc_ms, 0, sensors::limits::kTimeNs / 1'000'000) * 1'000'000};
}

}  // namespace

task::Task<Result<void>> send_to_history(client::Process& process, std::uint8_t entry,
                                         client::Message message) {
  const Result<client::GroupView> view = co_await process.look_up(sensors::protocol::kGroup);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  co_return process.multicast(client::Order::kTotal, std::move(to), entry, message);
}

std::vector<std::pair<std::uint8_t, client::Message>> history_messages_of(
    const dispatch::Book& book, const dispatch::ManualRun& run, const std::string& key) {
  std::vector<std::pair<std::uint8_t, client::Message>> messages;
  const WallTime entered = from_utc_ms(run.entered_utc_ms);
  sensors::RunBatch batch;
  if (run.is_void) {
    // The mark must not predate its run, even if the clock has been corrected in between.
    constexpr std::int64_t kMarginMs = 60'000;
    batch.void_runs.push_back({key, run.station, from_utc_ms(run.entered_utc_ms + kMarginMs)});
    if (book.rules().has(feature::kLotRecords)) batch.void_runs.back().lot = run.lot;
    messages.emplace_back(sensors::RunBatch::kEntry, wire::to_message(batch));
    return messages;
  }
  dispatch::Order job;
  job.id = run.id;
  job.station = run.station;
  job.recipe = run.recipe;
  job.step = run.step;
  std::int64_t max_values = 0;
  for (const dispatch::QuantityValues& quantity : run.quantities) {
    sensors::Measurements::Series series = site_series(job, result_of(run.lot, quantity));
    if (series.values.empty()) continue;
    max_values = std::max<std::int64_t>(max_values, std::ssize(series.values));
    const sensors::Measurements values{run.station,      sensor_quantity(book, job, quantity.name),
                                       quantity.unit,    entered,
                                       run.completed_ms, {std::move(series)}};
    messages.emplace_back(sensors::protocol::kMeasurements, wire::to_message(values));
  }
  sensors::Run& record = batch.runs.emplace_back();
  record.name = key;
  record.station = run.station;
  record.recipe = run.recipe;
  record.from = from_utc_ms(run.started_utc_ms);
  record.to = from_utc_ms(run.completed_utc_ms);
  record.lots.push_back({run.lot, format_slots({run.wafer_slots.begin(), run.wafer_slots.end()})});
  record.route_step = run.step;
  if (max_values > 0) {
    record.measured_from = entered;
    record.measured_to.ns =
        entered.ns + ((max_values - 1) * sensors::Measurements::kValueSpacingNs);
  }
  messages.emplace_back(sensors::RunBatch::kEntry, wire::to_message(batch));
  return messages;
}

std::vector<sensors::Measurements> measurements_of(const dispatch::Book& book,
                                                   const dispatch::Order& order,
                                                   const station_service::OrderResult& result,
                                                   dispatch::PlantTime plant_ms) {
  if (!book.rules().has(feature::kWaferValues)) return {};
  const std::vector<stations::PlannedMeasurement> plan = planned_measurements(book, order);
  std::vector<sensors::Measurements> messages;
  const auto add = [&](const std::string& quantity, sensors::Measurements::Series series) {
    if (series.values.empty()) return;
    const std::string recorded = dispatch::recorded_name(plan, quantity);
    const std::string name = sensor_quantity(book, order, recorded);
    auto message = std::ranges::find(messages, name, &sensors::Measurements::quantity);
    if (message == messages.end()) {
      message = messages.insert(
          message,
          {order.station, name, unit_of(plan, recorded), {result.measured_ns}, plant_ms, {}});
    }
    message->series.push_back(std::move(series));
  };
  for (const stations::QuantityResult& entry : result.results.entries)
    add(entry.quantity, site_series(order, entry));
  for (const dispatch::LotValues& group : result.values) add("", wafer_series(order, group));
  if (messages.empty() && result.measured)
    add("", {fmt::format("step {}, job {}", order.step, order.id), {*result.measured}});
  return messages;
}

bool HistoryBacklog::add(std::uint8_t entry, client::Message message) {
  if (bytes_ + message.encoded_size() > kMaxBytes) return false;
  bytes_ += message.encoded_size();
  messages_.emplace_back(entry, std::move(message));
  return true;
}

task::Task<void> HistoryBacklog::resend(client::Process& process) {
  while (!messages_.empty()) {
    const Result<void> sent =
        co_await send_to_history(process, messages_.front().first, messages_.front().second);
    if (!sent) co_return;
    bytes_ -= messages_.front().second.encoded_size();
    messages_.pop_front();
  }
}

task::Task<void> send_measurements(ServiceMember* member, sensors::Measurements measurements,
                                   HistoryBacklog* backlog) {
  const Result<void> sent = co_await send_to_history(
      member->process(), sensors::protocol::kMeasurements, wire::to_message(measurements));
  if (sent) co_return;
  if (backlog && backlog->add(sensors::protocol::kMeasurements, wire::to_message(measurements)))
    co_return;
  member->log(fmt::format(
      "cannot copy the measurements of {} to the sensor history: {}; they remain in the "
      "lot history",
      measurements.station, sent.error().text));
}

sensors::Run describe_run(const dispatch::Book& book, const dispatch::Order& order,
                          const station_service::OrderResult& result) {
  sensors::Run run;
  run.station = order.station;
  run.recipe = order.recipe;
  run.route_step = order.step;
  for (const std::string& name : order.lots) {
    const dispatch::Lot* const lot = book.lot(name);
    run.lots.push_back({name, lot == nullptr ? "" : format_slots(occupied_slots(*lot))});
    if (COHORT_MUTANT("run_lists_one_lot")) break;
  }
  auto values = static_cast<std::int64_t>(result.results.value_count());
  for (const dispatch::LotValues& group : result.values) values += std::ssize(group.values);
  if (values == 0 && result.measured) values = 1;
  if (values > 0 && result.measured_ns != 0) {
    run.measured_from.ns = result.measured_ns;
    run.measured_to.ns = result.measured_ns + (values - 1) * sensors::Measurements::kValueSpacingNs;
  }
  return run;
}

task::Task<void> send_run(ServiceMember* member, sensors::Run run, HistoryBacklog* backlog) {
  sensors::RunBatch batch;
  batch.runs.push_back(run);
  const Result<void> sent = co_await send_to_history(member->process(), sensors::RunBatch::kEntry,
                                                     wire::to_message(batch));
  if (sent || (backlog && backlog->add(sensors::RunBatch::kEntry, wire::to_message(batch))))
    co_return;
  if (!backlog && sent.error().code == Errc::kUnknownGroup) co_return;
  member->log(
      fmt::format("cannot record run {} in the sensor history: {}", run.name, sent.error().text));
}

}  // namespace cohort::services::scheduling
