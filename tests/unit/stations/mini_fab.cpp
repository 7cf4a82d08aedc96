#include "unit/stations/mini_fab.h"

#include "platform/base/assert.h"
#include "program/paths.h"
#include "stations/config/fab_file.h"

namespace cohort::test {

namespace {

stations::PlantModel shipped(const char* file) {
  auto model = stations::read_plant_model(std::string(tests::source_path("deploy/config/")) + file);
  COHORT_ASSERT(model.has_value(), "the shipped plant files are good");
  return std::move(*model);
}

}  // namespace

const stations::PlantModel& mini_fab() {
  static const stations::PlantModel model = shipped("minifab.toml");
  return model;
}

const stations::PlantModel& bay() {
  static const stations::PlantModel model = shipped("bay.toml");
  return model;
}

stations::StationModel mini_fab_station(std::string_view name) {
  return stations::station_model(mini_fab(), *mini_fab().station(name));
}

}  // namespace cohort::test
