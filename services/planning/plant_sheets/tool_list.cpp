#include "services/planning/plant_sheets/tool_list.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/similar_names.h"
#include "services/planning/plant_sheets/calendar_sheet.h"
#include "stations/model/check.h"
#include "stations/model/limits.h"

namespace cohort::services::sheets {
namespace {

constexpr int kMaxEqualTools = 100;

/// Does not split brackets, or the number of a model such as "PAS 5500/100".
std::vector<std::string> split_alternatives(std::string_view cell) {
  std::string text(cell);
  bool is_in_brackets = false;
  for (std::size_t at = 1; at + 1 < text.size(); ++at) {
    if (text[at] == '(' || text[at] == ')') is_in_brackets = text[at] == '(' && text.contains(')');
    if (text[at] != '/' && text[at] != ',' && text[at] != ';') continue;
    const std::size_t start = text.find_last_not_of("0123456789", at - 1);
    const bool is_in_number = text[at] == '/' && table::is_digit(text[at + 1]) &&
                              start != std::string::npos && start + 3 < at && text[start] == ' ';
    if (is_in_brackets || is_in_number) text[at] = ' ';
  }
  std::vector<std::string> parts =
      split_cell(text, {",", ";", "/", "|", "\n", " or ", " OR ", "\u3001", "\uff0c"});
  // Messages must quote the parts as the cell has them.
  std::size_t end = 0;
  for (std::string& part : parts) {
    end = text.find(part, end) + part.size();
    part = cell.substr(end - part.size(), part.size());
  }
  return parts;
}

/// Returns true for names such as "WB 1" and "WB 2", or "Tube A" and "Tube B".
bool are_numbered_alike(const std::vector<std::string>& names) {
  std::set<std::string> stems;
  for (const std::string& name : names) {
    const std::vector<std::string> words = words_of(name);
    const bool ends_in_letter = !words.empty() && words.back().size() == 1;
    std::string stem = compact(name);
    if (stem.empty() || (!ends_in_letter && !table::is_digit(stem.back()))) return false;
    stem.resize(ends_in_letter ? stem.size() - 1 : stem.find_last_not_of("0123456789") + 1);
    stems.insert(std::move(stem));
  }
  return stems.size() == 1;
}

const Setting* find_list_reading(const Settings& settings) {
  return find_setting(settings.unclear, SheetKind::kRoutes, Column::kTool);
}

}  // namespace

bool keeps_text(std::string_view name, std::string_view text) {
  return std::ranges::equal(text, name,
                            [](char from, char to) { return from == to || from == ' '; });
}

void ToolList::read(const FlowSheet& sheet) {
  sheet_title_ = sheet.title();
  table::Row above;
  for (table::Row row : sheet.rows()) {
    if (sheet.cell(row, Column::kTool).empty()) {
      sheet.log().warn_row(sheet.name(), row.line, "not used, because there is no tool name");
      continue;
    }
    if (table::is_one_of(compact(sheet.cell(row, Column::kTool)), {"total", "totals", "sum"})) {
      sheet.log().note_row(sheet.name(), row.line, "not used (totals)");
      continue;
    }
    if (tools_.size() >= stations::limits::kStations) {
      return sheet.error(row, Column::kTool,
                         fmt::format("a plant has at most {} tools", stations::limits::kStations));
    }
    sheet.fill_down(row, above);
    read_row(sheet, row);
    above = std::move(row);
  }
}

void ToolList::read_row(const FlowSheet& sheet, const table::Row& row) {
  ConversionLog& log = sheet.log();
  const std::string name =
      names_.add(sheet.cell(row, Column::kTool), sheet.location(row, Column::kTool), log);
  FlowTool tool{name, name};
  if (const std::string_view group = sheet.text(row, Column::kGroup); !group.empty()) {
    tool.group = names_.add(group, sheet.location(row, Column::kGroup), log);
  }
  if (const std::string_view room = sheet.text(row, Column::kRoom); !room.empty()) {
    tool.room = single_line(room);
    if (!stations::is_label(*tool.room) || table::is_one_of(room, {"In", "Out"})) {
      sheet.error(row, Column::kRoom,
                  "a room needs a name of at most 64 bytes, other than In and Out");
    }
  } else if (sheet.has(Column::kRoom)) {
    log.note_row(sheet.name(), row.line, "no room; for merged cells, add --fill-down tools.Room");
  }
  if (sheet.has(Column::kMaxLots)) {
    const auto lots = sheet.count(row, Column::kMaxLots, 1, int{stations::limits::kLotsPerJob});
    if (!lots) log.note_row(sheet.name(), row.line, "MaxLots is 1 by default");
    tool.max_lots = lots.value_or(1);
  }
  tool.staffing = read_staffing(sheet, row);
  const std::string link = compact(sheet.text(row, Column::kInterface));
  if (!table::is_one_of(link, {"", "manual", "no"})) {
    log.note_row(sheet.name(), row.line,
                 "the tool is manual until you add its address to the plant file");
  }
  const int quantity = sheet.count(row, Column::kQuantity, 1, kMaxEqualTools).value_or(1);
  if (quantity > 1) {
    log.note(fmt::format("{0}: the {1} tools are named {2}-1 to {2}-{1}",
                         sheet.location(row, Column::kQuantity), quantity, name));
  }
  ToolSet members;
  for (int number = 1; number <= quantity; ++number) {
    if (quantity > 1) tool.name = fmt::format("{}-{}", name, number);
    members.insert(tool.name);
    tools_.push_back(tool);
    listed_.push_back(tool);
    if (!by_tool_.try_emplace(spelling_key(tool.name), ToolSet{tool.name}).second) {
      sheet.error(row, Column::kTool, fmt::format("tool {} is listed twice", tool.name));
    }
  }
  if (quantity > 1) by_group_[spelling_key(name)].insert(members.begin(), members.end());
  by_group_[spelling_key(tool.group)].insert(members.begin(), members.end());
}

const ToolSet* ToolList::find(std::string_view text) const {
  const std::string key = spelling_key(text);
  if (const auto tool = by_tool_.find(key); tool != by_tool_.end()) return &tool->second;
  const auto group = by_group_.find(key);
  return group == by_group_.end() ? nullptr : &group->second;
}

bool ToolList::is_listed(std::string_view text) const {
  return !sheet_title_.empty() && find(text) != nullptr;
}

ToolSet ToolList::add(const std::string& name) {
  tools_.push_back({name, name});
  return by_tool_[spelling_key(name)] = {name};
}

ToolSet ToolList::placeholder() {
  const ToolSet* const known = find("Manual");
  return known != nullptr ? *known : add("Manual");
}

/// Authors also use commas, slashes and "or" in sequences and descriptions, so a cell is a list of
/// alternatives only with further evidence.
std::vector<std::string> ToolList::list_names(const Settings& settings,
                                              std::string_view cell) const {
  if (is_listed(cell)) return {std::string(cell)};
  std::vector<std::string> parts = split_alternatives(cell);
  const Setting* const reading = find_list_reading(settings);
  const bool is_list = reading != nullptr ? reading->value == "alternatives"
                                          : settings.is_release4_plant || are_numbered_alike(parts);
  if (is_list || parts.size() < 2 ||
      std::ranges::all_of(parts, [this](const std::string& part) { return is_listed(part); }))
    return parts;
  return {std::string(cell)};
}

void ToolList::report_list(const FlowSheet& sheet, const table::Row& row, const ToolSet& tools,
                           bool is_split) const {
  const std::string_view text = sheet.text(row, Column::kTool);
  const std::string_view original = sheet.original(row, Column::kTool);
  const std::string quoted = table::excerpt(original.empty() ? text : original);
  const bool is_settled = find_list_reading(sheet.settings()) != nullptr;
  if (!is_split) {
    if (is_settled || split_alternatives(text).size() < 2 || is_listed(text)) return;
    return sheet.log().warn_row(
        sheet.name(), row.line,
        fmt::format("'{}' is read as one tool; confirm this with --unclear routes.Tool=one, or use "
                    "--unclear routes.Tool=alternatives",
                    quoted));
  }
  const std::vector<std::string> names(tools.begin(), tools.end());
  sheet.log().note_row(sheet.name(), row.line, "alternative tools: " + format_some(names));
  if (is_settled || !sheet_title_.empty() || std::ranges::count(words_of(text), "or") > 0 ||
      sheet.settings().is_release4_plant)
    return;
  sheet.log().warn_row(sheet.name(), row.line,
                       fmt::format("'{}' is read as alternative tools; confirm this with --unclear "
                                   "routes.Tool=alternatives, or use --unclear routes.Tool=one",
                                   quoted));
}

bool ToolList::says_more_than_names(const FlowSheet& sheet, const table::Row& row) const {
  const std::string_view text = sheet.cell(row, Column::kTool);
  const std::vector<std::string> parts = list_names(sheet.settings(), text);
  return text != sheet.original(row, Column::kTool) || (parts.size() > 1 && sheet_title_.empty()) ||
         std::ranges::any_of(parts, [](const std::string& part) {
           return !keeps_text(to_valid_name(part, NameStyle::kTool), part);
         });
}

ToolSet ToolList::resolve(const FlowSheet& sheet, const table::Row& row) {
  const std::string location = sheet.location(row, Column::kTool);
  ToolSet tools;
  const std::vector<std::string> parts =
      list_names(sheet.settings(), sheet.text(row, Column::kTool));
  for (const std::string& part : parts) {
    if (const ToolSet* const known = find(part)) {
      tools.insert(known->begin(), known->end());
      if (!sheet_title_.empty() || known->contains(to_valid_name(part, NameStyle::kTool))) continue;
      sheet.log().note_row(
          sheet.name(), row.line,
          fmt::format("'{}' is read as {}", table::excerpt(part), *known->begin()));
    } else if (tools_.size() >= stations::limits::kStations) {
      sheet.error(row, Column::kTool,
                  fmt::format("a plant has at most {} tools", stations::limits::kStations));
    } else if (const std::string similar =
                   find_similar_name(listed_, to_valid_name(part, NameStyle::kTool));
               !similar.empty()) {
      sheet.error(
          row, Column::kTool,
          fmt::format("tool '{}' is not in the tool sheet; correct it if you mean {}, or add "
                      "it there",
                      table::excerpt(part), similar));
    } else {
      tools.merge(add(names_.add(part, location, sheet.log())));
      if (sheet_title_.empty()) continue;
      sheet.log().warn(fmt::format("{}: tool '{}' is not in the tool sheet, so it is added",
                                   location, table::excerpt(part)));
    }
  }
  if (parts.empty()) sheet.error(row, Column::kTool, "the cell has no tool name");
  report_list(sheet, row, tools, parts.size() > 1);
  return tools;
}

}  // namespace cohort::services::sheets
