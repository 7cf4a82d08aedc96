#include "stations/config/fab_file.h"

#include <fmt/format.h>

#include "stations/config/fab_reader.h"

namespace cohort::stations {
namespace {

template <typename Read>
Result<FabFile> with_model(const config::OtherTables& more, const Read& read) {
  PlantModel model;
  std::string policy;
  SafetySettings safety;
  auto plant = read([&](config::TableReader& root, const config::PlantFile& file) {
    FabReader reader(root, file);
    model = reader.read();
    policy = reader.policy();
    safety = reader.safety();
    if (more) more(root, file);
  });
  if (!plant) return std::unexpected(plant.error());
  return FabFile{std::move(*plant), std::move(model), std::move(policy), std::move(safety)};
}

}  // namespace

std::vector<config::Station> connected_stations(const config::PlantFile& plant) {
  std::vector<config::Station> stations = plant.stations;
  std::erase_if(stations, is_manual);
  return stations;
}

Result<FabFile> read_fab_file(const std::filesystem::path& path, const config::OtherTables& more) {
  return with_model(more, [&path](const config::OtherTables& other) {
    return config::read_plant_file(path, other);
  });
}

Result<FabFile> parse_fab_file(std::string_view text, const std::filesystem::path& path,
                               const config::OtherTables& more) {
  return with_model(more, [&](const config::OtherTables& other) {
    return config::parse_plant_file(text, path, other);
  });
}

Result<PlantModel> read_plant_model(const std::filesystem::path& path) {
  auto file = read_whole_fab_file(path);
  if (!file) return std::unexpected(file.error());
  return std::move(file->model);
}

Result<FabFile> read_whole_fab_file(const std::filesystem::path& path) {
  auto file = read_fab_file(path);
  if (!file) return file;
  if (file->model.stations.empty()) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{}: no production model: add a [fab] table; see "
                                  "deploy/config/minifab.toml for an example",
                                  path.native()));
  }
  return file;
}

}  // namespace cohort::stations
