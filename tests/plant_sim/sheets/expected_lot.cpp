#include "tests/plant_sim/sheets/expected_lot.h"

#include <algorithm>
#include <span>

namespace cohort::plant_sim::sheets {
namespace {

int id_of(const std::vector<Operation>& versions) {
  return versions.front().id;
}

}  // namespace

void ExpectedLot::start(const Flow& rows) {
  ahead.clear();
  for (const Operation& row : rows) ahead.push_back({row});
}

void ExpectedLot::follow_edit(const Flows& flows, Announcement announced, bool has_edition) {
  for (std::vector<Operation>& versions : ahead) {
    std::vector<Operation> permitted;
    if (announced.keeps_content) permitted = versions;
    for (const Operation& old : versions) {
      Operation row = flows.find(old.id);
      // A limit belongs to two rows, so it is not edited once the sheet has separated them.
      if (row.previous != old.previous) {
        row.previous = old.previous;
        row.max_wait_hours = old.max_wait_hours;
      }
      if (!is_patterned || !has_edition) permitted.push_back(row);
      row.mask = old.mask;
      if (is_patterned || announced.keeps_masks) permitted.push_back(row);
    }
    versions.clear();
    for (Operation& row : permitted) {
      if (!contains(versions, row)) versions.push_back(std::move(row));
    }
  }
}

Flow ExpectedLot::rest_of(const Flow& rows) const {
  auto first = rows.begin();
  for (auto row = rows.begin(); row != rows.end(); ++row) {
    if (done.contains(row->id)) first = row + 1;
    if (running && row->id == running->row.id) first = std::max(first, row);
  }
  return {first, rows.end()};
}

bool ExpectedLot::is_in_sequence(const Flow& rows) const {
  return std::ranges::equal(ahead, rest_of(rows), {}, id_of, &Operation::id);
}

bool ExpectedLot::move_to(const Flow& rows) {
  const Flow rest = rest_of(rows);
  const bool is_complete = std::ranges::all_of(ahead, [&rest](const auto& versions) {
    return std::ranges::count(rest, id_of(versions), &Operation::id) > 0;
  });
  for (const Operation& row : std::span(rows).first(rows.size() - rest.size())) done.insert(row.id);
  start(rest);
  return is_complete;
}

bool ExpectedLot::is_late_at(stations::PlantTime at_ms) const {
  return std::ranges::all_of(ahead.front(), [&](const Operation& row) {
    return row.max_wait_hours != 0 && row.previous == last_done &&
           at_ms > last_end_ms + (row.max_wait_hours * stations::kPlantHour);
  });
}

void ExpectedLot::complete_step(stations::PlantTime end_ms) {
  last_done = id_of(ahead.front());
  done.insert(last_done);
  ahead.pop_front();
  last_end_ms = end_ms;
  has_queue_waiver = false;
  running.reset();
}

}  // namespace cohort::plant_sim::sheets
