/// A scenario: a plant, the actions on it with their times, and the conditions that must then hold
/// (platform/sim/scenario.md). It is read from and written as text, and run by the player.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "platform/base/result.h"
#include "platform/sim/action.h"
#include "platform/sim/options.h"

namespace cohort::sim {

/// Conditions on a running plant.
enum class Fact : std::uint8_t {
  kDelivered,  ///< process, labels: it delivered the message, or several in this order ("before")
  kSent,       ///< process, label: the message has its number
  kFlushed,    ///< process: all its flushes have returned
  kIdle,       ///< process: all its requests are answered
  kRefused,    ///< process, label: one of its requests failed with that error
  kMember,     ///< process, label: it is a member of the group
  kView,       ///< process, label = group, members: the newest view it received
  kSiteView,   ///< site or none, number or none, members
  kStopped,    ///< site: one of its lives ended by a fail-stop
  kUp,         ///< site: its daemon is running
  kServing,    ///< site: a process there was informed that the site serves
  kWhyLeft,    ///< site, label: a site view contained this reason for its removal
  kGone,       ///< process: another process was informed of its failure
  kProbe,      ///< label, number
  kTrace,      ///< site or none, label
  kViolation,  ///< label: the property has been violated; empty: no property has
  kAlive,      ///< process: its session is open
  kRest,       ///< all running processes are in one view and have their answers
};

struct Condition {
  Fact fact = Fact::kRest;
  bool negated = false;
  std::string process;
  std::vector<std::string> labels;
  std::vector<std::string> members;
  SiteId site;
  std::uint64_t number = 0;
  bool operator==(const Condition&) const = default;
};

/// The event that starts an armed action.
struct Trigger {
  enum class On : std::uint8_t { kProbe, kReceived, kSent, kCondition };
  On on = On::kCondition;
  std::string label;  ///< the probe, or the kind of frame
  SiteId site;        ///< the site concerned; none: any
  SiteId peer;        ///< the other end of the frame; none: any
  std::uint64_t nth = 1;
  Condition condition;
  bool operator==(const Trigger&) const = default;
};

struct Step {
  enum class Kind : std::uint8_t {
    kDo,      ///< immediately
    kAt,      ///< at the time `time` of the run
    kAfter,   ///< after `time`
    kWhen,    ///< when the trigger is reached
    kRun,     ///< runs the plant for `time`
    kRunTo,   ///< runs the plant until `time`
    kGroup,   ///< the processes join the group, one after the other
    kExpect,  ///< must hold now, or within `time`
  };
  Kind kind = Kind::kDo;
  Duration time{0};
  Action action;
  Trigger trigger;
  Condition condition;
  std::string group;
  std::vector<std::string> processes;
  std::size_t line = 0;
  std::string text;  ///< the original line
};

struct Scenario {
  std::string file;
  std::vector<std::string> comment;  ///< the comment lines at the top
  Options options;                   ///< seed, sites, network and delays; no random faults
  std::string mutant;
  std::string violates;     ///< the property that this scenario must violate (for a deliberate bug)
  bool sites_start = true;  ///< all start at the beginning; otherwise by actions
  bool must_rest = true;    ///< at the end, all faults are ended and the plant must come to rest
  bool lenient = false;     ///< skips operations that are impossible
  std::vector<Step> steps;
};

/// Errors: kMalformed: "FILE:LINE: what is wrong; what is allowed".
Result<Scenario> parse_scenario(std::string file, std::string_view text);
/// Ensures: parse_scenario(to_text(s)) behaves as s.
std::string to_text(const Scenario& scenario);

}  // namespace cohort::sim
