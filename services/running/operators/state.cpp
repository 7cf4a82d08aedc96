#include "services/running/operators/state.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "platform/base/dated.h"
#include "platform/base/feature_table.h"
#include "platform/base/levels.h"
#include "platform/base/text.h"
#include "platform/wire/values.h"
#include "services/catalog/causes.h"
#include "services/catalog/command.h"
#include "services/catalog/text_list.h"
#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/authorization/workstation.h"
#include "services/clients/operators/api.h"
#include "services/running/operators/legacy_texts.h"

namespace cohort::services::operators {

namespace {

std::string digest_of(ByteView bytes) {
  return fmt::format("of {} bytes with SHA-256 {}", bytes.size(), to_hex(sha256(bytes)));
}

/// Of a whole text, such as a recipe, only its digest; of a key or a salt nothing.
wire::Message without_contents(const wire::Message& change) {
  wire::Message known = change;
  for (const auto& [name, value] : change.fields()) {
    const auto* const text = std::get_if<std::string>(&value);
    const auto* const bytes = std::get_if<Bytes>(&value);
    if (text != nullptr && text->find('\n') != std::string::npos) {
      known.set(name, digest_of(Bytes(text->begin(), text->end())));
    } else if (bytes != nullptr && bytes->size() > Seal::kKeyBytes) {
      known.set(name, digest_of(*bytes));
    }
  }
  return known;
}

/// Puts the items of each list field on one line, so that the record has them instead of a digest.
wire::Message with_lists_on_one_line(const std::string& service, wire::Message change) {
  const catalog::Command* const command = catalog::find_message(service, change.text("command"));
  if (command == nullptr) return change;
  for (const catalog::Field& field : command->fields) {
    const std::string list = change.text(field.name);
    if (field.type != catalog::FieldType::kList || !list.contains('\n')) continue;
    change.set(field.name, fmt::format("({})", fmt::join(catalog::split_list(list), "; ")));
  }
  return change;
}

/// The person's own words, which sensors' commands bring as their text.
std::string reason_in(const std::string& service, const wire::Message& change) {
  const bool is_a_note = change.text("change") == "annotate";
  const std::string reason = change.text("reason");
  return reason.empty() && service == "sensors" && !is_a_note ? change.text("text") : reason;
}

/// "lot A-007, slots (3; 4)": all that the command says beside its name, its reason and the time at
/// which it was given, which have fields of their own.
std::string all_words_of(const std::string& service, const wire::Message& change) {
  wire::Message rest = without_contents(change);
  for (const char* name : {"command", "change", "reason", "at_ns"}) rest.erase(name);
  if (service == "sensors" && change.text("change") != "annotate") rest.erase("text");
  if (service == "sensors") rest.erase("level");  // Sent from level 4; only selects the wording.
  return wire::Values().add(rest).text();
}

/// What a record has below level 2, where all members write it alike: "lot A-007, wafers 3",
/// without fractions and lists.
std::string some_words_of(const wire::Message& change) {
  std::string words;
  for (const auto& [name, value] : change.fields()) {
    if (name == "command" || name == "change" || name == "reason") continue;
    std::string text;
    if (const auto* flag = std::get_if<bool>(&value)) text = *flag ? "yes" : "no";
    if (const auto* number = std::get_if<std::int64_t>(&value)) text = std::to_string(*number);
    if (const auto* word = std::get_if<std::string>(&value)) text = *word;
    if (text.find('\n') != std::string::npos) text = digest_of(Bytes(text.begin(), text.end()));
    const auto* bytes = std::get_if<Bytes>(&value);
    if (bytes != nullptr && bytes->size() > Seal::kKeyBytes) {
      text = digest_of(*bytes);
    }
    if (!text.empty()) words += fmt::format("{}{} {}", words.empty() ? "" : ", ", name, text);
  }
  return words;
}

}  // namespace

wire::Message success() {
  wire::Message answer;
  answer.set("ok", true);
  return answer;
}

void OperatorsState::begin(ProcessId by, Bytes key) {
  if (!series_.valid()) series_ = by;
  dated_ = now_;
  key_ = std::move(key);
  // This reply is stored, so it has only the fields that members of every release write.
  wire::Message nobody_knows;
  nobody_knows.set("ok", false)
      .set("error", "all members of operators failed before they heard what came of it");
  for (auto& [number, command] : commands_) {
    if (!command.over) finish(number, "unknown", nobody_knows);
  }
}

wire::Message OperatorsState::forget_people() {
  people_.forget_all();
  approvals_.clear();
  Event event;
  event.event = "users-forgotten";
  event.text = "by the word of who may write at a site: the plant is open until it has a user";
  trail_.append(event, dated_);
  return success();
}

wire::Message OperatorsState::record_service_change(const wire::Message& change) {
  Command command;
  command.request = cut_text(change.text("request"), limits::kNameBytes);
  const auto is_repeat = [&](const auto& entry) { return entry.second.request == command.request; };
  if (std::ranges::any_of(commands_, is_repeat)) return success();
  command.over = true;
  command.answer = success().encode();
  Event event;
  event.in_full = true;
  event.event = "done";
  event.service = change.text("service");
  event.command = change.text("command");
  event.text = change.text("text");
  event.changes = change.list("changes");
  note(event, std::move(command));
  return success();
}

wire::Message OperatorsState::apply(const wire::Message& change) {
  const WallTime at{change.integer("at_ns")};
  const bool is_set_back = is_dated_ahead(now_, at) &&
                           FeatureSet(change.integer("level")).has(feature::kClockCorrections);
  if (is_set_back) follow_clock_back(at, std::chrono::minutes(change.integer("minutes")));
  now_ = std::max(now_, at);
  dated_ = now_;
  const std::string what = change.text("change");
  if (what == "ask") return ask(change);
  if (what == "outcome") return outcome(change);
  if (what == "forget-people") return forget_people();
  if (what == "record") return record_service_change(change);
  return refusal({Errc::kInvalidArgument, fmt::format("unknown change '{}'", what)});
}

/// A clock that was ahead must not lock anybody out until that time has come, nor keep a session
/// open. What is limited in time lasts as long as if it had begun now, and no longer.
void OperatorsState::follow_clock_back(WallTime now, Duration session) {
  now_ = now;
  people_.follow_clock_back(now, session);
  const WallTime latest{now.ns + limits::kApprovalTime.count()};
  for (auto& [number, approval] : approvals_) approval.until = std::min(approval.until, latest);
}

// ---- what people ask for

wire::Message OperatorsState::ask(const wire::Message& change) {
  const std::string request = change.text("request");
  for (const auto& [number, command] : commands_) {
    if (command.request == request) return describe(number, command);
  }
  const wire::Message envelope = change.message("envelope");
  if (envelope.has("user")) return log_in(change, envelope);
  Asked asked;
  asked.event.from = change.text("from");
  asked.level = change.integer("level");
  asked.event.in_full = FeatureSet(asked.level).has(feature::kFullAuditRecords);
  if (const auto known = open(envelope, asked); !known) return refuse(asked, known.error());
  if (const auto allowed = admit(asked); !allowed) return refuse(asked, allowed.error());
  if (change.has("obstacle")) return refuse(asked, {Errc::kRefused, change.text("obstacle")});
  if (change.flag("second_person")) {
    asked.preview =
        wire::from_message<ApprovalPreview>(change.message("preview")).value_or(ApprovalPreview());
    if (auto refused = require_approval(asked)) return std::move(*refused);
  }
  const bool own = asked.event.service == kGroup;
  if (own) {
    const wire::Values before = values_of(asked);
    if (const auto done = carry_out(asked); !done) return refuse(asked, done.error());
    if (asked.event.in_full) asked.event.changes = wire::changed_values(before, values_of(asked));
  }
  asked.event.event = own ? "done" : "asked";
  Command command;
  command.request = request;
  command.group = change.group("group");
  command.process = change.process("process");
  if (own) {
    command.over = true;
    command.answer = success().encode();
  }
  return note(asked.event, std::move(command));
}

wire::Message OperatorsState::note(const Event& event, Command command) {
  const std::uint64_t number = trail_.append(event, dated_);
  command.who = event.who;
  command.service = event.service;
  command.command = event.command;
  const auto is_over = [](const auto& entry) { return entry.second.over; };
  const auto limit = static_cast<std::ptrdiff_t>(limits::kCommandsOver);
  while (std::ranges::count_if(commands_, is_over) >= limit) {
    commands_.erase(std::ranges::find_if(commands_, is_over));
  }
  return describe(number, commands_[number] = std::move(command));
}

/// Also of a command that is refused the record says what it wanted to be.
Result<void> OperatorsState::open(const wire::Message& envelope, Asked& asked) {
  const Result<wire::Message> body = wire::Message::decode(envelope.bytes("body"));
  if (!body) return std::unexpected(body.error());
  asked.change = body->message("change");
  asked.event.service = body->text("service");
  asked.event.command = command_of(asked.event.service, asked.change);
  const std::string& service = asked.event.service;
  const wire::Message shown = FeatureSet(asked.level).has(feature::kManualJobs)
                                  ? with_lists_on_one_line(service, asked.change)
                                  : asked.change;
  asked.event.what = asked.event.in_full ? all_words_of(service, shown) : some_words_of(shown);
  asked.event.reason =
      asked.event.in_full ? reason_in(service, asked.change) : asked.change.text("reason");
  asked.event.seen = body->text("seen");
  if (people_.empty()) {
    if (!FeatureSet(asked.level).has(feature::kWorkstations) || !envelope.has(kWorkstationField))
      return {};
    return make_error(Errc::kRefused,
                      "commands from a workstation require a login, but the plant has no users; "
                      "run cohort users add on a host",
                      catalog::cause::kLoginRequired);
  }
  asked.session = envelope.bytes("session");
  if (asked.session.empty()) {
    return make_error(Errc::kRefused, "login required; run cohort login USER",
                      catalog::cause::kLoginRequired);
  }
  const auto known = people_.sessions().find(asked.session);
  if (known != people_.sessions().end()) asked.event.who = known->second.user;
  const Result<wire::Message> opened = people_.open(asked.session, envelope, now_);
  if (!opened) return std::unexpected(opened.error());
  return {};
}

Result<void> OperatorsState::admit(const Asked& asked) const {
  const auto open =
      std::ranges::count_if(commands_, [](const auto& entry) { return !entry.second.over; });
  if (static_cast<std::size_t>(open) >= limits::kCommandsOpen) {
    return make_error(Errc::kLimit,
                      fmt::format("too many commands in progress ({}); try again later", open));
  }
  if (std::max<std::int64_t>(asked.level, kFirstLevel) <
      first_level_of(asked.event.service, asked.event.command)) {
    return make_error(
        Errc::kRefused,
        fmt::format("'{}' of {} is not a user command", asked.event.command, asked.event.service),
        catalog::cause::kCommandUnknown);
  }
  // Without users everyone may do everything that people can do at all.
  const Roles roles =
      people_.empty() ? Roles(Role::kAdmin) : people_.users().at(asked.event.who).roles;
  return check_roles(roles, asked.event.service, asked.event.command);
}

wire::Message OperatorsState::refuse(Asked& asked, const Error& why) {
  asked.event.event = "refused";
  asked.event.text = refusal_at_level(why.text, asked.level);
  trail_.append(asked.event, dated_);
  return refusal({why.code, asked.event.text, why.cause});
}

// ---- what came of it

wire::Message OperatorsState::outcome(const wire::Message& change) {
  const auto number = static_cast<std::uint64_t>(change.integer("number"));
  const auto found = commands_.find(number);
  if (found != commands_.end() && !found->second.over) {
    finish(number, change.text("outcome"), change.message("answer"), change.list("changes"));
  }
  return success();
}

void OperatorsState::finish(std::uint64_t number, const std::string& outcome,
                            const wire::Message& answer, wire::Message::List changes) {
  Command& command = commands_.at(number);
  Event event;
  event.event = outcome;
  event.of = number;
  event.who = command.who;
  event.service = command.service;
  event.command = command.command;
  event.text = answer.text("error");
  event.changes = std::move(changes);
  trail_.append(event, dated_);
  command.over = true;
  command.answer = answer.encode();
  if (command.answer.size() > limits::kAnswerBytes) command.answer = success().encode();
}

wire::Message OperatorsState::describe(std::uint64_t number, const Command& command) const {
  wire::Message answer = success();
  answer.set("number", number).set("series", series_).set("who", command.who);
  answer.set("group", command.group).set("process", command.process);
  if (!command.over) return answer;
  const auto known = wire::Message::decode(command.answer);
  return answer.set("answer", known ? *known : success());
}

}  // namespace cohort::services::operators
