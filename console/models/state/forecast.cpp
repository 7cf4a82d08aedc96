#include "console/models/state/forecast.h"

#include <algorithm>

#include "console/models/common/translate.h"

namespace cohort::console {

const LotEta* findEta(const Forecast& outlook, const QString& lot) {
  const auto found =
      std::lower_bound(outlook.lots.cbegin(), outlook.lots.cend(), lot,
                       [](const LotEta& one, const QString& name) { return one.lot < name; });
  const bool known = found != outlook.lots.cend() && found->lot == lot && found->meanMs != 0;
  return known ? &*found : nullptr;
}

QString omissionsSuffix(const QStringList& omissions) {
  if (omissions.isEmpty()) return {};
  return tr("\nNot simulated: %1.").arg(omissions.join(QStringLiteral("; ")));
}

PlannedJobIndex::PlannedJobIndex(const Forecast& outlook) {
  jobs_.reserve(outlook.jobs.size());
  for (auto job = outlook.jobs.crbegin(); job != outlook.jobs.crend(); ++job) {
    for (const QString& lot : job->lots) jobs_.insert({lot, job->step}, &*job);
  }
}

}  // namespace cohort::console
