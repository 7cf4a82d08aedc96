/// One HSMS connection (HSMS-SS, SEMI E37.1) without a socket: what is done about bytes that come,
/// about time that passes, and about messages to be sent. Pure: `now` is handed in, and the caller
/// carries the effects out in their order.
///
/// State table: docs/formats/hsms.md. After a Close there are no further effects: a new connection
/// is a new session.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "platform/base/time.h"
#include "stations/hsms/frame.h"

namespace cohort::hsms {

/// T3 to T8 of the standard, and how often a link that is silent is tested.
struct Timers {
  Duration reply = seconds(45);       ///< T3: of a data message
  Duration separation = seconds(10);  ///< T5: between two attempts to connect
  Duration control = seconds(5);      ///< T6: of a control message
  Duration selection = seconds(10);   ///< T7: connected and not selected
  Duration byte = seconds(5);         ///< T8: between the bytes of one message
  Duration linktest = seconds(60);    ///< 0: never
};

struct Options {
  bool is_active = false;     ///< it connects and selects; else it is connected to
  bool is_equipment = false;  ///< it reports its errors to the host in messages of stream 9
  std::uint16_t device = 0;
  Timers timers;
  std::size_t bytes_most = 16 * 1024 * 1024;  ///< of a frame
};
/// Equipment passes over longer data messages, up to so many times the length, and reports it.
inline constexpr std::size_t kPassedOver = 16;

// ---- effects
struct SendBytes {
  Bytes bytes;
};
/// Once all that was to be sent is out.
struct Close {
  std::string reason;
  std::string cause = {};  ///< See tool_causes.h.
};
/// Messages can be sent from now on.
struct Selected {};
/// A primary message; if it wants a reply, Session::answer() is owed.
struct Arrived {
  Header header;
  secs::Message message;
};
/// The end of what ask() began.
struct Answered {
  std::uint64_t token = 0;
  Result<secs::Message> reply;
};
/// For people: the peer does something that it should not.
struct Remark {
  std::string text;
  std::string cause = {};  ///< See tool_causes.h. Empty if no request fails as a result.
};
using Effect = std::variant<SendBytes, Close, Selected, Arrived, Answered, Remark>;
using Effects = std::vector<Effect>;

class Session {
 public:
  /// `first_system`: of the transactions that it begins; another one for each connection.
  Session(Options options, std::uint32_t first_system);

  Effects on_connected(MonotonicTime now);
  Effects on_bytes(ByteView bytes, MonotonicTime now);
  Effects on_time(MonotonicTime now);
  /// The connection has ended by itself: what waits for a reply gets none.
  Effects on_closed(const std::string& reason);
  /// When on_time() has something to do.
  MonotonicTime deadline() const;

  /// Sends a primary message. Answered follows with the same token: if it wants a reply, that one,
  /// or else an empty message at once. Errors in it: kClosed (not selected: it was not sent),
  /// kLimit (too many wait), kTimedOut (T3) and kOutcomeUnknown (the link broke): it may have been
  /// done; kRefused (the peer does not know it, or cannot answer it now), kMalformed (the reply).
  /// Error::cause is from tool_causes.h.
  Effects ask(std::uint64_t token, const secs::Message& message, MonotonicTime now);
  /// Requires: the request was of this session, and wanted a reply.
  Effects answer(const Header& request, const secs::Message& reply);
  /// Equipment reports the fault of a message to the host: S9F`function`, which quotes its header.
  Effects refuse(const Header& message, std::uint8_t function);
  /// Ends it in good order.
  Effects separate();
  /// Tests the link at once if it is selected: another peer wants its place. A dead one is noticed
  /// after T6, not after the period between two tests.
  Effects test_now(MonotonicTime now);
  /// For what begins from now on.
  void set_timers(const Timers& timers) { options_.timers = timers; }

  bool is_selected() const { return state_ == State::kSelected; }

 private:
  enum class State : std::uint8_t { kNotConnected, kNotSelected, kSelected, kOver };
  struct Transaction {
    std::uint64_t token = 0;
    Header header;
    MonotonicTime deadline;
  };

  void on_frame(const Frame& frame, MonotonicTime now);
  void on_control(const Frame& frame, MonotonicTime now);
  void on_data(const Frame& frame);
  void on_too_long(const Frame& frame);
  void tell_error(const Header& message, std::uint8_t function);
  void on_reply(const Frame& frame);
  void on_select_request(const Frame& frame, MonotonicTime now);
  void on_select_response(const Frame& frame, MonotonicTime now);
  void on_reject(const Frame& frame, MonotonicTime now);
  void on_stream_9(const secs::Message& message);
  void expire_transactions(MonotonicTime now);
  void test_link(MonotonicTime now);
  void on_life_sign(MonotonicTime now);
  void become_selected(MonotonicTime now);
  void send(const Frame& frame);
  void reject(const Frame& frame, std::uint8_t refused, std::uint8_t reason);
  void end_transaction(std::uint32_t system, Result<secs::Message> reply);
  void close(std::string reason, const char* cause);
  void remark(std::string text) { effects_.push_back(Remark{std::move(text)}); }
  Effects take();

  Options options_;
  State state_ = State::kNotConnected;
  std::uint32_t next_system_;
  FrameReader reader_;
  Effects effects_;
  bool awaits_selection_ = false;     ///< Select.req of this side is not answered yet
  MonotonicTime select_by_ = kNever;  ///< T7, or T6 if this side has asked for it
  MonotonicTime byte_by_ = kNever;    ///< T8
  MonotonicTime test_at_ = kNever;
  MonotonicTime tested_by_ = kNever;  ///< T6 of a Linktest.req
  std::map<std::uint32_t, Transaction> open_;
};

/// The answer to a second connection while one is served already: that there is one. The answer to
/// the first frame, or empty; then it is closed.
std::optional<Frame> busy_answer(const Frame& first);

}  // namespace cohort::hsms
