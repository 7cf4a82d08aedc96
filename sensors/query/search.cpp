#include "sensors/query/search.h"

namespace cohort::sensors {

WallTime horizon_after(const StoreView& store, DataClass which, WallTime from) {
  const WallTime horizon = store.complete_from(which);
  return from < horizon ? horizon : WallTime{};
}

Result<std::optional<WallTime>> find_first_reading(const StoreView& store, SensorId sensor,
                                                   WallTime from, WallTime to) {
  std::optional<WallTime> first;
  const auto visited = store.visit(sensor, from, to, [&first](const Reading& reading) {
    first = reading.time;
    return false;
  });
  if (!visited) return std::unexpected(visited.error());
  return first;
}

}  // namespace cohort::sensors
