#include "stations/config/step_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "stations/config/step_reader.h"
#include "stations/host/refusal.h"
#include "stations/notation/item_path.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {
namespace {

constexpr const char* kPlaceholderRule =
    "built-in placeholders (docs/formats/tool-conversations.md), and names from an earlier 'take'";

/// Returns a batch of two lots, so that a list size that is right only for one lot is an error.
Job sample_job(std::string_view conversation) {
  if (conversation == "connect") return {};
  if (conversation.contains("announce") && is_builtin_conversation(conversation)) {
    return job_for_carrier({"CARRIER", 0b11, 1});
  }
  Job job;
  job.key = "JOB";
  job.step = 1;
  job.lots = {"1", "2"};
  job.recipe = job.product = job.recipe_version = "1";
  job.carriers = {{"CARRIER1", 0b11, 1}, {"CARRIER2", 0b1, 2}};
  return job;
}

bool has_request(const ConversationStep& step) {
  return !step.send.empty() || !step.read.empty();
}

}  // namespace

StepChecker::StepChecker(const ToolProfile& profile, std::string conversation)
    : profile_(profile), conversation_(std::move(conversation)), job_(sample_job(conversation_)) {
  if (conversation_ == "queued") taken_["job_state"] = {secs::Item::u1(1)};
  const auto start = profile.steps.find("start");
  const bool precedes_start = job_.key.empty() || conversation_ == "undo" ||
                              conversation_ == "proceed" || conversation_ == "reject";
  if (start == profile.steps.end() || precedes_start) return;
  for (const ConversationStep& each : start->second) {
    if (each.take.contains("tool_job")) taken_["tool_job"] = {secs::Item::u1(1)};
  }
}

void StepChecker::check_step(Reader& reader, const ConversationStep& step,
                             const ConversationStep* previous) {
  if (previous == nullptr || !continues_loop(*previous, step)) {
    if (previous != nullptr && !previous->for_each.empty()) taken_ = taken_before_loop_;
    taken_before_loop_ = taken_;
  }
  // Further errors in a step that could not be read would only be consequences.
  const bool is_readable = !reader.has_fault_below(reader.full_key(""));
  if (is_readable) {
    check_action(reader, step);
    check_mark(reader, step);
    check_condition(reader, "when", step.when);
    check_condition(reader, "unless", step.unless);
    check_request(reader, step);
    check_values(reader, step);
  }
  for (const auto& [name, field] : step.take) taken_[name] = {secs::Item::u1(1)};
  if (is_readable) check_condition(reader, "until", step.until);
  taken_["accepted"] = {secs::Item::boolean(true)};
}

void StepChecker::check_action(Reader& reader, const ConversationStep& step) const {
  const bool waits = !step.wait_events.empty();
  if (!has_request(step) && !waits && !step.outcome) {
    reader.fault("send", "is missing", "a step with send, read, wait_event, outcome or use");
  }
  if (!step.send.empty() && !step.read.empty())
    reader.fault("read", "conflicts with send", "only one of the two keys");
  if (!step.for_each.empty() && (job_.lots.empty() || !split_job(job_, step.for_each))) {
    reader.fault("for_each", "'" + step.for_each + "' is invalid here",
                 "lot, carrier or wafer, except in steps.connect");
  }
  if (step.once && conversation_ != "queued" && is_builtin_conversation(conversation_)) {
    reader.fault("once", "is invalid here", "only in steps.queued and in reactions to events");
  }
  if (waits && (conversation_ == "connect" || !profile_.link.persistent)) {
    reader.fault("wait_event", "would never receive an event",
                 "only with link.persistent, and not in steps.connect");
  }
  for (const char* key : {"fail_event", "max_event_age"}) {
    if (!waits && reader.has(key)) reader.fault(key, "has no effect", "only with wait_event");
  }
  if (step.outcome && (conversation_ != "recover" || has_request(step) || waits ||
                       step.when.empty() || !step.until.empty())) {
    reader.fault("outcome", "is invalid here",
                 "in steps.recover, a step with 'when' that neither sends nor waits");
  }
  if (step.record && (conversation_ != "results" || !has_request(step) || waits)) {
    reader.fault("record", "is invalid here",
                 "in steps.results, a step with send or read that waits for no event");
  }
}

void StepChecker::check_mark(Reader& reader, const ConversationStep& step) const {
  if (!step.starts_processing) return;
  const bool may_repeat = !step.until.empty() && step.wait_events.empty();
  if (conversation_ != "start" || step.send.empty()) {
    reader.fault("starts_processing", "is invalid here", "in steps.start, a step with send");
  } else if (step.is_optional || may_repeat || !step.when.empty() || !step.unless.empty()) {
    reader.fault("starts_processing", "marks a step that could be skipped or repeated",
                 "a step without optional, when, unless and until");
  }
}

void StepChecker::check_request(Reader& reader, const ConversationStep& step) const {
  bool has_code = false;
  if (!step.send.empty()) {
    const auto message = render_message(step.send, scope());
    if (!message) {
      const bool is_placeholder = message.error().cause == tool_cause::kUnknownPlaceholder;
      return reader.fault(
          "send", message.error().text,
          is_placeholder ? kPlaceholderRule : "SML, such as 'S2F41 W <L <A \"START\"> <L>>'");
    }
    if (!secs::is_primary(*message)) {
      return reader.fault("send", secs::name_of(*message) + " is a reply",
                          "a message with an odd function");
    }
    has_code = has_standard_code(*message) || step.code;
    if (!message->wants_reply && (has_code || step.starts_processing)) {
      return reader.fault("send", "requests no reply, so a refusal would go unnoticed",
                          secs::name_of(*message) + " W");
    }
    if (step.starts_processing && !has_code) {
      reader.fault("code", "is missing, and the reply has no standard acknowledge code",
                   "the path to the code");
    }
  }
  if (step.code && (step.send.empty() || (step.accepted.empty() && step.pending.empty()))) {
    return reader.fault("code", "is invalid here", "only with send, and with accepted or pending");
  }
  std::set<ToolValue> listed;
  for (const auto& [key, member] : kReplyCodeLists) {
    if (!has_code && !(step.*member).empty()) {
      reader.fault(key, "has no effect",
                   "only if the reply has a standard acknowledge code, or with 'code'");
    }
    for (const ToolValue& code : step.*member) {
      if (!listed.insert(code).second)
        reader.fault(key, code.text() + " is listed twice", "one meaning for each code");
    }
  }
}

void StepChecker::check_values(Reader& reader, const ConversationStep& step) const {
  const JobScope values = scope();
  const auto check_path = [&reader](std::string_view key, const std::string& path,
                                    const JobScope* with) {
    const auto valid = select_items({}, path, with);
    if (!valid) reader.fault(key, valid.error().text, "a path such as \"2/1\"");
  };
  if (step.code) check_path("code", *step.code, nullptr);
  const EventFields record = step.record.value_or(EventFields());
  for (const auto& [key, member] : kEventFields) {
    if (const auto& field = record.*member) check_path("record", field->path, &values);
  }
  for (const auto& [name, field] : record.values) check_path("record", field.path, &values);
  const TakenValues none;
  for (const auto& [name, field] : step.take) {
    check_path("take", field.path, &values);
    if (name == "accepted" || JobScope(profile_, job_, none).find(name)) {
      reader.fault("take", "'" + name + "' is a built-in placeholder", "another name");
    }
    if (name == "tool_job" && (conversation_ != "start" || !step.for_each.empty())) {
      reader.fault("take", "'tool_job' is invalid here", "in steps.start, a step without for_each");
    }
    if (field.variable ? step.wait_events.empty() : !has_request(step)) {
      reader.fault("take", "'" + name + "' has no source",
                   "a path with send or read, or { variable = ID } with wait_event");
    }
  }
}

void StepChecker::check_condition(Reader& reader, std::string_view key,
                                  const StepCondition& condition) const {
  for (const auto& [name, allowed] : condition) {
    if (const auto value = scope().find(name); !value)
      reader.fault(key, value.error().text, kPlaceholderRule);
    if (allowed.empty()) reader.fault(key, "lists no value for " + name, "at least one value");
    for (const ToolValue& each : allowed) {
      const auto text = render_text(each.text(), scope());
      if (!text) reader.fault(key, text.error().text, kPlaceholderRule);
    }
  }
}

void StepChecker::check_conversation(Reader& table, const Steps& steps) const {
  const auto marks = std::ranges::count(steps, true, &ConversationStep::starts_processing);
  if (conversation_ == "start" && marks != 1) {
    table.fault(conversation_, fmt::format("has {} steps with starts_processing = true", marks),
                "exactly one: the step after which wafers may have been processed");
  }
  const auto has_outcome = [](const ConversationStep& step) { return step.outcome.has_value(); };
  const bool names_job = mentions(steps, "{job}") || mentions(steps, "{tool_job}") ||
                         mentions(steps, "{lot}") || mentions(steps, "{carrier}");
  if (conversation_ == "recover" && (!names_job || std::ranges::none_of(steps, has_outcome))) {
    table.fault(
        conversation_, "cannot establish the outcome of this particular job",
        "steps that look for {job}, {tool_job}, {lot} or {carrier}, and a step with 'outcome'");
  }
  const auto has_record = [](const ConversationStep& step) { return step.record.has_value(); };
  if (conversation_ == "results" && std::ranges::none_of(steps, has_record)) {
    table.fault(conversation_, "records no measurements", "at least one step with 'record'");
  }
}

}  // namespace cohort::stations
