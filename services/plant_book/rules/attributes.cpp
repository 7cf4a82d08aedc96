#include "services/plant_book/rules/attributes.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "platform/base/text.h"
#include "services/catalog/scanned_id.h"
#include "services/plant_book/rules/closed_lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

std::pair<std::string, std::string> split_attribute(std::string_view item) {
  const std::size_t equals = std::min(item.find('='), item.size());
  return {std::string(catalog::trim_id(item.substr(0, equals))),
          std::string(catalog::trim_id(item.substr(std::min(equals + 1, item.size()))))};
}

Attributes::const_iterator find_key(const Attributes& attributes, const std::string& key) {
  const std::string wanted = catalog::normalize_id(key);
  return std::ranges::find_if(attributes, [&wanted](const auto& entry) {
    return catalog::normalize_id(entry.first) == wanted;
  });
}

}  // namespace

std::string find_attribute(const Attributes& attributes, const std::string& key) {
  const auto found = find_key(attributes, key);
  return found == attributes.end() ? std::string() : found->second;
}

bool has_attributes(const Attributes& attributes, const catalog::TextList& items) {
  return std::ranges::all_of(catalog::split_list(items), [&attributes](const std::string& item) {
    const auto [key, value] = split_attribute(item);
    return catalog::normalize_id(find_attribute(attributes, key)) == catalog::normalize_id(value);
  });
}

Result<Attributes> with_attributes(Attributes attributes, const catalog::TextList& items) {
  for (const std::string& item : catalog::split_list(items)) {
    auto [key, value] = split_attribute(item);
    if (!item.contains('=') || key.empty() || key.size() > limits::kNameBytes ||
        value.size() > limits::kMaxAttributeValueBytes) {
      return invalid(cause::kInvalidArgument,
                     "'{}' is not a valid attribute; use KEY=VALUE, with at most {} and {} bytes",
                     cut_text(item, limits::kNameBytes), limits::kNameBytes,
                     limits::kMaxAttributeValueBytes);
    }
    if (const auto old = find_key(attributes, key); old != attributes.end()) {
      key = old->first;
      attributes.erase(old);
    }
    if (!value.empty()) attributes.emplace(std::move(key), std::move(value));
    if (attributes.size() > limits::kMaxAttributes) {
      return limit_exceeded(cause::kLimitExceeded, "a lot can have at most {} attributes",
                            limits::kMaxAttributes);
    }
  }
  return attributes;
}

void merge_attributes(Change& change, Lot& into, const Lot& from) {
  Attributes& own = into.facts.attributes;
  std::vector<std::string> dropped;
  for (const auto& [key, value] : from.facts.attributes) {
    if (find_key(own, key) == own.end() && own.size() < limits::kMaxAttributes) own[key] = value;
    if (!has_attributes(own, key + "=" + value)) dropped.push_back(key + "=" + value);
  }
  if (dropped.empty()) return;
  change.applied.warning = fmt::format("lot {} keeps its own attributes instead of {} from lot {}",
                                       into.id, fmt::join(dropped, ", "), from.id);
}

Result<void> carry_out(Change& change, const SetAttributes& set) {
  return amend_lot(change, set.lot, [&](Lot& lot) -> Result<void> {
    Result<Attributes> next = with_attributes(lot.facts.attributes, set.attributes);
    if (!next) return std::unexpected(next.error());
    if (auto room = check_room_for_note(lot); !room) return room;
    Attributes all = *next;
    all.insert(lot.facts.attributes.begin(), lot.facts.attributes.end());
    std::vector<std::string> changes;
    for (const auto& [key, unused] : all) {
      const std::string old = find_attribute(lot.facts.attributes, key);
      const std::string value = find_attribute(*next, key);
      if (old == value) continue;
      changes.push_back(
          fmt::format("{}={}{}", key, value, old.empty() ? "" : " (was " + old + ")"));
    }
    if (changes.empty())
      return invalid(cause::kInvalidArgument, "lot {} already has these attributes", lot.id);
    lot.facts.attributes = std::move(*next);
    add_note(change.book, lot, NoteKind::kComment,
             {fmt::format("attributes set: {}", fmt::join(changes, ", "))});
    return {};
  });
}

}  // namespace cohort::services::dispatch
