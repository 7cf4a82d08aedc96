#include "console/models/lots/wafer_history.h"

#include <algorithm>
#include <tuple>

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/lots/route_progress.h"
#include "console/models/state/plan_time.h"

namespace cohort::console {

namespace {

constexpr QLatin1String kStepRowPrefix("step ");

struct HistoryEntry {
  qint64 atMs = 0;
  qsizetype position = 0;  ///< Orders the steps and notes that have the same time.
  qsizetype index = 0;
  TableRow row;
};

/// Prefers the recorded date, because the relation of plant time to UTC may have changed since.
Cell recordedTimeCell(const PlantState& state, qint64 plantMs, qint64 recordedUtcMs, Zone zone) {
  const qint64 utcMs = recordedUtcMs != 0 ? recordedUtcMs : utcOfPlant(state, plantMs);
  const qint64 shownMs = hasDates(state) ? plantAtUtc(state, utcMs) : plantMs;
  Cell cell = momentCell(planTimeText(state, shownMs, zone), utcMs);
  cell.tip = dateTimeText(utcMs, zone);
  return cell;
}

void addStepEntries(const PlantState& state, const Lot& lot, const LotDetails& details, Zone zone,
                    QList<HistoryEntry>& entries) {
  // The user has a column of its own.
  LotDetails anonymous = details;
  for (LotStepDone& step : anonymous.done) {
    if (step.startedBy == step.user) step.startedBy.clear();
    step.user.clear();
  }
  const QList<StepProgress> progress = routeProgress(state, lot, anonymous);
  for (qsizetype index = 0; index < details.done.size(); ++index) {
    const LotStepDone& step = details.done.at(index);
    QString text = stepTitle(progress.at(index));
    if (!step.station.isEmpty()) text = tr("%1 on %2").arg(text, step.station);
    if (!progress.at(index).remark.isEmpty())
      text = tr("%1: %2").arg(text, progress.at(index).remark);
    const Cell time = recordedTimeCell(state, step.endMs, step.endUtcMs, zone);
    const QString id = kStepRowPrefix + QString::number(index);
    entries.append(
        {step.endMs, (2 * index) + 1, index, {id, {time, cellOf(text), cellOf(step.user)}}});
  }
}

/// Lists what the table omits.
QList<TableRow> omissionRows(const LotDetails& details) {
  QStringList texts;
  if (details.omittedNotes > 0) {
    texts += tr("Older notes: %1; see cohort lots show").arg(details.omittedNotes);
  }
  if (details.isIncomplete) texts += tr("Earlier steps are no longer available");
  for (const MergedWafers& group : details.groups) {
    texts += tr("Wafers merged from %1 have their own steps; select them in the slot map")
                 .arg(group.lots.join(QStringLiteral(", ")));
  }
  QList<TableRow> rows;
  for (const QString& text : std::as_const(texts)) {
    rows.append({QStringLiteral("omitted %1").arg(rows.size()), {Cell(), cellOf(text)}});
  }
  return rows;
}

Cell waferValueCell(const MeasuredQuantity& quantity, const WaferValue& value) {
  const bool isVerdict = !value.verdict.isEmpty();
  const QString number = tr("%1 %2").arg(QString::number(value.value, 'g', 7), quantity.unit);
  Cell cell = cellOf(isVerdict ? value.verdict : number.trimmed(), value.value);
  const bool isOutside = (quantity.low && value.value < *quantity.low) ||
                         (quantity.high && value.value > *quantity.high);
  if (isVerdict ? value.verdict == u"fail" : isOutside) {
    cell.mark = CellMark::kPriority2;
    cell.spoken = cell.tip = tr("%1, out of specification").arg(cell.text);
  }
  return cell;
}

}  // namespace

LotDetails historyOfWafers(const LotDetails& details, const QStringList& wafers) {
  for (const MergedWafers& group : details.groups) {
    const auto isInGroup = [&group](const QString& wafer) { return group.wafers.contains(wafer); };
    if (wafers.isEmpty() || !std::ranges::all_of(wafers, isInGroup)) continue;
    LotDetails history = details;
    history.done = group.done;
    history.notes = group.notes;
    history.omittedNotes = group.omittedNotes;
    history.isIncomplete = group.isIncomplete;
    history.groups.clear();
    return history;
  }
  return details;
}

QList<Column> waferHistoryColumns() {
  return {{tr("Time"), QStringLiteral("time"), true, 12},
          {tr("Step or note"), QStringLiteral("entry"), false, 34},
          {tr("User"), QStringLiteral("user"), false, 6}};
}

QList<TableRow> waferHistoryRows(const PlantState& state, const Lot& lot, const LotDetails& details,
                                 Zone zone) {
  if (details.lot != lot.name) return {};
  QList<HistoryEntry> entries;
  addStepEntries(state, lot, details, zone, entries);
  for (qsizetype index = 0; index < details.notes.size(); ++index) {
    const LotNote& note = details.notes.at(index);
    const QString id = QStringLiteral("note %1").arg(index + details.omittedNotes);
    const Cell time = recordedTimeCell(state, note.atMs, note.utcMs, zone);
    entries.append({note.atMs,
                    2 * note.stepsBefore,
                    index,
                    {id, {time, cellOf(noteText(note)), cellOf(note.user)}}});
  }
  std::ranges::sort(entries, [](const HistoryEntry& a, const HistoryEntry& b) {
    return std::tie(b.atMs, b.position, b.index) < std::tie(a.atMs, a.position, a.index);
  });
  QList<TableRow> rows = omissionRows(details);
  for (const HistoryEntry& entry : std::as_const(entries)) rows += entry.row;
  return rows;
}

const LotStepDone* stepOfRow(const LotDetails& details, const QString& id) {
  if (!id.startsWith(kStepRowPrefix)) return nullptr;
  const qsizetype index = id.mid(kStepRowPrefix.size()).toLongLong();
  return index < details.done.size() ? &details.done.at(index) : nullptr;
}

const LotStepDone* findJobRecord(const LotDetails& details, qint64 job) {
  const auto own = std::ranges::find(details.done, job, &LotStepDone::job);
  if (own != details.done.end()) return &*own;
  for (const MergedWafers& group : details.groups) {
    const auto merged = std::ranges::find(group.done, job, &LotStepDone::job);
    if (merged != group.done.end()) return &*merged;
  }
  return nullptr;
}

QList<Column> waferValueColumns() {
  return {{tr("Slot"), QStringLiteral("slot"), true, 4},
          {tr("Wafer"), QStringLiteral("wafer"), false, 10},
          {tr("Quantity"), QStringLiteral("quantity"), false, 12},
          {tr("Value"), QStringLiteral("value"), true, 10},
          {tr("Limits"), QStringLiteral("limits"), false, 10}};
}

QList<TableRow> waferValueRows(const LotStepDone& step, const QStringList& wafers) {
  QList<TableRow> rows;
  const auto add = [&](const WaferValue& value, const QString& name, const Cell& result,
                       const QString& limits) {
    // A value without a wafer applies to the whole lot.
    if (!wafers.isEmpty() && !value.wafer.isEmpty() && !wafers.contains(value.wafer)) return;
    const QString quantity = value.site == 0 ? name : tr("%1, site %2").arg(name).arg(value.site);
    rows.append({QString::number(rows.size()),
                 {value.slot == 0 ? Cell() : numberCell(value.slot), cellOf(value.wafer),
                  cellOf(quantity), result, cellOf(limits)}});
  };
  for (const WaferValue& outcome : step.abnormalOutcomes) {
    Cell result = cellOf(outcome.verdict);
    result.mark = CellMark::kPriority2;
    add(outcome, tr("outcome"), result, {});
  }
  for (const MeasuredQuantity& quantity : step.quantities) {
    const QString limits = limitsText(quantity.low, quantity.high, {}).trimmed();
    for (const WaferValue& value : quantity.values) {
      add(value, quantity.name, waferValueCell(quantity, value),
          value.verdict.isEmpty() ? limits : QString());
    }
  }
  for (const WaferValue& mean : step.waferMeans)
    add(mean, tr("mean"), waferValueCell({}, mean), {});
  return rows;
}

}  // namespace cohort::console
