/// Cuts large payloads into records of at most limits::kPartBytes of payload each, and joins them
/// again, on a link between a client and its daemon (platform/wire/client-protocol.md).
#pragma once

#include <optional>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/wire/client_protocol.h"

namespace cohort::wire {

/// The records of one multicast, in order: a Multicast and, above `part_bytes`, MulticastParts.
/// Requires: multicast.payload is the whole payload; multicast.rest is 0; part_bytes is 1 to
/// limits::kPartBytes.
std::vector<Bytes> encode_in_parts(Multicast multicast, std::size_t part_bytes);

/// Joins the parts of deliveries. Returns all other records unchanged.
class DeliveryAssembler {
 public:
  struct Whole {
    ClientEvent event;      ///< a Deliver has its whole payload, and `rest` 0
    std::size_t bytes = 0;  ///< total length of the records that it came in
  };
  /// No value while parts are missing. Errors: kMalformed (a part without a Deliver, or a Deliver
  /// between the parts of another one).
  Result<std::optional<Whole>> add(ClientEvent event, std::size_t record_bytes);
  /// Returns true if `event` is a complete delivery that add() would return unchanged.
  bool is_whole_delivery(const ClientEvent& event) const {
    const auto* deliver = std::get_if<Deliver>(&event);
    return deliver != nullptr && deliver->rest == 0 && !open_;
  }

 private:
  std::optional<Deliver> open_;
  std::uint64_t missing_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace cohort::wire
