/// Whether people let the plant work by a recipe, and which bodies of it they have approved
/// (docs/rules/process.md).
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// True if people may make such a recipe of one in this state.
bool may_become(RecipeState from, RecipeState to);

/// Null: it is released.
const RecipeDecision* decision_on(const Book& book, const stations::Recipe& recipe);

/// Why the lot cannot begin with its next step because of a recipe: its own, or that of a step
/// which has to follow in time. Empty: it can. With feature::kBlockedZones, later steps are left to
/// find_zone_obstacle(). Requires: the lot has a step left.
std::string recipe_obstacle(const Book& book, const Lot& lot);

/// For each kind of tool that has one.
const std::vector<ApprovedBody>& bodies_of(const Book& book, const std::string& recipe);

/// "12 bytes with SHA-256 00ff..".
std::string to_text(const BodyFacts& body);

// ---- private to this library

struct Change;
struct SetRecipe;
struct ApproveBody;

Result<void> carry_out(Change& change, const SetRecipe& set);
Result<void> carry_out(Change& change, const ApproveBody& approve);

}  // namespace cohort::services::dispatch
