#include "sensors/forward/batch_splitting.h"

#include <map>
#include <vector>

namespace cohort::sensors {

Result<Rejections> deliver_with_splitting(std::span<const ForwardedReading> readings,
                                          const DeliverBatch& deliver) {
  Result<Rejections> result = deliver(readings);
  if (result || result.error().code != Errc::kRefused) return result;
  if (readings.size() == 1) {
    return Rejections{1, "sensor " + readings.front().sensor->name + ": " + result.error().text};
  }
  // The cause is usually a single sensor, so sorting keeps the other sensors in large batches.
  std::multimap<std::string_view, const ForwardedReading*> by_sensor;
  for (const ForwardedReading& each : readings) by_sensor.emplace(each.sensor->name, &each);
  std::vector<ForwardedReading> sorted;
  sorted.reserve(readings.size());
  for (const auto& [name, each] : by_sensor) sorted.push_back(*each);
  const std::size_t half = sorted.size() / 2;
  Rejections total;
  for (const auto part : {std::span(sorted).first(half), std::span(sorted).subspan(half)}) {
    result = deliver_with_splitting(part, deliver);
    if (!result) return result;
    if (result->count > 0) total = {total.count + result->count, result->reason};
  }
  return total;
}

}  // namespace cohort::sensors
