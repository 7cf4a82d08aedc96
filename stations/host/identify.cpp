#include "stations/host/identify.h"

#include <fmt/format.h>

#include <utility>

#include "stations/gem/answer.h"
#include "stations/model/equipment_kind.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {

using secs::Item;
using secs::Message;

namespace {

constexpr std::string_view kOwnSoftware = "cohort";

/// Returns the value of an integer item, or the FNV-1a hash of any other item.
std::uint64_t value_or_hash(const Item& item) {
  if (const auto number = item.integer()) return static_cast<std::uint64_t>(*number);
  if (const auto number = item.unsigned_integer()) return *number;
  std::uint64_t sum = 14695981039346656037U;
  for (const std::uint8_t byte : secs::encode(item)) sum = (sum ^ byte) * 1099511628211U;
  return sum;
}

}  // namespace

ToolProfile default_profile_for(const std::string& model, const std::string& software) {
  const auto kind = parse_equipment_kind(model);
  if (kind && software.starts_with(kOwnSoftware)) {
    return cohort_profile(*kind == EquipmentKind::kTransporter);
  }
  ToolProfile profile;
  profile.identity.model = model;
  return profile;
}

bool has_identity_query(const ToolProfile& profile) {
  return profile.identity.name_variable || profile.job.memory || profile.recipes.checksum;
}

Message identity_query(const ToolProfile& profile) {
  Item::List ids;
  for (const auto& id :
       {profile.identity.name_variable, profile.job.memory, profile.recipes.checksum}) {
    if (id) ids.push_back(id->to_item(profile.ids.variable));
  }
  return {1, 3, true, Item::list(std::move(ids))};
}

Result<ToolMemory> parse_identity_reply(const ToolProfile& profile, const std::string& station,
                                        const Result<Message>& reply) {
  if (!reply) return std::unexpected(reply.error());
  const Item::List* const values = gem::list_of(reply->item ? &*reply->item : nullptr);
  std::size_t index = 0;
  const auto next = [&](const std::optional<ToolId>& id) -> const Item* {
    if (!id || values == nullptr || index >= values->size()) return nullptr;
    return &(*values)[index++];
  };
  const Item* const first = next(profile.identity.name_variable);
  const auto name = first == nullptr ? std::nullopt : first->text();
  if (profile.identity.name_variable && !name) {
    return make_error(Errc::kMalformed,
                      "the tool did not report its station name; check identity.name_variable",
                      tool_cause::kWrongTool);
  }
  if (name && *name != station) {
    return make_error(Errc::kRefused,
                      fmt::format("a different station ({}) answered at this address", *name),
                      tool_cause::kWrongTool);
  }
  ToolMemory memory;
  if (const Item* const since = next(profile.job.memory)) {
    memory.since_ns = static_cast<std::int64_t>(value_or_hash(*since));
  }
  if (const Item* const sum = next(profile.recipes.checksum)) {
    memory.recipes_checksum = value_or_hash(*sum);
  }
  return memory;
}

}  // namespace cohort::stations
