/// Converts a simulation model to the model of a live plant (docs/formats/simulation.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "services/plant_book/dispatching/fab.h"
#include "stations/model/plant_model.h"

namespace cohort::services::simulation {

/// The differences between a model and its conversion, grouped by kind.
class Approximations {
 public:
  void add(std::string_view what, std::string_view where = {});
  /// Returns one line per kind, with its first occurrence and the number of further ones.
  std::vector<std::string> lines() const;

 private:
  struct Entry {
    std::string what;
    std::string first;
    std::size_t more = 0;
  };
  std::vector<Entry> entries_;
};

struct LiveModel {
  /// The model. Each route of the fab becomes the route and the product with the same index. The
  /// stations of a family are consecutive, and are named FAMILY-1, FAMILY-2 and so on.
  stations::PlantModel model;
  /// Step number in the live route for each of Fab::steps. A step without a tool has the number of
  /// the next step with one, which may be stations::step_out().
  std::vector<std::uint16_t> step_numbers;
  Approximations approximations;
};

/// Returns a short name that is valid for any part of a plant.
std::string to_live_name(std::string_view name);

/// Returns false for delay steps and vehicle steps.
bool runs_on_tool(const Fab& fab, std::uint32_t step);

/// Requires: a valid fab.
/// Errors: kInvalidArgument if the result would not pass stations::check_model().
Result<LiveModel> to_live_model(const Fab& fab);

}  // namespace cohort::services::simulation
