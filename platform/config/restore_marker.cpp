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

}  // namespace cohort::config
