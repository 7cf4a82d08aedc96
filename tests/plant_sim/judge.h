/// Combines all checkers of a run, and implements the plant-wide checkers `storage`, `stocker`,
/// `alarm` and `needless-hold` (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <set>
#include <string>

#include "services/clients/alarms/api.h"
#include "tests/plant_sim/approval_judge.h"
#include "tests/plant_sim/authorization_judge.h"
#include "tests/plant_sim/cluster.h"
#include "tests/plant_sim/command_judge.h"
#include "tests/plant_sim/evidence_judge.h"
#include "tests/plant_sim/figure_judge.h"
#include "tests/plant_sim/history_judge.h"
#include "tests/plant_sim/order_judge.h"
#include "tests/plant_sim/reroute_judge.h"
#include "tests/plant_sim/tool_judge.h"
#include "tests/plant_sim/wafer_judge.h"

namespace cohort::plant_sim {

class Judge {
 public:
  Judge(Context& context, Floor& floor, Cluster& cluster);

  WaferJudge& wafers() { return wafers_; }
  CommandJudge& commands() { return commands_; }
  EvidenceJudge& evidence() { return evidence_; }
  HistoryJudge& histories() { return histories_; }
  FigureJudge& figures() { return figures_; }
  ApprovalJudge& approvals() { return approvals_; }

  /// Records a command before it is sent, and returns an ID to pass to on_answer().
  std::uint64_t on_command(const GeneratedCommand& sent);
  void on_answer(std::uint64_t id, const Result<wire::Message>& answer);
  /// Returns true if `lots resolve` may have ended the order.
  bool was_resolved(std::uint64_t order) const { return resolved_orders_.contains(order); }
  /// Records that the station may be unable to report the outcomes of its present jobs.
  void excuse(const std::string& station);
  /// Records that the plant may have lost any updates received after `since`.
  void on_data_loss(Duration since);
  /// Registers an alarm that must be raised before the run ends.
  void expect_alarm(const std::string& alarm) { expected_alarms_.insert(alarm); }
  /// Registers the alarm for a differing plant file, which ends with the next model change.
  void expect_file_alarm();
  /// Registers a job that a restore has removed from the book, and that must raise an alarm.
  void expect_restore_alarm(const PhysicalJob& job) { lost_jobs_.push_back(&job); }
  void on_shelved(const std::string& alarm, WallTime until) {
    shelved_[alarm] = {context_.now(), until};
    end_expired_shelves();
  }
  /// A shelf ends at its time, or when the clock is set back so far that it would last more than
  /// twelve hours. Call this whenever the clock jumps.
  void end_expired_shelves() {
    std::erase_if(shelved_, [this](const auto& each) {
      const Duration left(each.second.until.ns - context_.wall_now().ns);
      return left <= Duration(0) || left > std::chrono::hours(12);
    });
  }
  void on_unshelve(const std::string& alarm) { shelved_.erase(alarm); }
  void on_alarms(const services::alarms::Alarms& alarms, Duration asked_at);

  /// Records holds and orders, which may be gone before the next periodic check.
  void observe_change();
  /// Runs the periodic checks. `is_calm` is true once all faults have ended.
  void check(bool is_calm);
  /// Checks that the stored book can be decoded and is consistent across members.
  void check_storage();
  /// Returns the checker and description of the first unmet end-of-run condition, if any.
  std::optional<std::pair<const char*, std::string>> unsettled();

 private:
  /// Checks that a restart could replay the command. Refused commands are logged too.
  void check_log_record(const dispatch::Command& command);
  void check_questions(const dispatch::Book& book);
  /// Lists the lots for which a stocker's actual inventory differs from the inventory recorded in
  /// the book.
  std::set<std::string> stocker_differences(const dispatch::Book& book);

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  WaferJudge wafers_;
  CommandJudge commands_;
  ToolJudge tools_{context_};
  EvidenceJudge evidence_{context_, floor_, cluster_};
  scheduling::LogPosition checked_position_;
  scheduling::LogPosition observed_position_;
  HistoryJudge histories_{context_, floor_};
  FigureJudge figures_{context_, floor_};
  OrderJudge orders_{context_};
  ApprovalJudge approvals_{context_};
  AuthorizationJudge authorizations_{context_};
  RerouteJudge reroutes_{context_, cluster_, wafers_};
  std::map<std::uint64_t, GeneratedCommand> pending_;  ///< Unanswered commands, by ID.
  std::set<std::string> unread_tools_;  ///< Unreachable tools whose records the plant gave up on.
  /// Time of the restart at which each lot became unverified, by lot name.
  std::map<std::string, Duration> unverified_since_;
  /// Time of the restart that led to each question, by the question's order.
  std::map<std::uint64_t, Duration> question_restarts_;
  struct Excuse {
    Duration until{0};
    std::uint64_t last_order = 0;  ///< The newest order that was created before `until`.
  };
  std::map<std::string, Excuse> excuses_;  ///< Keyed by station.
  /// Unresolved orders at third-party tools, which a model edit may later replace.
  std::set<std::uint64_t> third_party_orders_;
  std::set<std::uint64_t> resolved_orders_;
  /// The lots and steps that an abort or an undo has put in doubt.
  std::set<std::pair<std::string, std::uint16_t>> doubted_steps_;
  std::vector<const PhysicalJob*> lost_jobs_;
  std::set<std::string> expected_alarms_;
  stations::PlantModel model_at_file_edit_;
  Duration file_alarm_due_at_{0};
  std::uint64_t life_ = 1;
  Duration restarted_at_{0};  ///< Time of the last total restart.
  struct Shelf {
    Duration since;
    WallTime until;
  };
  std::map<std::string, Shelf> shelved_;
  /// Time at which each entry of stocker_differences() first appeared.
  std::map<std::string, Duration> differing_since_;
};

}  // namespace cohort::plant_sim
