/// The limits of everything that grows in the stations' library and its adapters.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace cohort::stations::limits {

inline constexpr std::size_t kNameBytes = 64;  ///< station, lot, product, recipe, key
inline constexpr std::size_t kLotsPerJob = 24;
/// By one machine. If there are more, it forgets the older half.
inline constexpr std::size_t kJobsRemembered = 100'000;
/// Of a memory file; then the station goes on in a new one, and keeps one older file.
inline constexpr std::size_t kMemoryFileBytes = std::size_t{16} * 1024 * 1024;
inline constexpr std::size_t kPlateChanges = 1'000;  ///< of a bake plate that is simulated
inline constexpr std::size_t kBakeSamples = 1'000;   ///< of one wafer
inline constexpr std::size_t kOutstandingCallsPerClient = 256;

// ---- of a plant's model
inline constexpr std::size_t kAreas = 64;
inline constexpr std::size_t kPaths = 1'000;
inline constexpr std::size_t kFamilies = 1'024;
inline constexpr std::size_t kStations = 4'096;
/// Maximum number of stations, and of families, in releases 0.1 and 0.2.
inline constexpr std::size_t kMaxLegacyStations = 64;
inline constexpr std::uint32_t kPlacesPerStocker = 1'000;
inline constexpr std::uint32_t kVehiclesPerController = 32;
inline constexpr std::size_t kRecipes = 200'000;  ///< Enough for one recipe per step.
inline constexpr std::size_t kRecipeParameters = 32;
inline constexpr std::size_t kMaxQuantitiesPerRecipe = 32;
inline constexpr std::size_t kMaintenancePerFamily = 16;
inline constexpr std::size_t kReticles = 500;
inline constexpr std::size_t kResists = 100;
inline constexpr std::size_t kBottles = 1'000;
inline constexpr std::size_t kRoutes = 2'000;
inline constexpr std::size_t kStepsPerRoute = 2'000;
inline constexpr std::size_t kQueueLimitsPerRoute = 300;
inline constexpr std::size_t kMaxInstructionBytes = 4'000;   ///< per step
inline constexpr std::size_t kMaxQuantitiesPerStep = 1'000;  ///< Includes those of its recipe.
inline constexpr std::size_t kMaxValuesPerStep = 25'000;  ///< For all wafers and sites of one lot.
/// Maximum result of estimate_encoded_size(). A model must fit in one message to be applied.
inline constexpr std::size_t kMaxModelBytes = std::size_t{12} * 1024 * 1024;
inline constexpr std::size_t kMaxMaterialsPerStep = 8;
inline constexpr std::uint8_t kMaxSampledWafers = 25;
/// Maximum magnitude of a recipe parameter, or of a step's limit or target.
inline constexpr double kMaxMagnitude = 1e30;
inline constexpr std::uint16_t kMaxTypedSites = 100;    ///< per wafer and quantity
inline constexpr std::size_t kMaxSetupChanges = 2'000;  ///< per family
inline constexpr std::uint16_t kMaxReworkRouteSteps = 20;
inline constexpr std::uint16_t kMaxReworksPerLoop = 20;
inline constexpr std::size_t kProducts = 2'000;
inline constexpr std::uint32_t kWeeklyLots = 2'000;  ///< of all products
inline constexpr std::size_t kMaxShifts = 64;        ///< per week
inline constexpr std::size_t kMaxHolidays = 2'000;
inline constexpr std::size_t kMaxClockChanges = 1'000;
inline constexpr std::size_t kMaxCrews = 16;
inline constexpr std::uint16_t kMaxCrewSize = 1'000;
inline constexpr std::uint16_t kMaxAllowancePercent = 200;
inline constexpr std::uint8_t kMaxLotSize = 25;

/// The limits that depend on the plant's level.
struct SizeLimits {
  std::size_t routes = kRoutes;
  std::size_t products = kProducts;
  std::size_t recipes = kRecipes;
  std::size_t steps_per_route = kStepsPerRoute;
  std::size_t quantities_per_step = kMaxQuantitiesPerStep;
  std::size_t values_per_step = kMaxValuesPerStep;
  bool operator==(const SizeLimits&) const = default;
};
inline constexpr SizeLimits kCurrentSizes;
/// The limits of releases 0.1 to 0.4.
inline constexpr SizeLimits kLevel5Sizes{.routes = 100,
                                         .products = 100,
                                         .recipes = 2'000,
                                         .steps_per_route = 1'000,
                                         .quantities_per_step = 32,
                                         .values_per_step = 5'000};
/// Maximum total size of the instructions and names in all steps, in release 0.4.
inline constexpr std::size_t kMaxLevel5TextBytes = 2'000'000;

// ---- of a tool's profile
inline constexpr std::size_t kProfileBytes = 1'000'000;
inline constexpr std::size_t kProfileRules = 2'000;  ///< reports, events, readings ... each
inline constexpr std::size_t kMaxConversations = 64;
inline constexpr std::size_t kMaxConversationSteps = 64;
inline constexpr std::size_t kMaxValuesPerJob = 5'000;
inline constexpr std::size_t kMaxQuantitiesPerJob = 64;  ///< Unless the step plans more.
/// Returns the number of quantities that a job can record. It leaves room for unplanned ones.
constexpr std::size_t max_job_quantities(std::size_t planned) {
  constexpr std::size_t kUnplanned = 32;
  return std::max(kMaxQuantitiesPerJob, planned + kUnplanned);
}
inline constexpr std::size_t kMaxRecordedQuantities = max_job_quantities(kMaxQuantitiesPerStep);
inline constexpr std::size_t kToolNameBytes = 120;  ///< of a recipe, of a port

}  // namespace cohort::stations::limits
