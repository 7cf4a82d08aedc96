#include "services/plant_book/rules/track_in.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/base/time_text.h"
#include "services/catalog/scanned_id.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/late_entries.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/material_rules.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/orders.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/strict_rules.h"
#include "services/plant_book/rules/track_in_checks.h"

namespace cohort::services::dispatch {
namespace {

using Batch = std::vector<Lot*>;
/// Batch IDs by the name of their material.
using MaterialBatches = std::map<std::string, std::string>;

std::string shortened(const std::string& text) {
  return cut_text(text, limits::kNameBytes);
}

Result<const BookStation*> find_tracked_tool(const Book& book, const std::string& name) {
  const BookStation* const tool = book.station(name);
  if (tool == nullptr) {
    return invalid(cause::kStationUnknown, "station '{}' is unknown", shortened(name));
  }
  if (needs_track_in(book, *tool)) return tool;
  return refused(cause::kStationUnsuitable,
                 "{} gets its jobs from automatic dispatch, so lots cannot be tracked in there",
                 name);
}

Result<Batch> find_batch(Book& book, const TrackIn& track_in) {
  std::vector<std::string> names = catalog::split_list(track_in.more_lots);
  names.insert(names.begin(), track_in.lot);
  if (names.size() > stations::limits::kLotsPerJob) {
    return invalid(cause::kBatchInvalid, "a batch can have at most {} lots, not {}",
                   stations::limits::kLotsPerJob, names.size());
  }
  Batch lots;
  for (const std::string& name : names) {
    const auto lot = find_active(book, name);
    if (!lot) return std::unexpected(lot.error());
    if (std::ranges::count(lots, *lot) > 0) {
      return invalid(cause::kBatchInvalid, "lot {} is listed twice", name);
    }
    lots.push_back(*lot);
  }
  return lots;
}

/// Returns one item per lot, or none if the list is empty. Items may also be separated by commas.
Result<std::vector<std::string>> items_per_lot(catalog::TextList list, std::size_t lots,
                                               std::string_view what) {
  std::ranges::replace(list, ',', '\n');
  std::vector<std::string> items = catalog::split_list(list);
  if (items.size() == 1) items.resize(lots, std::string(items.front()));
  if (items.empty() || items.size() == lots) return items;
  return invalid(cause::kBatchInvalid,
                 "give one {} for all lots, or one for each of the {}, not {}", what, lots,
                 items.size());
}

Result<std::vector<std::uint16_t>> numbers_per_lot(const catalog::TextList& list, std::size_t lots,
                                                   std::string_view what) {
  const auto items = items_per_lot(list, lots, what);
  if (!items) return std::unexpected(items.error());
  std::vector<std::uint16_t> numbers;
  for (const std::string& item : *items) {
    const char* const end = item.data() + item.size();
    const auto read = std::from_chars(item.data(), end, numbers.emplace_back());
    if (read.ec != std::errc{} || read.ptr != end) {
      return invalid(cause::kInvalidArgument, "'{}' is not a {} number", shortened(item), what);
    }
  }
  return numbers;
}

Result<void> check_positions(const Book& book, const Batch& lots, const TrackIn& track_in) {
  const auto labels = items_per_lot(track_in.operations, lots.size(), "operation");
  if (!labels) return std::unexpected(labels.error());
  const auto steps = numbers_per_lot(track_in.steps, lots.size(), "step");
  if (!steps) return std::unexpected(steps.error());
  const auto passes = numbers_per_lot(track_in.passes, lots.size(), "pass");
  if (!passes) return std::unexpected(passes.error());
  if (labels->empty() == steps->empty()) {
    return invalid(cause::kStepInvalid, "give either an operation label or a step number");
  }
  for (std::size_t index = 0; index < lots.size(); ++index) {
    const Lot& lot = *lots[index];
    const stations::Route& route = book.route_of(lot);
    const std::uint16_t step =
        labels->empty() ? (*steps)[index] : route.find_operation((*labels)[index]);
    if (step == 0 && !labels->empty()) {
      return invalid(cause::kStepInvalid, "operation '{}' is not in {}; lot {} is at {}",
                     shortened((*labels)[index]), route_text(book, lot), lot.id,
                     step_name(route, lot.step));
    }
    const auto pass = passes->empty() ? std::nullopt : std::optional((*passes)[index]);
    if (auto current = check_position(book, lot, step, pass); !current) return current;
  }
  return {};
}

Result<void> check_travelers(const Book& book, const Batch& lots, const TrackIn& track_in) {
  if (track_in.at_ms) return {};  // A late entry is copied from the traveler.
  if (track_in.is_traveler_checked || COHORT_MUTANT("traveler_check_skipped")) return {};
  for (const Lot* const lot : lots) {
    if (!needs_traveler_check(book, *lot)) continue;
    return refused(cause::kTravelerCheckRequired,
                   "the plant has restarted since the last track-in of lot {}; check on its "
                   "traveler that {} is the first step not yet done, then add --traveler-checked",
                   lot->id, step_name(book.route_of(*lot), lot->step));
  }
  return {};
}

/// Returns a scanned ID as the record keeps it.
std::string recorded_id(const Book& book, const std::string& scanned) {
  return book.rules().has(feature::kLotRecords) ? std::string(catalog::trim_id(scanned)) : scanned;
}

/// With `is_edited`, the step needs just the materials that the list names.
Result<MaterialBatches> parse_materials(const Book& book, const Batch& lots,
                                        const catalog::TextList& list, bool is_edited) {
  std::set<std::string> needed;
  for (const Lot* const lot : lots) {
    const auto& names = book.route_of(*lot).spec_at(lot->step).materials;
    needed.insert(names.begin(), names.end());
  }
  if (is_edited && (list.empty() || list.contains('='))) {
    needed.clear();
    for (const std::string& item : catalog::split_list(list)) {
      const std::string name = item.substr(0, item.find('='));
      if (is_batch_id(name) && needed.size() < stations::limits::kMaxMaterialsPerStep)
        needed.insert(name);
    }
  }
  MaterialBatches batches;
  for (const std::string& item : catalog::split_list(list)) {
    const std::size_t equals = item.find('=');
    const bool has_name = equals != std::string::npos;
    const std::string name =
        has_name || needed.size() != 1 ? item.substr(0, equals) : *needed.begin();
    if (!needed.contains(name)) {
      return invalid(
          cause::kMaterialInvalid,
          "'{}' is not a material of this step, which {}; to record it, add it to the step's "
          "materials (the sheet's Material column) and run: cohort plant apply",
          shortened(name),
          needed.empty() ? "uses none" : fmt::format("uses {}", fmt::join(needed, " and ")));
    }
    const std::string id = recorded_id(book, has_name ? item.substr(equals + 1) : item);
    if (!is_batch_id(id) || needed.contains(id)) {
      return invalid(cause::kMaterialInvalid,
                     "'{0}' is not a batch ID of {1}; give the ID on the container, in at most {2} "
                     "bytes, as in {1}=ID",
                     shortened(id), name, limits::kNameBytes);
    }
    if (!batches.emplace(name, id).second) {
      return invalid(cause::kMaterialInvalid, "material {} is given twice", name);
    }
  }
  for (const std::string& name : needed) {
    if (batches.contains(name)) continue;
    return invalid(cause::kMaterialInvalid,
                   "this step uses {0}; give its batch ID with --material {0}=ID", name);
  }
  return batches;
}

Result<void> check_mask(const Book& book, const Batch& lots, const std::string& scanned,
                        const Supplies& supplies) {
  const auto mask_of = [&](const Lot& lot) {
    const std::string& own = book.route_of(lot).spec_at(lot.step).mask;
    return own.empty() ? supplies.reticle : own;
  };
  const std::string mask = scanned.empty() ? mask_of(*lots.front()) : scanned;
  for (const Lot* const lot : lots) {
    const std::string needed = mask_of(*lot);
    if (needed == mask) continue;
    if (book.rules().has(feature::kLotRecords) &&
        catalog::normalize_id(needed) == catalog::normalize_id(mask))
      continue;
    return refused(cause::kMaterialInvalid, "lot {} needs {}, not {}", lot->id,
                   needed.empty() ? "no mask" : "mask " + needed,
                   mask.empty() ? "a job without one" : shortened(mask));
  }
  return {};
}

/// After an edit, only the traveler tells which mask an earlier step has used.
Result<void> check_stated_mask(const Book& book, const Lot& lot, const std::string& mask) {
  if (mask.empty() ? book.route_of(lot).spec_at(lot.step).mask.empty() : is_batch_id(mask))
    return {};
  return invalid(
      cause::kMaterialInvalid,
      "the step has been edited since that time; give the mask that was used with --mask");
}

/// Validates what a connected tool needs in order to run a job for the lots.
Result<std::vector<std::uint8_t>> confirm_ports(const BookStation& tool, const Batch& lots,
                                                const catalog::TextList& list, bool is_manual_job) {
  const auto numbers = numbers_per_lot(list, lots.size(), "port");
  if (!numbers) return std::unexpected(numbers.error());
  const auto is_at_other_step = [&lots](const Lot* lot) { return lot->step != lots.front()->step; };
  if (!is_manual_job && std::ranges::any_of(lots, is_at_other_step)) {
    return refused(cause::kBatchInvalid,
                   "{} is a connected tool, so all lots of a batch must be at the same step",
                   tool.name);
  }
  if (is_manual_job || tool.ports.count == 0) {
    if (numbers->empty()) return std::vector<std::uint8_t>();
    return invalid(cause::kPortInvalid, "this job at {} uses no load port; leave out --port",
                   tool.name);
  }
  const std::set<std::uint16_t> distinct(numbers->begin(), numbers->end());
  if (distinct.size() != lots.size() || *distinct.begin() < 1 ||
      *distinct.rbegin() > tool.ports.count) {
    return invalid(cause::kPortInvalid,
                   "put each box on a load port of {} and confirm it with --port; allowed: 1 to {}",
                   tool.name, tool.ports.count);
  }
  return std::vector<std::uint8_t>(numbers->begin(), numbers->end());
}

PlantTime last_track_out_ms(const Lot& lot) {
  std::optional<PlantTime> last_ms;
  for (const WaferGroup& group : lot.groups) {
    for (const Visit& visit : group.past.visits) {
      last_ms = std::max(visit.completed_ms, last_ms.value_or(visit.completed_ms));
    }
  }
  return last_ms.value_or(lot.released_ms);
}

/// Returns true if a lot without steps may replace one whose start and first step were lost.
bool was_started_in_lost_period(const Book& book, const Lot& lot, PlantTime first_step_ms) {
  if (history_size(lot) > 0 || !lot.parent.empty() || first_step_ms < 0) return false;
  const WallTime time{to_utc_ms(book, first_step_ms) * 1'000'000};
  return std::ranges::any_of(book.recovery.lost_periods, [time](const catalog::LostPeriod& period) {
    return period.is_open() && period.concerns_lots() && period.from <= time;
  });
}

/// A track-in that has passed all checks.
struct ApprovedTrackIn {
  Batch lots;
  Order order;
  MaterialBatches materials;
  std::vector<std::string> broken_rules;  ///< For each lot of a late entry; may be empty texts.
  bool is_edited = false;  ///< True for a late entry from before an edit of its step.
};

Result<void> check_rules(const Book& book, const BookStation& tool, const TrackIn& track_in,
                         ApprovedTrackIn& job) {
  std::size_t wafers = 0;
  for (const Lot* const lot : job.lots) {
    wafers += lot->wafers.size();
    if (track_in.at_ms) {
      const PlantTime earliest_ms = was_started_in_lost_period(book, *lot, *track_in.at_ms)
                                        ? *track_in.at_ms
                                        : last_track_out_ms(*lot);
      auto valid = check_late_entry(book, *track_in.at_ms, earliest_ms, track_in.reason);
      if (!valid) return valid;
    }
    auto kept = check_process_rules(book, tool, *lot, track_in.at_ms);
    if (!kept && !track_in.at_ms) return kept;
    job.broken_rules.push_back(kept ? "" : kept.error().text);
  }
  if (auto free = check_tool_is_free(book, tool, *job.lots.front(), track_in.at_ms.has_value());
      !free)
    return free;
  auto supplies = supplies_for(book, tool, book.recipe_of(*job.lots.front()), wafers);
  if (supplies) {
    job.order.supplies = std::move(*supplies);
    return {};
  }
  if (!track_in.at_ms) return std::unexpected(supplies.error());
  for (std::string& rule : job.broken_rules) {
    rule += (rule.empty() ? "" : "; ") + supplies.error().text;
  }
  return {};
}

Result<ApprovedTrackIn> approve(Book& book, const BookStation& tool, const TrackIn& track_in) {
  const auto fail = [](const auto& result) { return std::unexpected(result.error()); };
  if (!track_in.at_ms && !track_in.reason.empty()) {
    return invalid(cause::kReasonInvalid,
                   "a reason belongs to a late entry; add its time with --at");
  }
  auto lots = find_batch(book, track_in);
  if (!lots) return fail(lots);
  ApprovedTrackIn job{.lots = std::move(*lots), .order = {}, .materials = {}, .broken_rules = {}};
  if (auto current = check_positions(book, job.lots, track_in); !current) return fail(current);
  for (const Lot* const lot : job.lots) {
    if (auto fits = check_lot_fits_tool(book, tool, *lot); !fits) return fail(fits);
  }
  if (auto valid = check_batch(book, tool, job.lots); !valid) return fail(valid);
  if (auto kept = check_rules(book, tool, track_in, job); !kept) return fail(kept);
  if (auto checked = check_travelers(book, job.lots, track_in); !checked) return fail(checked);
  job.is_edited =
      track_in.at_ms && was_edited_since(book, tool, *job.lots.front(), *track_in.at_ms);
  auto materials = parse_materials(book, job.lots, track_in.materials, job.is_edited);
  if (!materials) return fail(materials);
  job.materials = std::move(*materials);
  const Result<void> mask = job.is_edited
                                ? check_stated_mask(book, *job.lots.front(), track_in.mask)
                                : check_mask(book, job.lots, track_in.mask, job.order.supplies);
  if (!mask) return fail(mask);
  // A late entry reports work that is done, so it must never start a tool.
  const bool is_manual_job = tool.is_manual || track_in.at_ms.has_value();
  auto ports = confirm_ports(tool, job.lots, track_in.ports, is_manual_job);
  if (!ports) return fail(ports);
  job.order.track_in = {
      .is_tracked_in = true, .awaits_track_out = is_manual_job, .ports = std::move(*ports)};
  const Lot& first = *job.lots.front();
  job.order.step = first.step;
  job.order.recipe = book.recipe_of(first).name;
  job.order.product = first.product;
  for (const Lot* const lot : job.lots) {
    job.order.lots.push_back(lot->id);
    if (lot->product != first.product) job.order.product = stations::kMixedProduct;
  }
  return job;
}

std::string collect_warnings(Change& change, const std::vector<std::string>& lots) {
  const Book& book = change.book;
  change.queues.update(change.book);
  std::vector<std::string> warnings;
  for (const std::string& id : lots) {
    const Lot& lot = book.active.at(id);
    if (lot.state != LotState::kWaiting) continue;
    std::string warning = admission_warning(book, change.queues, lot);
    if (!warning.empty()) warnings.push_back(std::move(warning));
  }
  return fmt::format("{}", fmt::join(warnings, "; "));
}

void record_late_track_in(Change& change, Lot& lot, const TrackIn& track_in,
                          const std::string& broken_rule) {
  const Book& book = change.book;
  const std::string step = step_name(book.route_of(lot), lot.step);
  add_note(book, lot, NoteKind::kCorrection,
           {fmt::format("late entry: {} was tracked in at {}", step,
                        format_plant_time(*track_in.at_ms, true)),
            track_in.reason, 0, track_in.station});
  if (was_started_in_lost_period(book, lot, *track_in.at_ms) && *track_in.at_ms < lot.released_ms) {
    lot.released_ms = *track_in.at_ms;
    lot.facts.started_utc_ms = to_utc_ms(book, lot.released_ms);
  }
  withdraw_violations(change, lot, *track_in.at_ms, track_in.reason);
  if (broken_rule.empty() || COHORT_MUTANT("late_entry_not_held")) return;
  const std::string reason = fmt::format("{} was run although {}", step, broken_rule);
  hold_for_review(book, lot, track_in.station, reason);
  std::string& notice = change.applied.notice;
  notice += fmt::format("{}lot {} will be held at track-out: {}", notice.empty() ? "" : "; ",
                        lot.id, reason);
}

void record_materials(const Book& book, Lot& lot, const ApprovedTrackIn& job,
                      const TrackIn& track_in) {
  const stations::StepSpec& spec = book.route_of(lot).spec_at(lot.step);
  std::vector<Material>& materials = lot.job.materials;
  if (!job.is_edited) {
    for (const std::string& name : spec.materials)
      materials.push_back({MaterialKind::kBatch, job.materials.at(name), name});
    return;
  }
  lot.job.content_version.clear();
  std::erase(materials, Material{MaterialKind::kReticle, spec.mask});
  if (!track_in.mask.empty())
    materials.push_back({MaterialKind::kReticle, recorded_id(book, track_in.mask)});
  for (const auto& [name, id] : job.materials)
    materials.push_back({MaterialKind::kBatch, id, name});
}

/// Refuses a blocked or expired batch or mask. A late entry is recorded, and holds its lots.
Result<void> check_material_rules(Change& change, const TrackIn& track_in, ApprovedTrackIn& job) {
  const Book& book = change.book;
  const Lot& first = *job.lots.front();
  std::set<std::string> ids = {
      job.is_edited ? track_in.mask : book.route_of(first).spec_at(first.step).mask,
      job.order.supplies.reticle, job.order.supplies.bottle};
  for (const auto& [name, id] : job.materials) ids.insert(id);
  for (const std::string& id : ids) {
    const Result<void> usable = track_in.at_ms ? check_material_is_usable(book, id, *track_in.at_ms)
                                               : enforce_material_rules(change, id);
    if (usable) continue;
    if (!track_in.at_ms) return usable;
    for (std::string& rule : job.broken_rules)
      rule += (rule.empty() ? "" : "; ") + usable.error().text;
  }
  return {};
}

}  // namespace

Result<void> carry_out(Change& change, const TrackIn& given) {
  Book& book = change.book;
  const TrackIn track_in = allow_for_clock_lag(book, given);
  const auto tool = find_tracked_tool(book, track_in.station);
  if (!tool) return std::unexpected(tool.error());
  auto job = approve(book, **tool, track_in);
  if (!job) return std::unexpected(job.error());
  // A late entry is recorded whatever it shows.
  if (Result<void> same = check_same_content(book, job->lots); !same && track_in.at_ms) {
    for (std::string& rule : job->broken_rules) {
      if (rule.empty() && book.rules().has(strict::kUniformBatches)) rule = same.error().text;
    }
  } else if (same = enforce(change, strict::kUniformBatches, std::move(same)); !same) {
    return same;
  }
  if (auto usable = check_material_rules(change, track_in, *job); !usable) return usable;
  if (!track_in.at_ms) change.applied.notice = collect_warnings(change, job->order.lots);
  const bool is_manual_job = job->order.track_in.awaits_track_out;
  const PlantTime started_ms = track_in.at_ms.value_or(book.now_ms);
  for (std::size_t index = 0; index < job->order.lots.size(); ++index) {
    Lot& lot = book.active.at(job->order.lots[index]);
    if (track_in.at_ms) record_late_track_in(change, lot, track_in, job->broken_rules[index]);
    lot.state = LotState::kWaiting;  // The holds of a late entry take effect again at track-out.
    leave_ports(book, lot);
    lot.area = book.next_area(lot);
    // The traveler may have further steps after that of a late entry.
    if (is_manual_job && !track_in.at_ms) mark_verified(book, lot.id);
    if (is_manual_job) book.manual.open_steps[lot.id] = {track_in.station, started_ms};
  }
  Order& order =
      issue_order(change, book.stations.named(track_in.station).front(), std::move(job->order));
  for (const std::string& id : order.lots) {
    Lot& lot = book.active.at(id);
    lot.job.started_by = book.origin.user;
    if (!COHORT_MUTANT("scanned_batch_not_recorded")) record_materials(book, lot, *job, track_in);
  }
  if (!is_manual_job) return {};
  order.start = {StartState::kPermitted, started_ms, started_ms};
  start_order(change, order);
  return {};
}

}  // namespace cohort::services::dispatch
