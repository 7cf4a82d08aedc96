#include "console/models/incidents/incident_story.h"

#include <algorithm>
#include <cstdlib>

#include "console/models/common/translate.h"
#include "console/models/news/news_text.h"

namespace cohort::console {

namespace {

using services::catalog::FailureFacts;
using services::catalog::FailureStory;

/// Maximum time from a failure to the alarm that reports it.
constexpr qint64 kAlarmDelayMs = 30'000;

/// Returns the failure that is nearest in time to the start of the incident, or null.
const Failure* findStoryFailure(const PlantState& state, const Incident& incident) {
  const AlarmSubject& subject = incident.subject;
  const bool isHost = subject.kind == AlarmKind::kHostLost;
  const bool isMember =
      subject.kind == AlarmKind::kMemberFailed || subject.kind == AlarmKind::kServiceMembers;
  if (!incident.cause.isEmpty() || (!isHost && !isMember)) return nullptr;
  const Failure* nearest = nullptr;
  qint64 nearestMs = kAlarmDelayMs;
  for (const Failure& failure : state.failures) {
    const bool fits = isHost ? failure.kind == FailureKind::kSiteFailed
                             : failure.service == subject.name && !failure.process.isEmpty() &&
                                   failure.cause.isEmpty();
    const bool isAtHost = subject.host == 0 || failure.site == subject.host;
    const qint64 distanceMs =
        failure.id == incident.failure ? 0 : std::abs(failure.sinceMs - incident.sinceMs);
    if (!fits || !isAtHost || failure.sinceMs == 0 || distanceMs > nearestMs) continue;
    nearest = &failure;
    nearestMs = distanceMs;
  }
  return nearest;
}

FailureFacts failureFactsOf(const PlantState& state, const Failure& failure) {
  const bool isHost = failure.kind == FailureKind::kSiteFailed;
  const QString host = siteName(state, failure.site);
  const QString what =
      isHost ? tr("Host %1").arg(host) : tr("The %1 member on %2").arg(failure.service, host);
  // The ID of a host's failure ends in its incarnation, as in "site 2.1".
  const QString process = isHost ? failure.id.section(u' ', 1) + u'/' : failure.process;
  FailureFacts facts{what.toStdString(), process.toStdString(), failure.detail.toStdString(),
                     failure.kind == FailureKind::kMemberFailed, failure.sinceMs};
  qint64 restoredMs = failure.clearedMs;
  for (const Failure& member : state.failures) {
    const bool isPart = isHost ? member.process.startsWith(process) : &member == &failure;
    if (!isPart || member.sinceMs < failure.sinceMs - FailureStory::kClockSkewMs) continue;
    if (findService(state, member.service) == nullptr) continue;
    if (member.membersLeft == 0) facts.stopped.push_back(member.service.toStdString());
    if (!member.isOver) facts.missing.push_back(member.service.toStdString());
    restoredMs = std::max(restoredMs, member.clearedMs);
  }
  if (failure.isOver && facts.missing.empty()) facts.restored_ms = restoredMs;
  return facts;
}

}  // namespace

std::optional<FailureStory> storyOf(const PlantState& state, const Incident& incident) {
  const Failure* const failure = findStoryFailure(state, incident);
  if (failure == nullptr) return std::nullopt;
  FailureFacts facts = failureFactsOf(state, *failure);
  const QList<NewsRow>& news = state.news;
  const auto first = std::partition_point(news.cbegin(), news.cend(), [&](const NewsRow& row) {
    return row.atMs < facts.failed_ms - FailureStory::kClockSkewMs;
  });
  const qint64 endMs =
      (facts.restored_ms != 0 ? facts.restored_ms : state.heardMs) + FailureStory::kAftermathMs;
  facts.has_all_news = first != news.cbegin() || (!news.isEmpty() && news.first().number == 1);
  for (auto row = first; row != news.cend() && row->atMs <= endMs; ++row) {
    if (isNewsGap(*row)) facts.has_all_news = false;
  }
  FailureStory story(std::move(facts));
  for (auto row = first; row != news.cend() && story.needs_news_at(row->atMs); ++row) {
    story.add(row->atMs, row->subject.toStdString(),
              [row](const char* name) { return fieldOf(*row, name).toStdString(); });
  }
  return story;
}

}  // namespace cohort::console
