#include "platform/tools/action_ledger.h"

#include <set>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/client/tooling.h"
#include "platform/task/event.h"
#include "platform/tools/coordinator_cohort.h"
#include "platform/tools/described.h"
#include "platform/tools/refusal.h"
#include "platform/tools/replicated_data.h"

namespace cohort::tools {

using client::Delivery;
using client::Message;
using client::Tooling;

namespace {

Message request_message(const std::string& key, const std::string& device, Message what) {
  Message request;
  request.set("key", key).set("device", device).set("what", std::move(what));
  return request;
}

Message result_of(ActionState state, Message outcome) {
  Message result;
  result.set("state", static_cast<std::int64_t>(state)).set("outcome", std::move(outcome));
  return result;
}

Message reason(const std::string& why) {
  Message outcome;
  outcome.set("why", why);
  return outcome;
}

}  // namespace

struct ActionLedger::Parts : std::enable_shared_from_this<ActionLedger::Parts> {
  Parts(client::Process& owner, Entries numbers, DeviceAdapter to_devices, ActionLedger& tool)
      : process(owner),
        tooling(owner),
        entries(numbers),
        adapter(std::move(to_devices)),
        ledger(&tool),
        changed(owner.scheduler()),
        cohort(owner, cohort_options()),
        resolutions(owner, resolve_options()),
        described(owner, "actions", [this] { return describe(); }) {}

  client::Process& process;
  Tooling tooling;
  Entries entries;
  DeviceAdapter adapter;
  ActionLedger* ledger;
  ActionTable table;
  task::Event changed;  ///< signalled when the table or a coordinator changes
  client::Process::Subscription views;
  std::map<client::MessageId, Error> refused;  ///< requests that were refused at their delivery
  CoordinatorCohort cohort;
  ReplicatedData resolutions;
  Described described;

  CoordinatorCohort::Options cohort_options();
  ReplicatedData::Options resolve_options();
  void on_request(const Delivery& request);
  void on_result(const Delivery& request, const Message& result);
  Message on_resolve(const Delivery& delivery);
  void on_view(const client::ViewChange& change);
  void report_change(const std::string& key);
  void note(const char* what, const std::string& key) const;
  Message describe() const;

  static task::Task<Message> act(std::shared_ptr<Parts> parts, Computation computation);
  static task::Task<Message> carry_out(std::shared_ptr<Parts> parts, Computation computation,
                                       std::string key);
  static task::Task<std::optional<Message>> ask_first(std::shared_ptr<Parts> parts,
                                                      Computation computation, std::string key);
  static task::Task<std::optional<Message>> execute(std::shared_ptr<Parts> parts, std::string key);
};

CoordinatorCohort::Options ActionLedger::Parts::cohort_options() {
  CoordinatorCohort::Options options;
  options.request_entry = entries.request;
  options.result_entry = entries.result;
  options.on_request = [this](const Delivery& request) { on_request(request); };
  options.action = [this](Computation computation) {
    return act(shared_from_this(), std::move(computation));
  };
  options.apply = [this](const Delivery& request, const Message& result) {
    on_result(request, result);
  };
  return options;
}

ReplicatedData::Options ActionLedger::Parts::resolve_options() {
  ReplicatedData::Options options;
  options.update_entry = entries.resolve;
  options.apply = [this](const Delivery& delivery) { return on_resolve(delivery); };
  return options;
}

/// Records the intent at every member, before any member acts.
void ActionLedger::Parts::on_request(const Delivery& request) {
  const std::string key = request.message.text("key");
  const auto intended = table.intend(key, request.message.text("device"),
                                     request.message.message("what"), request.id);
  if (!intended) {
    refused.emplace(request.id, intended.error());
    return;
  }
  note("ledger.intended", key);
  report_change(key);
}

void ActionLedger::Parts::on_result(const Delivery& request, const Message& result) {
  refused.erase(request.id);
  if (!result.has("state")) return;  // the request was refused
  const std::string key = request.message.text("key");
  table.conclude(key, static_cast<ActionState>(result.integer("state")), result.message("outcome"));
  note("ledger.concluded", key);
  report_change(key);
}

Message ActionLedger::Parts::on_resolve(const Delivery& delivery) {
  const std::string key = delivery.message.text("key");
  const auto resolved =
      table.resolve(key, static_cast<ActionState>(delivery.message.integer("state")),
                    delivery.message.message("outcome"), delivery.message.text("who_and_why"));
  if (!resolved) return refusal(resolved.error());
  note("ledger.resolved", key);
  report_change(key);
  return {};
}

/// The group's state ends with the membership: if this process joins another group, it starts
/// empty.
void ActionLedger::Parts::on_view(const client::ViewChange& change) {
  if (change.view.group == resolutions.group() && !tooling.is_member(change.view.group)) {
    table = {};
    refused.clear();
  }
  changed.pulse();
}

void ActionLedger::Parts::report_change(const std::string& key) {
  changed.pulse();
  if (ledger->on_change) ledger->on_change(*table.find(key));
}

void ActionLedger::Parts::note(const char* what, const std::string& key) const {
  const ExternalAction* const action = table.find(key);
  if (action == nullptr) return;
  wire::HistoryRecord record;
  record.text = what;
  record.group = resolutions.group();
  record.token = action->ordinal;
  record.view = static_cast<std::uint64_t>(action->state);
  record.digest =
      wire::history_digest(ByteView(reinterpret_cast<const std::uint8_t*>(key.data()), key.size()));
  tooling.note(std::move(record));
}

/// What a coordinator does with a request.
task::Task<Message> ActionLedger::Parts::act(std::shared_ptr<Parts> parts,
                                             Computation computation) {
  const auto wrong = parts->refused.find(computation.request.id);
  if (wrong != parts->refused.end()) co_return refusal(wrong->second);
  std::string key = computation.request.message.text("key");
  const Message result = co_await carry_out(parts, std::move(computation), std::move(key));
  co_return result;
}

/// Runs until the action is over or another member coordinates. If several requests have the same
/// key, the first one performs the action and the others wait for its outcome.
task::Task<Message> ActionLedger::Parts::carry_out(std::shared_ptr<Parts> parts,
                                                   Computation computation, std::string key) {
  bool asks_first = computation.role == Role::kTakeover;
  while (computation.is_mine()) {
    const ExternalAction* const action = parts->table.find(key);
    if (action == nullptr) co_return refusal(Errc::kLimit, "the action is no longer in the ledger");
    if (action->state != ActionState::kIntended) {
      COHORT_PROBE("ledger.known_outcome");
      co_return result_of(action->state, action->outcome);
    }
    if (action->owner != computation.request.id) {
      COHORT_PROBE("ledger.waits_for_the_first");
      co_await parts->changed.wait();
      continue;
    }
    if (asks_first && !COHORT_MUTANT("takeover_does_not_ask")) {
      auto known = co_await ask_first(parts, computation, key);
      if (known) co_return std::move(*known);
      asks_first = false;
      continue;
    }
    if (!parts->process.may_act()) {
      COHORT_PROBE("ledger.waits_to_act");
      const bool may = co_await parts->process.until_may_act();
      if (!may) co_return Message{};
      asks_first = true;
      continue;
    }
    auto done = co_await execute(parts, key);
    if (done) co_return std::move(*done);
    asks_first = true;
  }
  co_return Message{};  // the result is dropped, because another member coordinates
}

/// No value if the action never began.
task::Task<std::optional<Message>> ActionLedger::Parts::ask_first(std::shared_ptr<Parts> parts,
                                                                  Computation computation,
                                                                  std::string key) {
  while (computation.is_mine()) {
    const ExternalAction* const action = parts->table.find(key);
    if (action == nullptr || action->state != ActionState::kIntended) co_return std::nullopt;
    const ExternalAction asked = *action;
    const auto word = co_await parts->adapter.ask(asked);
    if (word && word->kind == DeviceWord::Kind::kNeverBegan) {
      COHORT_PROBE("ledger.never_began");
      co_return std::nullopt;
    }
    if (word && word->kind == DeviceWord::Kind::kDone) {
      COHORT_PROBE("ledger.was_done");
      co_return result_of(ActionState::kDone, word->outcome);
    }
    if (word && word->kind == DeviceWord::Kind::kCannotTell) {
      COHORT_PROBE("ledger.cannot_tell");
      co_return result_of(ActionState::kUnknown, reason("the device cannot tell"));
    }
    COHORT_PROBE("ledger.asks_again");
    co_await parts->tooling.scheduler().sleep_for(kAskAgainAfter);
  }
  co_return Message{};
}

/// No value if the outcome is unknown; then the device has to be asked.
task::Task<std::optional<Message>> ActionLedger::Parts::execute(std::shared_ptr<Parts> parts,
                                                                std::string key) {
  const ExternalAction action = *parts->table.find(key);
  parts->note("ledger.execute", key);
  const auto outcome = co_await parts->adapter.execute(action);
  if (outcome) co_return result_of(ActionState::kDone, *outcome);
  if (outcome.error().code == Errc::kRefused) {
    co_return result_of(ActionState::kRefused, reason(outcome.error().text));
  }
  COHORT_PROBE("ledger.execution_unknown");
  co_return std::nullopt;
}

Message ActionLedger::Parts::describe() const {
  Message::List all;
  for (const auto& [key, action] : table.actions()) {
    Message one;
    one.set("key", key).set("device", action.device).set("state", to_text(action.state));
    one.set("attempts", action.attempts).set("what", action.what).set("outcome", action.outcome);
    if (!action.resolved_by.empty()) one.set("resolved_by", action.resolved_by);
    all.push_back(std::move(one));
  }
  Message description;
  description.set("actions", std::move(all));
  return description;
}

ActionLedger::ActionLedger(client::Process& process, Entries entries, DeviceAdapter adapter)
    : parts_(std::make_shared<Parts>(process, entries, std::move(adapter), *this)) {
  const std::weak_ptr<Parts> weak = parts_;
  parts_->views = parts_->tooling.on_any_view([weak](const client::ViewChange& change) {
    if (const auto parts = weak.lock()) parts->on_view(change);
  });
}
ActionLedger::~ActionLedger() = default;

void ActionLedger::attach(GroupId group) {
  parts_->cohort.attach(group);
  parts_->resolutions.attach(group);
}

const ActionTable& ActionLedger::table() const {
  return parts_->table;
}

Bytes ActionLedger::encode_state() const {
  Message::List refused;
  for (const auto& [id, error] : parts_->refused) {
    Message one;
    one.set("request", to_bytes(id)).set("code", static_cast<std::int64_t>(error.code));
    one.set("why", error.text);
    refused.push_back(std::move(one));
  }
  Message state;
  state.set("table", parts_->table.encode()).set("pending", parts_->cohort.encode_state());
  state.set("refused", std::move(refused));
  return state.encode();
}

Result<void> ActionLedger::decode_state(ByteView bytes) {
  auto state = Message::decode(bytes);
  if (!state) return std::unexpected(state.error());
  std::map<client::MessageId, Error> refused;
  for (const Message& one : state->list("refused")) {
    const auto id = message_id_of(one.bytes("request"));
    if (!id) return std::unexpected(id.error());
    refused[*id] = {static_cast<Errc>(one.integer("code")), one.text("why")};
  }
  ActionTable table;
  if (auto decoded = table.decode(state->bytes("table")); !decoded) return decoded;
  if (auto decoded = parts_->cohort.decode_state(state->bytes("pending")); !decoded) {
    return decoded;
  }
  parts_->table = std::move(table);
  parts_->refused = std::move(refused);
  return {};
}

// ---- asking

namespace {

Result<Message> outcome_for_caller(Result<Message> answer) {
  answer = outcome_of(std::move(answer));
  if (!answer) return answer;
  Message outcome = answer->message("outcome");
  switch (static_cast<ActionState>(answer->integer("state"))) {
    case ActionState::kDone:
      return outcome;
    case ActionState::kRefused:
      return make_error(Errc::kRefused, outcome.text("why"));
    default:
      return make_error(Errc::kOutcomeUnknown,
                        outcome.text("why") + ": an operator has to resolve the action");
  }
}

task::Task<Result<Message>> outcome(task::Task<Result<Message>> call) {
  co_return outcome_for_caller(co_await call);
}

task::Task<Result<void>> await_resolution(task::Task<Result<Message>> call) {
  const auto answer = outcome_of(co_await call);
  if (!answer) co_return std::unexpected(answer.error());
  co_return Result<void>{};
}

}  // namespace

task::Task<Result<Message>> perform_action(client::Process& process, GroupId group,
                                           ActionLedger::Entries entries, std::string key,
                                           std::string device, Message what, Duration timeout) {
  return outcome(call_cohort(process, group, entries.request,
                             request_message(key, device, std::move(what)), client::Order::kTotal,
                             timeout));
}

task::Task<Result<void>> resolve_action(client::Process& process, GroupId group,
                                        ActionLedger::Entries entries, std::string key,
                                        ActionState state, Message outcome,
                                        std::string who_and_why) {
  Message change;
  change.set("key", key).set("state", static_cast<std::int64_t>(state));
  change.set("outcome", std::move(outcome)).set("who_and_why", who_and_why);
  return await_resolution(update_data(process, group, entries.resolve, std::move(change)));
}

}  // namespace cohort::tools
