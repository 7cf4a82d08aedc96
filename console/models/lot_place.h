/// Where each lot is and what it waits for, in a few words made of the plant's tables.
#pragma once

#include <QHash>

#include "console/models/plant_state.h"
#include "console/models/time_text.h"

namespace cohort::console {

/// "S3 of 6 etch-oxide"; "way out" once all are done.
QString stepText(const PlantState& state, const Lot& lot);
/// "waits", "is on its way".
QString stageWord(LotStage stage);
/// "finished", "scrapped": how a lot that is over has ended.
QString lotEndWord(const Lot& lot);
/// The station's job with the lot is expected to end then, in plant time. 0: it has none, or its
/// length is unknown.
qint64 jobEndMs(const PlantState& state, const Lot& lot);

/// For the lots of one state, which has to outlive it: those that wait are counted once.
class LotPlaces {
 public:
  LotPlaces(const PlantState& state, Zone zone);

  /// "FUR1 until 11:50"; "Etch, waits for ETC1 or ETC2 (ETC3 is down), 4 lots wait longer".
  QString textOf(const Lot& lot) const;

 private:
  struct Family {
    QStringList able;  ///< stations that can take lots, or will after their present job
    QStringList down;
    QStringList unused;          ///< out of use
    QList<qint64> waitingSince;  ///< of its lots, the longest waiting first
  };

  QString waitingText(const Lot& lot) const;
  QString workingText(const Lot& lot) const;
  QString movingText(const Lot& lot) const;
  /// The area of its next step, or the way out.
  QString nextArea(const Lot& lot) const;

  const PlantState& state_;
  Zone zone_;
  QHash<QString, Family> families_;
};

}  // namespace cohort::console
