#include "services/clients/authorization/gate.h"

#include "platform/wire/codec.h"
#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/seal.h"

namespace cohort::services::operators {

namespace {

wire::Message plain_refusal(std::string_view text) {
  wire::Message answer;
  answer.set("ok", false).set("error", text);
  return answer;
}

/// What a service changed is for the audit trail, if that asks for it.
wire::Message without_changes(wire::Message answer) {
  answer.erase("changes");
  return answer;
}

}  // namespace

wire::Message passed_on(const wire::Message& change, ProcessId series, std::uint64_t number) {
  wire::Message command;
  command.set("change", change).set("series", series).set("number", number);
  return command;
}

wire::Message refusal(const Error& error) {
  return plain_refusal(error.text).set("cause", cause_of(error));
}

wire::Message come_through_operators() {
  return plain_refusal(
             "commands must go through the operators service, which is not running; check cohort "
             "services")
      .set("not_yet", true);
}

wire::Message Gate::pass(const wire::Message& message, const Apply& apply) {
  if (!message.has("seal")) {
    if (!is_closed()) return without_changes(apply(message));
    return come_through_operators();
  }
  // An open door lets everything in: also what came through operators, which is newer than it.
  const Result<wire::Message> command =
      is_closed() ? open_seal(message, key_) : wire::Message::decode(message.bytes("body"));
  if (!command) {
    return plain_refusal(
        "the command is not signed with this plant's members.secret; restart all services after "
        "changing that file");
  }
  const auto number = static_cast<std::uint64_t>(command->integer("number"));
  if (number == 0) return without_changes(apply(command->message("change")));
  if (const ProcessId series = command->process("series"); series != series_) {
    series_ = series;
    answers_.clear();
    forgotten_ = 0;
  }
  if (const auto known = answers_.find(number); known != answers_.end()) {
    const auto answer = wire::Message::decode(known->second);
    return answer ? *answer : refusal(answer.error());
  }
  if (number <= forgotten_) {
    wire::Message unknown = plain_refusal(
        "outcome unknown: the command is too old to check whether it was already executed");
    return unknown.set("unknown", true);
  }
  wire::Message answer = apply(command->message("change"));
  if (!command->flag("tell_changes")) answer.erase("changes");
  if (!command->flag("tell_cause")) answer.erase("cause");
  remember(number, answer);
  return answer;
}

void Gate::remember(std::uint64_t number, const wire::Message& answer) {
  Bytes bytes = answer.encode();
  if (bytes.size() > limits::kAnswerBytes) bytes = without_changes(answer).encode();
  if (bytes.size() > limits::kAnswerBytes) {
    wire::Message shorter;
    shorter.set("ok", answer.flag("ok")).set("error", "done; the answer was too long to be kept");
    bytes = shorter.encode();
  }
  answers_.emplace(number, std::move(bytes));
  if (answers_.size() <= limits::kAnswersKept) return;
  forgotten_ = answers_.begin()->first;
  answers_.erase(answers_.begin());
}

Bytes Gate::encode() const {
  wire::Encoder out;
  out.bytes(key_);
  out.process(series_);
  out.varint(forgotten_);
  out.varint(answers_.size());
  for (const auto& [number, answer] : answers_) {
    out.varint(number);
    out.bytes(answer);
  }
  return out.take();
}

Result<void> Gate::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  Gate next;
  next.guard(in.bytes(Seal::kKeyBytes));
  next.series_ = in.process();
  next.forgotten_ = in.varint();
  const std::size_t answers = in.count(limits::kAnswersKept);
  for (std::size_t i = 0; i < answers && !in.failed(); ++i) {
    const std::uint64_t number = in.varint();
    const ByteView answer = in.bytes(limits::kAnswerBytes);
    if (number <= next.forgotten_ ||
        (!next.answers_.empty() && number <= next.answers_.rbegin()->first)) {
      in.fail("replies out of order");
    }
    next.answers_.emplace(number, Bytes(answer.begin(), answer.end()));
  }
  const Result<void> finished = in.finish();
  if (finished) *this = std::move(next);
  return finished;
}

}  // namespace cohort::services::operators
