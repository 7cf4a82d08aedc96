/// Short descriptions of a lot's location and status.
#pragma once

#include "console/models/common/time_text.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

/// Returns a text such as "op 30 MEASURE", "S3 of 6 etch-oxide", or "exit" after the last step.
QString stepText(const PlantState& state, const Lot& lot);
/// Returns the display name of the stage, such as "queued" or "in transit".
QString stageName(LotStage stage);
/// Returns the final status of a lot, such as "completed" or "scrapped".
QString finalStatusText(const Lot& lot);
/// Returns the expected track-out in plant time, or zero if the lot is not being processed or the
/// duration is unknown.
qint64 jobEndMs(const PlantState& state, const Lot& lot, const PlannedJobIndex& jobs);
/// Returns the area of the lot's next step, or the exit area.
QString nextArea(const FabInfo& fab, const Lot& lot);

/// Returns the lot's place as reported by the scheduling service, or null if there is none.
const QueuePlace* findQueuePlace(const PlantState& state, const Lot& lot);

/// Formats lot statuses for one plant state. The state must outlive the formatter.
class LotStatusFormatter {
 public:
  LotStatusFormatter(const PlantState& state, Zone zone);

  /// Returns a text such as "FUR1 until 11:50" or "Etch, position 5: ETC1 and ETC2 are busy".
  QString textOf(const Lot& lot) const;

 private:
  QString waitingText(const Lot& lot) const;
  QString workingText(const Lot& lot) const;
  QString movingText(const Lot& lot) const;

  const PlantState& state_;
  Zone zone_;
  PlannedJobIndex jobs_;
};

}  // namespace cohort::console
