#include "services/plant_book/rules/engineering.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "services/plant_book/rules/eligibility.h"

namespace cohort::services::dispatch {
namespace {

bool accepts_engineering_runs(const Book& book, const BookStation& tool) {
  return is_in_engineering(book, tool) && tool.condition == Condition::kUp &&
         tool.pm.due_plan.empty();
}

}  // namespace

bool is_in_engineering(const Book& book, const BookStation& tool) {
  return tool.decided == EquipmentState::kEngineering && book.rules().has(feature::kUsefulWaits) &&
         !stations::moves_carriers(book.family_of(tool).kind);
}

bool is_free_for_engineering(const Book& book, const BookStation& tool) {
  return accepts_engineering_runs(book, tool) && tool.order == 0 &&
         tool.paused_until_ms <= book.now_ms;
}

bool is_engineering_run(const Book& book, const BookStation& tool, const Lot& lot,
                        std::uint16_t step) {
  if (!accepts_engineering_runs(book, tool) || !book.product_of(lot).is_test_wafers) return false;
  const std::string* const required = dedicated_tool(lot, step);
  return required != nullptr && *required == tool.name;
}

bool has_engineering_job(const Book& book, const BookStation& tool) {
  if (tool.order == 0 || !is_in_engineering(book, tool)) return false;
  return std::ranges::all_of(book.orders.at(tool.order).lots, [&book](const std::string& id) {
    return book.product_of(book.active.at(id)).is_test_wafers;
  });
}

}  // namespace cohort::services::dispatch
