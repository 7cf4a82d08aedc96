/// Reads the SMT2020 order files. A row is a stream of lots, a single lot or an initial WIP lot.
#pragma once

#include <set>

#include "services/planning/simulation/tables/smt2020_data_set.h"

namespace cohort::services::simulation {

using RoutesByPart = std::map<std::string, std::uint16_t, std::less<>>;

class SmtOrders {
 public:
  /// Requires: `data` outlives this object.
  explicit SmtOrders(SmtDataSet& data);

  /// Returns the distinct sizes of a part's lots; empty if the part has no lots.
  std::set<std::uint16_t> lot_sizes(std::string_view part) const;

  /// Adds the lot types and the initial WIP to a fab whose routes have been read.
  void add_to(Fab& fab, const RoutesByPart& routes) const;

 private:
  ListedLot read_lot(const SmtRow& row) const;
  LotType read_stream(const SmtRow& row, std::uint16_t route) const;
  LotType read_list(const std::vector<SmtRow>& rows, std::uint16_t route, const Fab& fab) const;
  InitialLot read_initial_lot(const SmtRow& row, std::uint16_t route, const Fab& fab) const;

  InputLog* log_;
  std::vector<SmtRow> rows_;
  std::map<std::string_view, std::set<std::uint16_t>> sizes_;
  Ms start_ = 0;  ///< Date of simulation time 0, in milliseconds since 1970.
};

}  // namespace cohort::services::simulation
