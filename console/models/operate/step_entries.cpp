#include "console/models/operate/step_entries.h"

#include <algorithm>

#include "console/models/common/moment_input.h"
#include "console/models/common/sample.h"
#include "console/models/common/translate.h"
#include "console/models/state/plan_time.h"
#include "services/catalog/calendar.h"

namespace cohort::console {

namespace {

void setListArgument(CommandDraft& draft, const char* field, const QStringList& items) {
  if (!items.isEmpty()) draft.arguments[field] = items.join(u'\n').toStdString();
}

CommandDraft draftAtPosition(CommandAction action, const QString& lot,
                             const StepPosition& position) {
  return draftOf(
      action, lot,
      {{"step", std::to_string(position.step)}, {"pass", std::to_string(position.pass)}});
}

}  // namespace

QStringList materialsOf(const SelectedLots& lots) {
  QStringList materials;
  for (const scheduling::LotStep& lot : lots) materials += namesFrom(lot.next_step.materials);
  materials.removeDuplicates();
  return materials;
}

QString lastBatchOf(const SelectedLots& lots, const QString& material) {
  for (const scheduling::LotStep& lot : lots) {
    for (const scheduling::LotStep::Batch& batch : lot.last_batches) {
      if (toQString(batch.material) == material) return toQString(batch.id);
    }
  }
  return {};
}

QStringList TrackInEntries::materialsWithNewBatch(const SelectedLots& lots) const {
  QStringList materials = materialsOf(lots);
  materials.removeIf([&](const QString& material) {
    return !batches.contains(material) || batches.value(material) == lastBatchOf(lots, material);
  });
  return materials;
}

QString TrackInEntries::missing(const scheduling::StationQueue& station,
                                const SelectedLots& lots) const {
  if (const scheduling::LotStep& lot = lots.front(); hasWrongMask(lot)) {
    return tr("Wrong mask: %1. Track-in is blocked. Scan %2, the mask for %3, or tap Clear.")
        .arg(mask, maskOf(lot), stepName(positionOf(lot)));
  }
  for (const QString& material : materialsOf(lots)) {
    if (typedBatches.contains(material)) {
      return tr("Finish the batch of %1 with Enter.").arg(material);
    }
    if (!batches.contains(material)) return tr("Scan the batch of %1.").arg(material);
  }
  for (const scheduling::LotStep& lot : lots) {
    if (station.load_ports > 0 && !ports.contains(nameOf(lot))) {
      return tr("Put lot %1 on a load port, and tap the port's number.").arg(nameOf(lot));
    }
    if (lot.needs_traveler_check && !checkedTravelers.contains(nameOf(lot))) {
      return tr("The plant has restarted. Compare lot %1 with its traveler, and confirm below.")
          .arg(nameOf(lot));
    }
  }
  return {};
}

CommandDraft TrackInEntries::draft(const scheduling::StationQueue& station,
                                   const SelectedLots& lots) const {
  CommandDraft command =
      draftOf(CommandAction::kTrackIn, nameOf(lots.front()), {{"station", station.station}});
  QStringList names;
  QStringList steps;
  QStringList passes;
  QStringList portNumbers;
  for (const scheduling::LotStep& lot : lots) {
    names += nameOf(lot);
    steps += QString::number(lot.step);
    passes += QString::number(lot.pass);
    if (station.load_ports > 0) portNumbers += QString::number(ports.value(nameOf(lot)));
    if (lot.needs_traveler_check) command.arguments["traveler_checked"] = catalog::kTrue;
  }
  QStringList materials;
  for (const QString& material : materialsOf(lots)) {
    materials += material + u'=' + batches.value(material);
  }
  setListArgument(command, "more_lots", names.mid(1));
  setListArgument(command, "steps", steps);
  setListArgument(command, "passes", passes);
  setListArgument(command, "ports", portNumbers);
  setListArgument(command, "materials", materials);
  if (!mask.isEmpty()) command.arguments["mask"] = mask.toStdString();
  return command;
}

StepEnd TrackOutEntries::end(const PlantState& state, const scheduling::LotStep& lot, qint64 nowMs,
                             Zone zone) const {
  if (!hasDates(state)) return {};
  const QString typed = typedTime.trimmed();
  if (typed.isEmpty() && !minutesAgo) {
    if (lot.missed_plan_ms) {
      return {.problem = tr("This step is planned for %1, and was tracked in at %2. If it is "
                            "complete, tap when it ended.")
                             .arg(ageText(*lot.missed_plan_ms),
                                  planTimeText(state, lot.started_ms, zone))};
    }
    // After an abort, the plant does not know when the step ended.
    return {.problem = lot.job || lot.ended_ms ? QString() : tr("Tap when the step ended.")};
  }
  if (minutesAgo == 0 && lot.job && !lot.ended_ms && !lot.missed_plan_ms) return {};
  qint64 endMs = nowMs - minutesAgo.value_or(0) * kMinuteMs;
  if (!typed.isEmpty()) {
    const std::optional<qint64> ns = momentFrom(typed, nowMs * kNsPerMs, zone);
    if (!ns || !typed.contains(u':')) {
      return {.problem = tr("Type the end time as 14:30, or as 2027-01-15 14:30.")};
    }
    endMs = *ns / kNsPerMs;
  }
  const qint64 startMs = utcOfPlant(state, lot.started_ms);
  if (endMs > nowMs || endMs + kMinuteMs <= startMs) {
    return {.problem = tr("The end time must be between the track-in, at %1, and now.")
                           .arg(planTimeText(state, lot.started_ms, zone))};
  }
  // A time without seconds may fall just before the track-in, and the plant rounds to seconds.
  constexpr qint64 kRoundingMarginMs = 2'000;
  return {.utcMs = std::max(endMs, startMs + kRoundingMarginMs)};
}

CommandDraft TrackOutEntries::draft(const QString& lot, const StepEnd& stepEnd) const {
  CommandDraft command = draftAtPosition(CommandAction::kTrackOut, lot, position);
  setListArgument(command, "values", values.items());
  const QString text = comment.trimmed();
  if (!text.isEmpty()) command.arguments["comment"] = text.toStdString();
  if (stepEnd.utcMs) {
    command.arguments["at"] = catalog::format_utc(WallTime{*stepEnd.utcMs * kNsPerMs});
  }
  return command;
}

CommandDraft abortDraft(const scheduling::LotStep& lot, bool isNotStarted) {
  CommandDraft command = draftAtPosition(CommandAction::kAbortStep, nameOf(lot), positionOf(lot));
  if (isNotStarted) command.arguments["not_started"] = catalog::kTrue;
  return command;
}

CommandDraft undoDraft(const scheduling::LotStep& lot) {
  return draftOf(CommandAction::kUndoTrackOut, nameOf(lot),
                 {{"step", std::to_string(lot.undoable_step)}});
}

}  // namespace cohort::console
