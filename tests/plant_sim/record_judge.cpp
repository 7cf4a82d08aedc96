#include "tests/plant_sim/record_judge.h"

#include "sensors/api.h"

namespace cohort::plant_sim {

namespace recorder = services::recorder;

void RecordJudge::poll(bool is_calm) {
  if (!started_at_) return;
  if (std::ranges::none_of(cluster_.find(sensors::protocol::kGroup), &Program::is_ready)) {
    sensors_last_down_ = context_.now();
  }
  if (is_calm || context_.now() < next_note_) return;
  next_note_ = context_.now() + millis(random_.between(0, 4'000));
  sign_note();
}

void RecordJudge::sign_note() {
  Program* const terminal = people_.terminal(random_);
  if (terminal == nullptr) return;
  std::string text = fmt::format("note {}", is_confirmed_.size());
  if (random_.chance(0.1)) text.resize(recorder::kMaxNoteCharacters, '.');
  is_confirmed_[text] = false;
  const Duration sent_at = context_.now();
  terminal->scheduler.spawn(
      when_done(recorder::sign_note(*terminal->process, {"operator", text}, people_.engineer()),
                [=, this](auto reply) {
                  context_.trace("{:.10}: {}", text, reply ? "signed" : reply.error().text);
                  is_confirmed_[text] = reply.has_value();
                  sent_at_[text] = sent_at;
                  if (reply) context_.count("notes signed");
                }));
}

bool RecordJudge::check_notes() {
  if (!started_at_ || are_notes_checked_) return true;
  Program* const terminal = people_.terminal(random_);
  if (terminal == nullptr || context_.now() < next_read_) return false;
  next_read_ = context_.now() + seconds(5);
  terminal->scheduler.spawn(
      when_done(recorder::read_entries(*terminal->process, {}, recorder::kMaxEntries),
                [this](const auto& entries) {
                  if (!entries)
                    return context_.trace("cannot read the notes: {}", entries.error().text);
                  compare_notes(*entries);
                  collect_events(*entries);
                }));
  return false;
}

void RecordJudge::compare_notes(const std::vector<recorder::Entry>& entries) {
  are_notes_checked_ = true;
  std::set<std::string> recorded;
  for (const recorder::Entry& entry : entries) {
    if (entry.subject != recorder::kShiftNote) continue;
    const std::string text = entry.body.text("text");
    if (!is_confirmed_.contains(text)) context_.fail("notes", "{:.10} was never signed", text);
    if (!recorded.insert(text).second) context_.fail("notes", "{:.10} is recorded twice", text);
  }
  for (const auto& [text, is_confirmed] : is_confirmed_) {
    if (!is_confirmed || recorded.contains(text)) continue;
    if (sent_at_.at(text) > context_.data_lost_at) context_.fail("notes", "{:.10} is lost", text);
    context_.exempt("notes", "the note preceded the end of a data loss", text);
  }
}

void RecordJudge::collect_events(const std::vector<recorder::Entry>& entries) {
  const auto time_of = [this](const recorder::Entry& entry) {
    return context_.now() - Duration(context_.wall_now().ns - entry.at.ns);
  };
  incomplete_until_ = context_.data_lost_at;
  std::int64_t last_id = 0;
  for (const recorder::Entry& entry : entries) {
    const bool is_gap = entry.subject == recorder::kHole;
    if (is_gap) incomplete_until_ = std::max(incomplete_until_, time_of(entry));
    // Event IDs can start again after a gap or a data loss.
    if (is_gap || time_of(entry) <= context_.data_lost_at) last_id = 0;
    const std::int64_t id = entry.body.integer(services::news::kEventIdField);
    if (id == 0) continue;
    if (time_of(entry) <= context_.data_lost_at) {
      context_.exempt("events", "the event preceded the end of a data loss",
                      std::to_string(entry.number));
    } else if (std::exchange(last_id, id) >= id) {
      context_.fail("events", "event {} ({}) is repeated or out of order", id, entry.subject);
    }
    if (entry.subject == services::news::kLotStepFinished)
      track_outs_.insert(entry.body.integer("order"));
  }
}

void RecordJudge::check_job(const PhysicalJob& job) {
  const std::string& key = job.job.key;
  const std::int64_t order = std::stoll(key.substr(key.rfind('-') + 1));
  const bool was_resolved = judge_.was_resolved(static_cast<std::uint64_t>(order));
  if (!track_outs_.contains(order)) {
    if (!was_resolved && job.sent_at > incomplete_until_)
      context_.fail("events", "the track-out of job {} is not in the record", key);
    context_.exempt("events", "the job was resolved, or preceded a gap", key);
  }
  if (cluster_.runs().contains(key)) return;
  if (!was_resolved && job.sent_at > std::max(context_.data_lost_at, sensors_last_down_))
    context_.fail("runs", "job {} has no run", key);
  context_.exempt("runs", "the job was resolved, or preceded an outage", key);
}

void RecordJudge::check_runs(const std::vector<scheduling::LotDetail>& lots) {
  if (!started_at_) return;
  std::set<std::string> keys_in_history;
  for (const scheduling::LotDetail& lot : lots) {
    for (const auto& step : lot.history) keys_in_history.insert(step.key);
  }
  for (const PhysicalJob& job : floor_.jobs()) {
    if (job.state != stations::JobState::kCompleted) continue;
    if (job.sent_at > *started_at_ && keys_in_history.contains(job.job.key)) check_job(job);
    const auto run = cluster_.runs().find(job.job.key);
    if (run == cluster_.runs().end()) continue;
    const bool has_same_lots = std::ranges::is_permutation(run->second.lots, job.carriers, {},
                                                           &sensors::RunLot::name, &Carrier::lot);
    if (!has_same_lots || run->second.station != job.job.station ||
        run->second.recipe != job.job.recipe) {
      context_.fail("runs", "run {} differs from the tool's job", job.job.key);
    }
    context_.count("runs checked");
  }
}

}  // namespace cohort::plant_sim
