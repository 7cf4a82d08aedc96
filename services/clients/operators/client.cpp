#include <algorithm>

#include "platform/tools/coordinator_cohort.h"
#include "services/catalog/released_texts.h"
#include "services/clients/authorization/password.h"
#include "services/clients/operators/api.h"
#include "services/clients/operators/service_call.h"

namespace cohort::services::operators {

struct Person::Session {
  Seal seal;
  std::function<WallTime()> now;
  std::uint64_t last = 0;

  /// Of its own in the session, and greater than those of long ago.
  std::uint64_t next_serial() {
    last = std::max(last + 1, static_cast<std::uint64_t>(now().ns));
    return last;
  }
};

Person::Person(Seal session, std::function<WallTime()> now)
    : session_(std::make_shared<Session>(std::move(session), std::move(now))) {}

Person Person::seeing(std::string what) const {
  Person person = *this;
  person.seen_ = std::move(what);
  return person;
}

Person Person::because(std::string reason) const {
  Person person = *this;
  person.reason_ = std::move(reason);
  return person;
}

Person Person::named(std::string name) const {
  Person person = *this;
  person.name_ = std::move(name);
  return person;
}

Bytes Person::session() const {
  return session_ ? session_->seal.key() : Bytes{};
}

client::Message Person::close(const std::string& service, const client::Message& change) const {
  // Members of every release take the record's reason from there; services pass over it.
  client::Message explained = change;
  if (!reason_.empty() && change.text("reason").empty()) explained.set("reason", reason_);
  client::Message body;
  body.set("service", service).set("change", std::move(explained));
  if (!seen_.empty()) body.set("seen", seen_);
  if (!name_.empty()) body.set("who", name_);
  client::Message envelope;
  if (!session_) return envelope.set("body", body.encode());
  body.set("serial", session_->next_serial());
  envelope = session_->seal.close(body);
  return envelope.set("session", session_->seal.key());
}

Error refusal_of(const client::Message& answer) {
  const Errc code = answer.flag("unknown")   ? Errc::kOutcomeUnknown
                    : answer.flag("not_yet") ? Errc::kNotServing
                                             : Errc::kRefused;
  Error error{code, answer.text("error")};
  if (code != Errc::kRefused) return error;
  error.cause = answer.text("cause");
  if (error.cause.empty()) error.cause = catalog::released_refusal_cause(error.text);
  return error;
}

namespace {

task::Task<Result<client::Message>> send(client::Process& process, GroupId group,
                                         client::Message envelope) {
  Result<client::Message> answer =
      co_await tools::call_cohort(process, group, kRequestEntry, std::move(envelope));
  if (!answer || answer->flag("ok")) co_return answer;
  co_return std::unexpected(refusal_of(*answer));
}

}  // namespace

task::Task<std::optional<Result<client::Message>>> command(client::Process& process,
                                                           std::string service,
                                                           client::Message change, Person person) {
  const Result<client::GroupView> view = co_await process.look_up(kGroup);
  if (!view && view.error().code == Errc::kUnknownGroup) co_return std::nullopt;
  if (!view) co_return std::unexpected(view.error());
  Result<client::Message> answer =
      co_await send(process, view->group, person.close(service, change));
  co_return std::optional(std::move(answer));
}

task::Task<Result<LogIn>> log_in(client::Process& process, std::string user, std::string password,
                                 Seal session, WallTime now) {
  SaltQuery question;
  question.user = user;
  const Result<Salt> known = co_await ask(process, question);
  if (!known) co_return std::unexpected(known.error());
  const Result<Seal> seal = password_seal(password, known->salt);
  if (!seal) co_return std::unexpected(seal.error());
  co_return co_await log_in_with_key(process, std::move(user), *seal, std::move(session), now);
}

task::Task<Result<LogIn>> log_in_with_key(client::Process& process, std::string user, Seal key,
                                          Seal session, WallTime now) {
  client::Message body;
  body.set("session", session.key()).set("serial", now.ns);
  client::Message envelope = key.close(body);
  envelope.set("user", user);
  const Result<client::GroupView> view = co_await find_service(process, kGroup);
  if (!view) co_return std::unexpected(view.error());
  const Result<client::Message> answer = co_await send(process, view->group, std::move(envelope));
  if (!answer) co_return std::unexpected(answer.error());
  co_return wire::from_message<LogIn>(*answer);
}

task::Task<Result<client::Message>> give(client::Process& process, AccountCommand command,
                                         Person person) {
  const Result<client::GroupView> view = co_await find_service(process, kGroup);
  if (!view) co_return std::unexpected(view.error());
  co_return co_await send(process, view->group, person.close(kGroup, wire::to_message(command)));
}

}  // namespace cohort::services::operators
