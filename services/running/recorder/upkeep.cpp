#include "services/running/recorder/upkeep.h"

#include <fmt/format.h>

#include <chrono>
#include <ranges>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "sensors/api.h"
#include "sensors/store/retention_forecast.h"

namespace cohort::services::recorder {

namespace {

constexpr Duration kTickInterval = seconds(10);
constexpr Duration kRepairInterval = std::chrono::hours(1);

}  // namespace

RecordUpkeep::RecordUpkeep(ServiceMember& member, const RecordState& state, RecordFiles& files,
                           RecordKeeper& keeper)
    : member_(member),
      state_(state),
      files_(files),
      keeper_(keeper),
      written_(member.process().scheduler()) {
  keeper_.on_written = [this] { written_.pulse(); };
  member_.stand_by([this] {
    std::vector<news::Standing> all;
    if (!alarm_ || !alarm_->empty()) {
      all.push_back({sensors::protocol::kRetentionShort,
                     alarm_body(alarm_.value_or("has not been checked yet")), !alarm_});
    }
    return std::optional(std::move(all));
  });
}

task::Task<void> RecordUpkeep::tick() {
  client::Process& process = member_.process();
  const FeatureSet features = co_await tools::plant_features(process);
  has_packing_ = features.has(feature::kPackedRecord);
  const MonotonicTime now = process.scheduler().now();
  const Duration elapsed = now - ticked_at_.value_or(now);
  ticked_at_ = now;
  keeper_.tick({member_.options().wall_now(), elapsed, state_.moment().at(), has_packing_});
}

task::Task<void> RecordUpkeep::run(bool is_new) {
  client::Process& process = member_.process();
  is_copying_ = is_new && files_.horizon().ns != 0;
  MonotonicTime next_repair = process.scheduler().now();
  std::pair<std::uint64_t, std::size_t> repaired;  // The view number and the damage count.
  while (!process.closed()) {
    const std::pair<std::uint64_t, std::size_t> current(member_.view().number,
                                                        files_.damage_count());
    if (has_packing_ && (current != repaired || process.scheduler().now() >= next_repair)) {
      repaired = current;
      const bool is_complete = co_await repair();
      next_repair = process.scheduler().now() + (is_complete ? kRepairInterval : kTickInterval);
    }
    is_copying_ = false;
    update_alarm();
    co_await process.scheduler().sleep_for(kTickInterval);
    co_await tick();
  }
}

// ---- copies from other members

/// Copies what each other member has and this one lacks. Returns false if a member did not reply.
task::Task<bool> RecordUpkeep::repair() {
  const std::vector<ProcessId> members = member_.view().members;
  bool is_complete = true;
  for (const ProcessId peer : members) {
    if (peer == member_.process().id()) continue;
    const bool has_chapters = co_await copy_chapters(peer);
    const bool has_notes = co_await copy_notes(peer);
    is_complete = is_complete && has_chapters && has_notes;
  }
  co_return is_complete;
}

task::Task<bool> RecordUpkeep::copy_chapters(ProcessId peer) {
  const auto names = co_await read_chapters(member_.process(), peer);
  if (!names) co_return false;
  std::size_t copied = 0;
  bool is_complete = true;
  for (const ChapterName& name : *names | std::views::reverse) {
    if (!keeper_.lacks(name)) continue;
    Result<Bytes> file = co_await download(peer, name.first);
    is_complete = file.has_value();
    if (!file) break;
    while (keeper_.is_busy()) co_await written_.wait();
    const RecordKeeper::Adoption adoption = keeper_.adopt(name, std::move(*file));
    if (adoption == RecordKeeper::Adoption::kNoRoom) break;
    if (adoption == RecordKeeper::Adoption::kUnusable) continue;
    if (files_.count_before(name.first) == 0) is_copying_ = true;
    while (keeper_.is_busy()) co_await written_.wait();
    if (files_.find(name.first) == nullptr) break;  // The write failed.
    ++copied;
  }
  if (copied > 0) {
    member_.log(fmt::format("record files copied from site {}: {}", peer.site().value, copied));
  }
  co_return is_complete;
}

task::Task<Result<Bytes>> RecordUpkeep::download(ProcessId peer, std::uint64_t first) {
  PackedFileQuery query{.first = first};
  Bytes file;
  while (true) {
    const Result<PackedFilePart> part = co_await ask(member_.process(), query, peer);
    if (!part) co_return std::unexpected(part.error());
    file.insert(file.end(), part->bytes.begin(), part->bytes.end());
    // The keeper rejects a file that is truncated.
    if (part->bytes.empty() || file.size() >= std::min(part->size, limits::kMaxPackedBytes)) {
      co_return file;
    }
    query.offset = file.size();
  }
}

task::Task<bool> RecordUpkeep::copy_notes(ProcessId peer) {
  if (files_.note_horizon().ns == 0) co_return true;
  ListingQuery query{.subject = kShiftNote, .before = 1};  // Returns only the peer's horizon.
  const Result<Entries> probe = co_await ask(member_.process(), query, peer);
  if (!probe) co_return false;
  if (probe->expired_before >= files_.note_horizon()) co_return true;
  query.before = files_.chapters().front().name.first;
  const Result<Entries> notes = co_await read_listing(member_.process(), query, kMaxEntries, peer);
  if (notes && !notes->more) keeper_.adopt_notes(*notes, query.before);
  co_return notes.has_value();
}

// ---- the alarm

void RecordUpkeep::update_alarm() {
  if (keeper_.is_busy()) return;  // The usage is about to change.
  std::string text;
  if (keeper_.retention().min_days != 0) {
    const RecordUsage usage = keeper_.usage();
    const sensors::RetentionState state{.budget_bytes = usage.max_bytes,
                                        .min_days = usage.min_days,
                                        .max_days = usage.max_days,
                                        .bytes = usage.bytes,
                                        .bytes_per_day = static_cast<double>(usage.bytes_per_day),
                                        .complete_from = usage.complete_from};
    const bool is_active = alarm_ && !alarm_->empty();
    const auto risk = sensors::forecast_retention(state, keeper_.now(), is_active).risk;
    if (risk != sensors::RetentionRisk::kNone) {
      text = fmt::format(
          "{} recorded events younger than the minimum of {}: raise retention.record.max_mb "
          "(budget: {}); see cohort history members",
          risk == sensors::RetentionRisk::kCutShort ? "is deleting" : "will soon delete",
          sensors::format_days(static_cast<double>(usage.min_days)),
          sensors::format_bytes(usage.max_bytes));
    }
  }
  const bool has_changed = text != alarm_.value_or("");
  alarm_ = text;
  if (!has_changed) return;
  member_.log(text.empty() ? "the record's budget covers its minimum again" : "this site " + text);
  member_.post(sensors::protocol::kRetentionShort, alarm_body(text));
}

client::Message RecordUpkeep::alarm_body(const std::string& text) const {
  client::Message body;
  body.set("site", int{member_.options().site.value}).set("class", "record");
  return body.set("text", text).set("set", !text.empty());
}

}  // namespace cohort::services::recorder
