#include "stations/station_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "stations/gem/answer.h"
#include "stations/gem/gem300/carriers.h"
#include "stations/model/limits.h"

namespace cohort::stations {

using secs::Format;
using secs::Item;

namespace {

constexpr const char* kStep = "Step";
constexpr const char* kProduct = "Product";
constexpr const char* kPasses = "Passes";
constexpr const char* kLotCarriers = "Carriers";
constexpr const char* kRecipeVersion = "RecipeVersion";
constexpr const char* kFrom = "From";
constexpr const char* kTo = "To";
constexpr const char* kStartedMs = "StartedMs";
constexpr const char* kCompletedMs = "CompletedMs";
constexpr const char* kSetupMs = "SetupMs";
constexpr const char* kRefused = "DuplicatesRefused";
constexpr const char* kMeasured = "Measured";
constexpr const char* kSiteValues = "SiteValues";
constexpr const char* kBakeEveryMs = "BakeEveryMs";
constexpr const char* kBakeTrace = "BakeTrace";

/// Of a job that was aborted: a vehicle's that was withdrawn has the same PRJobState.
constexpr const char* kIsAborted = "Aborted";

Item number(std::int64_t value) {
  return Item::integers(Format::kI8, {value});
}

const Item* find(const gem::NamedValues& all, const std::string& name) {
  const auto found = all.find(name);
  return found == all.end() ? nullptr : &found->second;
}

std::optional<std::int64_t> integer(const gem::NamedValues& all, const std::string& name) {
  const Item* const item = find(all, name);
  return item == nullptr ? std::nullopt : item->integer();
}

/// Builds L of L4 quantity, lot, slot, values in the order of their sites.
Item site_values_item(const JobResults& results) {
  Item::List rows;
  for (const QuantityResult& entry : results.entries) {
    for (const WaferResult& wafer : entry.wafers) {
      std::vector<double> values;
      values.reserve(wafer.sites.size());
      for (const SiteResult& each : wafer.sites) values.push_back(each.value);
      rows.push_back(Item::list({Item::ascii(entry.quantity), Item::ascii(entry.lot),
                                 Item::u1(wafer.slot), Item::reals(Format::kF8, values)}));
    }
  }
  return Item::list(std::move(rows));
}

/// Parses the result of site_values_item(). Stops at a malformed row or a limit, and then marks the
/// results as truncated.
JobResults parse_site_values(const Item& rows) {
  JobResults results{.is_truncated = true};
  std::vector<QuantityResult>& entries = results.entries;
  std::size_t count = 0;
  for (const Item& row : rows.items()) {
    const Item::List* const cells = gem::list_of(&row, 4);
    if (cells == nullptr) return results;
    const auto quantity = (*cells)[0].text();
    const auto lot = (*cells)[1].text();
    const auto slot = (*cells)[2].unsigned_integer();
    if (!quantity || !lot || !slot || *slot > gem::kSlots) return results;
    if (std::max(quantity->size(), lot->size()) > limits::kNameBytes) return results;
    WaferResult wafer{static_cast<std::uint8_t>(*slot)};
    while (const auto value = (*cells)[3].real(wafer.sites.size())) {
      if (!std::isfinite(*value) || ++count > limits::kMaxValuesPerJob) return results;
      wafer.sites.push_back({static_cast<std::uint16_t>(wafer.sites.size() + 1), *value});
    }
    if (wafer.sites.empty()) return results;
    if (entries.empty() || entries.back().quantity != *quantity || entries.back().lot != *lot) {
      if (entries.size() == JobResults::kMaxEntries) return results;
      entries.push_back({std::string(*quantity), std::string(*lot)});
    }
    entries.back().wafers.push_back(std::move(wafer));
  }
  results.is_truncated = false;
  return results;
}

/// A station remembers a job for ever: so its names are no longer than they may be.
Result<void> check(const Job& job) {
  if (job.key.empty() || job.lots.size() > limits::kLotsPerJob) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("a job must have a name and at most {} lots", limits::kLotsPerJob));
  }
  std::vector<std::string> names = job.lots;
  names.insert(names.end(),
               {job.key, job.product, job.recipe, job.from, job.to, job.recipe_version});
  for (const LotCarrier& each : job.carriers) names.push_back(each.id);
  if (job.passes.size() > job.lots.size() || job.carriers.size() > job.lots.size()) {
    return make_error(Errc::kInvalidArgument, "the job has more passes or carriers than lots");
  }
  for (const std::string& name : names) {
    if (name.size() > limits::kNameBytes) {
      return make_error(Errc::kInvalidArgument, "a name in the job is longer than 64 bytes");
    }
  }
  return {};
}

std::string text(const gem::NamedValues& all, const std::string& name) {
  const Item* const item = find(all, name);
  const auto found = item == nullptr ? std::nullopt : item->text();
  return found ? std::string(*found) : std::string();
}

/// What is in them, their own messages say.
std::vector<LotCarrier> carriers_of(const gem::NamedValues& all) {
  std::vector<LotCarrier> carriers;
  const Item* const item = find(all, kLotCarriers);
  if (item == nullptr) return carriers;
  for (const Item& each : item->items())
    carriers.push_back({std::string(each.text().value_or("")), 0});
  return carriers;
}

std::vector<std::uint16_t> passes_of(const gem::NamedValues& all) {
  std::vector<std::uint16_t> passes;
  const Item* const item = find(all, kPasses);
  if (item == nullptr) return passes;
  while (const auto pass = item->integer(passes.size())) {
    passes.push_back(static_cast<std::uint16_t>(std::clamp<std::int64_t>(*pass, 0, UINT16_MAX)));
  }
  return passes;
}

/// The slots of a mask; of a full carrier none, which means all.
std::vector<std::uint8_t> slots_in(std::uint32_t wafers) {
  std::vector<std::uint8_t> slots;
  for (std::uint8_t slot = 1; wafers != kFullCarrier && slot <= gem::kSlots; ++slot) {
    if ((wafers >> (slot - 1) & 1U) != 0) slots.push_back(slot);
  }
  return slots;
}

/// The other way. Empty: there is no such slot.
std::optional<std::uint32_t> wafers_in(const std::vector<std::uint8_t>& slots) {
  std::uint32_t wafers = 0;
  for (const std::uint8_t slot : slots) {
    if (slot == 0 || slot > gem::kSlots) return std::nullopt;
    wafers |= 1U << (slot - 1);
  }
  return wafers == kFullCarrier ? 0 : wafers;
}

struct ChosenWafers {
  std::string lot;
  std::uint32_t wafers = 0;  ///< 0: all
};

/// A wafer is named after its carrier and its slot: "L1.07".
std::optional<ChosenWafers> wafer_named(const std::string& name) {
  const std::size_t dot = name.rfind('.');
  if (dot == std::string::npos) return std::nullopt;
  std::uint8_t slot = 0;
  const char* const end = name.data() + name.size();
  const auto read = std::from_chars(name.data() + dot + 1, end, slot);
  const bool is_slot = read.ec == std::errc{} && read.ptr == end;
  const auto wafers = is_slot ? wafers_in({slot}) : std::nullopt;
  return wafers ? std::optional(ChosenWafers{name.substr(0, dot), *wafers}) : std::nullopt;
}

std::optional<ChosenWafers> material(const gem::JobRequest& request, std::size_t place) {
  const std::string& name = request.materials[place];
  if (request.names_wafers) return wafer_named(name);
  if (place >= request.chosen_slots.size()) return ChosenWafers{name};
  const auto wafers = wafers_in(request.chosen_slots[place]);
  return wafers ? std::optional(ChosenWafers{name, *wafers}) : std::nullopt;
}

/// The lots, and the wafers that are chosen in their carriers.
Result<void> take_materials(const gem::JobRequest& request, Job& job) {
  std::vector<std::uint32_t> chosen;
  for (std::size_t i = 0; i < request.materials.size(); ++i) {
    const auto one = material(request, i);
    if (!one) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("{} has no such slot or wafer", request.materials[i]));
    }
    const auto known = std::ranges::find(job.lots, one->lot);
    if (request.names_wafers && known != job.lots.end()) {
      chosen[static_cast<std::size_t>(known - job.lots.begin())] |= one->wafers;
    } else {
      job.lots.push_back(one->lot);
      chosen.push_back(one->wafers);
    }
  }
  std::ranges::replace(chosen, kFullCarrier, 0U);
  if (std::ranges::count(chosen, 0U) == std::ssize(chosen)) return {};
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
    if (lot >= job.carriers.size()) job.carriers.push_back({job.lots[lot], 0});
    job.carriers[lot].wafers = chosen[lot];
  }
  return {};
}

/// L of L3 the lot's place, the slot, temperatures.
Item to_item(const std::vector<BakedWafer>& wafers) {
  Item::List rows;
  for (const BakedWafer& wafer : wafers) {
    rows.push_back(Item::list(
        {Item::u1(wafer.lot), Item::u1(wafer.slot), Item::reals(Format::kF4, wafer.degrees)}));
  }
  return Item::list(std::move(rows));
}

std::vector<BakedWafer> baked_wafers(const Item& rows) {
  std::vector<BakedWafer> wafers;
  if (!rows.is_list()) return wafers;
  for (const Item& row : rows.items()) {
    const Item::List* const all = gem::list_of(&row, 3);
    const auto lot = all == nullptr ? std::nullopt : (*all)[0].unsigned_integer();
    const auto slot = all == nullptr ? std::nullopt : (*all)[1].unsigned_integer();
    if (!lot || *lot >= limits::kLotsPerJob || !slot || *slot > UINT8_MAX) continue;
    BakedWafer& wafer = wafers.emplace_back();
    wafer.lot = static_cast<std::uint8_t>(*lot);
    wafer.slot = static_cast<std::uint8_t>(*slot);
    while (wafer.degrees.size() < limits::kBakeSamples) {
      const auto degrees = (*all)[2].real(wafer.degrees.size());
      if (!degrees) break;
      wafer.degrees.push_back(*degrees);
    }
  }
  return wafers;
}

}  // namespace

gem::JobRequest to_request(const Job& job) {
  gem::JobRequest request{job.key, job.lots, job.recipe, {}};
  for (const LotCarrier& each : job.carriers) request.chosen_slots.push_back(slots_in(each.wafers));
  if (job.step != 0) request.parameters[kStep] = Item::u2(job.step);
  request.parameters[kProduct] = Item::ascii(job.product);
  if (!job.passes.empty()) {
    const std::vector<std::int64_t> passes(job.passes.begin(), job.passes.end());
    request.parameters[kPasses] = Item::integers(Format::kU2, passes);
  }
  if (!job.carriers.empty()) {
    Item::List carriers;
    for (const LotCarrier& each : job.carriers) carriers.push_back(Item::ascii(each.id));
    request.parameters[kLotCarriers] = Item::list(std::move(carriers));
  }
  if (!job.recipe_version.empty()) {
    request.parameters[kRecipeVersion] = Item::ascii(job.recipe_version);
  }
  if (!job.from.empty()) request.parameters[kFrom] = Item::ascii(job.from);
  if (!job.to.empty()) request.parameters[kTo] = Item::ascii(job.to);
  return request;
}

Result<Job> job_of(const gem::JobRequest& request, const std::string& station) {
  const bool has_step = find(request.parameters, kStep) != nullptr;
  const auto step = has_step ? integer(request.parameters, kStep) : std::optional<std::int64_t>(0);
  constexpr std::int64_t kStepMost = limits::kStepsPerRoute + 1;
  if (!step || *step < (has_step ? 1 : 0) || *step > kStepMost) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("the job parameter Step must be from 1 to {}", kStepMost));
  }
  Job job;
  job.key = request.id;
  job.station = station;
  job.step = static_cast<std::uint16_t>(*step);
  job.passes = passes_of(request.parameters);
  job.product = text(request.parameters, kProduct);
  if (job.product.empty()) job.product = request.recipe;
  job.recipe = request.recipe;
  job.from = text(request.parameters, kFrom);
  job.to = text(request.parameters, kTo);
  job.recipe_version = text(request.parameters, kRecipeVersion);
  job.carriers = carriers_of(request.parameters);
  if (auto chosen = take_materials(request, job); !chosen) return std::unexpected(chosen.error());
  if (auto valid = check(job); !valid) return std::unexpected(valid.error());
  return job;
}

gem::NamedValues to_attributes(const JobStatus& status) {
  gem::JobState state = gem::JobState::kProcessing;
  if (status.state == JobState::kCompleted) state = gem::JobState::kComplete;
  if (status.state == JobState::kStopped) state = gem::JobState::kStopped;
  const bool is_aborted = status.state == JobState::kAborted;
  if (is_aborted || status.state == JobState::kWithdrawn) state = gem::JobState::kAborted;
  gem::NamedValues attributes{
      {std::string(gem::kJobStateAttribute), Item::u1(static_cast<std::uint8_t>(state))},
      {kStartedMs, number(status.started_ms)},
      {kCompletedMs, number(status.completed_ms)},
      {kSetupMs, number(status.setup_ms)},
      {kRefused, Item::u4(status.duplicates_refused)}};
  if (is_aborted) attributes[kIsAborted] = Item::boolean(true);
  if (status.measured) attributes[kMeasured] = Item::reals(Format::kF8, {*status.measured});
  if (!status.results.empty()) attributes[kSiteValues] = site_values_item(status.results);
  if (!status.baked.wafers.empty()) {
    attributes[kBakeEveryMs] = number(status.baked.every_ms);
    attributes[kBakeTrace] = to_item(status.baked.wafers);
  }
  return attributes;
}

std::optional<JobStatus> status_of(const std::string& key, const gem::NamedValues& attributes) {
  JobStatus status;
  status.key = key;
  if (attributes.empty()) return status;
  const auto state = integer(attributes, std::string(gem::kJobStateAttribute));
  const auto started = integer(attributes, kStartedMs);
  const auto completed = integer(attributes, kCompletedMs);
  const auto setup = integer(attributes, kSetupMs);
  const auto refused = integer(attributes, kRefused);
  if (!state || !started || !completed || !setup || !refused) return std::nullopt;
  const auto is = [&state](gem::JobState one) { return *state == static_cast<std::int64_t>(one); };
  status.state = is(gem::JobState::kComplete) ? JobState::kCompleted : JobState::kRunning;
  if (is(gem::JobState::kStopped)) status.state = JobState::kStopped;
  if (is(gem::JobState::kAborted)) {
    const bool is_aborted = find(attributes, kIsAborted) != nullptr;
    status.state = is_aborted ? JobState::kAborted : JobState::kWithdrawn;
  }
  status.started_ms = *started;
  status.completed_ms = *completed;
  status.setup_ms = *setup;
  status.duplicates_refused = static_cast<std::uint32_t>(*refused);
  if (const Item* const measured = find(attributes, kMeasured)) status.measured = measured->real();
  if (const Item* const rows = find(attributes, kSiteValues))
    status.results = parse_site_values(*rows);
  if (const Item* const trace = find(attributes, kBakeTrace)) {
    status.baked = {integer(attributes, kBakeEveryMs).value_or(0), baked_wafers(*trace)};
  }
  return status;
}

Item to_item(const WaySoFar& way) {
  Item::List areas;
  for (const std::string& area : way.areas) areas.push_back(Item::ascii(area));
  return Item::list({Item::ascii(way.key), Item::list(std::move(areas))});
}

std::optional<WaySoFar> way_so_far(const Item& item) {
  const Item::List* const both = gem::list_of(&item, 2);
  const auto key = both == nullptr ? std::nullopt : (*both)[0].text();
  if (!key || !(*both)[1].is_list()) return std::nullopt;
  WaySoFar way{std::string(*key), {}};
  for (const Item& area : (*both)[1].items()) way.areas.emplace_back(area.text().value_or(""));
  return way;
}

Item to_item(const StationRecords& records) {
  Item::List steps;
  for (const RecordedStep& each : records.steps) {
    steps.push_back(
        Item::list({Item::u8(each.number), Item::ascii(each.key), Item::ascii(each.lot),
                    Item::ascii(each.product), Item::u2(each.step), Item::u2(each.pass)}));
  }
  Item::List lots;
  for (const std::string& lot : records.stored_lots) lots.push_back(Item::ascii(lot));
  return Item::list(
      {Item::u8(records.jobs_started), Item::list(std::move(steps)), Item::list(std::move(lots))});
}

std::optional<StationRecords> parse_records(const Item& item) {
  const Item::List* const all = gem::list_of(&item, 3);
  if (all == nullptr || !(*all)[1].is_list() || !(*all)[2].is_list()) return std::nullopt;
  bool is_valid =
      (*all)[1].size() <= kMaxRecordedSteps && (*all)[2].size() <= limits::kPlacesPerStocker;
  const auto read_name = [&is_valid](const Item& value) {
    is_valid = is_valid && value.text() && value.text()->size() <= limits::kNameBytes;
    return std::string(value.text().value_or(""));
  };
  const auto read_number = [&is_valid]<typename T>(const Item& value, T& target) {
    target = static_cast<T>(value.unsigned_integer().value_or(0));
    is_valid = is_valid && value.unsigned_integer() == target;
  };
  StationRecords records;
  read_number((*all)[0], records.jobs_started);
  for (const Item& row : (*all)[1].items()) {
    const Item::List* const cells = gem::list_of(&row, 6);
    if (cells == nullptr) return std::nullopt;
    RecordedStep& step = records.steps.emplace_back();
    read_number((*cells)[0], step.number);
    step.key = read_name((*cells)[1]);
    step.lot = read_name((*cells)[2]);
    step.product = read_name((*cells)[3]);
    read_number((*cells)[4], step.step);
    read_number((*cells)[5], step.pass);
  }
  for (const Item& lot : (*all)[2].items()) records.stored_lots.push_back(read_name(lot));
  return is_valid ? std::optional(std::move(records)) : std::nullopt;
}

gem::ObjectError to_error(StartOutcome outcome) {
  switch (outcome) {
    case StartOutcome::kStarted:
      return gem::ObjectError::kNone;
    case StartOutcome::kRefusedDuplicate:
      return gem::ObjectError::kInUse;
    case StartOutcome::kRefusedBusy:
      return gem::ObjectError::kBusy;
    case StartOutcome::kRefusedInvalid:
      break;
  }
  return gem::ObjectError::kBadParameters;
}

StartOutcome outcome_of(gem::ObjectError error) {
  switch (error) {
    case gem::ObjectError::kNone:
      return StartOutcome::kStarted;
    case gem::ObjectError::kInUse:
      return StartOutcome::kRefusedDuplicate;
    case gem::ObjectError::kBusy:
      return StartOutcome::kRefusedBusy;
    default:
      return StartOutcome::kRefusedInvalid;
  }
}

}  // namespace cohort::stations
