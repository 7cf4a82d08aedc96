#include "platform/config/time_zone.h"

#include "platform/config/reader.h"

namespace cohort::config {

namespace {

const toml::table* find_plant_table(TableReader& root) {
  const toml::node* const node = root.has("plant") ? root.find("plant", {}) : nullptr;
  return node == nullptr ? nullptr : node->as_table();
}

}  // namespace

OtherTables time_zone_reader(std::string& name) {
  return [&name](TableReader& root, const PlantFile&) {
    const toml::table* const table = find_plant_table(root);
    if (table == nullptr) return;
    if (const auto* const value = table->get_as<std::string>("time_zone")) name = value->get();
  };
}

void reject_time_zone(TableReader& root, std::string_view problem, std::string_view allowed) {
  root.reader_of(*find_plant_table(root), "plant").fault("time_zone", problem, allowed);
}

}  // namespace cohort::config
