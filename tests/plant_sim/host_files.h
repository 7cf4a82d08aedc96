/// The services' files on a simulated disk that can lose unsynced writes. The daemon's
/// own logs are stored on sim::Disk.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "platform/store/store.h"
#include "platform/task/scheduler.h"
#include "services/running/recorder/record_files.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::plant_sim {

struct HostFiles {
  std::vector<Bytes> journal;  ///< Journal records that have been synced.
  std::vector<services::dispatch::ArchiveEntry> archive;
  /// Number of archive entries that have been synced and would survive a power failure.
  std::size_t archive_synced = 0;
  /// Synced contents of the recorder's files.
  std::map<services::recorder::ChapterName, std::vector<Bytes>> record;
  std::map<std::string, Bytes> packed_record;
  std::int64_t restore_id = 0;  ///< The marker that a restore leaves.
  bool archive_damaged = false;
  bool is_full = false;

  void lose_unsynced() { archive.resize(archive_synced); }
};

/// These functions open the host's journal, lot archive and record.
/// Requires: the arguments outlive the returned object, and that object outlives the scheduler's
/// timers.
std::shared_ptr<store::Store> open_journal(HostFiles& files, task::Scheduler& scheduler);
std::shared_ptr<services::scheduling::LotArchive> open_archive(HostFiles& files,
                                                               task::Scheduler& scheduler);
std::shared_ptr<services::recorder::Shelf> open_record(HostFiles& files,
                                                       task::Scheduler& scheduler);

}  // namespace cohort::plant_sim
