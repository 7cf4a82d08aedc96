#include "services/scheduling/driver/measurement_feed.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sensors/api.h"

namespace cohort::services::scheduling {

std::optional<sensors::Measurements> measurements_of(const dispatch::Book& book,
                                                     const dispatch::Order& order,
                                                     const station_service::OrderResult& result,
                                                     dispatch::PlantTime plant_ms) {
  if (book.level < dispatch::kLevelOfWaferValues) return std::nullopt;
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
  client::Process& process = member->process();
  const Result<client::GroupView> view = co_await process.look_up(sensors::protocol::kGroup);
  Result<void> sent;
  if (view) {
    client::Destinations to;
    to.groups.push_back(view->group);
    sent = process.multicast(client::Order::kTotal, std::move(to), sensors::protocol::kMeasurements,
                             wire::to_message(measurements));
  } else {
    sent = std::unexpected(view.error());
  }
  if (sent) co_return;
  member->log(fmt::format(
      "cannot copy the measurements of {} to the sensor history: {}; they remain in the "
      "lot history",
      measurements.station, sent.error().text));
}

}  // namespace cohort::services::scheduling
