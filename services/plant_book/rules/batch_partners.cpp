#include "services/plant_book/rules/batch_partners.h"

#include <algorithm>

#include "services/plant_book/queues/steps_ahead.h"
#include "services/plant_book/rules/eligibility.h"

namespace cohort::services::dispatch {
namespace {

/// Any condition that is added here for lots at earlier steps must also be reflected in
/// Stream::has_partner_before(), or the tool is not checked again when the last partner drops out.
bool will_join(const stations::Route& route, const Stream::Member& member, const OpenBatch& batch) {
  const Lot& lot = *member.lot;
  if (lot.step == batch.step) {
    const bool goes_elsewhere = !lot.ports.ahead.empty() && lot.ports.ahead != batch.tool.name;
    if (!member.is_en_route || goes_elsewhere) return false;
  }
  const std::string* const required = dedicated_tool(lot, batch.step);
  const auto stops_lot = [&batch](const Hold& hold) { return hold.at_step <= batch.step; };
  return lot.flow.wait_until_ms <= batch.until_ms && will_run(route, lot, batch.step) &&
         (required == nullptr || *required == batch.tool.name) &&
         std::ranges::none_of(lot.holds, stops_lot);
}

}  // namespace

std::size_t count_partners(const Stream& stream, const OpenBatch& batch, std::size_t max_count) {
  const std::size_t first =
      stream.has_long_waits ? first_step_after_wait(*stream.route, batch.step, batch.max_wait_ms)
                            : 0;
  std::size_t count = 0;
  for (std::size_t step = batch.step + std::size_t{1}; step-- > first;) {
    for (const Stream::Member& member : stream.at[step]) {
      if (will_join(*stream.route, member, batch) && ++count == max_count) return count;
    }
  }
  return count;
}

bool expects_planned_lots(const Book& book, const stations::Route& route, const OpenBatch& batch) {
  return !book.plan.empty() && book.plan.front().at_ms <= batch.until_ms &&
         !is_optional_step(route, batch.step) &&
         first_step_after_wait(route, batch.step, batch.max_wait_ms) == 0;
}

}  // namespace cohort::services::dispatch
