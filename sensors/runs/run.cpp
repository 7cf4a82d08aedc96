#include "sensors/runs/run.h"

#include <algorithm>
#include <set>

#include "platform/base/text.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

namespace {

constexpr std::size_t kMaxNameBytes = cohort::limits::kNameBytes;

bool is_valid_range(WallTime from, WallTime to) {
  return from.ns >= 0 && from <= to && to.ns <= limits::kTimeNs;
}

/// Returns a description of the first problem with the run's texts, or an empty string.
std::string find_text_problem(const Run& run) {
  std::string problem;
  const auto check = [&problem](const char* field, const std::string& text, std::size_t max) {
    if (!problem.empty() || (text.size() <= max && !has_control_characters(text))) return;
    problem = std::string("the ") + field + " must have at most " + std::to_string(max) +
              " bytes and no control characters";
  };
  check("name", run.name, kMaxNameBytes);
  check("station", run.station, kMaxNameBytes);
  check("recipe", run.recipe, kMaxNameBytes);
  check("label", run.label, kMaxNameBytes);
  for (const RunLot& lot : run.lots) {
    check("lot name", lot.name, kMaxNameBytes);
    check("wafer list", lot.wafers, kMaxWaferListBytes);
  }
  for (const RecipeStep& step : run.recipe_steps) check("recipe step", step.name, kMaxNameBytes);
  return problem;
}

std::string find_problem(const Run& run) {
  if (run.name.empty() || run.station.empty()) return "a name and a station are required";
  if (!is_valid_range(run.from, run.to) || !is_valid_range(run.measured_from, run.measured_to)) {
    return "it must be between 1970 and 2100 and must not end before it starts";
  }
  if (run.lots.size() > kMaxLotsPerRun) {
    return "it has more than " + std::to_string(kMaxLotsPerRun) + " lots";
  }
  if (run.recipe_steps.size() > kMaxRecipeSteps) {
    return "it has more than " + std::to_string(kMaxRecipeSteps) + " recipe steps";
  }
  WallTime previous = run.from;
  std::set<std::string_view> names;
  for (const RecipeStep& step : run.recipe_steps) {
    if (step.from < previous || step.from > run.to) return "its recipe steps are out of order";
    if (step.name.empty() || !names.insert(step.name).second) {
      return "each recipe step needs a unique name";
    }
    previous = step.from;
  }
  return find_text_problem(run);
}

}  // namespace

bool Run::has_lot(const std::string& lot) const {
  return std::ranges::find(lots, lot, &RunLot::name) != lots.end();
}

std::string Run::lot_names() const {
  std::string names;
  for (const RunLot& lot : lots) names += (names.empty() ? "" : " ") + lot.name;
  return names;
}

std::string Run::wafer_lists() const {
  std::string lists;
  for (const RunLot& lot : lots) lists += (lists.empty() ? "" : " ") + lot.wafers;
  return lists;
}

std::string Run::describe() const {
  std::string text = name + " at " + station;
  if (!recipe.empty()) text += ", recipe " + recipe;
  if (!lot_names().empty()) text += (lots.size() == 1 ? ", lot " : ", lots ") + lot_names();
  if (route_step != 0) text += ", step S" + std::to_string(route_step);
  if (!label.empty()) text += ", label " + label;
  return text;
}

Result<void> check_run(const Run& run) {
  const std::string problem = find_problem(run);
  if (problem.empty()) return {};
  return make_error(Errc::kInvalidArgument,
                    "invalid run '" + cut_text(run.name, kMaxNameBytes) + "': " + problem);
}

}  // namespace cohort::sensors
