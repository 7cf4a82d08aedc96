#include "tests/plant_sim/sheets/flows.h"

#include <fmt/format.h>

#include <array>
#include <span>
#include <tuple>
#include <utility>

#include "platform/base/assert.h"

namespace cohort::plant_sim::sheets {
namespace {

constexpr auto kGroups =
    std::to_array<std::string_view>({"WET", "FURNACE", "ALIGNER", "GAUGE", kConnectedGroup});

bool measures(std::string_view group) {
  return group == "GAUGE" || group == kConnectedGroup;
}

/// Draws from few texts, so that different rows often have the same.
std::string choose_instructions(Random& random, const std::string& group) {
  return fmt::format("Use {} setting {}.", group, random.between(1, 4));
}

std::string number_cell(int number) {
  return number == 0 ? std::string() : std::to_string(number);
}

}  // namespace

stations::PlantTime Operation::planned_ms() const {
  return (group == "FURNACE" ? 120 : 20) * stations::kPlantMinute;
}

std::string Operation::shown_instructions() const {
  return fmt::format("{}\nStep time: {} min", instructions, planned_ms() / stations::kPlantMinute);
}

Flows::Flows(Random random) : flows_(2), names_recipes_(random.chance(0.6)) {
  for (Flow& flow : flows_) {
    for (int rows = random.between(4, 10); rows > 0; --rows) flow.push_back(make_operation(random));
    renumber(flow, 10);
  }
  link_rows();
}

std::string Flows::choose_recipe(Random& random, const std::string& group) const {
  return names_recipes_ ? fmt::format("{}-R{}", group, random.between(1, 2)) : std::string();
}

Operation Flows::make_operation(Random& random) {
  Operation row{.id = ++last_id_, .group = std::string(random.pick(kGroups))};
  row.recipe = choose_recipe(random, row.group);
  row.instructions = choose_instructions(random, row.group);
  if (row.group == "ALIGNER") row.mask = fmt::format("M{}", row.id);
  if (measures(row.group)) row.high_limit = 10 * random.between(8, 12);
  row.sites = random.between(1, 3);
  if (random.chance(0.3)) row.max_wait_hours = random.between(1, 8);
  return row;
}

void Flows::renumber(Flow& flow, int increment) {
  for (int label = 0; Operation & row : flow) row.label = label += increment;
}

void Flows::insert(Random& random, Flow& flow, std::size_t place, Operation row) {
  // If only equal rows follow, the sheet can show no difference from appending the row.
  const auto is_equal = [&row](const Operation& other) {
    return std::tie(row.group, row.recipe, row.instructions, row.mask, row.high_limit) ==
           std::tie(other.group, other.recipe, other.instructions, other.mask, other.high_limit);
  };
  if (std::ranges::all_of(std::span(flow).subspan(place), is_equal)) place = flow.size();
  const int before = place == 0 ? 0 : flow[place - 1].label;
  row.label = place == flow.size() ? before + 10 : (before + flow[place].label) / 2;
  const bool is_taken =
      std::ranges::count(flow, row.label, &Operation::label) > 0 || row.label == 0;
  flow.insert(flow.begin() + static_cast<std::ptrdiff_t>(place), std::move(row));
  if (is_taken || random.chance(0.5)) renumber(flow, 10);
}

void Flows::link_rows() {
  for (Flow& flow : flows_) {
    flow.front().max_wait_hours = 0;
    for (int previous = 0; Operation & row : flow) row.previous = std::exchange(previous, row.id);
  }
}

std::string Flows::edit(Random& random) {
  Flow& flow = random.pick(flows_);
  const std::size_t place = random.index(flow.size());
  Operation& row = flow[place];
  const std::string kind =
      random.pick<const char*>({"insert", "renumber", "swap", "copy", "limit", "wait",
                                "instructions", "mask", "tool", "rename"});
  const std::string description = fmt::format("{} at operation {}", kind, row.id);
  if (kind == "insert") {
    // Draw the position first, because argument evaluation order is unspecified.
    const std::size_t position = random.index(flow.size() + 1);
    insert(random, flow, position, make_operation(random));
  }
  if (kind == "renumber") renumber(flow, random.pick({5, 10, 20}));
  if (kind == "swap" && place > 0) {
    Operation& other = flow[place - 1];
    // Rows that look the same cannot be swapped in any way that a sheet would show.
    if (row.instructions != other.instructions) std::swap(row, other);
    if (random.chance(0.5)) renumber(flow, 10);
  }
  if (kind == "copy") {
    Operation copy = row;
    copy.original = std::exchange(copy.id, ++last_id_);
    insert(random, flow, random.index(flow.size() + 1), std::move(copy));
  }
  if (kind == "limit") {
    for (Operation& each : flow) {
      if (each.high_limit != 0 && random.chance(0.5)) each.high_limit = 10 * random.between(8, 12);
    }
  }
  if (kind == "wait") row.max_wait_hours = random.between(0, 4);
  if (kind == "instructions")
    row.instructions = fmt::format("Use {} setting {}.", row.group, 10 + ++last_id_);
  if (kind == "mask") {
    for (Operation& each : flow) {
      if (!each.mask.empty()) each.mask += "B";
    }
  }
  if (kind == "tool" && row.mask.empty()) {
    row.group = row.group == "WET"       ? "FURNACE"
                : row.group == "FURNACE" ? "WET"
                : row.group == "GAUGE"   ? std::string(kConnectedGroup)
                                         : "GAUGE";
    row.recipe = choose_recipe(random, row.group);
  }
  if (kind == "rename" && names_recipes_) {
    const std::string old_name = row.recipe;
    const std::string name = fmt::format("{}-V{}", row.group, ++last_id_);
    for (Flow& each : flows_) {
      for (Operation& other : each) {
        if (other.recipe == old_name) other.recipe = name;
      }
    }
  }
  link_rows();
  return description;
}

services::sheets::SheetFiles Flows::to_sheets() const {
  std::string tools = "Tool,Group,Max lots\n";
  for (const std::string_view group : kGroups)
    tools += fmt::format("{0}-1,{0},{1}\n{0}-2,{0},{1}\n", group, measures(group) ? 1 : 2);
  std::string routes =
      "Route,Op,Tool,Recipe,Instructions,Time (min),Mask,Max wait before (h),Parameter,USL,Wafers,"
      "Sites\n";
  for (std::size_t index = 0; index < flows_.size(); ++index) {
    for (const Operation& row : flows_[index]) {
      routes += fmt::format("{},{},{},{},{},{},{},{},", product_name(index), row.label, row.group,
                            row.recipe, row.instructions, row.planned_ms() / stations::kPlantMinute,
                            row.mask, number_cell(row.max_wait_hours));
      routes += row.high_limit == 0
                    ? ",,,\n"
                    : fmt::format("{},{},all,{}\n", kQuantity, row.high_limit, row.sites);
    }
  }
  return {{"routes.csv", routes}, {"tools.csv", tools}};
}

const Operation& Flows::find(int id) const {
  const Operation* found = nullptr;
  for (const Flow& flow : flows_) {
    if (const auto row = std::ranges::find(flow, id, &Operation::id); row != flow.end())
      found = &*row;
  }
  COHORT_ASSERT(found != nullptr, "no edit removes a row");
  return *found;
}

}  // namespace cohort::plant_sim::sheets
