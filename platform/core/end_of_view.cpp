#include "platform/core/end_of_view.h"

#include <algorithm>
#include <set>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/core/epochs.h"
#include "platform/core/state_digest.h"
#include "platform/core/total_order.h"

namespace cohort::core {

using wire::EntryKind;

namespace {

wire::EntryReport report_of(std::size_t origin, std::uint64_t number, const Stream& stream) {
  const StreamEntry& entry = *stream.find(number);
  wire::EntryReport report;
  report.place = {static_cast<std::uint32_t>(origin), number};
  report.epoch = entry.epoch;
  const bool message = entry.kind != EntryKind::kMarker;
  report.total = message && entry.head.order == wire::Order::kTotal;
  report.held = entry.kind != EntryKind::kHeader;
  report.destinations = entry.head.destination_sites;
  report.vector = stream.vector_of(number);
  report.order_prefix = entry.head.order_prefix;
  return report;
}

}  // namespace

void EndOfView::install() {
  fetched_.clear();
  pieces_.clear();
}

wire::Report EndOfView::report(const TotalOrder& order, const Epochs& epochs) const {
  wire::Report report;
  report.received = multicast_.received();
  report.done = multicast_.done();
  std::size_t kept = 0;
  for (std::size_t origin = 0; origin < multicast_.sites(); ++origin) {
    kept += multicast_.stream(origin).received() - multicast_.stream(origin).floor();
  }
  report.entries.reserve(kept);
  for (std::size_t origin = 0; origin < multicast_.sites(); ++origin) {
    const Stream& stream = multicast_.stream(origin);
    for (std::uint64_t n = stream.floor() + 1; n <= stream.received(); ++n) {
      if (stream.find(n)->kind == EntryKind::kSkip) continue;
      report.entries.push_back(report_of(origin, n, stream));
    }
  }
  report.order_floor = order.floor();
  report.order.reserve(order.received() - order.floor());
  for (std::uint64_t place = order.floor() + 1; place <= order.received(); ++place) {
    report.order.push_back(*order.find(place));
  }
  report.opening = epochs.opening();
  report.delivered_epoch = epochs.delivered();
  return report;
}

std::vector<wire::Holding> EndOfView::lacking(const wire::ViewValue& value) const {
  std::vector<wire::Holding> missing;
  if (value.cut.size() != multicast_.sites()) return missing;
  // A site that the value leaves out votes for it but does not deliver its messages. The others may
  // have freed what such a site lacks.
  const std::vector<SiteLife>& stay = value.members;
  if (std::find(stay.begin(), stay.end(), self_) == stay.end()) return missing;
  for (const wire::Holding& holding : value.holdings) {
    if (holding.place.origin >= multicast_.sites()) continue;
    if (holding.place.number <= multicast_.stream(holding.place.origin).received()) continue;
    if (!fetched_.contains(holding.place)) missing.push_back(holding);
  }
  return missing;
}

void EndOfView::add(std::size_t origin, wire::StreamFrame frame) {
  if (origin >= multicast_.sites()) return;
  const wire::StreamPlace place{static_cast<std::uint32_t>(origin), frame.number};
  fetched_.emplace(place, std::move(frame));
}

bool EndOfView::add_piece(wire::EntryPiece piece) {
  if (piece.origin >= multicast_.sites()) return false;
  const wire::StreamPlace place{piece.origin, piece.entry.number};
  if (fetched_.contains(place)) return false;
  Bytes& payload = pieces_[place];
  // Two sites may be sending the entry, each from its start, so a piece may come a second time.
  if (piece.offset != payload.size()) return false;
  payload.insert(payload.end(), piece.data.begin(), piece.data.end());
  if (payload.size() < piece.total) return false;
  COHORT_PROBE("view.large_entry_fetched");
  piece.entry.payload = std::move(payload);
  pieces_.erase(place);
  add(piece.origin, std::move(piece.entry));
  return true;
}

std::optional<wire::StreamFrame> EndOfView::frame_of(const wire::StreamPlace& place,
                                                     std::size_t for_rank) const {
  if (place.origin >= multicast_.sites()) return std::nullopt;
  if (auto frame = multicast_.frame_of(place.origin, place.number, for_rank)) return frame;
  const auto found = fetched_.find(place);
  if (found == fetched_.end() || found->second.kind == EntryKind::kSkip) return std::nullopt;
  return found->second;
}

void EndOfView::fill_to_cut(const wire::ViewValue& value) {
  // This site may have fetched entries for an earlier ballot. If they are not in this value, the
  // other sites skip them, and so does this one.
  std::set<wire::StreamPlace> inside;
  for (const wire::Holding& holding : value.holdings) inside.insert(holding.place);
  for (std::size_t origin = 0; origin < multicast_.sites(); ++origin) {
    Stream& stream = multicast_.stream(origin);
    stream.truncate(value.cut[origin]);
    while (stream.received() < value.cut[origin]) {
      const wire::StreamPlace place{static_cast<std::uint32_t>(origin), stream.received() + 1};
      wire::StreamFrame entry;
      entry.kind = EntryKind::kSkip;
      const auto found = fetched_.find(place);
      const bool held = found != fetched_.end() && inside.contains(place);
      if (found != fetched_.end() && !inside.contains(place)) COHORT_PROBE("view.fetched_in_vain");
      if (held && !COHORT_MUTANT("skip_hole_exchange")) {
        entry = found->second;
      } else {
        COHORT_PROBE("view.hole_skipped");
      }
      entry.first = entry.number = place.number;
      stream.append(std::move(entry));
    }
  }
}

void EndOfView::add_to(StateDigest& digest) const {
  digest.add(fetched_, pieces_);
}

}  // namespace cohort::core
