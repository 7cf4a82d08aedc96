#include "services/running/station_service/shared_notes.h"

#include <fmt/format.h>

#include <functional>
#include <utility>
#include <vector>

#include "platform/base/feature_table.h"
#include "platform/task/one_shot.h"
#include "platform/tools/plant_level.h"
#include "services/running/station_service/note_fields.h"

namespace cohort::services::station_service {

namespace {

constexpr Duration kNotesRetryDelay = millis(200);

}  // namespace

struct SharedNotes::Shared {
  using Callbacks = std::vector<std::function<void()>>;
  /// Replication state of one tool. One update is in flight at a time, and later notes are batched.
  struct Tool {
    bool is_sending = false;
    stations::ToolNotes sent;
    stations::ToolNotes waiting;
    /// Callbacks to run once the notes in `sent` and `waiting` have been replicated.
    Callbacks callbacks;
    bool is_full = false;
  };

  explicit Shared(Parts dependencies) : parts(dependencies) {}

  client::Process& process() const { return parts.member.process(); }
  stations::ToolNotes recall(const std::string& station);
  /// Sends the tool's notes to all members. Returns false if the session has ended or this object
  /// has been destroyed.
  task::Task<bool> replicate(std::string station);

  static void keep(const std::shared_ptr<Shared>& shared, const std::string& station,
                   const stations::ToolNotes& notes, std::function<void()> done);
  static task::Task<void> send(std::shared_ptr<Shared> shared, std::string station);

  Parts parts;
  bool stopped = false;
  std::map<std::string, Tool> tools;
};

stations::ToolNotes SharedNotes::Shared::recall(const std::string& station) {
  stations::ToolNotes all = parts.table.notes_of(station);
  all.add(tools[station].sent);
  all.add(tools[station].waiting);
  return all;
}

void SharedNotes::Shared::keep(const std::shared_ptr<Shared>& shared, const std::string& station,
                               const stations::ToolNotes& notes, std::function<void()> done) {
  Tool& tool = shared->tools[station];
  if (!tool.is_sending && notes.empty()) return done ? done() : void();
  tool.waiting.add(notes);
  const bool was_full = std::exchange(tool.is_full, tool.callbacks.size() >= kMaxUnacknowledged);
  if (tool.is_full && !was_full) {
    shared->parts.member.log(
        fmt::format("station {}: {} messages are awaiting replication; further messages will not "
                    "be acknowledged",
                    station, kMaxUnacknowledged));
  }
  if (done && !tool.is_full) tool.callbacks.push_back(std::move(done));
  if (std::exchange(tool.is_sending, true)) return;
  shared->process().scheduler().spawn(send(shared, station));
}

task::Task<void> SharedNotes::Shared::send(std::shared_ptr<Shared> shared, std::string station) {
  Tool& tool = shared->tools[station];
  while (!shared->stopped && (!tool.waiting.empty() || !tool.callbacks.empty())) {
    tool.sent = std::exchange(tool.waiting, {});
    const Callbacks callbacks = std::exchange(tool.callbacks, {});
    if (!tool.sent.empty()) {
      const bool is_kept = co_await shared->replicate(station);
      if (!is_kept) co_return;
    }
    tool.sent = {};
    for (const auto& each : callbacks) each();
  }
  tool.is_sending = false;
}

task::Task<bool> SharedNotes::Shared::replicate(std::string station) {
  const FeatureSet features = co_await tools::plant_features(process());
  while (!stopped && !process().closed()) {
    if (!features.has(feature::kToolNotes)) co_return true;
    const stations::ToolNotes& all = tools[station].sent;
    const stations::ToolNotes notes =
        features.has(feature::kToolNoteDetails) ? all : all.without_details();
    if (notes.empty()) co_return true;
    client::Message change = to_message(notes);
    change.set("change", "heard").set("station", station);
    tools::UpdateOptions options;
    options.safety = client::Safety::kSafe;
    const Result<client::Message> noted =
        co_await parts.changes.update(std::move(change), std::move(options));
    if (stopped || noted) co_return !stopped;
    co_await process().scheduler().sleep_for(kNotesRetryDelay);
  }
  co_return false;
}

/// The handlers hold weak pointers, because a station may outlive this object.
SharedNotes::SharedNotes(Parts parts) : shared_(std::make_shared<Shared>(parts)) {
  for (const auto& [station, source] : parts.sources) add(station, *source);
}

void SharedNotes::add(const std::string& station, stations::NoteSource& source) {
  const std::weak_ptr<Shared> weak = shared_;
  stations::NoteHandlers handlers;
  handlers.keep = [weak, station](const stations::ToolNotes& notes, std::function<void()> done) {
    const auto shared = weak.lock();
    if (shared && !shared->stopped) Shared::keep(shared, station, notes, std::move(done));
  };
  handlers.recall = [weak, station] {
    const auto shared = weak.lock();
    return shared && !shared->stopped ? shared->recall(station) : stations::ToolNotes();
  };
  source.set_note_handlers(std::move(handlers));
}

SharedNotes::~SharedNotes() {
  shared_->stopped = true;
}

task::Task<void> SharedNotes::wait_until_replicated(std::string station) {
  Shared::Tool& tool = shared_->tools[station];
  if (!tool.is_sending) co_return;
  task::OneShot<bool> kept(shared_->process().scheduler());
  tool.callbacks.emplace_back([kept]() mutable { kept.set(true); });
  co_await kept.wait();
}

}  // namespace cohort::services::station_service
