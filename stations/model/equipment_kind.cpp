#include "stations/model/equipment_kind.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace cohort::stations {
namespace {

constexpr std::array<std::string_view, kEquipmentKinds> kNames{
    "track",     "scanner",     "etcher",  "implanter",           "furnace",
    "metrology", "transporter", "stocker", "transfer-controller", "process"};

}  // namespace

std::string_view to_string(EquipmentKind kind) {
  return kNames.at(static_cast<std::size_t>(kind));
}

std::optional<EquipmentKind> parse_equipment_kind(std::string_view text) {
  const auto found = std::find(kNames.begin(), kNames.end(), text);
  if (found == kNames.end()) return std::nullopt;
  return static_cast<EquipmentKind>(found - kNames.begin());
}

std::string equipment_kind_names() {
  return fmt::format("{}", fmt::join(kNames, ", "));
}

}  // namespace cohort::stations
