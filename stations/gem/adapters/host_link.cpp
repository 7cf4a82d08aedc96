#include "stations/gem/adapters/host_link.h"

#include <utility>

#include "stations/gem/answer.h"
#include "stations/gem/host_answer.h"
#include "stations/gem/named_values.h"
#include "stations/hsms/adapters/asio_io.h"
#include "stations/secs/tool_causes.h"

namespace cohort::gem {

using secs::Item;
using secs::Message;

namespace {

constexpr Duration kPause = seconds(1);

bool establishes(const Message& message) {
  return message.stream == 1 && message.function == 13;
}

/// An event, an alarm, or a job's alert or event.
bool is_news(const Message& message) {
  const auto is = [&message](int stream, int function) {
    return message.stream == stream && message.function == function;
  };
  return is(5, 1) || is(6, 11) || is(6, 13) || is(16, 7) || is(16, 9);
}

/// L2 MDLN, SOFTREV. Empty texts: it is none.
Identity identity_in(const Item* item) {
  const Item::List* const both = list_of(item, 2);
  if (both == nullptr) return {};
  return {text_of((*both)[0]).value_or(""), text_of((*both)[1]).value_or("")};
}

/// Explains why S1F13 failed. A tool with another device ID answers under its own ID, so the link
/// discards the answer and reports it in `remark`.
Error why_not_established(const Result<Message>& reply, const hsms::Remark& remark) {
  if (!reply) {
    const Error& error = reply.error();
    const bool has_other_id = remark.cause == tool_cause::kDeviceMismatch;
    if (has_other_id || error.cause == tool_cause::kDeviceMismatch) {
      return {error.code,
              "device ID mismatch; set link.device in the tool profile: " +
                  (has_other_id ? remark.text : error.text),
              tool_cause::kDeviceMismatch};
    }
    if (error.code == Errc::kTimedOut)
      return {error.code, error.text, tool_cause::kCommunicationTimeout};
    if (error.code == Errc::kRefused)
      return {error.code, error.text, tool_cause::kCommunicationDenied};
    return error;
  }
  // S1F14 is L2 COMMACK, L2 MDLN, SOFTREV.
  const Item* const code = reply->item ? reply->item->at(0) : nullptr;
  const auto value = code == nullptr ? std::nullopt : code->unsigned_integer();
  return {Errc::kRefused,
          value ? "the tool denied communication (S1F14: COMMACK " + std::to_string(*value) + ")"
                : "the reply to S1F13 is not a valid S1F14",
          tool_cause::kCommunicationDenied};
}

}  // namespace

struct HostLink::State : std::enable_shared_from_this<State> {
  State(std::shared_ptr<hsms::Io> loop, HostHandlers whom)
      : io(std::move(loop)), handlers(std::move(whom)), timer(*io, [this] {
          if (communication.on_time(io->now())) establish();
        }) {}

  void on_link(bool is_selected, const Error& why);
  void on_message(const hsms::Request& request, const Message& message);
  void tell_strange(const Message& message);
  void establish();
  void on_established(const Result<Message>& reply);
  void look(bool was_ready);

  std::shared_ptr<hsms::Io> io;
  HostHandlers handlers;
  hsms::Timer timer;
  Communication communication{kPause};
  std::unique_ptr<hsms::Link> link;
  Identity identity;
  hsms::Remark remark;
  std::optional<Item> greeting;
  bool sends_name = false;
};

void HostLink::State::on_link(bool is_selected, const Error& why) {
  if (is_selected) {
    identity = {};
    remark = {};
    if (communication.on_selected()) establish();
    return;
  }
  communication.on_link_lost();
  timer.cancel();
  handlers.on_ready(false, why);
}

void HostLink::State::establish() {
  const Item name = Item::list({Item::ascii("Cohort"), Item::ascii("1")});
  link->ask({1, 13, true, greeting.value_or(sends_name ? name : Item())},
            [weak = weak_from_this()](const Result<Message>& reply) {
              if (const auto self = weak.lock()) self->on_established(reply);
            });
}

void HostLink::State::on_established(const Result<Message>& reply) {
  const Item* const item = reply && reply->item ? &*reply->item : nullptr;
  const Item::List* const both = list_of(item, 2);
  const bool was_ready = communication.is_established();
  const bool is_accepted = both != nullptr && (*both)[0].unsigned_integer() == kAccepted;
  if (is_accepted && (*both)[1].size() == 2) identity = identity_in(&(*both)[1]);
  if (!is_accepted) sends_name = !sends_name;
  communication.on_reply(is_accepted, io->now());
  timer.set(communication.deadline());
  if (communication.state() == Communication::State::kPausing) {
    return handlers.on_ready(false, why_not_established(reply, remark));
  }
  look(was_ready);
}

void HostLink::State::look(bool was_ready) {
  if (!was_ready && communication.is_established()) handlers.on_ready(true, {});
}

void HostLink::State::on_message(const hsms::Request& request, const Message& message) {
  const auto self = shared_from_this();  // a handler may drop the link
  if (message.wants_reply && handlers.on_news && is_news(message)) {
    const Message answer = host_answer(message, io->wall_now());
    return handlers.on_news(message, [weak = weak_from_this(), request, answer] {
      const auto state = weak.lock();
      if (state && state->link) state->link->answer(request, answer);
    });
  }
  if (message.wants_reply) {
    auto own = handlers.on_question ? handlers.on_question(message) : std::nullopt;
    const Message answer = own ? *own : host_answer(message, io->wall_now());
    link->answer(request, answer);
    if (answer.function == 0) tell_strange(message);
  } else if (!is_known_to_host(message)) {
    tell_strange(message);
  }
  if (establishes(message)) {
    const bool was_ready = communication.is_established();
    if (message.item && message.item->size() == 2) identity = identity_in(&*message.item);
    communication.on_request();
    look(was_ready);
  } else if (handlers.on_told) {
    handlers.on_told(message);
  }
}

void HostLink::State::tell_strange(const Message& message) {
  if (handlers.on_remark)
    handlers.on_remark("unsupported message from the tool: " + quote_message(message));
}

HostLink::HostLink(std::shared_ptr<State> state) : state_(std::move(state)) {}
HostLink::~HostLink() {
  state_->link.reset();
  state_->timer.cancel();
}

Result<std::unique_ptr<HostLink>> HostLink::open(net::Runtime& runtime, hsms::LinkOptions options,
                                                 HostHandlers handlers, bool is_called) {
  return open(hsms::make_asio_io(runtime), std::move(options), std::move(handlers), is_called, {});
}

Result<std::unique_ptr<HostLink>> HostLink::open(std::shared_ptr<hsms::Io> io,
                                                 hsms::LinkOptions options, HostHandlers handlers,
                                                 bool is_called, std::optional<Item> greeting) {
  options.session.is_active = !is_called;
  const auto state = std::make_shared<State>(io, std::move(handlers));
  state->greeting = std::move(greeting);
  hsms::LinkHandlers incoming;
  incoming.on_link = [state = state.get()](bool is_selected, const Error& why) {
    state->on_link(is_selected, why);
  };
  incoming.on_message = [state = state.get()](const hsms::Request& request,
                                              const Message& message) {
    state->on_message(request, message);
  };
  incoming.on_remark = [state = state.get()](const hsms::Remark& remark) {
    state->remark = remark;
    if (state->handlers.on_remark) state->handlers.on_remark(remark.text);
  };
  incoming.on_traffic = state->handlers.on_traffic;
  auto link = hsms::Link::open(std::move(io), std::move(options), std::move(incoming));
  if (!link) return std::unexpected(link.error());
  state->link = std::move(*link);
  return std::unique_ptr<HostLink>(new HostLink(state));
}

void HostLink::ask(const Message& message, std::function<void(Result<Message>)> done) {
  state_->link->ask(message, std::move(done));
}

bool HostLink::is_ready() const {
  return state_->communication.is_established();
}

const Identity& HostLink::identity() const {
  return state_->identity;
}

void HostLink::set_timers(const hsms::Timers& timers) {
  state_->link->set_timers(timers);
}

}  // namespace cohort::gem
