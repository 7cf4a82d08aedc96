/// Equipment as its host sees it (GEM, SEMI E30), without a link: its answers and its own
/// messages. It only routes; each duty is a class of its own, which the equipment's program fills.
/// Pure: the time is handed in. What 300 mm equipment does beyond: gem300/gem300.h.
///
/// Messages: stations/gem/README.md. We claim no compliance with a SEMI standard.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "platform/base/time.h"
#include "stations/gem/alarms.h"
#include "stations/gem/commands.h"
#include "stations/gem/communication.h"
#include "stations/gem/constants.h"
#include "stations/gem/control.h"
#include "stations/gem/conversations.h"
#include "stations/gem/large_recipes.h"
#include "stations/gem/limit_watch.h"
#include "stations/gem/objects.h"
#include "stations/gem/recipes.h"
#include "stations/gem/reports.h"
#include "stations/gem/routes.h"
#include "stations/gem/spool.h"
#include "stations/gem/traces.h"
#include "stations/gem/variables.h"
#include "stations/secs/message.h"

namespace cohort::gem {

/// TimeFormat of the standard: how equipment writes moments. Always in UTC.
enum class TimeFormat : std::uint8_t {
  kShort,     ///< YYMMDDhhmmss
  kLong,      ///< YYYYMMDDhhmmsscc
  kExtended,  ///< YYYY-MM-DDThh:mm:ss.ccZ (SEMI E148)
};

struct Settings {
  std::string model;     ///< MDLN, at most 20 characters
  std::string software;  ///< SOFTREV, at most 20 characters
  ControlState at_first = ControlState::kHostOffline;
  bool remote = true;  ///< on-line is on-line remote
  Duration establish_pause = seconds(10);
  std::function<WallTime()> clock;      ///< for S2F17
  std::uint64_t time_format = 0;        ///< id of the constant TimeFormat; 0: always kLong
  std::uint64_t clock_variable = 0;     ///< id of the status variable Clock; 0: there is none
  Duration conversation = seconds(45);  ///< for a message that the host has announced
  /// S2F31; false: the host may not set it. May be empty: it may not.
  std::function<bool(WallTime)> set_clock = nullptr;
  /// S10F3: a text for the operator; false: it cannot be shown. May be empty: there is no terminal.
  std::function<bool(const std::string& text)> show = nullptr;
  Recipes::Validator recipe_fault = nullptr;
  /// Of a message with a recipe: longer ones go as data sets.
  std::size_t recipe_bytes = secs::limits::kMessageBytes;
  /// Spooled messages that one request of the host's sends at most; 0: all.
  std::size_t spool_at_once = 0;
  /// Events that report the control state; 0: none.
  std::uint64_t offline_event = 0;
  std::uint64_t local_event = 0;
  std::uint64_t remote_event = 0;
  /// Events that report that messages have begun to wait, and that none waits any more; 0: none.
  std::uint64_t spooling_event = 0;
  std::uint64_t spooled_event = 0;
  /// Id of the constant MaxSpoolTransmit, with `spool_at_once` as its default; 0: there is none.
  std::uint64_t max_spool_transmit = 0;
};

std::string to_secs_time(WallTime time, TimeFormat format = TimeFormat::kLong);
/// In any of the formats, and YYYYMMDDhhmmss. An extended one may have a zone, and as many digits
/// of a second as it likes; a year of two digits is one of 2000 to 2099. Empty: it is not a time.
std::optional<WallTime> from_secs_time(std::string_view text);

// ---- effects, to be carried out in their order
/// A primary message to the host, which wants a reply: on_reply() is owed with the same Send.
enum class Purpose : std::uint8_t { kTell, kTellSpooled, kEstablish, kAttemptOnline, kTransfer };
struct Send {
  Purpose purpose = Purpose::kTell;
  secs::Message message;
};
/// The answer to the message at hand.
struct Reply {
  secs::Message message;
};
/// The message at hand is not understood: S9F`function`.
struct Refuse {
  std::uint8_t function = 0;
};
/// To be kept over a restart under that name, or forgotten: see restore().
struct Keep {
  std::string name;
  std::optional<secs::Item> value;
};
using Effect = std::variant<Send, Reply, Refuse, Keep>;
using Effects = std::vector<Effect>;

class Equipment {
 public:
  explicit Equipment(Settings settings);
  Equipment(const Equipment&) = delete;
  Equipment& operator=(const Equipment&) = delete;

  // ---- what there is: filled before the first message
  Variables variables;
  Constants constants;
  Alarms alarms;
  Recipes recipes;
  Commands commands;
  Objects objects;
  LimitWatch limits;
  Routes messages;  ///< more than GEM's own may be added

  /// Takes back what was kept, in any order, before the first message. Errors: kCorrupt.
  Result<void> restore(const std::string& name, const secs::Item& value);

  /// Before every message of the host: the program brings its states up to the present. May be
  /// empty.
  std::function<void()> before_message = nullptr;
  /// After every event, whether or not the host hears of it. May be empty.
  std::function<void(std::uint64_t event)> on_event = nullptr;

  // ---- the link
  Effects on_selected();
  /// What the host may not have heard waits for it.
  Effects on_link_lost();
  /// A primary message of the host.
  Effects on_message(const secs::Message& message, MonotonicTime now);
  Effects on_reply(const Send& sent, const Result<secs::Message>& reply, MonotonicTime now);
  Effects on_time(MonotonicTime now);
  MonotonicTime deadline() const;

  // ---- the equipment itself
  /// The event has happened: the host gets it if it has enabled it, with the values of this moment.
  /// `values`: of the data variables that the event sets.
  Effects raise(std::uint64_t event, const EventValues& values = {});
  /// The same from within a message's handler, or several at once: the effects are among those of
  /// the message at hand, or wait for take_noted().
  void note(std::uint64_t event, const EventValues& values = {});
  /// Any other message to the host, which wants a reply.
  void note_message(std::uint8_t stream, std::uint8_t function, secs::Item item);
  Effects take_noted() { return std::exchange(noted_, {}); }
  Effects change_alarm(std::uint64_t alarm, bool is_set);
  /// A text from the operator to the host.
  Effects say(const std::string& text);
  Effects operator_online();
  Effects operator_offline();
  Effects operator_switch(bool remote);

  /// The moment as messages have it.
  std::string secs_time() const;

  const Control& control() const { return control_; }
  const Communication& communication() const { return communication_; }
  const Reports& reports() const { return reports_; }
  const Spool& spool() const { return spool_; }

 private:
  void add_messages();
  void add_streams_1_and_2();
  void add_large_recipes();
  bool fits(const secs::Item* recipe) const;
  Answer in_one_message(Answer answer) const;
  void ask_for_recipes(Effects& effects);
  Answer s1f13();
  Answer s2f31(const secs::Item* item) const;
  Answer s7f1(const secs::Item* item, MonotonicTime now);
  void add_clock();
  Answer s10f3(const secs::Item* item) const;
  Answer s10f5(const secs::Item* item) const;
  Answer s10f9(const secs::Item* item) const;
  Answer show(const std::string& text) const;
  bool may_answer(const secs::Message& message) const;
  secs::Item identity() const;
  void establish(Effects& effects) const;
  void tell(Effects& effects, std::uint8_t stream, std::uint8_t function, secs::Item item);
  void spool(Effects& effects, const secs::Message& message);
  void send_spooled(Effects& effects) const;
  void look_after_spool(Effects& effects, bool was_spooling);
  void on_told(Effects& effects, const secs::Message& message, const Result<secs::Message>& reply);
  void tell_control(Effects& effects, std::optional<ControlEvent> event);
  void keep_changes(const secs::Message& message, Effects& effects);

  Settings settings_;
  Communication communication_;
  Control control_;
  Reports reports_;
  Traces traces_;
  Spool spool_;
  /// They had no reply in time, and the host has sent no message since: it may be dead.
  std::vector<secs::Message> unheard_;
  Conversations conversations_;
  LargeRecipes large_recipes_;
  Effects noted_;
  std::uint32_t next_data_id_ = 1;
  std::optional<ControlEvent> control_event_;  ///< of the message at hand
};

}  // namespace cohort::gem
