/// Answers the recorder's queries from one member's files.
#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <optional>
#include <ranges>

#include "services/catalog/causes.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"
#include "services/running/recorder/record_files.h"

namespace cohort::services::recorder {

namespace {

constexpr std::int64_t kEver = std::numeric_limits<std::int64_t>::max();

/// Returns the last chapter that starts before the entry and no later than the time.
std::optional<StoredChapter> chapter_before(const RecordFiles& files, std::uint64_t number,
                                            std::int64_t to_ns) {
  for (std::size_t count = files.count_before(number); count > 0; --count) {
    const StoredChapter& chapter = files.chapters()[count - 1];
    if (chapter.name.from.ns <= to_ns) return chapter;
  }
  return std::nullopt;
}

std::unexpected<Error> before_the_record(WallTime horizon) {
  if (horizon.ns == 0) {
    return make_error(Errc::kInvalidArgument,
                      "nothing was recorded at or before that point; see 'cohort record list'");
  }
  // Round up, so that the printed time can be used in the next query.
  const std::time_t whole_seconds = (horizon.ns + 999'999'999) / 1'000'000'000;
  return make_error(Errc::kInvalidArgument,
                    fmt::format("events before {:%Y-%m-%dT%H:%M:%SZ} have expired; choose a later "
                                "time (retention.record in the plant file sets how much is kept)",
                                fmt::gmtime(whole_seconds)),
                    catalog::cause::kRecordExpired);
}

/// Returns the chapter from which to serve a FetchQuery. Requires: there are chapters.
StoredChapter chapter_to_fetch(const RecordFiles& files, const FetchQuery& query) {
  const auto& chapters = files.chapters();
  std::uint64_t after = query.after;
  if (query.joined_after && after == 0) {
    const auto unpacked = std::ranges::find(chapters, false, &StoredChapter::is_packed);
    if (unpacked != chapters.end()) after = std::min(unpacked->name.first - 1, *query.joined_after);
  }
  return chapter_before(files, after + 2, kEver).value_or(chapters.front());
}

struct Answers {
  RecordFiles& files;

  Result<Entries> operator()(const ListingQuery& query) const { return list_entries(files, query); }

  Result<wire::Message> operator()(const PointInTimeQuery& query) const {
    const std::int64_t at_ns = query.at.value_or(WallTime{kEver}).ns;
    const std::uint64_t number = query.number.value_or(kEver);
    const auto stored = chapter_before(files, number + 2, at_ns);
    if (!stored) return before_the_record(files.horizon());
    const auto chapter = files.read(*stored);
    if (!chapter) return std::unexpected(chapter.error());
    Moment moment = (*chapter)->begins.moment();
    bool is_past_end = true;
    for (const Bytes& bytes : (*chapter)->entries) {
      const Result<Entry> entry = decode_entry(bytes);
      if (!entry || entry->number <= moment.number()) continue;
      is_past_end = entry->at.ns <= at_ns && entry->number <= number;
      if (!is_past_end) break;
      moment.apply(*entry);
    }
    const bool is_in_gap = is_past_end && moment.number() < std::min(number, files.last()) &&
                           moment.at().ns < at_ns && files.find(moment.number() + 1) == nullptr;
    if (at_ns != kEver) moment.let_time_pass(WallTime{at_ns});
    wire::Message state = moment.to_message();
    if (state.encoded_size() > limits::kMaxSnapshotBytes) {
      moment.omit_lots();
      state = moment.to_message();
    }
    if (is_in_gap) {
      state.set("services_unknown", true).set("lots_unknown", true).set("alarms_unknown", true);
    }
    if (state.list_ref("past").size() == limits::kPastLots) state.set("past_truncated", true);
    return state;
  }

  Result<Chapters> operator()(const ChaptersQuery& query) const {
    Chapters answer{files.last(), files.digest()};
    const auto skipped = static_cast<std::ptrdiff_t>(files.count_before(query.after + 1));
    for (const StoredChapter& chapter : files.chapters() | std::views::drop(skipped)) {
      answer.more = query.limit != 0 && answer.chapters.size() == query.limit;
      if (answer.more) break;
      answer.chapters.push_back(chapter.name);
    }
    return answer;
  }

  Result<FileCheck> operator()(const FileCheckQuery& query) const {
    const StoredChapter* const chapter = files.find(query.first);
    if (chapter == nullptr && files.count_before(query.first) == 0 && files.horizon().ns != 0) {
      return FileCheck{.first = query.first, .is_expired = true};
    }
    if (chapter == nullptr) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("no record file starts at entry {}", query.first));
    }
    const Result<ChapterExtent> extent = files.verify(*chapter);
    return extent ? extent->check : FileCheck{query.first, extent.error().text};
  }

  Result<Fetched> operator()(const FetchQuery& query) const {
    Fetched answer{files.last()};
    if (files.chapters().empty()) return answer;
    const auto chapter = files.read(chapter_to_fetch(files, query));
    if (!chapter) return answer;
    const RecordState& begins = (*chapter)->begins;
    // The snapshot does not count towards the size limit, so that every page has entries.
    if (begins.last() >= query.after) answer.items.push_back(begins.encode());
    const std::vector<Bytes>& entries = (*chapter)->entries;
    auto entry = std::ranges::find_if(
        entries, [&begins](const Bytes& each) { return number_of(each) > begins.last(); });
    std::uint64_t last = begins.last();
    std::uint64_t digest = begins.digest();
    for (; entry != entries.end() && last < query.after; ++entry, ++last) {
      if (query.joined_after) digest = digest_after(digest, *entry);
    }
    if (query.joined_after && last == query.after) answer.digest = digest;
    for (std::size_t bytes = 0; entry != entries.end() && bytes < limits::kAnswerBytes; ++entry) {
      answer.items.push_back(*entry);
      bytes += entry->size();
    }
    return answer;
  }

  Result<PackedFilePart> operator()(const PackedFileQuery& query) const {
    const StoredChapter* const chapter = files.find(query.first);
    if (chapter == nullptr || !chapter->is_packed) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("no packed record file starts at entry {}", query.first));
    }
    Result<Bytes> bytes = files.read_packed_bytes(chapter->name, query.offset);
    if (!bytes) return std::unexpected(bytes.error());
    return PackedFilePart{static_cast<std::uint64_t>(chapter->bytes), std::move(*bytes)};
  }
};

}  // namespace

wire::Message answer_from(RecordFiles& files, const wire::Message& question) {
  return operators::answer_question<ListingQuery, PointInTimeQuery, ChaptersQuery, FileCheckQuery,
                                    FetchQuery, PackedFileQuery>(question, Answers{files});
}

}  // namespace cohort::services::recorder
