/// Checks that confirmed commands take effect. Implements the checkers `confirmed`, `hold` and
/// `start` (tests/plant_sim/README.md).
///
/// Normally, at most one command per subject is in flight, so the command order is known without
/// querying the plant. Commands that overlap, or follow one with an unknown outcome, are exempt.
#pragma once

#include <list>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/plant_sim/commands.h"
#include "tests/plant_sim/promises.h"

namespace cohort::plant_sim {

class CommandJudge {
 public:
  explicit CommandJudge(Context& context) : context_(context) {}

  /// Returns true if a pending command affects any of the same subjects as `command`.
  bool conflicts(const dispatch::Command& command, const dispatch::Book& book) const;
  /// Records a command before it is sent, and returns an ID to pass to on_answer().
  std::uint64_t on_command(const GeneratedCommand& generated, const dispatch::Book& book);
  /// Records a command's outcome. Later calls with the same ID are ignored. Returns true if the
  /// command was confirmed and no earlier command can still override it.
  bool on_answer(std::uint64_t id, const Result<wire::Message>& answer);
  /// Returns true if no command on the subject could still take effect at the time `at`.
  bool is_settled(const std::string& subject, Duration at) const;
  /// Returns true if the lot may stem from a start command that has no answer yet.
  bool is_start_pending(const std::string& lot) const;
  bool is_idle() const { return pending_.empty(); }

  void on_start(const PhysicalJob& job);
  /// Checks the expected effects of all confirmed commands.
  /// Requires: the book has been updated since the last call.
  void check(const dispatch::Book& book);
  /// Discards all expected effects after a restore from backup or an operator override.
  void on_data_loss();

 private:
  struct Pending {
    dispatch::Command command;
    dispatch::Book before;
    std::vector<std::string> subjects;
    /// True if no earlier command on the same subjects can still take effect.
    bool is_certain = true;
    std::shared_ptr<const dispatch::Book> previewed = nullptr;
  };
  struct Confirmation {
    std::string command;
    Duration at{0};
    /// Orders that may still start, according to the command's reply.
    std::set<std::uint64_t> may_start;
    int failed_checks = 0;
  };
  struct Hold {
    Confirmation confirmation;
    std::string reason;
    std::uint16_t at_step = 0;
    std::set<std::string> wafers;
    bool may_be_immediate = false;  ///< True if a merge may have hidden its lot's later pass.
  };

  bool is_pending(const std::string& subject) const;
  static bool matches(const Hold& hold, const dispatch::Lot& lot, const dispatch::Hold& shown);
  void end_holds(const dispatch::Command& command, const dispatch::Book& book,
                 const dispatch::Book& current);
  void note_merged_holds(const dispatch::MergeLot& merge, const dispatch::Book& book);
  void confirm(const Pending& pending, const wire::Message& answer);
  void check_expectation(const Pending& pending);
  void check_merged_wafers(const Pending& pending);
  void check_refusal(const Pending& pending, const Error& error);
  void check_start(const Confirmation& confirmation, const PhysicalJob& job);
  void check_holds(const dispatch::Book& book);

  Context& context_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, Pending> pending_;
  std::map<std::string, Duration> uncertain_until_;  ///< Keyed by subject.
  std::list<std::pair<Promise, Confirmation>> promises_;
  std::list<Hold> holds_;
};

/// Returns true if the error indicates that the command had no effect.
bool is_refusal(const Error& error);
/// Returns true if the error is a refusal of the command itself, rather than a sign of an outage.
bool is_decision(const Error& error);
/// Formats a command for the trace.
std::string format_command(const dispatch::Command& command);

}  // namespace cohort::plant_sim
