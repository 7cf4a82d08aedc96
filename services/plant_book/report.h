/// The plant's figures at any time, and words about its lots. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/plant_report.h"

namespace cohort::services::dispatch {

PlantReport report_of(const PlantBook& plant);
/// Returns the report without its rows for stations.
PlantReport totals_of(const PlantBook& plant);

/// Computes StationReport::utilisation for the period of `totals`, counting only working hours.
class UtilizationMeter {
 public:
  UtilizationMeter(const Book& book, const PlantReport& totals) : book_(book), totals_(totals) {}
  double of(const BookStation& station);

 private:
  const Book& book_;
  const PlantReport& totals_;
  /// The last station's hours and working time, which most other stations share.
  stations::WorkingHours hours_;
  PlantTime period_ms_ = totals_.to_ms - totals_.from_ms;
};

/// Busy time of a machine's finished jobs inside [from_ms, to_ms), from the lots' histories: for a
/// utilisation while lots keep coming, without the start and the end of a run.
PlantTime busy_between(const Book& book, std::string_view station, PlantTime from_ms,
                       PlantTime to_ms);

/// Returns the number of waiting lots for each entry of Book::stations: those that a tool can run,
/// that need a vehicle, or that are inside a stocker.
std::vector<std::size_t> queue_lengths(const PlantBook& plant);

/// Returns the area in which the lot is listed and counted. Nobody records where people carry a
/// lot, so such a lot counts in the area of its next step.
const std::string& reported_area(const Book& book, const Lot& lot);

/// Returns the earliest queue-time deadline that the lot has yet to meet. Unlike deadline_of(), it
/// ignores a limit whose last step is running.
std::optional<PlantTime> open_deadline(const Lot& lot);

/// Returns the load port that was confirmed at the lot's track-in, or zero if there is none.
std::uint8_t confirmed_port(const Book& book, const Lot& lot);

/// The reason for the lot's place and what it waits for; for people, on one line.
/// Requires: the lot is in the book.
std::string why(const PlantBook& plant, const Lot& lot);

}  // namespace cohort::services::dispatch
