#include "console/bridge/commands/person_desk.h"

#include <filesystem>

#include "console/bridge/commands/service_command.h"
#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/polling/polling.h"
#include "console/models/operations/audit_rows.h"
#include "services/clients/authorization/password.h"
#include "services/clients/authorization/session_file.h"

namespace cohort::console {

namespace operators = services::operators;

namespace {

constexpr Duration kPersonPeriod = seconds(2);

PersonInfo personFrom(const operators::SessionInfo& session) {
  PersonInfo person;
  person.known = true;
  person.hasUsers = !session.open;
  person.user = textFrom(session.user);
  person.roles = textFrom(session.roles);
  person.untilMs = session.until.ns / 1'000'000;
  const Result<operators::Roles> roles = operators::parse_roles(session.roles);
  if (roles && !person.user.isEmpty()) person.refusals = refusalsFor(*roles);
  return person;
}

ApprovalRequest approvalFrom(const operators::ApprovalRow& row) {
  AuditRow record;
  record.service = textFrom(row.service);
  record.command = textFrom(row.command);
  record.what = textFrom(row.what);
  const CommandDraft draft = draftOf(record);
  QStringList preview;
  for (const std::string& line : row.preview) preview += textFrom(line);
  return {.number = qint64(row.number),
          .user = textFrom(row.who),
          .action = draft.action,
          .target = draft.target,
          .command = auditActionText({}, record),
          .reason = textFrom(row.reason),
          .preview = preview.join(QLatin1Char('\n')),
          .approver = textFrom(row.approved_by)};
}

}  // namespace

std::filesystem::path PersonDesk::file() const {
  return operators::session_path(host_.plant().plant.name);
}

operators::Person PersonDesk::person() const {
  if (locked_) return {};
  const auto session = operators::read_session(file());
  return session ? operators::Person(*session, client::Loop::wall_now) : operators::Person();
}

task::Task<void> PersonDesk::run() {
  while (!host_.stopping()) {
    co_await look();
    co_await sleepUntilNextPoll(host_.scheduler(), kPersonPeriod);
  }
}

task::Task<void> PersonDesk::look() {
  const operators::SessionQuery question{person().session()};
  const auto answer = co_await operators::ask(host_.process(), question);
  if (answer) {
    PersonInfo info = personFrom(*answer);
    if (info.hasUsers) {
      // Members of releases 0.1 to 0.3 refuse this query; the list then stays empty.
      const operators::ApprovalsQuery query;
      const auto reply = co_await operators::ask(host_.process(), query);
      const operators::Approvals open = reply.value_or(operators::Approvals());
      for (const auto& row : open.approvals) info.approvals.append(approvalFrom(row));
    }
    tell_(std::move(info));
    co_return;
  }
  PersonInfo nobody;  // a plant without the service takes commands from everybody
  nobody.known = host_.plant().service(operators::kGroup) == nullptr;
  tell_(nobody);
}

void PersonDesk::logIn(const std::string& user, const std::string& password) {
  host_.scheduler().spawn(begin(user, password));
}

void PersonDesk::logOut() {
  host_.scheduler().spawn(end());
}

task::Task<void> PersonDesk::begin(std::string user, std::string password) {
  const Bytes secret = operators::random_bytes(operators::Seal::kKeyBytes);
  const operators::Seal session(secret);
  const auto answer = co_await operators::log_in(
      host_.process(), std::move(user), std::move(password), session, client::Loop::wall_now());
  const Result<void> kept =
      answer ? operators::keep_session(file(), secret) : std::unexpected(answer.error());
  if (kept) locked_ = false;
  if (kept) co_await look();
  tell_(LogInAnswer{kept ? QString() : textFrom(kept.error().text)});
}

/// Even if the plant does not get the message, the session cannot be used here any more.
task::Task<void> PersonDesk::end() {
  const operators::AccountCommand command{"log-out"};
  static_cast<void>(co_await operators::give(host_.process(), command, person()));
  std::error_code error;
  std::filesystem::remove(file(), error);
  co_await look();
  tell_(LogInAnswer{});
}

}  // namespace cohort::console
