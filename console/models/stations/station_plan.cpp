#include "console/models/stations/station_plan.h"

#include <QHash>
#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

#include "console/models/common/translate.h"
#include "console/models/lots/lot_status.h"
#include "console/models/news/news_text.h"
#include "console/models/state/op_text.h"
#include "console/models/state/plan_time.h"
#include "console/models/state/plant_plan.h"
#include "console/models/stations/job_sequencer.h"
#include "services/catalog/hold_kind.h"

namespace cohort::console {

namespace {

using BarKind = PlanBar::Kind;

/// Returns the step of each lot that is loaded on a station.
QHash<QString, int> loadedSteps(const PlantState& state) {
  QHash<QString, int> steps;
  for (const StationState& station : state.figures.stations) {
    if (isVehicle(station.kind) || station.places > 0) continue;
    for (const QString& lot : station.lots) steps.insert(lot, station.step);
  }
  return steps;
}

/// Returns true if the job has started, or its lot was held, since the forecast was computed.
/// `first` is the job's first lot, or null. A station shows its job before track-in, so `loaded` is
/// checked as well.
bool isObsolete(const PlannedJob& job, const Lot* first, const QHash<QString, int>& loaded) {
  const auto isLoaded = [&](const QString& lot) { return loaded.value(lot, -1) == job.step; };
  if (std::ranges::any_of(job.lots, isLoaded)) return true;
  if (first == nullptr) return false;  // The lot has not been started yet.
  if (isOver(*first) || first->stage == LotStage::kHeld || first->step > job.step) return true;
  return first->step == job.step && first->stage == LotStage::kProcessing;
}

QStringList lotsOfJob(const NewsRow& row) {
  return fieldOf(row, "lots").split(QStringLiteral(", "), Qt::SkipEmptyParts);
}

/// Finds the ends of the jobs that failed or were aborted at a connected tool. Such a job has no
/// track-out in the news: it ends when its lots go on hold with an unknown outcome.
class JobInterruptions {
 public:
  /// Processes the news, newest first. Returns the time of the hold if it is the next event of a
  /// lot in the job that `row` describes.
  std::optional<qint64> read(const PlantState& state, const NewsRow& row) {
    using services::catalog::HoldKind;
    if (row.subject == u"lot.held" &&
        fieldOf(row, "hold_kind").toStdString() == name_of(HoldKind::kOutcomeUnknown)) {
      heldAtMs_.insert(fieldOf(row, "lot"), plantAtUtc(state, row.atMs));
    }
    if (isEmpty() || !row.subject.startsWith(u"lot.step-")) return std::nullopt;
    std::optional<qint64> endMs;
    for (const QString& lot : lotsOfJob(row)) {
      if (heldAtMs_.contains(lot)) endMs = heldAtMs_.take(lot);
    }
    return endMs;
  }
  bool isEmpty() const { return heldAtMs_.isEmpty(); }
  void clear() { heldAtMs_.clear(); }

 private:
  QHash<QString, qint64> heldAtMs_;  ///< Keyed by lot.
};

/// Builds the Gantt chart track for each station, using an index to look up lots.
class Plan {
 public:
  Plan(const PlantState& state, const PlanSpan& span, const QString& only)
      : state_(state), span_(span), only_(only) {
    for (const Lot& lot : state.lots) lots_.insert(lot.name, &lot);
    for (const FabStation& station : state.plant.fab.stations) {
      if (worksOnLots(station.kind)) addTrack(station.name, station.area);
    }
    if (!tracks_.isEmpty()) return;
    for (const StationState& station : state.figures.stations) {
      // Older recordings have no routes.
      if (worksOnLots(station.kind)) addTrack(station.name, station.area);
    }
  }

  void addPast();
  void addPresent();
  void addPlanned();

  QList<StationTrack> take() {
    for (StationTrack& track : tracks_) {
      std::sort(track.bars.begin(), track.bars.end(), [](const PlanBar& a, const PlanBar& b) {
        return std::tie(a.span.fromMs, a.span.toMs) < std::tie(b.span.fromMs, b.span.toMs);
      });
    }
    return std::move(tracks_);
  }

 private:
  static bool worksOnLots(const QString& kind) {
    return !isVehicle(kind) && kind != QStringLiteral("stocker");
  }
  void addTrack(const QString& station, const QString& area) {
    if (!only_.isEmpty() && station != only_) return;
    places_.insert(station, tracks_.size());
    tracks_.append({station, area, {}});
  }
  void add(const QString& station, PlanBar bar) {
    const auto place = places_.constFind(station);
    if (place == places_.cend()) return;
    if (bar.span.toMs <= span_.fromMs || bar.span.fromMs >= span_.toMs) return;
    for (const QString& lot : std::as_const(bar.lots)) {
      const Lot* const known = lots_.value(lot);
      const qint64 due = known == nullptr ? 0 : known->dueMs;
      if (due == 0 || due >= bar.span.toMs) continue;
      const qint64 from = std::max(due, bar.span.fromMs);
      bar.lateFromMs = bar.lateFromMs == 0 ? from : std::min(bar.lateFromMs, from);
    }
    tracks_[*place].bars.append(std::move(bar));
  }

  const PlantState& state_;
  PlanSpan span_;
  QString only_;
  QHash<QString, const Lot*> lots_;
  QHash<QString, qsizetype> places_;
  QHash<QString, qint64> busyUntilMs_;  ///< End time of the running job, keyed by station.
  QList<StationTrack> tracks_;
};

/// Adds ended jobs by scanning the news backwards and pairing track-outs with track-ins.
void Plan::addPast() {
  struct TrackOut {
    qsizetype track = 0;
    qint64 atMs = 0;
    bool isInterrupted = false;
  };
  JobInterruptions interruptions;
  QHash<QString, TrackOut> unpaired;  // Keyed by job number.
  const QList<NewsRow>& news = state_.news;
  qint64 knownFromMs = news.isEmpty() ? plantNowMs(state_) : plantAtUtc(state_, news.first().atMs);
  for (auto row = news.crbegin(); row != news.crend(); ++row) {
    const bool followsRestart = row + 1 != news.crend() && row[1].number > row->number;
    const std::optional<qint64> heldAtMs = interruptions.read(state_, *row);
    if (isNewsGap(*row) || followsRestart) {
      knownFromMs = std::max(knownFromMs, plantAtUtc(state_, row->atMs));
      interruptions.clear();  // An earlier job may have completed during the gap.
    }
    const bool isAbort = row->subject == u"lot.step-aborted";
    const bool ends = isAbort || row->subject == u"lot.step-finished";
    if (!ends && row->subject != u"lot.step-started") continue;
    const QString station = fieldOf(*row, "station");
    if (!places_.contains(station)) continue;
    const qint64 at = fieldOf(*row, "plant_time_ms").toLongLong();
    if (at < span_.fromMs && unpaired.isEmpty() && interruptions.isEmpty() && !heldAtMs) break;
    const QString order = fieldOf(*row, "order");
    // A job ends when its last lot leaves, and a correction has no job.
    const bool endsNoJob =
        !fieldOf(*row, "started_order").isEmpty() || !fieldOf(*row, "correction").isEmpty();
    if (ends && (endsNoJob || unpaired.contains(order))) continue;
    if (ends && at >= span_.fromMs) unpaired.insert(order, {places_.value(station), at, isAbort});
    if (ends || (!unpaired.contains(order) && !heldAtMs)) continue;
    const TrackOut end = unpaired.contains(order)
                             ? unpaired.take(order)
                             : TrackOut{0, std::max(at, heldAtMs.value_or(at)), true};
    add(station, {BarKind::kDone,
                  {at, end.atMs},
                  lotsOfJob(*row),
                  fieldOf(*row, "step").toInt(),
                  0,
                  end.isInterrupted ? tr("interrupted") : QString()});
  }
  for (StationTrack& track : tracks_) track.knownFromMs = knownFromMs;
  // A job has no bar if its track-in is missing.
  for (const TrackOut& end : std::as_const(unpaired)) {
    tracks_[end.track].knownFromMs = std::max(tracks_.at(end.track).knownFromMs, end.atMs);
  }
}

void Plan::addPresent() {
  const PlannedJobIndex jobs(state_.outlook);
  const qint64 now = plantNowMs(state_);
  for (const StationState& station : state_.figures.stations) {
    const bool isDown = station.state.contains(QStringLiteral("down"));
    const qint64 since = station.sinceMs == 0 ? now : station.sinceMs;
    if (isDown) {
      const qint64 downSince = station.stateSinceMs == 0 ? since : station.stateSinceMs;
      add(station.name, {BarKind::kDown, {downSince, now + 1}, {}, 0, 0, station.state});
    }
    if (station.step == 0 || station.lots.isEmpty() || isDown) continue;
    const Lot* const lot = lots_.value(station.lots.first());
    const qint64 end = std::max(now + 1, lot == nullptr ? 0 : jobEndMs(state_, *lot, jobs));
    add(station.name, {BarKind::kRunning, {since, end}, station.lots, station.step, 0, {}});
    busyUntilMs_.insert(station.name, end);
    const Lot* const second = lots_.value(station.secondLots.value(0));
    if (second == nullptr || second->stage != LotStage::kProcessing) continue;
    const qint64 secondEnd = std::max(now + 1, jobEndMs(state_, *second, jobs));
    add(station.name,
        {BarKind::kRunning, {second->sinceMs, secondEnd}, station.secondLots, second->step, 0, {}});
    busyUntilMs_.insert(station.name, std::max(end, secondEnd));
  }
}

/// Adds the forecast jobs. Requires: addPresent() has been called.
void Plan::addPlanned() {
  const qint64 now = plantNowMs(state_);
  const QHash<QString, int> loaded = loadedSteps(state_);
  std::map<QString, JobSequencer> stations;
  for (const PlannedJob& job : state_.outlook.jobs) {
    if (job.endMs <= now || isObsolete(job, lots_.value(job.lots.value(0)), loaded)) continue;
    JobSequencer& turns =
        stations.try_emplace(job.station, now, busyUntilMs_.value(job.station)).first->second;
    add(job.station, {BarKind::kPlanned, turns.next(job), job.lots, job.step, 0, {}});
  }
}

QString barLabel(const PlanBar& bar) {
  if (!bar.why.isEmpty()) return bar.why;
  switch (bar.kind) {
    case BarKind::kDone:
      return tr("done");
    case BarKind::kRunning:
      return tr("running");
    case BarKind::kPlanned:
      return tr("planned");
    case BarKind::kDown:
      return tr("down");
  }
  return {};
}

}  // namespace

QList<StationTrack> stationPlan(const PlantState& state, const PlanSpan& span,
                                const QString& only) {
  Plan plan(state, span, only);
  plan.addPast();
  plan.addPresent();
  plan.addPlanned();
  return plan.take();
}

QHash<QString, QList<const PlannedJob*>> nextJobs(const PlantState& state, qsizetype limit) {
  QHash<QString, const Lot*> lots;  // First lot of each planned job.
  for (const PlannedJob& job : state.outlook.jobs) lots.insert(job.lots.value(0), nullptr);
  if (lots.isEmpty()) return {};
  for (const Lot& lot : state.lots) {
    if (const auto planned = lots.find(lot.name); planned != lots.end()) *planned = &lot;
  }
  const qint64 now = plantNowMs(state);
  const QHash<QString, int> loaded = loadedSteps(state);
  QHash<QString, QList<const PlannedJob*>> next;
  for (const PlannedJob& job : state.outlook.jobs) {
    if (job.endMs <= now || isObsolete(job, lots.value(job.lots.value(0)), loaded)) continue;
    QList<const PlannedJob*>& jobs = next[job.station];
    if (jobs.size() < limit) jobs.append(&job);
  }
  return next;
}

QString planBarText(const PlantState& state, const PlanBar& bar, Zone zone) {
  const QString from = planTimeText(state, bar.span.fromMs, zone);
  if (bar.kind == BarKind::kDown) return tr("%1 since %2").arg(bar.why, from);
  QString text = tr("%1, %2: %3 to %4, %5")
                     .arg(bar.lots.join(QStringLiteral(", ")))
                     .arg(opText(state.plant.fab, bar.step))
                     .arg(from, planTimeText(state, bar.span.toMs, zone), barLabel(bar));
  if (bar.lateFromMs != 0) text += tr(", overdue");
  return text;
}

QList<Column> planColumns() {
  return {{tr("Tool"), QStringLiteral("station"), false, 12},
          {tr("Area"), QStringLiteral("area"), false, 12},
          {tr("Lots"), QStringLiteral("lots"), false, 30},
          {tr("Op"), QStringLiteral("step"), true, 6},
          {tr("From"), QStringLiteral("from"), true, 12},
          {tr("To"), QStringLiteral("to"), true, 12},
          {tr("State"), QStringLiteral("state"), false, 18}};
}

QList<TableRow> planRows(const PlantState& state, const QList<StationTrack>& tracks, Zone zone) {
  QList<TableRow> rows;
  for (const StationTrack& track : tracks) {
    for (const PlanBar& bar : track.bars) {
      Cell what = cellOf(barLabel(bar));
      if (bar.lateFromMs != 0) {
        what.mark = CellMark::kLate;
        what.text = tr("%1, overdue").arg(what.text);
      }
      Cell begin = cellOf(planTimeText(state, bar.span.fromMs, zone), bar.span.fromMs);
      begin.atMs = utcOfPlant(state, bar.span.fromMs);
      const QString id =
          QStringLiteral("%1 %2 %3").arg(track.station).arg(bar.span.fromMs).arg(bar.lots.value(0));
      rows.append(
          {id,
           {cellOf(track.station), cellOf(track.area), cellOf(bar.lots.join(QStringLiteral(", "))),
            bar.step == 0 ? cellOf(QStringLiteral("–"), 0)
                          : cellOf(opText(state.plant.fab, bar.step), bar.step),
            begin, cellOf(planTimeText(state, bar.span.toMs, zone), bar.span.toMs), what}});
    }
  }
  return rows;
}

}  // namespace cohort::console
