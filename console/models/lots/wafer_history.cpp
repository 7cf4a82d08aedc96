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
  for (scheduling::StepRow& step : anonymous.history) {
    if (step.details.started_by == step.details.user) step.details.started_by.clear();
    step.details.user.clear();
  }
  const QList<StepProgress> progress = routeProgress(state, lot, anonymous);
  for (qsizetype index = 0; index < std::ssize(details.history); ++index) {
    const scheduling::StepRow& step = details.history.at(std::size_t(index));
    QString text = stepTitle(progress.at(index));
    if (!step.is_skipped()) text = tr("%1 on %2").arg(text, toQString(step.station));
    if (!progress.at(index).remark.isEmpty())
      text = tr("%1: %2").arg(text, progress.at(index).remark);
    const Cell time = recordedTimeCell(state, step.completed_ms, step.completed_utc_ms, zone);
    const QString id = kStepRowPrefix + QString::number(index);
    entries.append({step.completed_ms,
                    (2 * index) + 1,
                    index,
                    {id, {time, cellOf(text), cellOf(toQString(step.details.user))}}});
  }
}

/// Lists what the table omits.
QList<TableRow> omissionRows(const LotDetails& details) {
  QStringList texts;
  for (const services::catalog::LostPeriod& period : details.lost_periods)
    texts += tr("Incomplete: %1").arg(toQString(period.describe()));
  if (details.omitted_notes > 0) {
    texts += tr("Older notes: %1; see cohort lots show").arg(details.omitted_notes);
  }
  if (details.isIncomplete) texts += tr("Earlier ops are no longer available");
  for (const LotDetails::WaferGroup& group : details.wafer_groups) {
    texts += tr("Wafers merged from %1 have their own ops; select them in the slot map")
                 .arg(namesFrom(group.lots).join(QStringLiteral(", ")));
  }
  QList<TableRow> rows;
  for (const QString& text : std::as_const(texts)) {
    rows.append({QStringLiteral("omitted %1").arg(rows.size()), {Cell(), cellOf(text)}});
  }
  return rows;
}

Cell waferValueCell(const scheduling::QuantityRow& quantity, const scheduling::ValueRow& value) {
  const bool isVerdict = !value.verdict.empty();
  const QString number =
      tr("%1 %2").arg(QString::number(value.value, 'g', 7), toQString(quantity.unit));
  Cell cell = cellOf(isVerdict ? toQString(value.verdict) : number.trimmed(), value.value);
  const bool isOutside = (quantity.low && value.value < *quantity.low) ||
                         (quantity.high && value.value > *quantity.high);
  if (isVerdict ? value.verdict == "fail" : isOutside) {
    cell.mark = CellMark::kPriority2;
    cell.spoken = cell.tip = tr("%1, out of specification").arg(cell.text);
  }
  return cell;
}

}  // namespace

LotDetails historyOfWafers(const LotDetails& details, const QStringList& wafers) {
  for (const LotDetails::WaferGroup& group : details.wafer_groups) {
    const QStringList merged = namesFrom(group.wafers);
    const auto isInGroup = [&merged](const QString& wafer) { return merged.contains(wafer); };
    if (wafers.isEmpty() || !std::ranges::all_of(wafers, isInGroup)) continue;
    LotDetails history = details;
    history.history = group.history;
    history.notes = group.notes;
    history.omitted_notes = group.omitted_notes;
    history.isIncomplete = group.incomplete;
    history.wafer_groups.clear();
    return history;
  }
  return details;
}

QList<Column> waferHistoryColumns() {
  return {{tr("Time"), QStringLiteral("time"), true, 12},
          {tr("Op or note"), QStringLiteral("entry"), false, 34},
          {tr("User"), QStringLiteral("user"), false, 6}};
}

QList<TableRow> waferHistoryRows(const PlantState& state, const Lot& lot, const LotDetails& details,
                                 Zone zone) {
  if (details.name() != lot.name) return {};
  QList<HistoryEntry> entries;
  addStepEntries(state, lot, details, zone, entries);
  const QList<ListedNote> notes = listNotes(details);
  for (qsizetype index = 0; index < notes.size(); ++index) {
    const ListedNote& note = notes.at(index);
    const QString id = QStringLiteral("note %1").arg(index + details.omitted_notes);
    const Cell time = recordedTimeCell(state, note.at_ms, note.at_utc_ms, zone);
    entries.append({note.at_ms,
                    2 * note.history_size,
                    index,
                    {id, {time, cellOf(noteText(note)), cellOf(toQString(note.details.user))}}});
  }
  std::ranges::sort(entries, [](const HistoryEntry& a, const HistoryEntry& b) {
    return std::tie(b.atMs, b.position, b.index) < std::tie(a.atMs, a.position, a.index);
  });
  QList<TableRow> rows = omissionRows(details);
  for (const HistoryEntry& entry : std::as_const(entries)) rows += entry.row;
  return rows;
}

const scheduling::StepRow* stepOfRow(const LotDetails& details, const QString& id) {
  if (!id.startsWith(kStepRowPrefix)) return nullptr;
  const std::size_t index = id.mid(kStepRowPrefix.size()).toULongLong();
  return index < details.history.size() ? &details.history.at(index) : nullptr;
}

const scheduling::StepRow* findJobRecord(const LotDetails& details, qint64 job) {
  const auto own = std::ranges::find(details.history, job, &scheduling::StepRow::order);
  if (own != details.history.end()) return &*own;
  for (const LotDetails::WaferGroup& group : details.wafer_groups) {
    const auto merged = std::ranges::find(group.history, job, &scheduling::StepRow::order);
    if (merged != group.history.end()) return &*merged;
  }
  return nullptr;
}

bool isAbridged(const scheduling::StepRow& step) {
  const auto lacksValues = [](const auto& values) { return values.omitted_values > 0; };
  return step.details_omitted || lacksValues(step) ||
         std::ranges::any_of(step.quantities, lacksValues);
}

QList<Column> waferValueColumns() {
  return {{tr("Slot"), QStringLiteral("slot"), true, 4},
          {tr("Wafer"), QStringLiteral("wafer"), false, 10},
          {tr("Quantity"), QStringLiteral("quantity"), false, 12},
          {tr("Value"), QStringLiteral("value"), true, 10},
          {tr("Limits"), QStringLiteral("limits"), false, 10}};
}

QList<TableRow> waferValueRows(const scheduling::StepRow& step, const QStringList& wafers) {
  QList<TableRow> rows;
  const auto add = [&](const scheduling::ValueRow& value, const QString& name, const Cell& result,
                       const QString& limits) {
    const QString wafer = toQString(value.wafer);
    // A value without a wafer applies to the whole lot.
    if (!wafers.isEmpty() && !wafer.isEmpty() && !wafers.contains(wafer)) return;
    const QString quantity = value.site == 0 ? name : tr("%1, site %2").arg(name).arg(value.site);
    rows.append({QString::number(rows.size()),
                 {value.slot == 0 ? Cell() : numberCell(value.slot), cellOf(wafer),
                  cellOf(quantity), result, cellOf(limits)}});
  };
  for (const scheduling::OutcomeRow& outcome : step.wafer_outcomes) {
    if (outcome.outcome == "processed") continue;
    Cell result = cellOf(toQString(outcome.outcome));
    result.mark = CellMark::kPriority2;
    add({outcome.wafer, outcome.slot}, tr("outcome"), result, {});
  }
  for (const scheduling::QuantityRow& quantity : step.quantities) {
    const QString limits = limitsText(quantity.low, quantity.high, {}).trimmed();
    for (const scheduling::ValueRow& value : quantity.values) {
      add(value, toQString(quantity.name), waferValueCell(quantity, value),
          value.verdict.empty() ? limits : QString());
    }
  }
  if (!step.quantities.empty()) return rows;
  for (const scheduling::ValueRow& mean : step.wafer_values)
    add(mean, tr("mean"), waferValueCell({}, mean), {});
  return rows;
}

}  // namespace cohort::console
