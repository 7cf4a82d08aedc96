#include "console/models/lots/lot_actions.h"

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

/// Returns true if the lot is assigned to a station or vehicle.
bool isOrdered(const Lot& lot) {
  return !lot.station.isEmpty();
}

}  // namespace

QString lotActionRefusal(CommandAction action, const Lot* lot, const LotDetails& details) {
  if (lot == nullptr) return tr("Select a lot first.");
  if (isOver(*lot)) return tr("The lot is no longer in WIP.");
  const bool hasHold =
      !lot->holdReason.isEmpty() || (details.name() == lot->name && !details.holds.empty());
  switch (action) {
    case CommandAction::kResumeLot:
      if (lot->outcomeUnknown) return tr("Resolve the outcome of the lot's last job first.");
      return hasHold ? QString() : tr("The lot is not on hold.");
    case CommandAction::kResolveLot:
      return lot->outcomeUnknown
                 ? QString()
                 : tr("There is nothing to resolve: the lot has no job with an unknown outcome.");
    case CommandAction::kSendLotBack:
      if (lot->step < 2) return tr("The lot has not completed an op yet.");
      break;
    case CommandAction::kSplitLot:
      if (lot->wafers == 1) return tr("The lot has only one wafer.");
      break;
    case CommandAction::kMergeLots:
    case CommandAction::kScrapWafers:
      break;
    default:
      return {};
  }
  return isOrdered(*lot) ? tr("The lot is assigned to %1. Put it on hold first.").arg(lot->station)
                         : QString();
}

}  // namespace cohort::console
