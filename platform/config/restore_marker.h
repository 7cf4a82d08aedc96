/// The files `restored` and `losses` in a site's folder, which tell scheduling that the site has
/// lost data (platform/store/README.md). Private to Cohort's own programs. All functions block.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/time.h"
#include "platform/config/plant_file.h"

namespace cohort::config {

struct RestoreMarker {
  enum class Kind : std::uint8_t {
    kRestore,        ///< The data is an older copy, or the user has accepted its loss.
    kEmptySite,      ///< The site has lost its data, which the other sites may still have.
    kMissingFolder,  ///< The data folder was missing, and may have been deleted on purpose.
  };
  std::int64_t id = 0;  ///< Identifies the loss. Zero if the site has never lost data.
  Kind kind = Kind::kRestore;
  WallTime since = {};  ///< First start of a plant that has lost all data; zero if unknown.
};

/// Returns a marker with ID zero if the site has none. Errors: kIo.
Result<RestoreMarker> read_restore_marker(const PlantFile& plant, SiteId site);
/// Replaces the marker durably. Errors: kIo.
Result<void> write_restore_marker(const PlantFile& plant, SiteId site, const RestoreMarker& marker);

/// A loss that a service of a one-site plant has found in its own files.
struct LocalLoss {
  std::string cause;  ///< One word.
  WallTime from;
  WallTime until;
};

/// Returns the site's losses, up to the first line that cannot be read.
std::vector<LocalLoss> read_local_losses(const PlantFile& plant, SiteId site);
/// Adds a loss to the file. Errors: kIo.
Result<void> note_local_loss(const PlantFile& plant, SiteId site, const LocalLoss& loss);

}  // namespace cohort::config
