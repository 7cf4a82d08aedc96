#include "console/models/operate/step_entries.h"

#include "console/models/common/translate.h"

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

QStringList materialsOf(const QList<OperateLot>& lots) {
  QStringList materials;
  for (const OperateLot& lot : lots) materials += lot.materials;
  materials.removeDuplicates();
  return materials;
}

QString TrackInEntries::missing(const OperateStation& station,
                                const QList<OperateLot>& lots) const {
  for (const QString& material : materialsOf(lots)) {
    if (batches.value(material).trimmed().isEmpty()) {
      return tr("Scan the batch of %1.").arg(material);
    }
  }
  for (const OperateLot& lot : lots) {
    if (station.loadPorts > 0 && !ports.contains(lot.name)) {
      return tr("Put lot %1 on a load port, and tap the port's number.").arg(lot.name);
    }
    if (lot.needsTravelerCheck && !checkedTravelers.contains(lot.name)) {
      return tr("The plant has restarted. Compare lot %1 with its traveler, and confirm below.")
          .arg(lot.name);
    }
  }
  return {};
}

CommandDraft TrackInEntries::draft(const OperateStation& station,
                                   const QList<OperateLot>& lots) const {
  CommandDraft command = draftOf(CommandAction::kTrackIn, lots.first().name,
                                 {{"station", station.name.toStdString()}});
  QStringList names;
  QStringList steps;
  QStringList passes;
  QStringList portNumbers;
  for (const OperateLot& lot : lots) {
    names += lot.name;
    steps += QString::number(lot.position.step);
    passes += QString::number(lot.position.pass);
    if (station.loadPorts > 0) portNumbers += QString::number(ports.value(lot.name));
    if (lot.needsTravelerCheck) command.arguments["traveler_checked"] = catalog::kTrue;
  }
  QStringList materials;
  for (const QString& material : materialsOf(lots)) {
    materials += material + u'=' + batches.value(material).trimmed();
  }
  setListArgument(command, "more_lots", names.mid(1));
  setListArgument(command, "steps", steps);
  setListArgument(command, "passes", passes);
  setListArgument(command, "ports", portNumbers);
  setListArgument(command, "materials", materials);
  if (!mask.isEmpty()) command.arguments["mask"] = mask.toStdString();
  return command;
}

CommandDraft TrackOutEntries::draft(const QString& lot) const {
  CommandDraft command = draftAtPosition(CommandAction::kTrackOut, lot, position);
  setListArgument(command, "values", values.items());
  const QString text = comment.trimmed();
  if (!text.isEmpty()) command.arguments["comment"] = text.toStdString();
  return command;
}

CommandDraft abortDraft(const OperateLot& lot, bool isNotStarted) {
  CommandDraft command = draftAtPosition(CommandAction::kAbortStep, lot.name, lot.position);
  if (isNotStarted) command.arguments["not_started"] = catalog::kTrue;
  return command;
}

CommandDraft undoDraft(const OperateLot& lot) {
  return draftOf(CommandAction::kUndoTrackOut, lot.name,
                 {{"step", std::to_string(lot.undoable.step)}});
}

}  // namespace cohort::console
