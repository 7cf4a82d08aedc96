/// The command that gives a lot a private route (docs/rules/changes.md). See command.h
/// for the conventions.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "services/catalog/text_list.h"
#include "services/plant_book/types/words.h"

namespace cohort::services::dispatch {

enum class RouteEditKind : std::uint8_t { kReplace, kInsertBefore, kInsertAfter, kRework };
constexpr auto words(RouteEditKind) {
  return std::to_array<std::string_view>({"replace", "insert-before", "insert-after", "rework"});
}

/// A decision that one lot runs other steps than the plant file prescribes.
struct EditRoute {
  std::string lot;
  RouteEditKind kind = RouteEditKind::kReplace;
  std::uint16_t step = 0;  ///< The step to replace, to insert next to, or to return to.
  std::string reason;
  /// The new steps, as recipes of the model or as steps of the lot's route to copy. A step is given
  /// by its label, or as "S12". At most one of the two lists may have items.
  catalog::TextList recipes = {};
  catalog::TextList copies = {};

  // These fields describe a single new step. An empty field keeps the value of the step that is
  // replaced or copied.
  std::string variant = {};  ///< See stations::StepSpec::variant.
  std::string label = {};
  std::string instructions = {};
  catalog::TextList measures = {};  ///< Items such as "depth=1.8..2.2,unit=um,wafers=2,sites=3".
  catalog::TextList materials = {};
  std::string mask = {};

  bool lifts_restrictions = false;

  static constexpr const char* kCommand = "edit-route";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("edit", x.kind), io("step", x.step), io("reason", x.reason);
    io.unless_default("recipes", x.recipes), io.unless_default("copies", x.copies);
    io.unless_default("variant", x.variant), io.unless_default("label", x.label);
    io.unless_default("instructions", x.instructions), io.unless_default("measures", x.measures);
    io.unless_default("materials", x.materials), io.unless_default("mask", x.mask);
    io.unless_default("lift_restrictions", x.lifts_restrictions);
  }
};

}  // namespace cohort::services::dispatch
