#include "sensors/app/catch_up.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/plant_level.h"
#include "sensors/api.h"
#include "sensors/app/legacy_pages.h"
#include "sensors/runs/run_pages.h"

namespace cohort::sensors {

namespace {

constexpr Duration kLookAgain = millis(200);
constexpr Duration kStorePause = millis(2);
/// Rounds of comparing and fetching. One is enough unless other stores change meanwhile.
constexpr int kRounds = 10;

/// The last hour for which every member has sent its digest.
std::int64_t last_common_hour(const std::vector<MemberDigest>& all) {
  std::int64_t hour = limits::kTimeNs / kHourNs;
  for (const MemberDigest& each : all) {
    if (each.more) hour = std::min(hour, each.hours.rbegin()->first);
  }
  return hour;
}

/// Returns the other members that have caught up, or all other members if none has.
std::vector<const MemberDigest*> sources_of(const std::vector<MemberDigest>& all, ProcessId own) {
  std::vector<const MemberDigest*> sources;
  for (const MemberDigest& each : all) {
    if (each.member != own) sources.push_back(&each);
  }
  if (std::ranges::any_of(sources, &MemberDigest::is_whole)) {
    std::erase_if(sources, [](const MemberDigest* each) { return !each->is_whole; });
  }
  return sources;
}

/// Returns the source that keeps a class longest. Requires: there is one.
const MemberDigest& best_source(const std::vector<const MemberDigest*>& sources, DataClass which) {
  return *std::ranges::min(
      sources, {}, [which](const MemberDigest* each) { return each->complete_from(which); });
}

/// Returns true if `other` has more of an hour that `own` keeps whole.
bool has_more(const MemberDigest& other, const MemberDigest& own, std::int64_t last) {
  return std::ranges::any_of(other.hours, [&](const auto& hour) {
    if (hour.first > last || hour.first * kHourNs < own.kept_from.ns) return false;
    const auto found = own.hours.find(hour.first);
    return found == own.hours.end() || found->second.items() < hour.second.items();
  });
}

bool is_damaged(const MemberDigest& member) {
  return member.classes && member.classes->damaged_from;
}

/// Returns false if `source` may have restarted the group on an empty disk. Such a member has no
/// horizon, even once it has copied all that `own` still holds.
bool covers_history(const ClassUsage& source, const ClassUsage& own) {
  return source.items >= own.items && (source.complete_from.ns > 0 || own.complete_from.ns == 0 ||
                                       hour_of(source.oldest) < hour_of(own.complete_from));
}

/// Allows another request for each hour of which `other` still has more. The earlier request may
/// have gone to a member whose files turned out to be corrupt.
void forget_incomplete_hours(const MemberDigest& own, const MemberDigest& other,
                             FetchedHours& fetched) {
  if (fetched.empty()) return;
  const auto forget = [&](DataClass which, const HourDigests& here, const HourDigests& there) {
    const WallTime from = own.classes.value().usage[which].accepts_from;
    for (const auto& [hour, digest] : there) {
      const auto found = here.find(hour);
      const HourDigest held = found == here.end() ? HourDigest() : found->second;
      if (hour * kHourNs < from.ns || held.items() >= digest.items()) continue;
      fetched.erase({which, hour, held.sum - digest.sum});
    }
  };
  forget(DataClass::kReadings, own.hours, other.hours);  // As plan_pages() records them.
  if (!other.classes) return;
  for (const DataClass which : kDataClasses)
    forget(which, own.hours_of(which), other.hours_of(which));
}

task::Task<Result<client::Message>> ask_member(client::Process& process, ProcessId member,
                                               std::uint8_t entry, client::Message request) {
  client::Destinations to;
  to.processes.push_back(member);
  auto replies = co_await tools::call(process, std::move(to), entry, std::move(request));
  if (!replies) co_return std::unexpected(replies.error());
  co_return std::move(replies->front().message);
}

task::Task<Result<void>> fetch_runs(client::Process& process, Store& store, ProcessId member,
                                    std::int64_t hour, SliceRange slices) {
  for (RunPageQuery query{hour, 0, slices};; query.offset += RunPage::kMaxRecords) {
    const auto reply =
        co_await ask_member(process, member, RunPageQuery::kEntry, wire::to_message(query));
    if (!reply) co_return std::unexpected(reply.error());
    const auto page = wire::from_message<RunPage>(*reply);
    if (!page) co_return std::unexpected(page.error());
    for (const Event& record : page->records) {
      if (auto stored = store.append_event(record); is_broken(stored)) co_return stored;
    }
    if (page->records.size() < RunPage::kMaxRecords) co_return Result<void>{};
  }
}

}  // namespace

task::Task<Result<StoreDigest>> digest_of(client::Process& process, Store& store, HourPage page) {
  std::future<Result<StoreDigest>> answer = store.digest(page);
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
    if (!is_due_ && !store_.needs().repair && process_.scheduler().now() < next) {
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
  const Result<StoreDigest> before = co_await digest_of(process_, store_, kNoHours);
  if (!before) co_return std::unexpected(before.error());
  Comparison comparison;
  for (int round = 0; round < kRounds && !comparison.is_converged; ++round) {
    const Result<void> compared = co_await compare(comparison);
    if (!compared) co_return compared;
    if (comparison.received == 0) continue;
    handlers_.log(
        fmt::format("fetched {} readings and events from other members", comparison.received));
  }
  if (!comparison.is_converged) {
    handlers_.log(
        "this store is still out of sync with the other members; run 'cohort history members' for "
        "details");
  }
  const auto is_repairing = [this](const MemberDigest& member) {
    return member.member != process_.id() && member.is_whole && is_damaged(member);
  };
  if (!has_caught_up_ && std::ranges::any_of(comparison.members, is_repairing)) {
    // That member's lost data is in no digest until it has been fetched or marked as a gap.
    co_return make_error(Errc::kRefused, "another member is repairing its store");
  }
  resolve_damage(*before, comparison, adopt_horizons(comparison));
  has_caught_up_ = true;
  has_missed_data_ = false;
  // The horizons must be in effect before this member answers queries.
  const Result<StoreDigest> after = co_await digest_of(process_, store_, kNoHours);
  co_return after ? Result<void>() : std::unexpected(after.error());
}

task::Task<Result<void>> CatchUp::compare(Comparison& comparison) {
  comparison.received = 0;
  comparison.is_converged = true;
  std::int64_t after = -1;
  for (bool more = true; more;) {
    auto all = co_await ask_digests(process_, group_, after);
    if (!all) co_return std::unexpected(all.error());
    const auto own = std::ranges::find(*all, process_.id(), &MemberDigest::member);
    if (own == all->end()) co_return make_error(Errc::kNotMember, "this member did not reply");
    const auto sources = sources_of(*all, own->member);
    for (const DataClass which : kDataClasses) {
      if (!sources.empty()) inherited_[which] = best_source(sources, which).complete_from(which);
    }
    for (const MemberDigest* const other : sources) {
      forget_incomplete_hours(*own, *other, comparison.fetched);
    }
    const std::int64_t last = last_common_hour(*all);
    // A member that is catching up announces when it is done, and is compared then.
    for (const MemberDigest* const other : sources) {
      if (has_caught_up_ && !other->is_whole) continue;
      const Result<void> fetched = co_await fetch_from(*own, *other, last, comparison);
      if (!fetched) co_return fetched;
    }
    more = std::ranges::any_of(*all, &MemberDigest::more);
    after = last;
    comparison.members = std::move(*all);
  }
  co_return Result<void>{};
}

task::Task<Result<void>> CatchUp::fetch_from(const MemberDigest& own, const MemberDigest& other,
                                             std::int64_t last, Comparison& comparison) {
  const FeatureSet features = co_await tools::plant_features(process_);
  std::vector<CopyQuery> copies;
  std::vector<PageQuery> pages;
  if (features.has(feature::kLongHistory) && other.classes) {
    copies = plan_copies(own, other, last, comparison.fetched);
  } else {
    pages = plan_pages(own, other, last, comparison.fetched);
  }
  has_missed_data_ = has_missed_data_ || has_more(other, own, last);
  for (std::size_t i = 0; i < copies.size() + pages.size(); ++i) {
    comparison.is_converged = false;
    auto fetching = pages.empty() ? fetch(other.member, copies[i]) : fetch(other.member, pages[i]);
    const Result<std::uint64_t> count = co_await std::move(fetching);
    if (!count) co_return std::unexpected(count.error());
    comparison.received += *count;
  }
  co_return Result<void>{};
}

Result<void> CatchUp::check_withdrawn(std::int64_t page_withdrawn) const {
  if (page_withdrawn >= handlers_.withdrawn()) return {};
  return make_error(Errc::kRefused, "the page contains readings that have since been withdrawn");
}

task::Task<Result<std::uint64_t>> CatchUp::fetch(ProcessId from, CopyQuery query) {
  std::uint64_t received = 0;
  for (std::optional next = std::move(query); next;) {
    const auto reply =
        co_await ask_member(process_, from, CopyQuery::kEntry, wire::to_message(*next));
    if (!reply) co_return std::unexpected(reply.error());
    auto page = wire::from_message<CopyPage>(*reply);
    if (!page) co_return std::unexpected(page.error());
    // Waiting here lets the disk write one page while the next is on its way.
    const Result<StoreDigest> written = co_await digest_of(process_, store_, kNoHours);
    if (!written) co_return std::unexpected(written.error());
    if (auto ok = check_withdrawn(page->withdrawn); !ok) co_return std::unexpected(ok.error());
    next = page->next;
    const Result<std::uint64_t> count = add_copy_page(store_, std::move(*page));
    if (!count) co_return count;
    received += *count;
  }
  co_return received;
}

task::Task<Result<std::uint64_t>> CatchUp::fetch(ProcessId from, PageQuery question) {
  std::uint64_t received = 0;
  for (std::optional next = question; next;) {
    const auto reply =
        co_await ask_member(process_, from, protocol::kPage, wire::to_message(*next));
    if (!reply) co_return std::unexpected(reply.error());
    const auto answer = wire::from_message<PageAnswer>(*reply);
    if (!answer) co_return std::unexpected(answer.error());
    if (auto ok = check_withdrawn(answer->withdrawn); !ok) co_return std::unexpected(ok.error());
    const Result<std::uint64_t> count = add_page(store_, answer->page);
    if (!count) co_return count;
    received += *count;
    if (reply->flag(RunPage::kAvailableFlag)) {
      const Result<void> fetched =
          co_await fetch_runs(process_, store_, from, question.hour, question.event_slices);
      if (!fetched) co_return std::unexpected(fetched.error());
    }
    // Waits for the disk, so that the store's queue does not overflow.
    const Result<StoreDigest> written = co_await digest_of(process_, store_, kNoHours);
    if (!written) co_return std::unexpected(written.error());
    next = answer->next;
  }
  co_return received;
}

/// A store that has missed data is complete only from its source's horizon, unless it turns out to
/// have seen everything that the source has.
PerClass<WallTime> CatchUp::adopt_horizons(const Comparison& comparison) {
  const MemberDigest& own =
      *std::ranges::find(comparison.members, process_.id(), &MemberDigest::member);
  const auto sources = sources_of(comparison.members, own.member);
  PerClass<WallTime> horizons;
  for (const DataClass which : kDataClasses) {
    const ClassUsage& usage = own.classes.value().usage[which];
    horizons[which] = usage.complete_from;
    const MemberDigest* const source = sources.empty() ? nullptr : &best_source(sources, which);
    const bool is_comparable = source != nullptr && source->classes && comparison.is_converged;
    const std::uint64_t correction =
        is_comparable ? source->classes->usage[which].lifetime_sum - usage.lifetime_sum : 0;
    if (is_comparable && correction == 0) continue;
    const bool was_behind = !has_caught_up_ || has_missed_data_;
    const WallTime horizon =
        source == nullptr ? inherited_[which] : std::max(inherited_[which], usage.accepts_from);
    const bool is_reliable = is_comparable && source->is_whole && !is_damaged(*source) &&
                             covers_history(source->classes->usage[which], usage);
    if (horizon > usage.complete_from ? was_behind : is_reliable) {
      store_.adopt_horizon(which, horizon, is_reliable ? correction : 0);
      horizons[which] = horizon;
    }
  }
  return horizons;
}

void CatchUp::resolve_damage(const StoreDigest& before, const Comparison& comparison,
                             const PerClass<WallTime>& horizons) {
  if (!before.damaged_from) return;
  const MemberDigest& own =
      *std::ranges::find(comparison.members, process_.id(), &MemberDigest::member);
  const auto sources = sources_of(comparison.members, own.member);
  // The damage may be in either class, but equal checksums show that a class has lost nothing.
  const auto is_restored = [&](DataClass which) {
    return std::ranges::any_of(sources, [&](const MemberDigest* source) {
      if (!source->is_whole || is_damaged(*source)) return false;
      return source->complete_from(which) <= std::max(*before.damaged_from, horizons[which]) ||
             (source->classes && source->classes->usage[which].lifetime_sum ==
                                     own.classes.value().usage[which].lifetime_sum);
    });
  };
  const bool is_repaired =
      comparison.is_converged && std::ranges::all_of(kDataClasses, is_restored);
  store_.resolve_damage(before.last_damage, is_repaired);
  if (!is_repaired && has_caught_up_) handlers_.on_gaps_stored();
}

}  // namespace cohort::sensors
