#include "services/running/scheduling/driver/manual_run_sender.h"

#include <fmt/format.h>

#include <string>
#include <utility>

#include "platform/tools/group_rpc.h"
#include "sensors/api.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::scheduling {

namespace {

/// Returns false if the sensor history has only one member, and that member does not confirm that
/// all that it has received is on disk. A member answers a digest query only then.
task::Task<bool> survives_a_crash(client::Process& process) {
  constexpr std::int64_t kNoHours = INT32_MAX;
  const Result<client::GroupView> view = co_await process.look_up(sensors::protocol::kGroup);
  if (!view || view->members.size() > 1) co_return view.has_value();
  client::Destinations to;
  to.groups.push_back(view->group);
  client::Message query = wire::to_message(sensors::DigestQuery{kNoHours});
  const tools::CallOptions options{.order = client::Order::kTotal, .timeout = seconds(5)};
  const auto replies = co_await tools::call(process, std::move(to), sensors::protocol::kDigest,
                                            std::move(query), options);
  co_return replies.has_value();
}

}  // namespace

void ManualRunSender::update() {
  if (is_running_ || !context_->is_active() || context_->book().manual.unsent_runs.empty()) return;
  is_running_ = true;
  context_->process.scheduler().spawn(send_all(shared_from_this()));
}

task::Task<void> ManualRunSender::send_all(std::shared_ptr<ManualRunSender> self) {
  constexpr Duration kRetryDelay = millis(200);
  const DriverContext& context = *self->context_;
  while (context.is_active() && !context.book().manual.unsent_runs.empty()) {
    const bool is_sent = co_await self->send_next();
    if (!is_sent) co_await context.process.scheduler().sleep_for(kRetryDelay);
  }
  self->is_running_ = false;
}

task::Task<bool> ManualRunSender::send_next() {
  const dispatch::ManualRun run = context_->book().manual.unsent_runs.front();
  // The history must never have a run that a power failure could remove from the book.
  const bool is_durable = co_await context_->make_durable();
  if (!is_durable || !context_->is_active()) co_return false;
  const std::string key = context_->state.key_of(run.id);
  auto messages = history_messages_of(context_->book(), run, key);
  Result<void> sent;
  for (std::size_t index = 0; sent && index < messages.size(); ++index) {
    sent =
        co_await send_to_history(context_->process, messages[index].first, messages[index].second);
  }
  // The book keeps the run while the history's disk is full, but must not fill up itself.
  const bool has_room =
      context_->book().manual.unsent_runs.size() < dispatch::limits::kMaxUnsentRuns / 2;
  if (sent && has_room) {
    const bool is_safe = co_await survives_a_crash(context_->process);
    if (!is_safe) co_return false;
  }
  if (!context_->is_active()) co_return false;
  if (sent) {
    failing_since_.reset();
  } else {
    const MonotonicTime since = failing_since_.value_or(context_->now());
    failing_since_ = since;
    if (context_->now() - since < kMaxWait || (has_sensor_service_ && has_room)) co_return false;
    bool is_kept = true;
    for (auto& [entry, message] : messages)
      is_kept = is_kept && backlog_->add(entry, std::move(message));
    if (!is_kept) {
      log_(fmt::format(
          "cannot record run {} in the sensor history: {}; it remains in the lot history", key,
          sent.error().text));
    }
  }
  dispatch::Command confirm = dispatch::ConfirmRun{run.id, run.is_void};
  co_return co_await context_->submit(std::move(confirm));
}

}  // namespace cohort::services::scheduling
