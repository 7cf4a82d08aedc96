#include "services/clients/commands/client.h"

#include <algorithm>

#include "platform/base/assert.h"
#include "services/clients/commands/senders.h"

namespace cohort::services::commands {
namespace {

Reply send_approval(client::Process& process, Request request) {
  operators::AccountCommand command{std::string(request.command->message)};
  command.number =
      static_cast<std::uint64_t>(catalog::integer_of(request.arguments, "number").value_or(0));
  co_return co_await operators::give(process, std::move(command), request.person);
}

struct Sender {
  std::string_view service;
  Reply (*send)(client::Process&, Request);
  task::Task<Result<Preview>> (*preview)(client::Process&, Request);  ///< May be null.
};

constexpr Sender kSenders[] = {
    {"scheduling", send_book_command, preview_book_command},
    {"processing", send_station_command, preview_station_command},
    {"alarms", send_alarm_command, preview_alarm_command},
    {"charts", send_chart_command, preview_chart_command},
    {"sensors", send_sensor_command, preview_sensor_command},
    {"operators", send_approval, nullptr},
};

const Sender& sender_of(const catalog::Command& command) {
  const Sender* const sender = std::ranges::find(kSenders, command.service, &Sender::service);
  COHORT_ASSERT(sender != std::end(kSenders) && !command.fields.empty(),
                "only commands with fields in the catalog can be sent");
  return *sender;
}

/// Checks that no field is missing, and applies the arguments that all commands share.
Result<void> complete(Request& request) {
  const std::string who = catalog::text_of(request.arguments, "who");
  if (!who.empty()) request.who = who;
  const std::string reason = catalog::text_of(request.arguments, "reason");
  if (!reason.empty()) request.person = request.person.because(reason);
  return catalog::check_presence(*request.command, request.arguments);
}

}  // namespace

task::Task<Result<client::Message>> send(client::Process& process, Request request) {
  if (auto valid = complete(request); !valid) co_return std::unexpected(valid.error());
  const Sender& sender = sender_of(*request.command);
  co_return co_await sender.send(process, std::move(request));
}

task::Task<Result<Preview>> preview(client::Process& process, Request request) {
  if (auto valid = complete(request); !valid) co_return std::unexpected(valid.error());
  const Sender& sender = sender_of(*request.command);
  if (sender.preview == nullptr) co_return Preview{};
  co_return co_await sender.preview(process, std::move(request));
}

}  // namespace cohort::services::commands
