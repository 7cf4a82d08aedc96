/// Uses the order of a file's rows to tell apart the two occurrences of the local hour that is
/// repeated when the clocks go back.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "sensors/import/reading_options.h"

namespace cohort::sensors {

class RepeatedHours {
 public:
  /// Records a row. `series` identifies its sensor or sensors. `change` is the time of the clock
  /// change that repeats the row's local time, if any. Requires: rows are added in file order.
  void add(const std::string& series, std::int64_t line, std::int64_t local_ns,
           std::optional<std::int64_t> change);
  /// Returns nullopt unless the series passes through the repeated hour exactly twice.
  std::optional<Occurrence> find(const std::string& series, std::int64_t line,
                                 std::int64_t change) const;

 private:
  /// Steps in one direction between consecutive rows.
  struct Steps {
    std::int64_t count = 0;
    std::int64_t last_line = 0;
  };
  struct Sequence {
    std::optional<std::int64_t> last_ns;
    Steps forward;
    Steps backward;
    Steps unchanged;

    void add(std::int64_t line, std::int64_t local_ns);
  };
  struct Series {
    Sequence unambiguous;
    std::map<std::int64_t, Sequence> repeated;  ///< Keyed by the time of the clock change.
  };

  std::map<std::string, Series> series_;
};

}  // namespace cohort::sensors
