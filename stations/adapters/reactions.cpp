#include "stations/adapters/reactions.h"

#include <fmt/format.h>

#include <utility>

namespace cohort::stations {
namespace {

/// Events about an operator's own material are never answered, so the oldest events are dropped.
constexpr std::size_t kMaxPendingReactions = 64;
constexpr std::size_t kMaxReplicatedEventBytes = 4'000;

bool is_same_carrier(const ToolEvent& first, const ToolEvent& second) {
  return (!first.carriers.empty() && first.carriers == second.carriers) ||
         (first.port != 0 && first.port == second.port);
}

bool names_only_port(const ToolEvent& event) {
  return event.port != 0 && event.jobs.empty() && event.carriers.empty();
}

bool supersedes(const ToolEvent& later, const ToolEvent& earlier) {
  if (later.digest == earlier.digest) return true;
  // The earlier event was about the port's previous carrier, whose removal was not reported.
  if (names_only_port(earlier) && later.id == earlier.id && later.port == earlier.port) return true;
  const bool are_waits = later.means == Meaning::kCarrierWaiting && earlier.means == later.means;
  return (are_waits || later.means == Meaning::kCarrierRemoved) && is_same_carrier(later, earlier);
}

}  // namespace

Reactions::Reactions(ToolLink& link, CarrierWatch& carriers, JobLedger& ledger, Handlers handlers)
    : link_(link), carriers_(carriers), ledger_(ledger), handlers_(std::move(handlers)) {}

void Reactions::link_up(const ToolNotes& saved_notes) {
  is_spool_drained_ = false;
  if (!saved_notes.pending_events) return;
  saved_ = *saved_notes.pending_events;
  pending_.clear();
  for (const PendingEvent& each : saved_) {
    const secs::Message message{6, each.function, true,
                                secs::decode(each.body).value_or(secs::Item())};
    if (auto event = parse_tool_event(*link_.profile(), message))
      pending_.push_back({std::move(*event), each});
  }
}

void Reactions::on_spool_drained() {
  is_spool_drained_ = true;
  answer_pending();
}

void Reactions::on_event(const ToolEvent& event, const secs::Message& message) {
  pending_.remove_if([&event](const Pending& each) { return supersedes(event, each.event); });
  const bool needs_answer = event.means == Meaning::kCarrierWaiting || !event.run.empty();
  // An event without any identification cannot be matched to a job that does not exist yet.
  const bool is_identified = !event.jobs.empty() || !event.carriers.empty() || event.port != 0;
  if (needs_answer && (is_identified || !jobs_.empty())) {
    if (pending_.size() == kMaxPendingReactions) pending_.pop_front();
    pending_.push_back(
        {event, {message.function, secs::encode(message.item.value_or(secs::Item()))}});
  }
  answer_pending();
}

void Reactions::add_job(const Job& job) {
  jobs_.insert_or_assign(job.key, job);
  answer_pending();
}

void Reactions::forget_carrier(const std::string& carrier) {
  pending_.remove_if([&](const Pending& each) {
    const std::optional<Job> job = find_job(each.event);
    return (job ? job->carrier_of(0).id : each.event.carrier()) == carrier;
  });
  save();
}

std::optional<Job> Reactions::find_job(const ToolEvent& event) {
  std::vector<Job> candidates;
  for (const auto& [key, job] : jobs_) {
    const Attribution found =
        attribute_event(link_.profile()->job, job, ledger_.tool_job(key), event);
    if (found.lots == 0 || !found.is_possible()) continue;
    if (found.match == Match::kNamed) return with_lots(job, found.lots);
    candidates.push_back(with_lots(job, found.lots));
  }
  if (candidates.size() != 1 || event.is_incomplete) return std::nullopt;
  return candidates.front();
}

bool Reactions::answer(const ToolEvent& event) {
  std::optional<Job> job = find_job(event);
  if (!job) return false;
  if (event.means == Meaning::kCarrierWaiting) {
    return carriers_of(*job).size() == 1 && carriers_.on_waiting(job->carrier_of(0).id, event);
  }
  for (LotCarrier& each : job->carriers) {
    if (event.port != 0) each.port = event.port;
  }
  link_.run(
      event.run, *job, ledger_.placeholders(job->key),
      [this, id = event.id.value_or(0)](const ConversationResult& result) {
        if (result.is_done()) return;
        handlers_.on_error(fmt::format("cannot answer event {} ({})", id.text(), result.error));
      });
  return true;
}

void Reactions::answer_pending() {
  if (is_spool_drained_ && link_.is_up()) {
    pending_.remove_if([this](const Pending& each) { return answer(each.event); });
  }
  save();
}

void Reactions::save() {
  std::vector<PendingEvent> events;
  for (const Pending& each : pending_) {
    if (each.encoded.body.size() <= kMaxReplicatedEventBytes) events.push_back(each.encoded);
  }
  if (events == saved_) return;
  saved_ = events;
  handlers_.on_pending(std::move(events));
}

}  // namespace cohort::stations
