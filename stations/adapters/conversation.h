/// Runs the steps of a tool profile (docs/formats/tool-conversations.md). Every step has a timeout
/// and no step jumps backward, so every conversation ends.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <vector>

#include "stations/adapters/recipe_loader.h"
#include "stations/host/job_ledger.h"
#include "stations/hsms/io.h"

namespace cohort::stations {

struct ConversationResult {
  enum class Status : std::uint8_t {
    kDone,
    kBusy,         ///< The tool asked for a retry, or a wait timed out.
    kRefused,      ///< The tool rejected a request, or the step could not be expanded.
    kDuplicate,    ///< The tool already has a job with this ID.
    kUnsupported,  ///< The tool answered with stream 9 or function 0.
    kMalformed,
    kNoReply,  ///< The link broke, or the reply timed out.
  };
  Status status = Status::kDone;
  std::string error;  ///< The cause of the failure, followed by the step and its profile line.
  std::string cause;  ///< See tool_causes.h.
  bool may_have_changed_tool = false;
  /// True unless the marked step was certainly not executed.
  bool may_have_started = false;
  TakenValues taken;
  bool has_unanswered_request = false;  ///< Set even if the step was optional.
  std::vector<Conclusion> conclusions;
  std::vector<ToolEvent> records;

  bool is_done() const { return status == Status::kDone; }
};

struct ConversationRequest {
  Steps steps;
  Job job = {};
  TakenValues taken = {};
  /// If true, a busy reply ends the conversation unless an earlier request was accepted.
  bool fails_fast = false;
  /// Checked before each request and during waits. Returning true ends the conversation.
  std::function<bool()> is_cancelled = nullptr;
  /// Called when the tool first accepts the marked step.
  std::function<void()> on_started = nullptr;
  /// Called with a description when a step has waited for several seconds.
  std::function<void(const std::string& text)> on_delay = nullptr;
};

/// The running conversations on one link. Use it only on the event loop. The destructor cancels all
/// callbacks.
class Conversations {
 public:
  using Done = std::function<void(ConversationResult)>;
  /// Called before each step with its description.
  using BeforeStep = std::function<void(const std::string& text)>;
  /// See ClientOptions::advise_step.
  using AdviseStep = std::function<std::string(std::string_view step)>;

  /// Requires: `io` outlives this object. `before_step` and `advise_step` may be empty.
  Conversations(hsms::Io& io, AskEquipment ask, BeforeStep before_step, AdviseStep advise_step);
  ~Conversations();

  /// Starts a conversation. Calls `done` once, immediately if no step sends or waits.
  /// Requires: `profile` outlives the conversation.
  void run(const ToolProfile& profile, ConversationRequest request, Done done);
  void on_event(const ToolEvent& event);
  /// Fails all conversations, because the events that they wait for may be lost.
  void link_down(const std::string& reason);
  bool is_idle() const { return running_.empty(); }

 private:
  class Run;
  struct RecentEvent {
    ToolEvent event;
    std::uint64_t number = 0;
    MonotonicTime at;
  };

  hsms::Io& io_;
  AskEquipment ask_;
  BeforeStep before_step_;
  AdviseStep advise_step_;
  std::list<std::shared_ptr<Run>> running_;
  std::deque<RecentEvent> events_;  ///< Events that no step has consumed, oldest first.
  std::uint64_t event_count_ = 0;
  std::deque<std::string> completed_once_;  ///< Recently completed steps that run only once.
};

}  // namespace cohort::stations
