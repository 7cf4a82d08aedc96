/// Generates the commands that operators and an MES send to the scheduling service.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "services/plant_book/types/command.h"
#include "tests/plant_sim/context.h"

namespace cohort::plant_sim {

/// Lists every alternative of dispatch::Command that users can send. The generator fails to compile
/// unless it handles them all.
std::vector<std::string> command_names();

/// The substance of the batches that corrections add. No tool uses it, so the checkers can tell a
/// corrected record from a wrong one.
inline constexpr const char* kCorrectedSubstance = "<forgotten>";

/// Prefix that turns the plant's name for a wafer into the ID that the simulated fab marks on it.
inline constexpr std::string_view kWaferMark = "W-";

/// Returns the name by which the checkers know a wafer that a reply may list under the fab's ID.
inline std::string unmarked(const std::string& wafer) {
  return wafer.starts_with(kWaferMark) ? wafer.substr(kWaferMark.size()) : wafer;
}

struct GeneratedCommand {
  dispatch::Command command;
  std::string edit = {};  ///< Name of the model edit. Empty for other commands.
  std::string seen = {};  ///< Value of the option --expect, if any.
  /// The book at the time of the preview. Null if there was none.
  std::shared_ptr<const dispatch::Book> previewed = nullptr;
  bool may_conflict = false;  ///< True to send it while another command for its lot is pending.
  bool gets_approval = true;  ///< False if the second person ignores its request.
  std::string mistake = {};   ///< If set, the name of the mistake for which it must be refused.
  bool repeats_lost_edits = false;  ///< True for the model that ends a pause after a data loss.
};

/// Returns the command that continues a lot at the same operation of its product's current route.
/// Requires: has_litho_flows(book.model).
GeneratedCommand change_to_current_route(const dispatch::Book& book, const dispatch::Lot& lot);

/// Generates a command for the plant's current state. Most generated commands are valid, and some
/// use boundary values.
/// Requires: `name` is in command_names().
GeneratedCommand generate_command(const Scenario& scenario, std::string_view name,
                                  const dispatch::Book& book, Random random);

}  // namespace cohort::plant_sim
