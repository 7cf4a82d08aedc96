#include "deploy/driver/preflight.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "stations/config/fab_file.h"

namespace cohort::deploy {
namespace {

namespace fs = std::filesystem;

Result<void> path_error(std::string_view option, const fs::path& path, std::string_view reason) {
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{} {}: {}", option, path.string(), reason));
}

Result<void> validate_folder(std::string_view option, const fs::path& path) {
  if (access((path / ".").c_str(), X_OK) == 0) return {};
  return path_error(option, path, std::strerror(errno));
}

Result<void> validate_programs(const fs::path& programs) {
  for (const char* name : {"cohortd", "cohort-remote-execution"}) {
    if (access((programs / name).c_str(), X_OK) == 0) continue;
    return path_error("--programs", programs,
                      fmt::format("cannot run {}: {}", name, std::strerror(errno)));
  }
  return {};
}

Result<void> validate_plant(const fs::path& path) {
  const Result<stations::FabFile> file = stations::read_fab_file(path);
  if (!file) return std::unexpected(file.error());
  if (file->model.has_manual_transport ||
      std::ranges::any_of(file->model.stations, &stations::Station::is_manual)) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("{0}: the demo cannot operate manual tools or carry lots by hand; "
                    "run the plant with: cohort plant run {0}",
                    path.string()));
  }
  const auto& services = file->plant.services;
  for (const char* name : {"scheduling", "news"}) {
    if (std::ranges::find(services, name, &config::Service::name) != services.end()) continue;
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{0}: cannot run lots without the {1} service; add a "
                                  "[[services]] table with name = \"{1}\"",
                                  path.string(), name));
  }
  return {};
}

}  // namespace

Result<void> validate_inputs(const Options& options) {
  if (!options.project.empty()) {
    if (Result<void> valid = validate_folder("--project", options.project); !valid) return valid;
  }
  if (Result<void> valid = validate_programs(options.programs); !valid) return valid;
  if (access(options.directory.c_str(), F_OK) == 0 || errno != ENOENT) {
    if (Result<void> valid = validate_folder("--directory", options.directory); !valid)
      return valid;
  }
  return options.start == Start::kFresh ? validate_plant(options.plant) : Result<void>();
}

}  // namespace cohort::deploy
