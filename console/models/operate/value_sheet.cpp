#include "console/models/operate/value_sheet.h"

#include <QRegularExpression>
#include <algorithm>
#include <cmath>

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

/// The limits that the scheduling service sets for typed values.
constexpr int kMaxTypedSites = 100;
constexpr double kMaxTypedMagnitude = 1e100;

QString withDecimalPoint(const QString& text) {
  return text.trimmed().replace(u',', u'.');
}

}  // namespace

bool isPassFail(const scheduling::PlannedValueRow& planned) {
  return planned.unit == "pass/fail";
}

std::optional<double> parseTypedNumber(const QString& text) {
  static const QRegularExpression kNumber(
      QStringLiteral("^[+-]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)?$"));
  const QString plain = withDecimalPoint(text);
  bool isNumber = false;
  const double value = plain.toDouble(&isNumber);
  if (!isNumber || !plain.contains(kNumber) || std::abs(value) > kMaxTypedMagnitude) {
    return std::nullopt;
  }
  return value;
}

void ValueSheet::setPlan(const std::vector<scheduling::PlannedValueRow>& plan,
                         const WaferSlots& wafers) {
  plan_ = plan;
  wafers_ = wafers;
}

const scheduling::PlannedValueRow* ValueSheet::findPlanned(const QString& quantity) const {
  const auto planned =
      std::ranges::find(plan_, quantity.toStdString(), &scheduling::PlannedValueRow::name);
  return planned == plan_.end() ? nullptr : &*planned;
}

WaferSlots ValueSheet::measuredWafers(const scheduling::PlannedValueRow& planned) const {
  WaferSlots wafers = wafers_;
  if (!isSampled(planned)) return wafers;
  const QList<int> chosen = chosenSlots_.value(toQString(planned.name));
  std::erase_if(wafers, [&chosen](const auto& wafer) { return !chosen.contains(int(wafer.slot)); });
  return wafers;
}

void ValueSheet::toggleWafer(const QString& quantity, int slot) {
  QList<int>& chosen = chosenSlots_[quantity];
  if (!chosen.removeOne(slot)) chosen.append(slot);
}

int ValueSheet::lastFilledSite(const QString& quantity, int slot) const {
  int last = 0;
  const auto end = texts_.lowerBound({quantity, slot + 1, 0});
  for (auto entry = texts_.lowerBound({quantity, slot, 0}); entry != end; ++entry) {
    if (!entry.value().trimmed().isEmpty()) last = entry.key().site;
  }
  return last;
}

int ValueSheet::siteCount(const scheduling::PlannedValueRow& planned, int slot) const {
  if (planned.sites > 0) return int(planned.sites);
  if (isPassFail(planned)) return 1;
  const int lines = lastFilledSite(toQString(planned.name), slot) / kSitesPerLine + 1;
  return std::min(lines * kSitesPerLine, kMaxTypedSites);
}

QList<ValueCell> ValueSheet::requiredCells(const scheduling::PlannedValueRow& planned,
                                           int slot) const {
  const int count = planned.sites > 0 ? int(planned.sites)
                                      : std::max(lastFilledSite(toQString(planned.name), slot), 1);
  QList<ValueCell> cells;
  for (int site = 1; site <= count; ++site) cells.append({toQString(planned.name), slot, site});
  return cells;
}

void ValueSheet::setVerdict(const ValueCell& cell, bool passes) {
  setText(cell, passes ? QStringLiteral("pass") : QStringLiteral("fail"));
}

void ValueSheet::passRemaining(const QString& quantity) {
  const auto* const planned = findPlanned(quantity);
  if (planned == nullptr) return;
  for (const auto& wafer : measuredWafers(*planned)) {
    for (const ValueCell& cell : requiredCells(*planned, int(wafer.slot))) {
      if (text(cell).isEmpty()) setVerdict(cell, true);
    }
  }
}

ValueStatus ValueSheet::status(const ValueCell& cell) const {
  const auto* const planned = findPlanned(cell.quantity);
  const QString typed = text(cell).trimmed();
  if (typed.isEmpty() || planned == nullptr) return ValueStatus::kEmpty;
  if (isPassFail(*planned)) {
    return typed == u"pass" ? ValueStatus::kWithinLimits : ValueStatus::kFailed;
  }
  const std::optional<double> value = parseTypedNumber(typed);
  if (!value) return ValueStatus::kInvalid;
  if (*value < planned->low.value_or(*value)) return ValueStatus::kTooLow;
  if (*value > planned->high.value_or(*value)) return ValueStatus::kTooHigh;
  return ValueStatus::kWithinLimits;
}

int ValueSheet::countViolations() const {
  int count = 0;
  for (const scheduling::PlannedValueRow& planned : plan_) {
    for (const auto& wafer : measuredWafers(planned)) {
      for (const ValueCell& cell : requiredCells(planned, int(wafer.slot))) {
        if (status(cell) > ValueStatus::kWithinLimits) ++count;
      }
    }
  }
  return count;
}

void ValueSheet::restore(const std::vector<scheduling::LotStep::Value>& values) {
  constexpr int kDigits = 15;
  for (const scheduling::LotStep::Value& value : values) {
    const auto* const planned = findPlanned(toQString(value.name));
    if (planned == nullptr) continue;  // A connected tool reported this quantity.
    const ValueCell cell{toQString(value.name), int(value.slot), int(value.site)};
    if (!chosenSlots_.value(cell.quantity).contains(cell.slot))
      toggleWafer(cell.quantity, cell.slot);
    if (isPassFail(*planned)) {
      setVerdict(cell, value.value != 0);
    } else {
      setText(cell, QString::number(value.value, 'g', kDigits));
    }
  }
}

QList<ValueCell> ValueSheet::incompleteCells() const {
  QList<ValueCell> cells;
  for (const scheduling::PlannedValueRow& planned : plan_) {
    for (const auto& wafer : measuredWafers(planned))
      cells += requiredCells(planned, int(wafer.slot));
  }
  cells.removeIf([this](const ValueCell& cell) { return status(cell) > ValueStatus::kInvalid; });
  return cells;
}

QString ValueSheet::placeText(const ValueCell& cell) const {
  const auto* const planned = findPlanned(cell.quantity);
  const QString place = tr("%1 for slot %2").arg(cell.quantity, QString::number(cell.slot));
  const bool hasSites = planned != nullptr && siteCount(*planned, cell.slot) > 1;
  return hasSites ? place + tr(", site %1").arg(cell.site) : place;
}

QString ValueSheet::missing(const std::optional<ValueCell>& cursor) const {
  const QList<ValueCell> cells = incompleteCells();
  if (cursor && !cells.isEmpty()) return tr("Type %1, then press Enter.").arg(placeText(*cursor));
  for (const scheduling::PlannedValueRow& planned : plan_) {
    const qint64 chosen = std::ssize(measuredWafers(planned));
    if (chosen < planned.wafers) {
      return planned.wafers - chosen == 1
                 ? (chosen == 0 ? tr("Tap the slot of the wafer on which you measured %1.")
                                : tr("Tap one more slot on which you measured %1."))
                       .arg(toQString(planned.name))
                 : tr("Tap the slots of the %1 wafers on which you measured %2.")
                       .arg(QString::number(planned.wafers), toQString(planned.name));
    }
    if (cells.isEmpty() || cells.first().quantity != toQString(planned.name)) continue;
    const ValueCell& cell = cells.first();
    if (isPassFail(planned)) return tr("Tap Pass or Fail: %1.").arg(placeText(cell));
    return status(cell) == ValueStatus::kEmpty
               ? tr("Tap the cell of %1, and type its value.").arg(placeText(cell))
               : tr("Correct %1: \"%2\" is not a number.").arg(placeText(cell), text(cell));
  }
  return {};
}

QStringList ValueSheet::items() const {
  QStringList items;
  for (const scheduling::PlannedValueRow& planned : plan_) {
    for (const auto& wafer : measuredWafers(planned)) {
      QStringList values;
      for (const ValueCell& cell : requiredCells(planned, int(wafer.slot))) {
        values += withDecimalPoint(text(cell));
      }
      items +=
          QStringLiteral("%1@%2=%3")
              .arg(toQString(planned.name), QString::number(int(wafer.slot)), values.join(u','));
    }
  }
  return items;
}

}  // namespace cohort::console
