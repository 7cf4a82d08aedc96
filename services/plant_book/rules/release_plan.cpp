#include "services/plant_book/rules/release_plan.h"

#include <algorithm>

#include "platform/base/rng.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {

std::string lot_name(std::string_view product, std::uint32_t number) {
  return fmt::format("{}-{:03}", product, number);
}

std::vector<PlannedStart> week_plan(const stations::PlantModel& model, PlantTime start_ms,
                                    std::uint64_t seed) {
  const std::int64_t lots = model.weekly_lots();
  if (lots == 0) return {};
  const PlantTime distance = stations::kPlantWeek / lots;
  const auto share = [&model](std::size_t product) {
    return std::int64_t{model.products[product].weekly_lots};
  };
  Rng random(seed);
  std::vector<std::int64_t> given(model.products.size());
  std::vector<PlannedStart> plan;
  for (std::int64_t slot = 0; slot < lots; ++slot) {
    // The j-th of n lots of a product is due in the middle of the week's j-th n-th part: the slot
    // goes to the product whose next lot is due first.
    std::size_t chosen = 0;
    for (std::size_t product = 1; product < model.products.size(); ++product) {
      const bool sooner =
          (2 * given[product] + 1) * share(chosen) < (2 * given[chosen] + 1) * share(product);
      if (sooner) chosen = product;
    }
    ++given[chosen];
    PlantTime at_ms = start_ms + slot * distance;
    if (seed != 0)
      at_ms += static_cast<PlantTime>(random.below(static_cast<std::uint64_t>(distance)));
    plan.push_back({at_ms, model.products[chosen].name});
  }
  return plan;
}

Result<void> carry_out(Change& change, const ReleasePlan& plan) {
  Book& book = change.book;
  if (plan.plan != "week")
    return invalid<texts::kUnknownPlan>(cause::kInvalidArgument, book, plan.plan);
  if (plan.from_ms > book.now_ms + limits::kPlanAhead) {
    return limit_exceeded<texts::kPlanTooLate>(cause::kLimitExceeded, book);
  }
  auto starts = week_plan(book.model, std::max(book.now_ms, plan.from_ms), plan.seed);
  if (plan.lots_most != 0 && plan.lots_most < starts.size()) starts.resize(plan.lots_most);
  if (auto room = check_capacity(book, starts.size()); !room) return room;
  for (const PlannedStart& start : starts) {
    const auto place = std::ranges::upper_bound(book.plan, start.at_ms, {}, &PlannedLot::at_ms);
    book.plan.insert(place, {start.at_ms, next_name(book, start.product), start.product});
    change.queues.on_plan_changed(book, start.product, true);
  }
  change.applied.planned = static_cast<std::uint32_t>(starts.size());
  return {};
}

void release_due(Change& change) {
  std::deque<PlannedLot>& plan = change.book.plan;
  while (!plan.empty() && plan.front().at_ms <= change.book.now_ms) {
    const PlannedLot due = std::move(plan.front());
    plan.pop_front();
    change.queues.on_plan_changed(change.book, due.product, false);
    release_lot(change, due.lot, due.product, due.at_ms);
  }
}

}  // namespace cohort::services::dispatch
