/// The whole replicated state of the service operators: people, the commands that are under way,
/// and the audit trail (services/running/operators/README.md). Pure: the same changes in the same
/// order make the same state at every member, and from a log on disk.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "platform/base/ids.h"
#include "platform/wire/message.h"
#include "platform/wire/values.h"
#include "services/clients/authorization/gate.h"
#include "services/running/operators/approval_preview.h"
#include "services/running/operators/people.h"
#include "services/running/operators/trail.h"

namespace cohort::services::operators {

/// A command that is with its service, or was.
struct Command {
  std::string
      request;  ///< the message that brought it: it may come again, with another coordinator
  std::string who;
  std::string service;
  std::string command;
  GroupId group;      ///< the service's, when it was asked for
  ProcessId process;  ///< the one member that it is for; none: the group
  bool over = false;
  Bytes answer;  ///< once it is over
};

/// What an approval request stores from level 5 on (feature::kApprovalPreviews).
struct ApprovalDetails {
  std::string what;
  std::string reason;
  ApprovalPreview preview;
};

/// A dangerous command that waits for a second person's word.
struct Approval {
  std::string who;
  std::string service;
  std::string command;
  Bytes digest;  ///< of the whole command
  std::string approved_by;
  WallTime until;
  std::optional<ApprovalDetails> details = {};
};

class OperatorsState {
 public:
  /// The group begins, or begins again: the outcome of open commands stays unknown.
  /// `by` begins it; `key`: of the seal that the members' changes bear from now on.
  void begin(ProcessId by, Bytes key);
  const Bytes& key() const { return key_; }

  /// A member hands in what a person sent:
  ///   {change: "ask", request, from, at_ns, minutes, second_person, group, process, obstacle,
  ///   envelope, level (of the plant; absent: 1), preview (an ApprovalPreview, from level 5 on)}
  /// -> {ok: false, error}, or {ok: true, answer} if it is over, or {ok: true, number, series, who}
  /// if it is to be passed on; the same again for the same request.
  /// And what came of it: {change: "outcome", number, outcome, at_ns, answer, changes (the values
  /// that it changed, from level 2 on)} -> {ok}.
  /// And by write access at a site: {change: "forget-people", at_ns} -> {ok}: the plant is open
  /// until it has a first user again.
  /// From level 5, a service reports a change that no user requested:
  ///   {change: "record", request, at_ns, service, command, text, changes} -> {ok}
  /// Repeats of a request are recorded once.
  wire::Message apply(const wire::Message& change);

  /// Answers a query of services/clients/operators/api.h. The state's own time advances only with
  /// changes, so `now` is needed to omit approval requests that have expired since.
  wire::Message answer(const wire::Message& question, WallTime now = {}) const;

  /// Returns true if the two-person rule, where enabled, applies to this command.
  bool needs_approval(const std::string& service, const wire::Message& change,
                      std::int64_t level) const;

  const People& people() const { return people_; }
  const Trail& trail() const { return trail_; }

  Bytes encode() const;
  /// Errors: kMalformed; then the state is as it was.
  Result<void> decode(ByteView bytes);

 private:
  /// What a person wants, and what is known of them.
  struct Asked {
    Event event;
    Bytes session;  ///< its key; empty: without a log-in
    wire::Message change;
    std::int64_t level = 0;  ///< Plant level sent with the request; 0 if absent.
    ApprovalPreview preview = {};
  };
  wire::Message ask(const wire::Message& change);
  wire::Message log_in(const wire::Message& change, const wire::Message& envelope);
  /// The user and the request. Errors: kRefused, kMalformed.
  Result<void> open(const wire::Message& envelope, Asked& asked);
  Result<void> admit(const Asked& asked) const;
  /// Uses up the command's approval. If there is no valid one, records a request for it and returns
  /// the refusal.
  std::optional<wire::Message> require_approval(const Asked& asked);
  wire::Message wait_for_approval(const Asked& asked, std::string_view problem);
  /// The commands of the service itself.
  Result<void> carry_out(const Asked& asked);
  Result<void> approve(const Asked& asked, std::uint64_t number);
  /// Of the user, or the approval, that the command is about; nothing secret.
  wire::Values values_of(const Asked& asked) const;
  wire::Message refuse(Asked& asked, const Error& why);
  /// Writes the record, and remembers the outcome or the receiver.
  wire::Message note(const Event& event, Command command);
  wire::Message outcome(const wire::Message& change);
  wire::Message forget_people();
  wire::Message record_service_change(const wire::Message& change);
  void follow_clock_back(WallTime now, Duration session);
  void finish(std::uint64_t number, const std::string& outcome, const wire::Message& answer,
              wire::Message::List changes = {});
  wire::Message describe(std::uint64_t number, const Command& command) const;

  Bytes key_;
  ProcessId series_;  ///< the process that began the group first: commands are numbered in its name
  /// Of the last change. Sites' clocks differ a little, and it follows the first of them.
  WallTime now_;
  WallTime dated_;  ///< for the record of the present change
  People people_;
  Trail trail_;
  std::map<std::uint64_t, Command> commands_;    ///< by the record that asked
  std::map<std::uint64_t, Approval> approvals_;  ///< by the record that refused
};

wire::Message success();

}  // namespace cohort::services::operators
