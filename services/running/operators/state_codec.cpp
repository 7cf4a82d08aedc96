/// What the state says to questions, and as bytes.
#include <fmt/format.h>

#include <algorithm>

#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/operators/api.h"
#include "services/running/operators/state.h"

namespace cohort::services::operators {

namespace {

constexpr std::size_t kRequestBytes = 64;
constexpr std::size_t kRecordsPerAnswer = 100;

Bytes copy(ByteView bytes) {
  return {bytes.begin(), bytes.end()};
}

Users list(const People& people, WallTime now) {
  Users all;
  for (const auto& [name, user] : people.users()) {
    UserRow& row = all.users.emplace_back(name, to_string(user.roles), user.disabled);
    row.sessions = std::ranges::count_if(people.sessions(), [&](const auto& entry) {
      return entry.second.user == name && now < entry.second.until;
    });
    if (now < user.locked_until) row.locked_until = user.locked_until;
  }
  return all;
}

TrailPage page_of(const Trail& trail, std::uint64_t from) {
  TrailPage page;
  page.last = trail.last();
  for (const Record& record : trail.records()) {
    if (static_cast<std::uint64_t>(record.fields.integer("number")) < from) continue;
    if (page.records.size() == kRecordsPerAnswer) break;
    page.records.push_back({record.fields, line_of(record)});
  }
  return page;
}

Result<Salt> salt_of(const People& people, const std::string& name) {
  const auto user = people.users().find(name);
  if (user != people.users().end()) return Salt{user->second.password.salt};
  return make_error(Errc::kInvalidArgument, fmt::format("there is no user '{}'", name));
}

SessionInfo session_of(const People& people, const Bytes& session) {
  const auto known = people.sessions().find(session);
  if (known == people.sessions().end()) return {people.empty(), {}, {}, {}};
  const auto& [user, until, serials] = known->second;
  return {people.empty(), user, until, to_string(people.users().at(user).roles)};
}

/// Returns the details of a request made below level 5, as far as the audit trail still has them.
ApprovalDetails details_from(const Trail& trail, std::uint64_t number) {
  const std::uint64_t age = trail.last() - number;
  if (age >= trail.records().size()) return {};
  const wire::Message& record = trail.records()[trail.records().size() - 1 - age].fields;
  return {record.text("what"), record.text("reason"), {}};
}

Approvals list_approvals(const std::map<std::uint64_t, Approval>& approvals, const Trail& trail,
                         WallTime now) {
  Approvals pending;
  for (const auto& [number, approval] : approvals) {
    if (approval.until <= now) continue;
    const ApprovalDetails details = approval.details.value_or(details_from(trail, number));
    pending.approvals.push_back({number, approval.who, approval.service, approval.command,
                                 details.what, details.reason, details.preview.lines,
                                 approval.approved_by, approval.until});
  }
  return pending;
}

/// Writes nothing unless a request has details, so that older releases can read the state.
void encode_details(const std::map<std::uint64_t, Approval>& approvals, wire::Encoder& out) {
  const auto has_details = [](const auto& entry) { return entry.second.details.has_value(); };
  if (std::ranges::none_of(approvals, has_details)) return;
  for (const auto& [number, approval] : approvals) {
    out.boolean(approval.details.has_value());
    if (!approval.details) continue;
    out.text(approval.details->what);
    out.text(approval.details->reason);
    out.bytes(approval.details->preview.basis);
    out.varint(approval.details->preview.lines.size());
    for (const std::string& line : approval.details->preview.lines) out.text(line);
  }
}

void decode_details(wire::Decoder& in, std::map<std::uint64_t, Approval>& approvals) {
  if (in.left() == 0) return;
  bool has_details = false;
  for (auto& [number, approval] : approvals) {
    if (!in.boolean()) continue;
    has_details = true;
    ApprovalDetails& details = approval.details.emplace();
    details.what = in.text(limits::kWhatBytes);
    details.reason = in.text(limits::kWhatBytes);
    details.preview.basis = copy(in.bytes(Seal::kKeyBytes));
    details.preview.lines.resize(in.count(limits::kMaxPreviewLines));
    for (std::string& line : details.preview.lines) line = in.text(limits::kMaxPreviewLineBytes);
  }
  if (!has_details) in.fail("unexpected data after the approval requests");
}

}  // namespace

wire::Message OperatorsState::answer(const wire::Message& question, WallTime now) const {
  struct Answers {
    const OperatorsState& state;
    WallTime now;
    Result<Approvals> operator()(const ApprovalsQuery&) const {
      return list_approvals(state.approvals_, state.trail_, now);
    }
    Result<Users> operator()(const UsersQuery&) const { return list(state.people_, state.now_); }
    Result<TrailPage> operator()(const TrailQuery& asked) const {
      return page_of(state.trail_, asked.from);
    }
    Result<Salt> operator()(const SaltQuery& asked) const {
      return salt_of(state.people_, asked.user);
    }
    Result<SessionInfo> operator()(const SessionQuery& asked) const {
      return session_of(state.people_, asked.session);
    }
  };
  return answer_question<UsersQuery, TrailQuery, SaltQuery, SessionQuery, ApprovalsQuery>(
      question, Answers{*this, std::max(now, now_)});
}

Bytes OperatorsState::encode() const {
  wire::Encoder out;
  out.bytes(key_);
  out.process(series_);
  out.zigzag(now_.ns);
  people_.encode_to(out);
  trail_.encode_to(out);
  out.varint(commands_.size());
  for (const auto& [number, command] : commands_) {
    out.varint(number);
    out.text(command.request);
    out.text(command.who);
    out.text(command.service);
    out.text(command.command);
    out.group(command.group);
    out.process(command.process);
    out.boolean(command.over);
    out.bytes(command.answer);
  }
  out.varint(approvals_.size());
  for (const auto& [number, approval] : approvals_) {
    out.varint(number);
    out.text(approval.who);
    out.text(approval.service);
    out.text(approval.command);
    out.bytes(approval.digest);
    out.text(approval.approved_by);
    out.zigzag(approval.until.ns);
  }
  encode_details(approvals_, out);
  return out.take();
}

Result<void> OperatorsState::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  OperatorsState next;
  next.key_ = copy(in.bytes(Seal::kKeyBytes));
  next.series_ = in.process();
  next.now_.ns = in.zigzag();
  next.people_.decode_from(in);
  next.trail_.decode_from(in);
  const std::size_t commands = in.count(limits::kCommandsOpen + limits::kCommandsOver);
  for (std::size_t i = 0; i < commands && !in.failed(); ++i) {
    const std::uint64_t number = in.varint();
    Command command;
    command.request = in.text(kRequestBytes);
    command.who = in.text(limits::kNameBytes);
    command.service = in.text(limits::kNameBytes);
    command.command = in.text(limits::kNameBytes);
    command.group = in.group();
    command.process = in.process();
    command.over = in.boolean();
    command.answer = copy(in.bytes(limits::kAnswerBytes));
    if (!next.commands_.emplace(number, std::move(command)).second) in.fail("duplicate command");
  }
  const std::size_t approvals = in.count(limits::kApprovals);
  for (std::size_t i = 0; i < approvals && !in.failed(); ++i) {
    const std::uint64_t number = in.varint();
    Approval approval;
    approval.who = in.text(limits::kNameBytes);
    approval.service = in.text(limits::kNameBytes);
    approval.command = in.text(limits::kNameBytes);
    approval.digest = copy(in.bytes(Seal::kKeyBytes));
    approval.approved_by = in.text(limits::kNameBytes);
    approval.until.ns = in.zigzag();
    if (!next.approvals_.emplace(number, std::move(approval)).second) in.fail("duplicate approval");
  }
  decode_details(in, next.approvals_);
  const Result<void> finished = in.finish();
  if (finished) *this = std::move(next);
  return finished;
}

}  // namespace cohort::services::operators
