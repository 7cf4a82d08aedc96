#include "services/running/recorder/keeper.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

namespace cohort::services::recorder {

namespace {

constexpr Duration kClockSaveInterval = std::chrono::hours(1);
/// Maximum number of packed chapters that expire in one step.
constexpr std::size_t kMaxExpiredPerStep = 64;
/// Number of chapters that are deleted for each new one while disk space is low.
constexpr std::size_t kChaptersFreedOnLowDisk = 2;
constexpr std::int64_t kGrowthWindowNs = 7 * sensors::kDayNs;

/// The first item of the notes file.
struct NotesHeader {
  NoteArchive::Coverage coverage = {};
  sensors::RetentionClock clock = {};
  static void fields(auto& io, auto& x) { io("coverage", x.coverage), io.packed("clock", x.clock); }
};

Result<NotesHeader> read_notes_file(ByteView file, NoteArchive& notes) {
  std::uint64_t offset = 0;
  const Result<std::vector<Bytes>> items = read_section(memory_reader(file), offset);
  if (!items) return std::unexpected(items.error());
  if (items->empty()) return make_error(Errc::kCorrupt, "the header is missing");
  for (const Bytes& item : *items | std::views::drop(1)) {
    const Result<Entry> entry = decode_entry(item);
    if (!entry) return std::unexpected(entry.error());
    notes.add(*entry);
  }
  const Result<wire::Message> header = wire::Message::decode(items->front());
  return header ? wire::from_message<NotesHeader>(*header) : std::unexpected(header.error());
}

}  // namespace

RecordKeeper::RecordKeeper(Shelf& shelf, RecordFiles& files, RecordRetention retention,
                           RecordFiles::Log log)
    : shelf_(shelf), files_(files), retention_(retention), log_(std::move(log)) {}

void RecordKeeper::load() {
  if (!files_.chapters().empty()) newest_ = files_.chapters().back().name;
  const Result<Bytes> file = shelf_.read_file(kNotesFile, 0, limits::kMaxPackedBytes);
  has_notes_file_ = !file || !file->empty();
  if (!has_notes_file_) return;
  const Result<NotesHeader> header =
      file ? read_notes_file(*file, files_.notes()) : std::unexpected(file.error());
  if (!header) {
    log_(
        fmt::format("cannot read the handover notes in {}: {}; moving the file aside and fetching "
                    "the notes from another member if available",
                    shelf_.path_of(kNotesFile), header.error().text));
    shelf_.set_file_aside(kNotesFile);
    return;
  }
  files_.notes().set_coverage(header->coverage);
  clock_ = header->clock;
}

bool RecordKeeper::notice_lost_chapters() {
  // A chapter expires only after the notes file covers it.
  const auto& chapters = files_.chapters();
  if (chapters.empty() || chapters.front().name.first <= files_.notes().coverage().before)
    return false;
  files_.notes().set_coverage({files_.note_horizon(), chapters.front().name.first});
  has_unsaved_notes_ = true;
  // Releases before 0.4 have neither a notes file nor packed chapters.
  return has_notes_file_ || std::ranges::any_of(chapters, &StoredChapter::is_packed);
}

void RecordKeeper::tick(const Tick& now) {
  if (clock_.now().ns == 0) {
    if (now.record_time.ns != 0) clock_.advance(std::min(now.wall, now.record_time), {});
    has_unsaved_notes_ = true;
  }
  clock_.advance(now.wall, now.elapsed);
  since_save_ = since_save_.value_or(Duration()) + now.elapsed;
  may_pack_ = now.may_pack;
  has_pack_failed_ = has_save_failed_ = false;
  if (files_.notes().expire(clock_.cutoff(retention_.note_max_days)) ||
      *since_save_ >= kClockSaveInterval) {
    has_unsaved_notes_ = true;
  }
  run();
}

void RecordKeeper::poll() {
  const auto& chapters = files_.chapters();
  if (chapters.empty() || chapters.back().name == newest_) return;
  newest_ = chapters.back().name;
  if (chapters.size() > kChaptersFreedOnLowDisk && shelf_.is_short_of_room()) {
    expired_before_ = std::max(expired_before_, chapters[kChaptersFreedOnLowDisk].name.first);
  }
  run();
}

void RecordKeeper::run() {
  if (is_writing_ || !since_save_) return;
  // Packing comes first, because it may bring the record back within its budget.
  if (may_pack_ && !has_pack_failed_ && pack_next()) return;
  if (has_save_failed_) return;
  const std::uint64_t expire_before = archive_expired_chapters();
  if (has_unsaved_notes_) save_notes(expire_before);
}

void RecordKeeper::write(const std::string& file, std::function<Result<Bytes>()> produce,
                         Written done) {
  is_writing_ = true;
  shelf_.write_file(file, std::move(produce),
                    [this, alive = std::weak_ptr(is_alive_),
                     done = std::move(done)](const Result<std::int64_t>& size) {
                      if (alive.expired()) return;
                      is_writing_ = false;
                      done(size);
                      run();
                      if (on_written) on_written();
                    });
}

void RecordKeeper::report_failure(const std::string& text) {
  if (std::exchange(last_failure_, text) != text) log_(text + "; retrying later");
}

// ---- packing

/// Starts to pack the oldest closed chapter that is still unpacked. Returns false if there is none.
bool RecordKeeper::pack_next() {
  const auto& chapters = files_.chapters();
  const auto found = std::ranges::find(chapters, false, &StoredChapter::is_packed);
  if (chapters.end() - found <= 1) return false;
  const ChapterName name = found->name;
  const auto chapter = files_.read(*found);
  if (!chapter) {
    has_pack_failed_ = true;
    report_failure("cannot pack a record file: " + chapter.error().text);
    return false;
  }
  write(
      packed_file_name(name), [chapter = *chapter] { return pack_chapter(*chapter); },
      [this, name, reopened = files_.reopen_count()](const Result<std::int64_t>& size) {
        if (!size) {
          has_pack_failed_ = true;
          report_failure(fmt::format("cannot pack the record from entry {}: {}", name.first,
                                     size.error().text));
        } else if (reopened == files_.reopen_count()) {
          files_.add_packed(name, *size);
        } else {  // The chapter may have been changed or discarded in the meantime.
          shelf_.remove_file(packed_file_name(name));
        }
      });
  return true;
}

// ---- expiry

/// Decides on the oldest of `count` chapters, which take `bytes` together.
bool RecordKeeper::is_due(const StoredChapter& chapter, std::size_t count, std::int64_t bytes) {
  if (chapter.name.first < expired_before_) return true;
  if (retention_.max_bytes != 0 && bytes > retention_.max_bytes &&
      count > retention_.min_chapters) {
    return true;
  }
  const WallTime cutoff = clock_.cutoff(retention_.max_days);
  if (chapter.name.from >= cutoff) return false;
  const Result<ChapterExtent> extent = files_.extent(chapter);
  return extent && extent->newest < cutoff;
}

/// Archives the notes of the chapters that are due. Returns the first entry that stays, or zero if
/// no chapter is due.
std::uint64_t RecordKeeper::archive_expired_chapters() {
  const auto& chapters = files_.chapters();
  std::int64_t bytes = files_.bytes();
  std::uint64_t expire_before = 0;
  for (std::size_t step = 0; step < kMaxExpiredPerStep; ++step) {
    // Reading a chapter may set it aside, so the position is looked up each time.
    const std::size_t index = files_.count_before(expire_before);
    if (index + 1 >= chapters.size()) break;
    const StoredChapter chapter = chapters[index];
    const ChapterName next = chapters[index + 1].name;
    if (!is_due(chapter, chapters.size() - index, bytes)) break;
    if (step == 0) files_.notes().set_coverage({files_.note_horizon(), chapter.name.first});
    archive_notes(chapter, next);
    has_unsaved_notes_ = true;
    bytes -= chapter.bytes;
    expire_before = next.first;
    if (!chapter.is_packed) break;  // Reading these is slow.
  }
  return expire_before;
}

void RecordKeeper::archive_notes(const StoredChapter& chapter, const ChapterName& next) {
  NoteArchive& notes = files_.notes();
  const ListingQuery query{.subject = kShiftNote};
  const auto last = files_.scan(chapter, query, [&notes](const std::vector<Bytes>& entries) {
    for (const Bytes& bytes : entries) {
      const Result<Entry> entry = decode_entry(bytes);
      if (entry && entry->subject == kShiftNote) notes.add(*entry);
    }
    return true;
  });
  const bool is_complete = last && *last + 1 == next.first;
  const WallTime horizon = notes.coverage().horizon;
  notes.set_coverage({is_complete ? horizon : std::max(horizon, next.from), next.first});
  notes.expire(clock_.cutoff(retention_.note_max_days));
}

/// Saves the notes and the clock, and then deletes the chapters before `expire_before`.
void RecordKeeper::save_notes(std::uint64_t expire_before) {
  const NoteArchive& notes = files_.notes();
  std::vector<Bytes> items{wire::to_message(NotesHeader{notes.coverage(), clock_}).encode()};
  items.reserve(notes.notes().size() + 1);
  for (const auto& [number, note] : notes.notes()) items.push_back(note.entry);
  has_unsaved_notes_ = false;
  since_save_ = Duration();
  const auto produce = [items = std::move(items)]() -> Result<Bytes> {
    Bytes file;
    if (auto done = append_section(file, items); !done) return std::unexpected(done.error());
    return file;
  };
  write(kNotesFile, produce, [this, expire_before](const Result<std::int64_t>& size) {
    // On a full disk, deleting the chapters is the only way to get room for the notes.
    const bool may_delete = expire_before != 0 && (size || shelf_.is_short_of_room());
    if (may_delete) {
      expired_before_ = std::max(expired_before_, expire_before);
      files_.remove_before(expire_before);
    }
    if (size) return;
    has_unsaved_notes_ = true;
    has_save_failed_ = !may_delete;
    report_failure("cannot save the archived handover notes: " + size.error().text);
  });
}

// ---- copies from other members

bool RecordKeeper::lacks(const ChapterName& name) const {
  return name.first >= expired_before_ && files_.find(name.first) == nullptr &&
         files_.count_before(name.first) < files_.chapters().size();
}

bool RecordKeeper::fits_neighbours(const ChapterExtent& copy) {
  const auto& chapters = files_.chapters();
  const std::size_t position = files_.count_before(copy.check.first);
  const Result<ChapterExtent> next = files_.extent(chapters[position]);
  if (!next || copy.check.last >= next->covers_from) return false;
  const bool is_adjacent = copy.check.last + 1 == next->check.first;
  if (is_adjacent && copy.check.ends != next->check.begins) return false;
  if (position == 0) return true;
  const Result<ChapterExtent> previous = files_.extent(chapters[position - 1]);
  return previous && previous->check.last < copy.check.first;
}

bool RecordKeeper::would_expire(const ChapterExtent& copy, std::int64_t bytes) const {
  if (files_.count_before(copy.check.first) > 0) return false;  // Older chapters go first.
  if (copy.newest < clock_.cutoff(retention_.max_days)) return true;
  return retention_.max_bytes != 0 && files_.chapters().size() >= retention_.min_chapters &&
         files_.bytes() + bytes > retention_.max_bytes;
}

RecordKeeper::Adoption RecordKeeper::adopt(const ChapterName& name, Bytes file) {
  const Result<PackedChapter> packed = PackedChapter::open(memory_reader(file));
  if (!lacks(name) || !packed || !packed->verify()) return Adoption::kUnusable;
  const ChapterExtent& copy = packed->summary().extent;
  if (packed->summary().name != name || copy.check.first != name.first) return Adoption::kUnusable;
  if (shelf_.is_short_of_room() || would_expire(copy, std::ssize(file))) return Adoption::kNoRoom;
  if (!fits_neighbours(copy)) return Adoption::kUnusable;
  write(
      packed_file_name(name), [file = std::move(file)]() -> Result<Bytes> { return file; },
      [this, name](const Result<std::int64_t>& size) {
        if (size) return files_.add_packed(name, *size);
        report_failure("cannot store a record file from another member: " + size.error().text);
      });
  return Adoption::kStarted;
}

void RecordKeeper::adopt_notes(const Entries& listing, std::uint64_t before) {
  if (files_.chapters().empty() || files_.chapters().front().name.first > before) return;
  NoteArchive& notes = files_.notes();
  WallTime horizon = listing.expired_before;
  for (const Entry& entry : listing.entries) {
    if (entry.subject == kShiftNote) notes.add(entry);
    if (entry.subject == kHole) horizon = std::max(horizon, entry.at);
  }
  notes.set_coverage({std::min(horizon, files_.note_horizon()), before});
  notes.expire(clock_.cutoff(retention_.note_max_days));
  has_unsaved_notes_ = true;
  run();
}

// ---- usage

RecordUsage RecordKeeper::usage() {
  RecordUsage usage{files_.bytes(), retention_.max_bytes, retention_.min_days, retention_.max_days};
  if (files_.chapters().empty()) return usage;
  const StoredChapter oldest = files_.chapters().front();
  usage.entries = static_cast<std::int64_t>(files_.last() + 1 - oldest.name.first);
  usage.complete_from = files_.horizon();
  usage.oldest = start_time(oldest);
  usage.bytes_per_day = bytes_per_day();
  return usage;
}

/// Returns the time at which a chapter starts, or zero if it is unknown.
WallTime RecordKeeper::start_time(const StoredChapter& chapter) {
  if (chapter.name.from.ns != 0) return chapter.name.from;
  // The name of the plant's first chapter has no time.
  if (chapter.name != files_.chapters().back().name) {
    return files_.extent(chapter).value_or(ChapterExtent()).oldest;
  }
  const auto open = files_.read(chapter);
  if (!open || (*open)->entries.empty()) return {};
  return decode_entry((*open)->entries.front()).value_or(Entry()).at;
}

/// Averages the sizes of the latest closed chapters, over a week or more if there are enough.
std::int64_t RecordKeeper::bytes_per_day() {
  const auto& chapters = files_.chapters();
  std::int64_t bytes = 0;
  std::int64_t span_ns = 0;
  for (std::size_t next = chapters.size(); next-- > 1 && span_ns < kGrowthWindowNs;) {
    const StoredChapter chapter = chapters[next - 1];
    const WallTime to = chapters[next].name.from;
    if (may_pack_ && !has_pack_failed_ && !chapter.is_packed) continue;  // It is about to shrink.
    const WallTime from = start_time(chapter);
    if (from.ns == 0 || to <= from) continue;  // It is unreadable, or a clock was set back.
    bytes += chapter.bytes;
    span_ns += to.ns - from.ns;
  }
  if (span_ns == 0) return 0;
  const double days = static_cast<double>(span_ns) / static_cast<double>(sensors::kDayNs);
  return static_cast<std::int64_t>(static_cast<double>(bytes) / std::max(days, 1e-6));
}

}  // namespace cohort::services::recorder
