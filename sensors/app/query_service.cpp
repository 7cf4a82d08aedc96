#include "sensors/app/query_service.h"

#include <iterator>
#include <type_traits>
#include <utility>

#include "platform/tools/group_rpc.h"
#include "sensors/runs/queries.h"
#include "sensors/runs/run_pages.h"

namespace cohort::sensors {

namespace {

/// Executes a query about runs (execute()) or about readings and events (ask()).
template <typename Query>
Result<typename Query::Answer> execute_once(const StoreView& store, const Query& query) {
  if constexpr (requires { execute(store, query); }) {
    return execute(store, query);
  } else {
    return ask(store, query);
  }
}

/// Repeats a query if data expires while it runs, because it may have missed that data.
template <typename Query>
Result<typename Query::Answer> answer_query(const StoreView& store, const Query& query) {
  constexpr int kMaxAttempts = 4;
  const auto horizons = [&store] {
    return PerClass<WallTime>{store.complete_from(DataClass::kReadings),
                              store.complete_from(DataClass::kResults)};
  };
  for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
    const PerClass<WallTime> before = horizons();
    auto answer = execute_once(store, query);
    if (horizons() == before) return answer;
  }
  return make_error(Errc::kRefused,
                    "data is expiring faster than the query can read it; try again");
}

}  // namespace

SensorIds CalledStore::sensors_from(const std::string& first, std::size_t limit) const {
  SensorIds candidates = unrenamed_sensors_from(first, limit);
  // A renamed sensor can be anywhere in the store's order, but the register holds few of them.
  for (const std::string& stored_as : names().renamed()) {
    if (names().name_of(stored_as) < first || intake_.is_removed(stored_as)) continue;
    if (const auto id = store_.find(stored_as)) candidates.emplace(stored_as, *id);
  }
  SensorIds called;
  for (const auto& [stored_as, id] : candidates) called[names().name_of(stored_as)] = id;
  while (called.size() > limit) called.erase(std::prev(called.end()));
  return called;
}

SensorIds CalledStore::unrenamed_sensors_from(std::string first, std::size_t limit) const {
  SensorIds found;
  while (found.size() < limit) {
    SensorIds page = store_.sensors_from(first, limit - found.size());
    if (page.empty()) break;
    first = page.rbegin()->first + '\0';  // The smallest name that follows.
    std::erase_if(page, [this](const auto& sensor) {
      return names().renamed().contains(sensor.first) || intake_.is_removed(sensor.first);
    });
    found.merge(page);
  }
  return found;
}

SensorState CalledStore::state(SensorId sensor) const {
  SensorState state = store_.state(sensor);
  state.info.name = names().name_of(state.info.name);
  return state;
}

Result<std::vector<Event>> CalledStore::events(WallTime from, WallTime to,
                                               const EventFilter& filter, std::size_t limit) const {
  EventFilter stored = filter;
  if (!filter.sensor.empty()) stored.sensor = names().stored_as(filter.sensor);
  auto events = store_.events(from, to, stored, limit);
  if (!events) return events;
  for (Event& event : *events) {
    if (!event.sensor.empty()) event.sensor = names().name_of(event.sensor);
  }
  return events;
}

/// Of the present the newest name counts, also if its change was dated by a clock that was ahead.
std::string CalledStore::name_at(const std::string& name, WallTime time) const {
  const WallTime now = intake_.newest_batch();
  const RegisteredSensor* const sensor = names().find(name);
  const bool is_ahead = sensor != nullptr && now.ns > 0 && sensor->is_dated_ahead(now);
  const bool is_newest = is_ahead && now.ns - time.ns <= RegisteredSensor::kAheadNs;
  return names().name_of(is_newest ? names().stored_as(name) : names().stored_as(name, time));
}

QueryService::QueryService(client::Process& process, const Store& store, const Intake& intake)
    : process_(process), store_(store, intake), intake_(intake) {
  const auto bind_all = [this]<typename... Question>(std::type_identity<std::tuple<Question...>>) {
    (bind<Question>(), ...);
  };
  bind_all(std::type_identity<Questions>());
  bind<RunsQuery>();
  bind<RunSummaryQuery>();
  bind<RunPageQuery>();
}

template <typename Question>
void QueryService::bind() {
  process_.bind_task(Question::kEntry, {}, [this](client::Delivery request) {
    return serve<Question>(std::move(request));
  });
}

template <typename Question>
task::Task<void> QueryService::serve(client::Delivery request) {
  if (request.call == 0) co_return;  // the answer is not waited for
  const ProcessId answers = intake_.answers(request.sender);
  if (request.group.valid() && answers.valid() && answers != process_.id()) {
    static_cast<void>(tools::null_reply(process_, request));
    co_return;
  }
  const auto question = wire::from_message<Question>(request.message);
  const auto answer = question
                          ? answer_query(store_, *question)
                          : Result<typename Question::Answer>(std::unexpected(question.error()));
  // What a reply returns says only whether the asker is still there.
  if (answer) {
    static_cast<void>(tools::reply(process_, request, wire::to_message(*answer)));
  } else {
    static_cast<void>(tools::abort_reply(process_, request, answer.error().text));
  }
}

}  // namespace cohort::sensors
