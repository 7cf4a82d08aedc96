#include "services/dispatch/types/hold_facts.h"

#include "services/catalog/released_texts.h"

namespace cohort::services::dispatch {

HoldCause hold_cause(const Hold& hold) {
  return hold.cause ? *hold.cause : catalog::released_hold_cause(hold.reason);
}

catalog::Recommendation recommend_for(const Lot& lot, const Hold& hold) {
  if (is_over(lot.state)) return {};
  if (lot.question.order != 0 && lot.question.hold == hold.number) {
    return {"lots resolve", {{"lot", lot.id}}};
  }
  return catalog::recommend_for_hold(hold_cause(hold).kind, lot.id, hold.number);
}

std::vector<const Hold*> holds_in_effect(const Lot& lot) {
  std::vector<const Hold*> holds;
  for (const bool is_users : {false, true}) {
    for (const Hold& hold : lot.holds) {
      if (hold.at_step > lot.step) continue;
      if ((hold_cause(hold).kind == HoldKind::kUser) == is_users) holds.push_back(&hold);
    }
  }
  return holds;
}

}  // namespace cohort::services::dispatch
