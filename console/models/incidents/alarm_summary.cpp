#include "console/models/incidents/alarm_summary.h"

#include <QStringList>
#include <algorithm>
#include <optional>

#include "console/models/common/translate.h"
#include "services/catalog/hold_kind.h"

namespace cohort::console {

namespace {

using services::catalog::HoldKind;

constexpr std::size_t kMaxSummaryLots = 3;

/// Returns a text such as " (A-1, A-2)", or an empty string if the alarm names no lots.
QString affectedLotsSuffix(const AlarmFacts& facts) {
  QStringList names;
  for (const std::string& lot : facts.lots) {
    if (std::size_t(names.size()) < kMaxSummaryLots) names += QString::fromStdString(lot);
  }
  if (names.isEmpty()) return {};
  const QString list = names.join(QStringLiteral(", "));
  return (facts.lots.size() > kMaxSummaryLots ? tr(" (%1 and others)") : tr(" (%1)")).arg(list);
}

std::optional<HoldKind> findHoldKind(const std::string& name) {
  const auto& names = services::catalog::kHoldKindNames;
  const auto* const found = std::ranges::find(names, name);
  if (found == names.end()) return std::nullopt;
  return HoldKind(found - names.begin());
}

bool reasonQuotesCommand(HoldKind kind) {
  using enum HoldKind;
  return kind == kOutcomeUnknown || kind == kRecordsLost || kind == kWaferResults ||
         kind == kResultOwed || kind == kMissingValues || kind == kLotName;
}

QString holdKindText(HoldKind kind) {
  switch (kind) {
    case HoldKind::kUser:
      return tr("manual hold");
    case HoldKind::kChart:
      return tr("chart violation");
    case HoldKind::kOutOfSpec:
      return tr("out of spec");
    case HoldKind::kMissingValues:
      return tr("missing measurements");
    case HoldKind::kReworkLimit:
      return tr("rework limit reached");
    case HoldKind::kQueueTime:
      return tr("queue-time limit exceeded");
    case HoldKind::kOutcomeUnknown:
      return tr("job with an unknown outcome");
    case HoldKind::kSuspectWafers:
      return tr("suspect wafers");
    case HoldKind::kResistExpired:
      return tr("expired resist");
    case HoldKind::kLotName:
      return tr("invalid lot name");
    case HoldKind::kRecipeMismatch:
      return tr("recipe mismatch");
    case HoldKind::kRecordsLost:
      return tr("job records missing after a restart or restore");
    case HoldKind::kResultOwed:
      return tr("required measurement bypassed");
    case HoldKind::kLateEntry:
      return tr("late entry");
    case HoldKind::kRecall:
      return tr("recall");
    case HoldKind::kCorrection:
      return tr("corrected record");
    case HoldKind::kWaferResults:
      return tr("wafers not processed");
  }
  return {};
}

QString heldLotSummary(const AlarmFacts& facts) {
  QStringList reasons;
  bool quotesCommand = false;
  for (const services::catalog::HoldEntry& hold : facts.holds) {
    const std::optional<HoldKind> kind = findHoldKind(hold.kind);
    if (!kind) return {};
    quotesCommand = quotesCommand || reasonQuotesCommand(*kind);
    QString reason = holdKindText(*kind);
    // The station is that of the leading hold.
    if (reasons.isEmpty() && !facts.station.empty()) {
      reason = tr("%1 (%2)").arg(reason, QString::fromStdString(facts.station));
    }
    if (!reasons.contains(reason)) reasons += reason;
  }
  return quotesCommand ? tr("is held: %1").arg(reasons.join(QStringLiteral("; "))) : QString();
}

/// Returns why lots are blocked, or an empty string for other kinds of alarm.
QString blockingCauseText(AlarmKind kind) {
  switch (kind) {
    case AlarmKind::kBlockedByPm:
      return tr("it is down for PM, and there is no alternative");
    case AlarmKind::kBlockedByStation:
    case AlarmKind::kBlockedByVehicle:
      return tr("it is unavailable, and there is no alternative");
    case AlarmKind::kBlockedByStocker:
      return tr("held lots occupy all its locations");
    case AlarmKind::kBlockedByPorts:
      return tr("held lots occupy all its load ports");
    case AlarmKind::kBlockedByDedication:
      return tr("it cannot run an op that is dedicated to it");
    case AlarmKind::kBlockedByQualification:
      return tr("no tool is qualified for this recipe");
    case AlarmKind::kBlockedByRecipe:
      return tr("this recipe is not released");
    case AlarmKind::kBlockedByReticle:
      return tr("this reticle needs an inspection");
    case AlarmKind::kBlockedByResist:
      return tr("no usable bottle of this resist is installed");
    case AlarmKind::kBlockedByChart:
      return tr("its result is overdue");
    case AlarmKind::kJobsUnverified:
      return tr("its job records cannot be read after a restart");
    default:
      return {};
  }
}

}  // namespace

QString alarmSummary(const AlarmFacts& facts) {
  const AlarmKind kind = services::catalog::find_alarm_kind(facts.kind);
  const QString lots = affectedLotsSuffix(facts);
  if (const QString cause = blockingCauseText(kind); !cause.isEmpty()) {
    return tr("is blocking lots%1: %2").arg(lots, cause);
  }
  switch (kind) {
    case AlarmKind::kLotHeld:
      return heldLotSummary(facts);
    case AlarmKind::kPmSignOff:
      return tr("is down until its PM is signed off");
    case AlarmKind::kJobStalled:
      return facts.recommended.command == "lots track-out"
                 ? tr("has a job that is overdue for track-out%1").arg(lots)
                 : tr("has a stalled job%1").arg(lots);
    case AlarmKind::kLongWait:
      return tr("has an idle tool, but lots are waiting too long%1").arg(lots);
    case AlarmKind::kPlantRestored:
      return tr("was restored from a backup: later lots, ops and commands may be missing");
    case AlarmKind::kChartViolation:
      return tr("is out of control%1").arg(lots);
    case AlarmKind::kChartHoldFailed:
      return tr("could not hold an affected lot");
    default:
      return {};
  }
}

}  // namespace cohort::console
