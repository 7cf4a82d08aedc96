#include "services/running/scheduling/storage/job_summary.h"

#include <functional>

#include "services/catalog/scanned_id.h"

namespace cohort::services::scheduling {
namespace {

TimeSpan span_between(std::int64_t one_ms, std::int64_t other_ms) {
  return {std::min(one_ms, other_ms), std::max(one_ms, other_ms)};
}

/// Returns the positions of a name's bits in JobSummary::bits.
std::array<std::size_t, 4> bit_positions(JobSummary::Key key, std::string_view name) {
  // FNV-1a, then a finalizer, because names often differ only in their last character.
  std::uint64_t hash = 0xcbf29ce484222325ULL + static_cast<std::uint8_t>(key);
  const bool is_material = key == JobSummary::Key::kMaterial;
  const std::string text = is_material ? catalog::similarity_key(name) : std::string(name);
  for (const char c : text) hash = (hash ^ static_cast<std::uint8_t>(c)) * 0x100000001b3ULL;
  hash = (hash ^ (hash >> 32U)) * 0x9e3779b97f4a7c15ULL;
  hash ^= hash >> 32U;
  const std::size_t offset = is_material ? 0 : 8 * JobSummary::kMaterialBytes;
  const std::size_t size = 8 * (is_material ? JobSummary::kMaterialBytes : JobSummary::kOtherBytes);
  std::array<std::size_t, 4> positions{};
  for (std::size_t& position : positions) {
    position = offset + (((hash & 0xffffU) * size) >> 16U);
    hash >>= 16U;
  }
  return positions;
}

}  // namespace

TimeSpan JobView::utc_times() const {
  if (details.started_utc_ms == 0 || details.completed_utc_ms == 0) return {};
  return span_between(details.started_utc_ms, details.completed_utc_ms);
}

std::optional<JobView> job_of(const dispatch::StepRecord& record) {
  if (record.is_skipped()) return std::nullopt;
  return JobView{record.step, record.station, record.details,
                 span_between(record.started_ms, record.completed_ms)};
}

std::optional<JobView> job_of(const dispatch::LotNote& note) {
  if (note.kind != dispatch::NoteKind::kUnfinishedJob) return std::nullopt;
  return JobView{note.step, note.station, note.details, {note.at_ms, note.at_ms}};
}

void JobSummary::add(const JobView& job) {
  const auto insert = [this](Key key, std::string_view name) {
    for (const std::size_t position : bit_positions(key, name)) {
      bits[position / 8] |= static_cast<std::uint8_t>(1U << (position % 8));
    }
  };
  insert(Key::kStation, job.station);
  insert(Key::kRecipe, job.details.recipe);
  for (const dispatch::Material& material : job.details.materials) {
    insert(Key::kMaterial, material.name);
  }
  const TimeSpan utc = job.utc_times();
  dated.extend(utc);
  if (utc.empty()) undated.extend(job.plant_times);
  if (job.lacks_details()) undetailed.extend(job.plant_times);
}

void JobSummary::add(const JobSummary& other) {
  std::ranges::transform(bits, other.bits, bits.begin(), std::bit_or<std::uint8_t>());
  dated.extend(other.dated);
  undated.extend(other.undated);
  undetailed.extend(other.undetailed);
}

void JobSummary::add_time(std::int64_t utc_ms, dispatch::PlantTime plant_ms) {
  utc_ms == 0 ? undated.extend({plant_ms, plant_ms}) : dated.extend({utc_ms, utc_ms});
}

void JobSummary::match_everything() {
  bits.fill(0xff);
  dated = {std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::int64_t>::max()};
}

bool JobSummary::may_contain(Key key, std::string_view name) const {
  return std::ranges::all_of(bit_positions(key, name), [this](std::size_t position) {
    return ((bits[position / 8] >> (position % 8)) & 1) != 0;
  });
}

std::string wafer_key(std::string_view id) {
  return "wafer:" + catalog::normalize_id(id);
}

std::string attribute_key(std::string_view item) {
  return "attribute:" + catalog::normalize_id(item);
}

std::vector<std::string> index_keys(const dispatch::Lot& lot) {
  std::vector<std::string> keys;
  keys.reserve(lot.ids.wafers.size());
  for (const dispatch::WaferId& wafer : lot.ids.wafers) keys.push_back(wafer_key(wafer.id));
  for (const auto& [key, value] : lot.facts.attributes)
    keys.push_back(attribute_key(key + "=" + value));
  if (lot.facts.awaits_shipment) keys.emplace_back(kUnshippedKey);
  return keys;
}

}  // namespace cohort::services::scheduling
