#include "services/running/scheduling/storage/archive_replicator.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/tools/group_rpc.h"
#include "services/clients/news/api.h"
#include "services/clients/scheduling/api.h"
#include "services/running/scheduling/driver/driver.h"

namespace cohort::services::scheduling {

namespace {

constexpr Duration kPeriod = seconds(1);
/// Target size of the entries in one reply. A single entry may exceed it.
constexpr std::size_t kPageBytes = 256 * 1024;
/// The alarm stays active for this many checks after a repair, so that even a quick repair is
/// noticed.
constexpr int kIncidentChecks = 30;
/// Number of consecutive checks after which a corrupt archive that cannot be synced is discarded.
/// Keeping such an archive would block log truncation.
constexpr int kMaxUndurableChecks = 60;
/// While the index is behind, each check updates it up to this many times, with pauses for other
/// work.
constexpr int kMaxIndexUpdates = 40;
constexpr Duration kIndexPause = millis(25);
constexpr const char* kDiscardedText =
    "had a damaged lot archive. It was saved as lots.db.damaged; the other sites will send a new "
    "copy. Check the disk, and verify that those sites are up: cohort services";
constexpr const char* kGapText =
    "has a gap in its lot archive that no running site can fill. Start the other sites, or restore "
    "a backup. To list the remaining lots: cohort lots";

news::PlantAlarm archive_alarm(SiteId site, std::string text) {
  return {fmt::format("site.{}.archive", site.value), fmt::format("site {}", site.value),
          std::move(text)};
}

struct PageQuery {
  std::uint64_t number = 0;  ///< The requester's archive position.
  std::uint64_t digest = 0;

  static void fields(auto& io, auto& x) { io("number", x.number), io("digest", x.digest); }
};

struct PageEntry {
  std::uint64_t number = 0;
  std::uint64_t digest = 0;
  Bytes content;

  static void fields(auto& io, auto& x) {
    io("number", x.number), io("digest", x.digest), io("content", x.content);
  }
};

}  // namespace

/// A member's reply to a request for archive entries.
struct ArchiveReplicator::Page {
  bool whole = false;
  std::uint64_t last = 0;  ///< Number of the member's last entry.
  bool same = false;       ///< True if both archives match up to the requested position.
  std::vector<PageEntry> entries;

  static void fields(auto& io, auto& x) {
    io("whole", x.whole), io("last", x.last), io("same", x.same), io("entries", x.entries);
  }
};

ArchiveReplicator::ArchiveReplicator(ServiceMember& member, const SchedulingState& state,
                                     tools::ReplicatedData& changes, LotArchive* archive,
                                     dispatch::ArchiveRules rules)
    : member_(member), state_(state), changes_(changes), archive_(archive), rules_(rules) {
  member.process().bind_update(
      kArchiveEntry, {}, [this](const client::Delivery& question) { return answer(question); });
  if (archive_ != nullptr && archive_->was_damaged_at_open()) report_incident(kDiscardedText);
}

// ---- corruption handling

bool ArchiveReplicator::is_damaged() const {
  return archive_ != nullptr && archive_->damage() && !COHORT_MUTANT("damaged_archive_kept");
}

bool ArchiveReplicator::replace_if_damaged() {
  if (!is_damaged() || member_.view().members.size() < 2) return false;
  discard();
  return true;
}

void ArchiveReplicator::discard() {
  const std::optional<Error> damage = archive_->damage();
  const Result<void> done = archive_->discard();
  if (done && damage) member_.log("damaged lot archive set aside: " + damage->text);
  record_result(done);
  has_gap_ = false;
  compared_.clear();
  ++discard_count_;
  report_incident(kDiscardedText);
}

void ArchiveReplicator::report_incident(std::string text) {
  incident_ = std::move(text);
  incident_checks_ = 0;
}

void ArchiveReplicator::update_alarm() {
  if (!state_.book().book().rules().has(feature::kArchiveAlarm)) return;
  if (!incident_.empty() && is_complete() && ++incident_checks_ > kIncidentChecks)
    incident_.clear();
  std::string text = incident_;
  if (has_failed_) {
    text = "cannot write its lot archive. Check the free space: cohort sites disk. " + write_error_;
  } else if (is_damaged()) {
    text =
        "has a damaged lot archive and no other site to repair it from. Restore a backup, or start "
        "another member of scheduling: cohort services";
  }
  if (text == alarm_text_) return;
  news::PlantAlarm alarm = archive_alarm(member_.options().site, text.empty() ? alarm_text_ : text);
  alarm.set = !text.empty();
  member_.post(alarm);
  alarm_text_ = std::move(text);
}

std::vector<news::Standing> ArchiveReplicator::standing() const {
  if (alarm_text_.empty()) return {};
  const news::PlantAlarm alarm = archive_alarm(member_.options().site, alarm_text_);
  return {news::Standing{news::PlantAlarm::kSubject, wire::to_message(alarm)}};
}

// ---- new entries from the book

void ArchiveReplicator::enqueue(std::vector<dispatch::ArchiveEntry> entries) {
  if (archive_ == nullptr) return;
  std::ranges::move(entries, std::back_inserter(waiting_));
}

/// Drops queued entries that are already archived. Replaying the log produces such duplicates.
void ArchiveReplicator::drop_known() {
  while (!waiting_.empty() && waiting_.front().number <= archive_->position().number) {
    const dispatch::ArchiveEntry& entry = waiting_.front();
    const Result<ArchivePosition> known = archive_->position_at(entry.number);
    const bool is_forgotten = known && known->number < entry.number;
    if (!known || (!is_forgotten && known->digest != entry.digest)) return;
    unsynced_.push_back(std::move(waiting_.front()));
    waiting_.pop_front();
  }
}

bool ArchiveReplicator::follows(const dispatch::ArchiveEntry& entry) const {
  const Result<ArchivePosition> before = archive_->position_at(entry.number - 1);
  return before && before->number == entry.number - 1 &&
         dispatch::next_digest(before->digest, entry.content) == entry.digest;
}

void ArchiveReplicator::record_result(const Result<void>& done) {
  if (!done && !has_failed_) {
    member_.log("cannot write the lot archive, will retry: " + done.error().text);
  }
  if (done && has_failed_) member_.log("the lot archive is writable again");
  has_failed_ = !done.has_value();
  if (!done) write_error_ = done.error().text;
}

bool ArchiveReplicator::write() {
  if (archive_ == nullptr) return true;
  if (replace_if_damaged() && has_failed_) return false;
  const bool is_written = write_waiting();
  // If a corrupt archive is the only copy, keep using it as long as writes succeed.
  if (!is_damaged() || (is_written && !has_failed_)) return is_written;
  discard();
  return !has_failed_ && write_waiting();
}

bool ArchiveReplicator::write_waiting() {
  drop_known();
  if (waiting_.empty()) return true;
  if (!follows(waiting_.front()) && !has_gap_) return false;
  // The archive can be ahead of the log if the most recent commands were lost in a restart.
  const std::uint64_t first = waiting_.front().number;
  Result<void> done =
      archive_->position().number < first ? Result<void>() : archive_->cut(first - 1);
  if (done) done = archive_->add({waiting_.begin(), waiting_.end()});
  record_result(done);
  if (!done) return false;
  std::ranges::move(std::exchange(waiting_, {}), std::back_inserter(unsynced_));
  has_gap_ = false;
  return true;
}

bool ArchiveReplicator::sync() {
  if (!archive_->is_durable()) return false;
  unsynced_.clear();
  return true;
}

std::vector<dispatch::ArchiveEntry> ArchiveReplicator::unsynced_entries() {
  if (is_safe()) return {};
  std::vector<dispatch::ArchiveEntry> entries = unsynced_;
  entries.insert(entries.end(), waiting_.begin(), waiting_.end());
  // Entries from this member's own journal may belong to a book that the group has not adopted.
  const dispatch::ArchiveState& book = state_.book().book().archive;
  if (entries.empty() || entries.back().digest != book.digest) return {};
  auto first = entries.end() - 1;
  while (first != entries.begin() &&
         dispatch::next_digest((first - 1)->digest, first->content) == first->digest) {
    --first;
  }
  entries.erase(entries.begin(), first);
  return entries;
}

bool ArchiveReplicator::is_complete() {
  if (archive_ == nullptr || !state_.is_open() || !write()) return false;
  const dispatch::ArchiveState& book = state_.book().book().archive;
  if (book.rules.lots == 0) return true;
  const ArchivePosition wanted{book.entries, book.digest};
  if (archive_->position().number > wanted.number && wanted.number > 0) {
    const Result<ArchivePosition> stored = archive_->position_at(wanted.number);
    if (stored && *stored == wanted) record_result(archive_->cut(wanted.number));
  }
  return archive_->position() == wanted || has_gap_ || wanted.number == 0;
}

// ---- transfers between members

std::optional<client::Message> ArchiveReplicator::answer(const client::Delivery& question) {
  const std::vector<ProcessId>& members = member_.view().members;
  if (std::ranges::find(members, question.sender) == members.end()) {
    return tools::refuse(member_.process(), question,
                         "only members of scheduling may request archive entries");
  }
  const auto asked = wire::from_message<PageQuery>(question.message);
  Page page;
  page.whole = is_complete();
  if (archive_ != nullptr) page.last = archive_->position().number;
  if (!asked || archive_ == nullptr || !page.whole) return wire::to_message(page);
  const Result<ArchivePosition> stored = archive_->position_at(asked->number);
  if (!stored) return tools::refuse(member_.process(), question, stored.error().text);
  // If the requested entry has been purged, it cannot be compared, so assume that it matches.
  page.same = *stored == ArchivePosition{asked->number, asked->digest} ||
              (stored->number < asked->number && asked->number < page.last);
  if (!page.same) return wire::to_message(page);
  const auto entries = archive_->entries_after(asked->number, kPageBytes);
  if (!entries) return tools::refuse(member_.process(), question, entries.error().text);
  for (const dispatch::ArchiveEntry& entry : *entries) {
    page.entries.push_back({entry.number, entry.digest, entry.content});
  }
  return wire::to_message(page);
}

task::Task<Result<ArchiveReplicator::Page>> ArchiveReplicator::ask(ProcessId member,
                                                                   ArchivePosition after) {
  client::Destinations to;
  to.processes.push_back(member);
  PageQuery question;
  question.number = after.number;
  question.digest = after.digest;
  client::Message asked = wire::to_message(question);
  const auto replies =
      co_await tools::call(member_.process(), std::move(to), kArchiveEntry, std::move(asked));
  if (!replies) co_return std::unexpected(replies.error());
  co_return wire::from_message<Page>(replies->front().message);
}

/// Discards any local entries that follow the last entry common to both archives, then appends the
/// page.
bool ArchiveReplicator::add(const Page& page, ArchivePosition after) {
  Result<void> done = archive_->position() == after ? Result<void>() : archive_->cut(after.number);
  std::vector<dispatch::ArchiveEntry> entries;
  entries.reserve(page.entries.size());
  for (const PageEntry& entry : page.entries) {
    entries.push_back({entry.number, entry.digest, entry.content});
  }
  if (done) done = archive_->add(entries);
  record_result(done);
  return done.has_value();
}

/// Fetches the entries that follow the local archive's position. If the archives differ at that
/// position, searches backward for a common entry.
task::Task<void> ArchiveReplicator::fetch() {
  const std::vector<ProcessId> members = member_.view().members;
  const ProcessId self = member_.process().id();
  const std::uint64_t discard_count = discard_count_;
  bool is_longest = true;
  bool is_older = false;  // True if this member is older than `other`.
  for (const ProcessId other : members) {
    if (other == self) is_older = true;
    if (other == self) continue;
    ArchivePosition after = archive_->position();
    for (std::uint64_t back = 1; !is_complete(); back *= 2) {
      const Result<Page> page = co_await ask(other, after);
      // Stop if the archive was discarded during the request, because the position is now stale.
      if (discard_count != discard_count_) co_return;
      if (!page) is_longest = false;
      if (!page || !page->whole) {
        const std::uint64_t own = archive_->position().number;
        if (page && (page->last > own || (page->last == own && !is_older))) is_longest = false;
        break;
      }
      is_longest = false;
      if (page->same) {
        if (page->entries.empty() || !add(*page, after)) break;
        after = archive_->position();
        back = 1;
        continue;
      }
      const auto earlier = archive_->position_at(after.number - std::min(after.number, back));
      if (!earlier) break;
      after = *earlier;
    }
  }
  if (is_complete() || !is_longest || has_failed_ || discard_count != discard_count_) co_return;
  member_.log("the lot archive has a gap that no member can fill");
  has_gap_ = true;
  report_incident(kGapText);
  // Without other sites the gap is permanent. The end of the period identifies a repeated report.
  const dispatch::Book& book = state_.book().book();
  const std::optional<RestartInfo>& info = state_.restart_info();
  if (member_.options().sites.size() > 1 || !info || !book.rules().has(feature::kLostPeriods))
    co_return;
  const Duration last_closed(info->wall_at(book.archive.past.last_closed_ms).ns);
  const Duration until = std::chrono::ceil<std::chrono::hours>(last_closed);
  const dispatch::Command record =
      dispatch::RecordLostPeriod{std::string(catalog::loss::kArchive), 0, until.count()};
  static_cast<void>(co_await changes_.update(internal_change(record, book.now_ms)));
}

/// Replaces the archive with a more complete copy from another member. This is needed if the
/// archive was recreated while the other sites were down and therefore lacks its oldest entries.
task::Task<void> ArchiveReplicator::recover_oldest_entries() {
  const std::vector<ProcessId> members = member_.view().members;
  if (members == compared_ || COHORT_MUTANT("archive_gap_stays")) co_return;
  const auto oldest = archive_->entries_after(0, 0);
  if (!oldest || state_.book().book().archive.entries == 0) co_return;
  const std::uint64_t first = oldest->empty() ? UINT64_MAX : oldest->front().number;
  const std::uint64_t discard_count = discard_count_;
  bool all_answered = true;
  for (const ProcessId other : members) {
    if (first == 1 || other == member_.process().id()) continue;
    const std::uint64_t last = archive_->position().number;
    ArchivePosition after;
    Result<Page> page = co_await ask(other, after);
    // Ignore lagging members: their additional entries may be expired ones that this member has
    // already purged.
    const bool is_current = page && page->whole && page->last >= last;
    all_answered = all_answered && is_current;
    if (!is_current || page->entries.empty() || page->entries.front().number >= first) continue;
    member_.log(
        fmt::format("copying a more complete lot archive from site {}", other.site().value));
    has_gap_ = false;
    while (page && !page->entries.empty() && discard_count == discard_count_ && add(*page, after) &&
           !is_complete()) {
      after = archive_->position();
      page = co_await ask(other, after);
    }
    co_return;
  }
  if (all_answered && discard_count == discard_count_) compared_ = members;
}

task::Task<void> ArchiveReplicator::begin() {
  const dispatch::Book& book = state_.book().book();
  if (!member_.oldest() || !book.rules().has(feature::kLotArchive) || book.archive.rules == rules_)
    co_return;
  const dispatch::Command command = dispatch::KeepArchive{rules_};
  const dispatch::PlantTime at_ms = state_.book().book().now_ms;
  const Result<client::Message> answer = co_await changes_.update(internal_change(command, at_ms));
  if (answer && !answer->flag("ok"))
    member_.log("cannot enable the lot archive: " + answer->text("error"));
}

/// Starts only at the level that has traces, so that a host that can still go back to an earlier
/// release keeps that release's file.
task::Task<void> ArchiveReplicator::update_index() {
  if (!state_.book().book().rules().has(feature::kCompleteHistory)) co_return;
  for (int update = 0; update < kMaxIndexUpdates && !member_.process().closed(); ++update) {
    const Result<bool> is_behind = archive_->update_index();
    if (!is_behind && !has_index_failed_) {
      member_.log("cannot index the lot archive, will retry: " + is_behind.error().text);
    }
    has_index_failed_ = !is_behind.has_value();
    if (!is_behind.value_or(false)) co_return;
    co_await member_.process().scheduler().sleep_for(kIndexPause);
  }
}

task::Task<void> ArchiveReplicator::run() {
  client::Process& process = member_.process();
  while (archive_ != nullptr && !process.closed()) {
    if (state_.is_open()) {
      co_await begin();
      const bool whole = is_complete();
      if (!whole) co_await fetch();
      if (whole) co_await recover_oldest_entries();
      if (whole) co_await update_index();
      // Syncing also limits the size of the WAL.
      const bool is_durable = sync();
      undurable_checks_ = is_damaged() && !is_durable ? undurable_checks_ + 1 : 0;
      if (undurable_checks_ > kMaxUndurableChecks) discard();
      update_alarm();
    }
    co_await process.scheduler().sleep_for(kPeriod);
  }
}

}  // namespace cohort::services::scheduling
