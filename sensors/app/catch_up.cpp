#include "sensors/app/catch_up.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/tools/group_rpc.h"
#include "sensors/api.h"
#include "sensors/runs/run_pages.h"

namespace cohort::sensors {

namespace {

constexpr Duration kLookAgain = millis(200);
constexpr Duration kStorePause = millis(2);
/// Rounds of comparing and fetching. One is enough unless other stores change meanwhile.
constexpr int kRounds = 10;

/// The last hour for which every member has sent its digest.
std::int64_t horizon(const std::vector<MemberDigest>& all) {
  std::int64_t hour = limits::kTimeNs / kHourNs;
  for (const MemberDigest& each : all) {
    if (each.more) hour = std::min(hour, each.hours.rbegin()->first);
  }
  return hour;
}

/// Returns the first request for each hour in which the other store may have data that this one
/// lacks.
std::vector<PageQuery> differences(const MemberDigest& own, const MemberDigest& other,
                                   std::int64_t last) {
  std::vector<PageQuery> requests;
  const WallTime from = std::max(own.kept_from, other.kept_from);
  for (const auto& [hour, digest] : other.hours) {
    const auto found = own.hours.find(hour);
    const HourDigest here = found == own.hours.end() ? HourDigest() : found->second;
    if (hour < 0 || hour > last || here == digest) continue;
    PageQuery request;
    request.hour = hour;
    const bool is_partly_deleted = from.ns > 0 && hour <= hour_of(from);
    const bool differs_only_in_slices =
        here.sum - own.recent.sum_of_hour(hour) == digest.sum - other.recent.sum_of_hour(hour);
    if (is_partly_deleted || differs_only_in_slices) {
      request.reading_slices =
          differing_slices(own.recent.readings, other.recent.readings, hour, from);
      request.event_slices = differing_slices(own.recent.events, other.recent.events, hour, from);
      if (request.reading_slices.is_empty() && request.event_slices.is_empty()) continue;
    }
    requests.push_back(std::move(request));
  }
  return requests;
}

/// Adds the next events that began in the requested slices. Returns true if there are more.
Result<bool> add_events(const Store& store, const PageQuery& question, Batch& page) {
  const WallTime from = question.event_slices.from(question.hour);
  // EventFilter::offset would not count the gaps that the store reports for damaged chunks.
  const auto found = store.events(from, question.event_slices.to(question.hour),
                                  {.min_start = from}, question.events + limits::kBatchEvents + 1);
  if (!found) return std::unexpected(found.error());
  std::uint64_t number = 0;
  for (const Event& event : *found) {
    if (number++ < question.events) continue;
    if (page.events.size() == limits::kBatchEvents) return true;
    page.events.push_back(event);
  }
  return false;
}

/// Adds the missing readings and events. Errors: kIo, kCorrupt: the store is broken.
Result<void> add_page(Store& store, const Batch& page) {
  auto ids = store.sensors();
  for (const SensorInfo& info : page.sensors) {
    if (ids.contains(info.name)) continue;
    const auto id = store.declare(info);
    if (id) ids.emplace(info.name, *id);
    const Result<void> declared = id ? Result<void>() : std::unexpected(id.error());
    if (is_broken(declared)) return declared;
  }
  for (const SensorReadings& all : page.readings) {
    const auto id = ids.find(all.sensor);
    if (id == ids.end()) continue;  // this store has no room for another sensor
    for (const Reading& reading : all.readings) {
      if (auto ok = store.append(id->second, reading); is_broken(ok)) return ok;
    }
  }
  for (const Event& event : page.events) {
    if (auto ok = store.append_event(event); is_broken(ok)) return ok;
  }
  return {};
}

task::Task<Result<void>> fetch_runs(client::Process& process, Store& store, ProcessId member,
                                    std::int64_t hour, SliceRange slices) {
  for (RunPageQuery query{hour, 0, slices};; query.offset += RunPage::kMaxRecords) {
    client::Destinations to;
    to.processes.push_back(member);
    client::Message request = wire::to_message(query);
    const auto replies =
        co_await tools::call(process, std::move(to), RunPageQuery::kEntry, std::move(request));
    if (!replies) co_return std::unexpected(replies.error());
    const auto page = wire::from_message<RunPage>(replies->front().message);
    if (!page) co_return std::unexpected(page.error());
    for (const Event& record : page->records) {
      if (auto stored = store.append_event(record); is_broken(stored)) co_return stored;
    }
    if (page->records.size() < RunPage::kMaxRecords) co_return Result<void>{};
  }
}

}  // namespace

Result<PageAnswer> read_page(const Store& store, const PageQuery& question) {
  PageAnswer answer;
  PageQuery next = question;
  const WallTime from = question.reading_slices.from(question.hour);
  const WallTime to = question.reading_slices.to(question.hour);
  if (question.sensor.empty()) {
    const auto more = add_events(store, question, answer.page);
    if (!more) return std::unexpected(more.error());
    next.events += answer.page.events.size();
    if (*more) answer.next = next;
  }
  if (question.reading_slices.is_empty()) return answer;
  const auto sensors = store.sensors();
  std::size_t left = limits::kBatchReadings;
  for (auto at = sensors.lower_bound(question.sensor); at != sensors.end() && !answer.next; ++at) {
    SensorReadings all{at->first, {}};
    bool more = false;
    const auto take = [&](const Reading& each) {
      more = left == 0;
      if (more) return false;
      all.readings.push_back(each);
      --left;
      return true;
    };
    const bool goes_on = at->first == question.sensor;
    const WallTime begin = goes_on ? WallTime{question.after.ns + 1} : from;
    if (auto ok = store.visit(at->second, begin, to, take); !ok) return std::unexpected(ok.error());
    if (!all.readings.empty()) {
      next.sensor = at->first;
      next.after = all.readings.back().time;
      answer.page.sensors.push_back(store.state(at->second).info);
      answer.page.readings.push_back(std::move(all));
    }
    if (more) answer.next = next;
  }
  return answer;
}

task::Task<Result<StoreDigest>> digest_of(client::Process& process, Store& store) {
  std::future<Result<StoreDigest>> answer = store.digest();
  while (answer.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
    co_await process.scheduler().sleep_for(kStorePause);
  }
  co_return answer.get();
}

CatchUp::CatchUp(client::Process& process, Store& store, Handlers handlers)
    : process_(process), store_(store), handlers_(std::move(handlers)) {}

void CatchUp::start(GroupId group) {
  group_ = group;
  process_.scheduler().spawn(run());
}

task::Task<void> CatchUp::run() {
  MonotonicTime next = process_.scheduler().now();
  while (!process_.closed()) {
    if (!is_due_ && process_.scheduler().now() < next) {
      co_await process_.scheduler().sleep_for(kLookAgain);
      continue;
    }
    is_due_ = false;
    const Result<void> equal = co_await until_equal();
    if (equal) {
      next = process_.scheduler().now() + kPeriod;
      handlers_.on_whole();
      continue;
    }
    if (equal.error().code == Errc::kIo || equal.error().code == Errc::kCorrupt) {
      handlers_.on_broken(equal.error());
      co_return;
    }
    is_due_ = true;
    co_await process_.scheduler().sleep_for(kLookAgain);
  }
}

task::Task<Result<void>> CatchUp::until_equal() {
  fetched_.clear();
  for (int round = 0; round < kRounds; ++round) {
    const Result<std::uint64_t> got = co_await compare();
    if (!got) co_return std::unexpected(got.error());
    if (*got == 0) co_return Result<void>{};
    handlers_.log(fmt::format("fetched {} readings and events from other members", *got));
  }
  handlers_.log(
      "this store is still out of sync with the other members; run 'cohort history members' for "
      "details");
  co_return Result<void>{};
}

/// Returns how many readings and events were fetched.
task::Task<Result<std::uint64_t>> CatchUp::compare() {
  std::uint64_t got = 0;
  std::int64_t after = -1;
  for (bool more = true; more;) {
    const auto all = co_await ask_digests(process_, group_, after);
    if (!all) co_return std::unexpected(all.error());
    const auto own = std::ranges::find(*all, process_.id(), &MemberDigest::member);
    if (own == all->end()) co_return make_error(Errc::kNotMember, "this member did not reply");
    const std::int64_t last = horizon(*all);
    more = false;
    for (const MemberDigest& other : *all) {
      more = more || other.more;
      if (other.member == own->member) continue;
      for (const PageQuery& request : differences(*own, other, last)) {
        if (!fetched_.emplace(request.hour, other.hours.at(request.hour).sum).second) continue;
        const Result<std::uint64_t> fetched = co_await fetch(other.member, request);
        if (!fetched) co_return fetched;
        got += *fetched;
      }
    }
    after = last;
  }
  co_return got;
}

task::Task<Result<std::uint64_t>> CatchUp::fetch(ProcessId from, PageQuery question) {
  const Result<StoreDigest> before = co_await digest_of(process_, store_);
  if (!before) co_return std::unexpected(before.error());
  const std::int64_t hour = question.hour;
  Result<StoreDigest> now = *before;
  for (bool more = true; more;) {
    client::Destinations to;
    to.processes.push_back(from);
    client::Message asked = wire::to_message(question);
    const auto replies =
        co_await tools::call(process_, std::move(to), protocol::kPage, std::move(asked));
    if (!replies) co_return std::unexpected(replies.error());
    const auto answer = wire::from_message<PageAnswer>(replies->front().message);
    if (!answer) co_return std::unexpected(answer.error());
    if (answer->withdrawn < handlers_.withdrawn()) {
      co_return make_error(Errc::kRefused,
                           "the page contains readings that have since been withdrawn");
    }
    if (auto ok = add_page(store_, answer->page); !ok) co_return std::unexpected(ok.error());
    if (replies->front().message.flag(RunPage::kAvailableFlag)) {
      const Result<void> fetched =
          co_await fetch_runs(process_, store_, from, hour, question.event_slices);
      if (!fetched) co_return std::unexpected(fetched.error());
    }
    // Waits for the disk, so that the store's queue does not overflow.
    now = co_await digest_of(process_, store_);
    if (!now) co_return std::unexpected(now.error());
    more = answer->next.has_value();
    question = answer->next.value_or(question);
  }
  const auto count = [hour](const StoreDigest& digest) {
    const auto found = digest.hours.find(hour);
    return found == digest.hours.end() ? 0 : found->second.readings + found->second.events;
  };
  co_return count(*now) - std::min(count(*before), count(*now));
}

}  // namespace cohort::sensors
