/// A line of manual tools without vehicles.
#pragma once

#include <fmt/format.h>

#include <string>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/hold_facts.h"

namespace cohort::services::dispatch::manual_line {

/// Returns the route 10 clean, 20 oxidize, 30 clean, 40 coat, 50 expose. The cleans run on WET-1
/// and WET-2, two lots at a time; the other steps on OVEN and LITHO. Op 20 must start within two
/// hours of op 10, and measures a thickness. Op 40 uses a resist, and op 50 a mask.
inline stations::PlantModel manual_model() {
  stations::PlantModel model;
  model.has_manual_transport = true;
  model.layout.areas = {"In", "Fab", "Out"};
  for (const char* name : {"wet", "oven", "litho"}) {
    stations::Family& family = model.families.emplace_back();
    family.name = name;
    family.kind = stations::EquipmentKind::kProcess;
    family.area = 1;
  }
  model.families[0].lots_most = 2;
  model.stations = {{"WET-1", 0, true}, {"WET-2", 0, true}, {"OVEN", 1, true}, {"LITHO", 2, true}};
  constexpr PlantTime kTime = 10 * stations::kPlantMinute;
  model.recipes = {{"clean", 0, kTime, false, {}, {}},
                   {"oxidize", 1, kTime, false, {}, {}},
                   {"coat", 2, kTime, false, {}, {}},
                   {"expose", 2, kTime, false, {}, {}}};
  stations::Route route{"route", {0, 1, 0, 2, 3}, {{1, 2, 2 * stations::kPlantHour}}};
  route.operations = {"10", "20", "30", "40", "50"};
  route.step_specs[2].measures = {{.quantity = {"thickness", "nm", 9, 11}, .sites = 2}};
  route.step_specs[4].materials = {"resist"};
  route.step_specs[5].mask = "gate";
  model.routes = {route};
  model.products = {{"P"}};
  return model;
}

class ManualLine {
 public:
  explicit ManualLine(const stations::PlantModel& model = manual_model())
      : plant(model, Policy::kFifo) {
    apply(UseLevel{kNewestLevel});
  }

  const Book& book() const { return plant.book(); }
  const Lot& lot(const char* name) const { return *book().lot(name); }
  std::string state(const char* name) const { return std::string(to_string(lot(name).state)); }

  /// Applies a command, and returns "ok", the cause of its refusal, or the reason why the book does
  /// not survive encoding.
  std::string apply(const Command& command) {
    last = plant.apply(*decode_command(encode_command(command)), now, Origin{user});
    const auto decoded = PlantBook::decode(plant.encode());
    if (!decoded) return decoded.error().text;
    if (decoded->book() != book()) return "the book changed when it was encoded";
    return last.refused ? std::string(last.refused->cause) : "ok";
  }
  std::string refusal() const { return last.refused ? last.refused->text : ""; }

  void start(const char* name, std::uint16_t step = 0) {
    apply(ReleaseLots{"P", 1, name, Priority::kNormal, {.wafers = 3, .step = step}});
  }
  std::string track_in(const char* name, const char* station, const char* operation) {
    return apply(TrackIn{.lot = name, .station = station, .operations = operation});
  }
  std::string track_out(const char* name, std::uint16_t step, const char* values = "") {
    return apply(TrackOut{.lot = name, .step = step, .values = values});
  }
  void advance_to(PlantTime time) {
    now = time;
    apply(Tick{});
  }
  /// Returns the kinds of the lot's holds, each followed by a space.
  std::string holds(const char* name) const {
    std::string kinds;
    for (const Hold& hold : lot(name).holds)
      kinds += fmt::format("{} ", catalog::name_of(hold_cause(hold).kind));
    return kinds;
  }

  PlantBook plant;
  PlantTime now = 0;
  std::string user = "day";
  Applied last;
};

}  // namespace cohort::services::dispatch::manual_line
