#include "services/recorder/record_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <optional>
#include <ranges>

#include "platform/tools/news_protocol.h"
#include "services/news/api.h"
#include "services/recorder/api.h"
#include "services/recorder/limits.h"

namespace cohort::services::recorder {

namespace {

using wire::Message;

constexpr std::int64_t kEver = std::numeric_limits<std::int64_t>::max();

bool has(const Message::List& rows, std::string_view field, const std::string& value) {
  return std::ranges::any_of(rows, [&](const Message& row) { return row.text(field) == value; });
}

/// The last chapter that begins before the number and not after the moment.
std::optional<ChapterName> chapter_before(const RecordFiles& files, std::uint64_t number,
                                          std::int64_t to_ns) {
  std::optional<ChapterName> found;
  for (const ChapterName& name : files.chapters()) {
    if (name.first < number && name.from.ns <= to_ns) found = name;
  }
  return found;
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
bool select_entry(const ListingQuery& question, Entry& entry) {
  if (entry.at < question.from || entry.at > question.to) return false;
  if (!question.lot.empty() && !is_about_lot(entry, question.lot)) return false;
  if (!question.station.empty() && !is_about_station(entry, question.station)) return false;
  narrow(question, entry);
  return tools::news_protocol::matches(question.subject, entry.subject);
}

Result<Entry> decode(const Bytes& bytes) {
  const Result<Message> message = Message::decode(bytes);
  return message ? entry_of(*message) : std::unexpected(message.error());
}

/// Instead of the entries of a file that cannot be read.
Entry unreadable(const ChapterName& name, const Error& why) {
  Entry hole{name.first, name.from, 0, kHole, {}};
  hole.body.set("reason", why.text).set("from", name.first);
  return hole;
}

/// Takes entries from the chapter's end back until there are enough. Returns the number from which
/// on all have been looked at.
std::uint64_t take_back(const Chapter& chapter, std::uint64_t before, const ListingQuery& question,
                        std::vector<Entry>& found) {
  const std::int64_t limit = std::clamp<std::int64_t>(question.limit, 1, limits::kAnswerEntries);
  std::size_t bytes = 0;
  for (const Bytes& each : chapter.entries | std::views::reverse) {
    Result<Entry> entry = decode(each);
    if (!entry || entry->number >= before || !select_entry(question, *entry)) continue;
    const std::uint64_t number = entry->number;
    found.push_back(std::move(*entry));
    bytes += each.size();
    if (std::ssize(found) >= limit || bytes >= limits::kAnswerBytes) return number;
  }
  return chapter.begins.last() + 1;
}

/// What a member says from its files.
struct Answers {
  RecordFiles& files;

  Result<Entries> operator()(const ListingQuery& question) const {
    const std::uint64_t before = question.before == 0 ? files.last() + 1 : question.before;
    Entries answer;
    const auto name = chapter_before(files, before, question.to.ns);
    if (!name) return answer;
    answer.before = name->first;
    const Result<const Chapter*> chapter = files.read(*name);
    if (chapter) {
      answer.before = take_back(**chapter, before, question, answer.entries);
    } else {
      answer.entries.push_back(unreadable(*name, chapter.error()));
    }
    std::ranges::reverse(answer.entries);
    const bool is_open = answer.before > name->first;
    answer.more = is_open || (name->from >= question.from &&
                              chapter_before(files, name->first, kEver).has_value());
    return answer;
  }

  Result<Message> operator()(const PointInTimeQuery& question) const {
    const std::int64_t at_ns = question.at.value_or(WallTime{kEver}).ns;
    const std::uint64_t number = question.number.value_or(kEver);
    const auto name = chapter_before(files, number + 2, at_ns);
    if (!name) {
      return make_error(Errc::kInvalidArgument,
                        "nothing was recorded at or before that point; see 'cohort record list'");
    }
    const Result<const Chapter*> chapter = files.read(*name);
    if (!chapter) return std::unexpected(chapter.error());
    Moment moment = (*chapter)->begins.moment();
    for (const Bytes& bytes : (*chapter)->entries) {
      const Result<Entry> entry = decode(bytes);
      if (!entry || entry->number <= moment.number()) continue;
      if (entry->at.ns > at_ns || entry->number > number) break;
      moment.apply(*entry);
    }
    if (at_ns != kEver) moment.let_time_pass(WallTime{at_ns});
    return moment.to_message();
  }

  Result<Chapters> operator()(const ChaptersQuery&) const {
    return Chapters{files.last(), files.digest(), files.chapters()};
  }

  Result<FileCheck> operator()(const FileCheckQuery& question) const {
    const auto names = files.chapters();
    const auto name = std::ranges::find(names, question.first, &ChapterName::first);
    if (name == names.end()) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("no record file starts at entry {}", question.first));
    }
    FileCheck answer;
    answer.first = question.first;
    const Result<const Chapter*> chapter = files.read(*name);
    if (!chapter) answer.damaged = chapter.error().text;
    if (!chapter) return answer;
    answer.last = (*chapter)->begins.last();
    answer.begins = answer.ends = (*chapter)->begins.digest();
    for (const Bytes& entry : (*chapter)->entries) {
      const bool follows = number_of(entry) == answer.last + 1;
      if (follows) answer.ends = digest_after(answer.ends, entry);
      answer.last += follows ? 1 : 0;
      answer.holes += follows ? 0 : 1;
    }
    return answer;
  }

  /// With a chapter's state if the chapter begins with them.
  Result<Fetched> operator()(const FetchQuery& question) const {
    Fetched answer{files.last(), {}};
    auto name = chapter_before(files, question.after + 2, kEver);
    const std::vector<ChapterName> all = files.chapters();
    if (!name && !all.empty()) name = all.front();
    const Result<const Chapter*> chapter =
        name ? files.read(*name) : make_error(Errc::kUnknownGroup, "nothing has been recorded");
    if (!chapter) return answer;
    std::size_t bytes = 0;
    const auto give = [&](const Bytes& item) {
      answer.items.push_back(item);
      bytes += item.size();
    };
    std::uint64_t last = (*chapter)->begins.last();
    // Beside the entries, however large it is: else a member would get no further.
    if (last >= question.after) answer.items.push_back((*chapter)->begins.encode());
    last = std::max(last, question.after);
    const std::vector<Bytes>& entries = (*chapter)->entries;
    const auto first = std::ranges::partition_point(
        entries, [last](const Bytes& entry) { return number_of(entry) <= last; });
    for (const Bytes& entry : std::ranges::subrange(first, entries.end())) {
      if (bytes >= limits::kAnswerBytes) break;
      if (number_of(entry) != last + 1) continue;
      ++last;
      give(entry);
    }
    return answer;
  }
};

}  // namespace

bool is_about_lot(const Entry& entry, const std::string& lot) {
  const Message& body = entry.body;
  return body.text("lot") == lot || has(body.list("lots"), "name", lot) ||
         has(body.list("changed"), "lot", lot);
}

bool is_about_station(const Entry& entry, const std::string& station) {
  const Message& body = entry.body;
  return body.text("station") == station || has(body.list("changed"), "station", station) ||
         has(body.list("changed_stations"), "station", station) ||
         has(body.list("alarms"), "source", station);
}

wire::Message answer_from(RecordFiles& files, const wire::Message& question) {
  return operators::answer_question<ListingQuery, PointInTimeQuery, ChaptersQuery, FileCheckQuery,
                                    FetchQuery>(question, Answers{files});
}

}  // namespace cohort::services::recorder
