/// Generates random commands for the plant book of the sample bay.
#pragma once

#include "platform/base/rng.h"
#include "services/plant_book/plant_book.h"

namespace cohort::test {

template <typename Map>
std::string some_key(const Map& map, Rng& random) {
  if (map.empty()) return "nobody";
  return std::next(map.begin(), static_cast<std::ptrdiff_t>(random.below(map.size())))->first;
}

inline services::dispatch::Command some_command(const services::dispatch::Book& book, Rng& random) {
  namespace dispatch = services::dispatch;
  const std::string lot = some_key(book.active, random);
  const std::uint64_t order =
      book.orders.empty() ? 1
                          : std::next(book.orders.begin(),
                                      static_cast<std::ptrdiff_t>(random.below(book.orders.size())))
                                ->first;
  switch (random.below(16)) {
    case 0:
      return dispatch::ReleaseLots{random.below(2) == 0 ? "A" : "B", 3, ""};
    case 1:
      return dispatch::HoldLot{lot, "look at it"};
    case 2:
      return dispatch::ReleaseHold{lot};
    case 3:
      return dispatch::CancelLot{lot, "no longer wanted"};
    case 4:
      return dispatch::SplitLot{lot, 5, "", "a trial"};
    case 5:
      return dispatch::MergeLot{lot, some_key(book.active, random), "back together"};
    case 6:
      return dispatch::ScrapWafers{lot, 1, "broken"};
    case 7:
      return dispatch::OrderFailed{order, random.below(2) == 0, "no answer"};
    case 8:
      return dispatch::ResolveLot{lot, random.below(2) == 0, "looked at it"};
    case 9:
      return dispatch::ReworkLot{lot, 1, "once more"};
    case 10:
      return dispatch::ExpediteLot{lot, dispatch::Priority::kHot, 0};
    case 11:
    case 12:
      return dispatch::OrderStarted{order};
    default:
      return dispatch::OrderDone{order, book.now_ms, book.now_ms, 0};
  }
}

}  // namespace cohort::test
