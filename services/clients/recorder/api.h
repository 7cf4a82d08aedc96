/// Client interface of the recorder. Its members store plant events on disk in the same order, so
/// that any past state can be reconstructed (services/running/recorder/README.md).
#pragma once

#include <compare>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/operators/api.h"
#include "services/clients/operators/question.h"
#include "services/clients/recorder/moment.h"
#include "services/clients/recorder/stays.h"

namespace cohort::services::recorder {

inline constexpr const char* kGroup = "recorder";

// ---- subjects of the recorder's own entries; all other entries keep their news subject

/// A site view: {view, members: {site, incarnation}.., joined, departed: {site, incarnation,
/// reason, cause (with feature::kCauses)}..}. `missed` counts the preceding views that were not
/// recorded.
inline constexpr const char* kSiteView = "site.view";
/// A gap in the record: {reason, missed (number of news items, if known)}. If the gap affects only
/// one member, the body is {reason, from, to}, giving the range of entries that no other member
/// could supply.
inline constexpr const char* kHole = "record.hole";
/// The recording time was moved back because a clock had been running ahead: {reason, ahead_ns}.
/// Earlier timestamps are ahead by `ahead_ns`.
inline constexpr const char* kClockSet = "record.clock";
/// Snapshot of all services: {services: {service, group, view, processes}..}
inline constexpr const char* kServicesSnapshot = "service.all";
/// A handover note: {who, text, at_ns}
inline constexpr const char* kShiftNote = "record.note";

/// Entry for durable updates between members.
inline constexpr std::uint8_t kUpdateEntry = 16;
/// Entry for queries to a single member. The member replies with a result or {error}. If it is
/// still catching up, it replies {behind: true} and the caller should try another member.
inline constexpr std::uint8_t kReadEntry = 17;
/// Entry for the user command "sign-note", sent to all members: ShiftNote -> {ok, error}.
inline constexpr std::uint8_t kNoteEntry = 18;

/// A recorded event (services/running/recorder/format.md).
struct Entry {
  std::uint64_t number = 0;   ///< Sequence number, starting at 1; identical on all members.
  WallTime at = {};           ///< Timestamp; never decreases except at a kClockSet entry.
  std::int64_t plant_ms = 0;  ///< Plant time; 0 if not yet known.
  std::string subject = {};   ///< A news subject, or one of the subjects above.
  client::Message body = {};
  static void fields(auto& io, auto& x) {
    io("number", x.number), io("at_ns", x.at), io("plant_ms", x.plant_ms);
    io("subject", x.subject), io("body", x.body);
  }
};
/// Decodes an entry. Errors: kMalformed.
Result<Entry> entry_of(const client::Message& message);

/// A page of the latest entries that match a ListingQuery.
struct Entries {
  std::vector<Entry> entries = {};  ///< Oldest first.
  std::uint64_t before = 0;         ///< Cursor for the next older page, if `more` is set.
  bool more = false;
  /// The horizon, if this is the last page and earlier matches may have expired. Otherwise zero.
  WallTime expired_before = {};
  static void fields(auto& io, auto& x) {
    io("entries", x.entries), io("before", x.before), io("more", x.more);
    io.unless_default("expired_before_ns", x.expired_before);
  }
};
/// Query for entries. A reply searches only part of the record, so a page may be empty although
/// `more` is set. If another lot's or station's event also changed the requested one, the entry is
/// returned as a `lot.changed` with only the requested row. If the subject is exactly kShiftNote,
/// the notes of expired chapters are included.
struct ListingQuery {
  static constexpr std::string_view kQuestion = "list";
  using Answer = Entries;
  std::string subject = "*";  ///< News subject pattern.
  WallTime from = {};
  WallTime to{std::numeric_limits<std::int64_t>::max()};
  std::string lot = {};  ///< Lot to filter by.
  std::string station = {};
  std::int64_t limit = 500;
  std::uint64_t before = 0;  ///< Page cursor; 0 starts at the end of the record.
  static void fields(auto& io, auto& x) {
    io("subject", x.subject), io("from_ns", x.from), io("to_ns", x.to);
    io.unless_default("lot", x.lot), io.unless_default("station", x.station);
    io("limit", x.limit), io("before", x.before);
  }
};

/// Query for the plant's state at a time or after an entry. The reply is a Moment (moment.h).
/// A point before the horizon is refused with the cause "record-expired".
struct PointInTimeQuery {
  static constexpr std::string_view kQuestion = "at";
  using Answer = client::Message;
  std::optional<WallTime> at = {};
  std::optional<std::uint64_t> number = {};
  static void fields(auto& io, auto& x) { io("at_ns", x.at), io("number", x.number); }
};

/// Identifier of a record file.
struct ChapterName {
  std::uint64_t first = 0;  ///< Number of the first entry in the file.
  WallTime from = {};       ///< Recording time just before the file's first entry.
  auto operator<=>(const ChapterName&) const = default;
  static void fields(auto& io, auto& x) { io("first", x.first), io("from_ns", x.from); }
};
/// The record files stored by a member.
struct Chapters {
  std::uint64_t last = 0;
  std::uint64_t digest = 0;
  std::vector<ChapterName> chapters = {};
  bool more = false;  ///< True if the limit excluded later chapters.
  static void fields(auto& io, auto& x) {
    io("last", x.last), io("digest", x.digest), io("chapters", x.chapters);
    io.unless_default("more", x.more);
  }
};
/// Query for a member's chapters. Releases before 0.4 ignore `after` and `limit`.
struct ChaptersQuery {
  static constexpr std::string_view kQuestion = "chapters";
  using Answer = Chapters;
  bool current = false;     ///< True to skip members that are still catching up.
  std::uint64_t after = 0;  ///< Only chapters that start after this entry are returned.
  std::size_t limit = 0;    ///< Zero for no limit.
  static void fields(auto& io, auto& x) {
    io.unless_default("current", x.current), io.unless_default("after", x.after);
    io.unless_default("limit", x.limit);
  }
};

/// Summary of one file. Two members hold the same entries if both digests match.
struct FileCheck {
  std::uint64_t first = 0;
  std::string damaged = {};  ///< Read error; empty if the file is intact.
  std::uint64_t last = 0;
  std::uint64_t begins = 0;
  std::uint64_t ends = 0;
  std::int64_t holes = 0;
  bool is_expired = false;  ///< True if the file has been deleted; the other fields are then zero.
  static void fields(auto& io, auto& x) {
    io("first", x.first), io.unless_default("damaged", x.damaged), io("last", x.last);
    io("begins", x.begins), io("ends", x.ends), io("holes", x.holes);
    io.unless_default("expired", x.is_expired);
  }
};
struct FileCheckQuery {
  static constexpr std::string_view kQuestion = "check";
  using Answer = FileCheck;
  std::uint64_t first = 0;
  static void fields(auto& io, auto& x) { io("first", x.first); }
};

/// The record file items that follow a given entry.
struct Fetched {
  std::uint64_t last = 0;
  std::vector<Bytes> items = {};
  /// The member's digest after the given entry. Set only for a joining member, and only by a member
  /// that has this entry and has caught up.
  std::optional<std::uint64_t> digest = {};
  static void fields(auto& io, auto& x) {
    io("last", x.last), io.each("items", "item", x.items), io("digest", x.digest);
  }
};
struct FetchQuery {
  static constexpr std::string_view kQuestion = "fetch";
  using Answer = Fetched;
  std::uint64_t after = 0;
  bool current = false;  ///< True to skip members that are still catching up.
  /// Set by a joining member: the last entry that it needs. If that member has no entries, the
  /// reply skips the packed chapters, which it copies later with a PackedFileQuery.
  std::optional<std::uint64_t> joined_after = {};
  static void fields(auto& io, auto& x) {
    io("after", x.after), io.unless_default("current", x.current);
    io("joined_after", x.joined_after);
  }
};

/// Part of a packed chapter's file.
struct PackedFilePart {
  std::uint64_t size = 0;  ///< Size of the whole file.
  Bytes bytes = {};
  static void fields(auto& io, auto& x) { io("size", x.size), io("bytes", x.bytes); }
};
/// Requires feature::kPackedRecord. Refused if the member has no such packed chapter.
struct PackedFileQuery {
  static constexpr std::string_view kQuestion = "packed";
  using Answer = PackedFilePart;
  std::uint64_t first = 0;
  std::uint64_t offset = 0;
  static void fields(auto& io, auto& x) { io("first", x.first), io("offset", x.offset); }
};

/// One member's disk usage and retention limits.
struct RecordUsage {
  std::int64_t bytes = 0;      ///< Size of the record's files.
  std::int64_t max_bytes = 0;  ///< Disk budget.
  std::int64_t min_days = 0;
  std::int64_t max_days = 0;  ///< Zero for no age limit.
  std::int64_t entries = 0;
  WallTime oldest = {};            ///< Time of the oldest entry; zero if there is none.
  WallTime complete_from = {};     ///< The horizon; zero if nothing has expired.
  std::int64_t bytes_per_day = 0;  ///< Recent growth; zero if it is not known yet.
  static void fields(auto& io, auto& x) {
    io("bytes", x.bytes), io("max_bytes", x.max_bytes), io("min_days", x.min_days);
    io("max_days", x.max_days), io("entries", x.entries), io("oldest_ns", x.oldest);
    io("complete_from_ns", x.complete_from), io("bytes_per_day", x.bytes_per_day);
  }
};
/// Query for one member's usage. Members of releases before 0.4 refuse it (kRefused).
struct UsageQuery {
  static constexpr std::string_view kQuestion = "usage";
  using Answer = RecordUsage;
  static void fields(auto&, auto&) {}
};

task::Task<Result<client::Message>> ask_untyped(client::Process& process, ProcessId member,
                                                client::Message question);

/// Queries one member. By default, tries the local member first and then the others.
/// Errors: kUnknownGroup (recorder not running), kNotServing (still catching up), kRefused, any
/// error from call().
template <typename Question>
task::Task<Result<typename Question::Answer>> ask(client::Process& process, Question question,
                                                  ProcessId member = {}) {
  const Result<client::Message> answer =
      co_await ask_untyped(process, member, operators::to_question(question));
  if (!answer) co_return std::unexpected(answer.error());
  co_return operators::answer_of<Question>(*answer);
}

inline constexpr std::int64_t kMaxEntries = 1'000'000;

/// Reads the latest `max` matching entries across all files, and joins the pages into one.
/// Errors: as for ask().
task::Task<Result<Entries>> read_listing(client::Process& process, ListingQuery question,
                                         std::int64_t max, ProcessId member = {});
/// Returns only the entries of read_listing(), for callers that need just the recent past.
task::Task<Result<std::vector<Entry>>> read_entries(client::Process& process, ListingQuery question,
                                                    std::int64_t max);

/// Lists all chapters of one member, page by page. Errors: as for ask().
task::Task<Result<std::vector<ChapterName>>> read_chapters(client::Process& process,
                                                           ProcessId member);

inline constexpr std::size_t kMaxNoteCharacters = 2'000;

/// A note for the next shift.
struct ShiftNote {
  std::string who = {};  ///< The operators service replaces this with the logged-in user's name.
  std::string text = {};
  static void fields(auto& io, auto& x) { io("who", x.who), io("text", x.text); }
};

/// Errors: kInvalidArgument if a field is blank or too long; kRefused if the plant's `level` is too
/// low.
Result<void> validate_note(const ShiftNote& note, std::uint32_t level);

/// Adds a note to the record. After a successful reply, the note survives a failure of all hosts.
/// Errors: those of validate_note() and operators::command(); kUnknownGroup; kOutcomeUnknown.
task::Task<Result<client::Message>> sign_note(client::Process& process, ShiftNote note,
                                              operators::Person person);

}  // namespace cohort::services::recorder
