#include "console/models/feed/earlier_fold.h"

#include <algorithm>
#include <tuple>

#include "console/models/feed/alarm_fold.h"

namespace cohort::console {

namespace {

/// Maximum difference between the console's and the record's timestamps for the same event.
constexpr qint64 kMaxTimestampSkewMs = 10'000;

bool isNearInTime(qint64 aMs, qint64 bMs) {
  return std::abs(aMs - bMs) <= kMaxTimestampSkewMs;
}

bool isSameFailure(const Failure& known, const Failure& read) {
  // Site and member failures have a unique id per incarnation. In contrast, a service reuses the
  // same failure id each time it drops below its minimum member count.
  const bool hasUniqueId = read.kind != FailureKind::kBelowMinimum;
  return known.id == read.id && (hasUniqueId || isNearInTime(known.sinceMs, read.sinceMs));
}

/// Returns true if the live state confirms that a recorded failure is still active. The record may
/// be out of date.
bool isStillActive(const PlantState& state, const Failure& failure) {
  if (failure.kind == FailureKind::kSiteFailed) {
    const SiteState* site = findSite(state, failure.site);
    return site != nullptr && !site->inView;
  }
  const GroupState* group = findGroup(state, failure.service);
  if (group == nullptr) return false;
  if (failure.kind == FailureKind::kBelowMinimum) {
    return group->members.size() < failure.minimum;
  }
  return std::any_of(group->missing.cbegin(), group->missing.cend(),
                     [&](const Departed& gone) { return gone.process == failure.process; });
}

/// Orders failures by time. If one event produced several failures, the cause is sorted before its
/// consequences.
bool isEarlierFailure(const Failure& a, const Failure& b) {
  const bool followsA = !a.cause.isEmpty();
  const bool followsB = !b.cause.isEmpty();
  return std::tie(a.sinceMs, a.sequence, followsA, a.id) <
         std::tie(b.sinceMs, b.sequence, followsB, b.id);
}

void joinFailures(PlantState& state, const EarlierRead& read) {
  for (Failure failure : read.failures) {
    const auto known =
        std::find_if(state.failures.begin(), state.failures.end(),
                     [&](const Failure& one) { return isSameFailure(one, failure); });
    if (known != state.failures.end() && known->sinceMs != 0) continue;
    failure.sequence = 0;
    if (!failure.isOver && !isStillActive(state, failure)) {
      failure.isOver = true;
      failure.clearedMs = read.toMs;
    }
    if (failure.kind == FailureKind::kSiteFailed && !failure.isOver) {
      // The recorded failure supersedes the less specific "absent at startup" entry.
      state.failures.removeIf([&](const Failure& one) {
        return one.kind == FailureKind::kSiteAbsent && one.site == failure.site && !one.isOver;
      });
    }
    const auto again =
        std::find_if(state.failures.begin(), state.failures.end(),
                     [&](const Failure& one) { return isSameFailure(one, failure); });
    if (again != state.failures.end()) {
      *again = failure;
    } else {
      state.failures.append(failure);
    }
  }
  std::sort(state.failures.begin(), state.failures.end(), isEarlierFailure);
}

void joinMembers(GroupState& group, const GroupState& read) {
  for (Member& member : group.members) {
    if (member.sinceMs != 0) continue;
    for (const Member& one : read.members) {
      if (one.process == member.process) member = one;
    }
  }
  for (const Departed& gone : read.missing) {
    const auto isAlreadyListed = [&gone](const auto& one) { return one.site == gone.site; };
    if (std::any_of(group.members.cbegin(), group.members.cend(), isAlreadyListed)) continue;
    if (std::any_of(group.missing.cbegin(), group.missing.cend(), isAlreadyListed)) continue;
    group.missing.append(gone);
  }
}

/// Replaces the view history with the recorded one, which includes the views that the console
/// missed while disconnected.
void joinViews(GroupState& group, const GroupState& read) {
  if (group.id != read.id || read.history.isEmpty()) return;
  QList<ViewRecord> history = read.history;
  for (ViewRecord& record : history) record.sequence = 0;
  for (const ViewRecord& record : std::as_const(group.history)) {
    if (record.number > read.view) history.append(record);
  }
  group.history = history;
}

/// Returns the commands sent by other consoles, by programs and by earlier runs of this console.
QList<CommandRecord> othersCommands(const PlantState& state, const EarlierRead& read) {
  QList<CommandRecord> others;
  for (const CommandRecord& command : read.commands) {
    const auto isMatchingCommand = [&command](const CommandRecord& own) {
      return own.action == command.action && own.target == command.target &&
             own.site == command.site && isNearInTime(own.sentMs, command.sentMs);
    };
    if (std::none_of(state.commands.cbegin(), state.commands.cend(), isMatchingCommand))
      others.append(command);
  }
  return others;
}

/// Compares postings by content, because the recorder assigns its own timestamps and sequence
/// numbers.
bool isSamePosting(const NewsRow& received, const NewsRow& read) {
  return received.subject == read.subject && received.fields == read.fields &&
         isNearInTime(received.atMs, read.atMs);
}

/// Returns the recorded postings from sequence number `first` up to, but excluding, `received`. The
/// record has no gaps, so the sequence numbers are derived by counting backwards from `received`.
QList<NewsRow> newsBefore(const NewsRow& received, quint64 first, const QList<NewsRow>& record) {
  QList<NewsRow> rows;
  auto row = std::find_if(record.crbegin(), record.crend(),
                          [&received](const NewsRow& one) { return isSamePosting(received, one); });
  quint64 number = received.number;
  while (row != record.crend() && ++row != record.crend() && number > first) {
    rows.prepend(*row);
    rows.first().number = --number;
  }
  return rows;
}

/// Adds the recorded postings that predate console startup or are missing from the live feed.
void joinNews(PlantState& state, const QList<NewsRow>& record) {
  if (record.isEmpty()) return;
  QList<NewsRow> joined;
  for (qsizetype at = 0; at < state.news.size(); ++at) {
    const NewsRow& row = state.news.at(at);
    const bool isGap = row.gapTo != 0 && at + 1 < state.news.size();
    if (isGap) {
      const QList<NewsRow> found = newsBefore(state.news.at(at + 1), row.number, record);
      const quint64 known = found.isEmpty() ? row.gapTo + 1 : found.first().number;
      if (known > row.number) joined.append(row);
      if (known > row.number) joined.last().gapTo = known - 1;
      joined += found;
    } else {
      if (at == 0 && row.gapTo == 0) joined = newsBefore(row, 1, record);
      joined.append(row);
    }
  }
  state.news = joined;
}

}  // namespace

void foldEarlier(PlantState& state, const EarlierRead& read) {
  for (GroupState& group : state.groups) {
    for (const GroupState& one : read.groups) {
      if (one.name != group.name) continue;
      joinMembers(group, one);
      joinViews(group, one);
    }
  }
  joinFailures(state, read);
  joinNews(state, read.news);
  foldRecordedAlarms(state, read.alarms);
  state.othersCommands = othersCommands(state, read);
  state.activity.replaceEarlier(read.activity);
  state.missed = read.missed;
}

MissedEvents missedSince(const PlantState& state, qint64 fromMs) {
  MissedEvents missed;
  missed.fromMs = fromMs;
  missed.toMs = state.heardMs;
  for (const Failure& failure : state.failures) {
    if (failure.sinceMs < fromMs) continue;
    if (failure.kind == FailureKind::kSiteFailed) {
      if (!missed.sites.contains(failure.site)) missed.sites.append(failure.site);
      if (!failure.isOver) missed.absent.append(failure.site);
    } else if (failure.cause.isEmpty() && !failure.service.isEmpty()) {
      ++missed.members;
    }
  }
  missed.commands =
      int(std::count_if(state.commands.cbegin(), state.commands.cend(),
                        [fromMs](const CommandRecord& one) { return one.sentMs >= fromMs; }));
  return missed;
}

}  // namespace cohort::console
