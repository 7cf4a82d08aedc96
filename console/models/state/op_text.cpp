#include "console/models/state/op_text.h"

#include "console/models/common/translate.h"

namespace cohort::console {

QString opText(std::int64_t step, const RouteStep* planned) {
  const bool hasLabel = planned != nullptr && !planned->operation.isEmpty();
  return hasLabel ? tr("op %1").arg(planned->operation) : tr("S%1").arg(step);
}

QString opText(const FabInfo& fab, std::int64_t step) {
  if (step < 1 || !fab.earlierRoutes.isEmpty()) return opText(step, nullptr);
  const RouteStep* agreed = nullptr;
  for (const FabRoute& route : fab.routes) {
    if (step > route.steps.size()) continue;
    const RouteStep& own = route.steps.at(step - 1);
    if (agreed != nullptr && agreed->operation != own.operation) return opText(step, nullptr);
    agreed = &own;
  }
  return opText(step, agreed);
}

QString opTitle(std::int64_t step, const RouteStep* planned) {
  const QString op = opText(step, planned);
  return planned == nullptr || planned->recipe.isEmpty() ? op : op + u' ' + planned->recipe;
}

}  // namespace cohort::console
