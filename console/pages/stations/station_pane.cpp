#include "console/pages/stations/station_pane.h"

#include <QGridLayout>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/incidents/alarm_summary.h"
#include "console/models/state/plant_plan.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/history/sensor_trends.h"
#include "console/pages/stations/day_lane.h"
#include "console/pages/stations/what_if_view.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kFactsShown = 8;
constexpr int kQueueFactRow = 4;
constexpr int kAlarmsShown = 3;
constexpr qsizetype kAlarmsListed = 20;
constexpr qint64 kStepMs = 10'000;
constexpr qint64 kTrendDayMs = 24 * 3'600'000;

const QString& whatIfKey() {
  static const QString kKey = QStringLiteral("what if");
  return kKey;
}
const QString& statesKey() {
  static const QString kKey = QStringLiteral("states");
  return kKey;
}

QList<Column> alarmColumns() {
  return {{tr("Alarm"), QStringLiteral("alarm"), false, 30},
          {tr("Since"), QStringLiteral("since"), true, 12}};
}

/// Returns the time span of the trend charts: one plant day, clamped to between 10 minutes and 8
/// hours of real time. The span advances in steps to avoid a new request on every update.
TimeSpan trendSpan(const Snapshot& snapshot) {
  const double factor = std::max(snapshot.state->plant.clockFactor, 1e-6);
  const qint64 length = std::clamp<qint64>(qint64(kTrendDayMs / factor), 600'000, 8 * 3'600'000);
  const qint64 to = (snapshot.nowMs / kStepMs + 1) * kStepMs;
  return {(to - length) * kNsPerMs, to * kNsPerMs};
}

/// Returns the state period that ended between two consecutive live snapshots, if any. The record
/// also has this period, but is read only once a minute.
std::optional<StatePeriod> endedPeriod(const Snapshot& before, const Snapshot& now,
                                       const QString& station) {
  const bool areConsecutive = before.shell == ShellState::kLive && now.shell == ShellState::kLive &&
                              now.nowMs - before.nowMs <= 2 * now.state->plant.periodMs;
  if (!areConsecutive) return std::nullopt;
  const StationState* const old = findStation(*before.state, station);
  const StationState* const current = findStation(*now.state, station);
  if (old == nullptr || current == nullptr) return std::nullopt;
  if (old->stateSinceMs == 0 || current->stateSinceMs <= old->stateSinceMs) return std::nullopt;
  return StatePeriod{{old->stateSinceMs, current->stateSinceMs}, old->state, old->reason};
}

}  // namespace

StationPane::StationPane(quint64 firstQueryId, QWidget* parent)
    : DetailPane(parent),
      requests_([this](const HistoryQuestion& question) { emit asked(question); }, firstQueryId),
      alarmRows_(alarmColumns()),
      status_(new QWidget(this)),
      statusLayout_(new QVBoxLayout(status_)),
      whatIf_(new WhatIfView(this)),
      day_(new DayLane(this)),
      dayText_(new Label(this)),
      alarms_(new DataTable(&alarmRows_, tr("Tool alarms"), this)),
      sensors_(new SensorTrends(this)) {
  setAccessibleName(tr("Tool"));
  content()->addWidget(whatIf_);
  content()->addWidget(status_, 1);
  statusLayout_->setContentsMargins(0, 0, 0, 0);
  statusLayout_->setSpacing(kGap);
  whatIf_->hide();
  makeFacts();
  addHeading(tr("Today"));
  statusLayout_->addWidget(day_);
  dayText_->setWordWrap(true);
  statusLayout_->addWidget(dayText_);
  addHeading(tr("Alarms"));
  alarms_->setEmptyText(tr("None."));
  alarms_->setFixedHeight((kAlarmsShown + 1) * kRowHeight + 6);
  statusLayout_->addWidget(alarms_);
  addHeading(tr("Sensors"));
  statusLayout_->addWidget(sensors_);
  statusLayout_->addStretch(1);
  connect(alarms_, &DataTable::openRequested, this, [this](const QString& id) {
    emit goTo(QStringLiteral("incidents"), id.section(QLatin1Char(' '), 0, 0));
  });
  connect(sensors_, &SensorTrends::opened, this,
          [this](const QString& sensor) { emit goTo(QStringLiteral("history"), sensor); });
}

void StationPane::makeFacts() {
  auto* grid = new QGridLayout;
  grid->setHorizontalSpacing(kGap);
  grid->setVerticalSpacing(kGap / 2);
  grid->setColumnStretch(2, 1);
  for (int row = 0; row < kFactsShown; ++row) {
    auto* what = new Label(this);
    auto* text = new Label(this);
    what->setForegroundRole(QPalette::PlaceholderText);
    what->setAlignment(Qt::AlignTop);
    text->setWordWrap(true);
    text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    grid->addWidget(what, row, 0);
    grid->addWidget(text, row, 1, 1, row == kQueueFactRow ? 1 : 2);
    facts_ += {what, text};
  }
  facts_.at(2 * kQueueFactRow)->setAlignment(Qt::AlignVCenter);
  facts_.at(2 * kQueueFactRow + 1)->setWordWrap(false);
  showQueue_ = new QPushButton(tr("Show lots"), this);
  showQueue_->setFixedHeight(kRowHeight);
  showQueue_->setAutoDefault(false);
  showQueue_->setFocusPolicy(Qt::TabFocus);
  keepSpaceWhenHidden(showQueue_, true);
  connect(showQueue_, &QPushButton::clicked, this,
          [this] { emit goTo(QStringLiteral("equipment"), station_ + kQueueLinkSuffix); });
  grid->addWidget(showQueue_, kQueueFactRow, 2, Qt::AlignLeft);
  statusLayout_->addLayout(grid);
}

void StationPane::addHeading(const QString& text) {
  auto* heading = new Label(text, this);
  heading->setFont(strongFont());
  statusLayout_->addWidget(heading);
}

void StationPane::setStation(const QString& station) {
  if (station == station_) return;
  for (const SensorInfo& sensor : snapshot_.state->sensors) {
    if (sensor.station == station_) requests_.forget(sensor.name);
  }
  station_ = station;
  periods_.clear();
  dayShownMs_ = -1;
  requests_.forget(statesKey());
  requests_.forget(whatIfKey());
  whatIf_->hide();
  setTitle(station);
  showEmpty(station.isEmpty());
}

void StationPane::present(const Snapshot& snapshot) {
  if (const auto ended = endedPeriod(snapshot_, snapshot, station_)) periods_.append(*ended);
  snapshot_ = snapshot;
  if (station_.isEmpty() || status_->isHidden()) return;
  showFacts();
  showDay();
  showAlarms();
  requestData();
}

void StationPane::setStatusVisible(bool isVisible) {
  status_->setVisible(isVisible);
  present(snapshot_);
}

void StationPane::showFacts() {
  const StationState* const station = findStation(*snapshot_.state, station_);
  const QList<StationFact> facts = station == nullptr
                                       ? QList<StationFact>()
                                       : stationFacts(*snapshot_.state, *station, snapshot_.zone);
  for (int row = 0; row < kFactsShown; ++row) {
    const StationFact fact = facts.value(row);
    if (facts_.at(2 * row)->text() != fact.what) facts_.at(2 * row)->setText(fact.what);
    if (facts_.at(2 * row + 1)->text() != fact.text) facts_.at(2 * row + 1)->setText(fact.text);
  }
  const bool hasQueue = station != nullptr && station->waiting > 0 && station->places == 0 &&
                        !isVehicle(station->kind);
  showQueue_->setVisible(hasQueue && !snapshot_.past && !snapshot_.state->recorded);
}

/// Updates the day summary if plant time has advanced.
void StationPane::showDay() {
  const bool stale = isStale(snapshot_.shell);
  if (dayShownMs_ == snapshot_.state->figures.plantMs && dayIsStale_ == stale) return;
  dayShownMs_ = snapshot_.state->figures.plantMs;
  dayIsStale_ = stale;
  const StationDay day = dayOf(*snapshot_.state, station_, periods_, snapshot_.zone);
  day_->setDay(day, stale);
  const QString text = downtimeText(day);
  dayText_->setText(text);
  day_->setAccessibleName(text);
}

/// Lists the current alarms, then the closed ones, newest first.
void StationPane::showAlarms() {
  QList<TableRow> rows;
  const auto add = [&](const PlantAlarm& alarm, bool over) {
    if (alarm.source != station_ || rows.size() == kAlarmsListed) return;
    const QString summary = alarmSummary(factsOf(alarm));
    Cell what = cellOf(summary.isEmpty() ? alarm.text : summary);
    what.mark = priorityMark(alarm.priority);
    const bool hollow = over || alarm.state == PlantAlarmState::kReturned;
    what.frame = hollow ? CellFrame::kReturned : CellFrame::kPlain;
    const Cell since = timeCell(alarm.raisedMs, snapshot_.zone);
    rows.append({QStringLiteral("%1 %2").arg(alarm.name).arg(alarm.raisedMs), {what, since}});
  };
  for (const PlantAlarm& alarm : snapshot_.state->alarms.alarms) add(alarm, false);
  const QList<PlantAlarm>& over = snapshot_.state->alarmHistory.over;
  for (auto alarm = over.crbegin(); alarm != over.crend(); ++alarm) add(*alarm, true);
  alarmRows_.assign(rows);
  alarmRows_.resort();
}

void StationPane::requestData() {
  QList<SensorInfo> sensors;
  for (const SensorInfo& sensor : snapshot_.state->sensors) {
    if (sensor.station == station_ && sensors.size() < SensorTrends::kMaxSensors)
      sensors.append(sensor);
  }
  sensors_->setSensors(sensors, isStale(snapshot_.shell), snapshot_.zone);
  const TimeSpan span = trendSpan(snapshot_);
  for (const SensorInfo& sensor : std::as_const(sensors)) {
    requests_.want(sensor.name, TrendQuestion{sensor.name, span});
  }
  requests_.want(statesKey(),
                 stationStatesQuery(*snapshot_.state, station_, snapshot_.nowMs, snapshot_.zone));
}

void StationPane::requestWhatIf(qint64 downMs) {
  const WhatIfQuery question{station_, downMs};
  whatIf_->showWaiting(question);
  whatIf_->show();
  requests_.forget(whatIfKey());  // Discard the cached result, because the plant state has changed.
  requests_.want(whatIfKey(), question);
}

void StationPane::take(const HistoryAnswer& answer) {
  const QString key = requests_.take(answer).first;
  if (key.isEmpty()) return;
  if (key == whatIfKey()) {
    const auto* const found = std::get_if<WhatIf>(&answer.body);
    if (!answer.fault.isEmpty() || found == nullptr) {
      whatIf_->showError(answer.fault);
    } else {
      whatIf_->showAnswer(*found, snapshot_);
      whatIf_->showChart(*found, snapshot_);
    }
    return;
  }
  if (!answer.fault.isEmpty()) return;
  if (const auto* const states = std::get_if<StationStates>(&answer.body)) {
    periods_ = states->periods;
    dayShownMs_ = -1;
    showDay();
  }
  if (const auto* const trend = std::get_if<Trend>(&answer.body)) sensors_->setTrend(key, *trend);
}

}  // namespace cohort::console
