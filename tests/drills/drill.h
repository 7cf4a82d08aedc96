/// A drill: one way in which a running plant is hurt. What must hold afterwards is the same for
/// all: every lot finishes, each step done once, and no checker objects to the histories.
#pragma once

#include <string_view>
#include <vector>

#include "platform/task/task.h"
#include "tests/drills/bench.h"

namespace cohort::drills {

/// For drills in which one job is looked at.
inline constexpr std::int64_t kLots = 4;
inline constexpr double kSlow = 1'200;  ///< clock factor: a coat takes a second and a half

/// One session with the plant. Errors: what did not come true.
using Act = task::Task<Result<void>> (*)(Bench* bench);

struct Drill {
  std::string_view name;
  std::string_view about;
  double clock_factor = 6'000;
  /// Between two acts the power of the whole plant is cut, and comes back in any order.
  std::vector<Act> acts;
  bool cuts_links = false;  ///< needs the drills' own network (tests/drills/own_network.h)
  std::string_view plant = "deploy/config/bay.toml";
  /// The power stays, and each act has its session at the next site.
  bool keeps_power = false;
  bool has_small_disks = false;  ///< needs the drills' own mounts (tests/drills/small_disks.h)
  Duration clock_ahead{0};       ///< of all hosts, as they boot (tests/drills/fake_clock.h)
  /// Changes what the disks hold while the power is off, before that act (from 1 on).
  Result<void> (*without_power)(const config::PlantFile& plant, std::size_t act) = nullptr;
  /// This station is the etcher of tests/peers, and takes so long for a wafer.
  std::string_view tool = {};
  std::string_view seconds_per_wafer = {};
  /// It refuses a carrier that is announced less than so long before its job; empty: it does not.
  std::string_view notice_seconds = {};
  /// Between two acts only the hosts lose their power, for so long; the stations go on.
  Duration hosts_gone{0};
  /// True if a burst of postings exceeds the news backlog, so that a subscriber can miss some.
  bool overflows_news = false;
};

void add_service_drills(std::vector<Drill>& all);
void add_equipment_drills(std::vector<Drill>& all);
void add_plant_drills(std::vector<Drill>& all);
void add_network_drills(std::vector<Drill>& all);
void add_disk_drills(std::vector<Drill>& all);
void add_tool_drills(std::vector<Drill>& all);

}  // namespace cohort::drills
