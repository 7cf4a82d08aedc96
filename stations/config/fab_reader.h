/// Reads the tables of the plant's model. Internal to this library.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "platform/config/plant_file.h"
#include "platform/config/reader.h"
#include "stations/config/fab_file.h"
#include "stations/model/plant_model.h"

namespace cohort::stations {

/// Reads the name of a product, route or recipe, such as 7400X or COAT_1.2UM. Lots are named after
/// their product, so every such name must also be a valid lot name.
std::string read_part_name(config::TableReader& reader, const char* key = "name");

class FabReader {
 public:
  /// Requires: both outlive the reader.
  FabReader(config::TableReader& root, const config::PlantFile& plant)
      : root_(root), plant_(plant) {}

  /// The model, or what could be read of it; faults are noted at the root.
  PlantModel read();
  /// The key fab.policy; empty: the file does not have it.
  const std::string& policy() const { return policy_; }
  /// Requires: the model has been read.
  const SafetySettings& safety() const { return safety_; }

 private:
  using Reader = config::TableReader;
  using Names = std::map<std::string, std::size_t, std::less<>>;

  void read_policy(Reader& fab);
  void read_safety(Reader& fab);
  bool read_safety_key(Reader& fab, const char* key, StrictRule rule, bool old_default,
                       std::string_view effect);
  void read_transport(Reader& fab);
  void read_layout(Reader& fab);
  std::size_t read_room(Reader& family);
  void read_families(Reader& fab);
  Staffing read_staffing(Reader& family);
  void read_calendar(Reader& fab);
  void read_stations();
  void read_recipes(Reader& fab);
  void read_maintenance(Reader& reader, Family& family);
  void read_breakdowns(Reader& reader, Family& family);
  void read_measurements(Reader& reader, Recipe& recipe);
  Measurement read_quantity(Reader reader);
  bool is_simulated(std::size_t family) const;
  void read_parameters(Reader& reader, Recipe& recipe);
  void read_routes(Reader& fab);
  void read_steps(Reader& reader, Route& route);
  void read_products(Reader& fab);
  void read_reticles(Reader& fab);
  void read_resists(Reader& fab);
  std::vector<std::size_t> recipes_of(Reader& reader);
  void read_queue_limits(Reader& reader, Route& route);
  void check_data_ports();

  /// Calls `read` for each table of a list, and remembers where each stands, for check_model().
  void each(Reader& parent, const char* list, const char* allowed,
            const std::function<void(Reader&)>& read);
  std::string name_of(Reader& reader, const char* key = "name");
  /// The rule with the names that it speaks of: "a name of fab.routes: minifab, rework".
  static std::string listing(const char* rule, const Names& names);
  /// The place of the named entry; a fault if there is none.
  std::size_t reference(Reader& reader, const char* key, const Names& names, const char* allowed);
  PlantTime minutes(Reader& reader, const char* key);
  PlantTime hours(Reader& reader, const char* key);
  PlantTime minutes_if_any(Reader& reader, const char* key);
  void note_model_faults(Reader& fab);

  config::TableReader& root_;
  const config::PlantFile& plant_;
  PlantModel model_;
  std::string policy_;
  SafetySettings safety_;
  bool derives_areas_ = false;  ///< True if the areas are the rooms that the families name.
  Names areas_;
  Names families_;
  Names recipes_;
  Names routes_;
  std::map<std::pair<std::string, std::size_t>, Reader> places_;
};

}  // namespace cohort::stations
