/// The plant file as the plant's services and stations read it: what every program knows of it, and
/// the plant's model, its table [fab] (docs/formats/config.md).
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/config/plant_file.h"
#include "stations/model/plant_model.h"

namespace cohort::stations {

/// The settings that follow from plant.edition and the safety keys, other than those of the model.
struct SafetySettings {
  /// The key fab.pause_after_restore. By default, true with an edition or with manual tools.
  bool pauses_after_restore = false;
  /// The key fab.require_apply. By default, true with an edition.
  bool requires_apply = false;
  /// True if the file has no edition, no safety key and no model key of release 0.4.
  bool is_release3_file = false;
  /// What the latest edition would change for this plant, one sentence each.
  std::vector<std::string> edition_changes = {};
};

struct FabFile {
  config::PlantFile plant;
  PlantModel model;  ///< empty: the file has no [fab] and no stations
  /// The rule by which stations choose lots when the plant begins (policy_names.h); empty: not
  /// said.
  std::string policy = {};
  SafetySettings safety = {};
};

/// Returns true if the station is a manual tool, which has no address, port or profile.
inline bool is_manual(const config::Station& station) {
  return station.address.empty();
}

/// Returns the stations that have a host link, in the file's order.
std::vector<config::Station> connected_stations(const config::PlantFile& plant);

/// Reads and checks the whole file.
/// Ensures: the model is sound (check_model) and its stations are the file's, in its order; each
/// connected one has both its ports for itself.
/// Errors: as config::read_plant_file, with the model's faults among the others. Blocks: for the
/// file. `more` reads what other layers keep there.
Result<FabFile> read_fab_file(const std::filesystem::path& path,
                              const config::OtherTables& more = {});
Result<FabFile> parse_fab_file(std::string_view text, const std::filesystem::path& path,
                               const config::OtherTables& more = {});

/// The same, of a file that must have a model: kInvalidArgument if it has none.
Result<FabFile> read_whole_fab_file(const std::filesystem::path& path);
Result<PlantModel> read_plant_model(const std::filesystem::path& path);

}  // namespace cohort::stations
