/// Rows for the Incidents screen: root causes and, when expanded, their consequences.
#pragma once

#include "console/models/common/list_model.h"
#include "console/models/common/time_text.h"
#include "console/models/incidents/incident.h"

namespace cohort::console {

/// kSuppressed covers shelved alarms, manual holds and equipment that is out of service.
enum class IncidentScope { kOpen, kSuppressed, kEarlier };

struct IncidentRow {
  Incident incident;
  bool isUnfolded = false;
  bool operator==(const IncidentRow&) const = default;
};

/// Clicking this column expands or collapses a row.
inline constexpr int kFoldColumn = 1;

/// Table model that builds cells on demand, so that it scales to thousands of alarms.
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

/// Returns the rows in `scope`. Expands the root causes listed in `unfolded`, or every root cause
/// if `all` is set.
/// Requires: `incidents` is in the order returned by incidentsOf() or closedIncidents().
QList<IncidentRow> incidentRows(const QList<Incident>& incidents, IncidentScope scope,
                                const QSet<QString>& unfolded, bool all);
/// Counts the rows that a scope of current incidents has when all root causes are collapsed.
int countIn(const QList<Incident>& incidents, IncidentScope scope);

}  // namespace cohort::console
