/// Sequences of related commands, such as a mistake and its correction. Independent random commands
/// would rarely produce them (tests/plant_sim/README.md).
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tests/plant_sim/faults.h"
#include "tests/plant_sim/people.h"

namespace cohort::plant_sim {

class Scripts {
 public:
  Scripts(Context& context, Cluster& cluster, People& people, const Faults& faults)
      : context_(context), cluster_(cluster), people_(people), faults_(faults) {}

  static std::vector<std::string> names();
  /// Starts a script, unless the plant has nothing that it applies to.
  /// Requires: the event's name is in names().
  void start(const Event& event);
  /// Performs the actions that are due, and abandons the scripts that have timed out.
  void poll();
  bool are_over() const { return running_.empty(); }

 private:
  /// One action of a script. It is repeated until it returns true.
  using Action = std::function<bool()>;
  using Actions = std::deque<Action>;
  using Writer = Actions (Scripts::*)(Random&);
  struct Script {
    std::string name;
    Actions actions;
    Duration deadline{0};
  };
  static const std::map<std::string, Writer>& writers();

  Actions undo_rework(Random& random);
  Actions rework_coat(Random& random);
  Actions rework_bad_lot(Random& random);
  Actions reroute_in_zone(Random& random);
  Actions reroute_in_rework(Random& random);
  Actions count_then_hold(Random& random);
  Actions mistype_wait(Random& random);
  Actions release_stale_hold(Random& random);
  Actions merge_after_change(Random& random);
  Actions send_conflicting_commands(Random& random);
  Actions preview_command(Random& random);
  Actions stop_scanners(Random& random);
  Actions stop_stocker(Random& random);

  /// A lot and an exposure that is ahead of it.
  struct Target {
    std::string lot;
    std::uint16_t step = 0;
  };
  std::optional<Target> pick_exposure(Random& random) const;
  /// Holds the lot before its exposure, performs `actions`, and releases the lot some time later.
  Actions before_exposure(const Target& target, Actions actions, Random& random);
  Actions stop_stations(const std::vector<std::string>& names, Random& random);

  Action send(dispatch::Command command);
  /// Sends the command that `make` returns for the lot's state at that time, if it returns one.
  Action send_for(const std::string& lot,
                  std::function<std::optional<GeneratedCommand>(const dispatch::Lot&)> make);
  Action release(const std::string& lot, const std::string& reason);
  Action edit(const std::string& name, Random random);
  Action pause(Duration length);

  Context& context_;
  Cluster& cluster_;
  People& people_;
  const Faults& faults_;
  std::vector<Script> running_;
  std::uint64_t commands_sent_ = 0;
};

}  // namespace cohort::plant_sim
