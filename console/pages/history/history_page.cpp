#include "console/pages/history/history_page.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <cstdlib>

#include "console/models/common/moment_input.h"
#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/history/open_logs.h"
#include "console/models/history/readings_table.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/history/history_exporting.h"
#include "console/pages/history/run_window.h"
#include "console/pages/history/trend_view.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kListWidth = 336;
constexpr int kRangeWidth = 50;
constexpr int kMomentWidth = 74;
constexpr qint64 kMinuteNs = 60 * kNsPerSecond;
constexpr qint64 kMessageMs = 10'000;
/// Trends without new readings move on by such a part of their length.
constexpr qint64 kRestPart = 60;
/// What came so shortly before their end may not have been in the store yet.
constexpr qint64 kQuietMs = 5'000;

QList<TableRow> sensorRows(const PlantState& state, const AreaFilter& area,
                           const QStringList& kept) {
  QList<TableRow> rows;
  for (const SensorInfo& sensor : state.sensors) {
    if (!area.hasStation(sensor.station) && !kept.contains(sensor.name)) continue;
    Cell name;
    name.text = sensor.name;
    Cell now;
    now.text = QStringLiteral("–");
    if (sensor.newest.atNs != 0 && sensor.newest.usable()) {
      const double value = sensor.newest.value;
      now.text = valueText(value);
      now.sort = value;
      if (sensor.low < sensor.high && (value < sensor.low || value > sensor.high)) {
        name.mark = CellMark::kPriority3;
      }
    }
    Cell unit;
    unit.text = sensor.unit;
    Cell shown;
    const bool is_kept = kept.contains(sensor.name);
    shown.text = is_kept ? QStringLiteral("●") : QString();
    shown.spoken = is_kept ? tr("pinned") : QString();
    rows.append({sensor.name, {name, now, unit, shown}});
  }
  return rows;
}

/// Whether live trends may stay where they are, because they lack neither a reading nor an event.
/// Moving them by a pixel makes a remote display send all of them.
bool canRest(const Review& review, const PlantState& state, qint64 nowNs) {
  const TimeSpan span = review.time().span();
  const qint64 restNs = std::min(span.length() / kRestPart, kMinuteNs);
  if (!review.time().live() || nowNs < span.toNs || nowNs - span.toNs >= restNs) return false;
  const qint64 quietMs = span.toNs / kNsPerMs - kQuietMs;
  if (!state.news.isEmpty() && state.news.last().atMs > quietMs) return false;
  return std::ranges::none_of(
             state.failures,
             [quietMs](const Failure& failure) { return failure.sinceMs > quietMs; }) &&
         std::ranges::none_of(state.sensors, [quietMs](const SensorInfo& sensor) {
           return sensor.newest.atNs / kNsPerMs > quietMs;
         });
}

/// Returns the time at which the trends end unless the user has moved them.
qint64 latestNs(const Snapshot& snapshot) {
  return snapshot.logs ? snapshot.logs->span.toNs : snapshot.nowMs * kNsPerMs;
}

QString spanText(const TimeSpan& span, qint64 nowNs, Zone zone) {
  const bool today = dayText(span.fromNs, zone) == dayText(nowNs, zone);
  const QString from = timeText(span.fromNs / kNsPerMs, zone, span.length() < kMinuteNs);
  const QString to = timeText(span.toNs / kNsPerMs, zone, span.length() < kMinuteNs);
  return tr("%1%2 to %3")
      .arg(today ? QString() : dayText(span.fromNs, zone) + QLatin1Char(' '),
           from.left(from.lastIndexOf(QLatin1Char(' '))), to);
}

}  // namespace

HistoryPage::HistoryPage(QWidget* parent)
    : Page(tr("History"), true, parent),
      sensors_({{tr("Sensor"), QStringLiteral("sensor"), false, 20},
                {tr("Latest"), QStringLiteral("now"), true, 9},
                {tr("Unit"), QStringLiteral("unit"), false, 5},
                {tr("Pin"), QStringLiteral("kept"), false, 4}}),
      statistics_(statisticsColumns()),
      readings_(readingColumns()) {
  content()->addLayout(makeControls());
  makePanes();
  said_ = new Label(this);
  said_->setFixedHeight(kRowHeight);
  said_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  content()->addWidget(said_);
  connect(&review_, &Review::asked, this, &HistoryPage::asked);
  connect(&review_, &Review::changed, this, &HistoryPage::showReview);
}

void HistoryPage::makePanes() {
  auto* splitter = new QSplitter(Qt::Horizontal, this);
  splitter->setChildrenCollapsible(false);
  splitter->setHandleWidth(kGap);
  sensorTable_ = new DataTable(&sensors_, tr("Sensors"), splitter);
  sensorTable_->setSelectionMode(QAbstractItemView::SingleSelection);
  sensorTable_->setEmptyText(tr("No sensors yet. Waiting for the sensor store."));
  setFilteredTable(sensorTable_);
  connect(sensorTable_, &DataTable::currentIdChanged, this, [this] { showSensors(); });
  connect(sensorTable_, &DataTable::openRequested, this, &HistoryPage::toggleKept);
  splitter->addWidget(sensorTable_);
  auto* right = new QWidget(splitter);
  auto* box = new QVBoxLayout(right);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap);
  stack_ = new QStackedWidget(right);
  trends_ = new TrendView(&review_, stack_);
  stack_->addWidget(trends_);
  stack_->addWidget(makeTwin());
  box->addWidget(stack_, 1);
  statisticsTable_ = new DataTable(&statistics_, tr("Cursor values and statistics"), right);
  statisticsTable_->hide();
  box->addWidget(statisticsTable_);
  splitter->addWidget(right);
  splitter->setSizes({kListWidth, 10'000});
  splitter->setStretchFactor(0, 0);
  splitter->setStretchFactor(1, 1);
  content()->addWidget(splitter, 1);
}

QWidget* HistoryPage::makeTwin() {
  auto* twin = new QWidget(stack_);
  auto* box = new QVBoxLayout(twin);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap);
  summary_ = new Label(twin);
  summary_->setWordWrap(true);
  summary_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  box->addWidget(summary_);
  auto* table = new DataTable(&readings_, tr("Readings in the interval"), twin);
  table->setEmptyText(tr("No readings in this interval."));
  box->addWidget(table, 1);
  return twin;
}

QHBoxLayout* HistoryPage::makeControls() {
  auto* row = new QHBoxLayout;
  row->setSpacing(kGap);
  ranges_ = new QButtonGroup(this);
  const QList<std::pair<int, QString>> ranges = {
      {5, tr("5 min")}, {15, tr("15 min")}, {60, tr("1 h")}, {480, tr("8 h")}, {1'440, tr("1 d")}};
  for (const auto& [minutes, text] : ranges) {
    auto* button = new QPushButton(text, this);
    button->setCheckable(true);
    button->setFixedSize(kRangeWidth, kButtonHeight);
    button->setAutoDefault(false);
    ranges_->addButton(button, minutes);
    row->addWidget(button);
  }
  connect(ranges_, &QButtonGroup::idClicked, this,
          [this](int minutes) { review_.goLive(minutes * kMinuteNs); });
  shown_ = new Label(this);
  shown_->setFont(numberFont());
  row->addWidget(shown_, 1);
  const auto addButton = [&](const QString& text, auto slot) {
    auto* button = new QPushButton(text, this);
    button->setFixedHeight(kButtonHeight);
    button->setAutoDefault(false);
    connect(button, &QPushButton::clicked, this, slot);
    row->addWidget(button);
  };
  moment_ = new QLineEdit(this);
  moment_->setObjectName(QStringLiteral("moment"));
  moment_->setPlaceholderText(tr("Go to  :"));
  moment_->setAccessibleName(tr("Go to a time"));
  setTip(moment_, tr("13:42, 2026-11-23 13:42, 23.11. 13:42, or a relative time such as 2 h"));
  moment_->setFixedSize(kMomentWidth, kButtonHeight);
  moment_->setTextMargins(4, 0, 4, 0);
  connect(moment_, &QLineEdit::returnPressed, this, &HistoryPage::goToTyped);
  row->addWidget(moment_);
  addButton(tr("Back"), [this] { review_.back(); });
  addButton(tr("Readings"), [this] { toggleTwin(); });
  addButton(tr("Export…"), [this] { exportAs(); });
  more_ = addMoreButton(headerSlot(), [this] { return sensorCommands(); });
  return row;
}

QList<MenuCommand> HistoryPage::sensorCommands() const {
  const QString sensor = sensorTable_->currentId();
  QList<MenuCommand> commands;
  for (const catalog::Command* command : commandsFor(catalog::Target::kSensor)) {
    commands.append({draftOf(actionOf(*command), sensor)});
  }
  catalog::Arguments note;
  if (!sensor.isEmpty()) note["sensor"] = sensor.toStdString();
  const QList<qint64>& cursors = review_.cursors();
  if (!cursors.isEmpty()) note["from_ns"] = std::to_string(std::ranges::min(cursors));
  if (cursors.size() > 1) note["to_ns"] = std::to_string(std::ranges::max(cursors));
  commands.append({draftOf(CommandAction::kAnnotate, {}, note)});
  return commands;
}

QList<Binding> HistoryPage::keys() {
  const auto key = [](const char* keys, const QString& what, std::function<void()> act) {
    return Binding{tr("History"), QKeySequence(QString::fromLatin1(keys)), what, std::move(act)};
  };
  return {key("Return", tr("Pin or unpin the selected sensor"), {}),
          key("C", tr("Set cursor A, then B"), [this] { trends_->dropCursor(); }),
          key("M", tr("Overlay the runs that start at cursors A and B"),
              [this] {
                if (!review_.compareRuns()) say(tr("Press C to set cursors A and B first."));
              }),
          key("B", tr("Compare the run at the cursor with its baseline"), [this] { compareRun(); }),
          key("+", tr("Zoom in"), [this] { review_.zoom(0.5); }),
          key("-", tr("Zoom out"), [this] { review_.zoom(2); }),
          key("Backspace", tr("Go back to the previous view"), [this] { review_.back(); }),
          key("Ctrl+E", tr("Export readings, or the plotted data"), [this] { exportAs(); }),
          key("Left", tr("Pan left or right with the arrow keys (in the chart)"), {}),
          key("Shift+Left", tr("Move the most recent cursor (in the chart)"), {})};
}

void HistoryPage::compareRun() {
  const SensorInfo* const sensor = findSensor(state(), sensorTable_->currentId());
  if (sensor == nullptr) return say(tr("Select a sensor first."));
  constexpr quint64 kFirstRunQueryId = 22'000'000'000;
  if (runWindow_ == nullptr) {
    runWindow_ = new RunWindow([this](const HistoryQuestion& request) { emit asked(request); },
                               kFirstRunQueryId, this);
  }
  const qint64 atNs =
      review_.cursors().isEmpty() ? review_.time().span().toNs : review_.cursors().last();
  runWindow_->compare({.station = sensor->station, .atNs = atNs}, snapshot().zone);
}

void HistoryPage::open(const QString& id) {
  sensorTable_->selectId(id);
  focusMain();
}

void HistoryPage::editMoment() {
  moment_->setFocus(Qt::ShortcutFocusReason);
}

void HistoryPage::focusMain() {
  sensorTable_->setFocus();
}

bool HistoryPage::escape() {
  return Page::escape() || review_.clearMarks() || review_.back();
}

void HistoryPage::toggleTwin() {
  stack_->setCurrentIndex(1 - stack_->currentIndex());
  review_.setListing(stack_->currentIndex() == 1);
}

void HistoryPage::toggleKept(const QString& sensor) {
  if (kept_.removeAll(sensor) == 0) {
    if (kept_.size() + 1 >= kPanelsShown) {
      say(tr("%1 sensors are already pinned. Select one and press Enter to unpin it.")
              .arg(kept_.size()));
      return;
    }
    kept_.append(sensor);
  }
  sensors_.assign(sensorRows(state(), snapshot().area, kept_));
  showSensors();
}

void HistoryPage::goToTyped() {
  const auto moment = momentFrom(moment_->text(), latestNs(snapshot()), snapshot().zone);
  if (!moment) {
    say(tr("\"%1\" is not a valid time. Type 13:42, 2026-11-23 13:42, 23.11. 13:42, or how long "
           "ago: 2 h.")
            .arg(moment_->text()));
    return;
  }
  const qint64 length = review_.time().span().length();
  review_.show({*moment - length / 2, *moment + length / 2});
  moment_->clear();
  trends_->setFocus();
}

void HistoryPage::refresh() {
  sensors_.assign(sensorRows(state(), snapshot().area, kept_));
  setCount(sensors_.rowCount(), sensors_.totalCount());
  if (sensorTable_->currentId().isEmpty() && sensors_.rowCount() > 0) {
    sensorTable_->selectId(sensors_.idAt(0));
  }
  trends_->setLook(stale(), snapshot().zone);
  review_.setHeardFrom(newsHeardFrom(state()));
  // What was never heard cannot be shown as the present.
  const qint64 nowNs = stale() ? state().heardMs * kNsPerMs : latestNs(snapshot());
  const bool isPresent = snapshot().shell == ShellState::kLive && !state().recorded;
  review_.setStill(snapshot().past || snapshot().logs);
  setApplicable(more_, !snapshot().logs);
  if (!isPresent || !canRest(review_, state(), nowNs)) review_.setNow(nowNs);
  showSensors();
}

QList<SensorInfo> HistoryPage::shownSensors() const {
  QStringList names = kept_;
  const QString current = sensorTable_->currentId();
  if (!current.isEmpty() && !names.contains(current)) names.append(current);
  QList<SensorInfo> sensors;
  for (const QString& name : std::as_const(names)) {
    if (const SensorInfo* sensor = findSensor(state(), name)) sensors.append(*sensor);
  }
  return sensors;
}

void HistoryPage::showSensors() {
  review_.setSensors(shownSensors());
  showReview();
}

void HistoryPage::showLanes() {
  QStringList stations;
  for (const Review::Panel& panel : review_.panels()) {
    if (!stations.contains(panel.sensor.station)) stations.append(panel.sensor.station);
  }
  const PlantState& now = state();
  if (stations == lanesStations_ && now.news.isSharedWith(lanesNews_) &&
      now.failures.isSharedWith(lanesFailures_) && review_.noted().isSharedWith(lanesKept_.noted) &&
      review_.pastNews().rows.isSharedWith(lanesKept_.news.rows)) {
    return;
  }
  lanesStations_ = stations;
  lanesNews_ = now.news;
  lanesFailures_ = now.failures;
  lanesKept_ = {review_.noted(), review_.pastNews()};
  trends_->setLanes(snapshot().logs ? runLanes(*snapshot().logs, stations)
                                    : eventLanes(now, stations, lanesKept_));
}

void HistoryPage::showReview() {
  showLanes();
  const TimeWindow& time = review_.time();
  const qint64 nowNs = snapshot().nowMs * kNsPerMs;
  const QString live = snapshot().logs    ? QString()
                       : !time.live()     ? tr("paused (End to resume)")
                       : state().recorded ? tr("playback")
                       : snapshot().past  ? tr("up to the selected time")
                       : stale()          ? tr("last known")
                                          : tr("live");
  shown_->setText(tr("%1  %2").arg(spanText(time.span(), nowNs, snapshot().zone), live));
  ranges_->setExclusive(false);
  for (QAbstractButton* button : ranges_->buttons()) {
    button->setChecked(time.live() && ranges_->id(button) * kMinuteNs == time.span().length());
  }
  const QList<StatisticsRow> rows = review_.statistics();
  const bool between = review_.cursors().size() == 2;
  statistics_.assign(statisticsRows(rows, between, snapshot().zone));
  statisticsTable_->setVisible(!rows.isEmpty());
  if (!rows.isEmpty()) statisticsTable_->setVisibleRows(int(rows.size()));
  showTwin();
  showSaid();
}

void HistoryPage::showTwin() {
  if (stack_->currentIndex() != 1) return;
  const std::optional<Readings>& readings = review_.readings();
  if (!readings) {
    summary_->setText(review_.readingsFault().isEmpty() ? tr("loading…") : review_.readingsFault());
    return;
  }
  QList<SensorInfo> sensors;
  for (const Review::Panel& panel : review_.panels()) sensors.append(panel.sensor);
  summary_->setText(readingsSummary(*readings, review_.interval(), snapshot().zone));
  readings_.assign(readingRows(*readings, sensors, snapshot().zone));
}

void HistoryPage::say(const QString& text) {
  message_ = text;
  messageMs_ = snapshot().nowMs;
  showSaid();
}

void HistoryPage::showSaid() {
  const bool holds = snapshot().nowMs - messageMs_ < kMessageMs || exporting_ != nullptr;
  said_->setText(!message_.isEmpty() && holds ? message_ : hint());
}

QString HistoryPage::hint() const {
  const QList<qint64>& cursors = review_.cursors();
  const auto at = [&](int which) { return momentText(cursors.at(which), snapshot().zone); };
  if (cursors.size() == 2) {
    const qint64 apart = std::abs(cursors.last() - cursors.first());
    return tr("A %1   B %2   %3 s apart.   M overlays the run at A on the one at B, T lists all "
              "readings between them.")
        .arg(at(0), at(1))
        .arg(double(apart) / 1e9, 0, 'f', apart < kNsPerSecond ? 6 : 1);
  }
  if (cursors.size() == 1) return tr("A %1   Press C to set cursor B.").arg(at(0));
  return tr(
      "Enter: pin sensor   Wheel: zoom   Drag: pan   Shift+drag: select interval   C: set cursor   "
      "B: compare run");
}

}  // namespace cohort::console
