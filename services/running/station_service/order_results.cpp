#include "services/running/station_service/order_results.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "services/clients/station_service/messages.h"

namespace cohort::services::station_service {

using wire::Message;

namespace {

OrderResult failed_result(std::string_view outcome, std::string_view why) {
  OrderResult result;
  result.outcome = outcome;
  result.reason = why;
  return result;
}

/// Drops the middle values if there are too many. The extremes decide whether the lot is held.
void keep_extremes(std::vector<dispatch::SlotValue>& values) {
  constexpr auto kMax = static_cast<std::ptrdiff_t>(dispatch::LotValues::kMaxValues);
  if (std::ssize(values) <= kMax) return;
  std::ranges::sort(values, {}, [](const auto& each) { return std::pair(each.value, each.slot); });
  values.erase(values.begin() + kMax / 2, values.end() - (kMax - kMax / 2));
}

std::vector<dispatch::LotValues> values_by_lot(const Order& order,
                                               const stations::JobStatus& status) {
  std::vector<std::string> lots = order.lots;
  lots.emplace_back();  // Collects the values whose lot is unknown.
  std::vector<dispatch::LotValues> groups;
  for (const std::string& lot : lots) {
    dispatch::LotValues group{lot};
    for (const stations::WaferValue& each : status.wafer_values) {
      if (each.lot != lot) continue;
      group.values.push_back({each.slot, each.value});
      group.mean += (each.value - group.mean) / ++group.received;
    }
    // The job's mean weights each wafer by its number of sites, as in release 0.2.
    if (order.lots.size() == 1) group.mean = status.measured.value_or(group.mean);
    keep_extremes(group.values);
    const auto gap = std::ranges::find(status.missing_values, lot, &stations::MissingValues::lot);
    if (gap != status.missing_values.end()) {
      group.missing = static_cast<std::uint16_t>(gap->expected - gap->received);
    }
    if (group.received > 0 || group.missing > 0) groups.push_back(std::move(group));
  }
  return groups;
}

}  // namespace

Message completed_result(const Order& order, const stations::JobStatus& status) {
  OrderResult result;
  result.outcome = "completed";
  result.started_ms = status.started_ms;
  result.completed_ms = status.completed_ms;
  result.duplicates_refused = status.duplicates_refused;
  result.measured = status.measured;
  if (order.quantities) result.results = status.results;
  if (!result.results.has_measurements()) result.values = values_by_lot(order, status);
  for (const auto& wafer : stations::baked_wrongly(order.lots, status.baked, order.recipe_text)) {
    result.suspects.push_back({wafer.lot, wafer.slot, wafer.degrees});
  }
  for (const auto& [lot, digest] : status.stray_wafers)
    result.stray_wafers.push_back({lot, static_cast<std::int64_t>(digest)});
  return wire::to_message(result);
}

Message refused_result(std::string_view why) {
  return wire::to_message(failed_result("refused", why));
}

Message unknown_result(std::string_view why) {
  return wire::to_message(failed_result("unknown", why));
}

Message aborted_result(const Order& order, const stations::JobStatus& status) {
  return wire::to_message(failed_result(
      "aborted", fmt::format("the job was {} at {}{}{}", to_string(status.state), order.station,
                             status.reason.empty() ? "" : ": ", status.reason)));
}

Message withdrawn_result(const Order& order) {
  OrderResult result = failed_result("refused", "withdrawn before pickup");
  result.position = order.from;
  return wire::to_message(result);
}

Message not_started_result(const Error& error) {
  if (error.code == Errc::kOutcomeUnknown) return unknown_result(error.text);
  OrderResult result = failed_result("refused", error.text);
  result.done_before = error.code == Errc::kRefused;
  result.hold = error.code == Errc::kCorrupt;
  return wire::to_message(result);
}

}  // namespace cohort::services::station_service
