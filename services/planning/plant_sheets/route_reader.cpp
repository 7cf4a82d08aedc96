#include "services/planning/plant_sheets/route_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "services/planning/plant_sheets/column_inference.h"
#include "services/planning/plant_sheets/measurement_reader.h"
#include "services/planning/plant_sheets/romanize.h"
#include "services/planning/plant_sheets/spec_words.h"
#include "stations/model/limits.h"

namespace cohort::services::sheets {
namespace {

namespace limits = stations::limits;

std::optional<double> label_number(std::string_view label) {
  const auto number = table::parse_quantity(label, table::DecimalMark::kPoint);
  return number && number->unit.empty() ? std::optional(number->value) : std::nullopt;
}

bool is_label_like(std::string_view text) {
  return !text.contains(' ') && std::ranges::any_of(text, table::is_digit);
}

std::string with_unit(std::string_view cell, std::string_view unit) {
  const bool needs_unit =
      !unit.empty() && !cell.empty() && table::is_digit(cell.back()) && !cell.contains(':');
  return needs_unit ? fmt::format("{} {}", cell, unit) : std::string(cell);
}

std::string to_module_prefix(std::string_view module) {
  constexpr std::size_t kMaxBytes = 24;
  const std::string name = to_valid_name(romanize(module), NameStyle::kLabel).substr(0, kMaxBytes);
  return name.empty() ? "Start" : to_valid_name(name, NameStyle::kLabel);
}

/// The names that all route sheets share.
struct RouteNames {
  NameTable routes{"route", NameStyle::kLabel};
  NameTable ops{"operation", NameStyle::kLabel};
  NameTable recipes{"recipe", NameStyle::kLabel};
};

/// Reads one sheet. A row starts a step, continues the step above, or is a title.
class RouteReader {
 public:
  RouteReader(const FlowSheet& sheet, ToolList& tools, RouteNames& names,
              std::vector<FlowRoute>& routes, std::string previous_name)
      : sheet_(sheet),
        log_(sheet.log()),
        tools_(tools),
        names_(names),
        routes_(routes),
        previous_name_(std::move(previous_name)) {}

  void read() {
    warn_about_wait_heading();
    survey_rows();
    if (const table::Row* const title = sheet_.first_table_title()) read_title(*title);
    bool is_in_footer = false;
    for (std::size_t i = 0; i < sheet_.rows().size(); ++i) {
      table::Row row = sheet_.rows()[i];
      is_in_footer = is_footer(row) || (is_in_footer && !has_measurement(sheet_, row));
      if (is_in_footer) {
        if (row.filled_cells() > 2 && !is_signature(row)) {
          log_.warn_row(sheet_.name(), row.line, "not used; if it is an operation, give it a tool");
        } else {
          log_.note_row(sheet_.name(), row.line, "not used (below the last operation)");
        }
        continue;
      }
      if (read_title(row) || read_numbered_title(i)) continue;
      if (!select_route(row)) return;
      if (continues_step(row)) {
        log_.note_row(sheet_.name(), row.line, "the row continues the operation above");
        sheet_.unmerge_limits(row);
        add_details(row, routes_[route_].steps.back());
        continue;
      }
      if (routes_[route_].steps.size() == limits::kStepsPerRoute) {
        return log_.error(fmt::format("{}: a route can have at most {} steps",
                                      sheet_.location(row, Column::kOp), limits::kStepsPerRoute));
      }
      sheet_.fill_down(row, step_row_);
      add_step(row);
      step_row_ = std::move(row);
    }
    if (route_ == kNoRoute)
      log_.error(sheet_.name() + ": there are no operations below the header");
    sheet_.report_unchecked_limits();
  }

 private:
  static constexpr std::size_t kNoRoute = SIZE_MAX;

  void warn_about_wait_heading() {
    for (const std::size_t index : sheet_.indexes(Column::kMaxWaitBefore)) {
      const std::string heading = table::excerpt(sheet_.header().text(index));
      if (compact(heading).contains("before") || sheet_.is_mapped(Column::kMaxWaitBefore, index) ||
          sheet_.has(Column::kMaxWaitSince)) {
        continue;
      }
      log_.warn(fmt::format(
          "{0}: '{1}' is read as the longest wait before its row's operation; confirm this with "
          "--column 'routes.MaxWaitBefore={1}', or use --column 'routes.MaxWaitAfter={1}'",
          sheet_.location(sheet_.header(), Column::kMaxWaitBefore), heading));
    }
  }

  bool is_signature(const table::Row& row) const {
    const auto first = std::ranges::find_if(
        row.cells, [](const table::InputCell& cell) { return !cell.text.empty(); });
    if (first == row.cells.end() || is_label_like(sheet_.cell(row, Column::kOp))) return false;
    const std::vector<std::string> words = words_of(first->text);
    if (words.empty() || (words.size() > 1 && words[1] != "by" && !first->text.contains(':'))) {
      return false;
    }
    return table::is_one_of(words.front(), {"approved", "prepared", "reviewed", "checked", "signed",
                                            "signature", "author", "date", "note", "notes"});
  }

  /// Finds the last operation, and how many have no tool.
  void survey_rows() {
    std::size_t with_tool = 0;
    std::size_t without_tool = 0;
    bool follows_step = false;
    for (const table::Row& row : sheet_.rows()) {
      const bool is_numbered = is_label_like(sheet_.cell(row, Column::kOp));
      const bool is_step = !sheet_.cell(row, Column::kTool).empty() || is_numbered;
      // A full row directly below an operation is no footer, whatever its label.
      const bool is_full = row.filled_cells() > 2 || !sheet_.cell(row, Column::kTime).empty();
      follows_step = !is_signature(row) && (is_step || (follows_step && is_full));
      if (!follows_step) continue;
      last_step_line_ = row.line;
      if (is_step) ++(has_empty_tool_cell(row) ? without_tool : with_tool);
    }
    may_have_merged_tools_ = 3 * without_tool > with_tool;
  }

  bool has_empty_tool_cell(const table::Row& row) const {
    return std::ranges::all_of(sheet_.indexes(Column::kTool),
                               [&row](std::size_t index) { return row.text(index).empty(); });
  }

  /// Returns true for signatures and notes that follow the route.
  bool is_footer(const table::Row& row) const {
    if (last_step_line_ == 0 || row.line <= last_step_line_) return false;
    if (is_signature(row)) return true;
    const std::string_view first = row.text(0);
    const bool repeats_step = !first.empty() && first == step_row_.text(0);
    return !first.empty() && !repeats_step && !has_measurement(sheet_, row) &&
           sheet_.cell(row, Column::kMaterial).empty();
  }

  /// Handles a row such as "2, Lithography" above the operations 2.1, 2.2 and so on.
  bool read_numbered_title(std::size_t index) {
    const table::Row& row = sheet_.rows()[index];
    std::string label(sheet_.cell(row, Column::kOp));
    if (label.ends_with(".0")) label.resize(label.size() - 2);
    const std::string_view title = sheet_.cell(row, Column::kTitle);
    if (row.filled_cells() != 2 || label.empty() || title.empty() ||
        index + 1 == sheet_.rows().size() ||
        !sheet_.cell(sheet_.rows()[index + 1], Column::kOp).starts_with(label + ".")) {
      return false;
    }
    start_module(row, title);
    return true;
  }

  void start_module(const table::Row& row, std::string_view title) {
    if (!sheet_.has(Column::kModule) && title.size() <= limits::kNameBytes) {
      next_module_ = single_line(title);
      log_.note_row(sheet_.name(), row.line, "read as the title of a module");
    } else {
      log_.warn_row(sheet_.name(), row.line, "not used, because the row has only a title");
    }
  }

  /// Returns true for a last row such as "Total cycle time, 3 h".
  bool may_have_totals(const table::Row& row) const {
    const auto first = std::ranges::find_if_not(row.cells, is_blank_cell, &table::InputCell::text);
    if (first == row.cells.end() || row.line != last_step_line_ || has_measurement(sheet_, row))
      return false;
    const std::vector<std::string> words = words_of(first->text);
    return !words.empty() &&
           table::is_one_of(words.front(),
                            {"total", "gesamt", "summe", "合计", "总计", "合計", "합계"}) &&
           !sheet_.settings().is_release4_plant;
  }

  /// Handles a row that only names a route or module, or has totals. Returns false for other rows.
  bool read_title(const table::Row& row) {
    const auto is_filled = [](const table::InputCell& cell) { return !cell.text.empty(); };
    const auto first = std::ranges::find_if(row.cells, is_filled);
    if (first == row.cells.end()) return true;
    const std::string& text = first->text;
    const bool has_tool = !sheet_.cell(row, Column::kTool).empty();
    if (!has_tool && table::is_one_of(compact(text), {"total", "totals", "sum", "totaltime"})) {
      log_.note_row(sheet_.name(), row.line, "not used (totals)");
      return true;
    }
    if (!has_tool && may_have_totals(row)) {
      log_.warn_row(sheet_.name(), row.line,
                    "read as totals, and not used; if it is an operation, give it a label or tool");
      return true;
    }
    if (row.filled_cells() > 1 || has_tool) return false;
    if (text == sheet_.cell(row, Column::kRoute)) {
      route_text_ = text;
    } else if (text == sheet_.cell(row, Column::kModule)) {
      next_module_ = single_line(text);
    } else if ((text == sheet_.cell(row, Column::kOp) && !label_number(text)) ||
               text == sheet_.cell(row, Column::kTitle) ||
               !sheet_.is_used(static_cast<std::size_t>(first - row.cells.begin()))) {
      start_module(row, text);
    } else {
      return false;
    }
    return true;
  }

  std::string default_route_name() const {
    if (!previous_name_.empty()) return previous_name_;
    const bool is_generic =
        table::is_one_of(compact(sheet_.title()), {"route", "routes", "sheet1"});
    std::string name = to_valid_name(sheet_.title(), NameStyle::kLabel);
    if (name.empty() && !sheet_.settings().is_release4_plant)
      name = to_valid_name(romanize(sheet_.title()), NameStyle::kLabel);
    return is_generic || name.empty() ? "main" : name;
  }

  bool select_route(const table::Row& row) {
    const std::string_view text = sheet_.text(row, Column::kRoute);
    if (!text.empty() && !is_ditto_mark(text)) {
      route_text_ = text;
    } else if (route_text_.empty()) {
      route_text_ = default_route_name();
      log_.note(fmt::format("{}: the route is named {}; change it with --default routes.Route=NAME",
                            sheet_.name(), route_text_));
    } else if (sheet_.has(Column::kRoute)) {
      log_.note_row(sheet_.name(), row.line, "Route is repeated from above");
    }
    const std::string name =
        names_.routes.add(route_text_, sheet_.location(row, Column::kRoute), log_);
    if (route_ < routes_.size() && routes_[route_].name == name) return true;
    const auto known = std::ranges::find_if(routes_, [&name](const FlowRoute& route) {
      return table::lowercase(route.name) == table::lowercase(name);
    });
    if (known != routes_.end() && known->name != name) {
      log_.note_row(sheet_.name(), row.line, fmt::format("'{}' is read as {}", name, known->name));
    }
    if (static_cast<std::size_t>(known - routes_.begin()) == route_) return true;
    if (known != routes_.end() && known->sheet != sheet_.name()) {
      sheet_.error(row, Column::kRoute,
                   fmt::format("route {} is also in {}; choose one with --sheet routes=NAME", name,
                               known->sheet));
      return false;
    }
    if (known == routes_.end() && routes_.size() == limits::kRoutes) {
      sheet_.error(row, Column::kRoute,
                   fmt::format("a plant has at most {} routes", limits::kRoutes));
      return false;
    }
    route_ = static_cast<std::size_t>(known - routes_.begin());
    if (known == routes_.end()) routes_.push_back({name, sheet_.name()});
    step_row_ = {};
    module_.clear();
    return true;
  }

  /// Returns true if the row repeats or omits everything that identifies the step above.
  bool continues_step(const table::Row& row) const {
    using enum Column;
    if (step_row_.cells.empty()) return false;
    if (!sheet_.has(kOp) && !sheet_.has(kTitle) && !sheet_.settings().is_release4_plant) {
      // The first column may have the labels or titles, and a dash says that a step has no tool.
      const bool has_own_name = !sheet_.is_used(0) && !row.text(0).empty();
      if (has_own_name || !has_empty_tool_cell(row)) return false;
    }
    for (const Column column : {kOp, kSequence, kTool, kRecipe, kTitle, kTime, kMask,
                                kMaxWaitBefore, kMaxWaitSince, kMaxWaitAfter}) {
      const std::string_view text = sheet_.cell(row, column);
      if (!text.empty() && text != sheet_.cell(step_row_, column)) return false;
    }
    if (sheet_.cell(row, kOp).empty() && sheet_.cell(row, kSequence).empty()) {
      return sheet_.cell(row, kTool).empty() && sheet_.cell(row, kRecipe).empty();
    }
    // An exact copy of a row is more likely a repeated operation that lacks its own label.
    return sheet_.cell(row, kTool).empty() ||
           sheet_.cell(row, kParameter) != sheet_.cell(step_row_, kParameter) ||
           sheet_.cell(row, kMaterial) != sheet_.cell(step_row_, kMaterial);
  }

  std::string add_name(NameTable& names, const table::Row& row, Column column) {
    const std::size_t errors = log_.errors().size();
    std::string name = names.add(sheet_.text(row, column), sheet_.location(row, column), log_);
    if (log_.errors().size() > errors) sheet_.offer_other_meaning(column);
    return name;
  }

  std::string read_label(const table::Row& row, FlowRoute& route, const std::string& scope) {
    const std::string_view text = sheet_.cell(row, Column::kOp);
    if (text.empty()) {
      if (!sheet_.has(Column::kOp)) return {};
      if (route.steps.empty() || last_label_.empty()) {
        sheet_.error(row, Column::kOp, "the operation has no label");
        return {};
      }
      std::string label = fmt::format("{}-{}", last_label_, ++steps_with_label_);
      log_.warn(fmt::format("{}: the operation has no label, so it becomes {}",
                            sheet_.location(row, Column::kOp), label));
      return label;
    }
    std::string label = add_name(names_.ops, row, Column::kOp);
    const auto same =
        std::ranges::find(route.steps.rbegin(), route.steps.rend(), label, &FlowStep::op);
    const bool is_taken = same != route.steps.rend();
    if (is_taken && route.steps.back().label_scope != scope) route.restarts_labels = true;
    if (is_taken && (!route.restarts_labels || same->label_scope == scope)) {
      sheet_.error(row, Column::kOp,
                   fmt::format("route {} already has an operation {}; give each its own label, or "
                               "name another column with --column routes.Op=HEADING",
                               route.name, label));
    }
    last_label_ = label;
    steps_with_label_ = 1;
    return label;
  }

  /// Returns a name for the steps' module that no earlier module of the route has.
  static std::string choose_label_scope(const FlowRoute& route, const std::string& module) {
    if (!route.steps.empty() && route.steps.back().spec.module == module)
      return route.steps.back().label_scope;
    const std::string name = to_module_prefix(module);
    std::string scope = name;
    for (int number = 2; std::ranges::count(route.steps, scope, &FlowStep::label_scope) > 0;
         ++number) {
      scope = fmt::format("{}-{}", name, number);
    }
    return scope;
  }

  void read_module(const table::Row& row, FlowStep& step) {
    if (!next_module_.empty()) module_ = std::exchange(next_module_, {});
    if (!sheet_.text(row, Column::kModule).empty()) {
      module_ = single_line(sheet_.text(row, Column::kModule));
    } else if (!module_.empty() && sheet_.has(Column::kModule)) {
      log_.note_row(sheet_.name(), row.line, "Module is repeated from above");
    }
    step.spec.module = module_;
  }

  void add_step(const table::Row& row) {
    FlowRoute& route = routes_[route_];
    FlowStep step{.location = sheet_.location(row, Column::kRecipe)};
    read_module(row, step);
    step.label_scope = choose_label_scope(route, step.spec.module);
    step.op = read_label(row, route, step.label_scope);
    if (!sheet_.text(row, Column::kTool).empty()) {
      step.tools = tools_.resolve(sheet_, row);
    } else if (!has_empty_tool_cell(row) || !may_have_merged_tools_) {
      step.tools = tools_.placeholder();
      log_.warn_row(
          sheet_.name(), row.line,
          fmt::format("no tool, so the operation is tracked at the station {}; for merged "
                      "cells, add --fill-down routes.Tool",
                      *step.tools.begin()));
    } else {
      sheet_.error(
          row, Column::kTool,
          "the operation has no tool; enter one, or add --fill-down routes.Tool for merged "
          "cells or --default routes.Tool=NAME");
    }
    if (!sheet_.text(row, Column::kRecipe).empty()) {
      step.recipe = add_name(names_.recipes, row, Column::kRecipe);
    } else {
      log_.note_row(sheet_.name(), row.line, "no recipe, so it is named TOOL.OPERATION");
    }
    if (const auto number = sheet_.quantity(row, Column::kSequence)) {
      step.sequence = number->value;
    } else if (sheet_.has(Column::kSequence) && sheet_.text(row, Column::kSequence).empty()) {
      sheet_.error(row, Column::kSequence, "the operation has no sequence number");
    }
    step.minutes = sheet_.minutes(row, Column::kTime);
    step.time_text =
        with_unit(single_line(sheet_.cell(row, Column::kTime)), sheet_.time_unit(Column::kTime));
    step.max_wait_before = sheet_.minutes(row, Column::kMaxWaitBefore);
    step.max_wait_after = sheet_.minutes(row, Column::kMaxWaitAfter);
    step.max_wait_since = sheet_.text(row, Column::kMaxWaitSince);
    step.wait_location =
        sheet_.location(row, step.max_wait_after && !step.max_wait_before ? Column::kMaxWaitAfter
                                                                          : Column::kMaxWaitBefore);
    step.spec.mask = single_line(sheet_.text(row, Column::kMask));
    step.spec.instructions = sheet_.text(row, Column::kTitle);
    add_tool_text(row, step);
    add_recipe_text(row, step);
    add_details(row, step);
    route.steps.push_back(std::move(step));
  }

  /// A recipe cell such as "1000 °C, 45 min, dry O2" says more than its name can keep.
  void add_recipe_text(const table::Row& row, FlowStep& step) const {
    const std::string text(sheet_.original(row, Column::kRecipe));
    const bool says_more =
        sheet_.settings().is_release4_plant ? text.contains(", ") : !keeps_text(step.recipe, text);
    if (says_more && !text.empty()) add_line(text, step.spec.instructions);
  }

  /// So does a tool cell such as "Oven, 240 °C peak".
  void add_tool_text(const table::Row& row, FlowStep& step) const {
    if (sheet_.settings().is_release4_plant || !tools_.says_more_than_names(sheet_, row)) return;
    add_line("Tool: " + single_line(sheet_.original(row, Column::kTool)), step.spec.instructions);
  }

  static void add_line(const std::string& line, std::string& instructions) {
    if (instructions == line || instructions.ends_with("\n" + line)) return;
    instructions += (instructions.empty() ? "" : "\n") + line;
  }

  /// Reads the columns that a step can also have on its further rows.
  void add_details(const table::Row& row, FlowStep& step) {
    add_instructions(row, step.spec.instructions);
    std::vector<std::string>& materials = step.spec.materials;
    for (const std::size_t index : sheet_.indexes(Column::kMaterial)) {
      const auto parts = split_cell(sheet_.cell_at(row, index), {";", ",", "\n", " + "});
      if (parts.size() > 1) {
        log_.note_row(sheet_.name(), row.line, "separate materials: " + format_some(parts));
      }
      for (const std::string& part : parts) {
        if (is_physical_unit(table::classify_number(part).unit)) {
          log_.warn_row(sheet_.name(), row.line,
                        fmt::format("a setting is read as a material that needs a batch ID; to "
                                    "only show the column, add --column 'routes.Instructions={}'",
                                    table::excerpt(sheet_.header().text(index))));
        }
        if (std::ranges::count(materials, part) == 0) materials.push_back(part);
        if (materials.size() > limits::kMaxMaterialsPerStep) break;
      }
    }
    if (check_step_spec(sheet_, row, step.spec)) {
      add_measurement(sheet_, row, step);
    } else {
      step.spec = {};
    }
  }

  void add_instructions(const table::Row& row, std::string& instructions) {
    std::vector<std::size_t> shown = sheet_.indexes(Column::kInstructions);
    shown.insert(shown.end(), sheet_.unknown_columns().begin(), sheet_.unknown_columns().end());
    for (const std::size_t index : shown) {
      const std::string text(sheet_.cell_at(row, index));
      if (text.empty()) continue;
      // A cell such as "950" means nothing without its heading.
      const std::string heading = single_line(sheet_.header().text(index));
      const bool is_prose = heading.empty() || is_prose_heading(heading);
      const std::string unit = sheet_.unit_below_heading(index);
      add_line(is_prose ? text : fmt::format("{}: {}", heading, with_unit(text, unit)),
               instructions);
    }
    std::erase(instructions, '\r');
    const std::vector<std::string> words = words_of(instructions);
    const auto is_time_limit = [](const std::string& word, const std::string& next) {
      return word == "within" && table::is_digit(next.front());
    };
    if (std::ranges::adjacent_find(words, is_time_limit) != words.end() &&
        sheet_.text(row, Column::kMaxWaitBefore).empty() &&
        sheet_.text(row, Column::kMaxWaitAfter).empty()) {
      log_.warn_row(sheet_.name(), row.line,
                    "a limit in the instructions ('within ...') is shown but not enforced; for a "
                    "queue time, add a column MaxWaitBefore or MaxWaitAfter");
    }
  }

  const FlowSheet& sheet_;
  ConversionLog& log_;
  ToolList& tools_;
  RouteNames& names_;
  std::vector<FlowRoute>& routes_;
  std::string previous_name_;  ///< The route's name in the last conversion; may be empty.
  std::string last_label_;     ///< The most recent label that the sheet gives.
  int steps_with_label_ = 0;
  std::int64_t last_step_line_ = 0;
  bool may_have_merged_tools_ = false;
  std::size_t route_ = kNoRoute;  ///< Index of the current route.
  std::string route_text_;
  std::string module_;
  std::string next_module_;  ///< From a title row, which can precede a change of route.
  table::Row step_row_;      ///< First row of the current step.
};

void prefix_labels(FlowRoute& route, ConversionLog& log) {
  for (FlowStep& step : route.steps) {
    step.op = to_valid_name(step.label_scope + "." + step.op, NameStyle::kLabel);
  }
  log.note(fmt::format(
      "{}: the labels of route {} restart in each module, so they start with the module, as in {}",
      route.sheet, route.name, route.steps.back().op));
}

void order_steps(FlowRoute& route, ConversionLog& log) {
  std::vector<FlowStep>& steps = route.steps;
  if (std::ranges::all_of(steps, [](const FlowStep& step) { return step.sequence.has_value(); })) {
    if (!std::ranges::is_sorted(steps, {}, &FlowStep::sequence)) {
      log.note(fmt::format("{}: route {} is sorted by Sequence", route.sheet, route.name));
      std::ranges::sort(steps, {}, &FlowStep::sequence);
    }
    const auto same = std::ranges::adjacent_find(steps, {}, &FlowStep::sequence);
    if (same == steps.end()) return;
    return log.error(fmt::format("{}: two operations have the sequence number {:g}; renumber them",
                                 same->location, same->sequence.value_or(0)));
  }
  for (std::size_t i = 1; i < steps.size(); ++i) {
    // Labels such as 1.9 and 1.10 are not decimal numbers.
    const auto before =
        steps[i - 1].op.contains('.') ? std::nullopt : label_number(steps[i - 1].op);
    const auto after = label_number(steps[i].op);
    if (!before || !after || *before < *after) continue;
    return log.warn(
        fmt::format("{}: operation {} follows {}, because the route keeps the order of the rows; "
                    "to sort by the labels, add --column routes.Sequence=HEADING",
                    steps[i].location, steps[i].op, steps[i - 1].op));
  }
}

void add_queue_limit(FlowRoute& route, FlowQueueLimit limit, const std::string& location,
                     ConversionLog& log) {
  double between = 0;
  for (std::size_t i = limit.from + 1; i < limit.to; ++i) {
    between += route.steps[i].minutes.value_or(0);
  }
  if (limit.minutes <= between) {
    return log.error(
        fmt::format("{}: a queue-time limit of {:g} min cannot be met; give more than {:g} min, or "
                    "leave the cell empty for no limit",
                    location, limit.minutes, between));
  }
  for (const FlowQueueLimit& other : route.queue_limits) {
    if (other.from != limit.from || other.to != limit.to) continue;
    if (other.minutes == limit.minutes) return;
    return log.error(location + ": the row above gives another limit for this wait; remove one");
  }
  route.queue_limits.push_back(limit);
  const auto name = [&route](std::size_t index) {
    return route.steps[index].op.empty() ? fmt::format("step {}", index + 1)
                                         : "op " + route.steps[index].op;
  };
  log.add_limit(fmt::format("{}: queue time from {} to {}: at most {:g} min", location,
                            name(limit.from), name(limit.to), limit.minutes));
}

void collect_queue_limits(FlowRoute& route, ConversionLog& log) {
  for (std::size_t i = 0; i < route.steps.size(); ++i) {
    const FlowStep& step = route.steps[i];
    const std::string& location = step.wait_location;
    const FlowStep* const since = step.max_wait_since.empty()
                                      ? nullptr
                                      : route.find_step(step.max_wait_since, step.label_scope);
    if (!step.max_wait_since.empty() && (since == nullptr || since >= &step)) {
      log.error(fmt::format("{}: the wait starts at '{}', which is not an earlier operation",
                            location, table::excerpt(step.max_wait_since)));
    } else if (step.max_wait_before && i == 0) {
      log.warn(location + ": the first operation has no wait before it, so the limit is not used");
    } else if (step.max_wait_before) {
      const std::size_t from =
          since == nullptr ? i - 1 : static_cast<std::size_t>(since - route.steps.data());
      add_queue_limit(route, {from, i, *step.max_wait_before}, location, log);
    } else if (since != nullptr) {
      log.error(location + ": the wait has a start but no limit; enter the longest wait");
    }
    if (step.max_wait_after && i + 1 == route.steps.size()) {
      log.warn(location + ": the last operation has no wait after it, so the limit is not used");
    } else if (step.max_wait_after) {
      add_queue_limit(route, {i, i + 1, *step.max_wait_after}, location, log);
    }
  }
}

}  // namespace

FlowStep* FlowRoute::find_step(std::string_view label, std::string_view module) {
  const std::string wanted = to_valid_name(label, NameStyle::kLabel);
  if (wanted.empty()) return nullptr;
  if (restarts_labels && !module.empty()) {
    // A module that the route has twice does not identify a step.
    const std::string prefix = to_module_prefix(module);
    if (FlowStep* const step = find_step(prefix + "." + wanted, {})) {
      return find_step(prefix + "-2." + wanted, {}) == nullptr ? step : nullptr;
    }
  }
  const auto exact = std::ranges::find(steps, wanted, &FlowStep::op);
  if (exact != steps.end()) return &*exact;
  const std::optional<double> number = label_number(wanted);
  const auto similar = std::ranges::find_if(steps, [&](const FlowStep& step) {
    return number ? label_number(step.op) == number
                  : table::lowercase(step.op) == table::lowercase(wanted);
  });
  return similar == steps.end() ? nullptr : &*similar;
}

std::vector<FlowRoute> read_routes(const std::vector<FlowSheet>& sheets, ToolList& tools) {
  std::vector<FlowRoute> routes;
  RouteNames names;
  for (const FlowSheet& sheet : sheets) {
    if (sheet.kind() != SheetKind::kRoutes) continue;
    const std::size_t first = routes.size();
    // Saving the only route sheet under another name must not create a second product.
    const bool is_alone = std::ranges::count(sheets, SheetKind::kRoutes, &FlowSheet::kind) == 1;
    RouteReader(sheet, tools, names, routes, is_alone ? sheet.settings().previous_route : "")
        .read();
    if (!sheet.has(Column::kOp)) {
      sheet.log().warn(sheet.name() +
                       ": there are no operation labels, so commands need --step; if a column has "
                       "them, add --column routes.Op=HEADING");
    }
    for (std::size_t i = first; i < routes.size(); ++i) {
      if (routes[i].restarts_labels) prefix_labels(routes[i], sheet.log());
      order_steps(routes[i], sheet.log());
      collect_queue_limits(routes[i], sheet.log());
    }
  }
  return routes;
}

}  // namespace cohort::services::sheets
