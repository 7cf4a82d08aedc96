#include "console/bridge/convert/family_conversion.h"

#include <algorithm>

#include "console/bridge/convert/plant_reading.h"

namespace cohort::console {

namespace {

QList<FamilyFigures> familiesFrom(const services::scheduling::Families& answer) {
  QList<FamilyFigures> families;
  families.reserve(std::ssize(answer.families));
  for (const services::scheduling::FamilyRow& row : answer.families) {
    families.append({.name = QString::fromStdString(row.family),
                     .kind = QString::fromStdString(row.kind),
                     .area = QString::fromStdString(row.area),
                     .tools = int(row.tools),
                     .toolsUp = int(row.tools_up),
                     .wip = int(row.wip),
                     .queued = int(row.queued),
                     .inProcess = int(row.in_process),
                     .held = int(row.held),
                     .hasMoves = row.moves.has_value(),
                     .moves = row.moves.value_or(0),
                     .utilization = row.utilization,
                     .longestWaitMs = row.longest_wait_ms.value_or(0),
                     .longestWaitLot = QString::fromStdString(row.longest_wait_lot)});
  }
  return families;
}

QList<QueuePlace> queuePlacesFrom(const services::scheduling::Families& answer) {
  QList<QueuePlace> places;
  for (const services::scheduling::QueueGroup& group : answer.queues) {
    const QString status = QString::fromStdString(group.status);
    for (const services::scheduling::QueueGroup::Lot& lot : group.lots) {
      places.append({QString::fromStdString(lot.lot), int(lot.step), int(lot.position), status});
    }
  }
  std::ranges::sort(places, {}, &QueuePlace::lot);
  return places;
}

}  // namespace

void FamilyCache::update(const services::scheduling::Families& answer) {
  families_ = familiesFrom(answer);
  places_ = queuePlacesFrom(answer);
  heads_.clear();
  for (const services::scheduling::QueueHead& head : answer.heads) {
    heads_.insert(textFrom(head.station), namesFrom(head.lots));
  }
}

void FamilyCache::addTo(Figures& figures) const {
  figures.families = families_;
  figures.queuePlaces = places_;
  for (StationState& station : figures.stations) station.queueHead = heads_.value(station.name);
}

}  // namespace cohort::console
