#include "services/clients/recorder/stays.h"

#include <algorithm>
#include <map>
#include <utility>

#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/station_service/api.h"

namespace cohort::services::recorder {

namespace {

Stay stay_of(const wire::Message& body) {
  Stay stay;
  stay.station = body.text("station");
  stay.step = static_cast<int>(body.integer("step"));
  stay.operation = body.text("operation");
  stay.order = body.integer("started_order", body.integer("order"));
  stay.lots = station_service::lots_of(body);
  for (const wire::Message& row : body.list("changed")) {
    const bool is_here = std::ranges::find(stay.lots, row.text("lot")) != stay.lots.end();
    if (is_here && row.has("carrier")) stay.carriers.push_back(row.text("carrier"));
  }
  return stay;
}

/// Ends the stay of the lots that have left. The rest of their batch stays in the tool. Returns
/// true if no lot is left.
bool end_stay(std::vector<Stay>& stays, std::size_t index, Stay left, WallTime at) {
  Stay& stay = stays[index];
  const auto has_left = [&left](const std::string& lot) {
    return std::ranges::count(left.lots, lot) > 0;
  };
  const bool is_last = std::ranges::all_of(stay.lots, has_left);
  Stay& ended = is_last ? stay : left;
  ended.to = at;
  ended.from = stay.from;
  if (ended.from && at < *ended.from) ended.from.reset();  // dated by a clock that was ahead
  if (is_last) return true;
  std::erase_if(stay.lots, has_left);
  for (const std::string& carrier : left.carriers) std::erase(stay.carriers, carrier);
  stays.push_back(std::move(left));
  return false;
}

}  // namespace

std::vector<Stay> stays_of(const std::vector<Entry>& entries) {
  std::vector<Stay> stays;
  std::map<std::pair<std::int64_t, std::int64_t>, std::size_t> open;  // by order and step
  for (const auto& [number, at, plant_ms, subject, body] : entries) {
    const bool is_start = subject == news::kLotStepStarted;
    const bool is_finish = subject == news::kLotStepFinished;
    if (!is_start && !is_finish && subject != news::kLotStepAborted) continue;
    const std::pair key(body.integer("started_order", body.integer("order")), body.integer("step"));
    const auto found = open.find(key);
    if (is_start) {
      if (found != open.end()) continue;  // posted again
      open[key] = stays.size();
      stays.push_back(stay_of(body));
      stays.back().from = at;
    } else if (found != open.end()) {
      if (end_stay(stays, found->second, stay_of(body), at)) open.erase(found);
    } else if (is_finish && !body.flag("correction")) {
      stays.push_back(stay_of(body));
      stays.back().to = at;
    }
  }
  return stays;
}

}  // namespace cohort::services::recorder
