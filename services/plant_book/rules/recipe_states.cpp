#include "services/plant_book/rules/recipe_states.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "services/plant_book/rules/change.h"
#include "services/plant_book/rules/late_entries.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// "released, withdrawn".
std::string successors_of(RecipeState state) {
  std::string text;
  for (const std::string_view word : words(state)) {
    if (!may_become(state, *parse<RecipeState>(word))) continue;
    text += fmt::format("{}{}", text.empty() ? "" : ", ", word);
  }
  return text;
}

std::string obstacle_text(const Book& book, const stations::Recipe& recipe) {
  const RecipeDecision* const decision = decision_on(book, recipe);
  if (decision == nullptr) return {};
  return fmt::format("recipe {} has been {} since {}: {}", recipe.name, to_string(decision->state),
                     format_book_time(book, decision->since_ms), decision->reason);
}

}  // namespace

bool may_become(RecipeState from, RecipeState to) {
  switch (from) {
    case RecipeState::kDraft:
      return to == RecipeState::kReleased || to == RecipeState::kWithdrawn;
    case RecipeState::kReleased:
      return to != RecipeState::kReleased;
    case RecipeState::kOnHold:
      return to != RecipeState::kOnHold;
    case RecipeState::kWithdrawn:
      return to == RecipeState::kDraft;
  }
  return false;
}

const RecipeDecision* decision_on(const Book& book, const stations::Recipe& recipe) {
  const auto found = book.recipes.find(recipe.name);
  return found == book.recipes.end() ? nullptr : &found->second;
}

std::string recipe_obstacle(const Book& book, const Lot& lot) {
  if (book.recipes.empty()) return {};
  if (std::string own = obstacle_text(book, book.recipe_of(lot)); !own.empty()) return own;
  if (book.rules().has(feature::kBlockedZones)) return {};
  const stations::Route& route = book.route_of(lot);
  for (const stations::QueueLimit& limit : route.queue_limits) {
    if (limit.from_step != lot.step) continue;
    for (auto step = static_cast<std::uint16_t>(lot.step + 1); step <= limit.to_step; ++step) {
      const std::string later = obstacle_text(book, book.model.recipe_at(route, step));
      if (!later.empty()) {
        return fmt::format("step S{} must follow within a queue-time limit, but {}", step, later);
      }
    }
  }
  return {};
}

Result<void> carry_out(Change& change, const SetRecipe& set) {
  Book& book = change.book;
  if (auto reason = check_reason(book, set.reason); !reason) return reason;
  const auto recipe = std::ranges::find(book.model.recipes, set.recipe, &stations::Recipe::name);
  if (recipe == book.model.recipes.end())
    return invalid(cause::kRecipeUnknown, "recipe '{}' is unknown", set.recipe);
  const RecipeDecision* const before = decision_on(book, *recipe);
  const RecipeState state = before == nullptr ? RecipeState::kReleased : before->state;
  if (!may_become(state, set.state)) {
    return refused<texts::kBadRecipeTransition>(cause::kRecipeStateInvalid, book, recipe->name,
                                                to_string(state), successors_of(state));
  }
  if (before != nullptr) {
    remember_restriction(book, recipe->family,
                         {before->since_ms, book.now_ms,
                          fmt::format("recipe {} was not released", recipe->name), recipe->name});
  }
  if (set.state == RecipeState::kReleased) {
    book.recipes.erase(recipe->name);
  } else {
    book.recipes[recipe->name] = {set.state, book.now_ms, set.reason};
  }
  return {};
}

const std::vector<ApprovedBody>& bodies_of(const Book& book, const std::string& recipe) {
  static const std::vector<ApprovedBody> kNone;
  const auto found = book.bodies.find(recipe);
  return found == book.bodies.end() ? kNone : found->second;
}

std::string to_text(const BodyFacts& body) {
  return fmt::format("{} bytes with SHA-256 {}", body.size, body.sha256);
}

namespace {

bool is_digest(std::string_view text) {
  return text.size() == limits::kDigestDigits &&
         text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

/// For this one in the place of what the tool had.
Result<void> check_room_for(const Book& book, const ApproveBody& approve) {
  std::size_t count = 1;
  std::uint64_t bytes = approve.size;
  for (const auto& [recipe, bodies] : book.bodies) {
    for (const ApprovedBody& each : bodies) {
      if (recipe == approve.recipe && each.tool == approve.tool) continue;
      ++count;
      bytes += each.body.size;
    }
  }
  if (count <= limits::kBodies && bytes <= limits::kBodiesBytes) return {};
  return limit_exceeded<texts::kTooManyBodies>(cause::kLimitExceeded, book, count, bytes,
                                               limits::kBodies, limits::kBodiesBytes);
}

Result<void> check_body(const Book& book, const ApproveBody& approve) {
  const bool is_known = std::ranges::find(book.model.recipes, approve.recipe,
                                          &stations::Recipe::name) != book.model.recipes.end();
  if (!is_known) return invalid(cause::kRecipeUnknown, "recipe '{}' is unknown", approve.recipe);
  if (approve.tool.empty() || approve.tool.size() > limits::kNameBytes) {
    return invalid<texts::kBadToolKind>(cause::kInvalidArgument, book, limits::kNameBytes);
  }
  if (approve.sha256.empty()) return {};
  if (!is_digest(approve.sha256)) {
    return invalid<texts::kBadDigest>(cause::kInvalidArgument, book, limits::kDigestDigits);
  }
  if (approve.size <= limits::kBodyBytes) return {};
  return limit_exceeded<texts::kBodyTooLarge>(cause::kLimitExceeded, book, approve.size,
                                              limits::kBodyBytes);
}

}  // namespace

Result<void> carry_out(Change& change, const ApproveBody& approve) {
  Book& book = change.book;
  if (auto reason = check_reason(book, approve.reason); !reason) return reason;
  if (auto sound = check_body(book, approve); !sound) return sound;
  std::vector<ApprovedBody> bodies = bodies_of(book, approve.recipe);
  const auto place = std::ranges::lower_bound(bodies, approve.tool, {}, &ApprovedBody::tool);
  const bool has_one = place != bodies.end() && place->tool == approve.tool;
  if (approve.sha256.empty()) {
    if (!has_one)
      return refused<texts::kNoApprovedBody>(cause::kRecipeNotApproved, book, approve.recipe,
                                             approve.tool);
    bodies.erase(place);
  } else {
    if (auto room = check_room_for(book, approve); !room) return room;
    ApprovedBody body{approve.tool,
                      {approve.format, approve.size, approve.sha256},
                      approve.who.substr(0, limits::kNameBytes),
                      book.now_ms,
                      approve.reason};
    if (has_one) {
      *place = std::move(body);
    } else {
      bodies.insert(place, std::move(body));
    }
  }
  if (bodies.empty()) book.bodies.erase(approve.recipe);
  if (!bodies.empty()) book.bodies[approve.recipe] = std::move(bodies);
  return {};
}

}  // namespace cohort::services::dispatch
