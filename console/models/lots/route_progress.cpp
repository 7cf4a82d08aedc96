#include "console/models/lots/route_progress.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/lots/late_lots.h"
#include "console/models/lots/lot_status.h"
#include "console/models/news/news_text.h"
#include "console/models/state/op_text.h"
#include "console/models/state/plan_time.h"

namespace cohort::console {

namespace {

using StepKind = StepProgress::Kind;

/// Reconstructs the lot's completed steps from news postings.
std::vector<scheduling::StepRow> stepsFromNews(const PlantState& state, const QString& lot) {
  std::vector<scheduling::StepRow> done;
  for (const NewsRow& row : state.news) {
    const bool ends = row.subject == QStringLiteral("lot.step-finished");
    if ((!ends && row.subject != QStringLiteral("lot.step-started")) || !isAboutLot(row, lot))
      continue;
    const qint64 at = fieldOf(row, "plant_time_ms").toLongLong();
    const int step = fieldOf(row, "step").toInt();
    const bool follows = !done.empty() && done.back().step == step && done.back().completed_ms == 0;
    if (!ends || !follows) {
      done.emplace_back().step = step;
      done.back().station = fieldOf(row, "station").toStdString();
    }
    (ends ? done.back().completed_ms : done.back().started_ms) = at;
  }
  std::erase_if(done, [](const scheduling::StepRow& one) { return one.completed_ms == 0; });
  return done;
}

QString measuredText(const RouteStep* step, double value) {
  if (step == nullptr || step->measures.isEmpty()) {
    return tr("measured %1").arg(value, 0, 'g', 5);
  }
  const bool within = value >= step->low && value <= step->high;
  const QString text = tr("%1 %2 %3").arg(step->measures).arg(value, 0, 'g', 5).arg(step->unit);
  return within ? text : tr("%1, outside %2 to %3").arg(text).arg(step->low).arg(step->high);
}

bool isVerdictUnit(const QString& unit) {
  return unit == u"pass/fail";
}

QString verdictText(const scheduling::QuantityRow& quantity) {
  if (quantity.out_of_limits == 0) return tr("%1 pass").arg(toQString(quantity.name));
  if (quantity.count == 1) return tr("%1 fail").arg(toQString(quantity.name));
  return tr("%1 fail (%2 of %3)")
      .arg(toQString(quantity.name), QString::number(quantity.out_of_limits),
           QString::number(quantity.count));
}

QString violatedLimitsText(const scheduling::QuantityRow& quantity) {
  if (quantity.low && quantity.high) {
    return tr("outside %1 to %2").arg(*quantity.low).arg(*quantity.high);
  }
  return quantity.low ? tr("below %1").arg(*quantity.low)
                      : tr("above %1").arg(quantity.high.value_or(0));
}

/// Describes a planned measurement, such as "depth at most 5 nm".
QString plannedQuantityText(const StepQuantity& quantity) {
  if (isVerdictUnit(quantity.unit)) return tr("%1 pass/fail").arg(quantity.name);
  const QString limits =
      limitsText(quantity.hasLow ? std::optional(quantity.low) : std::nullopt,
                 quantity.hasHigh ? std::optional(quantity.high) : std::nullopt, quantity.unit);
  return tr("%1 %2").arg(quantity.name, limits).trimmed();
}

QString quantityText(const scheduling::QuantityRow& quantity) {
  if (quantity.count > 0 && isVerdictUnit(toQString(quantity.unit))) return verdictText(quantity);
  if (!quantity.mean) return tr("%1 missing").arg(toQString(quantity.name));
  const QString text = tr("%1 %2 %3")
                           .arg(toQString(quantity.name), QString::number(*quantity.mean, 'g', 5),
                                toQString(quantity.unit))
                           .trimmed();
  if (quantity.out_of_limits == 0) return text;
  const QString limits = violatedLimitsText(quantity);
  if (quantity.count == 1) return tr("%1, %2").arg(text, limits);
  return tr("%1, %2 of %3 values %4")
      .arg(text, QString::number(quantity.out_of_limits), QString::number(quantity.count), limits);
}

/// Names the work of a completed step. The route is only a fallback, because it may have changed.
void nameDoneStep(const scheduling::StepRow& done, const RouteStep* planned, StepProgress& step) {
  const bool isRecorded = !done.details.recipe.empty() || planned == nullptr;
  step.recipe = isRecorded ? toQString(done.details.recipe) : planned->recipe;
  step.operation = isRecorded ? toQString(done.details.operation) : planned->operation;
}

void addDone(const PlantState& state, const Lot& lot, const std::vector<scheduling::StepRow>& done,
             QList<StepProgress>& course) {
  // A lot's pass stays raised after a rework or undo, so it does not say which steps were repeated.
  QMap<std::pair<qint64, std::string>, int> runs;
  for (const scheduling::StepRow& one : done) {
    const RouteStep* const planned = stepOf(state.plant.fab, lot, int(one.step));
    QStringList remarks;
    const bool isSkipped = one.is_skipped();
    if (isSkipped) remarks += tr("skipped: %1").arg(toQString(one.skip_reason));
    if (one.is_void) remarks += tr("void");
    for (const scheduling::QuantityRow& quantity : one.quantities)
      remarks += quantityText(quantity);
    if (one.measured && one.quantities.empty()) remarks += measuredText(planned, *one.measured);
    const scheduling::DetailsRow& details = one.details;
    for (const auto& material : details.materials) {
      remarks += toQString(material.substance + ' ' + material.name).trimmed();
    }
    if (!details.started_by.empty() && details.started_by != details.user) {
      remarks += tr("tracked in by %1").arg(toQString(details.started_by));
    }
    if (!details.user.empty()) remarks += tr("by %1").arg(toQString(details.user));
    if (one.short_batch) remarks += tr("partial batch");
    const int run = isSkipped || one.is_void ? 0 : ++runs[{one.step, details.recipe}];
    const qint64 pass = one.pass.value_or(0);
    if (run > 1) remarks += pass > 0 ? tr("repeated in pass %1").arg(pass) : tr("repeated");
    course.append({isSkipped || one.is_void ? StepKind::kSkipped : StepKind::kDone,
                   int(one.step),
                   {},
                   toQString(one.station),
                   one.started_ms,
                   one.completed_ms,
                   lot.dueMs != 0 && one.completed_ms > lot.dueMs,
                   remarks.join(QStringLiteral(", "))});
    nameDoneStep(one, planned, course.last());
  }
}

QString holdBefore(int step, const LotDetails& details) {
  for (const LotDetails::Hold& hold : details.holds) {
    if (hold.step == step) return tr("future hold: %1").arg(toQString(hold.reason));
  }
  return {};
}

/// Describes the route's rules for a step that the lot has not completed.
QStringList ruleRemarks(const RouteStep& step, bool isCurrent) {
  QStringList remarks;
  if (step.isReworkOnly) remarks += tr("rework only");
  QStringList quantities;
  for (const StepQuantity& quantity : step.quantities) quantities += plannedQuantityText(quantity);
  if (!quantities.isEmpty()) remarks += tr("measure %1").arg(quantities.join(QStringLiteral(", ")));
  if (step.skipShare > 0 && !isCurrent) {
    remarks += tr("sampled (%1 of lots)").arg(percentText(1 - step.skipShare));
  }
  if (step.waitAfterMs > 0) remarks += tr("then wait %1").arg(delayText(step.waitAfterMs));
  return remarks;
}

}  // namespace

QList<StepProgress> routeProgress(const PlantState& state, const Lot& lot,
                                  const LotDetails& details) {
  QList<StepProgress> course;
  if (details.name() == lot.name) {
    addDone(state, lot, details.history, course);
  } else {
    addDone(state, lot, stepsFromNews(state, lot.name), course);
  }
  const FabRoute* const route = routeOf(state.plant.fab, lot);
  const int last = lot.steps > 0      ? lot.steps
                   : route == nullptr ? lot.step
                                      : int(route->steps.size());
  const PlannedJobIndex jobs(state.outlook);
  const LotEta* const eta = findEta(state.outlook, lot.name);
  for (int step = lot.step; !isOver(lot) && step <= last; ++step) {
    StepProgress next;
    next.step = step;
    const RouteStep* const planned = stepOf(state.plant.fab, lot, step);
    QStringList remarks{holdBefore(step, details)};
    if (planned != nullptr) {
      next.recipe = planned->recipe;
      next.operation = planned->operation;
      remarks += ruleRemarks(*planned, step == lot.step);
    }
    const PlannedJob* const job =
        lot.stage == LotStage::kHeld ? nullptr : jobs.find(lot.name, step);
    if (job != nullptr) next.station = job->station;
    // The jobs come from one simulation run, which may be slower than the mean that the ETA shows.
    if (job != nullptr && (eta == nullptr || job->endMs <= eta->meanMs)) {
      next.beginMs = job->beginMs;
      next.endMs = job->endMs;
    }
    if (step == lot.step) {
      next.kind = StepKind::kNow;
      const bool works = lot.stage == LotStage::kProcessing;
      next.hasStarted = works;
      if (works) next.station = lot.station;
      if (works) next.beginMs = lot.sinceMs;
      if (works) next.endMs = jobEndMs(state, lot, jobs);
    }
    next.isLate = lot.dueMs != 0 && next.endMs > lot.dueMs;
    for (const LotDetails::Dedication& dedication : details.dedications) {
      if (dedication.step == step)
        remarks += tr("dedicated to %1").arg(toQString(dedication.station));
    }
    remarks.removeAll(QString());
    next.remark = remarks.join(QStringLiteral(", "));
    course.append(next);
  }
  return course;
}

QString stepTitle(const StepProgress& step) {
  RouteStep named;
  named.recipe = step.recipe;
  named.operation = step.operation;
  return opTitle(step.step, &named);
}

QString stepTimesText(const PlantState& state, const StepProgress& step, Zone zone) {
  if (step.beginMs == 0 && step.endMs == 0) return {};
  if (step.kind == StepKind::kSkipped) return planTimeText(state, step.endMs, zone);
  const QString about = step.kind == StepKind::kDone ? QString() : QStringLiteral("~");
  if (step.beginMs == 0) {
    return tr("to %1").arg(planTimeText(state, step.endMs, zone));
  }
  const bool begun = step.isPast() || step.hasStarted;
  const QString from = planTimeText(state, step.beginMs, zone);
  if (step.endMs == 0) return tr("since %1").arg(from);
  constexpr qsizetype kTime = 5;  // Length of "17:14".
  QString to = planTimeText(state, step.endMs, zone);
  // Omit the end date if it is the same as the start date.
  if (to.chopped(kTime) == from.chopped(kTime)) to = to.right(kTime);
  return tr("%1 to %2").arg((begun ? QString() : about) + from, about + to);
}

QString wafersText(const Lot& lot) {
  if (lot.wafers == 0) return {};
  const QString text = lot.wafers == 1 ? tr("1 wafer") : tr("%1 wafers").arg(lot.wafers);
  return lot.carrier.isEmpty() ? text : tr("%1 in box %2").arg(text, lot.carrier);
}

QList<ListedNote> listNotes(const LotDetails& details) {
  QList<ListedNote> notes;
  for (const scheduling::NoteRow& note : details.notes) notes.append({note});
  qsizetype position = 0;
  for (const LotDetails::WaferGroup& group : details.wafer_groups) {
    for (const scheduling::NoteRow& note : group.notes) {
      // A note's position differs between the histories.
      const auto isSame = [&note](scheduling::NoteRow other) {
        other.history_size = note.history_size;
        return other == note;
      };
      if (std::ranges::any_of(notes, isSame)) continue;
      notes.insert(position++, {note, namesFrom(group.lots).join(QStringLiteral(", "))});
    }
  }
  return notes;
}

QString noteText(const ListedNote& note) {
  const QString hold = QString::number(note.hold);
  QString title = tr("Correction");
  if (note.kind == "comment") title = tr("Comment");
  if (note.kind == "hold") title = tr("Hold %1").arg(hold);
  if (note.kind == "release") title = tr("Hold %1 released").arg(hold);
  if (note.kind == "waiver") title = note.hold == 0 ? tr("Waiver") : tr("Hold %1 waived").arg(hold);
  if (note.kind == "split") title = tr("Split");
  if (note.kind == "merge") title = tr("Merge");
  if (note.kind == "scrap") title = tr("Scrap");
  if (note.kind == "unfinished-job") title = tr("Unfinished job");
  if (note.kind == "void") title = tr("Undo");
  if (!note.mergedFrom.isEmpty()) title = tr("%1 (wafers from %2)").arg(title, note.mergedFrom);
  const QString text = tr("%1: %2").arg(title, toQString(note.text));
  if (note.reason.empty() || note.reason == note.text) return text;
  return tr("%1; reason: %2").arg(text, toQString(note.reason));
}

QStringList holdLines(const FabInfo& fab, const Lot& lot, const LotDetails& details) {
  QStringList lines;
  const bool works = lot.stage == LotStage::kProcessing || lot.stage == LotStage::kMoving;
  for (const LotDetails::Hold& hold : details.holds) {
    if (hold.step > lot.step) {
      lines +=
          tr("Future hold at %1: %2")
              .arg(opText(hold.step, stepOf(fab, lot, int(hold.step))), toQString(hold.reason));
    } else if (works) {
      lines += tr("Hold after current job: %1").arg(toQString(hold.reason));
    } else {
      lines += tr("On hold: %1").arg(toQString(hold.reason));
    }
  }
  const bool said = !details.holds.empty() || lot.holdReason.isEmpty();
  if (said || lot.stage == LotStage::kCancelled) return lines;
  return {works ? tr("Hold after current job: %1").arg(lot.holdReason)
                : tr("On hold: %1").arg(lot.holdReason)};
}

}  // namespace cohort::console
