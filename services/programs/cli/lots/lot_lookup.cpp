#include "services/programs/cli/lots/lot_lookup.h"

#include <fmt/format.h>

#include "services/clients/scheduling/trace/api.h"
#include "services/programs/cli/wip/wip_sheet.h"

namespace cohort::cli {

task::Task<Result<std::string>> look_up_lot(Context context, std::string name, Error unknown_lot) {
  using services::scheduling::LotLocation;
  const LotLocation::Question question{hyphenate_id(name)};
  const auto found = co_await services::scheduling::ask<LotLocation>(context.process(), question);
  if (!found) {
    const bool is_too_old = found.error().cause == services::catalog::cause::kUpgradeRequired;
    co_return std::unexpected(is_too_old ? unknown_lot : found.error());
  }
  if (!context.json && found->kind != "lot") {
    context.line(harmless(fmt::format("{} {}: {}lot {}{}", found->kind, name,
                                      found->scrapped ? "scrapped from " : "", found->lot,
                                      found->slot > 0 ? ", slot " + cell(found->slot) : "")));
  }
  co_return found->lot;
}

}  // namespace cohort::cli
