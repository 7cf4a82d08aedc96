#include "stations/adapters/tool_link.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "stations/gem/named_values.h"
#include "stations/host/refusal.h"
#include "stations/model/limits.h"

namespace cohort::stations {

using secs::Item;
using secs::Message;

namespace {

/// Between two attempts at a tool that no call waits for.
constexpr Duration kLeisure = seconds(1);
constexpr Duration kAskedAgain = seconds(5);
/// Of the messages that come before the tool is known.
constexpr std::size_t kEarlyMost = 1'000;
/// They are acknowledged after so long, because a tool may answer no question until they are.
constexpr Duration kEarlyHeld = seconds(1);
constexpr const char* kOtherHasIt = "another member of the service has the station's link";

hsms::Timers timers_of(const LinkRules& rules) {
  hsms::Timers timers;
  timers.reply = rules.reply;
  timers.separation = rules.separation;
  timers.control = rules.control;
  timers.byte = rules.intercharacter;
  timers.linktest = rules.linktest;
  return timers;
}

/// Until it is known who answers.
hsms::Timers first_timers(const ClientOptions& options, bool is_patient) {
  hsms::Timers timers;
  timers.reply = options.call_timeout;
  timers.separation = is_patient ? std::max(kLeisure, options.retry) : options.retry;
  timers.control = seconds(2);
  timers.linktest = seconds(2);
  return timers;
}

}  // namespace

ToolLink::ToolLink(net::Runtime& runtime, ClientOptions options, Handlers handlers)
    : runtime_(runtime),
      options_(std::move(options)),
      handlers_(std::move(handlers)),
      timer_(runtime, [this] { on_time(); }),
      again_(runtime, [this] { identify(); }),
      held_(runtime, [this] { acknowledge_early(); }),
      profile_(options_.profile) {}

void ToolLink::close() {
  *is_there_ = false;
  timer_.cancel();
  again_.cancel();
  held_.cancel();
  link_.reset();
}

// ---- whether there is a link

bool ToolLink::is_kept_by_another() const {
  return is_kept_ == false && profile_ && profile_->link.stays;
}

bool ToolLink::has_work() const {
  if (is_kept_by_another()) return false;
  const bool stands = is_kept_ == true && (!profile_ || profile_->link.stays);
  return stands || !waiting_.empty() || !asked_.empty() || handlers_.has_work();
}

/// The link stays while the tool is asked for its name, also if no call waits any longer.
bool ToolLink::may_idle() const {
  return link_ && stage_ != Stage::kAsking && !has_work();
}

void ToolLink::keep(bool is_kept) {
  is_kept_ = is_kept;
  if (is_kept) return want();
  if (is_kept_by_another()) drop(kOtherHasIt);
}

void ToolLink::set_address(const std::string& address, std::uint16_t port) {
  options_.address = address;
  options_.port = port;
  drop("the station's address has changed");
  want();
}

void ToolLink::want() {
  const bool is_call = !waiting_.empty();
  if (link_ && is_patient_ && is_call && stage_ == Stage::kDown) link_.reset();
  if (!link_ && has_work() && *is_there_) {
    is_patient_ = !is_call && !profile_;
    open();
  }
  set_timer();
}

void ToolLink::look() {
  idle_since_ = net::Runtime::now();
  set_timer();
}

void ToolLink::open() {
  early_.clear();
  hsms::LinkOptions how;
  how.address = options_.address;
  how.port = options_.port;
  how.session.timers = first_timers(options_, is_patient_);
  if (profile_) how.session.timers = timers_of(profile_->link);
  if (profile_) how.session.device = profile_->link.device;
  const bool is_called = profile_ && profile_->link.tool_connects;
  if (is_called) {
    how.visitor = options_.address;
    how.address = options_.address.find(':') == std::string::npos ? "0.0.0.0" : "::";
  }
  gem::HostHandlers handlers;
  handlers.on_ready = [this](bool is_ready, const std::string& why) { on_ready(is_ready, why); };
  handlers.on_told = [this](const Message& message) { on_told(message, nullptr); };
  handlers.on_news = [this](const Message& message, gem::Acknowledge acknowledge) {
    on_told(message, std::move(acknowledge));
  };
  handlers.on_question = handlers_.on_question;
  handlers.on_remark = handlers_.on_remark;
  auto opened = gem::HostLink::open(runtime_, std::move(how), std::move(handlers), is_called);
  if (!opened) return stay_down(opened.error().text);
  link_ = std::move(*opened);
}

/// What was asked and not answered may have been done.
void ToolLink::drop(const std::string& why) {
  const bool was_up = std::exchange(stage_, Stage::kDown) == Stage::kUp;
  again_.cancel();
  link_.reset();
  const auto asked = std::exchange(asked_, {});
  const auto waiting = std::exchange(waiting_, {});
  runtime_.post([there = is_there_, asked, waiting, why] {
    for (const auto& [id, done] : asked) {
      if (*there) done(make_error(Errc::kOutcomeUnknown, why));
    }
    for (const Question& each : waiting) {
      if (*there) each.then(make_error(Errc::kClosed, why));
    }
  });
  if (was_up) handlers_.on_down(why);
  set_timer();
}

// ---- who answers

void ToolLink::on_ready(bool is_ready, const std::string& why) {
  if (!is_ready) return stay_down(why);
  identify();
}

void ToolLink::on_told(const Message& message, gem::Acknowledge acknowledge) {
  if (is_up()) return handlers_.on_told(message, std::move(acknowledge));
  const bool is_sample = message.stream == 6 && message.function == 1;  // its moment would be wrong
  if (is_sample) return;
  if (early_.size() < kEarlyMost) {
    const auto is_held = [](const Early& each) { return each.acknowledge != nullptr; };
    if (std::ranges::none_of(early_, is_held)) held_.set_in(kEarlyHeld);
    return early_.push_back({message, std::move(acknowledge)});
  }
  if (acknowledge) acknowledge();
  handlers_.on_remark(
      fmt::format("its {} is lost: more than {} messages came before the tool was identified",
                  secs::name_of(message), kEarlyMost));
}

void ToolLink::acknowledge_early() {
  std::vector<gem::Acknowledge> owed;  // an answer may end the link, and early_ with it
  for (Early& each : early_) {
    if (each.acknowledge) owed.push_back(std::exchange(each.acknowledge, nullptr));
  }
  for (const gem::Acknowledge& each : owed) each();
}

void ToolLink::identify() {
  if (!link_ || !link_->is_ready()) return;
  stage_ = Stage::kAsking;
  if (!link_->identity().model.empty() || options_.profile) return on_model();
  // It has not said who it is with S1F13 or S1F14.
  link_->ask({1, 1, true}, [this, there = is_there_](const Reply& reply) {
    if (!*there || stage_ != Stage::kAsking) return;
    const Item::List* const both = gem::list_of(reply && reply->item ? &*reply->item : nullptr, 2);
    profile_ = both == nullptr ? profile_by_itself("", "")
                               : profile_by_itself(gem::text_of((*both)[0]).value_or(""),
                                                   gem::text_of((*both)[1]).value_or(""));
    go_online();
  });
}

void ToolLink::on_model() {
  const gem::Identity& identity = link_->identity();
  if (!options_.profile) {
    profile_ = profile_by_itself(identity.model, identity.software);
  } else if (!profile_->identity.model.empty() && !identity.model.empty() &&
             profile_->identity.model != identity.model) {
    return stay_down(
        fmt::format("a different tool answers at this address: its model is {}, not {}",
                    identity.model, profile_->identity.model));
  }
  go_online();
}

void ToolLink::go_online() {
  if (is_kept_by_another()) return drop(kOtherHasIt);
  link_->set_timers(timers_of(profile_->link));
  if (!profile_->asks_online) return find_out_name();
  link_->ask({1, 17, true}, [this, there = is_there_](const Reply& reply) {
    if (*there && stage_ == Stage::kAsking) on_online(reply);
  });
}

/// Only a clear no counts: not all know this message.
void ToolLink::on_online(const Reply& reply) {
  const auto refusal = reply ? refusal_in(*reply) : std::nullopt;
  if (!refusal) return find_out_name();
  stay_down(fmt::format("it is off-line, and its operator has to change that ({})", refusal->text));
}

void ToolLink::find_out_name() {
  if (!has_identity_question(*profile_)) return be_up();
  link_->ask(identity_question_of(*profile_), [this, there = is_there_](const Reply& reply) {
    if (*there && stage_ == Stage::kAsking) on_name(reply);
  });
}

void ToolLink::on_name(const Reply& reply) {
  auto memory = memory_in(*profile_, options_.station, reply);
  if (!memory) return stay_down(memory.error().text);
  memory_ = *memory;
  be_up();
}

void ToolLink::be_up() {
  stage_ = Stage::kUp;
  why_down_.clear();
  idle_since_ = net::Runtime::now();
  const auto there = is_there_;  // a callback may end this
  handlers_.on_up();
  if (!*there) return;
  for (Early& each : std::exchange(early_, {})) {
    handlers_.on_told(each.message, std::move(each.acknowledge));
    if (!*there) return;
  }
  for (Question& each : std::exchange(waiting_, {})) {
    each.then({});
    if (!*there) return;
  }
  set_timer();
}

void ToolLink::stay_down(const std::string& why) {
  stage_ = Stage::kDown;
  if (link_ && link_->is_ready()) acknowledge_early();
  early_.clear();
  again_.set(link_ && link_->is_ready() ? net::Runtime::now() + kAskedAgain : kNever);
  why_down_ = why;
  set_timer();
  handlers_.on_down(why);
}

// ---- questions

void ToolLink::when_up(std::function<void(Result<void>)> then) {
  const bool is_full = waiting_.size() + asked_.size() >= limits::kOutstandingCallsPerClient;
  if (is_up() && !is_full) return then({});
  if (is_full || is_kept_by_another()) {
    Result<void> now = make_error(Errc::kClosed, kOtherHasIt);
    if (is_full) {
      now = make_error(Errc::kLimit, "too many calls of this station wait for their answers");
    }
    return runtime_.post([there = is_there_, now, then = std::move(then)] {
      if (*there) then(now);
    });
  }
  waiting_.push_back({net::Runtime::now() + options_.call_timeout, std::move(then)});
  want();
}

void ToolLink::ask(Message message, std::function<void(const Reply&)> done) {
  const bool is_full = waiting_.size() + asked_.size() >= limits::kOutstandingCallsPerClient;
  if (is_up() && !is_full) return send(message, std::move(done));
  when_up([this, message = std::move(message), done = std::move(done)](const Result<void>& up) {
    if (!up) return done(std::unexpected(up.error()));
    send(message, done);
  });
}

void ToolLink::send(const Message& message, std::function<void(const Reply&)> done) {
  const std::uint64_t id = ++last_id_;
  asked_.emplace(id, std::move(done));
  if (!link_) {  // it has gone since the question was free to go
    return runtime_.post([this, there = is_there_, id] {
      if (!*there) return;
      const auto over = asked_.extract(id);
      if (!over.empty()) over.mapped()(make_error(Errc::kClosed, "no link: nothing was sent"));
    });
  }
  link_->ask(message, [this, there = is_there_, id](const Reply& reply) {
    if (!*there) return;
    const auto over = asked_.extract(id);
    if (!over.empty()) over.mapped()(reply);
    if (*there) look();
  });
}

// ---- time

void ToolLink::set_timer() {
  MonotonicTime next = kNever;
  for (const Question& each : waiting_) next = std::min(next, each.deadline);
  if (may_idle()) next = std::min(next, idle_since_ + options_.idle);
  timer_.set(next);
}

void ToolLink::on_time() {
  const MonotonicTime now = net::Runtime::now();
  std::deque<Question> late;
  std::erase_if(waiting_, [&](Question& each) {
    const bool is_late = now >= each.deadline;
    if (is_late) late.push_back(std::move(each));
    return is_late;
  });
  const std::string why = why_down_.empty() ? "no answer yet" : why_down_;
  const auto there = is_there_;  // a callback may end this
  for (const Question& each : late) {
    each.then(
        make_error(Errc::kClosed, "the station cannot be reached; nothing was sent (" + why + ")"));
    if (!*there) return;
  }
  if (may_idle() && now >= idle_since_ + options_.idle) {
    link_.reset();
    stage_ = Stage::kDown;
    again_.cancel();
    handlers_.on_idle();
  }
  set_timer();
}

}  // namespace cohort::stations
