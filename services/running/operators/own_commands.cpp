/// What people ask of the service operators itself: to be let in, users, second persons.
#include <fmt/format.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "services/catalog/causes.h"
#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/operators/api.h"
#include "services/running/operators/legacy_texts.h"
#include "services/running/operators/state.h"

namespace cohort::services::operators {

wire::Message OperatorsState::log_in(const wire::Message& change, const wire::Message& envelope) {
  const std::string name = envelope.text("user");
  const WallTime until{now_.ns + Duration(std::chrono::minutes(change.integer("minutes"))).count()};
  const Result<void> done = people_.log_in(name, envelope, until, now_);
  Event event;
  event.event = done ? "log-in" : "log-in-refused";
  event.who = name.substr(0, limits::kNameBytes);
  event.from = change.text("from");
  if (!done) {
    event.text = refusal_at_level(done.error().text, change.integer("level"));
    trail_.append(event, dated_);
    return refusal({done.error().code, event.text});
  }
  wire::Message answer = success();
  answer.set("user", name).set("roles", to_string(people_.users().at(name).roles));
  answer.set("until_ns", until.ns);
  Command command;
  command.request = change.text("request");
  command.over = true;
  command.answer = answer.encode();
  return note(event, std::move(command));
}

Result<void> OperatorsState::carry_out(const Asked& asked) {
  const Result<AccountCommand> given = wire::from_message<AccountCommand>(asked.change);
  if (!given) return std::unexpected(given.error());
  const auto& [command, user, roles, reason, number, salt, key] = *given;
  const Password password{salt, key};
  if (command == "log-out") {
    people_.log_out(asked.session);
    return {};
  }
  if (command == "change-password") {
    return people_.set_password(asked.event.who, password, asked.session);
  }
  if (command == "approve") return approve(asked, number);
  if (command == "set-password") return people_.set_password(user, password, {});
  if (command == "disable-user") return people_.disable(user);
  if (command == "enable-user") return people_.enable(user);
  if (command == "remove-user") return people_.remove(user);
  const Result<Roles> wanted = parse_roles(roles);
  if (!wanted) return std::unexpected(wanted.error());
  if (command == "set-roles") return people_.set_roles(user, *wanted);
  return people_.add(user, password, *wanted);
}

wire::Values OperatorsState::values_of(const Asked& asked) const {
  wire::Values values;
  const std::uint64_t number = static_cast<std::uint64_t>(asked.change.integer("number"));
  const auto approval = approvals_.find(number);
  if (approval != approvals_.end()) values.set("approved by", approval->second.approved_by);
  const std::string named = asked.change.text("user");
  const auto user = people_.users().find(named.empty() ? asked.event.who : named);
  if (user == people_.users().end()) return values;
  const auto& [password, roles, disabled, failures, locked_until, serials] = user->second;
  const auto sessions = std::ranges::count_if(people_.sessions(), [&](const auto& entry) {
    return entry.second.user == user->first && now_ < entry.second.until;
  });
  values.set("user", user->first).set("roles", to_string(roles));
  values.set("disabled", disabled ? "yes" : "no").set("sessions", std::to_string(sessions));
  if (now_ < locked_until) values.set("locked until", wire::format_timestamp(locked_until));
  // Another salt goes with each password, and says nothing of it.
  constexpr std::size_t kDigits = 8;
  return values.set("password", "of the salt " + to_hex(password.salt).substr(0, kDigits));
}

// ---- second persons

bool OperatorsState::needs_approval(const std::string& service, const wire::Message& change,
                                    std::int64_t level) const {
  const catalog::Command* const row = permission_for(service, command_of(service, change));
  return !people_.empty() && row != nullptr && row->needs_approval &&
         row->approval_feature.level <= std::max<std::int64_t>(level, kFirstLevel) &&
         (row->approval_flag.empty() || change.flag(row->approval_flag));
}

std::optional<wire::Message> OperatorsState::require_approval(const Asked& asked) {
  if (!needs_approval(asked.event.service, asked.change, asked.level)) return std::nullopt;
  std::erase_if(approvals_, [this](const auto& entry) { return entry.second.until <= now_; });
  const Bytes digest = sha256(asked.change.encode());
  const auto found = std::ranges::find_if(approvals_, [&](const auto& entry) {
    const Approval& approval = entry.second;
    return !approval.approved_by.empty() && approval.who == asked.event.who &&
           approval.service == asked.event.service && approval.digest == digest;
  });
  if (found == approvals_.end()) return wait_for_approval(asked, "approval required");
  const std::optional<ApprovalDetails>& approved = found->second.details;
  const bool is_outdated = approved && approved->preview.basis != asked.preview.basis;
  approvals_.erase(found);
  if (!is_outdated) return std::nullopt;
  return wait_for_approval(
      asked, "approval required again, because the plant's model has changed since the request");
}

wire::Message OperatorsState::wait_for_approval(const Asked& asked, std::string_view problem) {
  Event event = asked.event;
  event.event = "refused";
  event.text = refusal_at_level("approval by a second person is required", asked.level);
  const std::uint64_t number = trail_.append(event, dated_);
  if (approvals_.size() >= limits::kApprovals) approvals_.erase(approvals_.begin());
  approvals_[number] = {event.who,
                        event.service,
                        event.command,
                        sha256(asked.change.encode()),
                        {},
                        {now_.ns + limits::kApprovalTime.count()}};
  if (FeatureSet(asked.level).has(feature::kApprovalPreviews)) {
    const wire::Message& record = trail_.records().back().fields;
    approvals_[number].details = {record.text("what"), record.text("reason"), asked.preview};
  }
  return refusal({Errc::kRefused,
                  fmt::format("{}: another authorized user must run "
                              "`cohort approve {}`; then repeat the command",
                              problem, number),
                  std::string(catalog::cause::kApprovalRequired)});
}

Result<void> OperatorsState::approve(const Asked& asked, std::uint64_t number) {
  const auto found = approvals_.find(number);
  if (found == approvals_.end() || found->second.until <= now_) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("no approval request with number {} is pending", number),
                      catalog::cause::kApprovalUnknown);
  }
  Approval& approval = found->second;
  if (people_.empty() || approval.who == asked.event.who) {
    return make_error(Errc::kRefused, "you cannot approve your own request");
  }
  const Roles roles = people_.users().at(asked.event.who).roles;
  const auto may = check_roles(roles, approval.service, approval.command);
  if (!may) return may;
  approval.approved_by = asked.event.who;
  approval.until = {now_.ns + limits::kApprovalTime.count()};
  return {};
}

}  // namespace cohort::services::operators
