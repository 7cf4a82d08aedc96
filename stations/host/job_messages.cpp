#include "stations/host/job_messages.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "stations/gem/gem300/carriers.h"
#include "stations/gem/gem300/control_jobs.h"
#include "stations/gem/host_answer.h"
#include "stations/gem/objects.h"
#include "stations/station_words.h"

namespace cohort::stations {

using secs::Item;
using secs::Message;

namespace {

// Material format code (MF) for carriers in S16F11.
constexpr std::uint8_t kMaterialCarriers = 13;
constexpr std::uint8_t kMaterialWafers = 14;
// PRRECIPEMETHOD value for a recipe with variables.
constexpr std::uint8_t kRecipeWithVariables = 2;
constexpr std::uint8_t kRecipeWithoutVariables = 1;

Item slots_item(std::uint32_t wafers) {
  Item::List rows;
  for (std::uint8_t slot = 0; slot < gem::kSlots; ++slot) {
    if ((wafers >> slot & 1U) != 0) rows.push_back(Item::u1(static_cast<std::uint8_t>(slot + 1)));
  }
  return Item::list(std::move(rows));
}

Item material_item(const std::string& name, Item slots) {
  return Item::list({Item::ascii(name), std::move(slots)});
}

/// Converts PRSTATE (SEMI E40) to a JobState. A paused or stopping job still holds its wafers and
/// is treated as running.
JobState map_job_state(const JobRules& rules, std::int64_t state) {
  switch (static_cast<gem::JobState>(state)) {
    case gem::JobState::kComplete:
      return JobState::kCompleted;
    case gem::JobState::kStopped:
      return JobState::kStopped;
    case gem::JobState::kAborted:
      return rules.aborts_untouched ? JobState::kWithdrawn : JobState::kAborted;
    default:
      return JobState::kRunning;
  }
}

/// Returns the names in a PRMtlNameList. An entry is a name, or a list of a name and its slots.
std::set<std::string> material_names(const Item& materials) {
  std::set<std::string> names;
  for (const Item& row : materials.items()) {
    const auto name = ToolValue::from_item(row.at(0) == nullptr ? row : *row.at(0));
    if (name) names.insert(name->text());
  }
  return names;
}

}  // namespace

bool is_cohort_station(const ToolProfile& profile) {
  return profile.job.keeps_history && profile.job.memory == kMemorySinceNs &&
         profile.identity.name_variable == kStationName;
}

std::string recipe_at(const ToolProfile& profile, const std::string& recipe) {
  const auto found = profile.recipes.names.find(recipe);
  return found == profile.recipes.names.end() ? recipe : found->second;
}

std::vector<LotCarrier> carriers_of(const Job& job) {
  std::vector<LotCarrier> carriers;
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
    const LotCarrier carrier = job.carrier_of(lot);
    const auto known = std::ranges::find(carriers, carrier.id, &LotCarrier::id);
    if (known == carriers.end()) {
      carriers.push_back(carrier);
    } else {
      known->wafers |= carrier.wafers;
    }
  }
  return carriers;
}

Item material_format_item(MaterialFormat material_format) {
  return Item::byte(material_format == MaterialFormat::kWafers ? kMaterialWafers
                                                               : kMaterialCarriers);
}

Item materials_item(MaterialFormat material_format, const Job& job) {
  Item::List rows;
  if (material_format == MaterialFormat::kLots) {
    for (const std::string& lot : job.lots) rows.push_back(material_item(lot, Item::list({})));
    return Item::list(std::move(rows));
  }
  for (const LotCarrier& carrier : carriers_of(job)) {
    const Item slots = slots_item(carrier.wafers);
    if (material_format == MaterialFormat::kCarriers) {
      rows.push_back(material_item(carrier.id, slots));
      continue;
    }
    for (const Item& slot : slots.items()) {
      const std::string wafer = fmt::format("{}.{:02}", carrier.id, *slot.unsigned_integer());
      rows.push_back(Item::ascii(wafer));
    }
  }
  return Item::list(std::move(rows));
}

Item recipe_spec_item(const JobRules& rules, const JobAtTool& at_tool) {
  const gem::NamedValues parameters = job_parameters(rules.parameters, at_tool);
  const std::uint8_t method = parameters.empty() ? kRecipeWithoutVariables : kRecipeWithVariables;
  return Item::list({Item::u1(method), Item::ascii(at_tool.recipe), gem::to_item(parameters)});
}

gem::NamedValues command_parameters(const JobRules& rules, const JobAtTool& at_tool,
                                    bool for_select) {
  std::map<std::string, std::string> parameters = rules.parameters;
  if (rules.select.empty()) return job_parameters(parameters, at_tool);
  std::erase_if(parameters, [for_select](const auto& each) {
    return (each.second.find("{recipe}") != std::string::npos) != for_select;
  });
  if (for_select && parameters.empty()) parameters.emplace("PPID", "{recipe}");
  return job_parameters(parameters, at_tool);
}

Message job_query(const std::string& key) {
  return {14, 1, true, gem::question_of(gem::kProcessJobType, key)};
}

Message job_list_query() {
  return {14, 1, true,
          Item::list({Item::ascii(""), Item::ascii(gem::kProcessJobType), Item(), Item(), Item()})};
}

bool is_missing_from_job_list(const Result<Message>& reply, const std::string& key) {
  if (!reply || !reply->item || !gem::attributes_of(*reply->item)) return false;
  return std::ranges::all_of(reply->item->items().front().items(), [&key](const Item& row) {
    const auto id = row.at(0) == nullptr ? std::nullopt : ToolValue::from_item(*row.at(0));
    return id && id->text() != key;
  });
}

std::optional<std::string> find_conflicting_job(const Message& reply, const Job& job) {
  const Item* const rows = reply.item ? reply.item->at(0) : nullptr;
  if (rows == nullptr) return std::nullopt;
  std::set<std::string> own;
  for (const auto format :
       {MaterialFormat::kLots, MaterialFormat::kCarriers, MaterialFormat::kWafers})
    own.merge(material_names(materials_item(format, job)));
  for (const Item& row : rows->items()) {
    if (row.at(1) == nullptr) continue;
    const auto id = ToolValue::from_item(*row.at(0));
    auto attributes = gem::named_values_of(*row.at(1));
    if (!id || id->text() == job.key || !attributes) continue;
    const auto state = (*attributes)[std::string(gem::kJobStateAttribute)].integer();
    if (!state || map_job_state({}, *state) != JobState::kRunning) continue;
    for (const std::string& name : material_names((*attributes)["PRMtlNameList"])) {
      if (own.contains(name)) return id->text();
    }
  }
  return std::nullopt;
}

std::string queued_text(const ToolProfile& profile, const std::string& key) {
  if (profile.job.by == JobMethod::kRemoteCommand) {
    return fmt::format("the tool accepted job {} but is still idle", key);
  }
  const bool has_control_job = profile.job.by != JobMethod::kProcessJob;
  return fmt::format("job {} is still queued at the tool, waiting for a carrier or {}", key,
                     has_control_job
                         ? "an earlier job"
                         : "a control job (set job.method = \"control-job\" to create one)");
}

Result<JobSnapshot> parse_job_reply(const ToolProfile& profile, const std::string& key,
                                    const Result<Message>& reply) {
  if (!reply) return std::unexpected(reply.error());
  JobSnapshot snapshot;
  snapshot.status.key = key;
  snapshot.status.forgets = !profile.job.keeps_history;
  if (const auto refusal = parse_refusal(*reply)) {
    if (is_not_found(*refusal, profile.job.not_found)) return snapshot;
    return make_error(
        Errc::kMalformed,
        fmt::format("the tool rejected the status query for job {} ({})", key, refusal->text));
  }
  const auto attributes = reply->item ? gem::attributes_of(*reply->item) : std::nullopt;
  if (!attributes) {
    return make_error(Errc::kMalformed, fmt::format("malformed status reply for job {}: {}", key,
                                                    gem::quote_message(*reply)));
  }
  if (attributes->empty()) return snapshot;
  const auto found = attributes->find(std::string(gem::kJobStateAttribute));
  const auto state = found == attributes->end() ? std::nullopt : found->second.integer();
  if (!state) {
    return make_error(Errc::kMalformed,
                      fmt::format("job {} has no PRJobState: {}", key, gem::quote_message(*reply)));
  }
  if (auto all = status_of(key, *attributes)) snapshot.status = std::move(*all);
  snapshot.status.forgets = !profile.job.keeps_history;
  snapshot.status.state = map_job_state(profile.job, *state);
  snapshot.is_queued = *state == static_cast<int>(gem::JobState::kQueued) ||
                       *state == static_cast<int>(gem::JobState::kWaitingForStart);
  snapshot.tool_state = state;
  return snapshot;
}

}  // namespace cohort::stations
