#include "console/bridge/history/history_answers.h"

#include <QObject>
#include <algorithm>

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/history/audit_query.h"
#include "console/bridge/history/batch_answers.h"
#include "console/bridge/history/chart_query.h"
#include "console/bridge/history/lot_query.h"
#include "console/bridge/history/object_lists.h"
#include "console/bridge/history/past_alarms.h"
#include "console/bridge/history/past_news.h"
#include "console/bridge/history/run_answers.h"
#include "console/bridge/history/shift_report.h"
#include "console/bridge/history/station_states.h"
#include "console/bridge/history/tool_answers.h"
#include "console/bridge/history/what_if_runs.h"
#include "console/models/history/trend.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

namespace {

static_assert(kTrendPoints <= int(sensors::limits::kWindowPoints));
static_assert(kReadingsListed <= int(sensors::limits::kIntervalSamples));
static_assert(kReadingsPerPage <= int(sensors::limits::kReadingsPerPage));
static_assert(kEventsAnswered <= int(sensors::limits::kEventsPerPage));

constexpr qint64 kLookBackNs = 60 * kNsPerSecond;

/// The store refuses times that cannot be.
TimeSpan possible(const TimeSpan& span) {
  const qint64 to = std::clamp<qint64>(span.toNs, 1, sensors::limits::kTimeNs);
  return {std::clamp<qint64>(span.fromNs, 0, to), to};
}

sensors::WindowQuery windowOf(const QString& sensor, const TimeSpan& span, int points) {
  const TimeSpan asked = possible(span);
  sensors::WindowQuery window;
  window.sensor = sensor.toStdString();
  window.to = WallTime{asked.toNs};
  window.span_ns = std::max<qint64>(asked.length(), 1);
  window.points = std::size_t(points);
  return window;
}

task::Task<Result<ReadingsPage>> about(Past past, PageQuestion question) {
  const TimeSpan span = possible(question.span);
  const sensors::ReadingsQuery readings{
      question.sensor.toStdString(), {span.fromNs}, {span.toNs}, kReadingsPerPage};
  const auto answer = co_await past.store.ask(readings);
  if (!answer) co_return std::unexpected(answer.error());
  ReadingsPage page;
  page.more = answer->more;
  page.expiredBeforeNs = answer->expired_before.ns;
  for (const sensors::Reading& one : answer->readings) page.samples.append(sampleFrom(one));
  co_return page;
}

task::Task<Result<Trend>> about(Past past, TrendQuestion question) {
  const auto window =
      co_await past.store.ask(windowOf(question.sensor, question.span, kTrendPoints));
  if (!window) co_return std::unexpected(window.error());
  Trend trend = trendFrom(*window);
  trend.span = question.span;
  int count = 0;
  for (const TrendPoint& point : std::as_const(trend.points)) count += point.count;
  if (count == 0 || count > kTrendPoints) co_return trend;
  // So few are drawn one by one, with their errors.
  const PageQuestion singly{question.sensor, question.span};
  const Result<ReadingsPage> page = co_await about(past, singly);
  if (!page) co_return std::unexpected(page.error());
  trend.points = pointsOf(page->samples, trend.gaps, trend.expiredBeforeNs);
  co_return trend;
}

task::Task<Result<Readings>> about(Past past, ReadingsQuestion question) {
  const TimeSpan span = possible(question.span);
  sensors::IntervalQuery interval{{}, {span.fromNs}, {span.toNs}, kReadingsListed};
  for (const QString& sensor : std::as_const(question.sensors)) {
    interval.sensors.push_back(sensor.toStdString());
  }
  const auto answer = co_await past.store.ask(interval);
  if (!answer) co_return std::unexpected(answer.error());
  co_return readingsFrom(*answer);
}

task::Task<Result<Events>> about(Past past, EventsQuestion question) {
  const TimeSpan span = possible(question.span);
  sensors::EventsQuery events{{span.fromNs}, {span.toNs}, {}, kEventsAnswered};
  for (std::size_t kind = 0; kind < sensors::kEventKinds; ++kind) {
    const auto one = sensors::EventKind(kind);
    if (one != sensors::EventKind::kGap) events.filter.kinds.push_back(one);
  }
  const auto answer = co_await past.store.ask(events);
  if (!answer) co_return std::unexpected(answer.error());
  Events noted;
  if (answer->expired_before.ns > 0) {
    Noted& expired = noted.noted.emplace_back();
    expired.span = {span.fromNs, answer->expired_before.ns};
    expired.text = textFrom(sensors::expiry_text("Events", answer->expired_before));
  }
  for (const sensors::Event& one : answer->events) noted.noted.append(notedFrom(one));
  if (std::ssize(answer->events) == kEventsAnswered) {
    Noted rest;
    rest.span = {noted.noted.last().span.fromNs, span.toNs};
    rest.text = QObject::tr("Only the first %1 events are shown; zoom in to see later ones")
                    .arg(kEventsAnswered);
    noted.noted.append(rest);
  }
  co_return noted;
}

task::Task<Result<PastNews>> about(Past past, PastNewsQuestion question) {
  if (past.plant != nullptr) co_return co_await readPastNews(*past.plant, std::move(question));
  PastNews none;
  none.knownFromNs = question.span.toNs;
  co_return none;
}

task::Task<Result<ControlChart>> about(Past past, ControlChartQuery query) {
  ControlChart chart = co_await readControlChart(past.store, past.plant, query);
  if (past.isLog) chart.saveArguments.clear();  // Only a plant stores charts.
  if (past.plant == nullptr && !query.sensor.isEmpty() && chart.runs.isEmpty()) {
    chart.notes.append(past.isLog
                           ? QObject::tr("to divide a log into runs, open it with --run-column")
                           : QObject::tr("recordings contain no runs"));
  }
  co_return chart;
}

task::Task<Result<LotDetails>> about(Past past, LotDetailsQuery question) {
  if (past.plant != nullptr) co_return co_await readLotDetails(*past.plant, std::move(question));
  co_return LotDetails{};
}

task::Task<Result<LotSet>> about(Past past, LotSetQuery query) {
  if (past.plant != nullptr) co_return co_await readLotSet(*past.plant, std::move(query));
  co_return LotSet{};
}

task::Task<Result<Previews>> about(Past past, PreviewQuery query) {
  if (past.plant != nullptr) co_return co_await readPreviews(*past.plant, std::move(query));
  co_return make_error(Errc::kRefused, "this is a recording; connect to a running plant");
}

task::Task<Result<RecallResult>> about(Past past, RecallQuery query) {
  if (past.plant != nullptr) co_return co_await runRecall(*past.plant, query, past.person);
  co_return make_error(Errc::kRefused, "this is a recording; connect to a running plant");
}

task::Task<Result<ObjectList>> about(Past past, ObjectListQuery query) {
  if (past.plant != nullptr) co_return co_await readObjectList(*past.plant, std::move(query));
  co_return ObjectList{};
}

template <typename Answer>
task::Task<Result<Answer>> askScheduling(Past past, typename Answer::Question question) {
  if (past.plant != nullptr) co_return co_await scheduling::ask<Answer>(*past.plant, question);
  co_return make_error(Errc::kRefused, "this is a recording; connect to a running plant");
}

task::Task<Result<scheduling::OperateView>> about(Past past, const OperateQuery& query) {
  scheduling::OperateView::Question question;
  question.station = query.station.toStdString();
  for (const QString& lot : query.lots) question.lots.push_back(lot.toStdString());
  return askScheduling<scheduling::OperateView>(std::move(past), std::move(question));
}

task::Task<Result<scheduling::ScanMatch>> about(Past past, const ScanQuery& query) {
  return askScheduling<scheduling::ScanMatch>(std::move(past), {query.text.toStdString()});
}

task::Task<Result<RunComparison>> about(Past past, RunComparisonQuery query) {
  return readRunComparison(std::move(past), std::move(query));
}

task::Task<Result<RunExport>> about(Past past, RunExportQuery query) {
  return readRunExport(std::move(past), std::move(query));
}

task::Task<Result<LotRuns>> about(Past past, LotRunsQuery query) {
  return readLotRuns(std::move(past), std::move(query));
}

task::Task<Result<StationStates>> about(Past past, StationStatesQuery question) {
  if (past.plant == nullptr) co_return StationStates{};
  co_return co_await readStationStates(*past.plant, std::move(question));
}

task::Task<Result<ToolDetails>> about(Past past, ToolDetailsQuery query) {
  if (past.plant != nullptr) co_return co_await readToolDetails(*past.plant, std::move(query));
  co_return make_error(Errc::kRefused, "this is a recording; connect to a running plant");
}

task::Task<Result<ToolMessages>> about(Past past, ToolMessagesQuery query) {
  if (past.file != nullptr) co_return co_await readToolMessages(*past.plant, *past.file, query);
  co_return make_error(Errc::kRefused, "this is a recording; connect to a running plant");
}

task::Task<Result<WhatIf>> about(Past past, WhatIfQuery question) {
  if (past.plant != nullptr) co_return co_await readWhatIf(*past.plant, std::move(question));
  co_return make_error(Errc::kRefused, "simulation is not available in a recording");
}

task::Task<Result<PastAlarms>> about(Past past, PastAlarmsQuery question) {
  if (past.plant == nullptr) co_return PastAlarms{};
  co_return co_await readPastAlarms(*past.plant, question);
}

/// A recording has a hand of its own (console/models/feed/recording_player.h).
task::Task<Result<PastPlant>> about(Past past, PastPlantQuery question) {
  if (past.record != nullptr) co_return co_await past.record->at(question);
  co_return make_error(Errc::kInvalidArgument, "use the playback controls to seek in a recording");
}

task::Task<Result<ShiftReport>> about(Past past, ShiftQuery question) {
  if (past.file != nullptr) co_return co_await readShiftReport(*past.plant, *past.file, question);
  co_return make_error(Errc::kRefused, "this is a recording; connect to a running plant");
}

task::Task<Result<AuditPart>> about(Past past, AuditQuery question) {
  if (past.plant != nullptr) co_return co_await readAudit(*past.plant, question);
  co_return make_error(Errc::kRefused, "Recordings contain commands but no audit trail.");
}

/// The newest reading at or before the moment; none if it is older than a minute.
task::Task<Result<Sample>> readingAt(Past past, QString sensor, qint64 ns) {
  const TimeSpan before{ns - kLookBackNs, ns};
  const auto window = co_await past.store.ask(windowOf(sensor, before, 1));
  if (!window) co_return std::unexpected(window.error());
  if (window->points.empty()) co_return Sample{};
  const qint64 last = window->points.back().last_time.ns;
  const PageQuestion question{sensor, {last, last}};
  const Result<ReadingsPage> page = co_await about(past, question);
  if (!page) co_return std::unexpected(page.error());
  co_return page->samples.value(0);
}

task::Task<Result<Statistics>> between(Past past, StatisticsQuestion question) {
  const auto window = co_await past.store.ask(windowOf(question.sensor, question.span, 1));
  if (!window) co_return std::unexpected(window.error());
  const TimeSpan span = possible(question.span);
  const sensors::AggregateQuery aggregates{
      {question.sensor.toStdString()},
      {aggregate::Function::kTimeAverage2, aggregate::Function::kPercentGood},
      {span.fromNs},
      {span.toNs},
      span.length()};
  const auto answer = co_await past.store.ask(aggregates);
  if (!answer) co_return std::unexpected(answer.error());
  co_return statisticsFrom(*window, *answer);
}

task::Task<Result<Statistics>> about(Past past, StatisticsQuestion question) {
  const Result<Sample> from = co_await readingAt(past, question.sensor, question.span.fromNs);
  if (!from) co_return std::unexpected(from.error());
  Result<Statistics> statistics = Statistics{};
  if (question.span.length() > 0) {
    statistics = co_await between(past, question);
  } else {
    const Result<WallTime> horizon = co_await past.store.horizon(question.sensor.toStdString());
    if (!horizon) co_return std::unexpected(horizon.error());
    if (question.span.fromNs < horizon->ns) statistics->expiredBeforeNs = horizon->ns;
  }
  if (!statistics) co_return statistics;
  const Result<Sample> to = co_await readingAt(past, question.sensor, question.span.toNs);
  if (!to) co_return std::unexpected(to.error());
  statistics->atFrom = *from;
  statistics->atTo = *to;
  co_return statistics;
}

template <typename Question>
task::Task<void> put(Past past, Question question, HistoryAnswer* into) {
  auto answer = co_await about(std::move(past), std::move(question));
  if (answer) {
    into->body = std::move(*answer);
  } else {
    into->fault = textFrom(answer.error().text);
  }
}

}  // namespace

task::Task<HistoryAnswer> answerHistory(Past past, HistoryQuestion question) {
  HistoryAnswer answer;
  answer.number = question.number;
  const auto ask = [&](const auto& body) { return put(past, body, &answer); };
  task::Task<void> asked = std::visit(ask, question.body);
  co_await asked;
  co_return answer;
}

}  // namespace cohort::console
