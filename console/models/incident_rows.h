/// The rows of the screen Incidents: each first cause, and below it, if unfolded, what followed.
#pragma once

#include "console/models/incident.h"
#include "console/models/list_model.h"
#include "console/models/time_text.h"

namespace cohort::console {

enum class IncidentScope { kOpen, kUnseen, kShelved, kSuppressed, kOutOfService, kEarlier };

struct IncidentRow {
  Incident incident;
  bool isUnfolded = false;
  bool operator==(const IncidentRow&) const = default;
};

/// The column that folds and unfolds by a click.
inline constexpr int kFoldColumn = 1;

/// Cells are made when they are seen, so that thousands of alarms cost little.
class IncidentTable : public ListModel<IncidentRow> {
 public:
  explicit IncidentTable(QObject* parent = nullptr);
  void setZone(Zone zone);

 protected:
  QString idOf(const IncidentRow& row) const override { return row.incident.id; }
  Cell cellOf(const IncidentRow& row, int column) const override;

 private:
  Zone zone_ = Zone::kUtc;
};

/// Requires: `incidents` in the order of incidentsOf(), or of earlierIncidents().
/// `unfolded`: ids of first causes; with `all` every one is.
QList<IncidentRow> incidentRows(const QList<Incident>& incidents, IncidentScope scope,
                                const QSet<QString>& unfolded, bool all);
/// Incidents in the scope, also folded ones: so the counts of scopes add up. Of what is unseen:
/// its alarms.
int countIn(const QList<Incident>& incidents, IncidentScope scope);

}  // namespace cohort::console
