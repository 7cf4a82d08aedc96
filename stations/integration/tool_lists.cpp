#include "stations/integration/tool_lists.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "stations/gem/answer.h"
#include "stations/gem/named_values.h"
#include "stations/gem/objects.h"
#include "stations/model/limits.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {
namespace {

using secs::Item;
using secs::Message;

constexpr std::size_t kMaxRowWarnings = 20;

Message all_of(std::uint8_t stream, std::uint8_t function) {
  return {stream, function, true, Item::list({})};
}
/// Requests all alarms. Some tools expect a zero-length ALID, others an empty list.
Message all_alarms(secs::Format format) {
  return {5, 5, true, format == secs::Format::kList ? Item::list({}) : Item::array(format, {})};
}
Message objects_of(std::string_view type) {
  return {14, 1, true,
          Item::list({Item::ascii(""), Item::ascii(type), Item::list({}), Item::list({}),
                      Item::list({})})};
}

std::size_t id_column(ToolList list) {
  return list == ToolList::kAlarms ? 1 : 0;
}

std::string text_in(const Item::List& row, std::size_t index) {
  return index < row.size() ? gem::text_of(row[index]).value_or("") : "";
}

/// Parses one row.
/// S1F12 and S1F22: L3 ID, name, unit. S1F24: L3 ID, name, variables.
/// S2F30: L6 ID, name, minimum, maximum, default, unit. S5F6: L3 code, ID, text.
std::optional<ListEntry> parse_row(ToolList list, const Item& item) {
  const Item::List& row = item.items();
  const std::size_t id_at = id_column(list);
  if (row.size() <= id_at + 1) return std::nullopt;
  const auto id = parse_id(&row[id_at]);
  if (!id) return std::nullopt;
  ListEntry listed{*id, text_in(row, id_at + 1)};
  if (list == ToolList::kVariables || list == ToolList::kDataVariables) {
    listed.unit = text_in(row, 2);
  } else if (list == ToolList::kConstants) {
    listed.unit = text_in(row, 5);
  } else if (list == ToolList::kEvents && row.size() > 2) {
    for (const Item& variable : row[2].items()) {
      if (const auto number = parse_id(&variable)) listed.variables.push_back(*number);
    }
  }
  return listed;
}

/// Checks the first ERRCODE of S14F2: L2 objects, L2 OBJACK, L of L2 ERRCODE, ERRTEXT.
bool is_unknown_type(const Item& answer) {
  constexpr std::uint64_t kUnknownTarget = 2;
  const Item* const errors = answer.at(1) == nullptr ? nullptr : answer.at(1)->at(1);
  const Item* const first = errors == nullptr ? nullptr : errors->at(0);
  const Item* const code = first == nullptr ? nullptr : first->at(0);
  const auto value = code == nullptr ? std::nullopt : code->unsigned_integer();
  return value == kUnknownTarget ||
         value == static_cast<std::uint64_t>(gem::ObjectError::kUnknownType);
}

}  // namespace

std::optional<ToolId> parse_id(const Item* item) {
  if (item == nullptr || !item->identifier()) return std::nullopt;
  auto id = ToolId::from_item(*item);
  if (!id || id->is_number()) return id && id->fits(secs::Format::kI8) ? id : std::nullopt;
  const std::string& text = id->text();
  const bool is_printable =
      std::ranges::all_of(text, [](char each) { return each >= ' ' && each <= '~'; });
  return is_printable && !text.empty() && text.size() <= limits::kToolNameBytes ? id : std::nullopt;
}

const std::vector<ListQuery>& list_queries() {
  static const std::vector<ListQuery> queries{
      {ToolList::kVariables, "status variables", {all_of(1, 11)}},
      {ToolList::kDataVariables, "data variables", {all_of(1, 21)}},
      {ToolList::kEvents, "events", {all_of(1, 23)}},
      {ToolList::kConstants, "constants", {all_of(2, 29)}},
      {ToolList::kAlarms,
       "alarms",
       {all_alarms(secs::Format::kU4), all_alarms(secs::Format::kList)}},
      {ToolList::kRecipes, "recipes", {Message{7, 19, true}}},
      {ToolList::kProcessJobs, "process jobs", {objects_of("ProcessJob")}},
      {ToolList::kControlJobs, "control jobs", {objects_of("ControlJob")}},
      {ToolList::kCarriers, "carriers", {objects_of("Carrier")}}};
  return queries;
}

void ToolLists::take(ToolList list, const Result<Message>& reply) {
  entries_.erase(list);
  missing_.erase(list);
  id_formats_.erase(list);
  if (!reply) {
    missing_[list] = reply.error();
    return;
  }
  const std::string name = secs::name_of(*reply);
  if (!reply->item || !reply->item->is_list()) {
    missing_[list] = {Errc::kMalformed, name + " contains no list", tool_cause::kMalformedReply};
  } else if (is_object_probe(list)) {
    if (is_unknown_type(*reply->item))
      missing_[list] = {Errc::kRefused, name + ": objects of this type are not supported",
                        tool_cause::kUnsupported};
    entries_[list] = {};
  } else if (reply->item->items().empty()) {
    missing_[list] = {Errc::kRefused, name + " is empty", tool_cause::kEmptyList};
  } else if (list == ToolList::kRecipes) {
    add_recipes(reply->item->items());
  } else {
    add_rows(list, reply->item->items(), name);
  }
}

bool ToolLists::is_rejected(ToolList list) const {
  const auto found = missing_.find(list);
  return found != missing_.end() && (found->second.cause == tool_cause::kUnsupported ||
                                     found->second.cause == tool_cause::kIllegalData);
}

void ToolLists::add_rows(ToolList list, const Item::List& rows, const std::string& message) {
  std::vector<ListEntry>& known = entries_[list];
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (auto row = parse_row(list, rows[i])) {
      known.push_back(std::move(*row));
      id_formats_[list].insert(rows[i].at(id_column(list))->format());
    } else if (remarks_.size() < kMaxRowWarnings) {
      remarks_.push_back(fmt::format("{}: row {} lacks a valid ID or a name", message, i + 1));
    }
  }
  if (known.empty())
    missing_[list] = {Errc::kMalformed, message + " contains only malformed rows",
                      tool_cause::kMalformedReply};
}

void ToolLists::add_recipes(const Item::List& rows) {
  recipes_.clear();
  entries_[ToolList::kRecipes] = {};
  for (const Item& row : rows) {
    if (const auto name = gem::text_of(row)) recipes_.push_back(*name);
  }
}

void ToolLists::add_unlisted(const ToolId& variable) {
  entries_[ToolList::kVariables].push_back({variable, "(unlisted)"});
}

const std::vector<ListEntry>& ToolLists::rows(ToolList list) const {
  static const std::vector<ListEntry> none;
  const auto found = entries_.find(list);
  return found == entries_.end() ? none : found->second;
}

bool ToolLists::lists_event_variables() const {
  return std::ranges::any_of(rows(ToolList::kEvents),
                             [](const ListEntry& event) { return !event.variables.empty(); });
}

std::optional<secs::Format> ToolLists::id_format(ToolList list) const {
  const auto found = id_formats_.find(list);
  if (found == id_formats_.end() || found->second.size() != 1) return std::nullopt;
  return *found->second.begin();
}

const ListEntry* ToolLists::find(ToolList list, const ToolId& id) const {
  const std::vector<ListEntry>& all = rows(list);
  const auto found = std::ranges::find(all, id, &ListEntry::id);
  return found == all.end() ? nullptr : &*found;
}

const ListEntry* ToolLists::variable(const ToolId& id) const {
  for (const ToolList list : kVariableLists) {
    if (const ListEntry* const found = find(list, id)) return found;
  }
  return nullptr;
}

}  // namespace cohort::stations
