#include "services/running/station_service/service.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/instrument.h"
#include "services/catalog/causes.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/news/api.h"
#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "services/running/station_service/equipment_calls.h"
#include "services/running/station_service/order_results.h"
#include "stations/host/tool_profile.h"

namespace cohort::services::station_service {

namespace {

/// A drill without a kill ends by itself.
constexpr Duration kDrillPause = seconds(30);
constexpr Duration kAnnouncePause = millis(50);
/// Time for the previous owner to close its link, because a station refuses a second host.
constexpr Duration kLinkHandoverDelay = millis(20);
constexpr Duration kRoomPollInterval = millis(500);

bool is_noted_as_started(const stations::ToolNotes& notes, const std::string& key) {
  return std::ranges::any_of(notes.jobs(), [&key](const stations::JobNote& each) {
    return each.key == key && each.details && each.details->has_started;
  });
}

/// Orders without permits may reach members of release 0.2, which select by the caller's site.
tools::Affinity station_affinity(const OrderTable& table) {
  return {[](const client::Delivery& request) {
            const bool applies =
                request.message.flag("permit") && request.order == client::Order::kTotal;
            return applies ? request.message.text("station") : std::string();
          },
          [&table](const std::string& station, const std::vector<ProcessId>& members) {
            return link_owner(table, members, station);
          }};
}

/// Returns true if the event ends a job or carries values, without saying whose.
bool is_anonymous_result(const stations::EventRule& event) {
  using enum stations::Meaning;
  if (event.fields.job) return false;
  if (event.means == kMeasured) return !event.fields.carrier && !event.fields.wafer;
  return event.means == kJobComplete || event.means == kJobStopped || event.means == kJobAborted;
}

/// Returns false if any of the tool's messages could refer to either of two jobs.
bool can_overlap_jobs(const stations::Equipment& tool) {
  const stations::ToolProfile* const profile = tool.profile();
  if (profile == nullptr) return true;
  return profile->job.by != stations::JobMethod::kRemoteCommand &&
         !profile->steps.contains("undo") && !profile->steps.contains("results") &&
         std::ranges::none_of(profile->events, is_anonymous_result);
}

}  // namespace

StationService::StationService(client::Process& process, Options options)
    : options_(std::move(options)),
      orders_(process,
              {.request_entry = kOrderEntry,
               .result_entry = kResultEntry,
               .action = [this](tools::Computation c) { return act(std::move(c)); },
               .apply = [this](const client::Delivery& request,
                               const client::Message& result) { apply_result(request, result); },
               .on_takeover =
                   [this](const client::Delivery& request, ProcessId failed, ProcessId successor,
                          std::uint64_t view) { apply_takeover(request, failed, successor, view); },
               .affinity = station_affinity(table_)}),
      changes_(process,
               {.update_entry = kUpdateEntry,
                .read_entry = kReadEntry,
                .mode = tools::UpdateMode::kOrdered,
                .apply = [this](const client::Delivery& change) { return apply_change(change); },
                .read = [this](const client::Message& question) { return answer(question); }}),
      blocks_(options_.shares_blocks
                  ? std::make_unique<transport::Blocks>(process, transport::kBlockEntries,
                                                        [this] { return table_.blocks_needed(); })
                  : nullptr),
      member_(process, options_.member, domains()),
      recipes_(process, {kRecipeEntry, options_.stations, table_, gate_, member_}),
      reports_(member_),
      starts_(member_),
      permits_(
          process, table_, [this](const std::string& key) { order_changed(key); },
          [this](const stations::Obstacle& obstacle) {
            reports_.on_station_obstacle({}, obstacle);
          }),
      records_(process, table_, options_.stations, options_.stockers),
      links_(member_, {.stations = options_.stations,
                       .table = table_,
                       .on_obstacle =
                           [this](const std::string& station, const stations::Obstacle& obstacle) {
                             reports_.on_station_obstacle(station, obstacle);
                           },
                       .on_new_link =
                           [this](const std::string& station) {
                             linked_at_[station] = member_.process().scheduler().now();
                             announcer_.on_reconnect(station);
                           },
                       .relay = options_.relay.get()}),
      announcer_(
          {.member = member_, .stations = options_.stations, .table = table_, .changes = changes_}),
      notes_({.member = member_,
              .sources = options_.note_sources,
              .table = table_,
              .changes = changes_}),
      directory_({member_, options_.connect, options_.stations, options_.stockers, table_, links_,
                  notes_}),
      profiles_(member_, options_.profiles),
      moved_(process.scheduler()) {
  if (options_.member.closed) {
    gate_.guard(operators::Seal::hashed(options_.member.credentials).key());
  }
  if (blocks_) moves_.emplace(Moves::Parts{member_, table_, permits_, *blocks_, reports_, moved_});
  member_.on_view = [this](const client::ViewChange& change) {
    for (const auto& [gone, why] : change.departed) table_.member_gone(gone);
    orders_changed();
  };
}

std::vector<tools::Domain> StationService::domains() {
  tools::Domain table;
  table.name = "orders";
  table.encode = [this] { return table_.encode(); };
  table.decode = [this](ByteView bytes) { return table_.decode(bytes); };
  tools::Domain pending;
  pending.name = "pending requests";
  pending.encode = [this] { return orders_.encode_state(); };
  pending.decode = [this](ByteView bytes) { return orders_.decode_state(bytes); };
  tools::Domain gate;
  gate.name = "gate";
  gate.encode = [this] { return gate_.encode(); };
  gate.decode = [this](ByteView bytes) { return gate_.decode(bytes); };
  std::vector<tools::Domain> all{std::move(table), std::move(pending), std::move(gate)};
  if (blocks_) all.push_back(tools::domain_of("blocks", *blocks_));
  return all;
}

void StationService::orders_changed() {
  moved_.notify_all();
  links_.update();
  if (blocks_) blocks_->look();
}

void StationService::order_changed(const std::string& key) {
  moved_.notify(key);
  const OrderRow* const row = table_.find(key);
  if (row != nullptr) links_.update(row->order.station);
  const bool may_use_blocks = row == nullptr || !row->order.at.empty() || !row->order.way.empty();
  if (blocks_ && may_use_blocks) blocks_->look();
}

task::Task<Result<void>> StationService::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  orders_.attach(*joined);
  changes_.attach(*joined);
  links_.start();
  permits_.start();
  directory_.start();
  announcer_.start();
  profiles_.start();
  co_return Result<void>{};
}

task::Task<client::Message> StationService::act(tools::Computation computation) {
  const Result<Order> order = order_of(computation.request.message);
  if (!order) co_return refused_result(order.error().text);
  const OrderRow* const row = table_.find(order->key);
  if (row != nullptr && row->done) co_return row->result;
  reports_.begin(*order);
  permits_.track(*order);
  if (order->tell_start && starts_.add_caller(order->key, computation.request.sender)) {
    reports_.started(order->key);
  }
  stations::MessageLog* const log = options_.message_log.get();
  const std::uint64_t logged_job =
      log == nullptr ? 0 : log->begin_job(order->station, order->lots, computation.takeovers > 0);
  client::Message outcome = co_await run(*order, computation.takeovers);
  if (log != nullptr) log->end_job(logged_job);
  permits_.untrack(*order);
  reports_.finish(order->key);
  starts_.finish(order->key);
  co_return result_of(*order, std::move(outcome), computation.takeovers);
}

task::Task<client::Message> StationService::run(Order order, std::uint32_t takeovers) {
  Result<void> connected = co_await directory_.resolve(order.station);
  if (connected) connected = co_await directory_.resolve(order.stocker);
  if (!connected) {
    const std::string& reason = connected.error().text;
    co_return takeovers > 0 || order.was_sent ? unknown_result(reason) : refused_result(reason);
  }
  const auto station = options_.stations.find(order.station);
  if (station == options_.stations.end()) {
    co_return refused_result(fmt::format("service '{}' does not control station '{}'",
                                         options_.member.service, order.station));
  }
  co_await pause_at(kBeforeAct, order);
  std::optional<client::Message> over = co_await take_turn(order, station->second);
  if (over) co_return std::move(*over);
  if (order.needs_permit) links_.linger(order.station);
  if (order.is_cascaded && !can_overlap_jobs(*station->second)) co_await wait_for_empty_tool(order);
  const bool shares_blocks = moves_.has_value() && order.kind == "move";
  if (shares_blocks) {
    std::optional<client::Message> refusal = co_await moves_->reserve_path(order, station->second);
    if (refusal) co_return std::move(*refusal);
  } else {
    co_await tell_stocker(order);
    co_await announcer_.wait_until_idle(order);
  }
  for (stations::LotCarrier& each : order.carriers) {
    each.is_announced = table_.carriers().may_be_announced(order.station, each.id);
  }
  const Result<Started> started =
      co_await ensure_started(member_.process(), *station->second, order, terms_of(order));
  tell_takeover(order, started ? started->status.state : stations::JobState::kUnknown);
  if (!started) {
    station->second->abandon(order.key);
    co_return not_started_result(started.error());
  }
  const MonotonicTime started_at = member_.process().scheduler().now();
  tell_start(order, *started);
  reports_.started(order.key);
  co_await pause_at(kAfterStart, order);
  stations::JobStatus status;
  if (shares_blocks) {
    status = co_await moves_->end_of(order, station->second);
    if (status.state == stations::JobState::kWithdrawn) co_return withdrawn_result(order);
    if (status.state == stations::JobState::kCompleted) co_await tell_stocker(order);
  } else {
    status = co_await permits_.await_end(order.key, station->second);
  }
  const bool is_unseen = order.needs_permit && is_end_unseen(order, *started, started_at);
  // Scheduling may get the result much later, so a job without times is timed here.
  const bool is_timed = order.needs_permit && status.completed_ms == 0 && !is_unseen;
  const std::optional<MonotonicTime> permitted_at = permits_.permit_time(order.key);
  const Duration end_age = COHORT_MUTANT("job_dated_when_found") ? Duration(0) : status.max_end_age;
  const Duration observed =
      member_.process().scheduler().now() - permitted_at.value_or(started_at) - end_age;
  client::Message outcome = co_await end_of(order, station->second, std::move(status));
  if (is_unseen) outcome.set("end_unseen", true);
  if (is_timed) outcome.set("observed_ns", observed.count()).set("start_unseen", !permitted_at);
  co_return outcome;
}

bool StationService::is_end_unseen(const Order& order, const Started& started,
                                   MonotonicTime started_at) {
  constexpr Duration kMaxSpoolDelay = seconds(10);
  if (started.status.state != stations::JobState::kRunning) return true;
  const auto link = linked_at_.find(order.station);
  return link != linked_at_.end() && link->second > started_at &&
         member_.process().scheduler().now() - link->second < kMaxSpoolDelay;
}

/// Only what is complete at the station is done. The station has its acknowledgements before the
/// result goes out: else it could repeat this job's end to a member that waits for the next job.
task::Task<client::Message> StationService::end_of(Order order, stations::Equipment* station,
                                                   stations::JobStatus status) {
  co_await notes_.wait_until_replicated(order.station);
  if (status.state == stations::JobState::kCompleted) {
    co_await pause_at(kAfterCompletion, order);
    co_return completed_result(order, status);
  }
  const bool ended_early = status.state != stations::JobState::kUnknown;
  if (!ended_early && !status.forgets) {
    co_return unknown_result("the station lost its job records during the job");
  }
  const Result<stations::Materials> seen =
      co_await materials_of(member_.process().scheduler(), *station, order);
  const bool is_clear = seen && seen->progress != stations::Progress::kUnclear;
  client::Message outcome = unknown_result(unknown_reason(status));
  if (ended_early) outcome = aborted_result(order, status);
  if (is_clear) {
    outcome.set("reason", fmt::format("{}; {}", outcome.text("reason"), words_for(*seen)));
  }
  co_return outcome;
}

/// Where any member may ask the station, its memory is announced with the order. A link that one
/// member keeps comes with the announcement: so the station's memory needs another one.
task::Task<std::optional<client::Message>> StationService::take_turn(Order order,
                                                                     stations::Equipment* station) {
  std::optional<std::int64_t> since = order.permit_memory_ns;
  const bool takes_link = order.needs_permit && links_.may_linger_elsewhere(order.station);
  if (since == 0 && PersistentLinks::connects_per_order(*station) && !takes_link) {
    std::function<bool()> goes_on = [this, order] { return is_worth_asking(order); };
    since = co_await memory_since(member_.process(), *station, order.key, std::move(goes_on),
                                  hindrances_of(order));
  }
  if (!since) co_return not_asked(order);
  const Claim claim = co_await wait_for_turn(order, *since);
  if (claim == Claim::kDone) co_return table_.find(order.key)->result;
  if (claim == Claim::kClosed)
    co_return refused_result("the connection to the site daemon is closed");
  if (takes_link) co_await member_.process().scheduler().sleep_for(kLinkHandoverDelay);
  co_return std::nullopt;
}

bool StationService::is_worth_asking(const Order& order) const {
  const Interest interest = permits_.interest_in(order);
  if (interest == Interest::kGivenUp) return false;
  const OrderRow* const row = table_.find(order.key);
  if (order.needs_permit && order.was_sent) return true;
  return interest == Interest::kWanted || (row != nullptr && row->memory_since_ns.has_value());
}

client::Message StationService::not_asked(const Order& order) const {
  const OrderRow* const row = table_.find(order.key);
  if (row != nullptr && row->memory_since_ns)
    return unknown_result("the vehicle was taken out of service");
  if (order.needs_permit && order.was_sent)
    return unknown_result("the station was taken out of service");
  return refused_result("withdrawn before it was sent to the vehicle");
}

Hindered StationService::hindrances_of(const Order& order) {
  return [this, key = order.key](const Error& why) { reports_.on_start_failed(key, why); };
}

task::Task<void> StationService::announce_memory(Order order, std::int64_t memory_since_ns) {
  client::Process& process = member_.process();
  bool announced = false;
  while (!process.closed()) {
    const OrderRow* const row = table_.find(order.key);
    if (row == nullptr || row->done || row->memory_since_ns.value_or(0) != 0) co_return;
    if (!announced) announced = announce(order, memory_since_ns);
    if (announced) {
      co_await moved_.wait(order.key);
    } else {
      co_await process.scheduler().sleep_for(kAnnouncePause);
    }
  }
}

StartTerms StationService::terms_of(const Order& order) {
  const OrderRow* const row = table_.find(order.key);
  StartTerms terms;
  terms.recipe = required_recipe(order);
  terms.memory_since_ns = row->memory_since_ns.value_or(0);
  terms.may_have_begun = row->may_have_begun || order.was_sent;
  terms.is_resumed = (terms.may_have_begun || table_.may_be_half_prepared(order)) &&
                     !COHORT_MUTANT("preparation_not_undone");
  terms.announce_memory = [this, order](std::int64_t memory_since_ns) {
    return announce_memory(order, memory_since_ns);
  };
  terms.interest = [this, order] { return permits_.interest_in(order); };
  if (order.needs_permit) {
    terms.acquire_permit = [this, order](std::int64_t memory_since_ns) {
      return permits_.acquire(order, memory_since_ns);
    };
    terms.return_permit = [this, order] { return permits_.give_back(order); };
  }
  // A job that is known to have started is taken over at once, so that its events are replicated.
  const bool has_started = is_noted_as_started(table_.notes_of(order.station), order.key) &&
                           !COHORT_MUTANT("successor_ignores_permit");
  // Transfers are excluded: Moves::reserve_path() acquires no blocks for one that may have started.
  if (order.needs_permit && order.kind == "step" && !has_started) {
    terms.may_have_permit = [this, order] { return permits_.may_have_permit(order); };
  }
  terms.hindered = hindrances_of(order);
  return terms;
}

/// Waits until this computation is the one that acts for the order. What makes a member act on the
/// world has to survive the death of its site. So the request and the announcement are safe
/// multicasts: all member sites hold both before the station hears of the order.
task::Task<StationService::Claim> StationService::wait_for_turn(Order order,
                                                                std::int64_t memory_since_ns) {
  client::Process& process = member_.process();
  bool announced = false;
  while (!process.closed()) {
    if (rejected_.erase(order.key) > 0) {
      announced = false;
      co_await wait_for_room(order);
    }
    const OrderRow* const row = table_.find(order.key);
    if (row != nullptr && row->done) co_return Claim::kDone;
    const bool taken = row != nullptr && row->coordinator.valid();
    const bool mine = taken && row->coordinator == process.id();
    const bool known = taken && row->memory_since_ns.has_value();
    if (mine && known && acting_.insert(order.key).second) co_return Claim::kActs;
    const bool waits = taken && (known || !mine);
    if (waits) announced = false;
    if (!waits && !announced) announced = announce(order, memory_since_ns);
    if (waits || announced) {
      co_await moved_.wait(order.key);
    } else {
      co_await process.scheduler().sleep_for(kAnnouncePause);
    }
  }
  co_return Claim::kClosed;
}

task::Task<void> StationService::wait_for_room(Order order) {
  const std::string reason =
      fmt::format("service '{}' is at its limit of {} running jobs; this job starts when one ends",
                  options_.member.service, OrderTable::max_running(order));
  while (!member_.process().closed() && !table_.has_room_for(order)) {
    reports_.on_start_failed(order.key, {Errc::kLimit, reason});
    co_await member_.process().scheduler().sleep_for(kRoomPollInterval);
  }
}

task::Task<void> StationService::wait_for_empty_tool(Order order) {
  while (!member_.process().closed() && table_.has_earlier_job(order) &&
         permits_.interest_in(order) == Interest::kWanted) {
    co_await member_.process().scheduler().sleep_for(kRoomPollInterval);
  }
}

bool StationService::announce(const Order& order, std::int64_t memory_since_ns) {
  Order told = order;  // the others have the recipe in the request
  told.recipe_text.clear();
  told.bodies.clear();
  told.carriers.clear();
  told.quantities.reset();
  client::Message change = to_message(told);
  change.set("change", "begun").set("memory_since_ns", memory_since_ns);
  client::Destinations to;
  to.groups.push_back(member_.group());
  const Result<void> sent = member_.process().multicast(
      client::Order::kTotal, std::move(to), kUpdateEntry, change, client::Safety::kSafe);
  if (!sent)
    member_.log(
        fmt::format("cannot announce job {} to the members: {}", order.key, sent.error().text));
  return sent.has_value();
}

/// Steps begin once the stocker has let the carriers go, moves are over once it has them. Its
/// refusals are only logged here: scheduling's StockerSync corrects them or raises an alarm.
task::Task<void> StationService::tell_stocker(Order order) {
  const auto stocker = options_.stockers.find(order.stocker);
  if (stocker == options_.stockers.end()) co_return;
  const bool comes = order.kind == "move";
  stations::Job job;
  job.key = order.key + (comes ? "/in" : "/out");
  job.station = order.stocker;
  job.step = order.step;
  job.lots = order.lots;
  job.carriers = order.carriers;
  job.product = order.product;
  job.recipe = comes ? stations::kStoreCarriers : stations::kRetrieveCarriers;
  StartTerms terms;
  terms.interest = [this, key = order.key] {
    return permits_.bypasses_stocker(key) ? Interest::kGivenUp : Interest::kWanted;
  };
  terms.hindered = [this, key = order.key](const Error& why) {
    reports_.on_start_failed(
        key, {why.code, "stocker: " + why.text, std::string(catalog::cause::kStockerBlocked)});
  };
  const Result<Started> told =
      co_await ensure_started(member_.process(), *stocker->second, job, std::move(terms));
  if (told) co_return;
  stocker->second->abandon(job.key);
  member_.log(fmt::format("job {}: cannot notify the stocker: {}", order.key, told.error().text));
}

task::Task<void> StationService::pause_at(std::string_view phase, Order order) {
  if (!options_.drills || table_.drill() != phase) co_return;
  client::Message claim;
  claim.set("change", "claim").set("phase", phase);
  const Result<client::Message> granted = co_await changes_.update(std::move(claim));
  if (!granted || !granted->flag("granted")) co_return;
  post_drill(phase, order);
  co_await member_.process().scheduler().sleep_for(kDrillPause);
}

void StationService::tell_start(const Order& order, const Started& started) {
  if (!started.remark.empty()) {
    member_.log(fmt::format("job {}: {}", order.key, started.remark));
  }
  starts_.started(order.key,
                  wire::to_message(StartReport{order.number, order.key, started.status.started_ms,
                                               started.remark}));
}

client::Message StationService::result_of(const Order& order, client::Message outcome,
                                          std::uint32_t takeovers) const {
  outcome.set("order", order.number).set("key", order.key);
  if (outcome.has("values") || outcome.has("results") || outcome.has("measured")) {
    outcome.set("measured_ns", options_.member.wall_now().ns);
  }
  outcome.set("takeovers", std::int64_t{takeovers});
  outcome.set("coordinator", member_.process().id());
  outcome.set("coordinator_site", int{options_.member.site.value});
  return outcome;
}

}  // namespace cohort::services::station_service
