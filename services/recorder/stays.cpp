#include "services/recorder/stays.h"

#include <algorithm>
#include <map>

#include "services/news/api.h"
#include "services/recorder/api.h"
#include "services/station_service/api.h"

namespace cohort::services::recorder {

namespace {

Stay stay_of(const wire::Message& body) {
  Stay stay;
  stay.station = body.text("station");
  stay.step = static_cast<int>(body.integer("step"));
  stay.operation = body.text("operation");
  stay.lots = station_service::lots_of(body);
  for (const wire::Message& row : body.list("changed")) {
    const bool is_here = std::ranges::find(stay.lots, row.text("lot")) != stay.lots.end();
    if (is_here && row.has("carrier")) stay.carriers.push_back(row.text("carrier"));
  }
  return stay;
}

}  // namespace

std::vector<Stay> stays_of(const std::vector<Entry>& entries) {
  std::vector<Stay> stays;
  std::map<std::int64_t, std::size_t> open;  // by order
  for (const auto& [number, at, plant_ms, subject, body] : entries) {
    const bool is_start = subject == news::kLotStepStarted;
    if (!is_start && subject != news::kLotStepFinished) continue;
    const auto found = open.find(body.integer("order"));
    if (is_start) {
      if (found != open.end()) continue;  // posted again
      open[body.integer("order")] = stays.size();
      stays.push_back(stay_of(body));
      stays.back().from = at;
    } else if (found != open.end()) {
      Stay& stay = stays[found->second];
      stay.to = at;
      if (stay.from && at < *stay.from) stay.from.reset();  // dated by a clock that was ahead
      open.erase(found);
    } else {
      stays.push_back(stay_of(body));
      stays.back().to = at;
    }
  }
  return stays;
}

}  // namespace cohort::services::recorder
