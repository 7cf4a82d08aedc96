/// The figures of a period, from the lot records (docs/guide/lot-records.md#reports).
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "services/clients/shift/sheet.h"
#include "services/programs/cli/records/lot_events.h"

namespace cohort::cli {

class PeriodReport {
 public:
  /// `group_by` is "product", or the key of an attribute.
  PeriodReport(Period period, std::string group_by)
      : period_(period), group_by_(std::move(group_by)) {}

  void add(const LotRecord& record);

  wire::Message to_message() const;
  /// Returns the figures and sections, with charts for an HTML page.
  services::shift::Sheet to_sheet() const;

 private:
  struct Count {
    std::int64_t lots = 0;
    std::int64_t wafers = 0;
  };
  struct Figures {
    std::string name;
    std::map<std::string, Count> events;  ///< By LotEvent::kind.
    std::int64_t scrapped_after_finish = 0;
    std::int64_t moves = 0;
    std::int64_t reworked_steps = 0;
    std::int64_t reworked_lots = 0;
    double hold_hours = 0;
    std::vector<double> cycle_hours;

    Count count(const std::string& kind) const;
    std::optional<double> line_yield() const;
    std::optional<double> mean_cycle_hours() const;
    wire::Message to_message() const;
  };
  void add_to(Figures& figures, const LotRecord& record, const std::vector<LotEvent>& events,
              const std::vector<RunStep>& steps) const;
  services::shift::Sheet::Section group_section() const;
  services::shift::Sheet::Section scrap_section() const;

  Period period_;
  std::string group_by_;
  Figures total_;
  std::map<std::string, Figures> groups_;  ///< By the normalized name.
  /// Scrapped wafers, by group, operation and reason.
  std::map<std::tuple<std::string, std::string, std::string>, std::int64_t> scraps_;
};

}  // namespace cohort::cli
