/// The kinds of equipment that a plant can have.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cohort::stations {

enum class EquipmentKind : std::uint8_t {
  kTrack,        ///< coats, bakes and develops resist; with a scanner inside: a lithography cell
  kScanner,      ///< exposes resist through a reticle
  kEtcher,       ///< removes what the resist does not cover
  kImplanter,    ///< shoots ions into the wafer
  kFurnace,      ///< heats several lots together
  kMetrology,    ///< measures
  kTransporter,  ///< moves carriers between areas
  kStocker,      ///< keeps the carriers that wait in its area
  kTransferController,  ///< moves carriers by vehicles of its own
  kProcess,             ///< Any other process tool. It needs level 5.
};
inline constexpr std::size_t kEquipmentKinds = 10;

/// Whether its jobs are moves.
inline bool moves_carriers(EquipmentKind kind) {
  return kind == EquipmentKind::kTransporter || kind == EquipmentKind::kTransferController;
}

/// Returns true if stations of this kind run route steps, rather than move or store carriers.
inline bool is_process_tool(EquipmentKind kind) {
  return !moves_carriers(kind) && kind != EquipmentKind::kStocker;
}

/// "track", "scanner", "etcher", "implanter", "furnace", "metrology", "transporter", "stocker",
/// "transfer-controller", "process".
std::string_view to_string(EquipmentKind kind);
std::optional<EquipmentKind> parse_equipment_kind(std::string_view text);
/// All of them, for a message to people.
std::string equipment_kind_names();

}  // namespace cohort::stations
