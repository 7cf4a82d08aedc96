/// Keeps this member's stored recipe bodies in sync with the approvals in the book
/// (docs/rules/process.md).
#pragma once

#include <optional>
#include <set>
#include <string>

#include "services/running/member/service_member.h"
#include "services/running/scheduling/state/state.h"
#include "services/running/scheduling/storage/body_store.h"

namespace cohort::services::scheduling {

class BodyReplicator {
 public:
  /// Requires: called before process.connect(); all arguments outlive the object. If `store` is
  /// null, no bodies are stored.
  BodyReplicator(ServiceMember& member, const SchedulingState& state, BodyStore* store);

  /// Fetches missing bodies and removes unapproved ones until the process ends.
  task::Task<void> run();

 private:
  std::optional<client::Message> answer(const client::Delivery& question);
  client::Message store_body(const std::string& body);
  std::set<std::string> approved() const;
  void remove_unapproved(const std::set<std::string>& stored);
  task::Task<void> fetch(std::string sha256);
  /// Logs an error only for the first of several consecutive failures.
  void record_result(const Result<void>& done);

  ServiceMember& member_;
  const SchedulingState& state_;
  BodyStore* store_;
  /// Digests of the recipe bodies that were not approved at the previous check.
  std::set<std::string> unapproved_;
  bool has_failed_ = false;
};

}  // namespace cohort::services::scheduling
