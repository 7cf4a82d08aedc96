#include "console/bridge/history/station_states.h"

#include <algorithm>
#include <array>
#include <map>

#include "console/bridge/convert/plant_reading.h"
#include "services/clients/recorder/api.h"
#include "services/clients/shift/report_builder.h"

namespace cohort::console {

namespace {

namespace recorder = services::recorder;

/// Maximum number of entries to read. Even the busiest stations produce only a few hundred a day.
constexpr std::int64_t kMaxEntries = 3'000;
constexpr std::array kGapSubjects = {recorder::kHole, tools::kNewsLost};

/// Joins a station's rows into periods. A row proves its state only from `state_since_ms` on.
class PeriodBuilder {
 public:
  void addRows(const wire::Message::List& rows, const std::string& station) {
    for (const wire::Message& row : rows) {
      if (row.text("station") != station) continue;
      const qint64 sinceMs = row.integer("state_since_ms");
      endPeriod(sinceMs);
      periods_.append(
          {{sinceMs, sinceMs}, textFrom(row.text("state")), textFrom(row.text("state_reason"))});
      isOpen_ = true;
    }
  }
  /// Ends the current period, if any. The state is unknown until the next row.
  void endPeriod(qint64 atMs) {
    if (!std::exchange(isOpen_, false)) return;
    periods_.last().span.toMs = atMs;
    if (atMs <= periods_.last().span.fromMs) periods_.removeLast();
  }
  const QList<StatePeriod>& periods() const { return periods_; }

 private:
  QList<StatePeriod> periods_;
  bool isOpen_ = false;
};

/// Returns the plant time of the last news item that matches the query, or zero if none is found.
/// The recorder's own entries do not count, because it also writes them while it receives no news.
task::Task<Result<qint64>> readLastNewsTime(client::Process& process,
                                            recorder::ListingQuery query) {
  constexpr std::int64_t kMaxEntriesSearched = 50;
  const auto entries = co_await recorder::read_entries(process, query, kMaxEntriesSearched);
  if (!entries) co_return std::unexpected(entries.error());
  const auto last = std::find_if(entries->rbegin(), entries->rend(), services::shift::is_news);
  co_return last == entries->rend() ? 0 : last->plant_ms;
}

/// The plant times at which recording stopped, keyed by the number of the entry that reports it.
using GapStarts = std::map<std::uint64_t, qint64>;

task::Task<Result<GapStarts>> readGapStarts(client::Process& process,
                                            recorder::ListingQuery query) {
  GapStarts starts;
  for (const char* const subject : kGapSubjects) {
    query.subject = subject;
    const auto gaps = co_await recorder::read_entries(process, query, kMaxEntries);
    if (!gaps) co_return std::unexpected(gaps.error());
    for (const recorder::Entry& gap : *gaps) {
      const recorder::ListingQuery earlier{.before = gap.number};
      const Result<qint64> startMs = co_await readLastNewsTime(process, earlier);
      if (!startMs) co_return std::unexpected(startMs.error());
      starts[gap.number] = *startMs;
    }
  }
  co_return starts;
}

}  // namespace

task::Task<Result<StationStates>> readStationStates(client::Process& process,
                                                    StationStatesQuery question) {
  const recorder::ListingQuery all{.from = {question.span.fromNs}, .to = {question.span.toNs}};
  recorder::ListingQuery about = all;
  about.station = question.station.toStdString();
  // The record grows meanwhile, so read the end first and the gaps last.
  const Result<qint64> endMs = co_await readLastNewsTime(process, all);
  if (!endMs) co_return std::unexpected(endMs.error());
  const auto entries = co_await recorder::read_entries(process, about, kMaxEntries);
  if (!entries) co_return std::unexpected(entries.error());
  const Result<GapStarts> gaps = co_await readGapStarts(process, all);
  if (!gaps) co_return std::unexpected(gaps.error());

  PeriodBuilder builder;
  const recorder::PointInTimeQuery atStart{.at = all.from};
  const auto start = co_await recorder::ask(process, atStart);  // Fails if the record starts later.
  if (start && !start->flag("lots_unknown") && std::ssize(*entries) < kMaxEntries) {
    builder.addRows(start->list("stations"), about.station);
  }
  auto gap = gaps->begin();
  for (const recorder::Entry& entry : *entries) {
    for (; gap != gaps->end() && gap->first <= entry.number; ++gap) builder.endPeriod(gap->second);
    builder.addRows(entry.body.list("changed_stations"), about.station);
  }
  builder.endPeriod(gap == gaps->end() ? *endMs : gap->second);
  co_return StationStates{builder.periods()};
}

}  // namespace cohort::console
