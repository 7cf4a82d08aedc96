#include "services/programs/cli/command.h"

#include "services/programs/cli/arguments.h"

namespace cohort::cli {

Result<void> SiteOption::complete(Invocation& invocation, const config::PlantFile& plant) {
  const Result<SiteId> named = parse_site(text, plant);
  if (!named) return std::unexpected(named.error());
  site = *named;
  invocation.about = site;
  return {};
}

CLI::Option* add_site(CLI::App& command, SiteOption& site) {
  return command.add_option("SITE", site.text, "site name or number")->required();
}

}  // namespace cohort::cli
