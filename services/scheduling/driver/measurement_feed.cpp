#include "services/scheduling/driver/measurement_feed.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "sensors/api.h"
#include "sensors/store/limits.h"
#include "services/dispatch/rules/measurements.h"

namespace cohort::services::scheduling {

namespace {

task::Task<Result<void>> send_to_history(client::Process& process, std::uint8_t entry,
                                         client::Message message) {
  const Result<client::GroupView> view = co_await process.look_up(sensors::protocol::kGroup);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  co_return process.multicast(client::Order::kTotal, std::move(to), entry, message);
}

/// Formats the lot's occupied slots as ranges, such as "1-12,14".
std::string format_slots(const dispatch::Lot& lot) {
  std::set<int> slots;
  for (const dispatch::Wafer& wafer : lot.wafers) slots.insert(wafer.slot);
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

std::string unit_of(const stations::Recipe* recipe, const std::string& quantity) {
  if (recipe == nullptr) return {};
  for (const stations::Measurement* const each : stations::quantities_of(*recipe)) {
    if (each->name == quantity) return each->unit;
  }
  return {};
}

}  // namespace

std::vector<sensors::Measurements> measurements_of(const dispatch::Book& book,
                                                   const dispatch::Order& order,
                                                   const station_service::OrderResult& result,
                                                   dispatch::PlantTime plant_ms) {
  if (!book.rules().has(feature::kWaferValues)) return {};
  const auto found = std::ranges::find(book.model.recipes, order.recipe, &stations::Recipe::name);
  const stations::Recipe* const recipe = found == book.model.recipes.end() ? nullptr : &*found;
  std::vector<sensors::Measurements> messages;
  const auto add = [&](const std::string& quantity, sensors::Measurements::Series series) {
    if (series.values.empty()) return;
    const std::string name = dispatch::recorded_name(recipe, quantity);
    auto message = std::ranges::find(messages, name, &sensors::Measurements::quantity);
    if (message == messages.end()) {
      message = messages.insert(
          message,
          {order.station, name, unit_of(recipe, name), {result.measured_ns}, plant_ms, {}});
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
    run.lots.push_back({name, lot == nullptr ? "" : format_slots(*lot)});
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
