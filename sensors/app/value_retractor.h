/// Makes the stored measurements follow the corrections and undos of the lot history. It compares
/// stored marks with stored values, so it also completes work that a crash has interrupted.
#pragma once

#include <functional>

#include "platform/client/process.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

class ValueRetractor {
 public:
  struct Handlers {
    std::function<bool()> is_in_charge;  ///< True for the oldest member, once its store is whole.
    std::function<task::Task<Result<client::Message>>(client::Message)> send_change;
    std::function<void(std::string_view)> log;
  };

  /// Requires: process and store outlive it.
  ValueRetractor(client::Process& process, const StoreView& store, Handlers handlers)
      : process_(process), store_(store), handlers_(std::move(handlers)) {}

  /// Waits for feature::kLotRecords, and works until the process closes.
  task::Task<void> run();
  /// Requests a search soon, because a void mark has been stored.
  void notify() { polls_ = 0; }

 private:
  task::Task<Result<void>> retract();

  client::Process& process_;
  const StoreView& store_;
  Handlers handlers_;
  std::uint64_t polls_ = 0;  ///< Polls since the last notification.
};

}  // namespace cohort::sensors
