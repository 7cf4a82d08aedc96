/// Converts the scheduling service's figures per tool family to the console's values.
#pragma once

#include "console/models/state/plant_state.h"
#include "services/clients/scheduling/families/api.h"

namespace cohort::console {

/// The latest reply to the `families` query. A large plant is asked less often than for its report.
class FamilyCache {
 public:
  void update(const services::scheduling::Families& answer);
  /// Sets the families, the lots' queue places and the stations' queue heads.
  void addTo(Figures& figures) const;
  qsizetype queuedLotCount() const { return places_.size(); }

 private:
  QList<FamilyFigures> families_;
  QList<QueuePlace> places_;
  QHash<QString, QStringList> heads_;  ///< Keyed by station.
};

}  // namespace cohort::console
