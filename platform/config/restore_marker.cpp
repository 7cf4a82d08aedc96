#include "platform/config/restore_marker.h"

#include <fmt/format.h>

#include <fstream>

#include "platform/config/files.h"

namespace cohort::config {

Result<RestoreMarker> read_restore_marker(const PlantFile& plant, SiteId site) {
  const std::filesystem::path path = restore_marker_path(plant, site);
  RestoreMarker marker;
  std::error_code error;
  if (!std::filesystem::exists(path, error) && !error) return marker;
  std::ifstream file(path);
  if (!(file >> marker.id)) {
    return make_error(Errc::kIo, fmt::format("cannot read the restore marker {}", path.string()));
  }
  // A restore writes only the ID.
  int kind = 0;
  file >> kind >> marker.since.ns;
  if (kind > 0 && kind <= static_cast<int>(RestoreMarker::Kind::kMissingFolder)) {
    marker.kind = static_cast<RestoreMarker::Kind>(kind);
  }
  return marker;
}

Result<void> write_restore_marker(const PlantFile& plant, SiteId site,
                                  const RestoreMarker& marker) {
  return write_file(
      restore_marker_path(plant, site),
      fmt::format("{} {} {}\n", marker.id, static_cast<int>(marker.kind), marker.since.ns));
}

std::vector<LocalLoss> read_local_losses(const PlantFile& plant, SiteId site) {
  std::vector<LocalLoss> losses;
  std::ifstream file(site_directory(plant, site) / "losses");
  for (LocalLoss loss; file >> loss.cause >> loss.from.ns >> loss.until.ns;) losses.push_back(loss);
  return losses;
}

Result<void> note_local_loss(const PlantFile& plant, SiteId site, const LocalLoss& loss) {
  const std::filesystem::path path = site_directory(plant, site) / "losses";
  std::ofstream file(path, std::ios::app);
  if (file << fmt::format("{} {} {}\n", loss.cause, loss.from.ns, loss.until.ns) << std::flush)
    return {};
  return make_error(Errc::kIo, fmt::format("cannot write {}", path.string()));
}

}  // namespace cohort::config
