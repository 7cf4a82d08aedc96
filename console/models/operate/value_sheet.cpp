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

void ValueSheet::setPlan(const QList<PlannedValue>& plan, const WaferSlots& wafers) {
  plan_ = plan;
  wafers_ = wafers;
}

WaferSlots ValueSheet::measuredWafers(const PlannedValue& planned) const {
  WaferSlots wafers = wafers_;
  if (!isSampled(planned)) return wafers;
  const QList<int> chosen = chosenSlots_.value(planned.name);
  wafers.removeIf([&chosen](const auto& wafer) { return !chosen.contains(wafer.first); });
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

int ValueSheet::siteCount(const PlannedValue& planned, int slot) const {
  if (planned.sites > 0) return planned.sites;
  if (planned.isPassFail) return 1;
  const int lines = lastFilledSite(planned.name, slot) / kSitesPerLine + 1;
  return std::min(lines * kSitesPerLine, kMaxTypedSites);
}

QList<ValueCell> ValueSheet::requiredCells(const PlannedValue& planned, int slot) const {
  const int count =
      planned.sites > 0 ? planned.sites : std::max(lastFilledSite(planned.name, slot), 1);
  QList<ValueCell> cells;
  for (int site = 1; site <= count; ++site) cells.append({planned.name, slot, site});
  return cells;
}

void ValueSheet::setVerdict(const ValueCell& cell, bool passes) {
  setText(cell, passes ? QStringLiteral("pass") : QStringLiteral("fail"));
}

void ValueSheet::passRemaining(const QString& quantity) {
  const auto planned = std::ranges::find(std::as_const(plan_), quantity, &PlannedValue::name);
  if (planned == plan_.cend()) return;
  for (const auto& wafer : measuredWafers(*planned)) {
    for (const ValueCell& cell : requiredCells(*planned, wafer.first)) {
      if (text(cell).isEmpty()) setVerdict(cell, true);
    }
  }
}

ValueStatus ValueSheet::status(const ValueCell& cell) const {
  const auto planned = std::ranges::find(plan_, cell.quantity, &PlannedValue::name);
  const QString typed = text(cell).trimmed();
  if (typed.isEmpty() || planned == plan_.cend()) return ValueStatus::kEmpty;
  if (planned->isPassFail) {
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
  for (const PlannedValue& planned : plan_) {
    for (const auto& wafer : measuredWafers(planned)) {
      for (const ValueCell& cell : requiredCells(planned, wafer.first)) {
        if (status(cell) > ValueStatus::kWithinLimits) ++count;
      }
    }
  }
  return count;
}

QString ValueSheet::missing() const {
  for (const PlannedValue& planned : plan_) {
    const WaferSlots wafers = measuredWafers(planned);
    if (wafers.size() < planned.wafers) {
      return planned.wafers == 1
                 ? tr("Tap the slot of the wafer on which you measured %1.").arg(planned.name)
                 : tr("Tap the slots of the %1 wafers on which you measured %2.")
                       .arg(QString::number(planned.wafers), planned.name);
    }
    for (const auto& wafer : wafers) {
      for (const ValueCell& cell : requiredCells(planned, wafer.first)) {
        const ValueStatus found = status(cell);
        if (found > ValueStatus::kInvalid) continue;
        QString place = tr("%1 for slot %2").arg(planned.name, QString::number(cell.slot));
        if (siteCount(planned, cell.slot) > 1) place += tr(", site %1").arg(cell.site);
        return found == ValueStatus::kEmpty
                   ? tr("Enter %1.").arg(place)
                   : tr("Correct %1: \"%2\" is not a number.").arg(place, text(cell));
      }
    }
  }
  return {};
}

QStringList ValueSheet::items() const {
  QStringList items;
  for (const PlannedValue& planned : plan_) {
    for (const auto& wafer : measuredWafers(planned)) {
      QStringList values;
      for (const ValueCell& cell : requiredCells(planned, wafer.first)) {
        values += withDecimalPoint(text(cell));
      }
      items += QStringLiteral("%1@%2=%3")
                   .arg(planned.name, QString::number(wafer.first), values.join(u','));
    }
  }
  return items;
}

}  // namespace cohort::console
