#include "services/plant_book/queues/planned_clock.h"

#include <algorithm>

#include "platform/base/feature_table.h"

namespace cohort::services::dispatch {
namespace {

constexpr PlantTime kPlantDay = 24 * stations::kPlantHour;

PlantTime work_of(const stations::PlantModel& model, const stations::Recipe& recipe) {
  const stations::Family& family = model.families[recipe.family];
  return family.load_ms + recipe.process_ms + family.unload_ms;
}

/// Derives initial queue-time estimates from each family's mean process time. As in the simulator,
/// the process time is averaged over all product steps. Without
/// feature::kFullPlannedClock, it is averaged over the recipes instead.
std::vector<LearnedWait> initial_waits(const Book& book) {
  const stations::PlantModel& model = book.model;
  std::vector<PlantTime> work(model.families.size());
  std::vector<PlantTime> steps(model.families.size());
  const auto add = [&](const stations::Recipe& recipe) {
    work[recipe.family] += work_of(model, recipe);
    ++steps[recipe.family];
  };
  if (!book.rules().has(feature::kFullPlannedClock)) {
    std::ranges::for_each(model.recipes, add);
  } else {
    for (const stations::Product& product : model.products) {
      for (const std::size_t recipe : model.route_of(product).steps) add(model.recipes[recipe]);
    }
  }
  std::vector<LearnedWait> waits;
  waits.reserve(work.size());
  for (std::size_t at = 0; at < work.size(); ++at) {
    waits.push_back(LearnedWait::assumed(work[at] / std::max<PlantTime>(1, steps[at])));
  }
  return waits;
}

std::vector<PlantTime> means_of(const std::vector<LearnedWait>& waits) {
  std::vector<PlantTime> means;
  means.reserve(waits.size());
  for (const LearnedWait& wait : waits) means.push_back(wait.mean_ms());
  return means;
}

}  // namespace

bool learns_waits(const Book& book) {
  return book.policy == Policy::kPlannedClock && book.rules().has(feature::kPlannedClock);
}

void decay_waits(Book& book) {
  if (!learns_waits(book)) {
    book.waits = {};
    return;
  }
  FamilyWaits& waits = book.waits;
  if (waits.of_families.size() != book.model.families.size()) {
    waits = {.of_families = initial_waits(book), .faded_ms = book.now_ms, .usual_ms = {}};
  }
  bool is_new_day = waits.usual_ms.empty();
  for (; waits.faded_ms + kPlantDay <= book.now_ms; waits.faded_ms += kPlantDay) {
    for (LearnedWait& wait : waits.of_families) wait.fade();
    is_new_day = true;
  }
  if (is_new_day && book.rules().has(feature::kFullPlannedClock))
    waits.usual_ms = means_of(waits.of_families);
}

void learn_wait(Book& book, const Lot& lot) {
  if (!learns_waits(book) || lot.priority != Priority::kNormal) return;
  const std::size_t family = book.recipe_of(lot).family;
  book.waits.of_families[family].learn(book.now_ms - lot.since_ms);
}

std::vector<PlantTime> mean_waits(const Book& book) {
  return book.rules().has(feature::kFullPlannedClock) ? book.waits.usual_ms
                                                      : means_of(book.waits.of_families);
}

std::vector<PlantTime> timetable_of(const Book& book, const stations::Route& route) {
  const std::vector<PlantTime> waits = mean_waits(book);
  std::vector<PlantTime> arrivals = {0, 0};
  for (std::uint16_t step = 1; step < stations::step_out(route); ++step) {
    const PlantTime waited = waits.empty() ? 0 : waits[book.model.recipe_at(route, step).family];
    arrivals.push_back(arrivals.back() + book.model.work_at(route, step) +
                       route.mean_per_lot(step, waited));
  }
  return arrivals;
}

PlantTime planned_arrival(const Book& book, const Lot& lot) {
  return lot.released_ms + timetable_of(book, book.route_of(lot))[lot.step];
}

}  // namespace cohort::services::dispatch
