#include "services/plant_book/rules/load_ports.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>
#include <vector>

#include "platform/base/assert.h"
#include "platform/base/feature_table.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/station_states.h"
#include "services/plant_book/state/stockers.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

bool processes_lots(const Book& book, const BookStation& station) {
  const stations::EquipmentKind kind = book.family_of(station).kind;
  return !stations::moves_carriers(kind) && kind != stations::EquipmentKind::kStocker;
}

bool has_ports(const Book& book, std::size_t family) {
  return book.families_with_ports.contains(family);
}

/// Explains why the tool cannot accept carriers, such as "is unscheduled-down". Returns an empty
/// string if the tool is available.
std::string tool_obstacle(const Book& book, const BookStation& tool) {
  const bool is_up =
      tool.log.state == EquipmentState::kStandby || tool.log.state == EquipmentState::kProductive;
  if (!is_up) return fmt::format("is {}", to_string(tool.log.state));
  if (tool.decided) return fmt::format("will be {}", to_string(*tool.decided));
  if (!tool.pm.due_plan.empty()) return "is due for PM " + tool.pm.due_plan;
  return tool.paused_until_ms > book.now_ms ? format_text<texts::kToolRejectedJob>(book.level) : "";
}
bool can_work(const Book& book, const BookStation& tool, const Lot& lot) {
  return (tool.is_in_service() || is_engineering_run(book, tool, lot, lot.step)) &&
         tool.paused_until_ms <= book.now_ms;
}

/// Returns true if the lot must leave its port even if no other port is free for it, because it
/// would keep other lots from the tool. Requires: the lot is on a port.
bool must_free_port(const Book& book, const Lot& lot) {
  if (!is_in_place(book, lot) || is_in_long_wait(book, lot)) return true;
  const BookStation& tool = *book.station(lot.ports.at);
  return is_in_engineering(book, tool) && !is_engineering_run(book, tool, lot, lot.step);
}

bool does_next_step(const Book& book, const BookStation& tool, const Lot& lot) {
  return !book.is_done(lot) && tool.family == book.recipe_of(lot).family &&
         may_visit(book, tool, lot);
}

bool needs_port(const Book& book, const Lot& lot) {
  const bool may_need_port = !book.families_with_ports.empty() && !book.is_done(lot);
  return may_need_port && has_ports(book, book.recipe_of(lot).family);
}

/// Returns true if the tool has a partial batch waiting for the lot's step.
bool has_open_batch(const Book& book, const BookStation& tool, const Lot& lot) {
  const auto size = static_cast<std::ptrdiff_t>(max_batch_size(book, book.recipe_of(lot)));
  if (size < 2) return false;
  const auto partners = std::ranges::count_if(tool.ports.taken, [&](const auto& port) {
    const Lot& other = book.active.at(port.second);
    const bool has_begun =
        other.state == LotState::kReserved || other.state == LotState::kProcessing;
    return other.step == lot.step && !has_begun;
  });
  return partners % size != 0;
}

/// Chooses a tool for the lot. Prefers a tool with a partial batch, then the tool with the fewest
/// occupied ports. Returns null if no tool can accept the lot.
const BookStation* best_tool(const Book& book, const Lot& lot) {
  if (book.is_done(lot) || is_in_long_wait(book, lot)) return nullptr;
  const stations::Recipe& recipe = book.recipe_of(lot);
  const BookStation* best = nullptr;
  std::tuple<bool, std::size_t, PlantTime> best_rank;
  for (const std::size_t index : book.stations.of_family(recipe.family)) {
    const BookStation& tool = book.stations[index];
    const bool can_take = can_work(book, tool, lot) && tool.ports.next_free() != 0 &&
                          tool.name != lot.ports.at && may_visit(book, tool, lot);
    if (!can_take) continue;
    const PlantTime setup =
        stations::setup_time(book.family_of(tool), tool.tooling, recipe, lot.product);
    const std::tuple rank(!has_open_batch(book, tool, lot), tool.ports.taken.size(), setup);
    if (best != nullptr && best_rank <= rank) continue;
    best = &tool;
    best_rank = rank;
  }
  return best;
}

BookStation& tool_named(Book& book, const std::string& name) {
  const std::vector<BookStation*> entries = find_stations(book, name);
  COHORT_ASSERT(entries.size() == 1, "a tool with load ports must have exactly one station entry");
  return *entries.front();
}

void free_port(Book& book, std::string& tool, const std::string& lot) {
  if (tool.empty()) return;
  std::erase_if(tool_named(book, tool).ports.taken,
                [&lot](const auto& port) { return port.second == lot; });
  tool.clear();
}

/// Withdraws a transfer. The vehicle turns back unless it has already picked up the carriers.
void divert_move(const Book& book, const BookStation& tool, Order& order) {
  if (!order.move.withdrawal.empty()) return;
  order.move.withdrawal =
      format_text<texts::kTransferDiverted>(book.level, tool.name, tool_obstacle(book, tool));
  order.move.withdrawn_ms = book.now_ms;
  order.move.is_diverted = true;
}

/// Assigns a load port to a lot whose job was dispatched before the tool's ports were known.
void assign_port_to_job(Book& book, Lot& lot) {
  const bool is_reserved_or_processing =
      lot.state == LotState::kReserved || lot.state == LotState::kProcessing;
  if (!is_reserved_or_processing || !lot.ports.at.empty() || !needs_port(book, lot)) return;
  BookStation& tool = tool_named(book, book.orders.at(lot.order).station);
  const std::uint8_t port = tool.ports.next_free();
  if (port == 0) return;
  tool.ports.taken.emplace(port, lot.id);
  lot.ports.at = tool.name;
}

/// Decides whether an idle lot can stay on the tool's load port or must be transferred.
void update_lot_at_port(Book& book, const BookStation& tool, const std::string& id) {
  const Lot& lot = std::as_const(book.active).at(id);
  const LotState rests = lot.state == LotState::kHeld ? lot.held_in : lot.state;
  const bool may_stay = lot.ports.at.empty() ? is_in_place(book, lot) : !must_free_port(book, lot);
  const bool stays = may_stay && (can_work(book, tool, lot) || best_tool(book, lot) == nullptr);
  const LotState right = stays ? LotState::kWaiting : LotState::kAwaitingMove;
  if (rests == right || lot.question.order != 0) return;
  Lot& changed = book.active.at(id);
  if (changed.state == LotState::kHeld) {
    changed.held_in = right;
  } else {
    changed.state = right;
    changed.since_ms = book.now_ms;
  }
}

}  // namespace

std::set<std::size_t> families_with_ports(const Book& book) {
  if (book.model.has_manual_transport) return {};
  std::set<std::size_t> with;
  std::set<std::size_t> without;
  for (const BookStation& station : book.stations) {
    const std::string& area = book.model.layout.areas[book.family_of(station).area];
    const bool has_them =
        station.ports.count > 0 && !station.is_manual && stocker_at(book, area) == nullptr;
    (has_them ? with : without).insert(station.family);
  }
  for (const std::size_t family : without) with.erase(family);
  return with;
}

Result<void> check_ports(const Book& book) {
  const auto corrupt = [](const std::string& tool, const std::string& lot) {
    return make_error(
        Errc::kCorrupt,
        fmt::format("plant book: inconsistent load port records for tool {} and lot {}", tool,
                    lot));
  };
  for (const BookStation& tool : book.stations) {
    const bool is_tool = processes_lots(book, tool) || tool.ports == LoadPorts();
    if (!is_tool) return corrupt(tool.name, "?");
    for (const auto& [number, id] : tool.ports.taken) {
      const auto lot = book.active.find(id);
      const bool is_named = lot != book.active.end() && (lot->second.ports.at == tool.name ||
                                                         lot->second.ports.ahead == tool.name);
      if (!is_named || number == 0 || port_of(tool, id) != number) return corrupt(tool.name, id);
    }
  }
  for (const auto& [id, lot] : book.active) {
    const auto has_port = [&book, &id](const std::string& name) {
      const BookStation* const tool = name.empty() ? nullptr : book.station(name);
      return name.empty() || (tool != nullptr && port_of(*tool, id) != 0);
    };
    if (!has_port(lot.ports.at)) return corrupt(lot.ports.at, id);
    if (!has_port(lot.ports.ahead)) return corrupt(lot.ports.ahead, id);
  }
  return {};
}

std::uint8_t port_of(const BookStation& tool, const std::string& lot) {
  for (const auto& [number, holder] : tool.ports.taken) {
    if (holder == lot) return number;
  }
  return 0;
}

// ---- decisions

Destination choose_destination(const Book& book, const Queues& queues, const Lot& lot) {
  const Places* const stocker = queues.places().stocker(book.next_area(lot));
  if (stocker != nullptr) {
    const bool waits_outside = is_in_long_wait(book, lot) && lot.area == book.next_area(lot);
    if (stocker->is_down || waits_outside) return {};
  }
  const std::size_t room =
      stocker == nullptr ? std::numeric_limits<std::size_t>::max() : stocker->free();
  if (!needs_port(book, lot)) return {room};
  if (const BookStation* const tool = best_tool(book, lot)) return {tool->ports.free(), tool};
  const bool makes_room = !lot.ports.at.empty() && must_free_port(book, lot);
  return {makes_room ? room : 0};
}

bool can_reach(const Book& book, const BookStation& station, const Lot& lot) {
  return lot.ports.at.empty() ? !has_ports(book, station.family) : lot.ports.at == station.name;
}

bool can_receive_more(const Book& book, const BookStation& station) {
  if (!has_ports(book, station.family) || station.ports.next_free() != 0) return true;
  return std::ranges::any_of(station.ports.taken, [&](const auto& port) {
    const Lot& lot = book.active.at(port.second);
    const bool leaves = lot.state == LotState::kAwaitingMove || lot.state == LotState::kMoving;
    return leaves || lot.ports.ahead == station.name;
  });
}

bool is_in_place(const Book& book, const Lot& lot) {
  if (book.model.has_manual_transport) return true;
  if (lot.area != book.next_area(lot)) return false;
  if (lot.ports.at.empty()) return !needs_port(book, lot);
  return does_next_step(book, *book.station(lot.ports.at), lot);
}

// ---- status texts

std::string destination_text(const Book& book, const Lot& lot) {
  if (lot.ports.ahead.empty()) return {};
  const BookStation& tool = *book.station(lot.ports.ahead);
  std::string text = fmt::format("; to load port {} of {}", port_of(tool, lot.id), tool.name);
  if (!lot.ports.lost.empty()) {
    text += fmt::format(", diverted from {}", lot.ports.lost);
  }
  const Order& order = book.orders.at(lot.order);
  if (order.move.is_diverted) text += "; " + order.move.withdrawal;
  const Obstacle* const obstacle = obstacle_at(book, tool.name);
  const bool is_refused =
      obstacle != nullptr && std::ranges::find(obstacle->lots, lot.id) != obstacle->lots.end();
  if (is_refused) text += fmt::format("; {} rejected the carrier: {}", tool.name, obstacle->reason);
  return text;
}

std::string port_text(const Book& book, const Lot& lot) {
  if (lot.ports.at.empty()) return {};
  const BookStation& tool = *book.station(lot.ports.at);
  std::string text = fmt::format("on load port {} of {}", port_of(tool, lot.id), tool.name);
  const bool must_leave =
      lot.state == LotState::kAwaitingMove && is_in_place(book, lot) && !is_in_long_wait(book, lot);
  return must_leave ? fmt::format("{}, which {}", text, tool_obstacle(book, tool)) : text;
}

std::string ports_obstacle(const Book& book, const Lot& lot) {
  if (!needs_port(book, lot) || best_tool(book, lot) != nullptr) return {};
  std::vector<std::string> reasons;
  for (const std::size_t index : book.stations.of_family(book.recipe_of(lot).family)) {
    const BookStation& tool = book.stations[index];
    if (!may_visit(book, tool, lot)) continue;
    std::vector<std::string> lots;
    lots.reserve(tool.ports.taken.size());
    for (const auto& [number, holder] : tool.ports.taken) lots.push_back(holder);
    std::string obstacle = tool_obstacle(book, tool);
    const Obstacle* const cause = obstacle_at(book, tool.name);
    if (cause != nullptr && tool.paused_until_ms > book.now_ms) obstacle += ": " + cause->reason;
    reasons.push_back(
        tool.name + " " +
        (obstacle.empty() ? fmt::format("is occupied by {}", fmt::join(lots, " and ")) : obstacle));
  }
  if (reasons.empty()) return "no qualified tool may run its step";
  return fmt::format("{}", fmt::join(reasons, ", "));
}

// ---- changes

void reserve_ports(Book& book, const Order& move) {
  if (book.families_with_ports.empty()) return;
  const Lot& first = std::as_const(book.active).at(move.lots.front());
  const BookStation* const goal = needs_port(book, first) ? best_tool(book, first) : nullptr;
  if (goal == nullptr) return;
  BookStation& tool = tool_named(book, goal->name);
  for (const std::string& id : move.lots) {
    const std::uint8_t port = tool.ports.next_free();
    COHORT_ASSERT(port != 0, "the destination must have a free load port");
    Lot& lot = book.active.at(id);
    const bool is_leaving_tool = is_in_place(book, lot);
    if (is_leaving_tool) lot.ports.lost = lot.ports.at;
    tool.ports.taken.emplace(port, id);
    lot.ports.ahead = tool.name;
  }
}

void arrive(Book& book, Lot& lot) {
  free_port(book, lot.ports.at, lot.id);
  lot.ports.at = std::exchange(lot.ports.ahead, {});
}

void cancel_port_reservation(Book& book, Lot& lot) {
  free_port(book, lot.ports.ahead, lot.id);
}

void leave_ports(Book& book, Lot& lot) {
  free_port(book, lot.ports.at, lot.id);
  free_port(book, lot.ports.ahead, lot.id);
  lot.ports.lost.clear();
}

void request_move_if_needed(const Book& book, Lot& lot) {
  if (book.families_with_ports.empty()) return;
  LotState& rests = lot.state == LotState::kHeld ? lot.held_in : lot.state;
  if (rests == LotState::kWaiting && !is_in_place(book, lot)) rests = LotState::kAwaitingMove;
}

void divert_carriers(Change& change) {
  Book& book = change.book;
  if (book.families_with_ports.empty()) return;
  change.queues.update(book);
  for (const std::size_t index : change.queues.places().take_tools_to_review(book)) {
    const BookStation& tool = book.stations[index];
    for (const auto& [number, id] : tool.ports.taken) {
      const Lot& lot = std::as_const(book.active).at(id);
      if (lot.order == 0) {
        update_lot_at_port(book, tool, id);
      } else if (lot.ports.ahead == tool.name && !can_work(book, tool, lot) &&
                 best_tool(book, lot) != nullptr) {
        divert_move(book, tool, book.orders.at(lot.order));
      }
    }
  }
}

void free_stocker_places(Change& change) {
  Book& book = change.book;
  if (!book.rules().has(feature::kUsefulWaits) || !change.queues.places().has_places()) return;
  change.queues.update(book);
  while (const auto id =
             change.queues.places().find_lot_to_take_out(book.now_ms + limits::kTransferLead)) {
    Lot& lot = book.active.at(*id);
    (lot.state == LotState::kHeld ? lot.held_in : lot.state) = LotState::kAwaitingMove;
    change.queues.update(book);
  }
}

void update_ports(Book& book) {
  std::set<std::size_t> with = families_with_ports(book);
  if (with.empty() && book.families_with_ports.empty()) return;
  book.families_with_ports = std::move(with);
  for (BookStation& station : book.stations.edit_all()) {
    if (!has_ports(book, station.family)) station.ports.taken.clear();
  }
  for (auto& [id, lot] : book.active) {
    for (std::string* const tool : {&lot.ports.at, &lot.ports.ahead}) {
      const BookStation* const station = tool->empty() ? nullptr : book.station(*tool);
      if (station == nullptr || !has_ports(book, station->family)) tool->clear();
    }
    assign_port_to_job(book, lot);
    request_move_if_needed(book, lot);
  }
}

Result<void> carry_out(Change& change, const SetLoadPorts& set) {
  Book& book = change.book;
  const std::vector<BookStation*> entries = find_stations(book, set.station);
  if (entries.empty())
    return invalid(cause::kStationUnknown, "station '{}' is unknown", set.station);
  if (!processes_lots(book, *entries.front())) {
    return invalid<texts::kNotAProcessTool>(cause::kStationUnsuitable, book, set.station);
  }
  entries.front()->ports.count = set.ports;
  update_ports(book);
  return {};
}

}  // namespace cohort::services::dispatch
