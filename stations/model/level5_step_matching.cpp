#include "stations/model/step_matching.h"

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace cohort::stations::level5 {
namespace {

struct Step {
  std::string_view operation;
  std::string_view recipe;
  std::string_view family;
  bool is_in_both = false;  ///< True if the other route has the same label.
  bool operator==(const Step&) const = default;
};

std::vector<Step> steps_of(const PlantModel& model, const Route& route, const Route& other) {
  std::vector<Step> steps;
  for (std::uint16_t step = 1; step < step_out(route); ++step) {
    const Recipe& recipe = model.recipe_at(route, step);
    const std::string_view operation = route.operation_at(step);
    steps.push_back({operation, recipe.name, model.families[recipe.family].name,
                     other.find_operation(operation) != 0});
  }
  return steps;
}

/// Returns the weight of a pair in the alignment; zero if the steps cannot match. One match of a
/// better kind outweighs all matches of the worse kinds.
std::int64_t similarity(const Step& from, const Step& to) {
  constexpr std::int64_t kSameFamily = 1;
  constexpr std::int64_t kSameRecipe = kSameFamily << 16U;
  constexpr std::int64_t kSameLabel = kSameRecipe << 16U;
  if (from.is_in_both || to.is_in_both) return from.operation == to.operation ? kSameLabel : 0;
  if (from.recipe == to.recipe) return kSameRecipe;
  return from.family == to.family ? kSameFamily : 0;
}

}  // namespace

std::vector<std::uint16_t> match_steps(const PlantModel& from_model, const Route& from,
                                       const PlantModel& to_model, const Route& to) {
  const std::vector<Step> before = steps_of(from_model, from, to);
  const std::vector<Step> after = steps_of(to_model, to, from);
  if (before == after) return same_steps(from);
  // best[i][j] is the weight of the best alignment of the steps from indices i and j on.
  std::vector best(before.size() + 1, std::vector<std::int64_t>(after.size() + 1));
  for (std::size_t i = before.size(); i-- > 0;) {
    for (std::size_t j = after.size(); j-- > 0;) {
      best[i][j] = std::max(
          {best[i + 1][j], best[i][j + 1], best[i + 1][j + 1] + similarity(before[i], after[j])});
    }
  }
  std::vector<std::uint16_t> matches(before.size() + 2);
  for (std::size_t i = 0, j = 0; i < before.size() && j < after.size();) {
    const std::int64_t weight = similarity(before[i], after[j]);
    if (weight > 0 && best[i][j] == best[i + 1][j + 1] + weight) {
      matches[++i] = static_cast<std::uint16_t>(++j);
    } else if (best[i][j] == best[i + 1][j]) {
      ++i;
    } else {
      ++j;
    }
  }
  for (std::size_t i = 0; i < before.size(); ++i) {  // Labelled steps may have changed order.
    if (before[i].is_in_both) matches[i + 1] = to.find_operation(before[i].operation);
  }
  matches.back() = step_out(to);
  return matches;
}

}  // namespace cohort::stations::level5
