#include "services/plant_book/state/station_table.h"

#include <algorithm>
#include <utility>

namespace cohort::services::dispatch {

std::uint8_t LoadPorts::next_free() const {
  for (std::uint8_t port = 1; port != 0 && port <= count; ++port) {
    if (!taken.contains(port)) return port;
  }
  return 0;
}

std::size_t LoadPorts::free() const {
  const auto is_there = [this](const auto& port) { return port.first <= count; };
  return count - static_cast<std::size_t>(std::ranges::count_if(taken, is_there));
}

void StationTable::assign(Entries entries) {
  *this = StationTable();
  entries_ = std::move(entries);
  for (std::size_t index = 0; index < entries_.size(); ++index) {
    by_name_[entries_[index].name].push_back(index);
    by_family_[entries_[index].family].push_back(index);
  }
}

std::span<const std::size_t> StationTable::named(std::string_view name) const {
  const auto found = by_name_.find(name);
  if (found == by_name_.end()) return {};
  return found->second;
}

std::span<const std::size_t> StationTable::of_family(std::size_t family) const {
  const auto found = by_family_.find(family);
  if (found == by_family_.end()) return {};
  return found->second;
}

BookStation& StationTable::edit(std::size_t index) {
  const bool is_repeated = !changes_.indices.empty() && changes_.indices.back() == index;
  if (!changes_.all && !is_repeated) changes_.indices.push_back(index);
  return entries_[index];
}

std::span<BookStation> StationTable::edit_all() {
  changes_ = Changes();
  return entries_;
}

StationTable::Changes StationTable::take_changes() {
  return std::exchange(changes_, Changes{.all = false, .indices = {}});
}

}  // namespace cohort::services::dispatch
