/// The JSON form of a run, for the command line and the MES gateway.
#pragma once

#include "platform/wire/message.h"
#include "sensors/runs/run.h"

namespace cohort::sensors {

inline wire::Message run_json(const Run& run) {
  wire::Message json;
  json.set("run", run.name).set("station", run.station).set("recipe", run.recipe);
  json.set("from_ns", run.from.ns).set("to_ns", run.to.ns);
  if (run.route_step != 0) json.set("step", std::int64_t{run.route_step});
  if (!run.label.empty()) json.set("label", run.label);
  if (run.is_void) json.set("void", true);
  wire::Message::List lots;
  for (const RunLot& lot : run.lots) {
    lots.emplace_back().set("name", lot.name).set("wafers", lot.wafers);
  }
  return json.set("lots", std::move(lots));
}

}  // namespace cohort::sensors
