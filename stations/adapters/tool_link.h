/// A host's link to one tool. It is there as long as it is kept, or as there is something to ask or
/// to wait for; who answers is found out whenever it is new, and questions wait until that is
/// known.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "platform/net/runtime.h"
#include "stations/adapters/station_client.h"
#include "stations/gem/adapters/host_link.h"
#include "stations/host/who_answers.h"

namespace cohort::stations {

/// Single-threaded, on the runtime's loop. After close() there is no further callback.
class ToolLink {
 public:
  using Reply = Result<secs::Message>;

  struct Handlers {
    /// The tool is known: it can be asked.
    std::function<void()> on_up;
    /// It cannot be any longer, or not yet: why, at each attempt that fails.
    std::function<void(const std::string& why)> on_down;
    /// There was no work for it, and it was let go.
    std::function<void()> on_idle;
    /// What the tool says before it is known follows on_up, unless it is not to be talked to.
    /// `acknowledge` is owed; empty: that was done, or is not wanted.
    std::function<void(const secs::Message& message, gem::Acknowledge acknowledge)> on_told;
    /// As gem::HostHandlers::on_question.
    std::function<std::optional<secs::Message>(const secs::Message& message)> on_question;
    std::function<void(const std::string& text)> on_remark;
    /// Something is waited for, though it is not asked for now.
    std::function<bool()> has_work;
  };
  ToolLink(net::Runtime& runtime, ClientOptions options, Handlers handlers);
  void close();

  /// Asks as soon as the tool is known. Errors: kClosed (it was not within the time for calls:
  /// nothing was sent), kLimit, and those of hsms::Session::ask().
  void ask(secs::Message message, std::function<void(const Reply&)> done);
  /// Calls back once the tool is known: at once if it is. Errors: kClosed, kLimit.
  void when_up(std::function<void(Result<void>)> then);

  /// As Equipment::keep_link().
  void keep(bool is_kept);
  /// Drops the link, and uses this address from now on.
  void set_address(const std::string& address, std::uint16_t port);
  /// Makes the link if there is work for it.
  void want();
  /// Some work may be over.
  void look();

  bool is_up() const { return stage_ == Stage::kUp; }
  /// Null: it is not known yet.
  const ToolProfile* profile() const { return profile_ ? &*profile_ : nullptr; }
  const ToolMemory& memory() const { return memory_; }

 private:
  enum class Stage : std::uint8_t { kDown, kAsking, kUp };
  struct Question {
    MonotonicTime deadline;
    std::function<void(Result<void>)> then;
  };
  struct Early {
    secs::Message message;
    gem::Acknowledge acknowledge;
  };

  bool has_work() const;
  bool is_kept_by_another() const;
  bool may_idle() const;
  void open();
  void drop(const std::string& why);
  void on_ready(bool is_ready, const std::string& why);
  void on_told(const secs::Message& message, gem::Acknowledge acknowledge);
  void acknowledge_early();
  void identify();
  void on_model();
  void go_online();
  void on_online(const Reply& reply);
  void find_out_name();
  void on_name(const Reply& reply);
  void be_up();
  void stay_down(const std::string& why);
  void send(const secs::Message& message, std::function<void(const Reply&)> done);
  void on_time();
  void set_timer();

  net::Runtime& runtime_;
  ClientOptions options_;
  Handlers handlers_;
  net::Alarm timer_;
  net::Alarm again_;  ///< it cannot be talked to, though its link is there: it is asked again
  net::Alarm held_;   ///< for the early messages that are not acknowledged
  std::unique_ptr<gem::HostLink> link_;
  Stage stage_ = Stage::kDown;
  std::optional<ToolProfile> profile_;
  ToolMemory memory_;
  std::optional<bool> is_kept_;
  bool is_patient_ = false;  ///< the link is tried again at leisure: no call waits for it
  std::string why_down_;
  MonotonicTime idle_since_{};
  std::deque<Question> waiting_;
  std::deque<Early> early_;  ///< heard on this link, before the tool was known
  std::map<std::uint64_t, std::function<void(const Reply&)>> asked_;
  std::uint64_t last_id_ = 0;
  std::shared_ptr<bool> is_there_ = std::make_shared<bool>(true);  ///< false after close()
};

}  // namespace cohort::stations
