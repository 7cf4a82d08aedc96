#include "services/plant_book/queues/stream.h"

#include <algorithm>

#include "services/plant_book/queues/steps_ahead.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

bool is_batch_step(const Book& book, const stations::Route& route, std::uint16_t step) {
  return book.model.families[book.model.recipe_at(route, step).family].lots_most > 1;
}

bool may_miss_batch(const Book& book, const stations::Route& route, const Lot& lot) {
  const auto is_for_batch = [&](const auto& dedication) {
    return dedication.first >= lot.step && dedication.first <= route.steps.size() &&
           is_batch_step(book, route, dedication.first);
  };
  return lot.flow.wait_until_ms != 0 || !lot.holds.empty() ||
         std::ranges::any_of(lot.flow.dedications, is_for_batch);
}

}  // namespace

Stream::Stream(const Book& book, const stations::Product& of_product,
               const stations::Route& on_route)
    : product(&of_product),
      route(&on_route),
      at(std::size_t{2} + on_route.steps.size()),
      begun(at.size()),
      work_left(at.size()),
      has_long_waits(first_step_after_wait(on_route, stations::step_out(on_route),
                                           limits::kMaxHotLotWait) != 0) {
  for (auto step = static_cast<std::uint16_t>(route->steps.size()); step > 0; --step) {
    work_left[step] = work_left[step + 1U] + book.model.work_at(*route, step);
    if (!is_batch_step(book, *route, step) || !is_optional_step(*route, step)) continue;
    optional_batches.emplace_back(step, book.model.recipe_at(*route, step).family);
  }
}

void Stream::add(const Book& book, const Lot& lot, LotState state) {
  const Member member{.lot = &lot,
                      .serial = lot.serial,
                      .is_en_route = state == LotState::kAwaitingMove || state == LotState::kMoving,
                      .has_begun = state == LotState::kReserved || state == LotState::kProcessing,
                      .is_restricted = may_miss_batch(book, *route, lot)};
  at[lot.step].push_back(member);
  ++lots;
  if (member.has_begun) ++begun[lot.step];
}

void Stream::remove(const Lot* lot, std::uint64_t serial, std::uint16_t step) {
  std::vector<Member>& members = at[step];
  Member& member = *std::ranges::find_if(
      members, [&](const Member& each) { return each.lot == lot && each.serial == serial; });
  --lots;
  if (member.has_begun) --begun[step];
  member = members.back();
  members.pop_back();
}

bool Stream::has_partner_before(std::uint16_t step) const {
  const std::size_t first =
      has_long_waits ? first_step_after_wait(*route, step, limits::kMaxHotLotWait) : 0;
  for (std::size_t earlier = step; earlier-- > first;) {
    if (!std::ranges::all_of(at[earlier], &Member::is_restricted)) return true;
  }
  return false;
}

}  // namespace cohort::services::dispatch
