/// An index of the free places in stockers and on load ports. Queues keeps it up to date.
#pragma once

#include <cstddef>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "services/plant_book/state/stockers.h"

namespace cohort::services::dispatch {

class PlaceIndex {
 public:
  static constexpr std::size_t kNone = std::numeric_limits<std::size_t>::max();

  /// The stocker place that a lot occupies or has reserved.
  struct Claim {
    std::size_t stocker = kNone;
    bool is_inbound = false;
    PlantTime wait_until_ms = 0;  ///< End of a stored lot's timed wait; zero if it cannot leave.
  };

  PlaceIndex() = default;
  /// Indexes the stations. The caller adds the lots.
  explicit PlaceIndex(const Book& book);

  /// Returns the occupancy of the area's stocker, or null if the area has none.
  const Places* stocker(std::string_view area) const;
  /// Returns the lots in the area's stocker. Requires: the area has one.
  const std::set<std::string>& stored_lots(std::string_view area) const {
    return stored_lots_[find_stocker(area)];
  }
  /// Counts the lot's stocker place. Pass the result to remove() when the lot changes.
  Claim add(const Book& book, const Lot& lot);
  void remove(const std::string& lot, const Claim& claim);
  /// Returns true if the claim is for a stocker at which no more lots can arrive.
  bool is_closed(const Claim& claim) const;
  /// Returns the lot whose timed wait ends last in a full stocker, if that is after `after_ms`.
  std::optional<std::string> find_lot_to_take_out(PlantTime after_ms) const;
  /// Returns true if the tools of the family cannot get their lots because their stocker is down.
  bool is_cut_off(std::size_t family) const;
  /// Returns true if the plant has a stocker or tools with load ports.
  bool has_places() const { return has_places_; }

  /// Returns the family that must have room before the lot can be moved, or kNone if there is no
  /// such condition. Requires: the lot is waiting for a transfer.
  std::size_t awaited_family(const Book& book, const Lot& lot) const;
  /// Returns false only if none of the lots with this awaited_family() can be moved.
  bool may_have_room(std::size_t family) const;

  /// Records a change to a station, or to a lot that holds one of its ports. Returns false if the
  /// station has no load ports.
  bool update_tool(const Book& book, std::size_t index);
  /// Records a change to a station. Returns true if it is a stocker that has gone down or come up.
  bool update_stocker(const Book& book, std::size_t index);
  /// Returns the tools whose carriers must be checked for diversion, and resets that set.
  std::set<std::size_t> take_tools_to_review(const Book& book);

 private:
  struct FamilyPlaces {
    std::size_t stocker = kNone;
    bool has_ports = false;
    std::size_t open_tools = 0;
  };

  std::size_t find_stocker(std::string_view area) const;
  std::size_t& count_of(const Claim& claim);

  std::vector<Places> stockers_;
  std::vector<std::set<std::string>> stored_lots_;  ///< In the order of `stockers_`.
  /// The stored lots that are in a timed wait, by its end. In the order of `stockers_`.
  std::vector<std::set<std::pair<PlantTime, std::string>>> timed_lots_;
  std::map<std::string, std::size_t, std::less<>> stocker_by_area_;
  std::vector<FamilyPlaces> families_;
  std::vector<bool> is_open_;  ///< By station: true if it may accept a carrier.
  std::set<std::size_t> changed_tools_;
  bool has_places_ = false;
};

}  // namespace cohort::services::dispatch
