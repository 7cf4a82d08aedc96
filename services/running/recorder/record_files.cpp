#include "services/running/recorder/record_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/assert.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"

namespace cohort::services::recorder {

namespace {

std::vector<Bytes> store_records(const Chapter& chapter) {
  std::vector<Bytes> records = chapter.entries;
  records.insert(records.begin(), chapter.begins.encode());
  return records;
}

}  // namespace

RecordFiles::RecordFiles(Shelf& shelf, Log log, std::function<void(const Error&)> on_failure)
    : shelf_(shelf),
      log_(std::move(log)),
      on_failure_(std::make_shared<std::function<void(const Error&)>>(std::move(on_failure))) {}

void RecordFiles::load() {
  store_.reset();
  chapters_.clear();
  for (const auto& [file, bytes] : shelf_.files()) {
    const std::optional<ChapterName> name = parse_file_name(file, kPackedExtension);
    if (name) chapters_.push_back({*name, bytes, true});
  }
  std::ranges::sort(chapters_, {}, &StoredChapter::name);
  for (const ChapterName& name : shelf_.chapters()) {
    const auto place = std::ranges::lower_bound(chapters_, name, {}, &StoredChapter::name);
    if (place != chapters_.end() && place->name == name) {
      shelf_.remove(name);  // Left by an interrupted conversion. A packed file is always complete.
    } else {
      chapters_.insert(place, StoredChapter{name, shelf_.bytes_of(name)});
    }
  }
  open_newest();
}

void RecordFiles::open_newest() {
  last_ = digest_ = 0;
  ++reopen_count_;
  while (!chapters_.empty()) {
    const StoredChapter stored = chapters_.back();
    const auto chapter = read(stored);
    if (!chapter) {
      if (chapter.error().code == Errc::kCorrupt) continue;  // read() has set it aside.
      log_(chapter.error().text + "; moving the file aside");
      shelf_.set_aside(stored.name);
      forget(stored.name);
      continue;
    }
    const Result<void> unpacked = unpack(chapters_.back(), **chapter);
    auto store = unpacked ? shelf_.open(stored.name) : std::unexpected(unpacked.error());
    if (!store) return (*on_failure_)(store.error());
    store_ = std::move(*store);
    newest_ = std::make_shared<Chapter>(**chapter);
    chapters_.back().bytes = 0;
    cached_.reset();
    extents_.erase(stored.name);
    return measure();
  }
}

/// Converts a packed chapter back to a store, so that it can be changed.
Result<void> RecordFiles::unpack(StoredChapter& stored, const Chapter& chapter) {
  if (!stored.is_packed) return {};
  Result<std::unique_ptr<store::Store>> store = shelf_.open(stored.name);
  if (!store) return std::unexpected(store.error());
  (*store)->replace_all(store_records(chapter), done());
  store->reset();  // Waits for the write.
  const Result<Chapter> copy = read_store(stored.name);
  if (!copy) return make_error(Errc::kIo, "cannot unpack a chapter: " + copy.error().text);
  shelf_.remove_file(packed_file_name(stored.name));
  stored.is_packed = false;
  return {};
}

/// Computes the last entry and the digest. An entry that precedes the snapshot marks a gap, and
/// does not count.
void RecordFiles::measure() {
  const FileCheck check = extent_of(*newest_).check;
  last_ = check.last;
  digest_ = check.ends;
}

// ---- writing

void RecordFiles::begin(const Item& state) {
  COHORT_ASSERT(state.number >= last_, "a new record file must not start before the last entry");
  const std::uint64_t missing_from = last_ + 1;
  const ChapterName name{state.number + 1, state.at};
  Result<RecordState> begins = RecordState::decode(state.bytes);
  COHORT_ASSERT(begins.has_value(), "a record file must begin with a snapshot");
  if (state.bytes.size() > limits::kMaxSnapshotBytes) {
    log_(fmt::format(
        "the snapshot before entry {} omits the lots and stations, because its {} bytes exceed the "
        "limit of {}; all events are still recorded",
        name.first, state.bytes.size(), limits::kMaxSnapshotBytes));
    begins->omit_lots();
  }
  commit();
  if (store_) {
    store_.reset();  // Waits for the pending writes.
    StoredChapter& closed = chapters_.back();
    closed.bytes = shelf_.bytes_of(closed.name);
    cached_name_ = closed.name;
    cached_ = std::move(newest_);
    if (closed.name.first == name.first) {  // It has no entries, and the new chapter replaces it.
      if (closed.name != name) shelf_.remove(closed.name);
      forget(closed.name);
    }
  }
  Result<std::unique_ptr<store::Store>> store = shelf_.open(name);
  if (!store) return (*on_failure_)(store.error());
  chapters_.push_back({name});
  store_ = std::move(*store);
  newest_ = std::make_shared<Chapter>(Chapter{std::move(*begins), {}});
  // Entries before a member's first chapter have expired; they are not a gap.
  if (state.number >= missing_from && missing_from > 1) {
    Entry hole;
    hole.number = missing_from;
    hole.at = state.at;
    hole.subject = kHole;
    hole.body.set("reason", "this member was offline, and no other member still has these entries");
    hole.body.set("from", missing_from).set("to", state.number);
    newest_->entries.push_back(wire::to_message(hole).encode());
    log_(fmt::format("entries {} to {} are permanently missing on this member", missing_from,
                     state.number));
  }
  replace();
}

void RecordFiles::add(const Item& entry) {
  COHORT_ASSERT(store_ && entry.number == last_ + 1, "entries must be consecutive");
  uncommitted_.push_back(entry.bytes);
  if (!defers_commit_) commit();
  newest_->entries.push_back(entry.bytes);
  ++last_;
  digest_ = digest_after(digest_, entry.bytes);
}

void RecordFiles::commit_together(const std::function<void()>& calls) {
  defers_commit_ = true;
  calls();
  defers_commit_ = false;
  commit();
}

void RecordFiles::commit() {
  if (!uncommitted_.empty()) store_->append_all(std::exchange(uncommitted_, {}), done());
}

void RecordFiles::cut_after(std::uint64_t number) {
  while (store_ && chapters_.back().name.first > number + 1) {
    discard_newest("its confirmed entries will be restored from the group's log");
  }
  if (!store_ || last_ <= number) return;
  log_(fmt::format(
      "dropped entries {} to {}; the confirmed ones will be restored from the group's log",
      number + 1, last_));
  std::erase_if(newest_->entries,
                [number](const Bytes& entry) { return number_of(entry) > number; });
  replace();
}

void RecordFiles::discard_newest(std::string_view reason) {
  const StoredChapter chapter = chapters_.back();
  log_(fmt::format("moved {} aside: {}", path_of(chapter), reason));
  store_.reset();
  shelf_.set_aside(chapter.name);
  forget(chapter.name);
  open_newest();
}

/// Rewrites the open chapter's file.
void RecordFiles::replace() {
  store_->replace_all(store_records(*newest_), done());
  measure();
}

store::Store::Done RecordFiles::done() const {
  return [failure = on_failure_](const Result<void>& done) {
    if (!done) (*failure)(done.error());
  };
}

// ---- reading

std::size_t RecordFiles::count_before(std::uint64_t number) const {
  const auto end = std::ranges::partition_point(
      chapters_, [number](const StoredChapter& chapter) { return chapter.name.first < number; });
  return static_cast<std::size_t>(end - chapters_.begin());
}

const StoredChapter* RecordFiles::find(std::uint64_t first) const {
  const std::size_t end = count_before(first + 1);
  return end > 0 && chapters_[end - 1].name.first == first ? &chapters_[end - 1] : nullptr;
}

WallTime RecordFiles::horizon() const {
  if (chapters_.empty() || chapters_.front().name.first == 1) return {};
  // A later chapter starts earlier than the first if a clock was set back.
  WallTime earliest = chapters_.front().name.from;
  for (const StoredChapter& chapter : chapters_) earliest = std::min(earliest, chapter.name.from);
  return earliest;
}

WallTime RecordFiles::note_horizon() const {
  const NoteArchive::Coverage& archived = notes_.coverage();
  const bool is_contiguous = chapters_.empty() || chapters_.front().name.first <= archived.before;
  return is_contiguous ? std::min(archived.horizon, horizon()) : horizon();
}

std::int64_t RecordFiles::bytes() const {
  std::int64_t total = store_ ? shelf_.bytes_of(chapters_.back().name) : 0;
  for (const StoredChapter& chapter : chapters_) total += chapter.bytes;
  return total;
}

std::string RecordFiles::path_of(const StoredChapter& chapter) const {
  return shelf_.path_of(
      file_stem(chapter.name).append(chapter.is_packed ? kPackedExtension : kStoreExtension));
}

Result<Chapter> RecordFiles::read_store(const ChapterName& name) {
  const std::string path = path_of({name});
  const Result<std::unique_ptr<store::Store>> store = shelf_.open(name);
  if (!store) return std::unexpected(store.error());
  Result<std::vector<Bytes>> items = (*store)->read_all();
  if (!items) return std::unexpected(items.error());
  if (items->empty()) return make_error(Errc::kCorrupt, path + ": is empty");
  Result<RecordState> begins = RecordState::decode(items->front());
  if (!begins || begins->last() + 1 != name.first) {
    return make_error(Errc::kCorrupt, path + ": does not start with a matching plant snapshot");
  }
  items->erase(items->begin());
  return Chapter{std::move(*begins), std::move(*items)};
}

Result<PackedChapter> RecordFiles::open_packed(const ChapterName& name) const {
  Result<PackedChapter> packed = PackedChapter::open(
      [&shelf = shelf_, file = packed_file_name(name)](std::uint64_t offset, std::size_t size) {
        return shelf.read_file(file, offset, size);
      });
  if (packed && packed->summary().name != name) {
    return make_error(Errc::kCorrupt, "contains another chapter");
  }
  return packed;
}

std::unexpected<Error> RecordFiles::fail_read(const StoredChapter& chapter, Error error) {
  if (error.code != Errc::kCorrupt) return std::unexpected(std::move(error));
  if (chapter.is_packed) error.text = path_of(chapter) + ": " + error.text;
  log_(error.text + "; moving the file aside and fetching a copy from another member if available");
  shelf_.set_aside(chapter.name);
  forget(chapter.name);
  ++damage_count_;
  return std::unexpected(std::move(error));
}

void RecordFiles::forget(ChapterName name) {
  const auto place = std::ranges::lower_bound(chapters_, name, {}, &StoredChapter::name);
  if (place != chapters_.end() && place->name == name) chapters_.erase(place);
  if (name == cached_name_) cached_.reset();
  extents_.erase(name);
}

Result<std::shared_ptr<const Chapter>> RecordFiles::read(StoredChapter chapter) {
  if (is_open(chapter.name)) return newest_;
  if (cached_ && chapter.name == cached_name_) return cached_;
  const auto read_packed = [&]() -> Result<Chapter> {
    const Result<PackedChapter> packed = open_packed(chapter.name);
    return packed ? packed->unpack() : std::unexpected(packed.error());
  };
  Result<Chapter> loaded = chapter.is_packed ? read_packed() : read_store(chapter.name);
  if (!loaded) return fail_read(chapter, loaded.error());
  cached_name_ = chapter.name;
  cached_ = std::make_shared<const Chapter>(std::move(*loaded));
  return cached_;
}

Result<std::uint64_t> RecordFiles::scan(StoredChapter chapter, const ListingQuery& query,
                                        const BlockVisitor& visit) {
  if (!chapter.is_packed) {
    const auto whole = read(chapter);
    if (!whole) return std::unexpected(whole.error());
    const std::vector<Bytes>& entries = (*whole)->entries;
    visit(entries);
    return std::max(chapter.name.first - 1, entries.empty() ? 0 : number_of(entries.back()));
  }
  const Result<PackedChapter> packed = open_packed(chapter.name);
  if (!packed) return fail_read(chapter, packed.error());
  const Result<void> scanned = packed->scan(query, visit);
  if (!scanned) return fail_read(chapter, scanned.error());
  return packed->summary().extent.check.last;
}

Result<ChapterExtent> RecordFiles::extent(StoredChapter chapter) {
  if (chapter.is_packed) {
    const Result<PackedChapter> packed = open_packed(chapter.name);
    if (!packed) return fail_read(chapter, packed.error());
    return packed->summary().extent;
  }
  const auto known = extents_.find(chapter.name);
  return known != extents_.end() ? known->second : verify(chapter);
}

Result<ChapterExtent> RecordFiles::verify(StoredChapter chapter) {
  if (chapter.is_packed) {
    const Result<PackedChapter> packed = open_packed(chapter.name);
    const Result<void> valid = packed ? packed->verify() : std::unexpected(packed.error());
    if (!valid) return fail_read(chapter, valid.error());
    return packed->summary().extent;
  }
  const auto whole = read(chapter);
  if (!whole) return std::unexpected(whole.error());
  if (is_open(chapter.name)) return extent_of(**whole);
  return extents_[chapter.name] = extent_of(**whole);
}

Result<Bytes> RecordFiles::read_packed_bytes(const ChapterName& name, std::uint64_t offset) const {
  return shelf_.read_file(packed_file_name(name), offset, limits::kAnswerBytes);
}

// ---- maintenance

void RecordFiles::add_packed(const ChapterName& name, std::int64_t bytes) {
  const auto place = std::ranges::lower_bound(chapters_, name, {}, &StoredChapter::name);
  if (place == chapters_.end() || place->name != name) {
    chapters_.insert(place, StoredChapter{name, bytes, true});
    return;
  }
  shelf_.remove(name);
  extents_.erase(name);
  if (name == cached_name_) cached_.reset();  // It was cached for packing.
  *place = {name, bytes, true};
}

void RecordFiles::remove_before(std::uint64_t number) {
  while (chapters_.size() > 1 && chapters_.front().name.first < number) {
    const StoredChapter oldest = chapters_.front();
    if (oldest.is_packed) {
      shelf_.remove_file(packed_file_name(oldest.name));
    } else {
      shelf_.remove(oldest.name);
    }
    forget(oldest.name);
  }
}

}  // namespace cohort::services::recorder
