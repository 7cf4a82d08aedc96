#include "services/running/scheduling/storage/body_replicator.h"

#include <algorithm>
#include <iterator>

#include "platform/tools/group_rpc.h"
#include "services/clients/recipes/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::scheduling {

namespace {

constexpr Duration kBodyCheckInterval = seconds(2);
static_assert(std::string_view(recipes::kStorageGroup) == kGroup);

client::Message store_failure(std::string_view why) {
  return client::Message().set("ok", false).set("error", why);
}

}  // namespace

BodyReplicator::BodyReplicator(ServiceMember& member, const SchedulingState& state,
                               BodyStore* store)
    : member_(member), state_(state), store_(store) {
  member.process().bind_update(recipes::kBodyEntry, {}, [this](const client::Delivery& question) {
    return answer(question);
  });
}

std::set<std::string> BodyReplicator::approved() const {
  std::set<std::string> approved;
  for (const auto& [recipe, bodies] : state_.book().book().bodies) {
    for (const dispatch::ApprovedBody& each : bodies) approved.insert(each.body.sha256);
  }
  return approved;
}

/// Handles a recipe body request. If a requested body is not stored locally, returns no reply so
/// that another member can answer.
std::optional<client::Message> BodyReplicator::answer(const client::Delivery& question) {
  if (question.message.has("keep")) return store_body(question.message.text("keep"));
  const std::string sha256 = question.message.text("sha256");
  if (store_ == nullptr || !approved().contains(sha256)) {
    return tools::decline(member_.process(), question);
  }
  const Result<std::string> body = store_->read(sha256);
  const auto facts = body ? recipes::facts_of(*body) : std::unexpected(body.error());
  if (!facts || facts->sha256 != sha256) {
    // Remove the corrupt body so that it is fetched again.
    if (body) record_result(store_->remove(sha256));
    return tools::decline(member_.process(), question);
  }
  return client::Message().set("body", *body);
}

client::Message BodyReplicator::store_body(const std::string& body) {
  if (store_ == nullptr) return store_failure("this member has no recipe storage");
  const auto facts = recipes::facts_of(body);
  if (!facts) return store_failure(facts.error().text);
  if (!approved().contains(facts->sha256)) return store_failure("the recipe body is not approved");
  const Result<void> kept = store_->keep(facts->sha256, body);
  record_result(kept);
  return kept ? client::Message().set("ok", true) : store_failure(kept.error().text);
}

void BodyReplicator::record_result(const Result<void>& done) {
  if (!done && !has_failed_) {
    member_.log("cannot store approved recipes: " + done.error().text);
  }
  has_failed_ = !done.has_value();
}

/// Removes recipe bodies that two consecutive checks found to be unapproved. Removal is delayed
/// because an approval can reappear if the most recent commands are lost in a restart.
void BodyReplicator::remove_unapproved(const std::set<std::string>& stored) {
  const std::set<std::string> wanted = approved();
  std::set<std::string> unapproved;
  std::ranges::set_difference(stored, wanted, std::inserter(unapproved, unapproved.end()));
  for (const std::string& sha256 : unapproved) {
    if (unapproved_.contains(sha256)) record_result(store_->remove(sha256));
  }
  unapproved_ = std::move(unapproved);
}

task::Task<void> BodyReplicator::fetch(std::string sha256) {
  const Result<std::string> body = co_await recipes::read_body(member_.process(), sha256);
  if (body && approved().contains(sha256)) record_result(store_->keep(sha256, *body));
}

task::Task<void> BodyReplicator::run() {
  client::Process& process = member_.process();
  while (store_ != nullptr && !process.closed()) {
    const Result<std::set<std::string>> stored = store_->all();
    if (!stored) record_result(std::unexpected(stored.error()));
    if (stored && state_.is_open()) {
      remove_unapproved(*stored);
      for (const std::string& sha256 : approved()) {
        if (!stored->contains(sha256)) co_await fetch(sha256);
      }
    }
    co_await process.scheduler().sleep_for(kBodyCheckInterval);
  }
}

}  // namespace cohort::services::scheduling
