#include "stations/host/job_scope.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <utility>

#include "stations/gem/gem300/carriers.h"
#include "stations/host/job_messages.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {

using secs::Format;
using secs::Item;

namespace {

Item count_item(std::size_t count) {
  return Item::u2(static_cast<std::uint16_t>(count));
}

Item slot_map_item(std::uint32_t wafers) {
  gem::SlotMap slots;
  for (std::size_t slot = 0; slot < gem::kSlots; ++slot) {
    slots.push_back((wafers >> slot & 1U) != 0 ? gem::Slot::kOccupied : gem::Slot::kEmpty);
  }
  return gem::to_item(slots);
}

/// A tool that identifies material by lot may not track carriers, and would wait for them forever.
Item input_carriers_item(MaterialFormat material_format, const Job& job) {
  if (material_format == MaterialFormat::kLots) return {};
  Item::List ids;
  for (const LotCarrier& each : carriers_of(job)) ids.push_back(Item::ascii(each.id));
  return Item::list(std::move(ids));
}

std::vector<Job> split_by_wafer(const Job& job) {
  std::vector<Job> parts;
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
    for (std::uint32_t rest = job.carrier_of(lot).wafers; rest != 0; rest &= rest - 1) {
      parts.push_back(with_lots(job, 1U << lot));
      parts.back().carriers.front().wafers = 1U << std::countr_zero(rest);
    }
  }
  return parts;
}

}  // namespace

LotMask all_lots(const Job& job) {
  return job.lots.size() >= 32 ? ~0U : (1U << job.lots.size()) - 1;
}

Job with_lots(const Job& job, LotMask lots) {
  Job part = job;
  part.lots.clear();
  part.carriers.clear();
  part.passes.clear();
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot, lots >>= 1) {
    if ((lots & 1U) == 0) continue;
    part.lots.push_back(job.lots[lot]);
    part.carriers.push_back(job.carrier_of(lot));
    if (!job.passes.empty()) part.passes.push_back(job.pass_of(lot));
  }
  return part;
}

Job job_for_carrier(const LotCarrier& carrier) {
  Job job;
  job.lots = {carrier.id};
  job.carriers = {carrier};
  return job;
}

Result<std::vector<Job>> split_job(const Job& job, std::string_view unit) {
  if (unit == "wafer") return split_by_wafer(job);
  std::vector<Job> parts;
  if (unit == "lot") {
    for (std::size_t lot = 0; lot < job.lots.size(); ++lot)
      parts.push_back(with_lots(job, 1U << lot));
    return parts;
  }
  if (unit != "carrier") {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("cannot repeat for each '{}'; use lot, carrier or wafer", unit));
  }
  for (const LotCarrier& carrier : carriers_of(job)) {
    LotMask lots = 0;
    for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
      if (job.carrier_of(lot).id == carrier.id) lots |= 1U << lot;
    }
    parts.push_back(with_lots(job, lots));
  }
  return parts;
}

JobScope::JobScope(const ToolProfile& profile, Job job, const TakenValues& taken, std::size_t index,
                   std::size_t count)
    : profile_(profile), job_(std::move(job)), taken_(taken), index_(index), count_(count) {}

Result<Item> JobScope::find(std::string_view name) const {
  if (const auto found = taken_.find(name); found != taken_.end()) {
    if (found->second.item) return *found->second.item;
    return make_error(Errc::kInvalidArgument,
                      fmt::format("the tool sent no value for {{{}}}", name),
                      tool_cause::kUnknownPlaceholder);
  }
  std::optional<Item> value = find_setting(name);
  if (!value && !job_.lots.empty()) value = find_carrier_value(name);
  if (!value && !job_.key.empty()) value = find_job_value(name);
  if (value) return std::move(*value);
  return make_error(Errc::kInvalidArgument, fmt::format("unknown placeholder {{{}}}", name),
                    tool_cause::kUnknownPlaceholder);
}

std::optional<Item> JobScope::find_setting(std::string_view name) const {
  if (name == "index") return count_item(index_);
  if (name == "count") return count_item(count_);
  if (name == "data_id") return ToolId(0).to_item(profile_.ids.data);
  if (name == "job.select") return Item::ascii(profile_.job.select);
  if (name == "job.start") return Item::ascii(profile_.job.start);
  if (name == "carriers.bind") return Item::boolean(profile_.carriers.bind);
  if (name == "carriers.release") return Item::boolean(profile_.carriers.release);
  return std::nullopt;
}

std::optional<Item> JobScope::find_carrier_value(std::string_view name) const {
  const std::vector<LotCarrier> carriers = carriers_of(job_);
  const LotCarrier& first = carriers.front();
  const auto slot = static_cast<std::uint8_t>(std::countr_zero(first.wafers) + 1);
  if (name == "carrier") return Item::ascii(first.id);
  if (name == "carrier_count") return count_item(carriers.size());
  // SEMI E87 represents an unknown port as an empty item.
  if (name == "port") return first.port == 0 ? Item::array(Format::kU1, {}) : Item::u1(first.port);
  if (name == "slot") return Item::u1(slot);
  if (name == "wafer") return Item::ascii(fmt::format("{}.{:02}", first.id, slot));
  if (name == "wafers") return count_item(wafer_count(job_));
  if (name == "slot_map") return slot_map_item(first.wafers);
  if (name != "slot_flags") return std::nullopt;
  std::string flags = fmt::format("{:025b}", first.wafers);
  std::ranges::reverse(flags);
  return Item::ascii(flags);
}

std::optional<Item> JobScope::find_job_value(std::string_view name) const {
  const std::uint8_t port = job_.lots.empty() ? 0 : job_.carrier_of(0).port;
  const JobAtTool at_tool{job_, recipe_at(profile_, job_.recipe), port};
  const std::string lot = job_.lots.empty() ? "" : job_.lots.front();
  const std::size_t max_length = profile_.job.max_lot_id_length;
  if (name == "job") return Item::ascii(job_.key);
  if (name == "lot") return Item::ascii(max_length == 0 ? lot : lot.substr(0, max_length));
  if (name == "lot_count") return count_item(job_.lots.size());
  if (name == "recipe") return Item::ascii(at_tool.recipe);
  if (name == "version") return Item::ascii(job_.recipe_version);
  if (name == "product") return Item::ascii(job_.product);
  if (name == "step") return Item::u2(job_.step);
  if (name == "material_format") return material_format_item(profile_.job.materials);
  if (name == "materials") return materials_item(profile_.job.materials, job_);
  if (name == "input_carriers") return input_carriers_item(profile_.job.materials, job_);
  if (name == "recipe_spec") return recipe_spec_item(profile_.job, at_tool);
  if (name != "select_parameters" && name != "start_parameters") return std::nullopt;
  return gem::to_item(command_parameters(profile_.job, at_tool, name == "select_parameters"));
}

Result<std::vector<std::unique_ptr<Placeholders>>> JobScope::repeat(std::string_view unit) const {
  auto parts = split_job(job_, unit);
  if (!parts) return std::unexpected(parts.error());
  std::vector<std::unique_ptr<Placeholders>> scopes;
  for (Job& part : *parts) {
    scopes.push_back(std::make_unique<JobScope>(profile_, std::move(part), taken_,
                                                scopes.size() + 1, parts->size()));
  }
  return scopes;
}

bool JobScope::holds(const StepCondition& condition) const {
  return std::ranges::all_of(condition, [this](const auto& entry) {
    std::vector<ToolValue> actual = flatten(find(entry.first).value_or(Item()));
    if (actual.empty()) actual.emplace_back(std::string());
    return std::ranges::any_of(entry.second, [&](const ToolValue& allowed) {
      const Result<std::string> text = render_text(allowed.text(), *this);
      return text && std::ranges::count(actual, ToolValue(*text)) > 0;
    });
  });
}

}  // namespace cohort::stations
