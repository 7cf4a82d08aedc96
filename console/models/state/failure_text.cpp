#include "console/models/state/failure_text.h"

#include "console/models/common/translate.h"
#include "console/models/state/host_names.h"
#include "services/catalog/released_texts.h"

namespace cohort::console {

namespace {

bool isWithHost(const Failure& failure) {
  return failure.cause.startsWith(QStringLiteral("site"));
}

QString whatWasSeen(const Failure& failure) {
  switch (failure.kind) {
    case FailureKind::kSiteFailed:
      return tr("The other hosts have lost contact with this host");
    case FailureKind::kSiteAbsent:
      return tr("The host was already down when this console started");
    case FailureKind::kMemberFailed:
      return isWithHost(failure) ? tr("The member's host went down")
                                 : tr("The member's process exited or was killed");
    case FailureKind::kMemberSlow:
      return tr("The member stopped making progress and was removed from the group");
    case FailureKind::kMemberKilled:
      return tr("All members of the service were killed");
    case FailureKind::kBelowMinimum:
      return tr("The service has fewer members than the plant file requires");
    case FailureKind::kBlocked:
      return tr("This host cannot reach a majority of the hosts");
  }
  return {};
}

/// "site 2: its process has exited" is what site 2 says of the lost one.
QString whatWasSaid(const PlantState& state, const QString& detail) {
  const QString words = withHostNames(state.plant, detail);
  const qsizetype end = words.indexOf(QStringLiteral(": "));
  const bool hasWitness = detail.startsWith(QStringLiteral("site ")) && end > 0;
  return hasWitness ? tr("Reported by %1: %2").arg(words.left(end), words.mid(end + 2))
                    : tr("Reason: %1").arg(words);
}

}  // namespace

QString failureSource(const PlantState& state, const Failure& failure) {
  if (failure.kind == FailureKind::kSiteFailed || failure.kind == FailureKind::kSiteAbsent ||
      failure.kind == FailureKind::kBlocked) {
    return siteName(state, failure.site);
  }
  if (failure.kind == FailureKind::kBelowMinimum) return failure.service;
  return tr("%1 on %2").arg(failure.service, siteName(state, failure.site));
}

QString failureWhat(const PlantState&, const Failure& failure) {
  switch (failure.kind) {
    case FailureKind::kSiteFailed:
    case FailureKind::kSiteAbsent:
      return tr("is down");
    case FailureKind::kMemberFailed:
      return isWithHost(failure) ? tr("is unavailable (host down)") : tr("has failed");
    case FailureKind::kMemberSlow:
      return tr("is excluded as too slow");
    case FailureKind::kMemberKilled:
      return tr("was killed with its service");
    case FailureKind::kBelowMinimum:
      return tr("is below its minimum (%1 of %2 members)")
          .arg(failure.membersLeft)
          .arg(failure.minimum);
    case FailureKind::kBlocked:
      return tr("has no quorum and is not serving requests");
  }
  return {};
}

QStringList failureEvidence(const PlantState& state, const Failure& failure, Zone zone) {
  QStringList lines = {whatWasSeen(failure)};
  if (failure.sinceMs != 0) {
    lines += tr("Detected at %1").arg(timeText(failure.sinceMs, zone, true));
  }
  if (!failure.detail.isEmpty()) lines += whatWasSaid(state, failure.detail);
  return lines;
}

std::string departureCauseOf(const Failure& failure) {
  if (!failure.departureCause.isEmpty()) return failure.departureCause.toStdString();
  return std::string(services::catalog::released_departure_cause(failure.detail.toStdString()));
}

QString departureWord(Departure why) {
  switch (why) {
    case Departure::kNone:
      return {};
    case Departure::kLeft:
      return tr("left");
    case Departure::kProcessFailed:
      return tr("failed");
    case Departure::kSiteFailed:
      return tr("lost (host down)");
    case Departure::kKilled:
      return tr("killed with its group");
    case Departure::kSlow:
      return tr("excluded as too slow");
  }
  return {};
}

}  // namespace cohort::console
