#include "services/plant_book/queues/admission_gate.h"

namespace cohort::services::dispatch {

AdmissionGate::AdmissionGate(const Book& book)
    : plant_(simulation::live_fab_of(book.model)),
      gate_(plant_.fab),
      is_up_(book.stations.size(), true) {
  for (std::size_t index = 0; index < book.stations.size(); ++index) update_station(book, index);
}

/// The fab model has a transfer step before each route step.
std::uint32_t AdmissionGate::first_step(std::size_t product, std::uint16_t step) const {
  return plant_.fab.routes[product].first + 2 * (step - 1U);
}

AdmissionGate::Position AdmissionGate::position_of(std::size_t product, std::uint16_t step,
                                                   LotState state) const {
  const std::uint32_t move = first_step(product, step);
  switch (state) {
    case LotState::kAwaitingMove:
      return {move, true};
    case LotState::kMoving:
      return {move + 1, false};
    case LotState::kWaiting:
      return {move + 1, true};
    case LotState::kReserved:
    case LotState::kProcessing:
      return {move + 2, false};
    default:
      return {};
  }
}

bool AdmissionGate::add(const Position& position) {
  if (position.next >= plant_.fab.steps.size()) return false;
  gate_.add(position.next, position.waits);
  return gate_.is_inside(position.next);
}

bool AdmissionGate::remove(const Position& position) {
  if (position.next >= plant_.fab.steps.size()) return false;
  gate_.remove(position.next, position.waits);
  return gate_.is_inside(position.next);
}

bool AdmissionGate::update_station(const Book& book, std::size_t index) {
  const BookStation& station = book.stations[index];
  const bool is_up = station.is_up();
  const std::uint16_t group = plant_.groups[station.family];
  if (is_up_[index] == is_up || group == simulation::kNoGroup) return false;
  is_up_[index] = is_up;
  gate_.set_tool_up(group, is_up);
  return true;
}

bool AdmissionGate::is_open(std::size_t product, std::uint16_t step) const {
  const std::uint32_t entrance = first_step(product, step) + 1;
  return !gate_.is_entrance(entrance) || gate_.is_open(entrance);
}

}  // namespace cohort::services::dispatch
