/// Execution of RunsQuery.
#include <algorithm>
#include <tuple>

#include "platform/wire/packed_fields.h"
#include "sensors/runs/queries.h"
#include "sensors/runs/run_record.h"

namespace cohort::sensors {

namespace {

/// Matches a pattern in which only `*` is special, so that names may contain `[` and `?`.
bool matches_pattern(std::string_view text, std::string_view pattern) {
  std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return text == pattern;
  if (!text.starts_with(pattern.substr(0, star))) return false;
  for (; star != std::string_view::npos; star = pattern.find('*')) {
    const std::size_t found = text.find(pattern.substr(0, star));
    if (found == std::string_view::npos) return false;
    text.remove_prefix(found + star);
    pattern.remove_prefix(star + 1);
  }
  return text.ends_with(pattern);
}

bool is_selected(const Run& run, const RunsQuery& query) {
  return run.to > query.after && run.to <= query.to && (!run.is_void || query.includes_void) &&
         (!query.recipe || run.recipe == *query.recipe) &&
         (query.lot.empty() || run.has_lot(query.lot)) &&
         (query.name.empty() || matches_pattern(run.name, query.name)) &&
         (query.label.empty() || run.label == query.label) &&
         (query.route_step == 0 || run.route_step == query.route_step);
}

}  // namespace

Result<RunsAnswer> execute(const StoreView& store, const RunsQuery& query) {
  if (query.limit < 1 || query.limit > kMaxRunsPerQuery) {
    return make_error(Errc::kInvalidArgument, "the limit is " + std::to_string(query.limit) +
                                                  "; allowed: 1 to " +
                                                  std::to_string(kMaxRunsPerQuery));
  }
  auto runs = read_runs(store, query.after, query.to, query.station);
  if (!runs) return std::unexpected(runs.error());
  std::erase_if(*runs, [&query](const Run& run) { return !is_selected(run, query); });
  std::ranges::sort(*runs, {},
                    [](const Run& run) { return std::tie(run.to, run.station, run.name); });
  RunsAnswer answer;
  answer.total = runs->size();
  const std::size_t count = std::min(query.limit, runs->size());
  const std::size_t first = query.newest ? runs->size() - count : 0;
  std::size_t bytes = 0;
  for (std::size_t i = first; i < first + count; ++i) {
    bytes += wire::pack((*runs)[i]).size();
    if (bytes > cohort::limits::kPayloadBytes / 2) {
      return make_error(Errc::kLimit, "only " + std::to_string(answer.runs.size()) +
                                          " of these runs fit in one reply; select fewer runs");
    }
    answer.runs.push_back(std::move((*runs)[i]));
  }
  return answer;
}

}  // namespace cohort::sensors
