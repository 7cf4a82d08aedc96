#include "console/models/disposition/disposition.h"

#include <algorithm>
#include <cstdlib>
#include <span>

#include "console/models/common/translate.h"
#include "console/models/lots/lot_status.h"
#include "console/models/operations/form_fields.h"
#include "console/models/operations/lot_batches.h"
#include "console/models/state/op_text.h"
#include "console/models/stations/station_text.h"
#include "services/catalog/hold_kind.h"

namespace cohort::console {

namespace {

bool isGoodRun(const ChartRun& run) {
  return run.location.value.has_value() && !run.isViolation();
}

bool isMetrologyTool(const PlantState& state, const QString& name) {
  const StationState* const station = findStation(state, name);
  return station != nullptr && station->kind == u"metrology";
}

const scheduling::StepRow& recordAt(const LotDetails& details, qsizetype index) {
  return details.history.at(std::size_t(index));
}

bool wasProcessed(const scheduling::StepRow& step) {
  return !step.is_skipped() && !step.is_void;
}

const LotDetails* findDetails(const RunReview& review, const QString& lot) {
  const auto found = std::ranges::find(review.details, lot, &LotDetails::name);
  return found == review.details.end() ? nullptr : &*found;
}

/// Returns the index of the record of the charted step, or -1. A route can use the chart's recipe
/// several times, so this is the record closest in time to the lot's run.
qsizetype chartedRecord(const RunReview& review, const LotDetails& details) {
  const qint64 runEndMs = review.runOfLot.value(details.name(), review.run).endMs;
  const auto distance = [&](qsizetype index) {
    return std::abs(recordAt(details, index).completed_utc_ms - runEndMs);
  };
  qsizetype best = -1;
  for (qsizetype index = 0; index < std::ssize(details.history); ++index) {
    const scheduling::StepRow& step = recordAt(details, index);
    if (step.is_void || toQString(step.details.recipe) != review.recipe) continue;
    if (!step.is_skipped() && toQString(step.station) != review.station) continue;
    if (best < 0 || distance(index) < distance(best)) best = index;
  }
  return best;
}

/// Returns the process step before a lot's charted measurement, or null.
const scheduling::StepRow* upstreamStep(const PlantState& state, const RunReview& review,
                                        const QString& lot) {
  const LotDetails* const details = findDetails(review, lot);
  if (details == nullptr || !isMetrologyTool(state, review.station)) return nullptr;
  for (qsizetype index = chartedRecord(review, *details) - 1; index >= 0; --index) {
    const scheduling::StepRow& step = recordAt(*details, index);
    if (wasProcessed(step) && !isMetrologyTool(state, toQString(step.station))) return &step;
  }
  return nullptr;
}

/// Returns true if `child` was split from `parent` after the charted step.
bool sharesChartedRecord(const RunReview& review, const QString& parent, const QString& child) {
  const LotDetails* const first = findDetails(review, parent);
  const LotDetails* const second = findDetails(review, child);
  if (first == nullptr || second == nullptr) return false;
  const qsizetype index = chartedRecord(review, *first);
  // Without a record, the lot is listed rather than overlooked.
  if (index < 0) return true;
  const scheduling::StepRow& record = recordAt(*first, index);
  return std::ranges::any_of(second->history, [&record](const scheduling::StepRow& step) {
    return step.step == record.step && step.order == record.order &&
           step.completed_ms == record.completed_ms;
  });
}

/// Returns each lot that contains the review's wafers, with the lot that they came from. Split lots
/// are included if `includesChild(parent, child)`.
QList<std::pair<QString, QString>> followWafers(const PlantState& state, const RunReview& review,
                                                const auto& includesChild) {
  QMultiMap<QString, QString> children;
  QMap<QString, QString> mergedInto;
  for (const Lot& lot : state.lots) {
    if (!lot.parent.isEmpty()) children.insert(lot.parent, lot.name);
    if (!lot.into.isEmpty()) mergedInto.insert(lot.name, lot.into);
  }
  QList<std::pair<QString, QString>> lots;
  const auto add = [&lots](const QString& lot, const QString& source) {
    const auto isListed = [&lot](const auto& entry) { return entry.first == lot; };
    if (std::ranges::none_of(lots, isListed)) lots.append({lot, source});
  };
  for (const QString& lot : review.lots) add(lot, {});
  for (qsizetype index = 0; index < lots.size(); ++index) {
    const QString lot = lots.at(index).first;
    if (mergedInto.contains(lot)) add(mergedInto.value(lot), lot);
    for (const QString& child : children.values(lot)) {
      if (includesChild(lot, child)) add(child, lot);
    }
  }
  return lots;
}

/// Returns the holds that the charted measurement has caused. If the lot has returned to the tool
/// since then, its holds belong to the later run.
std::vector<LotDetails::Hold> holdsOfRun(const RunReview& review, const LotDetails& details) {
  const qsizetype index = chartedRecord(review, details);
  for (qsizetype later = index + 1; index >= 0 && later < std::ssize(details.history); ++later) {
    const scheduling::StepRow& step = recordAt(details, later);
    if (!step.is_void && toQString(step.station) == review.station) return {};
  }
  std::vector<LotDetails::Hold> holds = details.holds;
  std::erase_if(holds, [&review](const LotDetails::Hold& hold) {
    const bool isResult = hold.kind == name_of(catalog::HoldKind::kChart) ||
                          hold.kind == name_of(catalog::HoldKind::kOutOfSpec);
    return !isResult || toQString(hold.station) != review.station;
  });
  return holds;
}

/// Appends the release of the run's holds, and says which holds remain.
void addReleases(const RunReview& review, const LotDetails& details, BatchItem& item) {
  const std::vector<LotDetails::Hold> released = holdsOfRun(review, details);
  QStringList remarks;
  for (const LotDetails::Hold& hold : details.holds) {
    const QString number = QString::number(hold.hold);
    if (std::ranges::count(released, hold) > 0) {
      item.steps += draftOf(CommandAction::kResumeLot, item.name, {{"hold", number.toStdString()}});
      remarks += tr("releases hold %1 (%2)").arg(number, toQString(hold.reason));
    } else if (hold.step == 0) {
      remarks += tr("hold %1 remains (%2)").arg(number, toQString(hold.reason));
    }
  }
  item.remark = remarks.join(QStringLiteral("; "));
}

/// Plans the repetition of the charted step. It must not repeat any processing.
void planRemeasure(const PlantState& state, const RunReview& review, const LotDetails& details,
                   BatchItem& item) {
  const qsizetype index = chartedRecord(review, details);
  if (index < 0) {
    item.refusal = tr("its history does not show the charted op; use Rework and choose the op");
    return;
  }
  const qint64 step = recordAt(details, index).step;
  if (!isMetrologyTool(state, review.station)) {
    item.refusal = tr("%1 is not a metrology tool, so repeating %2 could process the wafers "
                      "again; use Rework if that is intended")
                       .arg(review.station, opText(state.plant.fab, int(step)));
    return;
  }
  for (const scheduling::StepRow& later :
       std::span(details.history).subspan(std::size_t(index + 1))) {
    if (!wasProcessed(later) || later.step == step) continue;
    item.refusal = tr("it has run %1 since the measurement, and would repeat that op too; use "
                      "Rework if that is intended")
                       .arg(opText(state.plant.fab, int(later.step)));
    return;
  }
  item.steps = {draftOf(CommandAction::kSendLotBack, item.name, {{"step", std::to_string(step)}})};
}

/// Completes an item of selectionBatch() for a disposition.
void planDisposition(const PlantState& state, const RunReview& review, Disposition disposition,
                     BatchItem& item) {
  if (disposition == Disposition::kHold || !item.refusal.isEmpty()) return;
  const LotDetails* const details = findDetails(review, item.name);
  if (details == nullptr) {
    item.refusal = tr("the plant has no details of this lot");
    return;
  }
  if (disposition == Disposition::kUseAsIs) item.steps.clear();
  if (disposition == Disposition::kRemeasure) planRemeasure(state, review, *details, item);
  if (disposition != Disposition::kScrap) addReleases(review, *details, item);
  if (item.steps.isEmpty()) {
    const std::string text = dispositionTitle(disposition).toStdString();
    item.steps += draftOf(CommandAction::kCommentLot, item.name, {{"text", text}});
  }
  // The plan depends on the lot's position, so the plant must refuse it if the lot has moved on.
  // This is the format of dispatch::place_of().
  item.steps.first().seen =
      toQString(details->finished_ms ? details->state
                                     : details->state + " at S" + std::to_string(details->step));
}

QString dispositionEffect(Disposition disposition) {
  switch (disposition) {
    case Disposition::kUseAsIs:
      return tr("The holds from this measurement are released, and the lots continue.");
    case Disposition::kRemeasure:
      return tr("The lots return to the measurement op, even if they were not sampled.");
    case Disposition::kRework:
      return tr("The lots repeat their route from the selected op.");
    case Disposition::kScrap:
      return tr("All wafers of these lots are scrapped. This cannot be undone.");
    case Disposition::kHold:
      return tr("The lots stop before their next op, until you release them on the Lots screen.");
  }
  return {};
}

ChartDecision decisionOf(const RunReview& review, const QString& title) {
  const QString source = review.chart.isEmpty() ? review.sensor : review.chart;
  return {title, tr("run %1, chart %2").arg(review.run.name, source), review.sensor,
          review.run.endNs};
}

/// Adds the lots that the charts service has recorded, which include those that were not sampled.
void addExcursion(const ControlChart& chart, qsizetype selected, RunReview& review) {
  for (const ChartRun& run : chart.runs.sliced(selected)) {
    if (isGoodRun(run)) break;
    const auto found = std::ranges::find(chart.excursions, run.name, &ControlChart::Excursion::run);
    if (found == chart.excursions.end()) continue;
    review.lots = found->lots + review.lots;
    if (review.lastGoodRun.isEmpty()) review.lastGoodRun = found->lastGoodRun;
    if (!found->isComplete) review.caveat = tr("The list may be incomplete; use Recall.");
    return;
  }
  review.caveat = tr("Only the lots of plotted runs are listed. Use Recall to find the others.");
}

}  // namespace

std::optional<RunReview> reviewRun(const ControlChart& chart, const QString& run) {
  const auto found = std::ranges::find(chart.runs, run, &ChartRun::name);
  if (found == chart.runs.end()) return std::nullopt;
  RunReview review;
  review.run = *found;
  review.chart = chart.name;
  review.sensor = chart.sensor;
  review.station = chart.station;
  review.recipe = chart.recipe;
  const qsizetype selected = found - chart.runs.begin();
  qsizetype first = selected;
  qsizetype end = selected + 1;
  if (found->isViolation()) {
    while (first > 0 && !isGoodRun(chart.runs.at(first - 1))) --first;
    while (end < chart.runs.size() && !isGoodRun(chart.runs.at(end))) ++end;
    if (first > 0) review.lastGoodRun = chart.runs.at(first - 1).name;
  }
  for (qsizetype index = first; index < end; ++index) {
    const ChartRun& each = chart.runs.at(index);
    review.lots += each.plantLots;
    for (const QString& lot : each.plantLots) review.runOfLot.insert(lot, each);
  }
  if (found->isViolation()) addExcursion(chart, selected, review);
  review.lots.removeDuplicates();
  if (review.lots.size() > kMaxBatchLots) {
    review.lots = review.lots.last(kMaxBatchLots);
    review.caveat = tr("Only the last %1 lots are listed; use Recall.").arg(kMaxBatchLots);
  }
  return review;
}

QStringList lotsToRead(const PlantState& state, const RunReview& review) {
  QStringList names;
  const auto always = [](const QString&, const QString&) { return true; };
  for (const auto& [lot, source] : followWafers(state, review, always)) names += lot;
  return names;
}

QList<Column> affectedLotColumns() {
  return {{tr("Lot"), QStringLiteral("lot"), false, 10},
          {tr("Value"), QStringLiteral("value"), true, 12},
          {tr("Status"), QStringLiteral("status"), false, 20}};
}

QList<TableRow> affectedLotRows(const PlantState& state, const RunReview& review) {
  const auto isAffected = [&review](const QString& parent, const QString& child) {
    return sharesChartedRecord(review, parent, child);
  };
  QList<TableRow> rows;
  for (const auto& [name, source] : followWafers(state, review, isAffected)) {
    const ChartRun run = review.runOfLot.value(name);
    const QString text = !source.isEmpty()         ? tr("from %1").arg(source)
                         : run.valueText.isEmpty() ? tr("no value")
                                                   : run.valueText;
    Cell value = cellOf(text, run.location.value.value_or(0));
    if (run.isViolation()) value.mark = CellMark::kPriority2;
    QString status = tr("not in WIP");
    if (const Lot* const lot = findLot(state, name)) {
      const bool willHold = lot->stage != LotStage::kHeld && !lot->holdReason.isEmpty();
      const QString stage = willHold ? tr("hold pending") : stageName(lot->stage);
      status =
          isOver(*lot) ? finalStatusText(*lot) : tr("%1, %2").arg(stage, stepText(state, *lot));
    }
    rows.append({name, {cellOf(name), value, cellOf(status)}});
  }
  return rows;
}

QList<SuspectTool> suspectTools(const PlantState& state, const RunReview& review) {
  QList<SuspectTool> tools = {{review.station}};
  const auto add = [&tools](const scheduling::StepRow& step, int lots) {
    const QString station = toQString(step.station);
    const auto known = std::ranges::find(tools, station, &SuspectTool::name);
    SuspectTool& tool = known != tools.end() ? *known : tools.emplace_back(SuspectTool{station});
    tool.lots += lots;
    if (tool.firstJobMs == 0 || step.started_utc_ms < tool.firstJobMs)
      tool.firstJobMs = step.started_utc_ms;
  };
  for (const QString& lot : review.lots) {
    const LotDetails* const details = findDetails(review, lot);
    const qsizetype index = details == nullptr ? -1 : chartedRecord(review, *details);
    if (index >= 0 && wasProcessed(recordAt(*details, index))) add(recordAt(*details, index), 0);
    if (const scheduling::StepRow* const step = upstreamStep(state, review, lot)) add(*step, 1);
  }
  return tools;
}

RunComparisonQuery upstreamRun(const PlantState& state, const RunReview& review,
                               const QString& tool, const QStringList& lots) {
  for (const QString& lot : lots + review.lots) {
    const scheduling::StepRow* const step = upstreamStep(state, review, lot);
    if (step != nullptr && toQString(step->station) == tool) {
      return {lot, int(step->step), step->started_ms};
    }
  }
  return {.station = tool, .atNs = review.run.endNs};
}

QString dispositionTitle(Disposition disposition) {
  switch (disposition) {
    case Disposition::kUseAsIs:
      return tr("Use as is");
    case Disposition::kRemeasure:
      return tr("Remeasure");
    case Disposition::kRework:
      return tr("Rework");
    case Disposition::kScrap:
      return tr("Scrap");
    case Disposition::kHold:
      return tr("Hold");
  }
  return {};
}

CommandAction dispositionAction(Disposition disposition) {
  if (disposition == Disposition::kUseAsIs) return CommandAction::kResumeLot;
  if (disposition == Disposition::kScrap) return CommandAction::kScrapWafers;
  return disposition == Disposition::kHold ? CommandAction::kHoldLot : CommandAction::kSendLotBack;
}

CommandBatch dispositionBatch(const PlantStatePtr& state, const RunReview& review,
                              Disposition disposition, const QStringList& lots) {
  CommandBatch batch = selectionBatch(state, dispositionAction(disposition), lots);
  const QString title = dispositionTitle(disposition);
  if (disposition == Disposition::kUseAsIs)
    batch.title = tr("Use %1 as is").arg(lotCountText(lots));
  if (disposition == Disposition::kRemeasure)
    batch.title = tr("Remeasure %1").arg(lotCountText(lots));
  if (disposition != Disposition::kRework) batch.form.fields.resize(1);
  batch.effect = tr("%1 The decision is recorded on each lot and on the chart.")
                     .arg(dispositionEffect(disposition));
  batch.needsReason = true;
  batch.decision = decisionOf(review, title);
  batch.plan = [state, review, disposition,
                plan = batch.plan](const catalog::Arguments& arguments) {
    QList<BatchItem> items =
        plan(disposition == Disposition::kRework ? arguments : catalog::Arguments());
    for (BatchItem& item : items) planDisposition(*state, review, disposition, item);
    return items;
  };
  return batch;
}

CommandBatch stopToolBatch(const PlantState& state, const RunReview& review, const QString& tool) {
  CommandBatch batch;
  batch.title = tr("Stop %1").arg(tool);
  batch.effect =
      tr("The tool gets no lots until it is returned to production. PM begins after the "
         "current job. Unscheduled downtime begins now, and holds the lots of a running "
         "job.");
  batch.form = formOf(state, CommandAction::kSetStationDown);
  batch.draft = draftOf(CommandAction::kSetStationDown, tool);
  batch.decision = decisionOf(review, tr("Stop tool"));
  batch.plan = [tool](const catalog::Arguments& arguments) {
    BatchItem item{tool, {draftOf(CommandAction::kSetStationDown, tool, arguments)}};
    item.remark = tr("gets no further lots");
    return QList<BatchItem>{item};
  };
  return batch;
}

}  // namespace cohort::console
