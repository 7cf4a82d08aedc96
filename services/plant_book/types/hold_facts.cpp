#include "services/plant_book/types/hold_facts.h"

#include <cstddef>
#include <utility>

#include "services/catalog/released_texts.h"

namespace cohort::services::dispatch {

HoldCause hold_cause(const Hold& hold) {
  return hold.cause ? *hold.cause : catalog::released_hold_cause(hold.reason);
}

catalog::Recommendation recommend_for(const Lot& lot, const Hold& hold) {
  if (is_over(lot.state) && !lot.facts.awaits_shipment) return {};
  const bool is_question = lot.question.order != 0 && lot.question.hold == hold.number;
  if (is_question || (!lot.unresolved.wafers.empty() && lot.unresolved.hold == hold.number)) {
    return {"lots resolve", {{"lot", lot.id}}};
  }
  return catalog::recommend_for_hold(hold_cause(hold).kind, lot.id, hold.number);
}

std::vector<HoldInEffect> holds_in_effect(const Lot& lot) {
  std::vector<HoldInEffect> holds;
  std::ptrdiff_t automatic = 0;
  for (const Hold& hold : lot.holds) {
    if (hold.at_step > lot.step) continue;
    HoldCause cause = hold_cause(hold);
    const auto place = is_placed_by_user(cause.kind) ? holds.end() : holds.begin() + automatic++;
    holds.insert(place, {&hold, std::move(cause)});
  }
  return holds;
}

}  // namespace cohort::services::dispatch
