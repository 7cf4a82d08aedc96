#include <fmt/format.h>

#include <array>

#include "services/clients/sites/api.h"

namespace cohort::services::sites {

namespace {

using client::Message;
using wire::PlantChangeKind;

constexpr std::array<std::pair<std::string_view, PlantChangeKind>, 4> kCommands{
    {{"add", PlantChangeKind::kAddHost},
     {"remove", PlantChangeKind::kRemoveHost},
     {"address", PlantChangeKind::kSetEndpoints},
     {"set-timer", PlantChangeKind::kSetTimer}}};

const Message* row_of(const Message::List& rows, const char* field, const Message::Value& value) {
  for (const Message& row : rows) {
    const Message::Value* const has = row.find(field);
    if (has != nullptr && *has == value) return &row;
  }
  return nullptr;
}

bool listens_at(const Message& host, const std::vector<wire::Endpoint>& endpoints) {
  const Message::List paths = host.list("paths");
  if (paths.size() != endpoints.size()) return false;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    const wire::Endpoint path{paths[i].text("address"),
                              static_cast<std::uint16_t>(paths[i].integer("port"))};
    if (path != endpoints[i]) return false;
  }
  return true;
}

/// `plant`: the daemon's answer "sites".
bool is_so(const Message& plant, const wire::PlantChange& wanted) {
  if (wanted.kind == PlantChangeKind::kSetTimer) {
    const Message::List timers = plant.list("timers");
    const Message* const timer = row_of(timers, "name", wanted.timer.name);
    return timer != nullptr && timer->integer("value_ms") == wanted.timer.value_ms;
  }
  const Message::List hosts = plant.list("hosts");
  const Message* const host =
      row_of(hosts, "site", static_cast<std::int64_t>(wanted.host.site.value));
  if (wanted.kind == PlantChangeKind::kRemoveHost) return host == nullptr;
  return host != nullptr && listens_at(*host, wanted.host.endpoints);
}

/// Errors: kInvalidArgument, kMalformed.
Result<wire::PlantChange> change_from(const Message& message) {
  const Result<Command> command = wire::from_message<Command>(message);
  if (!command) return std::unexpected(command.error());
  wire::PlantChange change;
  const auto known = std::ranges::find(kCommands, std::string_view(command->command),
                                       &std::pair<std::string_view, PlantChangeKind>::first);
  if (known == kCommands.end()) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("unknown command '{}'; allowed: add, remove, address, set-timer",
                                  command->command));
  }
  change.kind = known->second;
  change.timer = {command->timer, command->value_ms.value_or(0)};
  if (change.kind == PlantChangeKind::kSetTimer) return change;
  if (command->site == 0) {
    return make_error(Errc::kInvalidArgument, "'site' is 0; allowed: 1 to 65535");
  }
  change.host.site = SiteId{command->site};
  change.host.name = command->name;
  change.host.witness = command->witness;
  for (const wire::Endpoint& endpoint :
       {wire::Endpoint{command->address, command->port},
        wire::Endpoint{command->second_address, command->second_port}}) {
    if (endpoint.address.empty()) continue;
    if (endpoint.port == 0) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("the port at {} is 0; allowed: 1 to 65535", endpoint.address));
    }
    change.host.endpoints.push_back(endpoint);
  }
  return change;
}

}  // namespace

Command to_command(const wire::PlantChange& change, const std::string& reason) {
  Command command;
  for (const auto& [name, kind] : kCommands) {
    if (kind == change.kind) command.command = name;
  }
  command.reason = reason;
  if (change.kind == PlantChangeKind::kSetTimer) {
    command.timer = change.timer.name;
    command.value_ms = change.timer.value_ms;
    return command;
  }
  const wire::Host& host = change.host;
  command.site = host.site.value;
  command.name = host.name;
  command.witness = host.witness;
  if (!host.endpoints.empty()) {
    command.address = host.endpoints.front().address;
    command.port = host.endpoints.front().port;
  }
  if (host.endpoints.size() > 1) {
    command.second_address = host.endpoints[1].address;
    command.second_port = host.endpoints[1].port;
  }
  return command;
}

task::Task<Result<void>> change(client::Process& process, wire::PlantChange wanted,
                                std::string reason, operators::Person person) {
  const std::optional<Result<Message>> through = co_await operators::command(
      process, kService, wire::to_message(to_command(wanted, reason)), std::move(person));
  if (!through) co_return co_await process.change_plant(std::move(wanted));
  if (!*through) co_return std::unexpected(through->error());
  co_return Result<void>{};
}

wire::Values values_of(const Message& plant, const Message& command) {
  wire::Values values;
  const Message::List timers = plant.list("timers");
  const Message::List hosts = plant.list("hosts");
  const Message* const timer = row_of(timers, "name", command.text("timer"));
  if (timer != nullptr) {
    return values.set(timer->text("name"), fmt::format("{} ms", timer->integer("value_ms")));
  }
  const Message* const host = row_of(hosts, "site", command.integer("site"));
  if (host == nullptr) return values;
  values.set("host", host->text("name")).set("witness", host->flag("witness") ? "yes" : "no");
  std::string place = "address";
  for (const Message& path : host->list("paths")) {
    values.set(place, fmt::format("{}:{}", path.text("address"), path.integer("port")));
    place = "second address";
  }
  return values;
}

task::Task<Message> carry_out(client::Process& process, Message command, bool again) {
  Message answer;
  const Result<wire::PlantChange> wanted = change_from(command);
  if (!wanted) co_return answer.set("ok", false).set("error", wanted.error().text);
  const Result<Message> before = co_await process.inspect("sites");
  const Result<void> done = co_await process.change_plant(*wanted);
  if (done) {
    const Result<Message> after = co_await process.inspect("sites");
    if (before && after) {
      answer.set("changes",
                 wire::changed_values(values_of(*before, command), values_of(*after, command)));
    }
    co_return answer.set("ok", true);
  }
  if (again) {
    const Result<Message> plant = co_await process.inspect("sites");
    if (plant && is_so(*plant, *wanted)) co_return answer.set("ok", true);
  }
  if (done.error().code == Errc::kClosed) answer.set("unknown", true);
  co_return answer.set("ok", false).set("error", done.error().text);
}

}  // namespace cohort::services::sites
