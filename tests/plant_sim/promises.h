/// Defines the expected effects of each confirmed command, independently of the plant's
/// implementation.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "platform/wire/message.h"
#include "services/plant_book/types/command.h"
#include "tests/plant_sim/floor.h"

namespace cohort::plant_sim {

struct Promise {
  /// The affected subject. The next command on this subject supersedes the guarantee. Empty if the
  /// guarantee is permanent.
  std::string subject = {};
  /// Returns true if the book satisfies the guarantee. May be null.
  std::function<bool(const dispatch::Book&)> is_kept = nullptr;
  /// Returns true if the job violates the guarantee. May be null.
  std::function<bool(const PhysicalJob&)> forbids = nullptr;
};

bool is_on_private_route(const dispatch::Book& book, const std::string& lot);
/// Lists the lots whose steps may get new numbers through the command.
std::vector<std::string> renumbered_lots(const dispatch::Command& command,
                                         const dispatch::Book& book);

/// Returns the subject for a tool's qualification for a recipe.
std::string qualification_subject(const std::string& station, const std::string& recipe);
/// Lists the entities that a command modifies, such as "lot A-001" or "station ETC1".
std::vector<std::string> subjects_of(const dispatch::Command& command);

/// Derives the guarantees of a confirmed command other than a hold. `before` is the state of the
/// book when the command was sent, and `now` is the time of the reply.
std::vector<Promise> promises_of(const dispatch::Command& command, const dispatch::Book& before,
                                 const wire::Message& answer, Duration now);

}  // namespace cohort::plant_sim
