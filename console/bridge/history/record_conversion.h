/// Converts record entries to live plant events, from which a past state can be rebuilt. Performs
/// no I/O.
#pragma once

#include "console/models/state/plant_event.h"
#include "services/clients/recorder/api.h"

namespace cohort::console {

/// Converts a record entry to zero or more events. Lots, stations and alarms are read from
/// snapshots instead.
QList<PlantEvent> eventsFrom(const services::recorder::Entry& entry);
/// Converts the recorder's reply to an "at" query into events for sites, members, lots, stations
/// and alarms.
/// Errors: kMalformed.
Result<QList<PlantEvent>> eventsOfMoment(const client::Message& moment);

}  // namespace cohort::console
