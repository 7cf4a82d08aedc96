/// One member's copy of the record: chapters of consecutive entries, a file each, the oldest of
/// which go (docs/formats/record.md). Single-threaded.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/store/store.h"
#include "platform/wire/message.h"
#include "services/recorder/limits.h"
#include "services/recorder/record_state.h"

namespace cohort::services::recorder {

/// The folder of the files.
class Shelf {
 public:
  virtual ~Shelf() = default;
  virtual std::vector<ChapterName> chapters() const = 0;  ///< ascending
  /// Opens or creates. Errors: kIo, kCorrupt. Blocks: for the disk.
  virtual Result<std::unique_ptr<store::Store>> open(const ChapterName& chapter) = 0;
  virtual void remove(const ChapterName& chapter) = 0;
  /// It is kept for people, and is no chapter any more.
  virtual void set_aside(const ChapterName& chapter) = 0;
  virtual std::string path_of(const ChapterName& chapter) const = 0;
  /// Whether the disk needs more room than there is.
  virtual bool is_short_of_room() const { return false; }
  /// Beyond them the oldest one goes.
  virtual std::size_t chapters_most() const { return limits::kChapters; }
};

/// A chapter that was read: the state before it, then its entries.
struct Chapter {
  RecordState begins;
  std::vector<Bytes> entries;
};

class RecordFiles {
 public:
  using Log = std::function<void(std::string_view)>;
  /// `on_failure`: the disk refuses a write; later entries are not kept. Requires: the shelf
  /// outlives the object.
  RecordFiles(Shelf& shelf, Log log, std::function<void(const Error&)> on_failure);

  /// Goes on with the newest chapter that can be read; one that cannot is named and set aside.
  /// Blocks: for the disk.
  void load();

  std::uint64_t last() const { return last_; }  ///< of the last entry; 0: there is none
  std::uint64_t digest() const { return digest_; }

  /// A new chapter; entries between the last one and it are a hole, which becomes an entry.
  /// Requires: the item is a state's (RecordState::to_item), and lies not before last().
  void begin(const Item& state);
  /// Requires: a chapter has begun, and the entry's number is last() + 1.
  void add(const Item& entry);
  /// Runs `calls`, and commits the entries that they add together.
  void commit_together(const std::function<void()>& calls);
  /// Forgets entries that the other members never had. Ensures: last() <= number.
  void cut_after(std::uint64_t number);

  std::vector<ChapterName> chapters() const { return shelf_.chapters(); }
  /// Errors: kCorrupt, kIo; the text names the file, which is set aside if it is damaged. The
  /// pointer is good until the next call. Blocks: for the disk, unless it is the newest.
  Result<const Chapter*> read(const ChapterName& name);

 private:
  Result<Chapter> read_file(const ChapterName& name);
  Result<void> open(const ChapterName& name);
  void replace();
  void commit();
  store::Store::Done done() const;
  void drop_oldest();
  void measure();

  Shelf& shelf_;
  Log log_;
  std::shared_ptr<std::function<void(const Error&)>> on_failure_;
  ChapterName name_;  ///< of the newest
  std::unique_ptr<store::Store> store_;
  Chapter newest_;
  std::vector<Bytes> uncommitted_;
  bool defers_commit_ = false;
  std::uint64_t last_ = 0;
  std::uint64_t digest_ = 0;
  ChapterName read_name_;  ///< of the last older one that was read
  Chapter read_;
};

/// The number of an encoded entry; 0: it is none.
std::uint64_t number_of(ByteView entry);

/// {error} for a question that there is not, or a moment that is not there. Blocks: for the disk,
/// to read one file.
wire::Message answer_from(RecordFiles& files, const wire::Message& question);

/// Whether the entry is about the lot, or the station.
bool is_about_lot(const Entry& entry, const std::string& lot);
bool is_about_station(const Entry& entry, const std::string& station);

}  // namespace cohort::services::recorder
