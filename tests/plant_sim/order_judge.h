/// Checks each new order against what the plant knew when it created the order. Implements the
/// checker `zone`, and `stocker` for stockers that are down (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <set>
#include <string>

#include "tests/plant_sim/context.h"

namespace cohort::plant_sim {

class OrderJudge {
 public:
  explicit OrderJudge(Context& context) : context_(context) {}

  /// Checks the orders created since the last call. Call it after every change of the book.
  void observe(const dispatch::Book& book);

 private:
  /// The stations and recipes that are out of use.
  struct Outages {
    /// The earliest planned end, by station. It is unlimited unless the station is in a PM.
    std::map<std::string, PlantTime> stations;
    std::set<std::string> recipes;
  };

  /// Returns true if the station was down both before and after the order, until at least `end_ms`.
  bool is_down(const std::string& station, PlantTime end_ms) const;
  bool is_blocked(const dispatch::Book& book, const stations::Recipe& recipe,
                  PlantTime end_ms) const;
  void check_zones(const dispatch::Book& book, const dispatch::Lot& lot);
  void check_destination(const dispatch::Book& book, const dispatch::Order& move);

  Context& context_;
  std::uint64_t last_order_ = 0;
  Outages before_;
  Outages after_;
};

}  // namespace cohort::plant_sim
