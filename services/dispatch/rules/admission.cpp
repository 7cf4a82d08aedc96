#include "services/dispatch/rules/admission.h"

#include <algorithm>

#include "services/dispatch_rules/value.h"

namespace cohort::services::dispatch {
namespace {

using stations::QueueLimit;

/// The lots on a route, whatever their product is, as simulation::may_enter_zone() asks for
/// them.
struct LotsOnRoute {
  const Queues& queues;
  const stations::Route& route;

  std::int64_t sum(std::uint32_t step, std::vector<std::uint32_t> Stream::* list) const {
    std::int64_t lots = 0;
    for (const auto& [key, stream] : queues.streams()) {
      if (stream.route == &route) lots += (stream.*list)[step];
    }
    return lots;
  }
  std::int64_t begun(std::uint32_t step) const { return sum(step, &Stream::begun); }
  std::int64_t at(std::uint32_t step) const { return sum(step, &Stream::at); }
  PlantTime work(std::uint32_t step) const { return queues.work_share(route.steps[step - 1]); }
};

bool may_begin_limits(const Book& book, const Queues& queues, const stations::Route& route,
                      std::uint16_t step) {
  return std::ranges::all_of(route.queue_limits, [&](const QueueLimit& limit) {
    return limit.from_step != step ||
           simulation::may_enter_zone(LotsOnRoute{queues, route}, limit.from_step, limit.to_step,
                                      queues.passage_ms(book, route, limit), limit.limit_ms);
  });
}

}  // namespace

bool may_enter(const Book& book, const Queues& queues, const Lot& lot) {
  return may_begin_limits(book, queues, book.route_of(lot), lot.step) &&
         queues.is_gate_open(book, lot);
}

bool may_enter(const Book& book, const Queues& queues, const WaitingLot& lot) {
  return !lot.starts_queue_timer || (may_begin_limits(book, queues, *lot.stream->route, lot.step) &&
                                     queues.is_gate_open(book, *lot.lot));
}

}  // namespace cohort::services::dispatch
