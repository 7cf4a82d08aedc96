/// The area to which the user has limited the screens. Objects that belong to no single area, such
/// as hosts, vehicles and closed lots, always pass.
#pragma once

#include <QSet>

#include "console/models/incidents/incident.h"

namespace cohort::console {

class AreaFilter {
 public:
  AreaFilter() = default;
  /// An empty name, or one that is not among filterAreas(), selects all areas.
  AreaFilter(const FabInfo& fab, const QString& name);

  /// Returns the area's name, or an empty string if all areas are shown.
  const QString& name() const { return name_; }
  bool isActive() const { return !name_.isEmpty(); }

  bool hasStation(const QString& station) const { return !otherStations_.contains(station); }
  /// Returns true if the lot is in the area, or its current or next step is.
  bool hasLot(const FabInfo& fab, const Lot& lot) const;
  bool hasPosting(const PlantState& state, const NewsRow& row) const;
  /// Returns the root causes that concern the area, directly or through a consequence, each with
  /// all its consequences.
  QList<Incident> select(const PlantState& state, const QList<Incident>& incidents) const;

  bool operator==(const AreaFilter&) const = default;

 private:
  bool hasSensorNamed(const PlantState& state, const QString& name) const;
  bool hasLotNamed(const PlantState& state, const QString& name) const;
  bool hasIncident(const PlantState& state, const Incident& incident) const;

  QString name_;
  QSet<QString> otherStations_;
};

/// Returns the areas that have stations other than vehicles, in plant file order.
QStringList filterAreas(const FabInfo& fab);

}  // namespace cohort::console
