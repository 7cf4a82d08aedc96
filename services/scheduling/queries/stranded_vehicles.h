/// Finds the vehicles whose rows change when a transfer is withdrawn by force. The order loses its
/// lots but the vehicle's entry stays the same, so dispatch::ChangedRows lists only the lots.
#pragma once

#include <string>
#include <vector>

#include "services/dispatch/book/book.h"

namespace cohort::services::scheduling {

/// Appends the indices of the vehicles on which any of `lots` may be stranded.
inline void add_stranded_vehicles(const dispatch::Book& book, const std::vector<std::string>& lots,
                                  std::vector<std::size_t>& indices) {
  for (const std::string& name : lots) {
    const dispatch::Lot* const lot = book.lot(name);
    const auto order = book.orders.find(lot == nullptr ? 0 : lot->question.order);
    if (order == book.orders.end()) continue;
    const auto entries = book.stations.named(order->second.station);
    indices.insert(indices.end(), entries.begin(), entries.end());
  }
}

}  // namespace cohort::services::scheduling
