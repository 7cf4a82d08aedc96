#include "services/running/station_service/station_directory.h"

#include <fmt/format.h>

#include <set>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "services/clients/operators/question.h"
#include "services/clients/station_service/scheduling_address.h"

namespace cohort::services::station_service {

namespace {
constexpr Duration kDirectoryRetryDelay = millis(500);
}  // namespace

struct StationDirectory::State {
  explicit State(Options given) : options(std::move(given)) {}

  void update_links();
  Result<void> install(const StationConnection& station, bool is_busy);
  /// Queries the scheduling service once. Returns false if there is no reply.
  static task::Task<bool> try_refresh(std::shared_ptr<State> state);
  /// Retries until the scheduling service replies or this member shuts down.
  static task::Task<void> refresh(std::shared_ptr<State> state);
  static task::Task<void> poll(std::shared_ptr<State> state);

  Options options;
  bool is_destroyed = false;
  /// False until the first reply arrives, and while a link replacement is deferred.
  bool is_current = false;
  bool is_settled = false;  ///< True if the links match `latest`, with nothing left to retry.
  StationConnections latest;
  std::set<std::string> removed;        ///< Stations that the service no longer controls.
  std::map<std::string, Error> errors;  ///< Errors from the last update, by station.
};

Result<void> StationDirectory::State::install(const StationConnection& station, bool is_busy) {
  const Result<StationLink> link = options.connect(station);
  if (!link) return std::unexpected(link.error());
  if (station.is_stocker) {
    options.stockers[station.name] = link->equipment;
    return {};
  }
  stations::Equipment*& current = options.stations[station.name];
  const bool was_removed = removed.erase(station.name) > 0;
  if (current == link->equipment && !was_removed) return {};
  if (current != nullptr && !was_removed && is_busy) {
    is_current = false;  // Defer replacing the link until the running order has finished.
    return {};
  }
  current = link->equipment;
  if (link->notes != nullptr) options.notes.add(station.name, *link->notes);
  options.links.set_station(station.name, current);
  return {};
}

void StationDirectory::State::update_links() {
  std::set<std::string> busy;
  for (const OrderRow* const row : options.table.running()) busy.insert(row->order.station);
  std::set<std::string> controlled;
  const std::map<std::string, Error> logged = std::exchange(errors, {});
  for (const StationConnection& station : latest.stations) {
    if (!station.is_stocker && station.service != options.member.options().service) continue;
    if (!station.is_stocker) controlled.insert(station.name);
    const Result<void> installed = install(station, busy.contains(station.name));
    if (installed) continue;
    const Error error{installed.error().code, fmt::format("site {} cannot connect to {}: {}",
                                                          options.member.options().site.value,
                                                          station.name, installed.error().text)};
    if (!logged.contains(station.name)) options.member.log(error.text);
    errors.emplace(station.name, error);
  }
  is_settled = is_current && errors.empty();
  for (const auto& [name, equipment] : options.stations) {
    if (controlled.contains(name)) continue;
    if (busy.contains(name)) {
      is_settled = false;
    } else if (removed.insert(name).second) {
      options.links.set_station(name, nullptr);
    }
  }
}

task::Task<bool> StationDirectory::State::try_refresh(std::shared_ptr<State> state) {
  client::Process& process = state->options.member.process();
  const std::int64_t digest = state->latest.digest;
  client::Message question;
  question.set("question", StationConnections::kQuestion).set("digest", digest);
  const Result<client::Message> reply = co_await operators::read_service(
      process, kSchedulingGroup, kSchedulingReadEntry, std::move(question));
  if (state->is_destroyed || (!reply && reply.error().code != Errc::kRefused)) co_return false;
  state->is_current = true;
  if (!reply) co_return true;  // Below level 4, the scheduling service rejects this query.
  auto answer = wire::from_message<StationConnections>(*reply);
  if (!answer) co_return false;
  if (answer->digest == digest && state->is_settled) co_return true;
  if (answer->digest != digest) state->latest = std::move(*answer);
  state->update_links();
  co_return true;
}

task::Task<void> StationDirectory::State::refresh(std::shared_ptr<State> state) {
  client::Process& process = state->options.member.process();
  while (!state->is_destroyed && !process.closed()) {
    const bool has_answer = co_await try_refresh(state);
    if (has_answer || state->is_destroyed) co_return;
    co_await process.scheduler().sleep_for(kDirectoryRetryDelay);
  }
}

task::Task<void> StationDirectory::State::poll(std::shared_ptr<State> state) {
  while (!state->is_destroyed && !state->options.member.process().closed()) {
    task::Scheduler& scheduler = state->options.member.process().scheduler();
    co_await refresh(state);
    co_await scheduler.sleep_for(kPollInterval);
  }
}

StationDirectory::StationDirectory(Options options)
    : state_(std::make_shared<State>(std::move(options))) {
  if (COHORT_MUTANT("added_station_unknown")) state_->options.connect = nullptr;
}

StationDirectory::~StationDirectory() {
  state_->is_destroyed = true;
}

void StationDirectory::start() {
  if (!state_->options.connect) return;
  state_->options.member.process().scheduler().spawn(State::poll(state_));
}

task::Task<Result<void>> StationDirectory::resolve(std::string name) {
  const std::shared_ptr<State> state = state_;
  const Options& options = state->options;
  const bool is_known = options.stockers.contains(name) ||
                        (options.stations.contains(name) && !state->removed.contains(name));
  if (name.empty() || !options.connect) co_return Result<void>();
  if (is_known) {
    if (!state->is_current) co_await State::try_refresh(state);
    co_return Result<void>();
  }
  co_await State::refresh(state);
  const auto error = state->errors.find(name);
  if (error != state->errors.end()) co_return std::unexpected(error->second);
  co_return Result<void>();
}

bool StationDirectory::accepts(const std::string& station) const {
  if (!state_->options.connect) return state_->options.stations.contains(station);
  return !station.empty() && station.size() <= cohort::limits::kNameBytes;
}

}  // namespace cohort::services::station_service
