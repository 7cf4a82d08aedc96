/// Allows this process to act on delivered messages only while its site's lease is valid. Also
/// delays a takeover from a failed process until that process can no longer act. Private to
/// platform/client.
/// Ensures: guarantee V11.
/// Source: platform/core/clients.md.
#pragma once

#include <functional>
#include <memory>

#include "platform/client/session.h"
#include "platform/task/task.h"

namespace cohort::client {

class Lease {
 public:
  /// `hold` returns a pointer that keeps this object alive. `on_renewed` is called when the lease
  /// is renewed after may_handle() returned false.
  Lease(const Session& session, std::function<std::shared_ptr<Lease>()> hold,
        std::function<void()> on_renewed)
      : session_(session), hold_(std::move(hold)), on_renewed_(std::move(on_renewed)) {}

  /// Returns true if the session is open and the last lease from the daemon has not expired.
  bool may_act() const;
  /// Checks the lease before a record is handled. If it has expired, starts polling for its
  /// renewal.
  bool may_handle();
  /// Records that processes on removed sites may remain active for another `ms` milliseconds.
  void settle(std::uint64_t ms);
  /// Suspends until the lease is valid and it is safe to take over from failed processes. Returns
  /// false if the session closes.
  static task::Task<bool> until_may_act(std::shared_ptr<Lease> lease);

 private:
  void poll_for_renewal();

  const Session& session_;
  std::function<std::shared_ptr<Lease>()> hold_;
  std::function<void()> on_renewed_;
  MonotonicTime settled_at_{};
  bool is_polling_ = false;
};

}  // namespace cohort::client
