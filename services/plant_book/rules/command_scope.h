/// Determines which decisions a command can affect, so that the others need not be checked again.
#pragma once

#include <string_view>
#include <type_traits>
#include <variant>

#include "platform/base/feature_table.h"
#include "services/plant_book/types/command.h"

namespace cohort::services::dispatch {

struct CommandScope {
  enum class Kind : std::uint8_t {
    kRoutine,  ///< Time and job reports, whose effects the queues track.
    kLot,      ///< Also the order of one lot.
    kFamily,   ///< Also the tools and orders of one station's family.
    kPlant,    ///< Anything.
  };
  Kind kind = Kind::kPlant;
  std::string_view name = {};  ///< The lot or station. Points into the command.
};

template <typename Type, typename... Types>
concept OneOf = (std::is_same_v<Type, Types> || ...);

inline CommandScope scope_of(const Command& command, std::uint32_t level) {
  using Kind = CommandScope::Kind;
  const auto classify = [level]<typename Part>(const Part& part) -> CommandScope {
    if constexpr (OneOf<Part, Tick, OrderStarted, OrderDone, OrderFailed, PermitStart, ReturnPermit,
                        OrderWaits, CarriersRefused, RecordRequest, ReportChartResults, ConfirmRun,
                        LoadRecords>) {
      return {Kind::kRoutine};
    }
    if (!FeatureSet(level).has(feature::kLargePlants)) return {};
    if constexpr (OneOf<Part, StationCondition, SetStation, QualifyTool, CompletePm>) {
      return {Kind::kFamily, part.station};
    } else if constexpr (std::is_same_v<Part, ReconcileTool>) {
      // A restart reconciles every tool, and usually finds nothing.
      if (part.is_complete && part.lost_steps.empty()) return {Kind::kRoutine};
    } else if constexpr (std::is_same_v<Part, CorrectStep>) {
      return {};  // It can hold the lots that were split off.
    } else if constexpr (requires { part.lot; }) {
      return {Kind::kLot, part.lot};
    }
    return {};
  };
  return std::visit(classify, command);
}

}  // namespace cohort::services::dispatch
