#include "sensors/runs/run_record.h"

#include <algorithm>
#include <charconv>
#include <set>

#include "platform/wire/packed_fields.h"
#include "sensors/runs/run_pages.h"

namespace cohort::sensors {

namespace {

static_assert(kMaxRuns == kMaxRunRecords, "a query must be able to read all stored runs");

/// Station of the records that mark withdrawn imports and void runs. check_run() rejects it.
constexpr const char* kTombstoneStation = "\twithdrawn";

/// Encodes a run in hexadecimal, because the event table has only text columns.
std::string encode(const Run& run) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text;
  for (const auto byte : wire::pack(run)) {
    text += kDigits[static_cast<unsigned>(byte) >> 4U];
    text += kDigits[static_cast<unsigned>(byte) & 15U];
  }
  return text;
}

Result<Run> decode(std::string_view text) {
  Bytes bytes(text.size() / 2);
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    const char* const digits = text.data() + 2 * i;
    unsigned value = 0;
    if (std::from_chars(digits, digits + 2, value, 16).ptr != digits + 2) {
      return make_error(Errc::kMalformed, "invalid hexadecimal digit");
    }
    bytes[i] = static_cast<Bytes::value_type>(value);
  }
  return wire::unpack<Run>(bytes);
}

}  // namespace

Result<void> append_run(Store& store, const Run& run) {
  if (auto valid = check_run(run); !valid) return valid;
  return store.append_event({.from = run.from,
                             .to = run.to,
                             .kind = kRunRecord,
                             .station = run.station,
                             .who = run.name,
                             .text = encode(run)});
}

// A deleted record would be copied back from a member that missed the deletion. The tombstone is
// dated after its runs, so that retention removes the runs first.
Result<void> withdraw_runs(Store& store, WallTime imported_at, WallTime last) {
  return store.append_event({.from = last,
                             .to = last,
                             .kind = kRunRecord,
                             .station = kTombstoneStation,
                             .who = std::to_string(imported_at.ns)});
}

Result<void> void_run(Store& store, const VoidRun& mark) {
  const Run named{.name = mark.name, .station = mark.station, .from = mark.time, .to = mark.time};
  if (auto valid = check_run(named); !valid) return valid;
  return store.append_event({.from = mark.time,
                             .to = mark.time,
                             .kind = kRunRecord,
                             .station = kTombstoneStation,
                             .who = mark.name,
                             .text = mark.station});
}

Result<std::vector<Run>> read_runs(const StoreView& store, WallTime from, WallTime to,
                                   const std::string& station) {
  const auto tombstones =
      store.events(from, {limits::kTimeNs}, {{kRunRecord}, kTombstoneStation}, kMaxRuns);
  if (!tombstones) return std::unexpected(tombstones.error());
  // A mark is either the station and name of a void run, or no station and the time of an import.
  std::set<std::pair<std::string, std::string>> marks;
  for (const Event& tombstone : *tombstones) marks.emplace(tombstone.text, tombstone.who);
  const auto records = store.events(from, to, {{kRunRecord}, station}, kMaxRuns);
  if (!records) return std::unexpected(records.error());
  std::vector<Run> runs;
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (const Event& record : *records) {
    if (record.station == kTombstoneStation) continue;
    Result<Run> run = decode(record.text);
    if (!run) {
      return make_error(Errc::kCorrupt,
                        "the record of run '" + record.who + "' is corrupt: " + run.error().text);
    }
    if (run->imported_at.ns != 0 && marks.contains({"", std::to_string(run->imported_at.ns)}))
      continue;
    run->is_void = !marks.empty() && marks.contains({run->station, run->name});
    if (seen.emplace(record.station, record.who).second) runs.push_back(std::move(*run));
  }
  return runs;
}

Result<RunPage> execute(const StoreView& store, const RunPageQuery& query) {
  if (query.hour < 0 || query.hour > limits::kTimeNs / kHourNs) {
    return make_error(Errc::kInvalidArgument, "the requested hour must be between 1970 and 2100");
  }
  const EventFilter filter{
      .kinds = {kRunRecord},
      .min_start = query.slices.from(query.hour),
      .offset = static_cast<std::uint32_t>(std::min<std::uint64_t>(query.offset, kMaxRuns))};
  auto records =
      store.events(filter.min_start, query.slices.to(query.hour), filter, RunPage::kMaxRecords);
  if (!records) return std::unexpected(records.error());
  return RunPage{std::move(*records)};
}

}  // namespace cohort::sensors
