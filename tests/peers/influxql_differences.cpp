#include "peers/influxql_differences.h"

#include <algorithm>
#include <array>

namespace cohort::peers {
namespace {

bool has(const Question& question, const char* words) {
  return question.text.contains(words);
}

/// Returns true if the query uses intervals that InfluxDB miscounts at a daylight saving change.
bool is_affected_by_dst(const Question& question) {
  constexpr std::array<const char*, 4> kMiscounted{"2h", "7h", "90m", "1h30m"};
  // Daylight saving time shifts this zone by 30 minutes, so a one-hour interval starts within the
  // repeated period.
  const bool is_changed_by_half = question.zone == "Australia/Lord_Howe";
  const bool is_counted_right = !question.has_offset && !is_changed_by_half &&
                                std::ranges::find(kMiscounted, question.step) == kMiscounted.end();
  const bool has_changes = !question.zone.empty() && question.zone != "UTC" &&
                           question.zone != "Asia/Taipei" && question.zone != "Asia/Kolkata";
  return has_changes && !question.step.empty() && !is_counted_right;
}

struct KnownDifference {
  const char* reason;
  bool (*applies)(const Question& question);
};

constexpr std::array<KnownDifference, 6> kKnown{{
    {"without a start time, InfluxDB 1.6.7 returns nothing for a transform of intervals",
     [](const Question& question) { return question.has_transform && question.has_open_start; }},
    {"at a daylight saving change, InfluxDB 1.6.7 miscounts or returns zero-length intervals if "
     "they have an offset or start in the skipped or repeated hour",
     is_affected_by_dst},
    {"with OFFSET and no LIMIT InfluxDB 1.6.7 drops most readings",
     [](const Question& question) {
       const bool has_limit = has(question, " LIMIT ") && !has(question, " LIMIT 0");
       return question.step.empty() && has(question, " OFFSET ") && !has_limit;
     }},
    {"with fill(none) or a transformed count, InfluxDB applies LIMIT and OFFSET to each function "
     "separately",
     [](const Question& question) {
       const bool has_transformed_count = question.has_transform && has(question, "count(");
       return (has(question, "fill(none)") || has_transformed_count) &&
              (has(question, " LIMIT ") || has(question, " OFFSET "));
     }},
    {"InfluxDB's SLIMIT also counts empty series",
     [](const Question& question) { return has(question, " SLIMIT "); }},
    {"InfluxDB ends a series at a percentile below all values, and breaks ties arbitrarily",
     [](const Question& question) { return has(question, "percentile("); }},
}};

}  // namespace

const char* known_difference(const Question& question) {
  const auto known = std::ranges::find_if(
      kKnown, [&question](const KnownDifference& each) { return each.applies(question); });
  return known == kKnown.end() ? nullptr : known->reason;
}

}  // namespace cohort::peers
