/// Handles the end of a view at one site. The site reports which entries it holds, and the value
/// agreed for the next view defines a cut up to which all surviving members deliver the same
/// messages. Before delivering, the site fetches any missing entries within the cut.
/// Source: platform/core/view-change.md, "The cut".
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "platform/core/multicast.h"
#include "platform/wire/view_records.h"

namespace cohort::core {

class Epochs;
class StateDigest;
class TotalOrder;

class EndOfView {
 public:
  EndOfView(SiteLife self, Multicast& multicast) : self_(self), multicast_(multicast) {}

  void install();

  /// Reports the entries that this site holds. Does not set `has_table`.
  wire::Report report(const TotalOrder& order, const Epochs& epochs) const;

  /// Returns the entries that this site must fetch to complete the cut, or none if it is not a
  /// member of the new view.
  std::vector<wire::Holding> lacking(const wire::ViewValue& value) const;
  void add(std::size_t origin, wire::StreamFrame frame);
  /// Adds a piece of a large entry. Returns true if the entry is now complete.
  bool add_piece(wire::EntryPiece piece);
  /// Returns an entry as a frame for another site, or nullopt if this site does not hold it.
  std::optional<wire::StreamFrame> frame_of(const wire::StreamPlace& place,
                                            std::size_t for_rank) const;
  /// Ends every stream at the cut. Sequence numbers for which no surviving member has an entry are
  /// marked as skipped.
  void fill_to_cut(const wire::ViewValue& value);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  SiteLife self_;
  Multicast& multicast_;
  std::map<wire::StreamPlace, wire::StreamFrame> fetched_;
  std::map<wire::StreamPlace, Bytes> pieces_;  ///< partially fetched large entries
};

}  // namespace cohort::core
