/// A self-contained incident report: root cause, consequences, user commands, plant state and
/// sensor readings.
#pragma once

#include <optional>

#include "console/models/common/time_text.h"
#include "console/models/history/history_question.h"
#include "console/models/incidents/incident.h"
#include "console/models/operations/audit_trail.h"

namespace cohort::console {

/// Time margin included in the report before and after the incident.
inline constexpr qint64 kEvidenceMarginMs = 5 * 60'000;
inline constexpr int kEvidenceSensors = 12;

/// The subject of a report.
struct EvidenceSubject {
  QString title;  ///< Report title, such as "gamma is down".
  qint64 atMs = 0;
  QStringList facts;                               ///< Details of the root cause, one per line.
  QList<std::pair<qint64, QString>> consequences;  ///< Time and description of each consequence.
  QStringList stations;                            ///< Affected stations.
  QStringList lots;
  QStringList sensors;     ///< Sensors in alarm.
  QString reportedLot;     ///< Lot whose steps and runs the report lists; may be empty.
  bool isIncident = true;  ///< False for a lot without an alarm.
};

/// Builds the report subject for an incident, host or lot row. Returns nullopt if the row does not
/// exist.
std::optional<EvidenceSubject> evidenceAbout(const PlantState& state, const QString& screen,
                                             const QString& id, Zone zone);
/// Builds the report subject for the root cause `first` and its consequences in `incidents`.
EvidenceSubject evidenceOf(const PlantState& state, const QList<Incident>& incidents,
                           const Incident& first, Zone zone);
/// Selects up to kEvidenceSensors sensors: first those in alarm, then those outside their normal
/// range, then the rest, taking one from each affected station in turn.
QList<SensorInfo> sensorsOf(const PlantState& state, const EvidenceSubject& subject);

struct EvidencePlot {
  SensorInfo sensor;
  QList<Sample> samples;
  QString fault;               ///< Error message if the samples could not be read.
  qint64 expiredBeforeNs = 0;  ///< The store's horizon, if the period starts before it.
};

/// The data collected for a report.
struct Evidence {
  EvidenceSubject subject;
  PlantStatePtr present;
  PlantStatePtr then;        ///< State at the time of the incident; null if unavailable.
  QList<AuditRow> commands;  ///< User commands, not yet filtered by time.
  QString commandsError;
  QList<NewsRow> news;
  QString newsError;
  QList<EvidencePlot> plots;
  LotDetails lotDetails;
  LotRuns lotRuns;
  QStringList lotErrors;
  qint64 createdMs = 0;
  QString createdBy;
  Zone zone = Zone::kUtc;
};

/// Renders the report as HTML5 without scripts or external resources. Escapes all text that comes
/// from the plant or from users.
/// Adds the number of CSV cells guarded against formulas to `guardedCells` if it is not null.
QByteArray evidenceHtml(const Evidence& evidence, std::int64_t* guardedCells = nullptr);
/// Returns a file name such as "evidence-2026-12-22-042559-gamma-is-down.html".
QString evidenceFileName(const EvidenceSubject& subject);

}  // namespace cohort::console
