#include "console/models/shell/missed_text.h"
#include "console/models/common/time_text.h"
#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

constexpr qint64 kReadMs = 24LL * 3'600'000;

QString countText(int count, const char* one, const char* more) {
  return count == 1 ? tr(one) : tr(more).arg(count);
}

QStringList missedParts(const PlantState& state) {
  const MissedEvents& missed = state.missed;
  QStringList parts;
  for (const int site : missed.sites) {
    const SiteState* const now = findSite(state, site);
    const bool hasReturned = now != nullptr && now->inView && now->sinceMs > missed.toMs;
    const bool isGone = missed.absent.contains(site) && !hasReturned;
    parts += (isGone ? tr("%1 failed and is still down") : tr("%1 failed and recovered"))
                 .arg(siteName(state, site));
  }
  const auto add = [&parts](int count, const char* one, const char* more) {
    if (count > 0) parts += countText(count, one, more);
  };
  add(missed.members, "1 member failure", "%1 member failures");
  add(missed.finished, "1 lot completed", "%1 lots completed");
  add(missed.commands, "1 command", "%1 commands");
  if (missed.sites.isEmpty() && missed.members == 0) parts.prepend(tr("no host failures"));
  return parts;
}

}  // namespace

QString missedText(const PlantState& state, Zone zone) {
  const MissedEvents& missed = state.missed;
  if (missed.toMs == 0) return {};
  const QString from = axisTimeText(missed.fromMs, zone, true);
  const QString to = axisTimeText(missed.toMs, zone, true);
  const QString begin = missed.away ? tr("While you were away (%1 to %2)").arg(from, to)
                        : missed.toMs - missed.fromMs >= kReadMs - 60'000
                            ? tr("In the 24 hours before %1").arg(to)
                            : tr("From %1 (earliest recorded data) to %2").arg(from, to);
  const QString text = tr("%1: %2").arg(begin, missedParts(state).join(QStringLiteral(", ")));
  return missed.away || state.recorded ? text : tr("%1. Handover: see Shift").arg(text);
}

}  // namespace cohort::console
