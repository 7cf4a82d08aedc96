#include "console/app/options.h"

#include <CLI/CLI.hpp>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>

#include "console/models/shell/console_link.h"
#include "platform/config/output_file.h"
#include "platform/config/program_flags.h"

namespace cohort::console {

namespace {

/// Checks the options of a console that shows files. Throws CLI::ValidationError.
void checkLogOptions(const CLI::App& app) {
  for (const char* const option : {"--config", "--demo", "--site", "--record"}) {
    if (app.count(option) > 0) throw CLI::ValidationError(option, "cannot be used with log files");
  }
}

}  // namespace

std::optional<int> parseOptions(int argc, char** argv, Options& options) {
  CLI::App app("Operator console for a Cohort plant, and viewer for log files", "cohort-console");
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
  std::vector<std::string>& files = options.logs.source.files;
  app.add_option("FILE", files, "logs (CSV files or workbooks) to show without a plant");
  const CLI::App* const logOptions = cli::add_log_options(app, options.logs);
  try {
    app.parse(argc, argv);
    // The parser gives the first argument to LINK, whatever it is.
    if (!link.empty() && !link.starts_with("cohort:")) {
      files.insert(files.begin(), std::exchange(link, {}));
    }
    if (!files.empty()) checkLogOptions(app);
    if (!files.empty() && !link.empty()) {
      throw CLI::ValidationError("LINK", "cannot be used with log files");
    }
    if (files.empty() && logOptions->count_all() > 0) {
      throw CLI::ValidationError("FILE", "required by the options for reading logs");
    }
    const char* const usual = std::getenv("COHORT_CONFIG");  // as for the command cohort
    if (config.empty() && demo.empty() && usual != nullptr) config = usual;
    // Without a plant, a recording or logs, the start window asks for one.
    const bool needsSource = !tour.empty() || !record.empty() || !link.empty() || options.site != 0;
    if (files.empty() && config.empty() == demo.empty() && (needsSource || !demo.empty())) {
      throw CLI::ValidationError("cohort-console",
                                 "specify either --config FILE, --demo SCENARIO or a log FILE");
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
