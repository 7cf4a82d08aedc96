#include "console/models/operations/form_fields.h"

#include <QRegularExpression>
#include <algorithm>
#include <cmath>

#include "console/models/common/moment_input.h"
#include "console/models/common/translate.h"
#include "console/models/operations/approval_text.h"
#include "console/models/state/op_text.h"
#include "console/models/state/plant_plan.h"

namespace cohort::console {

namespace {

using catalog::FieldType;
using catalog::Presence;
using catalog::Target;

constexpr int kWafersPerCarrier = 25;
constexpr std::int64_t kMaxInputHours = 1'000'000;

/// Returns the kind of object that the field names.
Target objectKindOf(const catalog::Command& form, const catalog::Field& field) {
  if (field.type == FieldType::kNewName) return Target::kNone;
  return &field == targetFieldOf(form) ? form.target : field.target;
}

bool isHoldNumber(const catalog::Command& form, const catalog::Field& field) {
  return actionOf(form) == CommandAction::kResumeLot && field.name == "hold";
}

Choice describedChoice(const QString& name, const QString& description) {
  return {name, description.isEmpty() ? name : tr("%1: %2").arg(name, description)};
}

QList<Choice> productChoices(const PlantState& state) {
  QList<Choice> choices;
  for (const FabProduct& product : state.plant.fab.products) {
    const FabRoute* const route = routeOf(state.plant.fab, product.name);
    choices += describedChoice(
        product.name, route == nullptr
                          ? QString()
                          : tr("route %1, %2 ops").arg(product.route).arg(route->steps.size()));
  }
  return choices;
}

/// Lists the objects that the state contains.
QList<Choice> knownObjects(const PlantState& state, Target kind) {
  QList<Choice> choices;
  if (kind == Target::kProduct) return productChoices(state);
  if (kind == Target::kLot) {
    for (const Lot& lot : state.lots) {
      if (!isOver(lot)) choices += Choice{lot.name, lot.name};
    }
  } else if (kind == Target::kStation || kind == Target::kVehicle) {
    for (const StationState& station : state.figures.stations) {
      if (kind == Target::kVehicle && !isVehicle(station.kind)) continue;
      choices += Choice{station.name, station.name};
    }
  } else if (kind == Target::kArea) {
    for (const QString& area : state.plant.fab.areas) choices += Choice{area, area};
  } else if (kind == Target::kSensor) {
    for (const SensorInfo& sensor : state.sensors) choices += Choice{sensor.name, sensor.name};
  } else if (kind == Target::kAlarm) {
    for (const PlantAlarm& alarm : state.alarms.alarms) choices += Choice{alarm.name, alarm.name};
  } else if (kind == Target::kApproval) {
    for (const ApprovalRequest& request : state.person.approvals) {
      if (!canApprove(state, request)) continue;
      choices += describedChoice(QString::number(request.number), request.command);
    }
  }
  return choices;
}

QList<Choice> mergePartners(const PlantState& state, const Lot& lot) {
  QList<Choice> choices;
  for (const Lot& other : state.lots) {
    const bool fits = other.name != lot.name && other.product == lot.product &&
                      other.step == lot.step && other.area == lot.area && !isOver(other) &&
                      other.wafers + lot.wafers <= kWafersPerCarrier;
    if (fits) choices += describedChoice(other.name, tr("%1 wafers").arg(other.wafers));
  }
  return choices;
}

Choice stepChoice(int step, const RouteStep* planned) {
  return {QString::number(step), opTitle(step, planned)};
}

QList<Choice> productSteps(const PlantState& state, const QString& product) {
  QList<Choice> choices;
  const FabRoute* const route = routeOf(state.plant.fab, product);
  if (route == nullptr) return choices;
  for (const RouteStep& step : route->steps) choices += stepChoice(int(choices.size()) + 1, &step);
  return choices;
}

/// Lists the remaining steps in route order, then the completed steps, latest first.
QList<Choice> lotSteps(const PlantState& state, const Lot& lot, CommandAction action) {
  const auto choiceOf = [&](int step) {
    return stepChoice(step, stepOf(state.plant.fab, lot, step));
  };
  const bool isHold = action == CommandAction::kHoldLot;
  const bool isRework = action == CommandAction::kSendLotBack;
  QList<Choice> choices;
  for (int step = lot.step + (isHold ? 1 : 0); !isRework && step <= lot.steps; ++step) {
    Choice choice = choiceOf(step);
    if (isHold) choice.text = tr("before %1").arg(choice.text);
    if (step == lot.step) choice.text = tr("%1 (current)").arg(choice.text);
    choices += choice;
  }
  for (int step = lot.step - 1; !isHold && step >= 1; --step) {
    Choice choice = choiceOf(step);
    if (!isRework) choice.text = tr("%1 (completed)").arg(choice.text);
    choices += choice;
  }
  // The plant accepts the next rework route if the lot is in its loop.
  const auto isReworkOnly = [&](int step) {
    const RouteStep* const planned = stepOf(state.plant.fab, lot, step);
    return planned != nullptr && planned->isReworkOnly;
  };
  for (int step = lot.step + 1; isRework && !isReworkOnly(lot.step) && step <= lot.steps; ++step) {
    if (!isReworkOnly(step)) continue;
    Choice choice = choiceOf(step);
    choice.text = tr("%1 (rework route)").arg(choice.text);
    choices.prepend(choice);
    break;
  }
  return choices;
}

QList<Choice> holdChoices(const FabInfo& fab, const LotDetails& details) {
  QList<Choice> choices;
  for (const LotDetails::Hold& hold : details.holds) {
    choices += Choice{QString::number(hold.hold),
                      hold.step == 0
                          ? toQString(hold.reason)
                          : tr("at %1: %2").arg(opText(fab, hold.step), toQString(hold.reason))};
  }
  return choices;
}

QList<Choice> valuesFor(const catalog::Command& form, const catalog::Field& field,
                        const PlantState& state, const CommandDraft& draft, const FormData& data) {
  const Lot* const lot = form.target == Target::kLot ? findLot(state, draft.target) : nullptr;
  if (isHoldNumber(form, field)) return holdChoices(state.plant.fab, data.lot);
  if (draft.action == CommandAction::kMergeLots && field.name == "into" && lot != nullptr) {
    return mergePartners(state, *lot);
  }
  if (draft.action == CommandAction::kSetStationDown && field.name == "state") {
    return {{QStringLiteral("scheduled-down"), tr("PM (scheduled)")},
            {QStringLiteral("unscheduled-down"), tr("Breakdown (unscheduled)")}};
  }
  if (field.type == FieldType::kStep) {
    return lot != nullptr ? lotSteps(state, *lot, draft.action) : productSteps(state, draft.target);
  }
  const Target kind = objectKindOf(form, field);
  if (data.objects.contains(kind)) return data.objects.at(kind);
  QList<Choice> choices = knownObjects(state, kind);
  for (const std::string_view word : field.choices) {
    choices += Choice{toQString(word), toQString(word)};
  }
  return choices;
}

/// Returns the text of the choice that omits an optional argument.
QString omissionText(const PlantState& state, const CommandDraft& draft) {
  if (draft.action == CommandAction::kExpediteLot) return tr("unchanged");
  if (draft.action == CommandAction::kResumeLot) return tr("the lot's only hold");
  if (draft.action == CommandAction::kEditRoute) return tr("no hold");
  if (draft.action != CommandAction::kHoldLot) return tr("default");
  const Lot* const lot = findLot(state, draft.target);
  return lot != nullptr && lot->stage == LotStage::kProcessing ? tr("after current job")
                                                               : tr("now");
}

std::unexpected<Error> invalidInput(const QString& text) {
  return make_error(Errc::kInvalidArgument, text.toStdString());
}

}  // namespace

catalog::Command formOf(const PlantState& state, CommandAction action) {
  catalog::Command form = commandOf(action);
  std::erase_if(form.fields, [&state](const catalog::Field& field) {
    const bool needsDates = field.type == FieldType::kDate || field.type == FieldType::kEventTime;
    return field.name == "reason" || !field.replaces.empty() ||
           (needsDates && state.plant.clockFactor != 1) ||
           (field.name == "who" && !state.person.user.isEmpty());
  });
  for (catalog::Field& field : form.fields) {
    // An empty form must not mean "all wafers".
    if (action == CommandAction::kScrapWafers && field.presence == Presence::kOptional) {
      field.presence = Presence::kOneOf;
    }
    // The Charts screen has set these already.
    if (action == CommandAction::kSaveChart && field.presence == Presence::kOptional) {
      field.is_advanced = field.name != "hold" && field.name != "lsl" && field.name != "usl";
    }
    if (field.label == "Station") field.label = "Tool";
    if (field.label == "Step") field.label = "Op";
  }
  return form;
}

void addInitialValues(const PlantState& state, CommandDraft& draft) {
  catalog::Arguments& arguments = draft.arguments;
  if (draft.action == CommandAction::kReleaseLots) {
    if (draft.target.isEmpty()) draft.target = state.plant.fab.products.value(0).name;
    arguments.try_emplace("count", "1");
    arguments.try_emplace("priority", "normal");
  }
  if (draft.action == CommandAction::kExpediteLot && !arguments.contains("due_in_ms") &&
      !arguments.contains("due")) {
    arguments.try_emplace("priority", "hot");
  }
  if (draft.action == CommandAction::kShelveAlarm) arguments.try_emplace("minutes", "60");
  const Lot* const lot = findLot(state, draft.target);
  if (draft.action == CommandAction::kSendLotBack && lot != nullptr && lot->step > 1) {
    arguments.try_emplace("step", std::to_string(lot->step - 1));
  }
}

QString defaultReason(CommandAction action) {
  // Stopping a lot or a station is urgent and reversible, so it does not wait for a reason.
  const bool hasDefault = action == CommandAction::kHoldLot ||
                          action == CommandAction::kSetStationDown ||
                          action == CommandAction::kSetStationStandby;
  return hasDefault ? QStringLiteral("from the console") : QString();
}

bool needsReason(CommandAction action) {
  if (action == CommandAction::kTakeHostOut) return true;
  const catalog::Field* const field = commandOf(action).field("reason");
  return field != nullptr && field->presence == Presence::kRequired &&
         defaultReason(action).isEmpty();
}

bool hasChoices(const catalog::Command& form, const catalog::Field& field) {
  return field.type == FieldType::kChoice || field.type == FieldType::kStep ||
         objectKindOf(form, field) != Target::kNone || isHoldNumber(form, field);
}

std::optional<ObjectListQuery> objectQueryFor(const catalog::Command& form,
                                              const catalog::Field& field,
                                              const CommandDraft& draft) {
  using enum Target;
  const Target kind = objectKindOf(form, field);
  for (const Target one : {kTransfer, kRecipe, kPmPlan, kReticle, kResist, kBottle, kChart}) {
    if (kind == one)
      return ObjectListQuery{kind, form.target == kStation ? draft.target : QString()};
  }
  return std::nullopt;
}

bool needsLotDetails(const catalog::Command& form) {
  return form.target == Target::kLot &&
         std::ranges::any_of(form.fields, [&form](const catalog::Field& field) {
           return field.type == FieldType::kSlots || isHoldNumber(form, field);
         });
}

QList<Choice> choicesFor(const catalog::Command& form, const catalog::Field& field,
                         const PlantState& state, const CommandDraft& draft, const FormData& data) {
  QList<Choice> choices;
  if (field.type == FieldType::kSlots) {
    for (const auto& [slot, wafer] : data.lot.wafer_slots) {
      choices += {QString::number(slot), toQString(wafer)};
    }
    return choices;
  }
  choices = valuesFor(form, field, state, draft, data);
  // A name is omitted by leaving its text box empty.
  const bool canOmit = field.presence == Presence::kOptional || field.presence == Presence::kAnyOf;
  if (canOmit && field.type != FieldType::kName) choices.prepend({{}, omissionText(state, draft)});
  return choices;
}

Result<std::string> parseInput(const catalog::Field& field, const QString& input, qint64 nowMs,
                               Zone zone) {
  QString value = input;
  if (field.type == FieldType::kDuration) {
    const auto ms = catalog::parse_duration_ms(input.trimmed().toStdString());
    if (!ms || std::abs(*ms) > kMaxInputHours * catalog::kMsPerHour) {
      return invalidInput(tr("enter a number of hours, such as 1.5, or a duration such as 2d"));
    }
    value = QString::number(*ms);
  } else if (field.type == FieldType::kEventTime && input != u"now") {
    const std::optional<qint64> ns = momentFrom(input, nowMs * kNsPerMs, zone);
    if (!ns || !input.contains(u':')) {
      return invalidInput(tr("enter a time, such as 13:42 or 2026-11-23 13:42"));
    }
    value = toQString(catalog::format_utc(WallTime{*ns}));
  } else if (field.type == FieldType::kList) {
    static const QRegularExpression kLineBreak(QStringLiteral("\\s*\\n\\s*"));
    value = input.split(kLineBreak, Qt::SkipEmptyParts).join(QLatin1Char('\n'));
  } else if (field.type == FieldType::kTime) {
    const BareDate bareDate = field.name == "to_ns" ? BareDate::kEndOfDay : BareDate::kStartOfDay;
    const std::optional<qint64> ns = momentFrom(input, nowMs * kNsPerMs, zone, bareDate);
    if (!ns) return invalidInput(tr("enter a time, such as 13:42 or 2026-11-23 13:42"));
    value = QString::number(*ns);
  } else if (field.type == FieldType::kDate) {
    const Result<qint64> ns = parseDate(input, nowMs * kNsPerMs, zone, BareDate::kLastSecond);
    if (!ns) return std::unexpected(ns.error());
    value = toQString(catalog::format_utc(WallTime{*ns}));
  } else if (field.type == FieldType::kSlots) {
    static const QRegularExpression kSeparator(QStringLiteral("[ ,]+"));
    value = input.split(kSeparator, Qt::SkipEmptyParts).join(QLatin1Char(','));
  }
  std::string argument = value.toStdString();
  const Result<void> valid = catalog::check_value(field, argument);
  if (!valid) return std::unexpected(valid.error());
  return argument;
}

QString formatInput(const catalog::Field& field, const std::string& value, Zone zone) {
  QString text = toQString(value);
  if (text.isEmpty()) return text;
  if (field.type == FieldType::kDuration) {
    return QString::number(text.toDouble() / double(catalog::kMsPerHour));
  }
  if (field.type != FieldType::kTime) return text;
  return dateTimeText(text.toLongLong() / kNsPerMs, zone).section(QLatin1Char(' '), 0, 1);
}

}  // namespace cohort::console
