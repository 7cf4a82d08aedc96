/// The commands for stations, materials, vehicles and recipes. See command.h for the conventions.
#pragma once

#include <cstdint>
#include <string>

#include "platform/base/feature_table.h"
#include "services/plant_book/types/archive.h"
#include "services/plant_book/types/enums.h"
#include "services/plant_book/types/equipment_state.h"
#include "services/plant_book/types/lot.h"
#include "stations/host/recipe_format.h"

namespace cohort::services::dispatch {

/// A station has reported its condition.
struct StationCondition {
  std::string station;
  Condition condition = Condition::kUp;
  PlantTime at_ms = 0;

  static void fields(auto& io, auto& x) { io.own(x.station, x.condition, x.at_ms); }
};
/// A person sets a station's state; if it works, from the end of its job on. The state
/// unscheduled-down takes the lots back at once (permits.h).
struct SetStation {
  std::string station;
  EquipmentState state = EquipmentState::kStandby;
  std::string reason;

  static constexpr const char* kCommand = "set-station";
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("state", x.state), io("reason", x.reason);
  }
};
/// A person has inspected a reticle, or takes it out of use.
struct DecideReticle {
  std::string reticle;
  bool is_fit = false;
  std::string reason;

  static constexpr const char* kCommand = "decide-reticle";
  static void fields(auto& io, auto& x) {
    io("reticle", x.reticle), io("fit", x.is_fit), io("reason", x.reason);
  }
};
/// A bottle comes out of the cold, into the stock.
struct AddBottle {
  std::string bottle;
  std::string resist;
  std::int64_t microlitres = 0;
  PlantTime expires_in_ms = 0;  ///< 0: never

  static constexpr const char* kCommand = "add-bottle";
  static void fields(auto& io, auto& x) {
    io("bottle", x.bottle), io("resist", x.resist), io.thousandths("ml", x.microlitres);
    io("expires_in_ms", x.expires_in_ms);
  }
};
/// A bottle stands at a track from now on, or is thrown away.
struct PlaceBottle {
  std::string bottle;
  std::string station;  ///< empty: thrown away

  static constexpr const char* kCommand = "place-bottle";
  static void fields(auto& io, auto& x) { io("bottle", x.bottle), io("station", x.station); }
};
/// Ends a move as soon as its carriers are safe. If none has been fetched, its lots wait again.
/// With `by_force`, the lots are held at once, until a person reports their location.
struct WithdrawMove {
  std::uint64_t order = 0;
  bool by_force = false;
  std::string reason;

  static constexpr const char* kCommand = "withdraw-move";
  static void fields(auto& io, auto& x) {
    io("order", x.order), io("by_force", x.by_force), io("reason", x.reason);
  }
};
struct SetVehicleLevel {
  std::string vehicle;
  std::string level;  ///< a word of VehicleLevel

  static constexpr const char* kCommand = "vehicle-level";
  static void fields(auto& io, auto& x) { io("vehicle", x.vehicle), io("level", x.level); }
};
/// What runs by the recipe is finished.
struct SetRecipe {
  std::string recipe;
  RecipeState state = RecipeState::kReleased;
  std::string reason;

  static constexpr const char* kCommand = "set-recipe";
  static void fields(auto& io, auto& x) {
    io("recipe", x.recipe), io("state", x.state), io("reason", x.reason);
  }
};

/// A recipe's body, as one kind of tool has it, is the approved one from now on.
struct ApproveBody {
  std::string recipe;
  std::string tool;  ///< the kind
  stations::BodyFormat format = stations::BodyFormat::kText;
  std::uint64_t size = 0;
  std::string sha256;  ///< empty: none is approved any more
  std::string reason;
  std::string who;  ///< set by the service operators

  static constexpr const char* kCommand = "approve-recipe";
  static void fields(auto& io, auto& x) {
    io("recipe", x.recipe), io("tool", x.tool), io("format", x.format), io("size", x.size);
    io("sha256", x.sha256), io("reason", x.reason), io("who", x.who);
  }
};

/// From now on the members keep archives.
struct KeepArchive {
  ArchiveRules rules;

  static void fields(auto& io, auto& x) { io.own(x.rules.lots, x.rules.steps, x.rules.kept_ms); }
};

/// What the plant knows of a tool's load ports has changed.
struct SetLoadPorts {
  std::string station;
  std::uint8_t ports = 0;  ///< 0: carriers are brought to its area

  static constexpr Feature kFeature = feature::kLoadPorts;
  static void fields(auto& io, auto& x) { io.own(x.station, x.ports); }
};

/// A tool does not take carriers that are on their way to its load ports. For people, without
/// effect on decisions.
struct CarriersRefused {
  std::uint64_t move = 0;  ///< the order that brings them
  std::string station;
  std::string reason;  ///< empty: it takes them

  static constexpr Feature kFeature = feature::kLoadPorts;
  static void fields(auto& io, auto& x) { io.own(x.move, x.station), io.own_text(x.reason); }
};

}  // namespace cohort::services::dispatch
