#include "console/app/options.h"

#include <CLI/CLI.hpp>
#include <cstdio>
#include <cstdlib>
#include <string>

#include "console/models/shell/console_link.h"
#include "platform/config/output_file.h"
#include "platform/config/program_flags.h"

namespace cohort::console {

std::optional<int> parseOptions(int argc, char** argv, Options& options) {
  CLI::App app("Operator console for a Cohort plant", "cohort-console");
  config::add_program_flags(app, "cohort-console");
  std::string config;
  std::string demo;
  std::string tour;
  std::string record;
  std::string theme;
  std::string link;
  app.add_option("--config", config, "plant file (default: COHORT_CONFIG)")
      ->check(CLI::ExistingFile);
  app.add_option("--site", options.site, "site to connect to first (default: the first site)");
  app.add_option("--demo", demo, "play a recording: \"three-sites\" or a file written by --record");
  app.add_option("--tour", tour, "save a screenshot of every screen to this folder, then exit");
  app.add_option("--record", record, "record all events to this file");
  app.add_option("--theme", theme, "light or dark")->check(CLI::IsMember({"light", "dark"}));
  app.add_flag("--reset-layout", options.resetLayout,
               "reset the saved window, column and filter layout");
  app.add_option("LINK", link, "cohort:// link to open (copy one with Ctrl+Shift+C)");
  try {
    app.parse(argc, argv);
    const char* const usual = std::getenv("COHORT_CONFIG");  // as for the command cohort
    if (config.empty() && demo.empty() && usual != nullptr) config = usual;
    if (config.empty() == demo.empty()) {
      throw CLI::ValidationError("cohort-console",
                                 "specify either --config FILE or --demo SCENARIO");
    }
    if (const auto distinct = config::check_not_an_input(record, {config}); !distinct) {
      throw CLI::ValidationError("--record", distinct.error().text);
    }
    for (const char* const option : {"--site", "--record"}) {
      if (demo.empty() || app.count(option) == 0) continue;
      std::fprintf(stderr, "cohort-console: warning: %s has no effect with --demo\n", option);
    }
    if (!link.empty() && !parseLink(QString::fromStdString(link))) {
      throw CLI::ValidationError("LINK", "not a valid cohort:// link");
    }
  } catch (const CLI::ParseError& error) {
    const int code = app.exit(error);
    return code == 0 ? 0 : 2;
  }
  options.config = QString::fromStdString(config);
  options.demo = QString::fromStdString(demo);
  options.tour = QString::fromStdString(tour);
  options.link = QString::fromStdString(link);
  options.record = QString::fromStdString(record);
  if (!theme.empty()) options.dark = theme == "dark";
  return std::nullopt;
}

}  // namespace cohort::console
