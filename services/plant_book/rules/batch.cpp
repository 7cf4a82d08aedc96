/// Batch forming for stations that take several lots (rules.h).
#include <algorithm>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/dispatching/choice.h"
#include "services/plant_book/rules/admission.h"
#include "services/plant_book/rules/batch_partners.h"
#include "services/plant_book/rules/level4_dispatching.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/state/stockers.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// The lots that a batch is made of; test wafer lots ride along.
bool is_main(const BatchKind& kind, const stations::Product& product) {
  if (product.is_test_wafers) return false;
  return kind.product.empty() || kind.product == product.name;
}

bool runs(const stations::Route& route, const BatchKind& kind) {
  return kind.step <= route.steps.size() && route.steps[kind.step - 1u] == kind.recipe;
}

/// Lots that wait for the same step with the same recipe.
using Alike = std::span<const WaitingLot* const>;

/// The kinds of batches that they can be in. A lot of test wafers rides along with any product that
/// is there, or comes.
std::set<BatchKind> kinds_of(const Book& book, const Queues& queues, Alike lots) {
  const std::uint16_t step = lots.front()->step;
  const std::size_t recipe = lots.front()->recipe;
  if (book.model.recipes[recipe].mixes_products) return std::set{BatchKind{step, recipe, {}}};
  std::set<BatchKind> kinds;
  for (const WaitingLot* const lot : lots) {
    const stations::Product& product = *lot->stream->product;
    if (!product.is_test_wafers) {
      kinds.insert({step, recipe, product.name});
      continue;
    }
    const std::set<BatchKind>& known = queues.kinds(book.model.recipes[recipe].family);
    const auto first = known.lower_bound({step, recipe, {}});
    kinds.insert(first, std::find_if(first, known.end(), [&](const BatchKind& kind) {
                   return kind.step != step || kind.recipe != recipe;
                 }));
  }
  // Test wafers run alone at a step that no other product has.
  if (kinds.empty() && book.rules().has(feature::kBoundedWaits) &&
      !COHORT_MUTANT("test_wafers_need_product")) {
    kinds.insert({step, recipe, {}});
  }
  return kinds;
}

struct Queue {
  std::vector<const WaitingLot*> main;  ///< that could begin now
  const WaitingLot* rider = nullptr;    ///< the test wafer lot that waits longest and may come here
  std::size_t main_expected = 0;
  std::size_t riders_expected = 0;  ///< or waiting for another machine
  bool other_mains = false;         ///< another product's lots wait or come: a rider waits for them
};

void add_waiting(const Book& book, const Queues& queues, const BookStation& station,
                 const BatchKind& kind, const WaitingLot& lot, Queue& queue) {
  const stations::Product& product = *lot.stream->product;
  if (product.is_test_wafers) {
    const std::string* const required = dedicated_tool(*lot.lot, lot.step);
    if (required != nullptr && *required != station.name &&
        book.rules().has(feature::kUsefulWaits)) {
      return;
    }
    if (!may_visit(book, station, lot) || is_zone_blocked(book, queues, lot)) {
      ++queue.riders_expected;
    } else if (queue.rider == nullptr ||
               rank_of(book, station, lot) < rank_of(book, station, *queue.rider)) {
      queue.rider = &lot;
    }
  } else if (!may_visit(book, station, lot)) {
    return;
  } else if (!is_main(kind, product)) {
    queue.other_mains = true;
  } else if (passes_gate(book, queues, lot) && recipe_obstacle(book, *lot.lot).empty()) {
    queue.main.push_back(&lot);
  } else {
    ++queue.main_expected;
  }
}

Queue queue_of(const Book& book, const Queues& queues, const BookStation& station,
               const BatchKind& kind, Alike lots) {
  Queue queue;
  for (const WaitingLot* const lot : lots) {
    if (can_reach(book, station, *lot)) add_waiting(book, queues, station, kind, *lot, queue);
  }
  return queue;
}

void add_expected(const BatchKind& kind, const stations::Product& product, std::size_t lots,
                  Queue& queue) {
  if (lots == 0) return;
  if (product.is_test_wafers) {
    queue.riders_expected += lots;
  } else if (is_main(kind, product)) {
    queue.main_expected += lots;
  } else {
    queue.other_mains = true;
  }
}

OpenBatch open_batch(const BookStation& tool, const BatchKind& kind, const Queue& queue) {
  OpenBatch batch{tool, kind.step, WaitingLot::kNoDeadline, limits::kMaxWait};
  const auto add = [&batch](const WaitingLot* lot) {
    batch.until_ms = std::min(batch.until_ms, lot->wait_limit_ms);
    if (lot->priority != Priority::kNormal) batch.max_wait_ms = limits::kMaxHotLotWait;
  };
  std::ranges::for_each(queue.main, add);
  if (queue.rider != nullptr) add(queue.rider);
  return batch;
}

/// Adds the lots that will reach the step without operator action. May stop counting a product's
/// lots at `max_count`.
void add_all_expected(const Book& book, const Queues& queues, const BookStation& tool,
                      const BatchKind& kind, std::size_t max_count, Queue& queue) {
  const bool is_selective = book.rules().has(feature::kUsefulWaits);
  const OpenBatch batch = open_batch(tool, kind, queue);
  for (const auto& [key, stream] : queues.streams()) {
    if (!runs(*stream.route, kind)) continue;
    const std::size_t lots = is_selective ? count_partners(stream, batch, max_count)
                                          : level4::count_partners(stream, kind.step);
    add_expected(kind, *stream.product, lots, queue);
  }
  for (std::size_t at = 0; at < queues.planned().size(); ++at) {
    const stations::Product& product = book.model.products[at];
    const stations::Route& route = book.model.route_of(product);
    if (!runs(route, kind) || (is_selective && !expects_planned_lots(book, route, batch))) continue;
    add_expected(kind, product, queues.planned()[at], queue);
  }
}

/// A super-hot lot does not wait for partners while a station is free for it; in the first release
/// it does.
bool waits_for_nobody(const Book& book, const WaitingLot& lot) {
  return book.rules().has(feature::kSuperHotBatches) && lot.priority == Priority::kSuperHot;
}

struct Candidate {
  BatchKind kind;
  Queue queue;
  std::vector<WaitingLot> lots = {};  ///< The main lots and the rider.
};

Candidate candidate_of(const Book& book, const Queues& queues, const BookStation& station,
                       const BatchKind& kind, Alike lots) {
  Candidate candidate{kind, queue_of(book, queues, station, kind, lots)};
  for (const WaitingLot* const lot : candidate.queue.main) candidate.lots.push_back(*lot);
  if (candidate.queue.rider != nullptr) candidate.lots.push_back(*candidate.queue.rider);
  return candidate;
}

/// A tool of the book as a simulation::BatchTool. Sizes are in lots.
struct BatchView : LotRanking {
  const Queues& queues;

  simulation::BatchSize batch_size(const Candidate& batch) const {
    const stations::Recipe& recipe = book.model.recipes[batch.kind.recipe];
    return {batch.lots.size(), min_batch_size(book, recipe), max_batch_size(book, recipe)};
  }
  bool is_partial(const Candidate& batch) const {
    return batch.lots.size() < batch_size(batch).min;
  }
  static std::size_t size_of(const WaitingLot& /*lot*/) { return 1; }
  bool may_run_partial(const Candidate& batch) const;
  static bool holds_back(const Candidate& /*batch*/) { return false; }
  auto batch_rank(const Candidate& batch, const WaitingLot& best) const {
    return std::tuple(!waits_for_nobody(book, best), is_partial(batch), rank(best));
  }
};

bool BatchView::may_run_partial(const Candidate& batch) const {
  const bool hurries = std::ranges::any_of(batch.lots, [this](const WaitingLot& lot) {
    if (book.now_ms >= lot.wait_limit_ms && !COHORT_MUTANT("batch_waits_forever")) return true;
    return lot.deadline_ms != WaitingLot::kNoDeadline || waits_for_nobody(book, lot);
  });
  if (hurries || !can_receive_more(book, station)) return true;
  const std::string& area = simulation::find_best(batch.lots, *this)->lot->area;
  const Places* const stocker = queues.places().stocker(area);
  if (stocker != nullptr && stocker->is_closed()) return true;
  Queue queue = batch.queue;
  add_all_expected(book, queues, station, batch.kind, 1, queue);
  const bool rider_waits = queue.main.empty() && queue.other_mains;
  return !rider_waits && queue.main_expected == 0 &&
         (queue.rider != nullptr || queue.riders_expected == 0);
}

std::string product_of(const std::vector<WaitingLot>& lots) {
  std::string product;
  for (const WaitingLot& lot : lots) {
    const stations::Product& own = *lot.stream->product;
    if (own.is_test_wafers) continue;
    if (!product.empty() && product != own.name) return std::string(stations::kMixedProduct);
    product = own.name;
  }
  return product.empty() ? lots.front().lot->product : product;
}

Order job_of(const BatchView& tool, Candidate batch) {
  Order job;
  job.step = batch.kind.step;
  job.recipe = tool.book.model.recipes[batch.kind.recipe].name;
  job.short_batch = tool.is_partial(batch);
  std::vector<WaitingLot> taken;
  simulation::fill_batch(batch, tool, [&](const WaitingLot* lot) {
    taken.push_back(*lot);
    job.lots.push_back(lot->lot->id);
    batch.lots.erase(batch.lots.begin() + (lot - batch.lots.data()));
  });
  job.product = product_of(taken);
  return job;
}

/// By step and recipe.
std::vector<const WaitingLot*> sorted(const Queues::Lots& waiting) {
  std::vector<const WaitingLot*> lots;
  for (const WaitingLot& lot : waiting) lots.push_back(&lot);
  std::ranges::sort(lots, {},
                    [](const WaitingLot* lot) { return std::pair(lot->step, lot->recipe); });
  return lots;
}

bool are_alike(const WaitingLot* left, const WaitingLot* right) {
  return left->step == right->step && left->recipe == right->recipe;
}

}  // namespace

std::optional<Order> choose_batch(const Book& book, const Queues& queues,
                                  const BookStation& station) {
  const std::vector<const WaitingLot*> waiting = sorted(queues.waiting(station.family));
  std::vector<Candidate> candidates;
  for (auto first = waiting.begin(); first != waiting.end();) {
    const auto end = std::find_if(first, waiting.end(),
                                  [&](const WaitingLot* lot) { return !are_alike(*first, lot); });
    const Alike lots(std::exchange(first, end), end);
    if (decision_on(book, book.model.recipes[lots.front()->recipe]) != nullptr) continue;
    for (const BatchKind& kind : kinds_of(book, queues, lots)) {
      candidates.push_back(candidate_of(book, queues, station, kind, lots));
    }
  }
  const BatchView tool{{book, station}, queues};
  Candidate* const best = simulation::choose_batch(candidates, tool);
  return best == nullptr ? std::nullopt : std::optional(job_of(tool, std::move(*best)));
}

std::size_t max_batch_size(const Book& book, const stations::Recipe& recipe) {
  const bool has_own = recipe.max_batch_lots != 0 && !COHORT_MUTANT("max_batch_ignored");
  return has_own ? recipe.max_batch_lots : book.model.families[recipe.family].lots_most;
}

std::size_t min_batch_size(const Book& book, const stations::Recipe& recipe) {
  return recipe.min_batch_lots != 0 ? recipe.min_batch_lots : max_batch_size(book, recipe);
}

BatchOutlook batch_outlook(const Book& book, const Queues& queues, const BookStation& station,
                           const Lot& lot) {
  const stations::Product& product = book.product_of(lot);
  BatchKind kind{lot.step, book.route_of(lot).steps[lot.step - 1u], {}};
  if (!book.recipe_of(lot).mixes_products && !product.is_test_wafers) kind.product = product.name;
  std::vector<const WaitingLot*> alike;
  for (const WaitingLot& other : queues.waiting(station.family)) {
    if (other.step == kind.step && other.recipe == kind.recipe) alike.push_back(&other);
  }
  Queue queue = queue_of(book, queues, station, kind, alike);
  add_all_expected(book, queues, station, kind, limits::kLotsActive, queue);
  const std::size_t rider = queue.rider == nullptr ? 0 : 1;
  return {queue.main.size() + rider,
          queue.main_expected + (rider == 0 ? queue.riders_expected : 0)};
}

}  // namespace cohort::services::dispatch
