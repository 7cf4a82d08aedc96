#include "tests/plant_sim/promises.h"

#include <memory>
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/types/limits.h"
#include "tests/plant_sim/calendars.h"
#include "tests/plant_sim/tracked_wafer.h"

namespace cohort::plant_sim {

namespace {

using dispatch::Book;
using dispatch::Lot;

bool knows_lot(const Book& book, const std::string& name) {
  return book.lot(name) != nullptr || is_retired_lot_name(book, name);
}

/// Returns how much later in plant time a date is in the calendar `to` than in `from`.
double calendar_shift_ms(const stations::PlantClock& from, const stations::PlantClock& to) {
  const auto wall_ms = static_cast<double>(from.wall_start().ns - to.wall_start().ns) / 1e6;
  return (wall_ms * to.factor()) + static_cast<double>(to.plant_start() - from.plant_start());
}

bool was_clock_set_back(const Book& book) {
  return std::ranges::count(book.recovery.lost_periods, services::catalog::loss::kClock,
                            &services::catalog::LostPeriod::cause) > 0;
}

struct PromiseBuilder {
  const Book& before;
  const wire::Message& answer;
  Duration now;
  std::string subject;
  std::vector<Promise> promises = {};

  /// Expects `property` to hold for as long as the lot is in the plant.
  void expect_lot(const std::string& name, const std::function<bool(const Lot&)>& property) {
    promises.push_back({"lot " + name, [=](const Book& book) {
                          return book.active.contains(name) ? property(book.active.at(name))
                                                            : knows_lot(book, name);
                        }});
  }
  /// Expects the lot to keep its due date, which moves in plant time if the clock is set.
  void expect_due(const std::string& name,
                  const std::function<dispatch::PlantTime(const Lot&)>& due_ms) {
    promises.push_back(
        {"lot " + name, [=, calendar = before.origin.clock](const Book& book) {
           if (!book.active.contains(name)) return true;
           const Lot& lot = book.active.at(name);
           const auto error_ms = static_cast<double>(lot.due_ms - due_ms(lot));
           if (error_ms == 0 || !calendar || !book.origin.clock) return error_ms == 0;
           const double shift_ms = calendar_shift_ms(*calendar, *book.origin.clock);
           // A jump and its correction cancel out, except for their rounding.
           const double slack_ms = 2'000 * calendar->factor();
           return std::abs(error_ms - shift_ms) <
                  (was_clock_set_back(book) ? slack_ms : std::min(std::abs(shift_ms), slack_ms));
         }});
  }
  void expect_ended(const std::string& name) {
    promises.push_back({"", [=](const Book& book) { return !book.active.contains(name); },
                        [=](const PhysicalJob& job) { return contains(job.job.lots, name); }});
  }
  void expect_new(const std::string& name) {
    const bool is_new = !knows_lot(before, name);
    promises.push_back({"", [=](const Book& book) { return is_new && knows_lot(book, name); }});
  }
  /// Expects the lot to run no step before `step` on this pass.
  void expect_reached(const std::string& name, std::uint16_t pass, int step) {
    expect_lot(name, [=](const Lot& lot) { return lot.pass > pass || lot.step >= step; });
    promises.push_back({"", nullptr, [=](const PhysicalJob& physical) {
                          const stations::Job& job = physical.job;
                          const auto index = static_cast<std::size_t>(
                              std::ranges::find(job.lots, name) - job.lots.begin());
                          return !physical.is_move() && index < job.lots.size() &&
                                 job.pass_of(index) == pass && job.step < step;
                        }});
  }
  /// Expects the wafers specified in the command to be removed from the lot. Returns the wafer
  /// count.
  std::size_t expect_removed(const auto& command) {
    const std::size_t total = before.active.at(command.lot).wafers.size();
    const std::size_t count = std::max<std::size_t>(command.wafers, command.from_slots.size());
    if (count == 0 || count == total) expect_ended(command.lot);
    expect_lot(command.lot, [=](const Lot& lot) {
      return lot.wafers.size() == total - count &&
             std::ranges::none_of(lot.wafers, [&](const dispatch::Wafer& wafer) {
               return contains(command.from_slots, wafer.slot);
             });
    });
    return count;
  }

  /// Expects the product's lot size, and a due date in working time.
  void expect_defaults(const dispatch::ReleaseLots& command) {
    const auto model = std::make_shared<const stations::PlantModel>(before.model);
    const stations::Product* const product = model->product(command.product);
    if (product == nullptr || before.planned_model) return;
    const std::size_t first = promises.size();
    if (command.options.wafers == 0 && product->wafers != 0)
      expect_lot(command.lot, [=](const Lot& lot) { return lot.wafers.size() == product->wafers; });
    if (command.options.due_in_ms == 0 && command.due_ms == 0) {
      expect_due(command.lot, [=](const Lot& lot) {
        return expected_due_ms(*model, *product, lot.released_ms);
      });
    }
    // A model change may have overtaken the command.
    for (std::size_t at = first; at < promises.size(); ++at) {
      promises[at].is_kept = [model, is_kept = promises[at].is_kept](const Book& book) {
        return is_kept(book) || book.model != *model;
      };
    }
  }

  void operator()(const dispatch::ReleaseLots& command) {
    for (const wire::Message& lot : answer.list("lots")) expect_new(lot.text("name"));
    if (command.lot.empty()) return;
    expect_new(command.lot);
    const dispatch::ReleaseLots::Options options = command.options;
    expect_lot(command.lot, [=](const Lot& lot) {
      return lot.priority == command.priority &&
             (options.wafers == 0 || lot.wafers.size() == options.wafers);
    });
    if (options.due_in_ms != 0) {
      expect_due(command.lot, [=](const Lot& lot) { return lot.released_ms + options.due_in_ms; });
    }
    if (stations::has_calendar(before.model)) expect_defaults(command);
    expect_reached(command.lot, 0, options.step);
  }
  void operator()(const dispatch::ImportLots& command) {
    for (const dispatch::ImportedLot& row : command.rows) {
      if (knows_lot(before, row.lot)) continue;  // A repeated import changes nothing.
      expect_new(row.lot);
      expect_reached(row.lot, 0, row.step);
      expect_lot(row.lot, [row](const Lot& lot) {
        return lot.ids.box == row.box &&
               std::ranges::equal(lot.wafers, row.wafer_slots, {}, &dispatch::Wafer::slot);
      });
    }
  }
  void operator()(const dispatch::EditRoute& command) {
    promises.push_back({subject, [=](const Book& book) {
                          return !book.active.contains(command.lot) ||
                                 is_on_private_route(book, command.lot);
                        }});
  }
  void operator()(const dispatch::LabelLot& command) {
    expect_lot(command.lot, [=](const Lot& lot) { return lot.ids.box == command.box; });
  }
  void operator()(const dispatch::SkipStep& command) {
    if (!before.active.contains(command.lot)) return;
    expect_reached(command.lot, before.active.at(command.lot).pass, command.step + 1);
  }
  void operator()(const dispatch::QualifyTool& command) {
    const auto is_kept = [=](const Book& book) {
      const auto* const station = book.station(command.station);
      const auto recipe =
          std::ranges::find(book.model.recipes, command.recipe, &stations::Recipe::name);
      if (station == nullptr || recipe == book.model.recipes.end()) return true;
      const auto decision = station->qualifications.find(command.recipe);
      const bool is_listed =
          recipe->qualified_tools.empty() || contains(recipe->qualified_tools, command.station);
      return command.is_qualified == (decision == station->qualifications.end()
                                          ? is_listed
                                          : decision->second.is_qualified);
    };
    promises.push_back({subject, is_kept, [=](const PhysicalJob& job) {
                          return !command.is_qualified && job.job.station == command.station &&
                                 job.job.recipe == command.recipe;
                        }});
  }
  void operator()(const dispatch::CancelLot& command) {
    if (before.active.contains(command.lot)) expect_ended(command.lot);
  }
  void operator()(const dispatch::ScrapWafers& command) {
    if (before.active.contains(command.lot)) expect_removed(command);
  }
  void operator()(const dispatch::SplitLot& command) {
    if (!before.active.contains(command.lot)) return;
    const std::size_t count = expect_removed(command);
    if (command.child.empty()) return;
    expect_new(command.child);
    expect_lot(command.child, [=](const Lot& lot) { return lot.wafers.size() == count; });
  }
  void operator()(const dispatch::MergeLot& command) {
    if (!before.active.contains(command.lot) || !before.active.contains(command.into)) return;
    const Lot& a = before.active.at(command.lot);
    const Lot& b = before.active.at(command.into);
    expect_ended(a.id);
    expect_lot(b.id, [a, b](const Lot& lot) {
      const bool keeps_slots = std::ranges::all_of(a.wafers, [&](const dispatch::Wafer& wafer) {
        return contains(lot.wafers, wafer) ||
               std::ranges::count(b.wafers, wafer.slot, &dispatch::Wafer::slot) > 0;
      });
      return keeps_slots && lot.wafers.size() == a.wafers.size() + b.wafers.size() &&
             lot.priority == std::max(a.priority, b.priority);
    });
    expect_due(command.into,
               [due_ms = std::min(a.due_ms, b.due_ms)](const Lot&) { return due_ms; });
  }
  void expect_new_pass(const std::string& name) {
    if (!before.active.contains(name)) return;
    expect_lot(name,
               [pass = before.active.at(name).pass](const Lot& lot) { return lot.pass > pass; });
  }
  void operator()(const dispatch::ReworkLot& command) {
    if (!before.active.contains(command.lot)) return;
    const Lot& lot = before.active.at(command.lot);
    // A rework route that lies ahead is run on the same pass.
    if (command.to_step > lot.step) return expect_reached(lot.id, lot.pass, command.to_step);
    expect_new_pass(command.lot);
  }
  void operator()(const dispatch::ChangeRoute& command) { expect_new_pass(command.lot); }
  void operator()(const dispatch::ExpediteLot& command) {
    if (!command.priority) return;
    expect_lot(command.lot, [=](const Lot& lot) { return lot.priority == command.priority; });
  }
  void operator()(const dispatch::ResolveLot& command) {
    const std::uint64_t order = before.active.at(command.lot).question.order;
    expect_lot(command.lot, [=](const Lot& lot) { return lot.question.order != order; });
  }
  void operator()(const dispatch::SetPolicy& command) {
    promises.push_back(
        {subject, [=](const Book& book) { return to_string(book.policy) == command.policy; }});
  }
  void operator()(const dispatch::ChangeModel& command) {
    promises.push_back({subject, [=](const Book& book) { return book.model == command.model; }});
  }
  void operator()(const dispatch::SetStation& command) {
    constexpr auto kStandby = dispatch::EquipmentState::kStandby;
    promises.push_back(
        {subject,
         [=](const Book& book) {
           const auto* const station = book.station(command.station);
           return !station || station->decided.value_or(kStandby) == command.state;
         },
         [=](const PhysicalJob& job) {
           const bool is_test = command.state == dispatch::EquipmentState::kEngineering &&
                                std::ranges::all_of(job.carriers, &Carrier::is_tool_test);
           return command.state != kStandby && !is_test && job.job.station == command.station;
         }});
  }
  void operator()(const dispatch::SetVehicleLevel& command) {
    promises.push_back({subject, [=](const Book& book) {
                          const auto* const station = book.station(command.vehicle);
                          return !station || to_string(station->level) == command.level;
                        }});
  }
  void operator()(const dispatch::SetRecipe& command) {
    const bool is_released = command.state == dispatch::RecipeState::kReleased;
    promises.push_back(
        {subject,
         [=](const Book& book) { return book.recipes.contains(command.recipe) != is_released; },
         [=](const PhysicalJob& job) { return !is_released && job.job.recipe == command.recipe; }});
  }
  void operator()(const dispatch::DecideReticle& command) {
    const auto is_kept = [=](const Book& book) {
      return std::ranges::all_of(book.reticles, [&](const dispatch::BookReticle& reticle) {
        const bool is_fit = reticle.state != dispatch::ReticleState::kQuarantined;
        return reticle.name != command.reticle || is_fit == command.is_fit;
      });
    };
    promises.push_back({subject, is_kept, [=](const PhysicalJob& job) {
                          return !command.is_fit && job.supplies.reticle == command.reticle;
                        }});
  }
  void operator()(const dispatch::AddBottle& command) {
    promises.push_back(
        {subject, [=](const Book& book) { return book.bottles.contains(command.bottle); }});
    if (command.expires_in_ms <= 0 || command.expires_in_ms > dispatch::limits::kYear) return;
    const Duration expiry = now + true_duration(command.expires_in_ms) + kClockTolerance;
    promises.push_back({"", nullptr, [=](const PhysicalJob& job) {
                          return job.supplies.bottle == command.bottle && job.sent_at > expiry;
                        }});
  }
  void operator()(const dispatch::PlaceBottle& command) {
    const auto is_kept = [=](const Book& book) {
      const auto bottle = book.bottles.find(command.bottle);
      if (bottle == book.bottles.end()) return command.station.empty();
      return !command.station.empty() && bottle->second.station == command.station;
    };
    promises.push_back({subject, is_kept, [=](const PhysicalJob& job) {
                          return job.supplies.bottle == command.bottle &&
                                 job.job.station != command.station;
                        }});
  }
  void expect_blocked(const std::string& material, bool is_blocked) {
    promises.push_back({subject, [=](const Book& book) {
                          const auto rule = book.records.materials.find(material);
                          return is_blocked == (rule != book.records.materials.end() &&
                                                !rule->second.reason.empty());
                        }});
  }
  void operator()(const dispatch::BlockMaterial& command) {
    expect_blocked(command.material, true);
  }
  void operator()(const dispatch::UnblockMaterial& command) {
    expect_blocked(command.material, false);
  }
  void operator()(const dispatch::SetMaterialExpiry& command) {
    promises.push_back({subject, [=](const Book& book) {
                          const auto rule = book.records.materials.find(command.material);
                          return rule != book.records.materials.end() && rule->second.expires_ms;
                        }});
  }
  void operator()(const auto&) {}
};

}  // namespace

bool is_on_private_route(const Book& book, const std::string& lot) {
  return book.active.contains(lot) && dispatch::is_private(book.route_of(book.active.at(lot)));
}

std::vector<std::string> renumbered_lots(const dispatch::Command& command, const Book& book) {
  if (const auto* change = std::get_if<dispatch::ChangeRoute>(&command)) return {change->lot};
  if (const auto* edit = std::get_if<dispatch::EditRoute>(&command)) return {edit->lot};
  const auto* const merge = std::get_if<dispatch::MergeLot>(&command);
  if (merge != nullptr &&
      (is_on_private_route(book, merge->lot) || is_on_private_route(book, merge->into)))
    return {merge->lot, merge->into};
  return {};
}

std::string qualification_subject(const std::string& station, const std::string& recipe) {
  return fmt::format("qualification {} {}", station, recipe);
}

std::vector<std::string> subjects_of(const dispatch::Command& command) {
  std::vector<std::string> subjects;
  const auto add = [&](const char* kind, const std::string& name) {
    if (!name.empty()) subjects.push_back(fmt::format("{} {}", kind, name));
  };
  std::visit(
      [&]<typename Command>(const Command& each) {
        if constexpr (requires { each.lot; }) add("lot", each.lot);
        if constexpr (requires { each.into; }) add("lot", each.into);
        if constexpr (requires { each.child; }) add("lot", each.child);
        if constexpr (requires { each.more_lots; }) {
          for (const auto& lot : services::catalog::split_list(each.more_lots)) add("lot", lot);
        }
        if constexpr (requires { each.rows; }) {
          for (const auto& row : each.rows) add("lot", row.lot);
        }
        if constexpr (requires { each.vehicle; }) add("vehicle", each.vehicle);
        if constexpr (requires { each.reticle; }) add("reticle", each.reticle);
        if constexpr (requires { each.bottle; }) add("bottle", each.bottle);
        if constexpr (requires { each.material; }) add("material", each.material);
        if constexpr (requires { each.policy; }) add("plant", "policy");
        if constexpr (requires { each.model; }) add("plant", "model");
        if constexpr (std::same_as<Command, dispatch::SetStation>) add("station", each.station);
        if constexpr (std::same_as<Command, dispatch::SetRecipe>) add("recipe", each.recipe);
        if constexpr (std::same_as<Command, dispatch::QualifyTool>)
          subjects.push_back(qualification_subject(each.station, each.recipe));
      },
      command);
  return subjects;
}

std::vector<Promise> promises_of(const dispatch::Command& command, const Book& before,
                                 const wire::Message& answer, Duration now) {
  const std::vector<std::string> subjects = subjects_of(command);
  PromiseBuilder builder{before, answer, now, subjects.empty() ? "" : subjects.front()};
  std::visit(builder, command);
  return builder.promises;
}

}  // namespace cohort::plant_sim
