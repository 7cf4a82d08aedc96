/// The sites' addresses in the plant file, and their adoption by a plant that has moved.
#pragma once

#include <vector>

#include "platform/base/result.h"
#include "platform/config/plant_file.h"
#include "platform/wire/plant_record.h"

namespace cohort::daemon {

/// Returns the plant file's sites in the form used by the plant record.
std::vector<wire::Host> hosts_of(const config::PlantFile& plant);

/// Atomically replaces the addresses in a site's view log with those in the plant file. All sites
/// must be stopped, and each must adopt the same file (platform/core/hosts.md). The caller holds
/// the site's lock file. Returns false if no address differed. Errors: kInvalidArgument (the file
/// omits a stored site), kCorrupt, kIo. Blocks: for the disk.
Result<bool> adopt_addresses(const config::PlantFile& plant, SiteId site);

}  // namespace cohort::daemon
