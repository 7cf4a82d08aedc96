#include "services/programs/cli/plant_file/data_commands.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "services/clients/scheduling/api.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/local_plant.h"
#include "services/programs/cli/show.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

/// Returns a name for the disk on which `path` is, or would be created.
std::string identify_disk(std::filesystem::path path) {
  struct stat status = {};
  while (::stat(path.c_str(), &status) != 0 && path.has_relative_path()) path = path.parent_path();
  const std::string device = fmt::format("{}:{}", major(status.st_dev), minor(status.st_dev));
  std::error_code error;
  const auto block = std::filesystem::canonical("/sys/dev/block/" + device, error);
  if (error) return device;
  return std::filesystem::exists(block / "partition", error) ? block.parent_path() : block;
}

struct DataOptions {
  std::filesystem::path file;
  std::filesystem::path folder;
  bool is_scheduled = false;
};

/// Replaces this process with deploy/local_plant.py, which shares its code with deploy/hosts.
Exit run_data_script(const std::string& verb, const DataOptions& options,
                     const Invocation& invocation, Printer& printer) {
  std::filesystem::path file = options.file.empty() ? invocation.config : options.file;
  if (file.empty()) {
    const Result<std::filesystem::path> local = find_local_plant(".");
    // A backup contains the plant file.
    if (!local && (verb != "restore" || local.error().code != Errc::kInvalidArgument)) {
      printer.problem(local.error().text);
      return Exit::kUsage;
    }
    file = local.value_or("");
  }
  if (const auto plant = config::read_plant_file(file); plant && verb == "backup") {
    if (!options.folder.empty()) {
      warn_about_shared_disk(*plant, std::filesystem::absolute(options.folder), printer);
    } else if (plant->backup) {
      warn_about_shared_disk(*plant, plant->backup->directory, printer);
    }
    if (const Result<void> allowed = printer.check_strict(); !allowed) {
      printer.problem(allowed.error().text);
      return Exit::kUsage;
    }
  }
  std::vector<std::string> words = {verb, "--cohort=" + own_program().string()};
  if (!file.empty()) words.push_back("--file=" + file.string());
  if (!options.folder.empty()) words.push_back("--folder=" + options.folder.string());
  if (options.is_scheduled) words.emplace_back("--scheduled");
  if (invocation.yes) words.emplace_back("--yes");
  if (invocation.json) words.emplace_back("--json");
  return run_deploy_script("local_plant.py", std::move(words), printer);
}

Command<DataOptions> add_data_command(CLI::App& plant, Invocation& invocation,
                                      const std::string& verb, const std::string& description) {
  const auto options = std::make_shared<DataOptions>();
  CLI::App* const command = plant.add_subcommand(verb, description);
  command->callback([&invocation, options, verb] {
    invocation.offline = [options, verb](const Invocation& asked, Printer& printer) {
      return run_data_script(verb, *options, asked, printer);
    };
  });
  return {command, *options};
}

task::Task<Exit> list_lost_periods(Context context) {
  namespace scheduling = services::scheduling;
  const auto state = co_await scheduling::ask<scheduling::State>(context.process());
  if (!state) co_return failed_at(context, scheduling::kGroup, state.error(), false);
  const auto format = [](WallTime time) {
    return time.ns == 0 ? std::string() : calendar().format(time, /*with_seconds=*/true);
  };
  Table table("PERIOD|CAUSE|FROM|UNTIL|CLOSED|BY|REASON");
  for (const services::catalog::LostPeriod& period : state->lost_periods) {
    if (context.json) context.line(wire::to_message(period).to_json());
    table.row({std::to_string(period.number), period.cause,
               period.from.ns == 0 ? "first start" : format(period.from), format(period.until),
               period.is_open() ? "no" : format(period.closed), harmless(period.closed_by),
               harmless(period.reason)});
  }
  if (context.json) co_return Exit::kOk;
  if (table.empty()) context.line("no lost periods");
  if (!table.empty()) context.printer->table(table);
  co_return Exit::kOk;
}

}  // namespace

std::filesystem::path own_program() {
  std::error_code ignored;  // Without this path, starting a script fails with a message.
  return std::filesystem::read_symlink("/proc/self/exe", ignored);
}

Exit run_deploy_script(const std::string& name, std::vector<std::string> words, Printer& printer) {
  const auto script = own_program().parent_path().parent_path() / "share/cohort/deploy" / name;
  words.insert(words.begin(), {"python3", script});
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  ::execvp(arguments.front(), arguments.data());
  printer.problem(fmt::format("cannot run python3: {}; install it", std::strerror(errno)));
  return Exit::kRefused;
}

void warn_about_shared_disk(const config::PlantFile& plant, const std::filesystem::path& folder,
                            Printer& printer) {
  if (identify_disk(folder) != identify_disk(plant.plant.data_directory)) return;
  printer.warning(fmt::format(
      "the backups in {} are on the same disk as the plant's data, and would be lost with it; "
      "choose a folder on another disk (backup.directory)",
      harmless(folder.string())));
}

void add_plant_data_commands(CLI::App& plant, Invocation& invocation) {
  const auto install =
      add_data_command(plant, invocation, "install",
                       "Install a one-machine plant and its data as a system service; needs root");
  install->add_option("FILE", install.options.file, "the plant file (default: --config)");
  install
      ->add_option("--backup-to", install.options.folder,
                   "the folder for the scheduled backups, preferably on another disk")
      ->type_name("FOLDER");

  const auto backup = add_data_command(plant, invocation, "backup",
                                       "Back up a one-machine plant, running or stopped");
  backup->add_option("FOLDER", backup.options.folder,
                     "the folder that holds the generations (default: backup.directory)");
  backup->add_flag(
      "--scheduled", backup.options.is_scheduled,
      "fail if the folder's earlier backups are gone, as when its disk is not mounted");

  const auto restore = add_data_command(
      plant, invocation, "restore",
      "Restore a stopped one-machine plant; on an empty machine, also its plant file");
  restore->add_option("FOLDER", restore.options.folder,
                      "a backup, or a folder of backups to take the newest from (default: "
                      "backup.directory)");
  restore->add_flag("--yes", invocation.yes, "do not ask for confirmation");

  for (const auto& [verb, description] :
       {std::pair("accept-loss", "Let a plant with an unusable store start without its records"),
        std::pair("reset", "Set a stopped plant's data aside, so that it starts as a new plant")}) {
    add_data_command(plant, invocation, verb, description)
        ->add_flag("--yes", invocation.yes, "do not ask for confirmation");
  }
  add_command(plant, invocation, "lost-periods",
              "List the periods whose entries were lost, such as by a restore", list_lost_periods);
}

}  // namespace cohort::cli
