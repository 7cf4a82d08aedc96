/// Opens a site's store at startup, and proves that it has lost nothing (platform/store/README.md).
#pragma once

#include <memory>

#include "platform/config/plant_file.h"
#include "platform/log/log_file.h"
#include "platform/store/sqlite/sqlite_store.h"

namespace cohort::daemon {

struct SiteStoreOptions {
  SiteId site;
  bool has_peers = false;  ///< True if other sites hold copies of the data.
  store::SqliteStore::Post post;
  store::SqliteStore::MakeRoom make_room;
};

/// Opens the store and compares it with the commit marks. A store that has lost commits is replaced
/// by an empty one if the site has peers, and otherwise starts as a restore. Blocks for the disk.
/// Requires: the site's lock is held.
/// Errors: kCorrupt if the store is unusable, with what is lost and what to do; kIo; kVersion.
Result<std::unique_ptr<store::SqliteStore>> open_site_store(const config::PlantFile& plant,
                                                            const SiteStoreOptions& options,
                                                            LogFile& log);

}  // namespace cohort::daemon
