#include "platform/daemon/site_store.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <random>

#include "platform/base/editions.h"
#include "platform/base/shell_quote.h"
#include "platform/config/restore_marker.h"

namespace cohort::daemon {

namespace {

using config::RestoreMarker;
using store::CommitMark;

/// Holds the outer mark if the plant's user may not write beside the plant file.
constexpr const char* kSystemMarkFolder = "/var/lib/cohort-marks";

std::string format_utc(WallTime time) {
  return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", fmt::gmtime(time.ns / 1'000'000'000));
}

std::int64_t random_id() {
  std::random_device random;
  return std::uniform_int_distribution<std::int64_t>(1)(random);
}

class StoreOpener {
 public:
  StoreOpener(const config::PlantFile& plant, const SiteStoreOptions& options, LogFile& log)
      : plant_(plant),
        options_(options),
        log_(log),
        folder_(config::site_directory(plant, options.site)),
        path_(config::database_path(plant, options.site)),
        mark_paths_{folder_ / "cohortd.mark"} {
    if (options.has_peers || !config::is_one_machine_plant(plant)) return;
    std::filesystem::path outer = config::outer_mark_path(plant.path);
    if (::access(outer.parent_path().c_str(), W_OK) != 0 && ::access(outer.c_str(), W_OK) != 0) {
      std::string name = plant.path.relative_path().string();
      std::ranges::replace(name, '/', '-');
      outer = std::filesystem::path(kSystemMarkFolder) / (name + ".mark");
    }
    mark_paths_.push_back(std::move(outer));
  }

  Result<std::unique_ptr<store::SqliteStore>> run() {
    read_evidence();
    // `cohort plant reset` and `cohort plant accept-loss` leave this request.
    const std::filesystem::path request = folder_ / "start-empty";
    std::string reason;
    const bool is_requested = static_cast<bool>(std::ifstream(request) >> reason);
    if (reason == "loss") note_loss(RestoreMarker::Kind::kRestore, first_commit());
    if (is_requested) {
      marks_.clear();
      has_inner_mark_ = false;
    }
    Result<void> opened = options_.has_peers ? open_with_peers() : open_alone();
    if (opened) opened = start_marking();
    if (!opened) return std::unexpected(opened.error());
    std::error_code ignored;  // The request would then be followed again, which loses nothing.
    std::filesystem::remove(request, ignored);
    return std::move(store_);
  }

 private:
  void read_evidence() {
    for (const std::filesystem::path& path : mark_paths_) {
      const auto mark = store::read_commit_mark(path);
      if (!mark) log_.write(LogLevel::kWarning, mark.error().text + "; replacing it");
      if (mark && *mark) marks_.push_back(**mark);
      if (path == mark_paths_.front()) has_inner_mark_ = !mark || mark->has_value();
    }
    const auto marker = config::read_restore_marker(plant_, options_.site);
    if (marker) {
      restore_id_ = marker->id;
    } else {
      log_.write(LogLevel::kWarning, marker.error().text + "; starting as after a restore");
      note_loss(options_.has_peers ? RestoreMarker::Kind::kEmptySite
                                   : RestoreMarker::Kind::kRestore);
    }
  }

  WallTime first_commit() const { return marks_.empty() ? WallTime() : marks_.front().first_at; }
  WallTime last_commit() const {
    return std::ranges::max(marks_, {}, &CommitMark::last_at).last_at;
  }
  bool covers_marks() const {
    return std::ranges::all_of(marks_, [this](const auto& mark) { return counts_.covers(mark); });
  }
  void note_loss(RestoreMarker::Kind kind, WallTime since = {}) {
    loss_ = {random_id(), kind, since};
  }

  Result<void> open() {
    auto opened = store::SqliteStore::open(path_, options_.post, options_.make_room);
    if (!opened) return std::unexpected(opened.error());
    store_ = std::move(*opened);
    return {};
  }

  Result<void> verify(bool checks_digests) {
    auto counts = store_->verify(checks_digests);
    if (!counts) return std::unexpected(counts.error());
    counts_ = std::move(*counts);
    return {};
  }

  Result<void> open_with_peers() {
    if (auto opened = open(); !opened) return opened;
    // A group whose log has a damaged record gets its state from the other members.
    const Result<void> sound = verify(/*checks_digests=*/false);
    if (!sound && sound.error().code != Errc::kCorrupt) return sound;
    // A copy of a running site can have a mark that is newer than its store.
    const bool is_restored = !marks_.empty() && marks_.front().restore_id != restore_id_;
    if (sound && (covers_marks() || is_restored)) return {};
    store_.reset();
    const std::string kept = path_.native() + ".incomplete";
    std::error_code error;
    std::filesystem::remove(path_.native() + "-wal", error);
    std::filesystem::rename(path_, kept, error);
    if (error) {
      return make_error(Errc::kIo,
                        fmt::format("cannot rename {}: {}", path_.native(), error.message()));
    }
    log_.write(LogLevel::kWarning,
               fmt::format("{}; it is kept as {}, and the other sites will send a new copy",
                           sound ? describe_older_store() : sound.error().text, kept));
    note_loss(RestoreMarker::Kind::kEmptySite, first_commit());
    counts_ = {};
    return open();
  }

  Result<void> open_alone() {
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(path_, error);
    const bool is_missing = error == std::errc::no_such_file_or_directory;
    if (is_missing && !marks_.empty() && !has_inner_mark_) return open_without_folder();
    // SQLite would take such a file for a new database, and delete its write-ahead log.
    if ((is_missing || size == 0) && (!marks_.empty() || has_inner_mark_)) {
      return refuse(path_.native() + (is_missing ? " is missing" : " is empty"));
    }
    Result<void> sound = open();
    if (sound) sound = verify(/*checks_digests=*/true);
    const auto views = sound ? store_->read_all() : std::unexpected(sound.error());
    if (!views) {
      const Error& cause = views.error();
      return cause.code == Errc::kCorrupt ? refuse(cause.text) : std::unexpected(cause);
    }
    if (marks_.empty() && counts_.current.history != 0 && !views->empty()) {
      log_.write(LogLevel::kWarning,
                 path_.native() + " has no commit mark, so the plant starts as after a restore");
    } else if (covers_marks()) {
      return {};
    } else if (views->empty()) {
      return refuse(path_.native() + " has no records");
    } else {
      log_.write(LogLevel::kWarning,
                 describe_older_store() + ", so the plant starts as after a restore");
    }
    note_loss(RestoreMarker::Kind::kRestore);
    return {};
  }

  Result<void> open_without_folder() {
    const std::string cause =
        fmt::format("the data in {} is missing; check that its disk is mounted", folder_.native());
    if (strict::kDataFolderRequired.is_in(plant_.plant.edition)) return refuse(cause);
    log_.write(LogLevel::kWarning, cause + ". Starting as a new plant");
    note_loss(RestoreMarker::Kind::kMissingFolder, first_commit());
    return open();
  }

  std::string describe_older_store() const {
    return fmt::format("{} lacks commits that were confirmed up to {}", path_.native(),
                       format_utc(last_commit()));
  }

  std::unexpected<Error> refuse(const std::string& cause) const {
    const std::string period =
        marks_.empty()
            ? "since the plant's first start"
            : fmt::format("from {} to {}", format_utc(first_commit()), format_utc(last_commit()));
    return make_error(
        Errc::kCorrupt,
        fmt::format("cannot start the plant: {0}. Its lots, users and alarms {1} are unavailable.\n"
                    "  To restore a backup:           cohort --config {2} plant restore [FOLDER]\n"
                    "  To go on without these data:   cohort --config {2} plant accept-loss\n"
                    "  To start a new plant instead:  cohort --config {2} plant reset",
                    cause, period, shell_quote(plant_.path)));
  }

  /// Records a loss before the marks that prove it are replaced.
  Result<void> start_marking() {
    if (loss_) {
      if (auto noted = config::write_restore_marker(plant_, options_.site, *loss_); !noted) {
        return noted;
      }
    }
    CommitMark mark = counts_.current;
    mark.last_at = store::SqliteStore::wall_now();
    mark.restore_id = loss_ ? loss_->id : restore_id_;
    if (mark.history == 0) mark.first_at = mark.last_at;
    if (mark.history == 0 || loss_ || marks_.empty() || !covers_marks()) {
      mark.history = random_id();
      mark.commits = 0;
    }
    if (auto stored = store_->start_counting(mark); !stored) return stored;
    for (const std::filesystem::path& path : mark_paths_) {
      if (const Result<void> added = store_->add_mark(path); !added) {
        log_.write(LogLevel::kWarning, added.error().text + "; a loss of data may go unnoticed");
      }
    }
    return {};
  }

  const config::PlantFile& plant_;
  const SiteStoreOptions& options_;
  LogFile& log_;
  const std::filesystem::path folder_;
  const std::filesystem::path path_;
  std::vector<std::filesystem::path> mark_paths_;  ///< The inner mark comes first.
  std::vector<CommitMark> marks_;                  ///< The marks that are intact.
  bool has_inner_mark_ = false;                    ///< Also true if that mark is damaged.
  std::int64_t restore_id_ = 0;
  std::optional<RestoreMarker> loss_;
  std::unique_ptr<store::SqliteStore> store_;
  store::CommitCounts counts_;
};

}  // namespace

Result<std::unique_ptr<store::SqliteStore>> open_site_store(const config::PlantFile& plant,
                                                            const SiteStoreOptions& options,
                                                            LogFile& log) {
  return StoreOpener(plant, options, log).run();
}

}  // namespace cohort::daemon
