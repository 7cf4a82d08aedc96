#include "services/scheduling/driver/measurement_feed.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "sensors/api.h"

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

}  // namespace

std::optional<sensors::Measurements> measurements_of(const dispatch::Book& book,
                                                     const dispatch::Order& order,
                                                     const station_service::OrderResult& result,
                                                     dispatch::PlantTime plant_ms) {
  if (!book.rules().has(feature::kWaferValues)) return std::nullopt;
  sensors::Measurements all{order.station, "value", "", {result.measured_ns}, plant_ms, {}};
  for (const dispatch::LotValues& group : result.values) {
    if (group.values.empty()) continue;
    sensors::Measurements::Series& series = all.series.emplace_back();
    series.label =
        fmt::format("{}, step {}, job {}, slots",
                    group.lot.empty() ? "unknown lot" : "lot " + group.lot, order.step, order.id);
    for (const dispatch::SlotValue& each : group.values) {
      series.label += each.slot == 0 ? " ?" : fmt::format(" {}", each.slot);
      series.values.push_back(each.value);
    }
  }
  if (all.series.empty() && result.measured) {
    all.series.push_back(
        {fmt::format("step {}, job {}", order.step, order.id), {*result.measured}});
  }
  if (all.series.empty()) return std::nullopt;
  const auto recipe = std::ranges::find(book.model.recipes, order.recipe, &stations::Recipe::name);
  if (recipe == book.model.recipes.end()) return all;
  if (const auto& measures = recipe->measures) {
    all.quantity = measures->name;
    all.unit = measures->unit;
  }
  return all;
}

task::Task<void> send_measurements(ServiceMember* member, sensors::Measurements measurements) {
  const Result<void> sent = co_await send_to_history(
      member->process(), sensors::protocol::kMeasurements, wire::to_message(measurements));
  if (sent) co_return;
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
  std::int64_t values = 0;
  for (const dispatch::LotValues& group : result.values) values += std::ssize(group.values);
  if (values == 0 && result.measured) values = 1;
  if (values > 0 && result.measured_ns != 0) {
    run.measured_from.ns = result.measured_ns;
    run.measured_to.ns = result.measured_ns + (values - 1) * sensors::Measurements::kValueSpacingNs;
  }
  return run;
}

task::Task<void> send_run(ServiceMember* member, sensors::Run run) {
  sensors::RunBatch batch;
  batch.runs.push_back(run);
  const Result<void> sent = co_await send_to_history(member->process(), sensors::RunBatch::kEntry,
                                                     wire::to_message(batch));
  if (sent || sent.error().code == Errc::kUnknownGroup) co_return;
  member->log(
      fmt::format("cannot record run {} in the sensor history: {}", run.name, sent.error().text));
}

}  // namespace cohort::services::scheduling
