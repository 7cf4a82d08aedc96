/// Executes a ListingQuery, reading backwards through the chapters and then the archived notes.
#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

#include "platform/tools/news_protocol.h"
#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"
#include "services/running/recorder/record_files.h"

namespace cohort::services::recorder {

namespace {

using wire::Message;

/// Number of bytes after which a reply starts no further chapter, so that it takes only some tens
/// of milliseconds. Opening a packed chapter counts as kSummaryCost bytes.
constexpr std::size_t kMaxScanBytes = limits::kChapterBytes;
constexpr std::size_t kSummaryCost = 8 * 1024;

bool has(const Message::List& rows, std::string_view field, const std::string& value) {
  return std::ranges::any_of(rows, [&](const Message& row) { return row.text(field) == value; });
}

/// Reduces an entry to the matching rows of one table. An event becomes a `lot.changed` entry.
void keep_only_row(Entry& entry, const char* rows, const char* key, const std::string& name) {
  Message::List kept = entry.body.list(rows);
  std::erase_if(kept, [&](const Message& row) { return row.text(key) != name; });
  if (entry.subject != news::kLotsSnapshot) entry.subject = news::kLotChanged;
  entry.body = Message().set("plant_time_ms", entry.plant_ms).set(rows, std::move(kept));
}

/// Removes events of other lots and stations. A posting carries every row that its command changed:
/// one lot's track-out, for example, has the row of the next lot that was dispatched to the tool.
void narrow(const ListingQuery& question, Entry& entry) {
  const Message& body = entry.body;
  const std::string& lot = question.lot;
  const std::string& station = question.station;
  const bool has_only_rows =
      entry.subject == news::kLotChanged || entry.subject == news::kLotsSnapshot;
  if (!lot.empty()) {
    const bool is_named = body.text("lot") == lot || has(body.list("lots"), "name", lot);
    const bool names_others = body.has("lot") || body.has("lots") || body.has("station");
    if (!is_named && (names_others || has_only_rows)) keep_only_row(entry, "changed", "lot", lot);
  } else if (!station.empty() && body.has("station") && body.text("station") != station) {
    const bool has_row = has(body.list("changed_stations"), "station", station);
    keep_only_row(entry, has_row ? "changed_stations" : "changed", "station", station);
  }
}

/// Returns true if the entry matches the query, after narrowing it to the query's lot or station.
bool select_entry(const ListingQuery& query, Entry& entry) {
  if (entry.at < query.from || entry.at > query.to) return false;
  if (!query.lot.empty() && std::ranges::count(lots_in(entry), query.lot) == 0) return false;
  if (!query.station.empty() && std::ranges::count(stations_in(entry), query.station) == 0) {
    return false;
  }
  narrow(query, entry);
  return tools::news_protocol::matches(query.subject, entry.subject);
}

/// Returns false if the encoded entry cannot match. This is much cheaper than decoding it.
bool may_mention(const Bytes& entry, const ListingQuery& query) {
  const std::string_view text(reinterpret_cast<const char*>(entry.data()), entry.size());
  return text.contains(query.lot) && text.contains(query.station);
}

Entry make_hole(std::uint64_t from, WallTime at, std::string_view reason) {
  Entry hole{from, at, 0, kHole, {}};
  hole.body.set("reason", reason).set("from", from);
  return hole;
}

class Lister {
 public:
  Lister(RecordFiles& files, ListingQuery query) : files_(files), query_(std::move(query)) {
    if (query_.before == 0) query_.before = files.last() + 1;
    query_.limit = std::clamp<std::int64_t>(query_.limit, 1, limits::kAnswerEntries);
  }

  Entries run() {
    const auto& chapters = files_.chapters();
    for (std::size_t count = files_.count_before(query_.before); count > 0; --count) {
      const StoredChapter chapter = chapters[count - 1];
      if (chapter.name.from > query_.to) continue;
      if (scanned_bytes_ >= kMaxScanBytes || !scan_chapter(chapter)) return finish(true);
      query_.before = chapter.name.first;
      if (chapter.name.from < query_.from) return finish(false);
    }
    const bool lists_notes = query_.subject == kShiftNote;
    if (lists_notes && !chapters.empty()) {
      query_.before = std::min(query_.before, chapters.front().name.first);
      for (const auto& [number, note] : files_.notes().notes() | std::views::reverse) {
        const bool is_in_range = note.at >= query_.from && note.at <= query_.to;
        if (number < query_.before && is_in_range && !take(note.entry)) return finish(true);
      }
    }
    const WallTime horizon = lists_notes ? files_.note_horizon() : files_.horizon();
    if (query_.from <= horizon) page_.expired_before = horizon;
    return finish(false);
  }

 private:
  /// Adds the entry if it matches. Returns false if the page is full.
  bool take(const Bytes& bytes) {
    if (!may_mention(bytes, query_)) return true;
    Result<Entry> entry = decode_entry(bytes);
    if (!entry || entry->number >= query_.before || !select_entry(query_, *entry)) return true;
    query_.before = entry->number;
    page_.entries.push_back(std::move(*entry));
    page_bytes_ += bytes.size();
    return std::ssize(page_.entries) < query_.limit && page_bytes_ < limits::kAnswerBytes;
  }

  /// Adds a chapter's matching entries. Returns false if the page must end.
  bool scan_chapter(const StoredChapter& chapter) {
    const std::uint64_t before = query_.before;
    const std::ptrdiff_t position = std::ssize(page_.entries);
    const bool is_newest = chapter.name == files_.chapters().back().name;
    scanned_bytes_ += chapter.is_packed || is_newest ? kSummaryCost : kMaxScanBytes;
    bool has_room = true;
    const auto last = files_.scan(chapter, query_, [&](const std::vector<Bytes>& entries) {
      for (const Bytes& entry : entries | std::views::reverse) {
        scanned_bytes_ += entry.size();
        has_room = take(entry);
        if (!has_room) break;
      }
      return has_room;
    });
    if (!last) {
      page_.entries.push_back(make_hole(chapter.name.first, chapter.name.from, last.error().text));
      query_.before = chapter.name.first;
      return false;
    }
    const std::size_t next = files_.count_before(chapter.name.first + 1);
    if (next == files_.chapters().size() || *last + 1 >= before) return has_room;
    const StoredChapter following = files_.chapters()[next];
    if (*last + 1 == following.name.first) return has_room;
    if (std::optional<Entry> gap = find_gap(chapter, following)) {
      page_.entries.insert(page_.entries.begin() + position, std::move(*gap));
    }
    if (has_room) query_.before = chapter.name.first;
    return false;  // find_gap() may have set a chapter aside, which invalidates the caller's index.
  }

  /// Returns an entry for the chapters that are missing between two others, unless the later one
  /// has such an entry or the gap is outside the queried time.
  std::optional<Entry> find_gap(const StoredChapter& earlier, const StoredChapter& later) {
    if (later.name.from < query_.from) return std::nullopt;
    const Result<ChapterExtent> before = files_.extent(earlier);
    const Result<ChapterExtent> after = files_.extent(later);
    if (!before || before->newest > query_.to) return std::nullopt;
    const std::uint64_t resumes = after ? after->covers_from : later.name.first;
    if (resumes <= before->check.last + 1) return std::nullopt;
    Entry gap = make_hole(before->check.last + 1, later.name.from,
                          "the file with these entries is missing or damaged on this member");
    gap.body.set("to", resumes - 1);
    return gap;
  }

  Entries finish(bool has_more) {
    std::ranges::reverse(page_.entries);
    page_.before = query_.before;
    page_.more = has_more;
    return std::move(page_);
  }

  RecordFiles& files_;
  ListingQuery query_;  ///< `before` is the cursor: all entries from it on have been examined.
  Entries page_;        ///< The entries are newest first until finish().
  std::size_t page_bytes_ = 0;
  std::size_t scanned_bytes_ = 0;
};

}  // namespace

Entries list_entries(RecordFiles& files, const ListingQuery& query) {
  return Lister(files, query).run();
}

}  // namespace cohort::services::recorder
