#include "services/running/scheduling/driver/driver.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/text.h"
#include "platform/tools/coordinator_cohort.h"
#include "platform/tools/plant_level.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "services/plant_book/rules/chart_checks.h"
#include "services/plant_book/rules/command_scope.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/track_out.h"
#include "services/plant_book/types/limits.h"
#include "services/running/scheduling/driver/requests.h"
#include "services/running/scheduling/driver/tool_reconciler.h"

namespace cohort::services::scheduling {

namespace {

constexpr Duration kRetryPause = millis(200);
constexpr Duration kTickPeriod = millis(20);
/// The book's time is never older than this, so that commands of operators get a fair time.
constexpr Duration kTickAtLeast = seconds(1);
constexpr Duration kOrderWatchInterval = seconds(2);
constexpr Duration kLevelPeriod = millis(500);
/// An order is resent if it has no result after this time, or twice its planned time if longer.
constexpr dispatch::PlantTime kMinResultTimeout = 8 * stations::kPlantHour;
constexpr Duration kAnswerMargin = seconds(10);
constexpr std::size_t kMaxObstaclesInFlight = 8;

/// Returns the run of a step, or nothing if the job did not complete.
std::optional<sensors::Run> completed_run(const Driver& driver, const SchedulingState& state,
                                          const dispatch::Order& order,
                                          const station_service::OrderResult& result,
                                          WallTime now) {
  const stations::PlantClock& clock = state.clock();
  const dispatch::Command outcome =
      outcome_of(state.book().book(), order, result, driver.plant_now(), clock.factor());
  const auto* const done = std::get_if<dispatch::OrderDone>(&outcome);
  if (done == nullptr) return std::nullopt;
  // Counts back from now, because the job may have started before the plant clock was last set.
  const auto wall_time = [&](dispatch::PlantTime plant_ms) {
    const auto age_ms = static_cast<double>(driver.plant_at(now) - plant_ms) / clock.factor();
    return WallTime{now.ns - std::llround(age_ms * 1e6)};
  };
  sensors::Run run = describe_run(state.book().book(), order, result);
  run.name = state.key_of(order.id);
  run.from = wall_time(done->started_ms);
  run.to = wall_time(done->completed_ms);
  return run;
}

}  // namespace

client::Message internal_change(const dispatch::Command& command, dispatch::PlantTime at_ms) {
  client::Message change;
  change.set("command", "internal").set("bytes", dispatch::encode_command(command));
  change.set("plant_time_ms", at_ms);
  return change;
}

Driver::Driver(ServiceMember& member, SchedulingState& state, Journal& journal,
               CommandSender& sender)
    : member_(member),
      state_(state),
      journal_(journal),
      sender_(sender),
      notices_(member, state, [this] { return drives(); }),
      carrier_notices_(member, state, [this] { return drives(); }),
      context_(std::make_shared<DriverContext>(
          DriverContext{member.process(), state, [this] { return drives(); },
                        [this](dispatch::Command command) { return hand_in(std::move(command)); },
                        [this] { return journal_.durable(); }})),
      permits_(std::make_shared<PermitServer>(context_)),
      stockers_(std::make_shared<StockerSync>(context_)),
      manual_runs_(std::make_shared<ManualRunSender>(
          context_, backlog_, [&member](std::string_view text) { member.log(text); })) {
  member.process().bind_task(
      station_service::kPermitEntry, client::EntryRule(),
      [server = permits_](client::Delivery request) { return server->serve(std::move(request)); });
}

Driver::~Driver() {
  shared_->stopped = true;
  context_->stopped = true;
}

bool Driver::drives() const {
  return state_.is_open() && member_.group().valid() && member_.oldest();
}

const dispatch::Order* Driver::find_station_order(std::uint64_t number) const {
  const auto& orders = state_.book().book().orders;
  const auto found = orders.find(number);
  return found == orders.end() || found->second.track_in.awaits_track_out ? nullptr
                                                                          : &found->second;
}

dispatch::PlantTime Driver::plant_now() const {
  return time_.update(state_.clock(),
                      {member_.options().wall_now(), member_.process().scheduler().now(),
                       state_.book().book().now_ms, drives()});
}

void Driver::start(bool has_release3_file, bool has_sensor_service) {
  manual_runs_->set_has_sensor_service(has_sensor_service);
  member_.process().scheduler().spawn(tick(shared_));
  member_.process().scheduler().spawn(follow_level(shared_, has_release3_file));
  member_.process().scheduler().spawn(watch_orders(shared_));
  member_.process().scheduler().spawn(reconcile_tools(context_));
  notices_.start();
  carrier_notices_.start();
}

void Driver::look() {
  const bool drove = std::exchange(shared_->drove, drives());
  if (!shared_->drove) return;
  manual_runs_->update();
  const auto& orders = state_.book().book().orders;
  std::set<std::uint64_t> numbers = std::exchange(shared_->unattended, {});
  if (!drove) shared_->last_order = 0;
  for (auto order = orders.upper_bound(shared_->last_order); order != orders.end(); ++order) {
    shared_->last_order = order->first;
    numbers.insert(order->first);
    if (!drove) shared_->sent.insert(order->first);
  }
  for (const std::uint64_t number : numbers) {
    if (find_station_order(number) == nullptr) {
      shared_->sent.erase(number);
    } else if (shared_->under_way.insert(number).second) {
      member_.process().scheduler().spawn(carry_out(shared_, number));
    }
  }
}

void Driver::on_command(const dispatch::Command& command, const dispatch::ChangedRows& changed) {
  if (const auto* const waits = std::get_if<dispatch::OrderWaits>(&command)) {
    const auto own = obstacles_in_flight_.find(waits->order);
    if (own != obstacles_in_flight_.end()) obstacles_in_flight_.erase(own);
    send_obstacles();
  }
  using Scope = dispatch::CommandScope::Kind;
  const Scope scope = dispatch::scope_of(command, state_.book().book().level).kind;
  if (scope == Scope::kPlant || std::holds_alternative<dispatch::SetStation>(command)) {
    context_->have_tools_changed = true;
  }
  notices_.on_command(command);
  carrier_notices_.on_command(changed);
  look();
}

void Driver::order_started(std::uint64_t order, std::string remark) {
  if (!drives()) return;
  pending_obstacles_.erase(order);
  remark.resize(std::min(remark.size(), dispatch::limits::kReasonBytes));
  tell_all(dispatch::OrderStarted{order, std::move(remark)});
}

void Driver::order_waits(std::uint64_t number, std::string reason, std::string cause) {
  if (!drives() || find_station_order(number) == nullptr) return;
  if (!state_.book().book().rules().has(feature::kCauses)) cause.clear();
  pending_obstacles_[number] = {number, cut_text(std::move(reason), dispatch::limits::kReasonBytes),
                                cut_text(std::move(cause), dispatch::limits::kReasonBytes)};
  send_obstacles();
}

void Driver::send_obstacles() {
  const dispatch::Book& book = state_.book().book();
  while (!pending_obstacles_.empty() && obstacles_in_flight_.size() < kMaxObstaclesInFlight) {
    const auto [number, waits] = *pending_obstacles_.begin();
    pending_obstacles_.erase(number);
    const auto found = book.orders.find(number);
    if (found == book.orders.end() || !dispatch::supports_obstacles(book, found->second)) continue;
    const dispatch::Order& order = found->second;
    // The job's start, or an earlier report, may be on its way to the book.
    const bool may_change =
        (!order.started && order.start.state == dispatch::StartState::kPermitted) ||
        (waits.reason.empty() && obstacles_in_flight_.contains(number));
    if (!may_change && is_known(order.station, waits.reason)) continue;
    if (tell_all(waits)) obstacles_in_flight_.insert(number);
  }
}

void Driver::carriers_refused(std::uint64_t move, std::string tool, std::string reason) {
  reason = cut_text(std::move(reason), dispatch::limits::kReasonBytes);
  const bool is_news = drives() && !is_known(tool, reason);
  if (!is_news || !state_.book().book().rules().has(feature::kLoadPorts)) return;
  tell_all(dispatch::CarriersRefused{move, std::move(tool), std::move(reason)});
}

/// It is said again now and then, because the driver may have changed.
bool Driver::is_known(const std::string& station, const std::string& obstacle) const {
  const dispatch::Obstacle* const known = dispatch::obstacle_at(state_.book().book(), station);
  return obstacle == (known == nullptr ? "" : known->reason);
}

bool Driver::tell_all(const dispatch::Command& command) {
  return sender_.send(timed_change(command));
}

client::Message Driver::timed_change(const dispatch::Command& command) {
  time_sent_at_ = member_.process().scheduler().now();
  sent_time_ms_ = plant_now();
  return internal_change(command, sent_time_ms_);
}

bool Driver::needs_tick() const {
  const Duration idle = member_.process().scheduler().now() - time_sent_at_;
  // Also in an empty plant: a lot is released at the time of the last tick.
  if (idle >= kTickAtLeast) return true;
  const std::optional<dispatch::PlantTime> next = state_.book().next_tick();
  if (!next || *next > plant_now()) return false;
  // A command in flight may already carry the time.
  return sent_time_ms_ < *next || idle >= kTickPeriod;
}

Duration Driver::tick_delay() const {
  if (!drives() || !state_.is_real_time() || !shared_->under_way.empty()) return kTickPeriod;
  Duration delay = time_sent_at_ + kTickAtLeast - member_.process().scheduler().now();
  if (const auto next = state_.book().next_tick()) {
    delay = std::min(delay, millis(std::min<dispatch::PlantTime>(*next - plant_now(), 1000)));
  }
  return std::max(delay, kTickPeriod);
}

task::Task<void> Driver::tick(std::shared_ptr<Shared> shared) {
  task::Scheduler& scheduler = member_.process().scheduler();
  time_sent_at_ = scheduler.now();
  while (!shared->stopped && !member_.process().closed()) {
    if (state_.is_open()) plant_now();  // also of another driver's time, to go on with it
    if (drives()) {
      if (needs_tick()) {
        dispatch::Command tick_now = dispatch::Tick{};
        const bool handed_in = co_await hand_in(std::move(tick_now));
        if (!handed_in) co_await scheduler.sleep_for(kRetryPause);
        if (shared->stopped) co_return;
      }
      look();
    }
    co_await scheduler.sleep_for(tick_delay());
  }
}

task::Task<void> Driver::follow_level(std::shared_ptr<Shared> shared, bool has_release3_file) {
  client::Process& process = member_.process();
  const auto update_at = [this, has_release3_file](std::uint32_t level) {
    const dispatch::Book& book = state_.book().book();
    const dispatch::UseLevel use{level,
                                 has_release3_file && FeatureSet(level).has(feature::kEditions)};
    const bool is_new = level > book.level ||
                        (level == book.level && use.has_release3_file != book.has_release3_file);
    return is_new ? std::optional(use) : std::nullopt;
  };
  while (!shared->stopped && !process.closed() && update_at(kNewestLevel)) {
    if (drives()) {
      const std::uint32_t known = co_await tools::plant_level(process);
      if (shared->stopped) co_return;
      if (const auto update = update_at(std::min(known, kNewestLevel))) {
        dispatch::Command use = *update;
        static_cast<void>(co_await hand_in(std::move(use)));
        if (shared->stopped) co_return;
      }
    }
    co_await process.scheduler().sleep_for(kLevelPeriod);
  }
}

task::Task<void> Driver::carry_out(std::shared_ptr<Shared> shared, std::uint64_t order) {
  while (!shared->stopped && drives() && find_station_order(order) != nullptr) {
    const bool over = co_await attempt(order);
    if (shared->stopped || over) break;
    co_await member_.process().scheduler().sleep_for(kRetryPause);
  }
  shared->under_way.erase(order);
  shared->unattended.insert(order);
}

/// One try. The order goes out only once what led to it survives this site: it is in the log here,
/// and held by all members.
task::Task<bool> Driver::attempt(std::uint64_t number) {
  client::Process& process = member_.process();
  const bool durable = co_await journal_.durable();
  if (!durable) co_return false;
  const dispatch::Order* const found = find_station_order(number);
  if (found == nullptr) co_return true;
  dispatch::Order order = *found;
  // While this task waits, the order may get its permit or be recalled.
  const auto refresh = [this, &order] {
    const dispatch::Order* const current = find_station_order(order.id);
    if (current != nullptr) order = *current;
    return current != nullptr;
  };
  const dispatch::BookStation* const station = state_.book().book().station(order.station);
  COHORT_ASSERT(station != nullptr, "the job's station must be in the plant book");
  const std::string owner =
      station_service::owner_of(state_.book().book().family_of(*station).kind);
  const Result<client::GroupView> view = co_await process.look_up(owner);
  if (!view) co_return false;
  if (!refresh()) co_return true;
  client::Message request =
      station_service::to_message(request_of(state_.book().book(), order, state_.key_of(number)));
  request.set("watchers", member_.group());
  const bool is_repeated = !shared_->sent.insert(number).second;
  if (is_repeated && dispatch::may_have_begun(order)) request.set("again", true);
  const dispatch::PlantTime timeout_ms =
      std::max(kMinResultTimeout, 2 * max_planned_time(state_.book().book(), order));
  const auto longest = static_cast<std::int64_t>(static_cast<double>(timeout_ms) /
                                                 std::max(1e-6, state_.clock().factor()));
  const Duration timeout = kAnswerMargin + millis(longest);
  const Result<client::Message> result =
      co_await tools::call_cohort(process, view->group, station_service::kOrderEntry,
                                  std::move(request), client::Order::kTotal, timeout);
  if (!result) {
    member_.log(fmt::format("resending job {} to '{}': {}", state_.key_of(number), owner,
                            result.error().text));
    co_return false;
  }
  const auto reply = station_service::parse_message<station_service::OrderResult>(*result);
  refresh();
  co_await record_result(order, reply);
  const auto holds = holds_after(state_.book().book(), order, reply);
  for (const dispatch::HoldLot& hold : holds) {
    dispatch::Command command = hold;
    const bool held = co_await hand_in(std::move(command));
    if (!held) co_return false;  // the order is answered again, in the same way
  }
  if (!refresh()) co_return true;
  dispatch::Command outcome =
      outcome_of(state_.book().book(), order, reply, plant_now(), state_.clock().factor());
  const bool handed_in = co_await hand_in(std::move(outcome));
  co_return handed_in;
}

task::Task<void> Driver::record_result(dispatch::Order order, station_service::OrderResult result) {
  if (order.track_in.is_tracked_in && state_.book().book().orders.contains(order.id)) {
    const dispatch::Book& book = state_.book().book();
    if (find_station_order(order.id) == nullptr) co_return;
    const dispatch::Command outcome =
        outcome_of(book, order, result, plant_now(), state_.clock().factor());
    const auto* const done = std::get_if<dispatch::OrderDone>(&outcome);
    if (done != nullptr && dispatch::needs_typed_values(book, order, *done)) co_return;
  }
  HistoryBacklog* const backlog =
      dispatch::is_charted(state_.book().book(), order.station, order.recipe) ? backlog_.get()
                                                                              : nullptr;
  if (result.measured_ns != 0) {
    // Sent before the order ends, so that a successor repeats the message if this member fails.
    auto values =
        measurements_of(state_.book().book(), order, result, plant_at({result.measured_ns}));
    for (sensors::Measurements& each : values)
      co_await send_measurements(&member_, std::move(each), backlog);
  }
  if (order.kind == dispatch::OrderKind::kStep &&
      state_.book().book().rules().has(feature::kRuns)) {
    auto run = completed_run(*this, state_, order, result, member_.options().wall_now());
    if (run) co_await send_run(&member_, std::move(*run), backlog);
  }
}

task::Task<void> Driver::watch_orders(std::shared_ptr<Shared> shared) {
  const std::shared_ptr<HistoryBacklog> backlog = backlog_;  // The task may outlive the driver.
  task::Scheduler& scheduler = member_.process().scheduler();
  while (!shared->stopped && !member_.process().closed()) {
    if (context_->is_active()) {
      stockers_->update();
      for (const news::PlantAlarm& alarm : alarms_.update(
               context_->book(), stockers_->faults(), state_.clock().factor(), scheduler.now())) {
        member_.post(news::PlantAlarm::kSubject, wire::to_message(alarm));
      }
    }
    co_await backlog->resend(member_.process());
    co_await scheduler.sleep_for(kOrderWatchInterval);
  }
}

task::Task<bool> Driver::hand_in(dispatch::Command command) {
  co_return co_await sender_.apply(timed_change(command));
}

}  // namespace cohort::services::scheduling
