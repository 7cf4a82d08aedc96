/// Error texts for plant model validation. Internal to the model.
#pragma once

#include <fmt/format.h>

#include <cstddef>
#include <string_view>

#include "stations/model/plant_model.h"

namespace cohort::stations {

/// Format strings for one kind of fault. All three receive the same arguments.
struct FaultText {
  std::string_view what;
  std::string_view allowed;
  /// Wording of release 0.2. Must not change: see check_model_legacy().
  std::string_view legacy;
};

template <typename... Args>
ModelFault make_model_fault(const char* list, std::size_t place, const char* key,
                            const FaultText& text, const Args&... args) {
  const auto expand = [&](std::string_view pattern) {
    return fmt::format(fmt::runtime(pattern), args...);
  };
  return {list, place, key, expand(text.what), expand(text.allowed), expand(text.legacy)};
}

namespace fault_text {

inline constexpr FaultText kBadListSize{
    .what = "has {0} entries",
    .allowed = "1 to {1}",
    .legacy = "there are {}; allowed: 1 to {}",
};
inline constexpr FaultText kBadNameLength{
    .what = "is {0} bytes long",
    .allowed = "1 to 64 bytes",
    .legacy = "has {} bytes; allowed: 1 to 64 bytes",
};
inline constexpr FaultText kDuplicateName{
    .what = "'{0}' is a duplicate",
    .allowed = "a unique name",
    .legacy = "'{}' is there twice; allowed: a name of its own",
};
inline constexpr FaultText kBadAreas{
    .what = "at least two distinct areas with valid names are required",
    .allowed = "2 to {0} unique names; lots enter at the first area and leave at the last",
    .legacy =
        "do not make a plant; allowed: 2 to {} different names: lots enter at the first and leave "
        "at the last",
};
inline constexpr FaultText kBadPaths{
    .what = "has too many paths or an invalid path",
    .allowed = "at most {0} paths, each between two known areas",
    .legacy = "do not fit the areas; allowed: at most {}, each between two areas",
};
inline constexpr FaultText kUnreachableArea{
    .what = "no path leads from {0} to {1}",
    .allowed = "paths that connect all areas",
    .legacy = "lead from {} not to {}; allowed: paths that connect all areas",
};
inline constexpr FaultText kUnknownArea{
    .what = "is not a known area",
    .allowed = "a name from fab.layout.areas",
    .legacy = "is not an area of the layout; allowed: a name of layout.areas",
};
inline constexpr FaultText kBadBatchSize{
    .what = "is {0}",
    .allowed = "1 to {1}",
    .legacy = "is {}; allowed: 1 to {}",
};
inline constexpr FaultText kBadHandlingTime{
    .what = "a load, unload or setup time is out of range",
    .allowed = "0 to 1 week",
    .legacy = "has a time beyond a week; allowed: 0 to a week",
};
inline constexpr FaultText kBadMaintenance{
    .what = "is not a valid PM schedule",
    .allowed =
        "at most {0} tasks, each with a positive interval of up to a year and a positive duration "
        "of up to a week",
    .legacy = "is not a plan; allowed: at most {}, each every hour to year for up to a week",
};
inline constexpr FaultText kBadBreakdowns{
    .what = "MTBF or MTTR is out of range",
    .allowed = "an MTBF of up to a year and an MTTR of up to a week",
    .legacy = "have no such length; allowed: at most a year between them, and a week for a repair",
};
inline constexpr FaultText kUnknownFamily{
    .what = "is not a known family",
    .allowed = "a name from fab.families",
    .legacy = "is not a family; allowed: a name of fab.families",
};
inline constexpr FaultText kNoTransporter{
    .what = "the plant has no transporter",
    .allowed = "at least one transporter or transfer controller, or fab.transport = \"manual\"",
    .legacy = "has no transporter; allowed: at least one station that moves lots",
};
inline constexpr FaultText kBadCount{
    .what = "is {0}",
    .allowed = "1 to {1}",
    .legacy = "are {}; allowed: 1 to {}",
};
inline constexpr FaultText kBadStockerArea{
    .what = "a stocker cannot be in the entry or exit area",
    .allowed = "any area except the first and the last",
    .legacy = "has no waiting lots; allowed: not the first area, where lots come in, nor the last",
};
inline constexpr FaultText kTooManyStockers{
    .what = "has {0} stockers",
    .allowed = "one stocker per area",
    .legacy = "has {} stockers; allowed: one for each area",
};
inline constexpr FaultText kBadTransferSize{
    .what = "is {0}",
    .allowed = "1, because each transfer moves one carrier",
    .legacy = "is {}; allowed: 1: a transfer is of one carrier",
};
inline constexpr FaultText kBadProcessTime{
    .what = "is out of range",
    .allowed = "0 to 1 week",
    .legacy = "are too many; allowed: 0 to a week",
};
inline constexpr FaultText kTooManyEntries{
    .what = "has {0} entries",
    .allowed = "at most {1}",
    .legacy = "are {}; allowed: at most {}",
};
inline constexpr FaultText kNotAProcessFamily{
    .what = "is a transport or stocker family",
    .allowed = "a family of process or metrology tools",
    .legacy = "is one of transporters or stockers; allowed: a family that processes",
};
inline constexpr FaultText kEmptyFamily{
    .what = "has no stations",
    .allowed = "a family with at least one station",
    .legacy = "has no station; allowed: a family with at least one station",
};
inline constexpr FaultText kCannotMeasure{
    .what = "is not supported by this family",
    .allowed = "only in recipes of a metrology family with max_lots = 1",
    .legacy = "does not fit the family; allowed: recipes of metrology that takes one lot at a time",
};
inline constexpr FaultText kBadSpecLimits{
    .what = "the low limit is not below the high limit",
    .allowed = "low < high",
    .legacy = "has no room between its limits; allowed: low < high",
};
inline constexpr FaultText kBadSteps{
    .what = "is empty, too long or names an invalid recipe",
    .allowed = "1 to {0} names from fab.recipes",
    .legacy = "are not a way through the plant; allowed: 1 to {} names of fab.recipes",
};
inline constexpr FaultText kBadQueueLimit{
    .what = "has an invalid step range or duration",
    .allowed = "a limit of up to a week, from one step of the route to a later step",
    .legacy = "do not fit the steps; allowed: from a step to a later one, at most a week",
};
inline constexpr FaultText kQueueLimitTooShort{
    .what = "the limit from step {0} to step {1} cannot be met: a lot needs at least {2} minutes",
    .allowed = "a longer limit",
    .legacy =
        "from step {} to step {} cannot be kept: the way alone takes {} minutes; allowed: a longer "
        "one",
};
inline constexpr FaultText kUnknownRoute{
    .what = "is not a known route",
    .allowed = "a name from fab.routes",
    .legacy = "is not a route; allowed: a name of fab.routes",
};
inline constexpr FaultText kTooManyStarts{
    .what = "totals {0} across all products",
    .allowed = "at most {1}",
    .legacy = "are {} in all; allowed: at most {}",
};
inline constexpr FaultText kBadBottle{
    .what = "bottle '{0}' is invalid",
    .allowed = "bottles with a unique name and a positive volume, each at a track",
    .legacy = "have no place for '{}'; allowed: names of their own, each at a track and not empty",
};
inline constexpr FaultText kTooManyMaterials{
    .what = "has {0} entries",
    .allowed = "at most {1}",
    .legacy = "there are {}; allowed: at most {}",
};
inline constexpr FaultText kBadReticleRecipes{
    .what = "is empty or names a recipe that cannot use a reticle",
    .allowed = "recipes of a scanner family with max_lots = 1",
    .legacy = "do not need one; allowed: recipes of scanners that take one lot at a time",
};
inline constexpr FaultText kBadResistRecipes{
    .what = "is empty or names a recipe that cannot use this resist",
    .allowed = "recipes of a track family with max_lots = 1, each with only one resist",
    .legacy =
        "do not dispense it; allowed: recipes of tracks that take one lot at a time, each with one "
        "resist",
};

}  // namespace fault_text

}  // namespace cohort::stations
