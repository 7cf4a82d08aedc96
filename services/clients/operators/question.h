/// Typed queries to a service.
///
/// A query is a struct that declares its name, reply type and fields once, for both client and
/// service (platform/wire/message_fields.h):
///
///     struct SaltQuery {
///       static constexpr std::string_view kQuestion = "salt";
///       using Answer = Salt;
///       std::string user;
///       static void fields(auto& io, auto& x) { io("user", x.user); }
///     };
#pragma once

#include <fmt/format.h>

#include <concepts>
#include <string>
#include <type_traits>
#include <utility>

#include "platform/client/process.h"
#include "platform/task/task.h"
#include "platform/wire/message_fields.h"

namespace cohort::services::operators {

/// Returns the error message used when a service's group does not exist. This happens if the
/// members are not running or are still waiting for logs.
std::string not_running(std::string_view service);
/// Looks up the service's group. Errors: kUnknownGroup, with the text of not_running().
task::Task<Result<client::GroupView>> find_service(client::Process& process, std::string service);

/// Sends a query.
/// Errors: kUnknownGroup (not running), kNotServing (still starting), kRefused with the reply's
/// `error` text, any error of call().
task::Task<Result<client::Message>> read_service(client::Process& process, std::string service,
                                                 std::uint8_t entry, client::Message question);

/// Reads every page of a list, {offset} -> {total, LIST, ..}, and returns the last reply with the
/// complete list.
/// Errors: as for read_service().
task::Task<Result<client::Message>> read_list(client::Process& process, std::string service,
                                              std::uint8_t entry, client::Message question,
                                              std::string list);

template <typename Question>
client::Message to_question(const Question& question) {
  client::Message message;
  message.set("question", Question::kQuestion);
  wire::FieldWriter io(message);
  Question::fields(io, question);
  return message;
}

/// Decodes a reply. Errors: kMalformed.
template <typename Question>
Result<typename Question::Answer> answer_of(const client::Message& message) {
  if constexpr (std::same_as<typename Question::Answer, client::Message>)
    return message;
  else
    return wire::from_message<typename Question::Answer>(message);
}

/// Sends a typed query. Errors: as for read_service(), and kMalformed.
template <typename Question>
task::Task<Result<typename Question::Answer>> ask_service(client::Process& process,
                                                          std::string service, std::uint8_t entry,
                                                          Question question) {
  const Result<client::Message> answer =
      co_await read_service(process, std::move(service), entry, to_question(question));
  if (!answer) co_return std::unexpected(answer.error());
  co_return answer_of<Question>(*answer);
}

/// Decodes `message` as one of Questions, passes it to `answer` and encodes the result. Returns
/// {error} if the query is unknown or `answer` fails.
template <typename... Questions, typename Answer>
client::Message answer_question(const client::Message& message, const Answer& answer) {
  const std::string word = message.text("question");
  client::Message result;
  const auto take = [&]<typename Question>(std::type_identity<Question>) {
    if (word != Question::kQuestion) return false;
    const Result<Question> question = wire::from_message<Question>(message);
    Result<typename Question::Answer> answered =
        question ? answer(*question) : std::unexpected(question.error());
    if constexpr (std::same_as<typename Question::Answer, client::Message>) {
      if (answered) result = std::move(*answered);
    } else {
      if (answered) result = wire::to_message(*answered);
    }
    if (!answered)
      result.set("error", answered.error().text).set("cause", cause_of(answered.error()));
    return true;
  };
  if ((take(std::type_identity<Questions>{}) || ...)) return result;
  std::string words;
  ((words += fmt::format("{}{}", words.empty() ? "" : ", ", Questions::kQuestion)), ...);
  return result.set("error", fmt::format("unknown query '{}'; allowed: {}", word, words));
}

}  // namespace cohort::services::operators
