/// What the history screen asks of a plant's readings, and what comes back. A question is answered
/// by the plant, or by a recording of one: the screen sees no difference.
#pragma once

#include <QList>
#include <QStringList>
#include <optional>
#include <variant>

#include "console/models/charts/control_chart.h"
#include "console/models/equipment/tool_queries.h"
#include "console/models/history/operate_queries.h"
#include "console/models/history/past_alarms.h"
#include "console/models/history/past_plant.h"
#include "console/models/history/run_queries.h"
#include "console/models/operations/audit_trail.h"
#include "console/models/operations/batch_queries.h"
#include "console/models/operations/object_list.h"
#include "console/models/shift/shift_query.h"
#include "console/models/state/lot_details.h"
#include "console/models/state/plant_state.h"
#include "console/models/stations/station_day.h"
#include "console/models/stations/what_if.h"

namespace cohort::console {

/// So many points a trend has at most: about a column of pixels each.
inline constexpr int kTrendPoints = 1'200;
/// So many readings one answer about an interval lists, and one page of raw readings.
inline constexpr int kReadingsListed = 800;
inline constexpr int kReadingsPerPage = 10'000;
/// So many events are shown at a time.
inline constexpr int kEventsAnswered = 5'000;

/// One column of a plot: every reading of a stretch of time, reduced without losing an extreme. Of
/// a single reading also the errors are known.
struct TrendPoint {
  TimeSpan span;     ///< from its first to its last reading
  int count = 0;     ///< readings, also bad ones
  int bad = 0;       ///< of these with no usable value
  double first = 0;  ///< of the usable ones; 0 where all are bad
  double last = 0;
  double low = 0;
  double high = 0;
  double error = 0;
  qint64 timeErrorNs = 0;
  Quality worst = Quality::kGood;
  bool gapBefore = false;  ///< readings may be missing since the point before
  bool usable() const { return count > bad; }
  bool operator==(const TrendPoint&) const = default;
};

/// One sensor over a stretch of time, in few enough points to draw.
struct TrendQuestion {
  QString sensor;
  TimeSpan span;
  bool operator==(const TrendQuestion&) const = default;
};
struct Trend {
  TimeSpan span;             ///< as it was asked for
  QList<TrendPoint> points;  ///< in order of time
  QList<SensorGap> gaps;
  qint64 expiredBeforeNs = 0;  ///< Zero unless the span starts before the store's horizon.
};

/// A sensor at a moment and over the time from it to another. Both may be the same.
struct StatisticsQuestion {
  QString sensor;
  TimeSpan span;
  bool operator==(const StatisticsQuestion&) const = default;
};
struct Statistics {
  Sample atFrom;  ///< the newest reading at or before the span's beginning, and its end
  Sample atTo;
  qint64 count = 0;  ///< readings in the span, also bad ones
  qint64 bad = 0;    ///< of these with no usable value; if all are, the three below are meaningless
  double low = 0;
  double high = 0;
  double last = 0;
  std::optional<double> mean;       ///< over the time that has values, along straight lines
  std::optional<double> goodShare;  ///< of the time, 0..1
  qint64 expiredBeforeNs = 0;       ///< As in Trend.
};

/// Every reading that was taken, or may have been, within a stretch of time.
struct ReadingsQuestion {
  QStringList sensors;
  TimeSpan span;
  bool operator==(const ReadingsQuestion&) const = default;
};
struct SensorSample {
  int sensor = 0;        ///< index into the question's sensors
  bool certain = false;  ///< with all of its time error inside the span
  Sample sample;
  bool operator==(const SensorSample&) const = default;
};
struct Readings {
  QList<SensorSample> samples;  ///< by time, then by sensor; at most kReadingsListed
  qint64 certain = 0;           ///< how many there are, also beyond those
  qint64 possible = 0;
  QStringList missing;  ///< a line for each sensor that may lack readings; empty: all are there
};

/// One sensor's readings as they are stored, a page at a time.
struct PageQuestion {
  QString sensor;
  TimeSpan span;
  bool operator==(const PageQuestion&) const = default;
};
struct ReadingsPage {
  QList<Sample> samples;       ///< in order of time
  bool more = false;           ///< go on behind the last one
  qint64 expiredBeforeNs = 0;  ///< As in Trend.
};

/// What the store has noted beside readings, gaps left out.
struct EventsQuestion {
  TimeSpan span;
  bool operator==(const EventsQuestion&) const = default;
};
enum class NotedKind {
  kAnnotation,
  kCorrection,
  kAlarm,
  kAlarmCleared,
  kOther,  ///< of the store itself: members, catalogue, clocks, other systems
};
struct Noted {
  TimeSpan span;
  NotedKind kind = NotedKind::kOther;
  QString station;  ///< empty: the whole plant
  QString sensor;   ///< empty: none in particular
  QString text;
  bool operator==(const Noted&) const = default;
};
struct Events {
  QList<Noted> noted;  ///< by their beginning
};

/// News of before the console came, from the plant's record: of the plant, and of lots at stations.
struct PastNewsQuestion {
  TimeSpan span;
  QStringList stations;
  bool operator==(const PastNewsQuestion&) const = default;
};
struct PastNews {
  qint64 knownFromNs = 0;      ///< the time before is unknown
  QList<NewsRow> rows;         ///< oldest first
  qint64 expiredBeforeNs = 0;  ///< Zero unless the span starts before the record's horizon.
};

struct HistoryQuestion {
  quint64 number = 0;  ///< comes back with the answer
  std::variant<TrendQuestion, StatisticsQuestion, ReadingsQuestion, PageQuestion, EventsQuestion,
               PastNewsQuestion, PastAlarmsQuery, LotDetailsQuery, WhatIfQuery, StationStatesQuery,
               PastPlantQuery, ToolDetailsQuery, ToolMessagesQuery, AuditQuery, ShiftQuery,
               RunComparisonQuery, RunExportQuery, LotRunsQuery, ControlChartQuery, ObjectListQuery,
               OperateQuery, ScanQuery, PreviewQuery, LotSetQuery, RecallQuery>
      body;
};
/// The body answers the question's alternative of the same place.
struct HistoryAnswer {
  quint64 number = 0;
  QString fault;  ///< why there is no answer, in words; empty: there is one
  std::variant<Trend, Statistics, Readings, ReadingsPage, Events, PastNews, PastAlarms, LotDetails,
               WhatIf, StationStates, PastPlant, ToolDetails, ToolMessages, AuditPart, ShiftReport,
               RunComparison, RunExport, LotRuns, ControlChart, ObjectList, scheduling::OperateView,
               scheduling::ScanMatch, Previews, LotSet, RecallResult>
      body;
};

}  // namespace cohort::console
