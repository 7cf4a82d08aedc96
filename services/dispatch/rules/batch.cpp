/// Batch forming for stations that take several lots (rules.h).
#include <algorithm>
#include <numeric>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "platform/base/instrument.h"
#include "services/dispatch/book/stockers.h"
#include "services/dispatch/rules/load_ports.h"
#include "services/dispatch/rules/queue_time.h"
#include "services/dispatch/rules/recipe_states.h"
#include "services/dispatch/rules/rules.h"

namespace cohort::services::dispatch {
namespace {

std::size_t full_size(const Book& book, const BookStation& station) {
  return book.family_of(station).lots_most;
}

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
  if (kinds.empty() && book.level >= kLevelOfBoundedWaits &&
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
    if (!may_visit(book, station, lot)) {
      ++queue.riders_expected;
    } else if (queue.rider == nullptr ||
               rank_of(book, station, lot) < rank_of(book, station, *queue.rider)) {
      queue.rider = &lot;
    }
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

/// Those that will come to the step by themselves.
void add_all_expected(const Book& book, const Queues& queues, const BatchKind& kind, Queue& queue) {
  for (const auto& [key, stream] : queues.streams()) {
    if (!runs(*stream.route, kind)) continue;
    const auto end = stream.at.begin() + kind.step;
    const std::size_t before = std::accumulate(stream.at.begin(), end, std::size_t{0});
    add_expected(kind, *stream.product, before + stream.en_route[kind.step], queue);
  }
  for (std::size_t at = 0; at < queues.planned().size(); ++at) {
    const stations::Product& product = book.model.products[at];
    if (!runs(book.model.route_of(product), kind)) continue;
    add_expected(kind, product, queues.planned()[at], queue);
  }
}

/// A super-hot lot does not wait for partners while a station is free for it; in the first release
/// it does.
bool waits_for_nobody(const Book& book, const WaitingLot& lot) {
  return book.level > kFirstLevel && lot.priority == Priority::kSuperHot;
}

struct Candidate {
  BatchKind kind;
  std::vector<RankedLot> lots;  ///< in their order
  bool is_full = false;
};

/// Whether the lots of a batch that is not full wait for others.
bool waits_for_partners(const Book& book, const Queues& queues, const BookStation& station,
                        const Candidate& candidate, Queue& queue) {
  const bool hurries = std::ranges::any_of(candidate.lots, [&book](const RankedLot& each) {
    if (book.now_ms >= each.lot->wait_limit_ms && !COHORT_MUTANT("batch_waits_forever"))
      return true;
    return each.lot->deadline_ms != WaitingLot::kNoDeadline || waits_for_nobody(book, *each.lot);
  });
  if (hurries || !can_receive_more(book, station)) return false;
  const Places* const stocker = queues.places().stocker(candidate.lots.front().lot->lot->area);
  if (stocker != nullptr && stocker->is_closed()) return false;
  add_all_expected(book, queues, candidate.kind, queue);
  const bool rider_waits = queue.main.empty() && queue.other_mains;
  return rider_waits || queue.main_expected > 0 ||
         (queue.rider == nullptr && queue.riders_expected > 0);
}

std::optional<Candidate> candidate_of(const Book& book, const Queues& queues,
                                      const BookStation& station, const BatchKind& kind,
                                      Alike lots) {
  Queue queue = queue_of(book, queues, station, kind, lots);
  Candidate candidate{.kind = kind, .lots = {}, .is_full = false};
  const auto take = [&](const WaitingLot* lot) {
    candidate.lots.push_back({rank_of(book, station, *lot), lot});
  };
  std::ranges::for_each(queue.main, take);
  if (queue.rider != nullptr) take(queue.rider);
  if (candidate.lots.empty()) return std::nullopt;
  keep_first(candidate.lots, full_size(book, station));
  candidate.is_full = candidate.lots.size() == full_size(book, station);
  if (!candidate.is_full && waits_for_partners(book, queues, station, candidate, queue))
    return std::nullopt;
  return candidate;
}

bool better(const Book& book, const Candidate& left, const Candidate& right) {
  const auto is_first = [&book](const Candidate& candidate) {
    return waits_for_nobody(book, *candidate.lots.front().lot);
  };
  if (is_first(left) != is_first(right)) return is_first(left);
  if (left.is_full != right.is_full) return left.is_full;
  return left.lots.front().rank < right.lots.front().rank;
}

std::string product_of(const Candidate& batch) {
  std::string product;
  for (const RankedLot& each : batch.lots) {
    const stations::Product& own = *each.lot->stream->product;
    if (own.is_test_wafers) continue;
    if (!product.empty() && product != own.name) return std::string(stations::kMixedProduct);
    product = own.name;
  }
  return product.empty() ? batch.lots.front().lot->lot->product : product;
}

Order job_of(const Book& book, const Candidate& batch) {
  Order job;
  job.step = batch.kind.step;
  job.recipe = book.model.recipes[batch.kind.recipe].name;
  job.product = product_of(batch);
  job.short_batch = !batch.is_full;
  for (const RankedLot& each : batch.lots) job.lots.push_back(each.lot->lot->id);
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
  std::optional<Candidate> best;
  for (auto first = waiting.begin(); first != waiting.end();) {
    const auto end = std::find_if(first, waiting.end(),
                                  [&](const WaitingLot* lot) { return !are_alike(*first, lot); });
    const Alike lots(std::exchange(first, end), end);
    if (decision_on(book, book.model.recipes[lots.front()->recipe]) != nullptr) continue;
    for (const BatchKind& kind : kinds_of(book, queues, lots)) {
      auto candidate = candidate_of(book, queues, station, kind, lots);
      if (candidate && (!best || better(book, *candidate, *best))) best = std::move(candidate);
    }
  }
  return best ? std::optional(job_of(book, *best)) : std::nullopt;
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
  add_all_expected(book, queues, kind, queue);
  const std::size_t rider = queue.rider == nullptr ? 0 : 1;
  return {queue.main.size() + rider,
          queue.main_expected + (rider == 0 ? queue.riders_expected : 0)};
}

}  // namespace cohort::services::dispatch
