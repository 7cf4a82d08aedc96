/// The lists of variables, events, constants, alarms and recipes that a tool provides. No I/O.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "stations/notation/tool_value.h"
#include "stations/secs/message.h"

namespace cohort::stations {

enum class ToolList : std::uint8_t {
  kVariables,      ///< S1F11: status variables
  kDataVariables,  ///< S1F21: data variables, valid only in event reports
  kEvents,         ///< S1F23: collection events
  kConstants,      ///< S2F29: equipment constants
  kAlarms,         ///< S5F5: alarms
  kRecipes,        ///< S7F19
  /// S14F1: this query and the next two only check whether the tool supports the object type.
  kProcessJobs,
  kControlJobs,
  kCarriers,
};

struct ListQuery {
  ToolList list;
  std::string_view name;                ///< Display name, such as "events".
  std::vector<secs::Message> messages;  ///< Request variants, tried in order until one succeeds.
};
/// Returns the queries in the order in which they are sent.
const std::vector<ListQuery>& list_queries();

/// Parses an ID that a profile can contain: a non-negative integer or a printable text. `item` may
/// be null.
std::optional<ToolId> parse_id(const secs::Item* item);

/// A variable, event, constant or alarm.
struct ListEntry {
  ToolId id = 0;
  std::string name;  ///< Name of the entry, or the alarm text for an alarm.
  std::string unit = {};
  std::vector<ToolId> variables = {};  ///< An event's variables, if the tool lists them.
  bool operator==(const ListEntry&) const = default;
};

class ToolLists {
 public:
  std::string model;
  std::string software;
  std::map<ToolId, Error> read_errors;  ///< Errors from rejected S1F3 requests, by variable.

  /// Stores the reply to a query. An empty, rejected or malformed list is recorded as missing, with
  /// the reason.
  void take(ToolList list, const Result<secs::Message>& reply);

  /// Adds a status variable that has a value but is not in the tool's list.
  void add_unlisted(const ToolId& variable);

  bool has(ToolList list) const { return !missing_.contains(list) && entries_.contains(list); }
  /// Returns the requested lists that the tool did not provide, each with the reason.
  const std::map<ToolList, Error>& missing() const { return missing_; }
  /// Returns true if the tool explicitly rejected the request for a list. A timeout or a lost link
  /// is not a rejection.
  bool is_rejected(ToolList list) const;
  /// Returns the entries of a list, or none if the list is missing.
  const std::vector<ListEntry>& rows(ToolList list) const;
  const std::vector<std::string>& recipes() const { return recipes_; }
  /// Returns warnings about rows that could not be parsed.
  const std::vector<std::string>& remarks() const { return remarks_; }

  /// Returns true if the tool lists the variables of at least one event. If so, an event with an
  /// empty variable list is known to have no variables.
  bool lists_event_variables() const;

  /// Returns the format of a list's IDs, or nullopt if it has none or mixes formats.
  std::optional<secs::Format> id_format(ToolList list) const;

  const ListEntry* find(ToolList list, const ToolId& id) const;
  /// Finds an ID among status variables, data variables and constants, which share one ID space.
  const ListEntry* variable(const ToolId& id) const;

 private:
  void add_rows(ToolList list, const secs::Item::List& rows, const std::string& message);
  void add_recipes(const secs::Item::List& rows);

  std::map<ToolList, std::vector<ListEntry>> entries_;
  std::map<ToolList, Error> missing_;
  std::map<ToolList, std::set<secs::Format>> id_formats_;
  std::vector<std::string> recipes_;
  std::vector<std::string> remarks_;
};

/// Returns true if the query only tests for support of an object type.
inline bool is_object_probe(ToolList list) {
  return list >= ToolList::kProcessJobs;
}

/// The lists that can contain a variable.
inline constexpr std::array kVariableLists{ToolList::kVariables, ToolList::kDataVariables,
                                           ToolList::kConstants};

}  // namespace cohort::stations
