#include "console/models/history/review.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

constexpr qint64 kMinuteNs = 60 * kNsPerSecond;
constexpr qint64 kHourNs = 60 * kMinuteNs;
constexpr qint64 kRetryNs = 2 * kNsPerSecond;
/// A live trend is asked for again when it would move by about a pixel.
constexpr qint64 kLiveSteps = 600;
constexpr qint64 kLiveStepNs = kNsPerSecond / 2;
/// So many readings beside what is seen, so that lines run to its edges.
constexpr qint64 kReadingsBeside = 8;

const QString kRun = QStringLiteral("run ");
const QString kOther = QStringLiteral("other ");
const QString kBetween = QStringLiteral("between ");
const QString kOtherBetween = QStringLiteral("other-between ");
const QString kListing = QStringLiteral("readings");
const QString kNoted = QStringLiteral("events");
const QString kPastNews = QStringLiteral("news");

}  // namespace

QString shiftText(qint64 shiftNs) {
  const QString length = ageText(std::abs(shiftNs) / kNsPerMs);
  return shiftNs >= 0 ? tr("%1 earlier").arg(length) : tr("%1 later").arg(length);
}

Review::Review(QObject* parent)
    : QObject(parent), desk_([this](const HistoryQuestion& question) { emit asked(question); }) {
  time_.goLive(0, kHourNs);
}

void Review::setSensors(const QList<SensorInfo>& sensors) {
  QList<Panel> next;
  for (const SensorInfo& sensor : sensors.mid(0, kPanelsShown)) {
    const auto known = std::find_if(panels_.cbegin(), panels_.cend(), [&](const Panel& one) {
      return one.sensor.name == sensor.name;
    });
    next.append(known != panels_.cend() ? *known : Panel{});
    next.last().sensor = sensor;
  }
  const bool same = std::equal(next.cbegin(), next.cend(), panels_.cbegin(), panels_.cend(),
                               [](const Panel& a, const Panel& b) { return a.sensor == b.sensor; });
  if (same) return;
  for (const Panel& old : std::as_const(panels_)) {
    const QString& name = old.sensor.name;
    if (std::any_of(next.cbegin(), next.cend(),
                    [&](const Panel& one) { return one.sensor.name == name; })) {
      continue;
    }
    for (const QString& kind : {kRun, kOther, kBetween, kOtherBetween}) desk_.forget(kind + name);
  }
  panels_ = next;
  sync();
}

void Review::setNow(qint64 nowNs) {
  const qint64 before = std::exchange(nowNs_, nowNs);
  if (nowNs - retriedNs_ >= kRetryNs || nowNs < retriedNs_) {
    retriedNs_ = nowNs;
    desk_.retry();
  }
  // What was the newest when it was asked for may have been on its way still.
  const auto settles = [&](qint64 ns) { return ns + kLateNs > before && ns + kLateNs <= nowNs; };
  const bool marks = !cursors_.isEmpty() && settles(interval().toNs);
  if (marks) {
    for (const Panel& panel : std::as_const(panels_)) desk_.renew(kBetween + panel.sensor.name);
  }
  if (time_.follow(nowNs) || settles(time_.span().toNs)) sync();
}

void Review::goLive(qint64 lengthNs) {
  opened_ = opened_ || lengthNs != 0;
  time_.goLive(nowNs_, lengthNs != 0 ? lengthNs : time_.span().length());
  sync();
}

void Review::show(const TimeSpan& span) {
  opened_ = true;
  time_.show(span);
  sync();
}

void Review::zoom(double factor, qint64 aroundNs) {
  opened_ = true;
  time_.zoom(factor, aroundNs);
  sync();
}

void Review::zoom(double factor) {
  const TimeSpan& span = time_.span();
  zoom(factor, time_.live() ? span.toNs : span.fromNs + span.length() / 2);
}

void Review::move(qint64 byNs, bool goesOn) {
  opened_ = true;
  time_.move(byNs, goesOn);
  sync();
}

bool Review::back() {
  if (!time_.back()) return false;
  time_.follow(nowNs_);
  sync();
  return true;
}

void Review::dropCursor(qint64 atNs) {
  if (cursors_.size() == 2) cursors_.clear();
  cursors_.append(atNs);
  summaries_.clear();
  sync();
}

void Review::moveCursor(qint64 byNs) {
  if (!cursors_.isEmpty()) setCursor(int(cursors_.size()) - 1, cursors_.last() + byNs);
}

void Review::setCursor(int which, qint64 atNs) {
  if (which < 0 || which >= cursors_.size()) return;
  cursors_[which] = atNs;
  summaries_.clear();
  sync();
}

bool Review::clearMarks() {
  if (shiftNs_ == 0 && cursors_.isEmpty()) return false;
  if (shiftNs_ != 0) {
    shiftNs_ = 0;
    for (Panel& panel : panels_) panel.other = {};
  } else {
    cursors_.clear();
  }
  sync();
  return true;
}

TimeSpan Review::interval() const {
  if (cursors_.size() < 2) return time_.span();
  const auto [low, high] = std::minmax(cursors_.first(), cursors_.last());
  return {low, high};
}

bool Review::compareRuns() {
  if (cursors_.size() < 2 || cursors_.first() == cursors_.last()) return false;
  shiftNs_ = cursors_.last() - cursors_.first();
  for (Panel& panel : panels_) panel.other = {};
  const qint64 begin = cursors_.last();
  const qint64 length = std::min(std::abs(shiftNs_), time_.span().length());
  cursors_.clear();
  show({begin - length / 20, begin + length});
  return true;
}

void Review::nudgeRun(qint64 byNs) {
  if (shiftNs_ == 0 || shiftNs_ + byNs == 0) return;
  shiftNs_ += byNs;
  summaries_.clear();
  sync();
}

void Review::setListing(bool wanted) {
  if (listing_ == wanted) return;
  listing_ = wanted;
  if (!wanted) {
    desk_.forget(kListing);
    readings_.reset();
  }
  sync();
}

/// A little more than is seen: lines run to the edges, and a short way needs no new answer.
TimeSpan Review::wantedSpan(qint64 cadenceNs) const {
  TimeSpan span = time_.span();
  const qint64 beside = std::max(span.length() / 16, kReadingsBeside * cadenceNs);
  // Live trends are asked for in steps. At a past moment no next step brings the last seconds.
  if (time_.live() && !isStill_) {
    const qint64 step = std::max(span.length() / kLiveSteps, kLiveStepNs);
    span = span.shifted(span.toNs / step * step - span.toNs);
    return {span.fromNs - beside, span.toNs};
  }
  return {span.fromNs - beside, std::min(span.toNs + beside, std::max(nowNs_, span.toNs))};
}

void Review::wantStatistics(const QString& sensor) {
  if (cursors_.isEmpty()) {
    desk_.forget(kBetween + sensor);
    desk_.forget(kOtherBetween + sensor);
    return;
  }
  const TimeSpan span =
      cursors_.size() == 2 ? interval() : TimeSpan{cursors_.first(), cursors_.first()};
  desk_.want(kBetween + sensor, StatisticsQuestion{sensor, span});
  if (shiftNs_ == 0) {
    desk_.forget(kOtherBetween + sensor);
  } else {
    desk_.want(kOtherBetween + sensor, StatisticsQuestion{sensor, span.shifted(-shiftNs_)});
  }
}

void Review::wantPanel(const Panel& panel) {
  const QString& name = panel.sensor.name;
  const TimeSpan span = wantedSpan(panel.cadenceNs);
  desk_.want(kRun + name, TrendQuestion{name, span});
  if (shiftNs_ == 0) {
    desk_.forget(kOther + name);
  } else {
    desk_.want(kOther + name, TrendQuestion{name, span.shifted(-shiftNs_)});
  }
  wantStatistics(name);
}

void Review::setHeardFrom(qint64 ns) {
  if (ns == heardFromNs_) return;
  heardFromNs_ = ns;
  sync();
}

/// In steps of a part of what is seen: the record is read from disk.
void Review::wantPastNews() {
  // Includes the overlaid run, because an export names its lots.
  const TimeSpan overlaid = time_.span().shifted(-shiftNs_);
  const TimeSpan seen{std::min(time_.span().fromNs, overlaid.fromNs),
                      std::max(time_.span().toNs, overlaid.toNs)};
  if (seen.fromNs >= heardFromNs_ || panels_.isEmpty()) return;
  QStringList stations;
  for (const Panel& panel : std::as_const(panels_)) {
    if (!stations.contains(panel.sensor.station)) stations.append(panel.sensor.station);
  }
  const qint64 step = seen.length() / 4 + 1;
  const qint64 to = std::min((seen.toNs / step + 1) * step, heardFromNs_);
  desk_.want(kPastNews, PastNewsQuestion{{seen.fromNs / step * step, to}, stations});
}

void Review::sync() {
  if (cursors_.isEmpty()) summaries_.clear();
  if (nowNs_ != 0) {
    for (const Panel& panel : std::as_const(panels_)) wantPanel(panel);
    desk_.want(kNoted, EventsQuestion{wantedSpan(0)});
    wantPastNews();
    if (listing_ && !panels_.isEmpty()) {
      QStringList names;
      for (const Panel& panel : std::as_const(panels_)) names.append(panel.sensor.name);
      desk_.want(kListing, ReadingsQuestion{names, interval()});
    }
  }
  emit changed();
}

void Review::take(const HistoryAnswer& answer) {
  const QString key = desk_.take(answer).first;
  if (key.isEmpty()) return;
  if (key == kListing) {
    readingsFault_ = answer.fault;
    if (answer.fault.isEmpty()) readings_ = std::get<Readings>(answer.body);
  } else if (key == kPastNews) {
    pastNews_ = answer.fault.isEmpty() ? std::get<PastNews>(answer.body) : PastNews{};
  } else if (key == kNoted) {
    if (answer.fault.isEmpty()) noted_ = std::get<Events>(answer.body).noted;
  } else if (key.startsWith(kBetween) || key.startsWith(kOtherBetween)) {
    Summary& summary = summaries_[key];
    summary.fault = answer.fault;
    if (answer.fault.isEmpty()) summary.statistics = std::get<Statistics>(answer.body);
  } else {
    takeTrend(key, answer);
  }
  emit changed();
}

void Review::takeTrend(const QString& key, const HistoryAnswer& answer) {
  const bool other = key.startsWith(kOther);
  const QString name = key.mid(other ? kOther.size() : kRun.size());
  const auto panel = std::find_if(panels_.begin(), panels_.end(),
                                  [&](const Panel& one) { return one.sensor.name == name; });
  if (panel == panels_.end()) return;
  Run& run = other ? panel->other : panel->run;
  run.fault = answer.fault;
  if (!answer.fault.isEmpty()) return;
  run.answered = true;
  run.trend = shifted(std::get<Trend>(answer.body), other ? shiftNs_ : 0);
  // Of few points the usual distance is a guess: what more of them said is kept.
  const qint64 cadence = cadenceOf(run.trend);
  const bool another = cadence > 2 * panel->cadenceNs || 2 * cadence < panel->cadenceNs;
  if (cadence != 0 && another) panel->cadenceNs = cadence;
  // Readings cannot be missing in the future.
  Trend elapsed = run.trend;
  if (!other) elapsed.span.toNs = std::min(elapsed.span.toNs, nowNs_);
  run.silences = silencesOf(elapsed, panel->cadenceNs);
  if (!other) chooseOpening(run.trend);
}

/// A screen that opens on an hour of which two minutes exist shows a gap and a smear.
void Review::chooseOpening(const Trend& trend) {
  if (opened_ || trend.points.isEmpty()) return;
  opened_ = true;
  const qint64 reach = nowNs_ - trend.points.first().span.fromNs;
  for (const qint64 length : {5 * kMinuteNs, 15 * kMinuteNs}) {
    if (length < reach) continue;
    time_ = {};
    time_.goLive(nowNs_, length);
    sync();
    return;
  }
}

StatisticsRow Review::rowOf(const Panel& panel, bool other) const {
  const QString& name = panel.sensor.name;
  const Summary summary = summaries_.value((other ? kOtherBetween : kBetween) + name);
  return {name, panel.sensor.unit, other ? shiftText(shiftNs_) : QString(), summary.statistics,
          summary.fault};
}

QList<StatisticsRow> Review::statistics() const {
  QList<StatisticsRow> rows;
  if (cursors_.isEmpty()) return rows;
  for (const Panel& panel : panels_) {
    rows.append(rowOf(panel, false));
    if (shiftNs_ != 0) rows.append(rowOf(panel, true));
  }
  return rows;
}

}  // namespace cohort::console
