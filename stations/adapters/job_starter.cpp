#include "stations/adapters/job_starter.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"
#include "stations/config/standard_steps.h"
#include "stations/host/result_baseline.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {
namespace {

using StepStatus = ConversationResult::Status;

Steps::const_iterator marked_step(const ToolProfile& profile) {
  return std::ranges::find(steps_for(profile, "start"), true, &ConversationStep::starts_processing);
}

/// Such steps set state that the whole tool shares, for example the selected recipe.
bool has_steps_before_mark(const ToolProfile& profile) {
  return marked_step(profile) != steps_for(profile, "start").begin();
}

/// Returns true if the host could take any carrier at the tool for one of the job's.
bool lacks_confirmed_port(const ToolProfile& profile, const Job& job) {
  const auto names_only_its_port = [](const EventRule& rule) {
    const bool needs_answer = rule.means == Meaning::kCarrierWaiting || !rule.run.empty();
    return needs_answer && (rule.fields.port || rule.at_port != 0) && !rule.fields.carrier &&
           !rule.fields.job;
  };
  return (job.is_hand_loaded || (profile.job.needs_known_port && job.to.empty())) &&
         std::ranges::any_of(profile.events, names_only_its_port) &&
         std::ranges::any_of(carriers_of(job),
                             [](const LotCarrier& each) { return each.port == 0; });
}

std::string rejection_text(const Job& job, const std::string& error,
                           const std::string& carrier_error) {
  return fmt::format("the tool rejected job {} ({}){}{}", job.key, error,
                     carrier_error.empty() ? "" : "; ", carrier_error);
}

StartReply start_reply(const ToolLink& link, const Job& job, StartOutcome outcome,
                       std::string reason) {
  StartReply reply{outcome, std::move(reason), {.key = job.key}};
  reply.status.forgets = !link.profile()->job.keeps_history;
  reply.status.memory_since_ns = link.memory().since_ns;
  return reply;
}

}  // namespace

bool needs_preparation(const ToolProfile& profile) {
  return profile.link.persistent || has_steps_before_mark(profile) || !is_cohort_station(profile);
}

JobStarter::JobStarter(Parts parts)
    : parts_(std::move(parts)), job_list_query_(parts_.link, [this] {
        parts_.on_malformed(
            "the tool does not answer the job list query (S14F1); jobs start without a check for "
            "duplicates");
      }) {}

// ---- preparation

JobStarter::Handle JobStarter::preparation_of(const Job& job) {
  Handle& preparation = preparations_[job.key];
  if (!preparation) {
    preparation = std::make_shared<Preparation>();
    preparation->received_at = parts_.link.io().now();
  }
  if (!preparation->is_running) preparation->job = parts_.carriers.with_ports(job);
  return preparation;
}

/// Another run or a new session may have changed what the preparation set up.
bool JobStarter::is_valid(const Preparation& preparation) const {
  const bool is_disturbed = has_steps_before_mark(*parts_.link.profile()) &&
                            preparation.run_changes != parts_.ledger.run_changes();
  return preparation.valid_until > parts_.link.io().now() && !is_disturbed &&
         preparation.session == parts_.listener.session() &&
         parts_.listener.check_ready(preparation.received_at).has_value();
}

bool JobStarter::has_work() const {
  return std::ranges::any_of(preparations_,
                             [](const auto& each) { return each.second->is_explicit; });
}

void JobStarter::prepare(const Job& job, bool is_resumed, Prepared done) {
  const Handle preparation = preparation_of(job);
  const bool is_first = !std::exchange(preparation->is_explicit, true);
  if (is_first && is_resumed && !half_made_) half_made_ = preparation->job;
  begin(preparation, std::move(done));
}

void JobStarter::begin(const Handle& preparation, Prepared done) {
  if (lacks_confirmed_port(*parts_.link.profile(), preparation->job)) {
    const char* const remedy = preparation->job.is_hand_loaded
                                   ? "track in with --port"
                                   : "let vehicles deliver to its ports";
    return done(
        make_error(Errc::kInvalidArgument,
                   fmt::format("the tool identifies carriers only by their load port, but none was "
                               "confirmed; set carriers.ports in its profile, and {}",
                               remedy)));
  }
  const bool is_exclusive = has_steps_before_mark(*parts_.link.profile());
  for (const auto& [key, other] : preparations_) {
    const bool is_blocking = other == preparation
                                 ? other->is_running || is_undoing_
                                 : is_exclusive && (other->is_running || is_valid(*other));
    if (is_blocking)
      return done(
          make_error(Errc::kLimit, "the tool is being set up for job " + key, tool_cause::kBusy));
  }
  if (is_valid(*preparation)) return done({});
  preparation->is_running = true;
  preparation->valid_until.reset();
  preparation->carrier_error.clear();
  preparation->done = std::move(done);
  parts_.listener.when_synchronized(!parts_.jobs.has_work(),
                                    [this, preparation](const Result<void>& synchronized) {
                                      on_synchronized(preparation, synchronized);
                                    });
}

void JobStarter::on_synchronized(const Handle& preparation, const Result<void>& synchronized) {
  if (!synchronized) return end_preparation(preparation, synchronized);
  if (auto ready = parts_.listener.check_ready(preparation->received_at); !ready)
    return end_preparation(preparation, std::move(ready));
  preparation->session = parts_.listener.session();
  undo([this, preparation] {
    if (!half_made_ && parts_.link.is_up()) return check_other_jobs(preparation);
    end_preparation(
        preparation,
        parts_.link.is_up()
            ? make_error(Errc::kClosed, "the tool did not answer steps.undo",
                         tool_cause::kReplyTimeout)
            : make_error(Errc::kClosed, "the link to the tool broke", tool_cause::kLinkLost));
  });
}

void JobStarter::undo(const std::function<void()>& then) {
  if (!half_made_) return then();
  ConversationRequest request{steps_for(*parts_.link.profile(), "undo"), *half_made_};
  // It is not known how far the job got, so the tool may reject any of the steps.
  for (ConversationStep& each : request.steps) each.is_optional = true;
  is_undoing_ = true;
  parts_.link.run(std::move(request), [this, then](const ConversationResult& result) {
    is_undoing_ = false;
    if (result.status != StepStatus::kNoReply && !result.has_unanswered_request) half_made_.reset();
    then();
  });
}

/// A preparation continues after an unanswered query. If the tool restarted in the meantime, it may
/// be down, so the job must wait for the new session's synchronization.
bool JobStarter::end_if_session_lost(const Handle& preparation) {
  const bool is_same_session =
      parts_.link.is_up() && preparation->session == parts_.listener.session();
  if (is_same_session || COHORT_MUTANT("setup_outlives_session")) return false;
  end_preparation(preparation, make_error(Errc::kClosed,
                                          "the session with the tool ended during the job's setup",
                                          tool_cause::kLinkLost));
  return true;
}

/// The tool may have a job that the plant has lost in a restore, or that an operator has created.
/// Check before accepting the carrier, because accepting it would start that job.
void JobStarter::check_other_jobs(const Handle& preparation) {
  const ToolProfile& profile = *parts_.link.profile();
  if (profile.job.by == JobMethod::kRemoteCommand || is_cohort_station(profile) ||
      COHORT_MUTANT("other_jobs_unchecked"))
    return check_carriers(preparation);
  job_list_query_.ask(job_list_query(), [this, preparation](const ToolLink::Reply& reply) {
    if (!reply) return end_preparation(preparation, std::unexpected(reply.error()));
    const auto other = find_conflicting_job(*reply, preparation->job);
    if (!other) return check_carriers(preparation);
    end_preparation(preparation,
                    make_error(Errc::kRefused,
                               fmt::format("the tool already has job {} for the same wafers; "
                                           "cancel it at the tool, or let it finish",
                                           *other),
                               tool_cause::kDuplicateJob));
  });
}

void JobStarter::check_carriers(const Handle& preparation) {
  if (end_if_session_lost(preparation)) return;
  parts_.on_preparing(preparation->job);
  parts_.carriers.check_verified(preparation->job,
                                 [this, preparation](const Result<void>& checked) {
                                   if (!checked) return end_preparation(preparation, checked);
                                   announce(preparation, 0);
                                 });
}

void JobStarter::announce(const Handle& preparation, std::size_t index) {
  if (end_if_session_lost(preparation)) return;
  const std::vector<LotCarrier> carriers = carriers_of(preparation->job);
  const bool is_needed = announces_carriers(*parts_.link.profile()) && preparation->job.to.empty();
  if (!is_needed || index == carriers.size()) return read_baseline(preparation);
  parts_.carriers.ensure_announced(carriers[index], [=, this](const Result<void>& announced) {
    if (!announced && announced.error().code != Errc::kInvalidArgument) {
      return end_preparation(
          preparation, make_error(Errc::kClosed, announced.error().text, announced.error().cause));
    }
    // The tool may already have the carrier. If not, it will reject the job too.
    if (!announced) preparation->carrier_error = announced.error().text;
    announce(preparation, index + 1);
  });
}

void JobStarter::read_baseline(const Handle& preparation) {
  preparation->run_changes = parts_.ledger.run_changes();
  if (!parts_.link.profile()->steps.contains("recover")) return read_old_results(preparation);
  const Job& job = preparation->job;
  parts_.link.run("recover", job, parts_.ledger.placeholders(job.key),
                  [this, preparation](const ConversationResult& result) {
                    if (result.is_done())
                      parts_.ledger.set_baseline(preparation->job, result.conclusions);
                    read_old_results(preparation);
                  });
}

void JobStarter::read_old_results(const Handle& preparation) {
  const ToolProfile& profile = *parts_.link.profile();
  if (baseline_kind(profile) != BaselineKind::kRead) return run_steps(preparation);
  ConversationRequest request{baseline_steps(profile), preparation->job, {}, true};
  parts_.link.run(std::move(request), [this, preparation](const ConversationResult& result) {
    if (!result.is_done() && !parts_.link.is_up())
      return end_preparation(preparation, make_error(Errc::kClosed, result.error, result.cause));
    // A rejection counts as an empty list, because a tool may have no results yet.
    const bool is_known = !result.has_unanswered_request && result.status != StepStatus::kNoReply &&
                          result.status != StepStatus::kBusy;
    if (is_known) parts_.ledger.set_old_results(preparation->job, result.records);
    run_steps(preparation);
  });
}

ConversationRequest JobStarter::request_for(const Preparation& preparation, Steps steps) {
  ConversationRequest request{std::move(steps), preparation.job, preparation.taken, true};
  request.on_delay = [this, key = preparation.job.key](const std::string& text) {
    parts_.jobs.set_obstacle(key, text);
  };
  return request;
}

void JobStarter::run_steps(const Handle& preparation) {
  if (end_if_session_lost(preparation)) return;
  const ToolProfile& profile = *parts_.link.profile();
  preparation->taken.clear();
  const Steps steps(steps_for(profile, "start").begin(), marked_step(profile));
  ConversationRequest request = request_for(*preparation, steps);
  request.is_cancelled = [preparation] { return preparation->is_abandoned; };
  parts_.link.run(std::move(request), [this, preparation](ConversationResult result) {
    const Job& job = preparation->job;
    if (result.may_have_changed_tool) half_made_ = job;
    preparation->taken = std::move(result.taken);
    if (result.is_done()) return end_preparation(preparation, {});
    const bool is_final =
        result.status == StepStatus::kRefused || result.status == StepStatus::kDuplicate;
    Result<void> error = make_error(Errc::kClosed, result.error, result.cause);
    if (is_final || result.status == StepStatus::kBusy) {
      error =
          make_error(is_final ? Errc::kInvalidArgument : Errc::kLimit,
                     rejection_text(job, result.error, preparation->carrier_error), result.cause);
    }
    if (result.status == StepStatus::kMalformed)
      parts_.on_malformed("malformed reply: " + result.error);
    undo([this, preparation, error] { end_preparation(preparation, error); });
  });
}

void JobStarter::end_preparation(const Handle& preparation, Result<void> result) {
  preparation->is_running = false;
  parts_.jobs.set_obstacle(preparation->job.key, {});
  if (result)
    preparation->valid_until =
        parts_.link.io().now() + marked_step(*parts_.link.profile())->timeout;
  if (!result) parts_.carriers.poll();  // The tool may be waiting for the host to accept a carrier.
  if (preparation->is_abandoned) {
    abandon(preparation->job.key);
    result = make_error(Errc::kClosed, "the job was withdrawn before it started");
  }
  std::exchange(preparation->done, nullptr)(std::move(result));
}

void JobStarter::abandon(const std::string& key) {
  const auto found = preparations_.find(key);
  if (found == preparations_.end()) return;
  const Handle preparation = found->second;
  preparation->is_abandoned = true;
  if (preparation->is_running) return;
  preparations_.erase(found);
  parts_.on_abandoned(key);
  if (half_made_ && half_made_->key == key && !is_undoing_) undo([] {});
  parts_.link.reset_idle_timer();
}

// ---- the marked step

void JobStarter::start(const Job& job, const Started& done) {
  const Handle preparation = preparation_of(job);
  if (preparation->is_explicit) {
    if (!preparation->is_running && is_valid(*preparation)) return send_start(preparation, done);
    return done(make_error(Errc::kClosed, "the tool's state changed during the job's setup"));
  }
  begin(preparation, [this, preparation, done](const Result<void>& prepared) {
    if (prepared) return send_start(preparation, done);
    const Error& error = prepared.error();
    if (error.code == Errc::kClosed) return done(std::unexpected(error));
    const StartOutcome outcome = error.code == Errc::kLimit     ? StartOutcome::kRefusedBusy
                                 : error.code == Errc::kRefused ? StartOutcome::kRefusedDuplicate
                                                                : StartOutcome::kRefusedInvalid;
    done(start_reply(parts_.link, preparation->job, outcome, error.text));
  });
}

void JobStarter::send_start(const Handle& preparation, const Started& done) {
  const ToolProfile& profile = *parts_.link.profile();
  ConversationRequest request =
      request_for(*preparation, Steps(marked_step(profile), steps_for(profile, "start").end()));
  request.on_started = [this, preparation] {
    parts_.ledger.on_started(preparation->job, parts_.link.io().now());
  };
  preparation->is_running = true;
  parts_.on_sending(preparation->job);
  parts_.ledger.on_sending(preparation->job);
  parts_.link.run(std::move(request), [this, preparation, done](const ConversationResult& result) {
    preparation->is_running = false;
    if (!result.may_have_started) return on_rejected(preparation, result, done);
    preparations_.erase(preparation->job.key);
    half_made_.reset();
    on_sent(preparation->job, result, done);
  });
}

void JobStarter::on_sent(const Job& job, const ConversationResult& result, const Started& done) {
  const JobScope scope(*parts_.link.profile(), job, result.taken);
  const std::vector<ToolValue> tool_job = flatten(scope.find("tool_job").value_or(secs::Item()));
  if (!tool_job.empty()) parts_.ledger.set_tool_job(job.key, tool_job.front().text());
  // An unnamed end cannot complete a job whose start failed partway.
  if (!result.is_done()) parts_.ledger.set_open(job.key, false);
  parts_.ledger.take_over(job, parts_.link.io().now());
  parts_.jobs.set_obstacle(job.key, {});
  if (!result.is_done()) {
    const bool is_malformed = result.status == StepStatus::kMalformed;
    const std::string text =
        fmt::format("{} when starting job {}: {}", is_malformed ? "malformed reply" : "error",
                    job.key, result.error);
    if (result.status != StepStatus::kNoReply) parts_.on_malformed(text);
    return done(make_error(Errc::kOutcomeUnknown, text, result.cause));
  }
  parts_.jobs.started(job.key, [done](Result<JobStatus> status) {
    if (!status)
      return done(make_error(Errc::kOutcomeUnknown, status.error().text, status.error().cause));
    done(StartReply{StartOutcome::kStarted, {}, std::move(*status)});
  });
}

void JobStarter::on_rejected(const Handle& preparation, const ConversationResult& result,
                             const Started& done) {
  const Job& job = preparation->job;
  const bool is_busy = result.status == StepStatus::kBusy;
  // After a busy reply, the tool may still be executing the preparation, so it is not repeated.
  if (!is_busy || !has_steps_before_mark(*parts_.link.profile())) preparation->valid_until.reset();
  if (preparation->is_abandoned) abandon(job.key);
  if (result.status == StepStatus::kNoReply || result.status == StepStatus::kUnsupported) {
    return done(make_error(Errc::kClosed, result.error, result.cause));
  }
  const StartOutcome outcome = is_busy ? StartOutcome::kRefusedBusy
                               : result.status == StepStatus::kDuplicate
                                   ? StartOutcome::kRefusedDuplicate
                                   : StartOutcome::kRefusedInvalid;
  StartReply reply = start_reply(parts_.link, job, outcome,
                                 rejection_text(job, result.error, preparation->carrier_error));
  if (parts_.link.profile()->job.by == JobMethod::kRemoteCommand) {
    parts_.carriers.poll();
    return done(std::move(reply));
  }
  // The tool may have rejected the job because it already has it.
  parts_.jobs.read_status(job.key, [this, job, reply, done](Result<JobSnapshot> snapshot) mutable {
    if (!snapshot)
      return done(make_error(Errc::kOutcomeUnknown, snapshot.error().text, snapshot.error().cause));
    reply.status = std::move(snapshot->status);
    if (reply.status.state != JobState::kUnknown) {
      preparations_.erase(job.key);
      half_made_.reset();
      parts_.ledger.take_over(job, parts_.link.io().now());
    }
    parts_.carriers.poll();  // The tool may be waiting for the host to accept a carrier.
    done(std::move(reply));
  });
}

}  // namespace cohort::stations
