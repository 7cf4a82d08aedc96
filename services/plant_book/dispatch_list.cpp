#include "services/plant_book/dispatch_list.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <span>
#include <string_view>
#include <utility>

#include "services/plant_book/rules/admission.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/track_in_checks.h"

namespace cohort::services::dispatch {
namespace {

/// Only the tool that has a carrier on its load port can run that lot.
bool is_eligible_tool(const Book& book, const BookStation& tool, const WaitingLot& lot) {
  const std::string& port_owner = lot.lot->ports.at;
  return (port_owner.empty() || port_owner == tool.name) && may_visit(book, tool, lot);
}

/// Returns the name of the tool that a load port or a dedication ties the lot to, or null.
const std::string* tied_tool(const WaitingLot& lot) {
  return lot.lot->ports.at.empty() ? dedicated_tool(*lot.lot, lot.step) : &lot.lot->ports.at;
}

/// Returns a copy of the tool as it will be when its jobs are complete.
BookStation after_current_jobs(const Book& book, BookStation tool) {
  if (tool.order == 0) return tool;
  const Order& last = book.orders.at(tool.next_order != 0 ? tool.next_order : tool.order);
  tool.tooling.recipe = last.recipe;
  tool.tooling.product = last.product;
  tool.order = 0;
  tool.next_order = 0;
  return tool;
}

/// Builds the dispatch lists of one family. Most tools rank the lots alike, so the order is kept
/// from one tool to the next.
class FamilyLists {
 public:
  FamilyLists(const Book& book, const Queues& queues, std::size_t family)
      : book_(book), queues_(queues) {
    entries_.reserve(queues.waiting(family).size());
    for (const WaitingLot& lot : queues.waiting(family)) {
      // The queue-time gate only warns a person who tracks a lot in.
      const bool is_gated = !passes_gate(book, queues, lot) && !needs_track_in(book, *lot.lot);
      entries_.push_back({{is_gated || !recipe_obstacle(book, *lot.lot).empty(), Rank()}, &lot});
    }
  }

  std::vector<const WaitingLot*> list_of(const BookStation& station) {
    if (entries_.empty()) return {};
    const BookStation tool = after_current_jobs(book_, station);
    for (Entry& entry : entries_) entry.key.second = rank_of(book_, tool, *entry.lot);
    if (!std::ranges::is_sorted(entries_, {}, &Entry::key))
      std::ranges::sort(entries_, {}, &Entry::key);
    const std::optional<Order> job =
        needs_track_in(book_, tool) ? std::nullopt : choose_job(book_, queues_, tool);
    std::vector<const WaitingLot*> lots;
    lots.reserve(entries_.size());
    std::ptrdiff_t chosen = 0;
    for (const Entry& entry : entries_) {
      if (!is_eligible_tool(book_, tool, *entry.lot)) continue;
      const bool is_chosen = job && std::ranges::count(job->lots, entry.lot->lot->id) > 0;
      lots.insert(is_chosen ? lots.begin() + chosen++ : lots.end(), entry.lot);
    }
    return lots;
  }

 private:
  struct Entry {
    std::pair<bool, Rank> key;  ///< The flag is true if no tool may start the lot yet.
    const WaitingLot* lot = nullptr;
  };

  const Book& book_;
  const Queues& queues_;
  std::vector<Entry> entries_;
};

/// Returns the words for why an idle tool has not started the lot.
std::string_view idle_tool_status(const Book& book, const Queues& queues, const BookStation& tool,
                                  const WaitingLot& lot) {
  const stations::Recipe& recipe = book.model.recipes[lot.recipe];
  if (tool.paused_until_ms > book.now_ms) return "unable to start";
  if (!supplies_for(book, tool, recipe, lot.lot->wafers.size())) return "missing materials";
  if (needs_track_in(book, tool)) return "ready for track-in";
  if (!may_enter(book, queues, lot)) return "held back by a queue-time limit";
  if (is_held_by_min_run(book, tool, *lot.lot)) return "in a minimum run";
  return min_batch_size(book, recipe) > 1 ? "waiting for a batch" : "idle";
}

std::string_view tool_status(const Book& book, const Queues& queues, const BookStation& tool,
                             const WaitingLot& lot) {
  const EquipmentState state = tool.log.state;
  if (state == EquipmentState::kUnscheduledDown) return "down";
  if (state == EquipmentState::kScheduledDown) return "in PM";
  if (state == EquipmentState::kNonScheduled) return "not scheduled";
  if (state == EquipmentState::kEngineering && !is_engineering_run(book, tool, *lot.lot, lot.step))
    return "in engineering";
  return tool.order != 0 ? "busy" : idle_tool_status(book, queues, tool, lot);
}

/// Returns what keeps the lot from every tool, or an empty string.
std::string_view status_at_all_tools(const Book& book, const Queues& queues,
                                     const WaitingLot& lot) {
  if (book.recovery.is_paused) return "dispatching is paused";
  if (!recipe_obstacle(book, *lot.lot).empty()) return "a recipe is not released";
  if (queues.places().is_cut_off(book.model.recipes[lot.recipe].family))
    return "the stocker is down";
  if (is_zone_blocked(book, queues, lot) && !needs_track_in(book, *lot.lot))
    return "a step within its next queue-time limit is blocked";
  return {};
}

struct ToolsWithStatus {
  std::string_view status;
  std::vector<std::string_view> names;
};

/// Formats a text such as "ETC1 and ETC2 are busy, ETC3 is down".
std::string name_tools(const std::vector<ToolsWithStatus>& groups) {
  std::vector<std::string> parts;
  parts.reserve(groups.size());
  for (const auto& [status, names] : groups) {
    parts.push_back(names.size() == 1 ? fmt::format("{} is {}", names.front(), status)
                                      : fmt::format("{} and {} are {}",
                                                    fmt::join(names.begin(), names.end() - 1, ", "),
                                                    names.back(), status));
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string tool_names_suffix(std::span<const std::string_view> names) {
  constexpr std::size_t kMaxNames = 20;
  if (names.size() <= kMaxNames) return fmt::format(" ({})", fmt::join(names, ", "));
  return fmt::format(" ({} and {} more)", fmt::join(names.first(kMaxNames), ", "),
                     names.size() - kMaxNames);
}

/// Formats a text such as "8 qualified tools, 6 busy, 2 down".
std::string count_tools_by_status(std::vector<ToolsWithStatus> groups, std::size_t total,
                                  bool with_names) {
  std::ranges::sort(groups, {}, [](const ToolsWithStatus& group) {
    return std::pair(-std::ssize(group.names), group.status);
  });
  std::string text = fmt::format("{} qualified tools", total);
  for (const auto& [status, names] : groups) {
    text += groups.size() == 1 ? fmt::format(", all {}", status)
                               : fmt::format(", {} {}", names.size(), status);
    if (with_names) text += tool_names_suffix(names);
  }
  return text;
}

std::string format_queue_status(const Book& book, const Queues& queues, const WaitingLot& lot,
                                bool with_names) {
  if (const std::string_view status = status_at_all_tools(book, queues, lot); !status.empty()) {
    return std::string(status);
  }
  const std::vector<const BookStation*> tools = eligible_tools(book, lot);
  if (tools.empty()) {
    const std::string* const tied = tied_tool(lot);
    return tied == nullptr ? "no qualified tool" : *tied + " is required, but may not run the lot";
  }
  std::vector<ToolsWithStatus> groups;
  for (const BookStation* const tool : tools) {
    const std::string_view status = tool_status(book, queues, *tool, lot);
    auto group = std::ranges::find(groups, status, &ToolsWithStatus::status);
    if (group == groups.end()) group = groups.insert(group, {status, {}});
    group->names.emplace_back(tool->name);
  }
  return tools.size() <= kMaxDescribedTools
             ? name_tools(groups)
             : count_tools_by_status(std::move(groups), tools.size(), with_names);
}

}  // namespace

const WaitingLot* find_queued(const Book& book, const Queues& queues, const Lot& lot) {
  if (lot.state != LotState::kWaiting || book.is_done(lot)) return nullptr;
  const Queues::Lots& lots = queues.waiting(book.recipe_of(lot).family);
  const auto found = std::ranges::find(lots, lot.serial, &WaitingLot::serial);
  return found == lots.end() ? nullptr : &*found;
}

PlantTime wait_start_ms(const Book& book, const Lot& lot) {
  const bool is_idle = lot.state == LotState::kWaiting || lot.state == LotState::kHeld;
  const bool counts_from_track_out =
      book.model.has_manual_transport && is_idle && !lot.groups.empty();
  return counts_from_track_out ? lot.groups.front().past.idle_since_ms : lot.since_ms;
}

std::vector<const BookStation*> eligible_tools(const Book& book, const WaitingLot& lot) {
  std::vector<const BookStation*> tools;
  for (const std::size_t index : book.stations.of_family(book.model.recipes[lot.recipe].family)) {
    if (is_eligible_tool(book, book.stations[index], lot)) tools.push_back(&book.stations[index]);
  }
  return tools;
}

void count_tool_queues(const Book& book, const Queues& queues, std::size_t family,
                       std::vector<std::size_t>& lengths) {
  const auto tools = book.stations.of_family(family);
  const Queues::Lots& lots = queues.waiting(family);
  for (const std::size_t index : tools) lengths[index] = 0;
  if (lots.empty()) return;
  const bool has_overrides = std::ranges::any_of(
      tools, [&book](std::size_t index) { return !book.stations[index].qualifications.empty(); });
  std::size_t unrestricted = 0;
  std::map<std::size_t, std::size_t> by_recipe;  // Lots that only qualification restricts.
  for (const WaitingLot& lot : lots) {
    const std::string* const tied = tied_tool(lot);
    if (tied != nullptr || lot.stream->product->is_test_wafers || lot.lot->route != 0) {
      for (const std::size_t index : tied != nullptr ? book.stations.named(*tied) : tools) {
        const BookStation& tool = book.stations[index];
        if (tool.family == family && is_eligible_tool(book, tool, lot)) ++lengths[index];
      }
    } else if (has_overrides || !book.model.recipes[lot.recipe].qualified_tools.empty()) {
      ++by_recipe[lot.recipe];
    } else {
      ++unrestricted;
    }
  }
  for (const std::size_t index : tools) {
    lengths[index] += unrestricted;
    for (const auto& [recipe, count] : by_recipe) {
      if (is_qualified(book.stations[index], book.model.recipes[recipe])) lengths[index] += count;
    }
  }
}

std::vector<const WaitingLot*> dispatch_list(const Book& book, const Queues& queues,
                                             const BookStation& tool) {
  return FamilyLists(book, queues, tool.family).list_of(tool);
}

std::vector<std::size_t> queue_positions(const Book& book, const Queues& queues, std::size_t family,
                                         const DispatchListVisitor& visit) {
  const Queues::Lots& lots = queues.waiting(family);
  // Each element is a pair of "the tool is out of service" and the position at that tool.
  std::vector<std::pair<bool, std::size_t>> best(lots.size(), {true, 0});
  FamilyLists lists(book, queues, family);
  for (const std::size_t index : book.stations.of_family(family)) {
    const BookStation& tool = book.stations[index];
    std::pair<bool, std::size_t> place{!tool.is_in_service(), 0};
    const std::vector<const WaitingLot*> list = lists.list_of(tool);
    if (visit) visit(tool, list);
    for (const WaitingLot* const lot : list) {
      ++place.second;
      auto& known = best[static_cast<std::size_t>(lot - lots.data())];
      if (known.second == 0 || place < known) known = place;
    }
  }
  std::vector<std::size_t> positions;
  positions.reserve(best.size());
  for (const auto& place : best) positions.push_back(place.second);
  return positions;
}

std::size_t queue_position(const Book& book, const Queues& queues, const WaitingLot& lot) {
  const std::size_t family = book.model.recipes[lot.recipe].family;
  const auto index = static_cast<std::size_t>(&lot - queues.waiting(family).data());
  return queue_positions(book, queues, family)[index];
}

std::string queue_status(const Book& book, const Queues& queues, const WaitingLot& lot) {
  return format_queue_status(book, queues, lot, false);
}

std::string queue_status_with_names(const Book& book, const Queues& queues, const WaitingLot& lot) {
  return format_queue_status(book, queues, lot, true);
}

}  // namespace cohort::services::dispatch
