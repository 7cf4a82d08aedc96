#include "console/pages/incidents/incident_context_view.h"

#include <QHBoxLayout>

#include "console/models/state/plan_time.h"
#include "console/pages/common/data_table.h"
#include "console/pages/stations/station_gantt.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

IncidentContextView::IncidentContextView(QWidget* parent)
    : QWidget(parent),
      rows_(timelineColumns()),
      table_(new DataTable(&rows_, tr("Incident timeline"), this)),
      stations_(new StationGantt(this)) {
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 0, 0, 0);
  row->setSpacing(kGap);
  row->addWidget(table_, 1);
  row->addWidget(stations_, 1);
  table_->setEmptyText(tr("Select an incident to see its timeline."));
  stations_->setAccessibleName(tr("Tool activity at the start of the incident"));
  connect(table_, &DataTable::openRequested, this, &IncidentContextView::openRow);
  connect(stations_, &StationGantt::lotPicked, this,
          [this](const QString& lot) { emit opened(QStringLiteral("lots"), lot); });
}

void IncidentContextView::openRow(const QString& id) {
  const QString kind = id.section(QLatin1Char(' '), 0, 0);
  const bool isPosting = kind == QStringLiteral("news");
  emit opened(isPosting ? kind : QStringLiteral("incidents"), id.section(QLatin1Char(' '), 1));
}

void IncidentContextView::present(const Snapshot& snapshot, const QList<Incident>& listed,
                                  const Incident* first, const QStringList& stations) {
  rows_.assign(first == nullptr ? QList<TableRow>()
                                : course_.rowsOf(*snapshot.state, listed, *first, snapshot.zone));
  rows_.resort();
  const QString cause = first == nullptr ? QString() : QStringLiteral("incident %1").arg(first->id);
  if (const int row = rows_.rowOf(cause); cause != shown_ && row >= 0) {
    table_->scrollTo(rows_.index(row, 0), QAbstractItemView::PositionAtCenter);
  }
  shown_ = cause;
  const bool isDated = first != nullptr && first->sinceMs != 0;
  stations_->setMoment(isDated ? plantAtUtc(*snapshot.state, first->sinceMs) : 0);
  stations_->present(snapshot);
  stations_->setMarked(stations);
}

}  // namespace cohort::console
