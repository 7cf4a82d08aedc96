#include "stations/model/equipment_kind.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace cohort::stations {
namespace {

constexpr std::array<std::string_view, kEquipmentKinds> kEquipmentKindNames{
    "track",     "scanner",     "etcher",  "implanter",           "furnace",
    "metrology", "transporter", "stocker", "transfer-controller", "process"};

}  // namespace

std::string_view to_string(EquipmentKind kind) {
  return kEquipmentKindNames.at(static_cast<std::size_t>(kind));
}

std::optional<EquipmentKind> parse_equipment_kind(std::string_view text) {
  const auto found = std::find(kEquipmentKindNames.begin(), kEquipmentKindNames.end(), text);
  if (found == kEquipmentKindNames.end()) return std::nullopt;
  return static_cast<EquipmentKind>(found - kEquipmentKindNames.begin());
}

std::string equipment_kind_names() {
  return fmt::format("{}", fmt::join(kEquipmentKindNames, ", "));
}

}  // namespace cohort::stations
