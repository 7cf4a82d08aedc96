/// The terminal's access to the plant, with the data that all of its users share.
#pragma once

#include <functional>
#include <memory>

#include "platform/task/timeout.h"
#include "services/clients/authorization/cipher.h"
#include "services/clients/commands/client.h"
#include "services/clients/scheduling/api.h"
#include "services/running/gateways/terminal/html.h"

namespace cohort::services::terminal {

struct PlantOptions {
  std::string name;
  /// The secret for cookies and page states. Members that share it can serve each other's pages.
  Bytes secret;
  catalog::Calendar calendar;
  bool has_operators_service = true;
  std::function<WallTime()> wall_now;
  /// Runs `work` in another thread, and then `done` in the caller's.
  std::function<void(std::function<void()> work, std::function<void()> done)> run_in_background;
};

class Plant {
 public:
  /// Time limits. The script waits a little longer, so that it can show the reason for a failure.
  static constexpr Duration kQueryTimeout = seconds(4);
  static constexpr Duration kCommandTimeout = seconds(10);
  /// Maximum number of passwords and result files that are processed at once.
  static constexpr int kMaxBackgroundJobs = 4;

  /// Requires: the process outlives this object.
  Plant(client::Process& process, PlantOptions options);

  client::Process& process() { return process_; }
  const PlantOptions& options() const { return options_; }
  const operators::Cipher& cipher() const { return cipher_; }
  std::int64_t now_ms() const { return options_.wall_now().ns / 1'000'000; }

  /// Errors: kNotServing without a quorum, kOutcomeUnknown after the timeout, and those of `work`.
  template <typename T>
  task::Task<Result<T>> in_time(task::Task<Result<T>> work, Duration timeout = kQueryTimeout) {
    if (!process_.serving())
      co_return make_error(Errc::kNotServing,
                           "this host cannot reach a majority of the plant's hosts");
    auto result = co_await task::within(process_.scheduler(), std::move(work), timeout);
    if (!result) co_return make_error(Errc::kOutcomeUnknown, "the plant does not respond");
    co_return std::move(*result);
  }
  template <typename Answer>
  task::Task<Result<Answer>> ask(typename Answer::Question question) {
    return in_time(scheduling::ask<Answer>(process_, std::move(question)));
  }
  /// Returns true if the plant confirms that it has executed the request.
  task::Task<bool> has_executed(std::int64_t request_id);

  /// Runs slow work without stalling other requests. Errors: kLimit if too much is running.
  task::Task<Result<void>> run_in_background(std::function<void()> work);

  /// Refreshes calendar() if that is due. Keeps the old origin if the query fails.
  task::Task<void> update_calendar();
  const catalog::Calendar& calendar() const { return options_.calendar; }
  /// Formats a plant time as "14:30" if that is today, and with its date otherwise.
  std::string short_time(std::int64_t plant_ms) const;

  /// Returns the plant's current model, which is transferred only if it has changed.
  task::Task<Result<std::shared_ptr<const scheduling::ModelVersions>>> model();

  /// The content of the board, which is the same for all users.
  struct BoardCache {
    Html content;
    std::uint64_t digest = 0;
    MonotonicTime read_at = MonotonicTime::min();
    bool is_updating = false;
  };
  BoardCache board;

 private:
  client::Process& process_;
  PlantOptions options_;
  operators::Cipher cipher_;
  MonotonicTime next_calendar_update_ = MonotonicTime::min();
  std::shared_ptr<const scheduling::ModelVersions> model_;
  int background_jobs_ = 0;
};

}  // namespace cohort::services::terminal
