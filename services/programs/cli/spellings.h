/// Accepts names as a line's spreadsheets spell them, such as "wet bench 1" for Wet-Bench-1.
#pragma once

#include <string>
#include <vector>

#include "services/catalog/arguments.h"
#include "services/programs/cli/invocation.h"
#include "stations/model/plant_model.h"

namespace cohort::cli {

/// Returns the plant's spelling of a station, product or recipe, or `typed` if there is no unique
/// match. Reports a changed spelling on standard error.
std::string resolve_name_in(const stations::PlantModel& model, const Context& context,
                            services::catalog::Target target, const std::string& typed);

/// Replaces a name, which may be empty, with its spelling in the running plant. Asks the plant
/// unless the name is that of a station in the plant file.
task::Task<void> respell(Context context, services::catalog::Target target, std::string* name);

/// Respells the names, operation labels and box IDs of a command.
task::Task<void> resolve_names(Context context, const services::catalog::Command* command,
                               services::catalog::Arguments* arguments);

/// Returns a suggestion for each name in a refused command that the plant does not have.
task::Task<std::vector<std::string>> find_spelling_hints(Context context,
                                                         const Invocation* invocation);

/// Converts an operation label that has spaces, as the conversion of the sheets does.
std::string respell_label(const std::string& text);

}  // namespace cohort::cli
