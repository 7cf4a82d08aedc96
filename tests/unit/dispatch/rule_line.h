/// A line with one family of two tools, whose transfers complete at once.
#pragma once

#include <fmt/format.h>

#include <string>
#include <vector>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/rules/stalls.h"

namespace cohort::services::dispatch::rule_line {

/// Returns a model whose route has the steps r1 to r4, all on the tools A and B.
inline stations::PlantModel line_model() {
  stations::PlantModel model;
  model.layout = {{"In", "Fab", "Out"}, {{0, 1, 1000, false, ""}, {1, 2, 1000, false, ""}}};
  model.families.resize(2);
  model.families[0].name = "etch";
  model.families[0].kind = stations::EquipmentKind::kEtcher;
  model.families[0].area = 1;
  model.families[1].name = "cart";
  model.families[1].kind = stations::EquipmentKind::kTransporter;
  model.stations = {{"A", 0}, {"B", 0}, {"V", 1}};
  for (const char* name : {"r1", "r2", "r3", "r4"}) {
    model.recipes.push_back({name, 0, stations::kPlantHour, false, {}, {}});
  }
  model.routes = {{"route", {0, 1, 2, 3}, {}}};
  model.products = {{"P"}};
  return model;
}

class RuleLine {
 public:
  explicit RuleLine(const stations::PlantModel& model, std::uint32_t level = kNewestLevel)
      : plant(model, Policy::kFifo) {
    apply(UseLevel{level});
  }

  const Book& book() const { return plant.book(); }
  const Lot& lot(const char* name) const { return *book().lot(name); }

  /// Applies a command and the transfers that follow. Returns false if the command was refused.
  bool apply(const Command& command) {
    const bool is_accepted = !plant.apply(*decode_command(encode_command(command)), now).refused;
    while (const std::uint64_t move = book().station("V")->order) {
      plant.apply(OrderDone{move, now, now}, now);
    }
    return is_accepted;
  }
  void start(const char* name, std::uint16_t step = 0) {
    apply(ReleaseLots{"P", 1, name, Priority::kNormal, {.step = step}});
  }
  void finish(const char* name) { apply(OrderDone{lot(name).order, now, now}); }
  void advance_to(PlantTime time) {
    now = time;
    apply(Tick{});
  }
  void take_down(const char* tool) { apply(SetStation{tool, EquipmentState::kEngineering, "x"}); }

  std::string tool_of(const char* name) const {
    return lot(name).order == 0 ? "none" : book().orders.at(lot(name).order).station;
  }
  /// Runs the lot until it stops. Returns its steps, with the skipped ones in parentheses.
  std::string run(const char* name) {
    while (lot(name).order != 0) finish(name);
    std::string text;
    for (const StepRecord& done : lot(name).history) {
      text += done.is_skipped() ? fmt::format("({})", done.step) : std::to_string(done.step);
    }
    return text;
  }
  std::string advice() const {
    const std::vector<Stall> stalls = find_stalls(book());
    return stalls.empty() ? "none" : format_command_line(stalls.front().recommended);
  }

  PlantBook plant;
  PlantTime now = 0;
};

}  // namespace cohort::services::dispatch::rule_line
