#include "sensors/import/repeated_hours.h"

namespace cohort::sensors {

void RepeatedHours::Sequence::add(std::int64_t line, std::int64_t local_ns) {
  if (last_ns) {
    Steps& steps = local_ns == *last_ns ? unchanged : local_ns > *last_ns ? forward : backward;
    steps = {steps.count + 1, line};
  }
  last_ns = local_ns;
}

void RepeatedHours::add(const std::string& series, std::int64_t line, std::int64_t local_ns,
                        std::optional<std::int64_t> change) {
  Series& rows = series_[series];
  (change ? rows.repeated[*change] : rows.unambiguous).add(line, local_ns);
}

std::optional<Occurrence> RepeatedHours::find(const std::string& series, std::int64_t line,
                                              std::int64_t change) const {
  const auto rows = series_.find(series);
  if (rows == series_.end() || !rows->second.repeated.contains(change)) return std::nullopt;
  const Sequence& hour = rows->second.repeated.at(change);
  const Sequence& others = rows->second.unambiguous;
  const bool is_newest_first = others.forward.count != others.backward.count
                                   ? others.backward.count > others.forward.count
                                   : hour.backward.count > 1;
  Steps restart = is_newest_first ? hour.forward : hour.backward;
  // An hourly log has the same time twice instead of a step back.
  if (hour.forward.count + hour.backward.count == 0) restart = hour.unchanged;
  if (restart.count != 1) return std::nullopt;
  return (line >= restart.last_line) != is_newest_first ? Occurrence::kSecond : Occurrence::kFirst;
}

}  // namespace cohort::sensors
