#include "services/running/scheduling/queries/family_answers.h"

#include <algorithm>
#include <map>
#include <utility>

#include "platform/base/feature_table.h"
#include "services/plant_book/dispatch_list.h"
#include "services/plant_book/report.h"

namespace cohort::services::scheduling {
namespace {

using dispatch::Book;

void add_family_tools(const Book& book, std::size_t family, dispatch::UtilizationMeter& utilization,
                      FamilyRow& row) {
  std::uint64_t moves = 0;
  for (const std::size_t index : book.stations.of_family(family)) {
    const dispatch::BookStation& tool = book.stations[index];
    ++row.tools;
    if (tool.is_up() && tool.level == dispatch::VehicleLevel::kUtilized) ++row.tools_up;
    for (const std::uint64_t order : {tool.order, tool.next_order}) {
      if (order != 0) row.in_process += std::ssize(book.orders.at(order).lots);
    }
    moves += tool.moves;
    row.utilization += utilization.of(tool);
  }
  if (row.tools > 0) row.utilization /= static_cast<double>(row.tools);
  const stations::EquipmentKind kind = book.model.families[family].kind;
  const bool runs_steps =
      !stations::moves_carriers(kind) && kind != stations::EquipmentKind::kStocker;
  if (runs_steps && book.rules().has(feature::kCompleteHistory)) {
    row.moves = static_cast<std::int64_t>(moves);
  }
}

/// Counts the queued lots and finds the longest wait. The lowest name wins a tie, because the
/// order of a queue differs between members.
void add_family_waits(const Book& book, const dispatch::Queues::Lots& lots, FamilyRow& row) {
  row.queued += std::ssize(lots);
  for (const dispatch::WaitingLot& each : lots) {
    const std::int64_t wait_ms =
        std::max<std::int64_t>(0, book.now_ms - dispatch::wait_start_ms(book, *each.lot));
    const std::int64_t longest_ms = row.longest_wait_ms.value_or(-1);
    if (wait_ms > longest_ms || (wait_ms == longest_ms && each.lot->id < row.longest_wait_lot)) {
      row.longest_wait_ms = wait_ms;
      row.longest_wait_lot = each.lot->id;
    }
  }
}

void add_queue_groups(const Book& book, const dispatch::Queues& queues, std::size_t family,
                      Families& answer) {
  const dispatch::Queues::Lots& lots = queues.waiting(family);
  const auto add_head = [&answer](const dispatch::BookStation& tool,
                                  const std::vector<const dispatch::WaitingLot*>& list) {
    if (list.empty()) return;
    QueueHead head{tool.name, std::vector<std::string>(std::min(list.size(), QueueHead::kMaxLots))};
    for (std::size_t index = 0; index < head.lots.size(); ++index)
      head.lots[index] = list[index]->lot->id;
    answer.heads.push_back(std::move(head));
  };
  const std::vector<std::size_t> positions =
      dispatch::queue_positions(book, queues, family, add_head);
  std::map<std::string, std::vector<QueueGroup::Lot>> by_status;
  for (std::size_t index = 0; index < lots.size(); ++index) {
    const dispatch::WaitingLot& each = lots[index];
    by_status[dispatch::queue_status(book, queues, each)].push_back(
        {each.lot->id, each.step, static_cast<std::int64_t>(positions[index])});
  }
  for (auto& [status, members] : by_status) {
    std::ranges::sort(members, {}, &QueueGroup::Lot::lot);
    answer.queues.push_back({status, std::move(members)});
  }
}

}  // namespace

Families describe_families(const dispatch::PlantBook& plant, const Families::Question& question) {
  const Book& book = plant.book();
  const dispatch::Queues& queues = plant.queues();
  std::vector<FamilyRow> rows(book.model.families.size());
  for (const auto& [name, lot] : book.active) {
    if (book.is_done(lot)) continue;
    FamilyRow& row = rows[book.recipe_of(lot).family];
    ++row.wip;
    if (lot.state == dispatch::LotState::kHeld) ++row.held;
  }
  const dispatch::PlantReport totals = dispatch::totals_of(plant);
  dispatch::UtilizationMeter utilization(book, totals);
  Families answer;
  for (std::size_t number = 0; number < rows.size(); ++number) {
    const stations::Family& family = book.model.families[number];
    FamilyRow& row = rows[number];
    const bool is_fleet = stations::moves_carriers(family.kind);
    if (!is_fleet) row.area = book.model.layout.areas[family.area];
    const bool is_in_area =
        is_fleet ? book.model.layout.has(question.area) : question.area == row.area;
    if (!question.area.empty() && !is_in_area) continue;
    row.family = family.name;
    row.kind = stations::to_string(family.kind);
    add_family_tools(book, number, utilization, row);
    add_family_waits(book, queues.waiting(number), row);
    if (is_fleet) {
      for (const auto& entry : queues.awaiting_move()) add_family_waits(book, *entry.second, row);
    }
    if (question.with_queues) add_queue_groups(book, queues, number, answer);
    answer.families.push_back(std::move(row));
  }
  return answer;
}

std::optional<QueueStatus> describe_queue_status(const dispatch::PlantBook& plant,
                                                 const dispatch::Lot& lot) {
  const Book& book = plant.book();
  const dispatch::WaitingLot* const queued = dispatch::find_queued(book, plant.queues(), lot);
  if (queued == nullptr) return std::nullopt;
  QueueStatus place;
  place.position =
      static_cast<std::int64_t>(dispatch::queue_position(book, plant.queues(), *queued));
  for (const dispatch::BookStation* const tool : dispatch::eligible_tools(book, *queued)) {
    place.tools.push_back(tool->name);
  }
  place.status = dispatch::queue_status(book, plant.queues(), *queued);
  return place;
}

}  // namespace cohort::services::scheduling
