#include "stations/adapters/carrier_watch.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "platform/base/instrument.h"
#include "stations/host/job_messages.h"
#include "stations/host/refusal.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {

namespace {

constexpr std::size_t kMaxExpectedCarriers = 200;
constexpr Duration kCarrierPollInterval = seconds(5);
/// Time that a tool may need to update a carrier's state after ProceedWithCarrier.
constexpr Duration kProceedLag = seconds(3);
/// A wait counts as missed if two queries this far apart show it, and no event has arrived.
constexpr Duration kMissedWaitInterval = seconds(2);
constexpr int kMaxMissedWaitQueries = 5;

/// A tool without process jobs may not answer S14F1 at all.
bool has_carrier_objects(const ToolProfile& profile) {
  return profile.job.by != JobMethod::kRemoteCommand;
}

bool has_carrier_events(const ToolProfile& profile) {
  return find_event(profile, Meaning::kCarrierWaiting) != nullptr ||
         find_event(profile, Meaning::kCarrierIdRead) != nullptr ||
         find_event(profile, Meaning::kSlotMapRead) != nullptr;
}

}  // namespace

CarrierWatch::CarrierWatch(hsms::Io& io, ToolLink& link, Handlers handlers)
    : link_(link),
      handlers_(std::move(handlers)),
      slot_map_query_(link,
                      [this] {
                        handlers_.on_warning(
                            "the tool does not answer S14F1 for carriers; a slot map is checked "
                            "only if an event reports it");
                      }),
      timer_(io, [this] { poll(); }),
      missed_wait_timer_(io, [this] { query_missed_waits(); }) {}

void CarrierWatch::expect(const Job& job) {
  const ToolProfile& profile = *link_.profile();
  const bool may_wait = has_carrier_objects(profile) || has_carrier_events(profile);
  const bool is_checked = profile.carriers.auto_proceed || !is_cohort_station(profile);
  if (!is_checked || !may_wait || !job.to.empty()) return;
  for (const Job& part : split_job(job, "carrier").value_or(std::vector<Job>())) {
    const LotCarrier each = carriers_of(part).front();
    if (job_of(each.id) == job.key) continue;
    const bool is_new = expected_.insert_or_assign(each.id, Expected{part, each}).second;
    // The carrier may have arrived long before its job.
    suspect_missed_wait(expected_.at(each.id));
    if (!is_new) continue;
    order_.push_back(each.id);
    if (order_.size() <= kMaxExpectedCarriers) continue;
    expected_.erase(order_.front());
    order_.pop_front();
  }
  if (link_.profile()->carriers.ports > 0) timer_.set_in(kCarrierPollInterval);
}

void CarrierWatch::forget(const std::string& key) {
  std::erase_if(order_, [&](const std::string& id) { return expected_.at(id).job.key == key; });
  std::erase_if(expected_, [&](const auto& each) { return each.second.job.key == key; });
}

std::string CarrierWatch::job_of(const std::string& carrier) const {
  const auto found = expected_.find(carrier);
  return found == expected_.end() ? std::string() : found->second.job.key;
}

Job CarrierWatch::with_ports(const Job& job) const {
  const CarrierRules& rules = link_.profile()->carriers;
  CarrierPorts ports;
  std::set<std::uint8_t> taken;
  for (const auto& [carrier, port] : ports_) taken.insert(port);
  for (const LotCarrier& each : carriers_of(job)) {
    const auto known = ports_.find(each.id);
    if (each.port != 0) ports.emplace(each.id, each.port);
    if (known != ports_.end()) ports.insert(*known);
    if (rules.ports == 1) ports.emplace(each.id, 1);
    if (ports.contains(each.id) || !rules.bind) continue;
    std::uint8_t port = 1;
    while (taken.contains(port)) ++port;
    if (port > rules.ports) break;
    taken.insert(port);
    ports[each.id] = port;
  }
  if (ports.empty()) return job;
  Job placed = with_lots(job, all_lots(job));
  for (LotCarrier& each : placed.carriers) each.port = ports[each.id];
  return placed;
}

// ---- incoming carriers

void CarrierWatch::announce(const LotCarrier& carrier, bool is_incoming,
                            std::function<void(Result<void>)> done) {
  if (link_.is_up() && !has_carrier_objects(*link_.profile())) {
    if (carrier.is_announced == is_incoming) return done({});
    return send_announcement(carrier, is_incoming, done);
  }
  link_.ask(carrier_query(carrier.id), [this, carrier, is_incoming,
                                        done = std::move(done)](const ToolLink::Reply& reply) {
    const bool is_link_error = !reply && reply.error().code != Errc::kRefused;
    if (is_link_error) return done(std::unexpected(reply.error()));
    const bool is_known = knows_carrier(*link_.profile(), reply).value_or(carrier.is_announced);
    if (is_known == is_incoming) return done({});
    send_announcement(carrier, is_incoming, done);
  });
}

/// Announces a carrier or cancels the announcement. Succeeds if the tool does not support the
/// message, because such a tool needs no announcement.
void CarrierWatch::send_announcement(const LotCarrier& carrier, bool is_incoming,
                                     const std::function<void(Result<void>)>& done) {
  link_.run(is_incoming ? "announce" : "cancel_announcement", job_for_carrier(carrier), {},
            [id = carrier.id, done](const ConversationResult& result) {
              using enum ConversationResult::Status;
              if (result.is_done() || result.status == kUnsupported) return done({});
              if (result.status == kNoReply)
                return done(make_error(Errc::kClosed, result.error, result.cause));
              done(make_error(Errc::kInvalidArgument,
                              fmt::format("the tool rejected carrier {} ({})", id, result.error)));
            });
}

void CarrierWatch::ensure_announced(const LotCarrier& carrier,
                                    std::function<void(Result<void>)> done) {
  if (carrier.is_announced) return announce(carrier, true, std::move(done));
  send_announcement(carrier, true, done);
}

// ---- slot maps

bool CarrierWatch::check_slot_map(Expected& expected, const CarrierSnapshot& snapshot) {
  const std::string fault = carrier_fault(snapshot, expected.carrier);
  if (fault.empty()) return true;
  expected.mismatch = snapshot;
  set_obstacle(expected, fault + ": operator decision required");
  return false;
}

void CarrierWatch::check_verified(const Job& job, const std::function<void(Result<void>)>& done) {
  if (!has_carrier_objects(*link_.profile())) return done({});
  check_next(carriers_of(job), 0, done);
}

void CarrierWatch::check_next(const std::vector<LotCarrier>& carriers, std::size_t index,
                              const std::function<void(Result<void>)>& done) {
  if (index == carriers.size() || !expected_.contains(carriers[index].id)) return done({});
  const std::string id = carriers[index].id;
  slot_map_query_.ask(carrier_query(id), [=, this](const ToolLink::Reply& reply) {
    if (!reply) return done(std::unexpected(reply.error()));
    if (!expected_.contains(id))
      return done(make_error(Errc::kClosed, "the job was withdrawn before it started"));
    Expected& expected = expected_.at(id);
    if (expected.is_rejected)
      return done(make_error(Errc::kRefused, "an operator rejected carrier " + id));
    const auto snapshot = parse_carrier_reply(id, reply);
    const bool needs_check = snapshot && snapshot->slot_status == gem::Verification::kOk &&
                             snapshot->slot_map != expected.accepted_slot_map;
    if (needs_check && !COHORT_MUTANT("verified_slot_map_unchecked") &&
        !check_slot_map(expected, *snapshot))
      return done(make_error(Errc::kLimit, expected.obstacle, tool_cause::kCarrierBlocked));
    if (expected.has_verified_mismatch()) set_obstacle(expected, {});
    check_next(carriers, index + 1, done);
  });
}

// ---- carriers awaiting host verification

void CarrierWatch::poll() {
  if (!link_.is_up() || expected_.empty() || !link_.profile()->carriers.auto_proceed) return;
  // A poll could answer a request that its event answers too, and so accept an unchecked slot map.
  if (find_event(*link_.profile(), Meaning::kCarrierWaiting) != nullptr) return;
  for (const std::string& id : order_) queue_query({id});
  if (link_.profile()->carriers.ports > 0) timer_.set_in(kCarrierPollInterval);
  send_next_query();
}

void CarrierWatch::queue_query(StateQuery query) {
  if (std::ranges::count(queries_, query) == 0) queries_.push_back(std::move(query));
}

/// Sends one query at a time. A tool answers in order, so the queries for a whole batch would delay
/// every other reply beyond T3, and each retry would add to the backlog.
void CarrierWatch::send_next_query() {
  if (!link_.is_up()) queries_.clear();
  while (!is_querying_ && !queries_.empty()) {
    const StateQuery query = std::move(queries_.front());
    queries_.pop_front();
    const auto expected = expected_.find(query.carrier);
    if (expected == expected_.end()) continue;
    is_querying_ = true;
    link_.ask(carrier_query(query.carrier),
              [this, query, decisions = expected->second.decisions](const ToolLink::Reply& reply) {
                is_querying_ = false;
                on_query_reply(query, decisions, reply);
                send_next_query();
              });
  }
}

void CarrierWatch::on_query_reply(const StateQuery& query, std::uint32_t decisions,
                                  const ToolLink::Reply& reply) {
  const auto found = expected_.find(query.carrier);
  if (found == expected_.end()) return;
  Expected& expected = found->second;
  if (query.is_for_missed_wait) {
    if (expected.missed_wait_queries == 0) return;
    if (expected.decisions != decisions) return suspect_missed_wait(expected);
    return on_missed_wait_reply(expected, reply);
  }
  const auto snapshot = parse_carrier_reply(query.carrier, reply);
  if (!snapshot || expected.decisions != decisions) return;
  // A second acceptance of the ID could be taken for that of the slot map.
  const bool is_stale = snapshot->slot_status != gem::Verification::kWaitingForHost &&
                        link_.io().now() < expected.id_stale_until;
  if (!is_stale) on_snapshot(*snapshot);
}

void CarrierWatch::on_synchronized() {
  for (auto& [id, expected] : expected_) suspect_missed_wait(expected);
}

/// Without `carrier-waiting` events, poll() finds every wait.
void CarrierWatch::suspect_missed_wait(Expected& expected) {
  const ToolProfile& profile = *link_.profile();
  if (!profile.carriers.auto_proceed || find_event(profile, Meaning::kCarrierWaiting) == nullptr)
    return;
  expected.missed_wait_queries = kMaxMissedWaitQueries;
  expected.suspected_wait = Wait::kNone;
  missed_wait_timer_.set_in(kMissedWaitInterval);
}

void CarrierWatch::query_missed_waits() {
  if (!link_.is_up() || !handlers_.is_synchronized()) return;  // on_synchronized() will follow.
  for (const auto& [id, expected] : expected_) {
    if (expected.missed_wait_queries > 0) queue_query({id, true});
  }
  send_next_query();
}

/// If a wait were answered both here and for its event, the second answer could accept an unchecked
/// slot map. The event is therefore given time to arrive.
void CarrierWatch::on_missed_wait_reply(Expected& expected, const ToolLink::Reply& reply) {
  const auto snapshot = parse_carrier_reply(expected.carrier.id, reply);
  Wait wait = Wait::kNone;
  if (snapshot && waits_for_host(*snapshot))
    wait = snapshot->slot_status == gem::Verification::kWaitingForHost ? Wait::kSlotMap : Wait::kId;
  const bool is_answered = reply || reply.error().code == Errc::kRefused;
  const bool is_repeated = std::exchange(expected.suspected_wait, wait) == wait;
  if (!is_answered || (wait != Wait::kNone && !is_repeated)) {
    --expected.missed_wait_queries;
    return missed_wait_timer_.set_in(kMissedWaitInterval);
  }
  expected.missed_wait_queries = 0;
  if (!snapshot || wait == Wait::kNone || !handlers_.is_synchronized()) return;
  expected.recovered_wait = wait;
  on_snapshot(*snapshot);
}

bool CarrierWatch::on_waiting(const std::string& carrier, const ToolEvent& event) {
  if (const auto found = expected_.find(carrier); found != expected_.end()) {
    Expected& expected = found->second;
    const Wait wait = event.slot_map ? Wait::kSlotMap : Wait::kId;
    // This may be the late event of a wait that was already answered, so only a query can tell.
    if (std::exchange(expected.recovered_wait, Wait::kNone) == wait) {
      suspect_missed_wait(expected);
      return true;
    }
    expected.missed_wait_queries = 0;
  }
  CarrierSnapshot snapshot;
  snapshot.id = carrier;
  snapshot.port = event.port;
  (event.slot_map ? snapshot.slot_status : snapshot.id_status) = gem::Verification::kWaitingForHost;
  if (event.slot_map) snapshot.slot_map = parse_slot_map(*event.slot_map);
  return on_snapshot(snapshot);
}

bool CarrierWatch::on_snapshot(const CarrierSnapshot& snapshot) {
  const auto found = expected_.find(snapshot.id);
  if (snapshot.port != 0 && ports_.size() < kMaxExpectedCarriers)
    ports_[snapshot.id] = snapshot.port;
  if (found == expected_.end() || !link_.profile()->carriers.auto_proceed) return true;
  if (!waits_for_host(snapshot)) {
    if (!found->second.has_verified_mismatch()) set_obstacle(found->second, {});
    return true;
  }
  if (!check_slot_map(found->second, snapshot)) return false;
  found->second.id_stale_until = link_.io().now() + kProceedLag;
  send_decision(snapshot.id, true, [this, id = snapshot.id](const ConversationResult& result) {
    const auto expected = expected_.find(id);
    if (expected == expected_.end() || result.is_done()) return;
    set_obstacle(expected->second,
                 fmt::format("cannot proceed with carrier {} ({})", id, result.error));
  });
  return true;
}

void CarrierWatch::send_decision(const std::string& carrier, bool is_accepted,
                                 Conversations::Done done) {
  const auto expected = expected_.find(carrier);
  Job job = expected == expected_.end() ? job_for_carrier({carrier}) : expected->second.job;
  if (expected != expected_.end()) ++expected->second.decisions;
  if (const auto port = ports_.find(carrier); port != ports_.end()) {
    for (LotCarrier& each : job.carriers) each.port = port->second;
  }
  link_.run(is_accepted ? "proceed" : "reject", job, {},
            [this, carrier, is_accepted, done = std::move(done)](const ConversationResult& result) {
              const auto decided = expected_.find(carrier);
              if (result.is_done() && decided != expected_.end()) {
                decided->second.is_rejected |= !is_accepted;
                set_obstacle(decided->second, {});
              }
              done(result);
            });
}

void CarrierWatch::set_obstacle(Expected& expected, const std::string& text) {
  if (text.empty()) expected.mismatch = {};
  if (std::exchange(expected.obstacle, text) != text) handlers_.on_obstacle(expected.job.key);
}

Obstacle CarrierWatch::obstacle_of(const std::string& key) const {
  for (const auto& [id, expected] : expected_) {
    if (expected.job.key == key && !expected.obstacle.empty())
      return {key, expected.obstacle, id, tool_cause::kCarrierBlocked};
  }
  return {key, {}};
}

void CarrierWatch::decide(const std::string& carrier, bool is_accepted,
                          std::function<void(Result<void>)> done) {
  link_.when_up([this, carrier, is_accepted, done = std::move(done)](const Result<void>& up) {
    if (!up) return done(up);
    if (is_accepted && expected_.contains(carrier)) {
      Expected& expected = expected_.at(carrier);
      if (expected.mismatch.slot_map) expected.accepted_slot_map = expected.mismatch.slot_map;
      if (expected.has_verified_mismatch()) {
        set_obstacle(expected, {});
        return done({});
      }
    }
    send_decision(carrier, is_accepted, [this, done](const ConversationResult& result) {
      if (result.status == ConversationResult::Status::kNoReply) {
        return done(make_error(Errc::kClosed, result.error, result.cause));
      }
      poll();
      if (result.is_done()) return done({});
      done(make_error(Errc::kInvalidArgument,
                      "the tool rejected the request (" + result.error + ")"));
    });
  });
}

void CarrierWatch::on_event(const ToolEvent& event) {
  using Kind = CarrierNews::Kind;
  const auto notify = [&](Kind kind) { handlers_.on_news({kind, event.carrier(), event.port}); };
  if (event.port != 0 && !event.carrier().empty() && ports_.size() < kMaxExpectedCarriers) {
    ports_[event.carrier()] = event.port;
  }
  if (event.means == Meaning::kCarrierArrived) notify(Kind::kArrived);
  if (event.means == Meaning::kCarrierReady) notify(Kind::kReadyToUnload);
  if (event.means == Meaning::kCarrierRemoved) {
    std::erase_if(ports_, [&event](const auto& each) {
      return each.first == event.carrier() || each.second == event.port;
    });
    const auto gone = expected_.find(event.carrier());
    // The carrier was removed, so no operator decision is needed.
    if (gone != expected_.end()) set_obstacle(gone->second, {});
    return notify(Kind::kRemoved);
  }
  const bool may_wait = event.means == Meaning::kCarrierArrived ||
                        event.means == Meaning::kCarrierIdRead ||
                        event.means == Meaning::kSlotMapRead;
  if (may_wait) poll();
}

// ---- material state of a job

struct CarrierWatch::MaterialQuery {
  Job job;
  std::vector<LotCarrier> remaining;
  std::vector<CarrierSnapshot> snapshot;
  std::function<void(Result<Materials>)> done;
};

void CarrierWatch::look_at_materials(const Job& job, std::function<void(Result<Materials>)> done) {
  const auto query = std::make_shared<MaterialQuery>();
  query->job = job;
  query->remaining = carriers_of(job);
  query->done = std::move(done);
  query_next(query);
}

void CarrierWatch::query_next(const std::shared_ptr<MaterialQuery>& query) {
  if (query->remaining.empty()) {
    return link_.ask(wafer_query(), [query](const ToolLink::Reply& reply) {
      const bool is_link_error = !reply && reply.error().code != Errc::kRefused;
      if (is_link_error) return query->done(std::unexpected(reply.error()));
      const std::vector<WaferSnapshot> wafers = parse_wafer_reply(reply);
      query->done(Materials{progress_of(query->job, query->snapshot, wafers),
                            format_wafer_states(query->job, wafers)});
    });
  }
  const std::string id = query->remaining.back().id;
  query->remaining.pop_back();
  link_.ask(carrier_query(id), [this, id, query](const ToolLink::Reply& reply) {
    const bool is_link_error = !reply && reply.error().code != Errc::kRefused;
    if (is_link_error) return query->done(std::unexpected(reply.error()));
    if (auto snapshot = parse_carrier_reply(id, reply))
      query->snapshot.push_back(std::move(*snapshot));
    query_next(query);
  });
}

}  // namespace cohort::stations
