#include "tests/plant_sim/host_files.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <map>
#include <ranges>

#include "platform/store/memory_store.h"
#include "services/running/recorder/memory_files.h"

namespace cohort::plant_sim {

namespace {

namespace dispatch = services::dispatch;
using dispatch::ArchiveEntry;
using services::scheduling::ArchivePosition;

constexpr Duration kJournalSyncTime = millis(8);
constexpr Duration kRecordSyncTime = millis(100);
constexpr Duration kArchiveSyncTime = millis(800);

/// A journal that uses a MemoryStore as its page cache. Writes complete when the cache is flushed
/// to the disk.
struct CachedJournal {
  HostFiles& files;
  task::Scheduler& scheduler;
  std::shared_ptr<store::MemoryStore::Disk> cache = std::make_shared<store::MemoryStore::Disk>();
  std::vector<std::function<void()>> pending = {};
  store::MemoryStore store{cache, [this](std::function<void()> done) {
                             if (pending.empty()) schedule_sync();
                             pending.push_back(std::move(done));
                           }};

  void schedule_sync() {
    scheduler.call_at(scheduler.now() + kJournalSyncTime, [this] {
      if (files.is_full) return schedule_sync();
      files.journal = cache->records;
      for (const auto& done : std::exchange(pending, {})) done();
    });
  }
};

/// The recorder's files, cached and synced like the journal.
class SimulatedShelf final : public services::recorder::MemoryFiles {
 public:
  using Name = services::recorder::ChapterName;
  using Cache = store::MemoryStore::Disk;

  SimulatedShelf(HostFiles& files, task::Scheduler& scheduler)
      : files_(files), scheduler_(scheduler) {}

  std::vector<Name> chapters() const override {
    const auto names = std::views::keys(files_.record);
    return {names.begin(), names.end()};
  }
  Result<std::unique_ptr<store::Store>> open(const Name& name) override {
    std::shared_ptr<Cache>& cache = caches_[name];
    if (!cache) {
      cache = std::make_shared<Cache>();
      cache->records = files_.record[name];
    }
    return std::make_unique<store::MemoryStore>(cache, [this](std::function<void()> done) {
      if (pending_.empty()) schedule_sync();
      pending_.push_back(std::move(done));
    });
  }
  void remove(const Name& name) override {
    caches_.erase(name);
    files_.record.erase(name);
  }
  void set_aside(const Name& name) override {
    remove(name);
    remove_file(services::recorder::packed_file_name(name));
  }
  std::int64_t bytes_of(const Name&) const override { return 0; }  // There is no budget.
  Contents& contents() const override { return files_.packed_record; }

 private:
  void defer(std::function<void()> function) override {
    scheduler_.call_at(scheduler_.now() + kRecordSyncTime, std::move(function));
  }
  bool is_full() const override { return files_.is_full; }

  void schedule_sync() {
    scheduler_.call_at(scheduler_.now() + kRecordSyncTime, [this] {
      if (files_.is_full) return schedule_sync();
      for (const auto& [name, cache] : caches_) files_.record[name] = cache->records;
      for (const auto& done : std::exchange(pending_, {})) done();
    });
  }

  HostFiles& files_;
  task::Scheduler& scheduler_;
  std::map<Name, std::shared_ptr<Cache>> caches_;
  std::vector<std::function<void()>> pending_;
};

class SimulatedArchive final : public services::scheduling::LotArchive {
 public:
  SimulatedArchive(HostFiles& files, task::Scheduler& scheduler)
      : files_(files), scheduler_(scheduler) {}

  ArchivePosition position() const override { return last_up_to(kEnd); }

  Result<void> add(const std::vector<ArchiveEntry>& entries) override {
    if (files_.archive_damaged) return corrupt();
    if (files_.is_full) return make_error(Errc::kIo, "the disk is full");
    files_.archive.insert(files_.archive.end(), entries.begin(), entries.end());
    return {};
  }

  std::optional<Error> damage() const override { return damage_; }

  bool is_durable() override {
    if (files_.archive_synced == files_.archive.size()) return true;
    scheduler_.call_at(scheduler_.now() + kArchiveSyncTime,
                       [this] { files_.archive_synced = files_.archive.size(); });
    return false;
  }

  Result<void> cut(std::uint64_t number) override {
    if (files_.archive_damaged && number > 0) return corrupt();
    std::erase_if(files_.archive, [&](const ArchiveEntry& entry) { return entry.number > number; });
    files_.archive_synced = std::min(files_.archive_synced, files_.archive.size());
    files_.archive_damaged = false;
    damage_.reset();
    return {};
  }

  Result<ArchivePosition> position_at(std::uint64_t number) const override {
    if (files_.archive_damaged) return corrupt();
    return last_up_to(number);
  }

  Result<std::vector<ArchiveEntry>> entries_after(std::uint64_t number,
                                                  std::size_t bytes) const override {
    if (files_.archive_damaged) return corrupt();
    std::vector<ArchiveEntry> page;
    std::size_t used = 0;
    for (const ArchiveEntry& entry : files_.archive) {
      if (entry.number <= number) continue;
      used += entry.content.size();
      if (used <= bytes || page.empty()) page.push_back(entry);
    }
    return page;
  }

  std::int64_t count(State state) const override { return std::ssize(lots(state)); }

  Result<std::vector<std::uint64_t>> serials(State state, std::int64_t offset,
                                             std::int64_t limit) const override {
    if (files_.archive_damaged) return corrupt();
    std::vector<std::uint64_t> page;
    for (const auto& [serial, lot] : lots(state)) {
      if (offset-- <= 0 && std::ssize(page) < limit) page.push_back(serial);
    }
    return page;
  }

  Result<std::optional<std::uint64_t>> find(std::string_view name) const override {
    if (files_.archive_damaged) return corrupt();
    std::optional<std::uint64_t> found;
    for (const auto& [serial, lot] : lots({})) {
      if (lot.id == name) found = serial;
    }
    return found;
  }

  Result<std::optional<dispatch::Lot>> lot(std::uint64_t serial) const override {
    if (files_.archive_damaged) return corrupt();
    const auto all = lots({});
    if (!all.contains(serial)) return std::nullopt;
    dispatch::Lot lot = all.at(serial);
    for (const ArchiveEntry& entry : files_.archive) {
      const auto* amended = std::get_if<dispatch::AmendedLot>(&content_of(entry));
      if (amended && amended->lot.serial == serial) amended->apply_to(lot);
    }
    return lot;
  }

  Result<dispatch::ArchivedSteps> earlier_history(std::uint64_t serial) const override {
    if (files_.archive_damaged) return corrupt();
    std::map<std::uint64_t, dispatch::ArchivedSteps> histories;
    for (const ArchiveEntry& entry : files_.archive) {
      if (const auto* shared = std::get_if<dispatch::InheritedSteps>(&content_of(entry))) {
        histories[shared->lot] = histories[shared->parent];
      } else if (const auto* past = std::get_if<dispatch::ArchivedSteps>(&content_of(entry))) {
        std::ranges::copy(past->steps, std::back_inserter(histories[past->lot].steps));
        std::ranges::copy(past->notes, std::back_inserter(histories[past->lot].notes));
      }
    }
    histories[serial].lot = serial;
    return histories[serial];
  }

 private:
  static constexpr std::uint64_t kEnd = std::numeric_limits<std::uint64_t>::max();

  std::unexpected<Error> corrupt() const {
    return std::unexpected(damage_.emplace(Errc::kCorrupt, "a page of the archive is damaged"));
  }

  ArchivePosition last_up_to(std::uint64_t number) const {
    const auto next = std::ranges::upper_bound(files_.archive, number, {}, &ArchiveEntry::number);
    if (next == files_.archive.begin()) return {};
    return {std::prev(next)->number, std::prev(next)->digest};
  }

  const dispatch::ArchiveContent& content_of(const ArchiveEntry& entry) const {
    const auto [cached, is_new] = decoded_.try_emplace(entry.digest);
    if (is_new) cached->second = dispatch::decode_content(entry.content).value();
    return cached->second;
  }

  std::map<std::uint64_t, const dispatch::Lot&> lots(State state) const {
    std::map<std::uint64_t, const dispatch::Lot&> all;
    for (const ArchiveEntry& entry : files_.archive) {
      const auto* past = std::get_if<dispatch::ArchivedLot>(&content_of(entry));
      if (past && (!state || past->lot.state == *state)) all.emplace(past->lot.serial, past->lot);
    }
    return all;
  }

  HostFiles& files_;
  task::Scheduler& scheduler_;
  mutable std::optional<Error> damage_;
  /// Cache of decoded entries, keyed by digest.
  mutable std::map<std::uint64_t, dispatch::ArchiveContent> decoded_;
};

}  // namespace

std::shared_ptr<store::Store> open_journal(HostFiles& files, task::Scheduler& scheduler) {
  const auto journal = std::make_shared<CachedJournal>(files, scheduler);
  journal->cache->records = files.journal;
  return {journal, &journal->store};
}

std::shared_ptr<services::scheduling::LotArchive> open_archive(HostFiles& files,
                                                               task::Scheduler& scheduler) {
  return std::make_shared<SimulatedArchive>(files, scheduler);
}

std::shared_ptr<services::recorder::Shelf> open_record(HostFiles& files,
                                                       task::Scheduler& scheduler) {
  return std::make_shared<SimulatedShelf>(files, scheduler);
}

}  // namespace cohort::plant_sim
