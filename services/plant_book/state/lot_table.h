/// A map from lot name to lot. It tracks which lots may have changed, so that the queues (queues.h)
/// can be updated incrementally. Every mutable access to a lot must go through this table.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "services/plant_book/types/lot.h"

namespace cohort::services::dispatch {

class LotTable {
 public:
  using Map = std::map<std::string, Lot>;
  using value_type = Map::value_type;
  using iterator = Map::iterator;
  using const_iterator = Map::const_iterator;

  // ---- read-only access
  const_iterator begin() const { return lots_.begin(); }
  const_iterator end() const { return lots_.end(); }
  Map::const_reverse_iterator rbegin() const { return lots_.rbegin(); }
  const_iterator find(const std::string& name) const { return lots_.find(name); }
  const Lot& at(const std::string& name) const { return lots_.at(name); }
  const Map& all() const { return lots_; }
  bool contains(const std::string& name) const { return lots_.contains(name); }
  std::size_t size() const { return lots_.size(); }
  bool empty() const { return lots_.empty(); }
  bool operator==(const LotTable& other) const { return lots_ == other.lots_; }

  // ---- mutable access
  iterator begin() { return all().begin(); }
  iterator end() { return lots_.end(); }
  iterator find(const std::string& name) {
    note(name);
    return lots_.find(name);
  }
  Lot& at(const std::string& name) {
    note(name);
    return lots_.at(name);
  }
  Map& all() {
    changes_ = {.all = true, .names = {}};
    return lots_;
  }
  std::pair<iterator, bool> emplace(const std::string& name, Lot lot) {
    note(name);
    return lots_.emplace(name, std::move(lot));
  }
  Map::node_type extract(const std::string& name) {
    note(name);
    return lots_.extract(name);
  }
  void insert(Map::node_type lot) {
    note(lot.key());
    lots_.insert(std::move(lot));
  }
  void erase(const std::string& name) {
    note(name);
    lots_.erase(name);
  }

  struct Changes {
    bool all = true;  ///< True if any lot may have changed.
    /// The changed lots, unless `all` is set. May include duplicates and removed lots.
    std::vector<std::string> names;
  };
  /// Returns the changes since the previous call.
  Changes take_changes() { return std::exchange(changes_, Changes{.all = false, .names = {}}); }

 private:
  void note(const std::string& name) {
    constexpr std::size_t kMaxTrackedNames = 1'000;
    if (changes_.all || (!changes_.names.empty() && changes_.names.back() == name)) return;
    if (changes_.names.size() == kMaxTrackedNames) {
      changes_ = {.all = true, .names = {}};
    } else {
      changes_.names.push_back(name);
    }
  }

  Map lots_;
  Changes changes_;
};

}  // namespace cohort::services::dispatch
