#include "services/clients/operators/service_call.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/text.h"
#include "platform/client/tooling.h"
#include "platform/tools/group_rpc.h"
#include "services/clients/operators/local_reads.h"

namespace cohort::services::operators {

namespace {

constexpr Duration kLocalReadTimeout = millis(500);

/// Returns the process's flag for prefer_local_reads(), which is null unless it is set.
std::shared_ptr<void>& local_reads_flag(client::Process& process) {
  return client::Tooling(process).shared("local reads");
}

}  // namespace

void prefer_local_reads(client::Process& process) {
  local_reads_flag(process) = std::make_shared<bool>(true);
}

std::string not_running(std::string_view service) {
  return "the service " + std::string(service) +
         " is not running, or is waiting for its logs; check cohort services and cohort logs";
}

task::Task<Result<client::GroupView>> find_service(client::Process& process, std::string service) {
  Result<client::GroupView> view = co_await process.look_up(service);
  if (view || view.error().code != Errc::kUnknownGroup) co_return view;
  co_return make_error(Errc::kUnknownGroup, not_running(service));
}

task::Task<Result<client::Message>> read_service(client::Process& process, std::string service,
                                                 std::uint8_t entry, client::Message question) {
  const Result<client::GroupView> view = co_await find_service(process, service);
  if (!view) co_return std::unexpected(view.error());
  const auto local = std::ranges::find(view->members, process.id().site(), &ProcessId::site);
  if (local != view->members.end() && local_reads_flag(process)) {
    client::Destinations to;
    to.processes.push_back(*local);
    tools::CallOptions options;
    options.timeout = kLocalReadTimeout;
    auto replies = co_await tools::call(process, std::move(to), entry, question, options);
    if (replies && !replies->front().message.has("error")) {
      co_return std::move(replies->front().message);
    }
  }
  Result<client::Message> answer =
      co_await tools::read_data(process, view->group, entry, std::move(question));
  if (answer && answer->has("error")) co_return std::unexpected(refusal_of(*answer));
  co_return answer;
}

task::Task<Result<client::Message>> read_list(client::Process& process, std::string service,
                                              std::uint8_t entry, client::Message question,
                                              std::string list) {
  client::Message::List all;
  while (true) {
    question.set("offset", static_cast<std::uint64_t>(all.size()));
    Result<client::Message> answer = co_await read_service(process, service, entry, question);
    if (!answer) co_return answer;
    const client::Message::List page = answer->list(list);
    all.insert(all.end(), page.begin(), page.end());
    if (page.empty() || std::ssize(all) >= answer->integer("total")) {
      answer->set(list, std::move(all));
      co_return answer;
    }
  }
}

task::Task<Result<client::Message>> change_service(client::Process& process, std::string service,
                                                   std::uint8_t entry, client::Message change,
                                                   tools::UpdateMode mode) {
  const Result<client::GroupView> view = co_await find_service(process, service);
  if (!view) co_return std::unexpected(view.error());
  Result<client::Message> answer =
      co_await tools::update_data(process, view->group, entry, std::move(change), mode);
  if (answer && !answer->flag("ok")) co_return std::unexpected(refusal_of(*answer));
  co_return answer;
}

task::Task<Result<client::Message>> command_service(client::Process& process, std::string service,
                                                    std::uint8_t entry, client::Message change,
                                                    Person person, tools::UpdateMode mode) {
  std::optional<Result<client::Message>> through =
      co_await command(process, service, change, person);
  if (through) co_return std::move(*through);
  if (!person.seen().empty()) change.set("seen", person.seen());
  if (!person.name().empty()) change.set("who", person.name());
  co_return co_await change_service(process, std::move(service), entry, std::move(change), mode);
}

Result<void> check_length(std::string_view what, std::string_view text, std::size_t max) {
  if (text.size() <= max) return {};
  const bool is_wide = std::ranges::any_of(text, [](char c) { return (c & '\x80') != 0; });
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{} has {} bytes; allowed: {}{}", what, text.size(), max,
                                is_wide ? " (in UTF-8, é takes 2 bytes and 膜 takes 3)" : ""));
}

Result<void> check_characters(std::string_view what, std::string_view text, std::size_t max) {
  const std::size_t characters = characters_in(text);
  if (characters <= max) return {};
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{} has {} characters; allowed: {}", what, characters, max));
}

}  // namespace cohort::services::operators
