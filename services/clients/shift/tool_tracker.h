/// Follows the stations' rows through record entries, to list the PMs and restrictions that the
/// next shift inherits.
#pragma once

#include "services/clients/recorder/api.h"
#include "services/clients/shift/report.h"

namespace cohort::services::shift {

class ToolTracker {
 public:
  explicit ToolTracker(const recorder::Moment& start);

  void apply(const recorder::Entry& entry);

  /// Removes the downtime of the areas that the report does not cover. If `report.areas` is set,
  /// also adds the tools' figures to it, and fills in the PMs and restrictions.
  /// Requires: `report.downtime` is complete.
  void finish(std::int64_t end_ms, Report& report) const;

 private:
  struct Tool {
    wire::Message row;       ///< The latest row.
    bool is_present = true;  ///< False from the start of a snapshot until the tool's next row.
    /// The reason of each disqualification that was in effect during the interval, by recipe.
    std::map<std::string, std::string> disqualified;
  };

  void apply_row(const wire::Message& row);

  std::map<std::string, Tool> tools_;
};

}  // namespace cohort::services::shift
