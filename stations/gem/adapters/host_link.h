/// A host's link to equipment: made again whenever it breaks, with communication established, and
/// the equipment's messages acknowledged.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "stations/gem/communication.h"
#include "stations/hsms/adapters/link.h"

namespace cohort::gem {

/// What equipment says of itself when communication is established. Empty: it has not.
struct Identity {
  std::string model;     ///< MDLN
  std::string software;  ///< SOFTREV
};

/// Sends the answer to a message of the equipment. Once its connection is gone it has no effect.
using Acknowledge = std::function<void()>;

struct HostHandlers {
  /// Host and equipment have agreed to talk, or do so no longer: then `why` says what happened, at
  /// each attempt that fails.
  std::function<void(bool is_ready, const Error& why)> on_ready;
  /// An event, an alarm, a trace ... : it has been acknowledged.
  std::function<void(const secs::Message& message)> on_told;
  /// The answer to the equipment's message, if it is not the usual one (host_answer.h). May be
  /// empty.
  std::function<std::optional<secs::Message>(const secs::Message& message)> on_question = nullptr;
  /// For people: the equipment does something that it should not. May be empty.
  std::function<void(const std::string& text)> on_remark = nullptr;
  /// As of hsms::LinkHandlers.
  std::function<void(bool leaves, const secs::Message& message)> on_traffic = nullptr;
  /// If it is there, it gets the events, alarms and jobs' alerts that want a reply, in place of
  /// on_told, and they are not acknowledged yet: equipment keeps such a message until it is.
  std::function<void(const secs::Message& message, Acknowledge acknowledge)> on_news = nullptr;
};

/// Single-threaded, on the runtime's loop. Dropping it ends the connection, without any further
/// callback.
class HostLink {
 public:
  /// `is_called`: the equipment connects to its host, which listens. Errors: those of
  /// hsms::Link::open().
  static Result<std::unique_ptr<HostLink>> open(net::Runtime& runtime, hsms::LinkOptions options,
                                                HostHandlers handlers, bool is_called = false);
  /// Opens a link on any clock and transport. `greeting` is the body of S1F13. By default, the host
  /// sends an empty list as SEMI E5 specifies, and alternates with its name after a failure.
  static Result<std::unique_ptr<HostLink>> open(std::shared_ptr<hsms::Io> io,
                                                hsms::LinkOptions options, HostHandlers handlers,
                                                bool is_called, std::optional<secs::Item> greeting);
  ~HostLink();

  /// As hsms::Link::ask().
  void ask(const secs::Message& message, std::function<void(Result<secs::Message>)> done);
  bool is_ready() const;
  const Identity& identity() const;
  /// For what begins from now on.
  void set_timers(const hsms::Timers& timers);

 private:
  struct State;
  explicit HostLink(std::shared_ptr<State> state);
  std::shared_ptr<State> state_;
};

}  // namespace cohort::gem
