#include "stations/hsms/session.h"

#include <algorithm>
#include <utility>

#include "platform/base/assert.h"
#include "stations/secs/tool_causes.h"

namespace cohort::hsms {

namespace {

constexpr std::size_t kTransactionsMost = 1024;

// Status of Select.rsp.
constexpr std::uint8_t kAccepted = 0;
constexpr std::uint8_t kAlreadyActive = 1;
constexpr std::uint8_t kInUse = 3;
// Reasons of Reject.req.
constexpr std::uint8_t kTypeNotSupported = 1;
constexpr std::uint8_t kPresentationNotSupported = 2;
constexpr std::uint8_t kTransactionNotOpen = 3;
constexpr std::uint8_t kNotSelected = 4;
// Functions of stream 9.
constexpr std::uint8_t kErrorStream = 9;
constexpr std::uint8_t kUnknownDevice = 1;
constexpr std::uint8_t kIllegalData = 7;
constexpr std::uint8_t kReplyIsLate = 9;
constexpr std::uint8_t kDataTooLong = 11;

std::string name_of(const Header& header) {
  return secs::name_of({static_cast<std::uint8_t>(header.byte2 & 0x7f), header.byte3});
}

const char* cause_of_stream_9(std::uint8_t function) {
  if (function == kUnknownDevice) return tool_cause::kDeviceMismatch;
  return function == kIllegalData ? tool_cause::kIllegalData : tool_cause::kUnsupported;
}

}  // namespace

std::optional<Frame> busy_answer(const Frame& first) {
  if (first.header.type != static_cast<std::uint8_t>(SessionType::kSelectRequest)) return {};
  return control(SessionType::kSelectResponse, first.header.system, kInUse);
}

Session::Session(Options options, std::uint32_t first_system)
    : options_(options),
      next_system_(first_system),
      reader_(options.bytes_most, options.is_equipment ? kPassedOver * options.bytes_most : 0) {}

Effects Session::take() {
  return std::exchange(effects_, {});
}

void Session::send(const Frame& frame) {
  effects_.push_back(SendBytes{encode(frame)});
}

void Session::close(std::string reason, const char* cause) {
  if (state_ == State::kOver) return;
  state_ = State::kOver;
  while (!open_.empty()) {
    end_transaction(open_.begin()->first, make_error(Errc::kOutcomeUnknown, reason, cause));
  }
  effects_.push_back(Close{std::move(reason), cause});
}

void Session::end_transaction(std::uint32_t system, Result<secs::Message> reply) {
  const auto transaction = open_.extract(system);
  COHORT_ASSERT(!transaction.empty(), "the transaction must be open");
  effects_.push_back(Answered{transaction.mapped().token, std::move(reply)});
}

// ---- its beginning and its end

Effects Session::on_connected(MonotonicTime now) {
  COHORT_ASSERT(state_ == State::kNotConnected, "a session can connect only once");
  state_ = State::kNotSelected;
  select_by_ = now + (options_.is_active ? options_.timers.control : options_.timers.selection);
  awaits_selection_ = options_.is_active;
  if (options_.is_active) send(control(SessionType::kSelectRequest, next_system_++));
  return take();
}

void Session::become_selected(MonotonicTime now) {
  state_ = State::kSelected;
  select_by_ = kNever;
  if (options_.timers.linktest > Duration{0}) test_at_ = now + options_.timers.linktest;
  effects_.push_back(Selected{});
}

Effects Session::on_closed(const std::string& reason) {
  close(reason, tool_cause::kLinkLost);
  return take();
}

Effects Session::separate() {
  if (state_ == State::kSelected) send(control(SessionType::kSeparate, next_system_++));
  close("connection closed locally", tool_cause::kLinkLost);
  return take();
}

// ---- time

MonotonicTime Session::deadline() const {
  if (state_ == State::kOver) return kNever;
  MonotonicTime first = std::min({select_by_, byte_by_, test_at_, tested_by_});
  for (const auto& [system, transaction] : open_) first = std::min(first, transaction.deadline);
  return first;
}

Effects Session::on_time(MonotonicTime now) {
  if (state_ == State::kOver) return {};
  if (now >= select_by_) {
    close(options_.is_active ? "no reply to Select.req (T6); check that the peer uses HSMS"
                             : "connected, but the peer did not select the link (T7)",
          tool_cause::kHsmsError);
  } else if (now >= byte_by_) {
    close("timed out in the middle of a message (T8)", tool_cause::kLinkLost);
  } else if (now >= tested_by_) {
    close("no reply to Linktest.req (T6)", tool_cause::kLinkLost);
  } else {
    expire_transactions(now);
    if (now >= test_at_) test_link(now);
  }
  return take();
}

Effects Session::test_now(MonotonicTime now) {
  if (state_ == State::kSelected && tested_by_ == kNever) test_link(now);
  return take();
}

void Session::expire_transactions(MonotonicTime now) {
  std::vector<std::uint32_t> late;
  for (const auto& [system, transaction] : open_) {
    if (now >= transaction.deadline) late.push_back(system);
  }
  for (const std::uint32_t system : late) {
    const Header header = open_.at(system).header;
    end_transaction(system, make_error(Errc::kTimedOut,
                                       "no reply to " + name_of(header) +
                                           " (T3); the request may have been executed",
                                       tool_cause::kReplyTimeout));
    tell_error(header, kReplyIsLate);
  }
}

void Session::test_link(MonotonicTime now) {
  send(control(SessionType::kLinktestRequest, next_system_++));
  tested_by_ = now + options_.timers.control;
  test_at_ = kNever;
}

/// The answer to a test of the link.
void Session::on_life_sign(MonotonicTime now) {
  tested_by_ = kNever;
  if (options_.timers.linktest > Duration{0}) test_at_ = now + options_.timers.linktest;
}

// ---- what comes

Effects Session::on_bytes(ByteView bytes, MonotonicTime now) {
  if (state_ == State::kOver) return {};
  reader_.feed(bytes);
  while (state_ != State::kOver) {
    const auto frame = reader_.next();
    if (!frame) {
      close(frame.error().text, tool_cause::kHsmsError);
      break;
    }
    if (!*frame) break;
    on_frame(**frame, now);
  }
  byte_by_ = reader_.is_within_frame() ? now + options_.timers.byte : kNever;
  return take();
}

void Session::reject(const Frame& frame, std::uint8_t refused, std::uint8_t reason) {
  Frame answer = control(SessionType::kReject, frame.header.system, reason);
  answer.header.session = frame.header.session;
  answer.header.byte2 = refused;
  send(answer);
}

void Session::on_frame(const Frame& frame, MonotonicTime now) {
  if (frame.header.presentation != 0) {
    return reject(frame, frame.header.presentation, kPresentationNotSupported);
  }
  if (frame.header.type != static_cast<std::uint8_t>(SessionType::kData)) {
    if (frame.is_too_long)
      return close("received a control message with a body; check that the peer uses HSMS",
                   tool_cause::kHsmsError);
    return on_control(frame, now);
  }
  if (state_ != State::kSelected) {
    reject(frame, frame.header.type, kNotSelected);
    return close(name_of(frame.header) + " received before Select.req", tool_cause::kHsmsError);
  }
  if (options_.timers.linktest > Duration{0} && tested_by_ == kNever) {
    test_at_ = now + options_.timers.linktest;
  }
  if (frame.is_too_long) return on_too_long(frame);
  on_data(frame);
}

void Session::on_control(const Frame& frame, MonotonicTime now) {
  switch (static_cast<SessionType>(frame.header.type)) {
    case SessionType::kSelectRequest:
      return on_select_request(frame, now);
    case SessionType::kSelectResponse:
      return on_select_response(frame, now);
    case SessionType::kLinktestRequest:
      return send(control(SessionType::kLinktestResponse, frame.header.system));
    case SessionType::kLinktestResponse:
      if (tested_by_ == kNever) return reject(frame, frame.header.type, kTransactionNotOpen);
      return on_life_sign(now);
    case SessionType::kReject:
      return on_reject(frame, now);
    case SessionType::kSeparate:
      return close("the peer ended the session (Separate.req)", tool_cause::kLinkLost);
    case SessionType::kData:
    case SessionType::kDeselectRequest:  // of links with several sessions
    case SessionType::kDeselectResponse:
      break;
  }
  reject(frame, frame.header.type, kTypeNotSupported);
}

void Session::on_select_request(const Frame& frame, MonotonicTime now) {
  const bool is_first = state_ == State::kNotSelected;
  send(control(SessionType::kSelectResponse, frame.header.system,
               is_first ? kAccepted : kAlreadyActive));
  if (is_first) become_selected(now);
}

void Session::on_select_response(const Frame& frame, MonotonicTime now) {
  if (!std::exchange(awaits_selection_, false)) {
    return reject(frame, frame.header.type, kTransactionNotOpen);
  }
  if (state_ == State::kSelected) return;  // the peer was faster: SEMI E37 lets both select
  if (frame.header.byte3 == kAccepted) return become_selected(now);
  if (frame.header.byte3 == kInUse)
    return close("the peer is already serving another connection", tool_cause::kLinkInUse);
  close("the peer refused Select.req, status " + std::to_string(frame.header.byte3),
        tool_cause::kHsmsError);
}

void Session::on_reject(const Frame& frame, MonotonicTime now) {
  if (open_.contains(frame.header.system)) {
    return end_transaction(
        frame.header.system,
        make_error(Errc::kRefused,
                   "the peer rejected the message, reason " + std::to_string(frame.header.byte3),
                   tool_cause::kMessageAborted));
  }
  const bool is_of_test =
      frame.header.byte2 == static_cast<std::uint8_t>(SessionType::kLinktestRequest);
  if (is_of_test && tested_by_ != kNever) return on_life_sign(now);  // it does not know the test
  if (state_ != State::kNotSelected) return remark("the peer rejected a message");
  close("the peer rejected Select.req, reason " + std::to_string(frame.header.byte3),
        tool_cause::kHsmsError);
}

void Session::tell_error(const Header& message, std::uint8_t function) {
  if (!options_.is_equipment) return;
  const Effects told = refuse(message, function);
  effects_.insert(effects_.end(), told.begin(), told.end());
}

/// Only equipment passes over a text; a host's link has ended.
void Session::on_too_long(const Frame& frame) {
  remark(name_of(frame.header) + " discarded: it exceeds the limit of " +
         std::to_string(options_.bytes_most) + " bytes");
  const bool is_awaited = frame.header.byte3 % 2 == 0 && open_.contains(frame.header.system);
  if (is_awaited) {
    end_transaction(frame.header.system, make_error(Errc::kMalformed, "the reply is too long",
                                                    tool_cause::kMalformedReply));
  }
  tell_error(frame.header, kDataTooLong);
}

void Session::on_data(const Frame& frame) {
  if (frame.header.session != options_.device) {
    effects_.push_back(Remark{name_of(frame.header) + " is for device " +
                                  std::to_string(frame.header.session) +
                                  ", but this link uses device " + std::to_string(options_.device),
                              tool_cause::kDeviceMismatch});
    return tell_error(frame.header, kUnknownDevice);
  }
  if (frame.header.byte3 % 2 == 0) return on_reply(frame);
  auto message = message_of(frame);
  if (!message) {
    remark(name_of(frame.header) + ": " + message.error().text);
    return tell_error(frame.header, kIllegalData);
  }
  if (message->stream == kErrorStream) on_stream_9(*message);
  effects_.push_back(Arrived{frame.header, std::move(*message)});
}

void Session::on_reply(const Frame& frame) {
  const auto found = open_.find(frame.header.system);
  if (found == open_.end()) {
    // Answering would make a circle: perhaps its time was over.
    return remark("unexpected reply " + name_of(frame.header));
  }
  const Header request = found->second.header;
  const bool fits = (request.byte2 & 0x7f) == (frame.header.byte2 & 0x7f) &&
                    (frame.header.byte3 == request.byte3 + 1 || frame.header.byte3 == 0);
  if (!fits) return remark(name_of(frame.header) + " is not a reply to " + name_of(request));
  if (frame.header.byte3 == 0) {
    return end_transaction(frame.header.system,
                           make_error(Errc::kRefused,
                                      "the peer may be off-line: it aborted " + name_of(request) +
                                          " with " + name_of(frame.header),
                                      tool_cause::kMessageAborted));
  }
  Result<secs::Message> reply = message_of(frame);
  if (!reply) reply.error().cause = tool_cause::kMalformedReply;
  end_transaction(frame.header.system, std::move(reply));
}

/// The equipment quotes the header of the message that it did not understand, so its sender need
/// not wait for T3.
void Session::on_stream_9(const secs::Message& message) {
  if (!message.item || message.item->bytes().size() != kHeaderBytes) return;
  std::uint32_t system = 0;
  for (const std::uint8_t byte : message.item->bytes().subspan(6)) system = system << 8 | byte;
  const auto found = open_.find(system);
  if (found == open_.end() || encode(found->second.header) != Bytes(message.item->bytes().begin(),
                                                                    message.item->bytes().end())) {
    return;
  }
  const std::string what = name_of(found->second.header);
  end_transaction(system,
                  make_error(Errc::kRefused,
                             "the equipment rejected " + what + " with " + secs::name_of(message),
                             cause_of_stream_9(message.function)));
}

// ---- what is sent

Effects Session::ask(std::uint64_t token, const secs::Message& message, MonotonicTime now) {
  COHORT_ASSERT(secs::is_primary(message), "use answer() to send a reply");
  if (state_ != State::kSelected || open_.size() >= kTransactionsMost) {
    effects_.push_back(
        Answered{token, state_ == State::kSelected
                            ? make_error(Errc::kLimit, "too many open transactions")
                            : make_error(Errc::kClosed, "no link: the message was not sent",
                                         tool_cause::kLinkLost)});
    return take();
  }
  const Frame frame = data(options_.device, next_system_++, message);
  send(frame);
  if (message.wants_reply) {
    open_.emplace(frame.header.system,
                  Transaction{token, frame.header, now + options_.timers.reply});
  } else {
    effects_.push_back(Answered{token, secs::Message{}});
  }
  return take();
}

Effects Session::answer(const Header& request, const secs::Message& reply) {
  COHORT_ASSERT(!secs::is_primary(reply), "use ask() to send a primary message");
  if (state_ == State::kSelected) send(data(request.session, request.system, reply));
  return take();
}

Effects Session::refuse(const Header& message, std::uint8_t function) {
  COHORT_ASSERT(options_.is_equipment, "only equipment may send stream 9 errors");
  const secs::Message error{kErrorStream, function, false, secs::Item::binary(encode(message))};
  Effects effects;
  if (state_ == State::kSelected) {
    effects.push_back(SendBytes{encode(data(options_.device, next_system_++, error))});
  }
  return effects;
}

}  // namespace cohort::hsms
