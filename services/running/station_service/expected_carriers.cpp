#include "services/running/station_service/expected_carriers.h"

#include <algorithm>
#include <utility>

#include "platform/base/limits.h"

namespace cohort::services::station_service {

namespace {

bool is_short_name(const std::string& text) {
  return !text.empty() && text.size() <= limits::kNameBytes;
}

const ExpectedCarrier* find_carrier(const std::vector<ExpectedCarrier>& all,
                                    const std::string& id) {
  const auto found = std::ranges::find_if(
      all, [&id](const ExpectedCarrier& each) { return each.carrier.id == id; });
  return found == all.end() ? nullptr : &*found;
}

}  // namespace

wire::Message::List to_rows(const std::vector<ExpectedCarrier>& carriers) {
  wire::Message::List rows;
  for (const ExpectedCarrier& each : carriers) {
    wire::Message& row = rows.emplace_back();
    row.set("lot", each.lot).set("carrier", each.carrier.id);
    row.set("slots", std::int64_t{each.carrier.wafers}).set("port", int{each.carrier.port});
    if (each.move != 0) row.set("order", each.move);
  }
  return rows;
}

std::vector<ExpectedCarrier> parse_carriers(const wire::Message& message) {
  std::vector<ExpectedCarrier> carriers;
  for (const wire::Message& row : message.list("carriers")) {
    const std::int64_t slots = row.integer("slots");
    const std::int64_t port = row.integer("port");
    const bool is_valid = is_short_name(row.text("lot")) && is_short_name(row.text("carrier")) &&
                          slots >= 0 && slots <= stations::kFullCarrier && port > 0 &&
                          port <= UINT8_MAX &&
                          find_carrier(carriers, row.text("carrier")) == nullptr;
    if (!is_valid || carriers.size() == ExpectedCarriers::kMaxCarriers) continue;
    ExpectedCarrier& each = carriers.emplace_back();
    each.lot = row.text("lot");
    each.carrier.id = row.text("carrier");
    each.carrier.wafers = static_cast<std::uint32_t>(slots);
    each.carrier.port = static_cast<std::uint8_t>(port);
    each.move = static_cast<std::uint64_t>(std::max<std::int64_t>(0, row.integer("order")));
  }
  return carriers;
}

/// No cancellation is needed for a carrier that has already arrived at the tool and left.
void ExpectedCarriers::expect(const std::string& tool, std::vector<ExpectedCarrier> carriers,
                              GroupId watchers) {
  if (tools_.size() >= stations::limits::kStations && !tools_.contains(tool)) return;
  Tool& state = tools_[tool];
  for (const ExpectedCarrier& before : state.carriers) {
    const bool has_left = before.move == 0 && find_carrier(carriers, before.carrier.id) == nullptr;
    if (has_left) state.announced.erase(before.carrier.id);
  }
  state.carriers = std::move(carriers);
  state.watchers = watchers.value;
  if (state.carriers.empty() && state.announced.empty()) tools_.erase(tool);
}

void ExpectedCarriers::record_announcement(const std::string& tool, const std::string& carrier,
                                           std::uint8_t port, bool comes) {
  const auto found = tools_.find(tool);
  if (found == tools_.end()) return;
  Tool& state = found->second;
  if (!comes) state.announced.erase(carrier);
  if (comes && state.announced.size() < kMaxCarriers) state.announced[carrier] = port;
  if (state.carriers.empty() && state.announced.empty()) tools_.erase(found);
}

bool ExpectedCarriers::may_be_announced(const std::string& tool, const std::string& carrier) const {
  const auto found = tools_.find(tool);
  return found != tools_.end() && found->second.announced.contains(carrier);
}

/// Cancellations are returned before new announcements, because another carrier may need the load
/// port.
std::optional<CarrierAnnouncement> ExpectedCarriers::next_announcement(
    const std::string& tool,
    const std::function<bool(const CarrierAnnouncement& announcement)>& is_settled) const {
  const auto found = tools_.find(tool);
  if (found == tools_.end()) return std::nullopt;
  const Tool& state = found->second;
  for (const auto& [id, port] : state.announced) {
    const ExpectedCarrier* const known = find_carrier(state.carriers, id);
    if (known != nullptr && (known->move == 0 || known->carrier.port == port)) continue;
    CarrierAnnouncement announcement;
    announcement.about.carrier = {id, 0, port, true};
    if (!is_settled(announcement)) return announcement;
  }
  for (const ExpectedCarrier& each : state.carriers) {
    if (each.move == 0) continue;
    CarrierAnnouncement announcement{each, true};
    announcement.about.carrier.is_announced = state.announced.contains(each.carrier.id);
    if (!is_settled(announcement)) return announcement;
  }
  return std::nullopt;
}

GroupId ExpectedCarriers::watchers(const std::string& tool) const {
  const auto found = tools_.find(tool);
  return found == tools_.end() ? GroupId() : GroupId{found->second.watchers};
}

std::vector<std::string> ExpectedCarriers::tools() const {
  std::vector<std::string> names;
  names.reserve(tools_.size());
  for (const auto& [name, tool] : tools_) names.push_back(name);
  return names;
}

}  // namespace cohort::services::station_service
