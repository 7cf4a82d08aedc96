#include "stations/simulated/fleet.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/assert.h"

namespace cohort::stations {

Fleet::Fleet(const StationModel& controller)
    : vehicles_(controller.family.vehicles, Machine(controller)), indexed_jobs_(vehicles_.size()) {
  COHORT_ASSERT(!vehicles_.empty(), "a controller must have at least one vehicle");
}

StartReply Fleet::start(const Job& job, PlantTime now) {
  if (const auto known = find_vehicle(job.key)) return vehicles_[*known].start(job, now);
  if (is_paused_) {
    return {StartOutcome::kRefusedBusy, "the controller is paused", query(job.key)};
  }
  const Layout& layout = vehicles_.front().station().layout;
  const bool is_known = layout.has(job.from);
  Machine* nearest = nullptr;
  PlantTime least = 0;
  for (Machine& vehicle : vehicles_) {
    if (vehicle.running() != nullptr || vehicle.outage()) continue;
    const PlantTime away = is_known ? layout.travel_time(vehicle.position(), job.from) : 0;
    if (nearest != nullptr && away >= least) continue;
    nearest = &vehicle;
    least = away;
  }
  if (nearest != nullptr) return nearest->start(job, now);
  return {StartOutcome::kRefusedBusy, fmt::format("all {} vehicles are busy", vehicles_.size()),
          query(job.key)};
}

JobStatus Fleet::query(const std::string& key) const {
  const Machine* const vehicle = vehicle_of(key);
  return (vehicle == nullptr ? vehicles_.front() : *vehicle).query(key);
}

const Machine* Fleet::vehicle_of(const std::string& key) const {
  const auto found = find_vehicle(key);
  return found ? &vehicles_[*found] : nullptr;
}

std::optional<std::size_t> Fleet::find_vehicle(const std::string& key) const {
  update_index();
  const auto found = vehicle_by_key_.find(key);
  if (found == vehicle_by_key_.end() || vehicles_[found->second].record(key) == nullptr) {
    return std::nullopt;
  }
  return found->second;
}

void Fleet::update_index() const {
  std::size_t remembered = 0;
  for (std::size_t number = 0; number < vehicles_.size(); ++number) {
    const std::span<const JobRecord> records = vehicles_[number].records();
    const std::uint64_t started = vehicles_[number].jobs_started();
    const std::uint64_t added = started - std::exchange(indexed_jobs_[number], started);
    for (const JobRecord& record : records.last(std::min<std::size_t>(added, records.size()))) {
      vehicle_by_key_[record.job.key] = number;
    }
    remembered += records.size();
  }
  if (vehicle_by_key_.size() <= remembered) return;
  std::erase_if(vehicle_by_key_, [this](const auto& entry) {
    return vehicles_[entry.second].record(entry.first) == nullptr;
  });
}

bool Fleet::withdraw(const std::string& key, PlantTime now) {
  return std::ranges::any_of(vehicles_,
                             [&](Machine& vehicle) { return vehicle.withdraw(key, now); });
}

std::size_t Fleet::active() const {
  return static_cast<std::size_t>(std::ranges::count_if(
      vehicles_, [](const Machine& vehicle) { return vehicle.running() != nullptr; }));
}

std::vector<EquipmentEvent> Fleet::advance(PlantTime now) {
  std::vector<EquipmentEvent> events;
  for (Machine& vehicle : vehicles_) {
    for (EquipmentEvent& event : vehicle.advance(now)) events.push_back(std::move(event));
  }
  std::ranges::sort(events, {}, [](const EquipmentEvent& event) {
    return std::pair(event.status.completed_ms, event.job.key);
  });
  return events;
}

std::optional<PlantTime> Fleet::next_event() const {
  std::optional<PlantTime> next;
  for (const Machine& vehicle : vehicles_) {
    const auto event = vehicle.next_event();
    if (event) next = std::min(*event, next.value_or(*event));
  }
  return next;
}

}  // namespace cohort::stations
