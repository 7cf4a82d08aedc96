/// Route versions (docs/rules/lots.md). A lot keeps its original sequence of operations until an
/// engineer switches it to the current one, so editing a route never causes a lot to repeat or skip
/// a step.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// The route version of each lot after a model change.
struct RouteAssignment {
  std::map<std::uint32_t, EarlierRoute> earlier;
  std::map<std::string, std::uint32_t> by_lot;  ///< New value of Lot::route, by lot name.
  /// The lots that could not complete their route, grouped by reason.
  std::map<std::string, std::vector<std::string>> obstacles;

  const stations::Route& route_of(const stations::PlantModel& model, const Lot& lot) const;
};
/// Assigns route versions for a new model. Omits lots whose product is removed. Requires: a valid
/// model.
RouteAssignment assign_routes(const Book& book, const stations::PlantModel& model);

/// Checks that older releases can apply the model: they limit its size, and at level 1 lots keep
/// their step numbers but follow the new route. The sender must run this check, because members on
/// different releases would not decide alike.
/// Errors: kRefused.
Result<void> check_model_supported(const Book& book, const stations::PlantModel& model);

/// Returns true if an engineer has edited the route for one lot (docs/rules/changes.md).
bool is_private(const stations::Route& route);
/// Estimates the memory that a copy of the route needs, in bytes.
std::size_t estimate_memory(const stations::Route& route);
/// Maps the steps of the lot's route to the same operations in the current version. A replaced step
/// matches the step that it replaces.
stations::StepMatches match_to_current(const Book& book, const Lot& lot);
/// Does the same for any version of the lot's route. An inserted step matches only one with its
/// label and recipe.
stations::StepMatches match_to_version(const Book& book, const Lot& lot, std::uint32_t version);
/// Explains why the plant cannot run this variant of one of its recipes. Returns an empty string if
/// it can, or if `variant` is empty.
std::string find_variant_problem(const stations::PlantModel& model, const stations::Recipe& recipe,
                                 const std::string& variant);

/// Formats lot names, such as "lot A-1" or "lots and 3 more".
std::string lots_text(const std::vector<std::string>& lots, std::size_t max_listed = 20);
/// Formats the lot's route version, such as "route bay", "route bay as it was until 0 d 03:12" or
/// "a private route based on bay".
std::string route_text(const Book& book, const Lot& lot);
std::string route_text(const EarlierRoute& version, bool with_seconds = false);
/// Names a step as people know it: "op 1090", or "step 5" if it has no label.
std::string step_name(const stations::Route& route, std::uint16_t step);
/// Formats the lot's next step, such as "S4 (implant-well)" or "the exit transfer".
std::string step_text(const Book& book, const Lot& lot);
/// Lists the steps that the lot skips or repeats if it continues at `next_step` of the current
/// route.
std::string difference_text(const Book& book, const Lot& lot, std::uint16_t next_step);

// ---- private to this library

struct Change;
class Queues;
struct ChangeRoute;
struct UpdateRoutes;
struct UseLevel;

/// Stores a route version, unless an equal one exists. Returns its number.
std::uint32_t add_version(std::map<std::uint32_t, EarlierRoute>& versions, EarlierRoute version);
/// Updates the rules and the queue of a lot whose steps have new content. `old_family` is the
/// family that its next step had before.
void adapt_to_route(const Book& book, Lot& lot, std::size_t old_family);

Result<void> carry_out(Change& change, const ChangeRoute& to);
Result<void> carry_out(Change& change, const UpdateRoutes& update);
Result<void> carry_out(Change& change, const UseLevel& use);
/// Deletes the old route versions that no lot uses.
void drop_routes_without_lots(Book& book, const Queues& queues);

}  // namespace cohort::services::dispatch
