#include "services/programs/cli/wip/wip_columns.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <set>

#include "platform/base/time_text.h"
#include "services/programs/cli/wip/wip_sheet.h"

namespace cohort::cli {
namespace {

struct WipFieldInfo {
  WipField field;
  std::string_view name;     ///< Name in --column.
  std::string_view meaning;  ///< Description in the column report.
  /// Recognized headings, each enclosed in '|', in the form that canonical_heading() returns.
  std::string_view headings;
};

constexpr auto kWipFields = std::to_array<WipFieldInfo>({
    {WipField::kLot, "lot", "lot name", "|lot|lot id|lot name|lot no|lotid|"},
    {WipField::kProduct, "product", "product",
     "|product|product id|product name|part|part id|part no|device|"},
    {WipField::kOperation, "op", "next operation",
     "|next op|next op no|op|op no|op id|current op|at op|next step|step|step no|step id|current "
     "step|"},
    {WipField::kStepNumber, "step-number", "position of the next step in the route", "|"},
    {WipField::kBox, "box", "box ID",
     "|box|box id|box no|carrier|carrier id|cassette|cassette id|foup|foup id|pod|pod id|"},
    {WipField::kSlots, "slots", "slots", "|slots|slot|slot map|slot nos|wafer slots|"},
    {WipField::kWaferCount, "wafers", "number of wafers",
     "|wafers|wafer count|wafer qty|no of wafers|qty|quantity|"},
    {WipField::kWaferIds, "wafer-ids", "wafer IDs",
     "|wafer ids|wafer id|scribe|scribes|scribe id|scribe ids|laser mark|laser marks|"},
    {WipField::kIdleTime, "since-last-op", "time since the last operation",
     "|since last op|time since last op|since last step|time since last step|since last move|time "
     "since last move|idle|idle time|waiting|waiting time|at step|time at step|in queue|"},
    {WipField::kLastOpDate, "last-op-date", "end of the last operation",
     "|last op date|last op time|last op end|last op at|date of last op|last step date|last "
     "move|last move date|last move time|last moved|last track out|"},
    {WipField::kZoneTime, "in-zone", "time since the queue-time limit began",
     "|in zone|time in zone|in queue time zone|time in queue time zone|"},
    {WipField::kZoneDate, "zone-start", "start of the queue-time limit",
     "|zone start|queue time start|"},
    {WipField::kHold, "hold", "hold",
     "|hold|on hold|held|hold y n|on hold y n|hold flag|hold status|"},
    {WipField::kHoldReason, "hold-reason", "hold reason", "|hold reason|hold comment|hold code|"},
    {WipField::kStatus, "status", "status",
     "|status|state|lot status|lot state|wip status|current status|"},
    {WipField::kPriority, "priority", "priority", "|priority|prio|"},
    {WipField::kDueDate, "due", "due date", "|due|due date|commit date|"},
    {WipField::kComment, "comment", "comment", "|comment|comments|note|notes|remark|remarks|"},
    {WipField::kIgnored, "ignore", "", "|"},
});

const WipFieldInfo& info_of(WipField field) {
  return *std::ranges::find(kWipFields, field, &WipFieldInfo::field);
}

std::optional<WipField> field_named(std::string_view name) {
  for (const WipFieldInfo& info : kWipFields) {
    if (info.name == name) return info.field;
  }
  return std::nullopt;
}

std::vector<std::string> heading_words(std::string_view heading) {
  const std::string text = normalize_words(heading);
  std::vector<std::string> words;
  for (const auto word : std::views::split(text, ' ')) words.emplace_back(word.begin(), word.end());
  return words;
}

/// Reduces a heading to the form of WipFieldInfo::headings: common words are abbreviated, and the
/// heading of a duration loses its time unit.
std::string canonical_heading(std::string_view heading, bool is_duration) {
  std::string text;
  for (std::string word : heading_words(heading)) {
    if (is_duration && parse_duration_unit(word)) continue;
    if (word == "operation" || word == "oper") word = "op";
    if (word == "number" || word == "nr") word = "no";
    if (word == "numbers") word = "nos";
    text += (text.empty() ? "" : " ") + word;
  }
  return text;
}

/// Returns the field of a heading. A field that the user has mapped is not recognized elsewhere.
std::optional<WipField> field_of_heading(std::string_view heading, const WipMapping& mapping) {
  if (const auto mapped = mapping.find(normalize_words(heading)); mapped != mapping.end()) {
    return mapped->second;
  }
  const std::string key = "|" + canonical_heading(heading, false) + "|";
  const std::string duration_key = "|" + canonical_heading(heading, true) + "|";
  for (const WipFieldInfo& info : kWipFields) {
    const bool is_duration = info.field == WipField::kIdleTime || info.field == WipField::kZoneTime;
    if (!info.headings.contains(is_duration ? duration_key : key)) continue;
    const bool is_taken = std::ranges::any_of(
        mapping, [&info](const auto& entry) { return entry.second == info.field; });
    if (!is_taken) return info.field;
  }
  return std::nullopt;
}

}  // namespace

std::string normalize_words(std::string_view text) {
  std::string words;
  for (const char letter : table::lowercase(text)) {
    const bool is_in_word = (letter >= 'a' && letter <= 'z') || table::is_digit(letter) ||
                            static_cast<unsigned char>(letter) >= 0x80;
    if (is_in_word) {
      words += letter;
    } else if (!words.empty() && words.back() != ' ') {
      words += ' ';
    }
  }
  if (words.ends_with(' ')) words.pop_back();
  return words;
}

std::string wip_field_names() {
  std::string names;
  for (const WipFieldInfo& info : kWipFields) {
    names += fmt::format("{}{}", names.empty() ? "" : ", ", info.name);
  }
  return names;
}

Result<WipMapping> parse_wip_mapping(const std::vector<std::string>& items) {
  WipMapping mapping;
  for (const std::string& item : items) {
    const std::size_t equals = std::min(item.find('='), item.size());
    const std::string name = table::lowercase(table::trimmed(item.substr(0, equals)));
    const std::string heading = normalize_words(item.substr(equals));
    const std::optional<WipField> field = field_named(name);
    if (!field || heading.empty()) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("--column '{}' is invalid; use FIELD=HEADING with one of: {}",
                                    table::excerpt(item), wip_field_names()));
    }
    if (!mapping.emplace(heading, *field).second) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("--column names the heading '{}' twice", heading));
    }
  }
  return mapping;
}

bool is_wip_header(const table::Row& row, const WipMapping& mapping) {
  bool has_lot = false;
  bool has_step = false;
  for (const table::InputCell& cell : row.cells) {
    const std::optional<WipField> field = field_of_heading(cell.text, mapping);
    has_lot = has_lot || field == WipField::kLot;
    has_step = has_step || field == WipField::kOperation || field == WipField::kStepNumber;
  }
  return has_lot && has_step;
}

Result<WipColumns> find_wip_columns(const table::Table& table, const WipMapping& mapping,
                                    table::ColumnUsage& usage) {
  WipColumns columns;
  std::set<std::string> headings;
  for (std::size_t index = 0; index < table.columns().size(); ++index) {
    const table::InputColumn& column = table.columns()[index];
    headings.insert(normalize_words(column.heading));
    const std::optional<WipField> field = field_of_heading(column.heading, mapping);
    if (field == WipField::kIgnored) {
      usage.ignore(index, "--column ignore");
    } else if (field) {
      const auto [first, is_new] = columns.emplace(*field, index);
      if (!is_new) {
        return make_error(
            Errc::kInvalidArgument,
            fmt::format("{}: both '{}' and '{}' could be the {}; choose one with --column "
                        "{}=HEADING",
                        table.name(), table::excerpt(table.columns()[first->second].heading),
                        table::excerpt(column.heading), info_of(*field).meaning,
                        info_of(*field).name));
      }
      usage.use(index, std::string(info_of(*field).meaning));
    } else if (!column.is_empty()) {
      usage.warn(index,
                 "map it with --column FIELD=HEADING, or confirm with --column ignore=HEADING");
    }
  }
  for (const auto& [heading, field] : mapping) {
    if (headings.contains(heading)) continue;
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{}: --column names the heading '{}', but no column has it",
                                  table.name(), heading));
  }
  return columns;
}

std::optional<Duration> heading_time_unit(const table::InputColumn& column) {
  for (const std::string& word : heading_words(column.unit + " " + column.heading)) {
    if (const std::optional<Duration> unit = parse_duration_unit(word)) return unit;
  }
  return std::nullopt;
}

}  // namespace cohort::cli
