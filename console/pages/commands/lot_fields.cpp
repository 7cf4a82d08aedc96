#include "console/pages/commands/lot_fields.h"

#include <QComboBox>
#include <QFormLayout>
#include <QSpinBox>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/state/fab_info.h"

namespace cohort::console {

namespace {

constexpr int kMaxLotsPerStart = 100;
constexpr int kMaxDueHours = 24 * 365;
constexpr int kWafersInCarrier = 25;

/// Returns a label such as "A: route well, 6 steps".
QString productText(const FabInfo& fab, const FabProduct& product) {
  const FabRoute* const route = routeOf(fab, product.name);
  if (route == nullptr) return product.name;
  return tr("%1: route %2, %3 steps").arg(product.name, product.route).arg(route->steps.size());
}

/// Returns the products. If a recording has no plant model, they are derived from its lots.
QList<FabProduct> productsOf(const PlantState& state) {
  if (!state.plant.fab.products.isEmpty()) return state.plant.fab.products;
  QList<FabProduct> seen;
  for (const Lot& lot : state.lots) {
    const bool known = std::any_of(seen.cbegin(), seen.cend(), [&lot](const FabProduct& one) {
      return one.name == lot.product;
    });
    if (!known) seen.append({lot.product, {}, 0});
  }
  return seen;
}

QString stepName(const PlantState& state, const Lot& lot, int step) {
  const RouteStep* const planned =
      lot.route.isEmpty() ? stepOf(state.plant.fab, lot.product, step) : nullptr;
  return planned == nullptr ? tr("S%1").arg(step) : tr("S%1 %2").arg(step).arg(planned->recipe);
}

}  // namespace

LotFields::LotFields(const PlantState& state, CommandDraft* draft, QFormLayout* form,
                     QWidget* parent)
    : QObject(parent), draft_(draft), form_(form), parent_(parent) {
  if (draft->action == CommandAction::kReleaseLots) addRelease(state);
  if (draft->action == CommandAction::kResumeLot) addHolds();
  const Lot* const lot = findLot(state, draft->target);
  if (lot == nullptr) return;
  switch (draft->action) {
    case CommandAction::kHoldLot:
    case CommandAction::kSendLotBack:
      addSteps(state, *lot);
      break;
    case CommandAction::kResolveLot:
      addOutcomes(state);
      break;
    case CommandAction::kExpediteLot:
      addPriorities(false);
      addNumber(tr("Due in (plant hours)"), 0, kMaxDueHours, &draft->terms.dueInHours)
          ->setSpecialValueText(tr("unchanged"));
      break;
    case CommandAction::kSplitLot:
    case CommandAction::kScrapWafers: {
      const bool all = draft->action == CommandAction::kScrapWafers;
      addNumber(tr("Wafers (from last slot)"), 1, std::max(1, all ? lot->wafers : lot->wafers - 1),
                &draft->terms.wafers);
      break;
    }
    case CommandAction::kMergeLots:
      addPartners(state, *lot);
      break;
    default:
      break;
  }
}

void LotFields::addChoices(const QString& title, const QList<Choice>& choices, bool chosen) {
  auto* box = new QComboBox(parent_);
  box->setAccessibleName(title);
  for (const Choice& choice : choices) box->addItem(choice.text);
  form_->addRow(title, box);
  widgets_.append(box);
  if (chosen && !choices.isEmpty()) choices.first().take(*draft_);
  if (!chosen) box->setCurrentIndex(-1);
  connect(box, &QComboBox::currentIndexChanged, this, [this, choices](int at) {
    if (at < 0 || at >= choices.size()) return;
    choices.at(at).take(*draft_);
    emit changed();
  });
}

QString LotFields::missing() const {
  for (const QWidget* widget : widgets_) {
    const auto* box = qobject_cast<const QComboBox*>(widget);
    if (box == nullptr || box->currentIndex() >= 0) continue;
    return box->count() == 0 ? tr("%1: no options available.").arg(box->accessibleName())
                             : tr("%1: select a value.").arg(box->accessibleName());
  }
  return {};
}

QSpinBox* LotFields::addNumber(const QString& title, int minimum, int maximum, int* value) {
  auto* box = new QSpinBox(parent_);
  box->setAccessibleName(title);
  box->setRange(minimum, maximum);
  box->setValue(*value);
  *value = box->value();
  form_->addRow(title, box);
  widgets_.append(box);
  connect(box, &QSpinBox::valueChanged, this, [this, value](int now) {
    *value = now;
    emit changed();
  });
  return box;
}

void LotFields::addRelease(const PlantState& state) {
  QList<Choice> choices;
  for (const FabProduct& product : productsOf(state)) {
    choices.append({productText(state.plant.fab, product),
                    [name = product.name](CommandDraft& draft) { draft.target = name; }});
  }
  addChoices(tr("Product"), choices);
  addNumber(tr("Lots"), 1, kMaxLotsPerStart, &draft_->count);
  addPriorities(true);
}

void LotFields::addPriorities(bool isRelease) {
  QList<Choice> choices;
  const auto add = [&choices](const QString& text, const QString& priority) {
    choices.append({text, [priority](CommandDraft& draft) { draft.terms.priority = priority; }});
  };
  for (const char* word : {"hot", "super-hot"}) {
    add(QString::fromLatin1(word), QString::fromLatin1(word));
  }
  const QString normal = QStringLiteral("normal");
  add(normal, normal);
  if (isRelease) choices.move(choices.size() - 1, 0);
  if (!isRelease) add(tr("unchanged"), {});
  addChoices(tr("Priority"), choices);
}

void LotFields::addHolds() {
  if (draft_->holds.size() < 2) return;
  QList<Choice> choices;
  for (const LotHold& hold : std::as_const(draft_->holds)) {
    const QString text =
        hold.step == 0 ? hold.reason : tr("at S%1: %2").arg(hold.step).arg(hold.reason);
    choices.append(
        {text, [number = hold.number](CommandDraft& draft) { draft.terms.hold = number; }});
  }
  addChoices(tr("Hold"), choices);
}

/// Adds a step selector that lists future steps for a hold, or completed steps for a rework.
void LotFields::addSteps(const PlantState& state, const Lot& lot) {
  QList<Choice> choices;
  const auto add = [&](int step, const QString& text) {
    choices.append({text, [step](CommandDraft& draft) { draft.terms.step = step; }});
  };
  if (draft_->action == CommandAction::kHoldLot) {
    add(0, lot.stage == LotStage::kProcessing ? tr("after current job") : tr("now"));
    for (int step = lot.step + 1; step <= lot.steps; ++step) {
      add(step, tr("before %1").arg(stepName(state, lot, step)));
    }
    addChoices(tr("Effective"), choices);
    return;
  }
  for (int step = lot.step - 1; step >= 1; --step) add(step, stepName(state, lot, step));
  addChoices(tr("Rework from"), choices);
}

void LotFields::addOutcomes(const PlantState& state) {
  const auto outcome = [](bool done, const QString& area) {
    return [done, area](CommandDraft& draft) {
      draft.terms.wasDone = done;
      draft.terms.foundAt = area;
    };
  };
  QList<Choice> choices = {{tr("not processed: repeat the job"), outcome(false, {})},
                           {tr("job completed"), outcome(true, {})}};
  for (const QString& area : state.plant.fab.areas) {
    choices.append({tr("transfer interrupted, found in %1").arg(area), outcome(false, area)});
  }
  addChoices(tr("Outcome"), choices, false);
}

void LotFields::addPartners(const PlantState& state, const Lot& lot) {
  QList<Choice> choices;
  for (const Lot& other : state.lots) {
    const bool fits = other.name != lot.name && other.product == lot.product &&
                      other.step == lot.step && other.area == lot.area && other.finishedMs == 0 &&
                      other.wafers + lot.wafers <= kWafersInCarrier;
    if (!fits) continue;
    choices.append({tr("%1, %2 wafers").arg(other.name).arg(other.wafers),
                    [name = other.name](CommandDraft& draft) { draft.terms.into = name; }});
  }
  addChoices(tr("Merge into"), choices);
}

}  // namespace cohort::console
