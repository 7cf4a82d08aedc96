#include "console/models/operations/lot_batches.h"

#include <algorithm>
#include <array>

#include "console/models/common/translate.h"
#include "console/models/operations/form_fields.h"

namespace cohort::console {

namespace {

/// Returns true if a step number means the same step for both lots.
bool shareRoute(const PlantState& state, const QString& one, const QString& other) {
  if (one == other) return true;
  const Lot* const first = findLot(state, one);
  const Lot* const second = findLot(state, other);
  if (first == nullptr || second == nullptr) return false;
  const FabRoute* const route = routeOf(state.plant.fab, *first);
  return route != nullptr && route == routeOf(state.plant.fab, *second);
}

/// Returns an unused name such as "A-17-X1".
QString experimentLotName(const PlantState& state, const QString& lot) {
  for (int number = 1;; ++number) {
    QString name = QStringLiteral("%1-X%2").arg(lot).arg(number);
    if (findLot(state, name) == nullptr) return name;
  }
}

catalog::Command experimentForm(const PlantState& state) {
  catalog::Command form = formOf(state, CommandAction::kEditRoute);
  std::erase_if(form.fields, [](const catalog::Field& field) {
    constexpr std::array<std::string_view, 6> kKept = {"lot",     "step",         "recipes",
                                                       "variant", "instructions", "measures"};
    return std::ranges::count(kKept, field.name) == 0;
  });
  for (catalog::Field& field : form.fields) {
    field.is_advanced = false;
    if (field.name == "step") field.label = "Op to change", field.help = "the op to replace";
  }
  catalog::Field mergeStep = *commandOf(CommandAction::kHoldLot).field("step");
  mergeStep.name = "merge_step";
  mergeStep.label = "Hold for merge at";
  mergeStep.help = "hold both lots before this step, so that they can be merged";
  catalog::Field child = *commandOf(CommandAction::kSplitLot).field("child");
  child.presence = catalog::Presence::kRequired;
  child.help = "name of the new lot";
  form.fields.push_back(mergeStep);
  form.fields.push_back(child);
  return form;
}

BatchItem planExperiment(const QString& lot, const std::string& slotList, catalog::Arguments edit) {
  const std::string child = catalog::text_of(edit, "child");
  const auto mergeStep = catalog::integer_of(edit, "merge_step");
  const auto step = catalog::integer_of(edit, "step").value_or(0);
  edit.erase("child");
  edit.erase("merge_step");
  edit["edit"] = "replace";
  const CommandDraft split =
      draftOf(CommandAction::kSplitLot, lot, {{"slots", slotList}, {"child", child}});
  // The new lot does not exist yet, so its route edit is checked on the parent.
  BatchItem item{lot,
                 {split, draftOf(CommandAction::kEditRoute, toQString(child), edit)},
                 {draftOf(CommandAction::kEditRoute, lot, edit)}};
  item.remark = tr("slots %1 become lot %2, which runs the changed op")
                    .arg(toQString(slotList), toQString(child));
  if (!mergeStep) return item;
  if (*mergeStep <= step) item.refusal = tr("the merge op must come after the changed op");
  // The hold comes first, so that the new lot inherits it.
  item.steps.prepend(draftOf(CommandAction::kHoldLot, lot, {{"step", std::to_string(*mergeStep)}}));
  item.checks.prepend(split);
  return item;
}

}  // namespace

bool appliesToSelection(CommandAction action) {
  constexpr auto kCommands = std::to_array<std::string_view>(
      {"lots hold", "lots release-hold", "lots expedite", "lots cancel", "lots comment",
       "lots rework", "lots scrap", "lots skip-step", "lots waive-check", "lots dedicate",
       "lots change-route"});
  return std::ranges::count(kCommands, commandOf(action).name) > 0;
}

QString lotCountText(const QStringList& lots) {
  return lots.size() == 1 ? tr("lot %1").arg(lots.first()) : tr("%1 lots").arg(lots.size());
}

CommandBatch selectionBatch(const PlantStatePtr& state, CommandAction action,
                            const QStringList& lots) {
  CommandBatch batch;
  batch.form = formOf(*state, action);
  // Slots and hold numbers differ from lot to lot.
  std::erase_if(batch.form.fields, [](const catalog::Field& field) {
    return field.name == "slots" || field.name == "wafers" || field.name == "hold";
  });
  batch.title =
      action == CommandAction::kScrapWafers
          ? tr("Scrap all wafers of %1").arg(lotCountText(lots))
          : toQString(batch.form.title).replace(QStringLiteral("lot {lot}"), lotCountText(lots));
  batch.effect = toQString(batch.form.effect);
  const auto inWip = std::ranges::find_if(lots, [&state](const QString& name) {
    const Lot* const lot = findLot(*state, name);
    return lot != nullptr && !isOver(*lot);
  });
  const QString first = inWip != lots.end() ? *inWip : lots.value(0);
  batch.draft = draftOf(action, first);
  batch.needsReason = needsReason(action);
  batch.plan = [state, action, lots, first](const catalog::Arguments& arguments) {
    QList<BatchItem> items;
    items.reserve(lots.size());
    for (const QString& lot : lots) {
      BatchItem& item = items.emplace_back(BatchItem{lot, {draftOf(action, lot, arguments)}});
      if (arguments.contains("step") && !shareRoute(*state, first, lot)) {
        item.refusal = tr("its route differs from that of %1; select it separately").arg(first);
      }
    }
    return items;
  };
  return batch;
}

CommandBatch experimentBatch(const PlantState& state, const QString& lot,
                             const QList<int>& slotNumbers) {
  CommandBatch batch;
  const std::string slotList = slotsArgument(slotNumbers);
  batch.title = tr("Start an experiment on lot %1").arg(lot);
  batch.effect = tr("The wafers in slots %1 are split off into a new lot, which runs one op with "
                    "another recipe, a variant or other limits.")
                     .arg(toQString(slotList));
  batch.form = experimentForm(state);
  batch.draft = draftOf(CommandAction::kEditRoute, lot,
                        {{"child", experimentLotName(state, lot).toStdString()}});
  batch.plan = [lot, slotList](const catalog::Arguments& arguments) {
    return QList<BatchItem>{planExperiment(lot, slotList, arguments)};
  };
  return batch;
}

std::string slotsArgument(const QList<int>& slotNumbers) {
  std::string text;
  for (const int slot : slotNumbers) text += (text.empty() ? "" : ",") + std::to_string(slot);
  return text;
}

}  // namespace cohort::console
