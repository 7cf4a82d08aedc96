#include "services/running/station_service/permit_client.h"

#include <map>
#include <optional>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/task/one_shot.h"
#include "platform/tools/group_rpc.h"
#include "services/clients/station_service/api.h"
#include "services/clients/station_service/scheduling_address.h"
#include "stations/secs/tool_causes.h"

namespace cohort::services::station_service {
namespace {

constexpr Duration kClosedPollInterval = seconds(1);
/// Maximum number of orders that one poll asks about. Further orders take turns.
constexpr std::size_t kMaxOrdersPerPoll = 64;
/// The wait for a permit's status is limited, because the job may be running unattended.
constexpr Duration kPermitStatusTimeout = seconds(30);
constexpr Duration kPermitStatusRetryDelay = millis(200);
/// Without a limit, a burst of requests could all time out in scheduling's queue, again and again.
constexpr std::size_t kMaxPermitRequests = 16;
/// The wait for a free slot counts against the permit's lifetime.
constexpr Duration kMaxPermitSlotWait = seconds(1);
constexpr Duration kPermitSlotPollInterval = millis(20);

task::Task<Result<PermitReply>> call_scheduling(client::Process& process, PermitRequest request) {
  const Result<client::GroupView> view = co_await process.look_up(kSchedulingGroup);
  if (!view) co_return std::unexpected(view.error());
  if (view->members.empty()) co_return make_error(Errc::kUnknownGroup, "scheduling has no members");
  client::Destinations to;
  to.processes.push_back(view->members.front());
  tools::CallOptions options;
  options.timeout = kPermitLifetime;
  client::Message message = wire::to_message(request);
  const auto replies =
      co_await tools::call(process, std::move(to), kPermitEntry, std::move(message), options);
  if (!replies) co_return std::unexpected(replies.error());
  co_return parse_message<PermitReply>(replies->front().message);
}

}  // namespace

struct PermitClient::State : std::enable_shared_from_this<State> {
  struct Tracked {
    std::uint64_t number = 0;
    std::string stocker;
    MonotonicTime poll_from = kNever;
    std::optional<MonotonicTime> permitted_at;
    std::size_t computations = 0;
    bool is_closed = false;
    bool bypasses_stocker = false;
    std::optional<task::OneShot<stations::JobStatus>> end;
    stations::Equipment* station = nullptr;  ///< Set once the job's end is awaited.
    std::uint8_t aborts_answered = 0;
    bool is_aborting = false;
  };

  explicit State(client::Process& member) : process(member) {}

  void apply_answer(const PermitReply::Row& answer);
  void request_abort(const std::string& key, Tracked& order, std::uint8_t request);
  PermitRequest next_check();
  static task::Task<void> poll(std::shared_ptr<State> state);

  client::Process& process;
  std::function<void(const std::string& key)> on_closed;
  std::function<void(const stations::Obstacle&)> on_abort_refused;
  std::map<std::string, Tracked> orders = {};
  std::string next_to_check = {};  ///< Key at which the next poll starts.
  bool stopped = false;
  std::size_t permit_requests = 0;  ///< Number of requests in flight.
  /// True once the scheduling service is known to support kPermitEntry.
  bool has_seen_permits = false;
};

void PermitClient::State::apply_answer(const PermitReply::Row& answer) {
  const auto found = orders.find(answer.key);
  if (stopped || found == orders.end()) return;
  Tracked& order = found->second;
  if (answer.bypass_stocker) order.bypasses_stocker = true;
  if (answer.abort_requests > order.aborts_answered) {
    request_abort(answer.key, order, answer.abort_requests);
  }
  if (!answer.closed) return;
  order.is_closed = order.bypasses_stocker = true;
  if (order.end && !order.end->is_set()) order.end->set({.key = answer.key});
  on_closed(answer.key);
}

/// If the tool does not answer, the next poll tries again. A rejected request is not repeated.
void PermitClient::State::request_abort(const std::string& key, Tracked& order,
                                        std::uint8_t request) {
  if (order.station == nullptr || order.is_aborting) return;
  auto done = [weak = weak_from_this(), key, request](const Result<void>& result) {
    const auto state = weak.lock();
    if (!state || state->stopped || !state->orders.contains(key)) return;
    Tracked& tracked = state->orders.at(key);
    tracked.is_aborting = false;
    if (!result && result.error().code != Errc::kRefused) return;
    tracked.aborts_answered = request;
    if (result) return;
    state->on_abort_refused(
        {key,
         "the tool rejected the abort (" + result.error().text + "); abort the job at the tool",
         {},
         tool_cause::kRequestRejected});
  };
  order.is_aborting = order.station->abort_job(key, std::move(done));
}

PermitRequest PermitClient::State::next_check() {
  PermitRequest request{"check"};
  auto next = orders.lower_bound(next_to_check);
  for (; next != orders.end() && request.orders.size() < kMaxOrdersPerPoll; ++next) {
    const auto& [key, order] = *next;
    if (order.is_closed || process.scheduler().now() < order.poll_from) continue;
    request.orders.push_back({order.number, key, order.stocker});
  }
  next_to_check = next == orders.end() ? "" : next->first;
  return request;
}

task::Task<void> PermitClient::State::poll(std::shared_ptr<State> state) {
  task::Scheduler& scheduler = state->process.scheduler();
  while (!state->stopped && !state->process.closed()) {
    PermitRequest request = state->next_check();
    if (state->has_seen_permits && !request.orders.empty()) {
      const auto answer = co_await call_scheduling(state->process, std::move(request));
      const PermitReply reply = answer.value_or(PermitReply());
      for (const PermitReply::Row& row : reply.orders) state->apply_answer(row);
    }
    co_await scheduler.sleep_for(kClosedPollInterval);
  }
}

PermitClient::PermitClient(client::Process& process, const OrderTable& table,
                           std::function<void(const std::string& key)> on_closed,
                           std::function<void(const stations::Obstacle&)> on_abort_refused)
    : table_(table), state_(std::make_shared<State>(process)) {
  state_->on_closed = std::move(on_closed);
  state_->on_abort_refused = std::move(on_abort_refused);
}

PermitClient::~PermitClient() {
  state_->stopped = true;
}

void PermitClient::start() {
  state_->process.scheduler().spawn(State::poll(state_));
}

void PermitClient::track(const Order& order) {
  if (order.needs_permit) state_->has_seen_permits = true;
  State::Tracked& tracked = state_->orders[order.key];
  if (tracked.computations++ > 0) return;
  tracked.number = order.number;
  tracked.stocker = order.stocker;
  // Orders without watchers were not issued by the scheduling service.
  if (!order.watchers.valid()) return;
  tracked.poll_from = state_->process.scheduler().now() + kClosedPollInterval;
}

void PermitClient::untrack(const Order& order) {
  if (--state_->orders.at(order.key).computations == 0) state_->orders.erase(order.key);
}

task::Task<Result<void>> PermitClient::acquire(Order order, std::int64_t memory_since_ns) {
  task::Scheduler& scheduler = state_->process.scheduler();
  const MonotonicTime deadline = scheduler.now() + kMaxPermitSlotWait;
  while (state_->permit_requests >= kMaxPermitRequests) {
    co_await scheduler.sleep_for(kPermitSlotPollInterval);
    if (scheduler.now() < deadline) continue;
    co_return make_error(Errc::kLimit, "waiting for a start permit: scheduling is busy");
  }
  PermitRequest request{"permit", order.number, order.key, memory_since_ns};
  ++state_->permit_requests;
  const auto answer = co_await call_scheduling(state_->process, std::move(request));
  --state_->permit_requests;
  if (!answer) {
    co_return make_error(answer.error().code,
                         "no start permit from scheduling: " + answer.error().text);
  }
  state_->apply_answer({order.key, answer->closed});
  if (!answer->granted.value_or(false)) co_return make_error(Errc::kRefused, answer->reason);
  state_->orders.at(order.key).permitted_at = state_->process.scheduler().now();
  co_return Result<void>();
}

task::Task<void> PermitClient::give_back(Order order) {
  PermitRequest request{"return", order.number, order.key};
  // Losing this request is safe: the job simply remains recorded as possibly started.
  const auto answer = co_await call_scheduling(state_->process, std::move(request));
  if (answer) state_->apply_answer({order.key, answer->closed});
}

task::Task<bool> PermitClient::may_have_permit(Order order) {
  if (COHORT_MUTANT("failover_in_setup_holds")) co_return true;
  if (COHORT_MUTANT("successor_ignores_permit")) co_return false;
  client::Process& process = state_->process;
  // After this wait, a predecessor cannot use a permit that is still on its way (guarantee V11).
  const bool may_act = co_await process.until_may_act();
  const MonotonicTime deadline = process.scheduler().now() + kPermitStatusTimeout;
  while (may_act && process.scheduler().now() < deadline) {
    PermitRequest request{"status", order.number, order.key};
    const auto answer = co_await call_scheduling(process, std::move(request));
    if (answer) {
      state_->apply_answer({order.key, answer->closed});
      co_return answer->granted.value_or(true);
    }
    co_await process.scheduler().sleep_for(kPermitStatusRetryDelay);
  }
  co_return true;
}

Interest PermitClient::interest_in(const Order& order) const {
  const auto found = state_->orders.find(order.key);
  const bool is_closed = found != state_->orders.end() && found->second.is_closed;
  return is_closed ? Interest::kGivenUp : table_.interest_in(order);
}

std::optional<MonotonicTime> PermitClient::permit_time(const std::string& key) const {
  return state_->orders.at(key).permitted_at;
}

bool PermitClient::bypasses_stocker(const std::string& key) const {
  return state_->orders.at(key).bypasses_stocker;
}

task::Task<stations::JobStatus> PermitClient::await_end(std::string key,
                                                        stations::Equipment* station) {
  task::OneShot<stations::JobStatus> end(state_->process.scheduler());
  State::Tracked& order = state_->orders.at(key);
  order.end = end;
  order.station = station;
  if (order.is_closed) end.set({.key = key});
  const std::uint64_t waiting =
      station->await_completion(key, [end](stations::JobStatus status) mutable {
        if (!end.is_set()) end.set(std::move(status));
      });
  stations::JobStatus status = co_await end.wait();
  if (order.is_closed) station->stop_waiting(waiting);
  co_return status;
}

}  // namespace cohort::services::station_service
