/// Generates the commands of a scheduling log for the release guard.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "services/plant_book/plant_book.h"
#include "unit/dispatch/random_plant.h"

namespace cohort::test {

/// A busy plant with random disturbances. In contrast to RandomPlant, most disturbances are cleared
/// quickly, so queues stay populated and lots finish. Times are whole minutes, so ties between lots
/// are frequent.
class Workload {
 public:
  using Command = services::dispatch::Command;

  /// If `policy` is empty, the dispatch rule changes at random.
  Workload(const stations::PlantModel& model, std::string policy, std::uint64_t seed);

  /// Advances the time and returns a command that is supported at the book's plant level. The
  /// command may still be rejected.
  Command next();
  /// Applies the command. Returns false if the resulting book cannot be decoded after encoding.
  bool apply(const Command& command);

  const services::dispatch::PlantBook& book() const { return plant_.book; }
  stations::PlantTime now() const { return now_; }

 private:
  std::optional<Command> propose();
  std::optional<Command> start_lots();
  std::optional<Command> advance_order();
  std::optional<Command> disturb_order();
  std::optional<Command> change_lot();
  std::optional<Command> change_settings();
  std::optional<Command> add_load_ports();
  std::optional<Command> clear_disturbance();
  Command edit_model();

  // Generators for level 4, defined in level4_commands.cpp.
  bool has_level4() const { return state().level >= 4; }
  std::optional<Command> permit_order();
  std::optional<Command> disturb_start();
  std::optional<Command> override_rule();
  std::vector<services::dispatch::LotValues> measure_wafers(const services::dispatch::Order& order);
  Command reconcile_tool(const std::string& tool);
  void add_rule_remedies(std::vector<Command>& remedies);
  void edit_rules(stations::PlantModel& model);

  // Generators for level 5, defined in level5_commands.cpp.
  bool has_level5() const { return state().level >= 5; }
  std::optional<Command> operate_tool();
  std::optional<Command> track_in(const services::dispatch::Lot& lot);
  std::optional<Command> track_out(const services::dispatch::Lot& lot);
  std::optional<Command> keep_records();
  std::optional<Command> report_to_charts();
  Command edit_route(const services::dispatch::Lot& lot);
  std::string tool_for(const services::dispatch::Lot& lot);

  const services::dispatch::Book& state() const { return plant_.book.book(); }
  std::uint32_t below(std::size_t bound) {
    return static_cast<std::uint32_t>(random_.below(bound));
  }
  /// Returns a random element. Requires: `range` is not empty.
  const auto& pick(const auto& range) { return *std::next(range.begin(), below(range.size())); }

  const stations::PlantModel first_model_;
  const std::string policy_;
  const std::size_t target_wip_;
  const bool uses_load_ports_;
  RandomPlant plant_;
  Rng random_;
  stations::PlantTime now_ = 0;
};

}  // namespace cohort::test
