#include "services/running/remote_execution/computing.h"

#include <fmt/format.h>

#include <utility>

#include "platform/base/limits.h"
#include "platform/base/text.h"
#include "platform/tools/group_rpc.h"
#include "services/clients/remote_execution/api.h"

namespace cohort::services::remote_execution {

namespace {

/// Interval between checks for a finished computation.
constexpr Duration kResultPollInterval = millis(50);

/// Converts an exit status to a result. If the program failed, its output is the error message.
Result<Bytes> to_result(const Ended& ended, Result<Bytes> answer) {
  if (ended.signal != 0) {
    return make_error(Errc::kRefused,
                      fmt::format("the program was killed by signal {}", ended.signal));
  }
  if (!answer || ended.exit_code == 0) return answer;
  return make_error(Errc::kRefused,
                    cut_text(std::string(answer->begin(), answer->end()), limits::kTextBytes));
}

}  // namespace

Computing::Computing(client::Process& process, ProgramRunner& runner)
    : process_(process), runner_(runner) {
  process.bind_task(kComputeEntry, {},
                    [this](client::Delivery request) { return serve(std::move(request)); });
}

bool Computing::has_ended(const Ended& ended) {
  const auto found = running_.find(ended.unix_pid);
  if (found == running_.end()) return false;
  found->second = ended;
  return true;
}

task::Task<void> Computing::serve(client::Delivery request) {
  const Result<client::Message> answer = co_await answer_to(request.message);
  // Ignore the result: sending the reply fails only if the caller has exited.
  static_cast<void>(answer ? tools::reply(process_, request, *answer)
                           : tools::abort_reply(process_, request, answer.error().text));
}

task::Task<Result<client::Message>> Computing::answer_to(const client::Message& message) {
  const Result<Computation> asked = wire::from_message<Computation>(message);
  if (!asked) co_return std::unexpected(asked.error());
  const auto program = programs_.find(asked->program);
  if (program == programs_.end()) {
    co_return make_error(
        Errc::kInvalidArgument,
        fmt::format("'{}' is not registered as a compute program at this site", asked->program));
  }
  if (running_.size() >= runner_.processors()) {
    co_return make_error(Errc::kRefused, "all CPUs at this site are in use by other compute jobs");
  }
  const Result<std::uint64_t> pid = runner_.compute(program->second, asked->question);
  if (!pid) co_return std::unexpected(pid.error());
  running_.emplace(*pid, std::nullopt);
  while (!running_.at(*pid)) co_await process_.scheduler().sleep_for(kResultPollInterval);
  const Ended ended = *running_.extract(*pid).mapped();
  Result<Bytes> answer = to_result(ended, runner_.take_answer(*pid));
  if (!answer) co_return std::unexpected(answer.error());
  const Computed computed{std::move(*answer)};
  co_return wire::to_message(computed);
}

}  // namespace cohort::services::remote_execution
