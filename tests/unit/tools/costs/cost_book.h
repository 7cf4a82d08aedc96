/// What the calls of the toolkit cost, counted by the daemons themselves, and who measures it. A
/// new tool is measured in a file of its own, costs_of_NAME.cpp, and has its rows in
/// platform/tools/costs.md.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

namespace cohort::test {

/// What all daemons of a plant have sent for their clients.
struct Cost {
  std::int64_t cbcasts = 0;
  std::int64_t abcasts = 0;
  std::int64_t gbcasts = 0;
  std::int64_t bytes = 0;  ///< payloads, and what went beside the multicasts
  bool operator==(const Cost&) const = default;
};

/// The costs that were measured in groups of one size.
class CostBook {
 public:
  explicit CostBook(std::uint16_t members) : members_(members) {}

  std::uint16_t members() const { return members_; }
  /// `call`: as its row names it, "Semaphores::acquire" or "ReplicatedData::update (ordered)". Of
  /// several measurements the dearest counts.
  void add(const std::string& call, const Cost& cost) {
    Cost& known = costs_[call];
    known.cbcasts = std::max(known.cbcasts, cost.cbcasts);
    known.abcasts = std::max(known.abcasts, cost.abcasts);
    known.gbcasts = std::max(known.gbcasts, cost.gbcasts);
    known.bytes = std::max(known.bytes, cost.bytes);
  }
  const std::map<std::string, Cost>& costs() const { return costs_; }

 private:
  std::uint16_t members_;
  std::map<std::string, Cost> costs_;
};

/// Enters a tool's measurements where the test finds them.
class CostsOf {
 public:
  using Measure = void (*)(CostBook&);
  CostsOf(const std::string& tool, Measure measure) { all().emplace(tool, measure); }
  static std::map<std::string, Measure>& all() {
    static std::map<std::string, Measure> measures;
    return measures;
  }
};

}  // namespace cohort::test
