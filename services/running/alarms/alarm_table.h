/// The alarms of the plant and what people did about them: the same table at every member. Pure;
/// the states are those of ISA-18.2 (services/running/alarms/README.md).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/wire/message.h"
#include "platform/wire/values.h"
#include "services/clients/alarms/api.h"

namespace cohort::services::alarms {

enum class AlarmState : std::uint8_t {
  kUnacknowledged,  ///< active, not acknowledged
  kAcknowledged,    ///< active, acknowledged
  kReturned,        ///< over, not acknowledged
  kShelved,         ///< hidden for a while
};
/// "unacknowledged", "acknowledged", "returned", "shelved".
std::string_view to_string(AlarmState state);

/// What raises an alarm, or clears it.
struct Cause {
  std::string alarm;   ///< its name in the plant, "station.TRK1.1"
  std::string source;  ///< what it is about, "TRK1"
  std::string text;
  std::uint8_t priority = 3;  ///< 1 urgent .. 4 for information
  bool raises = true;
  catalog::AlarmFacts facts = catalog::alarm_facts_of(alarm);
  bool operator==(const Cause&) const = default;
  static void fields(auto& io, auto& x) {
    io("alarm", x.alarm), io("source", x.source), io("text", x.text);
    io("priority", x.priority), io("raises", x.raises);
    catalog::AlarmFacts::fields(io, x.facts);
  }
};

struct Alarm {
  std::string source;
  std::string text;
  std::uint8_t priority = 3;
  bool active = true;
  bool first = false;       ///< no other alarm of its source was active when it came
  std::uint32_t times = 1;  ///< it has come since it was last gone for good
  WallTime raised;
  WallTime cleared;
  std::string acknowledged_by;  ///< empty: not acknowledged
  WallTime shelved_until;
  std::string shelved_by;          ///< the user and the reason
  catalog::AlarmFacts facts = {};  ///< Empty unless the alarm was last reported with Rules::kFacts.
  bool operator==(const Alarm&) const = default;

  /// False where it would be for longer than anybody may shelve an alarm: a clock was ahead then.
  bool is_shelved(WallTime now) const;
};

AlarmState state_of(const Alarm& alarm, WallTime now);

/// By which a cause changes the table: those of the first release, while a host of the plant may
/// have it, because all members have to do the same. With kFacts (level 5), the service also logs
/// each change before it applies it.
enum class Rules : std::uint8_t { kFirstRelease = 1, kPresent = 2, kKeptShelves = 3, kFacts = 4 };

class AlarmTable {
 public:
  static constexpr std::size_t kAlarms = kMaxAlarms;
  static constexpr std::size_t kWords = kMaxTextBytes;  ///< bytes of a text, a name, a reason
  static constexpr std::size_t kFloodRaises = 10;       ///< in kFloodTime: more are a flood
  static constexpr Duration kFloodTime = std::chrono::minutes(10);
  static constexpr Duration kMaxShelveTime = alarms::kMaxShelveTime;

  /// An alarm that is active already takes only the text, priority and facts; one that is over
  /// stays as it is. One that comes back has to be acknowledged anew. If the table is full, the
  /// alarm that has been over for the longest time goes. Errors: kLimit (all are active),
  /// kInvalidArgument (a text too long or missing; fitting() avoids it).
  Result<void> apply(const Cause& cause, WallTime at, Rules rules = Rules::kPresent);

  /// The alarms that have gone since the last call to make room for others.
  std::vector<std::string> take_dropped() { return std::exchange(dropped_, {}); }

  /// Errors of all three: kInvalidArgument (no such alarm, no name, no reason, a time that is over
  /// or too long), kRefused (it is so already; the text names the user who did it).
  Result<void> acknowledge(const std::string& alarm, const std::string& who);
  Result<void> shelve(const std::string& alarm, const std::string& who, const std::string& reason,
                      WallTime until, WallTime at);
  Result<void> unshelve(const std::string& alarm, const std::string& who, WallTime at);

  /// From now on, an alarm that leaves the table while shelved is still shelved when it returns.
  void keep_shelves() { keeps_shelves_ = true; }
  bool keeps_shelves() const { return keeps_shelves_; }

  /// Alarms that a clock which was ahead has shelved for too long come back for good.
  void look_at_shelved(WallTime at);

  /// News are taken in their order, each once, from any member: returns true for a new one. Another
  /// group of news numbers from 1 again.
  bool take_news(GroupId group, std::uint64_t number);
  bool knows_news(GroupId group, std::uint64_t number) const;

  const std::map<std::string, Alarm>& alarms() const { return alarms_; }
  bool is_flood(WallTime now) const;

  Bytes encode() const;
  /// Errors: kMalformed; then the table is as it was.
  Result<void> decode(ByteView bytes);

 private:
  Result<Alarm*> find(const std::string& alarm, const std::string& who);
  void forget_if_over(const std::string& alarm);
  void make_room();
  void remove(std::map<std::string, Alarm>::iterator alarm);

  struct Shelf {
    WallTime until;
    std::string by;
  };

  std::map<std::string, Alarm> alarms_;
  bool keeps_shelves_ = false;
  std::map<std::string, Shelf> shelves_;  ///< Shelves of removed alarms; at most kAlarms.
  std::deque<WallTime> raises_;           ///< the last ones
  std::vector<std::string> dropped_;
  GroupId news_group_;
  std::uint64_t last_news_ = 0;
};

/// The cause as the table takes it: a text that is too long is cut and marked, a name that is too
/// long ends with a checksum of the whole one, a missing text is replaced.
Cause fitting(Cause cause);

/// What people can change of the alarm that a command names (api.h: AlarmChange).
wire::Values values_of(const AlarmTable& table, const wire::Message& change);

/// Members that each service should have (the plant file's minimum).
using Minimums = std::map<std::string, std::uint32_t>;
/// It has too few of them, or enough.
Cause members_of(const std::string& service, std::size_t members, std::uint32_t minimum);

/// True if the holds of a lot may have changed, whether the posting raises an alarm or not.
bool may_change_holds(std::string_view subject, const wire::Message& body);

/// The alarm that says that nobody could start it there.
std::string given_up_at(const std::string& service, std::int64_t site);

/// The alarms that a posting raises and clears, often none (the table: README.md).
/// Each fits the table.
std::vector<Cause> causes_of(std::string_view subject, const wire::Message& body,
                             const Minimums& minimums);

}  // namespace cohort::services::alarms
