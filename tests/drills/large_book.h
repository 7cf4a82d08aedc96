/// Builds plant books of any size for drills and unit tests, by adding lots with the maximum number
/// of holds and maximum-length reasons.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "platform/base/assert.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/state/book_codec.h"
#include "services/plant_book/types/limits.h"

namespace cohort::test {

inline constexpr std::string_view kHeldPrefix = "HELD-";

/// Adds held lots until the book has grown by at least `bytes`.
inline void add_held_lots(services::dispatch::Book& book, std::size_t bytes) {
  namespace dispatch = services::dispatch;
  // First serial number for generated lots, higher than that of any real lot.
  constexpr std::uint64_t kSerials = std::uint64_t{1} << 40;
  dispatch::Lot lot;
  lot.product = book.model.products.front().name;
  lot.state = dispatch::LotState::kHeld;
  lot.area = book.model.layout.entry();
  for (std::uint32_t i = 1; i <= dispatch::limits::kHoldsPerLot; ++i) {
    lot.holds.push_back({i, std::string(dispatch::limits::kReasonBytes, 'x'), 0});
  }
  // Each of these numbers occupies nine bytes when encoded.
  lot.undone.assign(dispatch::limits::kUndonePerLot, std::uint64_t{1} << 62);
  lot.end_reason.assign(dispatch::limits::kReasonBytes, 'x');
  const std::size_t reasons = lot.holds.size() + 1;
  const std::size_t each = reasons * dispatch::limits::kReasonBytes + 9 * lot.undone.size();
  for (std::size_t i = 1; i <= bytes / each + 1; ++i) {
    lot.id = std::string(kHeldPrefix) + std::to_string(i);
    lot.serial = kSerials + i;
    lot.wafers = {{lot.serial, 1, 1}};
    lot.carrier = ++book.counters.carriers;
    book.active.emplace(lot.id, lot);
  }
}

/// Removes the lots that add_held_lots() added.
inline void remove_held_lots(services::dispatch::Book& book) {
  std::erase_if(book.active.all(), [&book](const auto& entry) {
    if (!entry.first.starts_with(kHeldPrefix)) return false;
    book.empty_carriers.insert(entry.second.carrier);
    return true;
  });
}

/// Returns a book of at least `bytes` that contains only held lots.
inline services::dispatch::PlantBook large_book(const stations::PlantModel& model,
                                                std::size_t bytes) {
  namespace dispatch = services::dispatch;
  dispatch::Book book = dispatch::PlantBook(model, dispatch::Policy::kFifo).book();
  add_held_lots(book, bytes);
  auto made = dispatch::PlantBook::decode(dispatch::encode_book(book));
  COHORT_ASSERT(made.has_value(), "the large book is sound");
  return std::move(*made);
}

}  // namespace cohort::test
