#include "services/planning/plant_sheets/plant_tables.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "services/planning/plant_sheets/recipes.h"

namespace cohort::services::sheets {
namespace {

constexpr std::string_view kStationList = "stations";
constexpr std::string_view kFamilyList = "fab.families";
constexpr std::string_view kRecipeList = "fab.recipes";
constexpr std::string_view kRouteList = "fab.routes";
constexpr std::string_view kCrewList = "fab.crews";
constexpr std::string_view kProductList = "fab.products";

/// Twelve digits hide the rounding errors of a tolerance or a unit conversion.
std::string toml_number(double value) {
  return fmt::format("{:.12g}", value);
}

template <typename Texts>
std::string toml_strings(const Texts& texts) {
  std::string list;
  for (const std::string& text : texts) list += (list.empty() ? "" : ", ") + toml_string(text);
  return "[" + list + "]";
}

std::string format_measurement(const stations::PlannedMeasurement& planned) {
  const stations::Measurement& quantity = planned.quantity;
  std::string text = fmt::format("{{ name = {}, unit = {}", toml_string(quantity.name),
                                 toml_string(quantity.unit));
  const auto add = [&](std::string_view key, std::optional<double> value) {
    if (value && !quantity.is_pass_fail())
      text += fmt::format(", {} = {}", key, toml_number(*value));
  };
  add("low", quantity.low_limit());
  add("target", planned.target);
  add("high", quantity.high_limit());
  const bool is_for_all = planned.wafers == stations::PlannedMeasurement::kAllWafers;
  return text + fmt::format(", wafers = {}, sites = {} }}",
                            is_for_all ? "\"all\"" : std::to_string(planned.wafers), planned.sites);
}

std::string format_step(const FlowStep& step) {
  const stations::StepSpec& spec = step.spec;
  if (step.op.empty() && spec == stations::StepSpec()) return toml_string(step.recipe);
  std::string text;
  const auto add = [&text](std::string_view key, const std::string& value) {
    text += fmt::format("{}{} = {}", text.empty() ? "" : ", ", key, value);
  };
  if (!step.op.empty()) add("op", toml_string(step.op));
  add("recipe", toml_string(step.recipe));
  if (!spec.module.empty()) add("module", toml_string(spec.module));
  if (!spec.materials.empty()) add("materials", toml_strings(spec.materials));
  if (!spec.mask.empty()) add("mask", toml_string(spec.mask));
  if (!spec.instructions.empty()) add("instructions", toml_string(spec.instructions));
  std::string measures;
  for (const auto& planned : spec.measures)
    measures += "    " + format_measurement(planned) + ",\n";
  if (!measures.empty()) add("measures", "[\n" + measures + "  ]");
  return "{ " + text + " }";
}

std::vector<TableKey> route_keys(const FlowRoute& route) {
  std::string steps;
  for (const FlowStep& step : route.steps) steps += "  " + format_step(step) + ",\n";
  const auto reference = [&route](std::size_t index) {
    const std::string& op = route.steps[index].op;
    return op.empty() ? std::to_string(index + 1) : toml_string(op);
  };
  std::string waits;
  for (const FlowQueueLimit& limit : route.queue_limits) {
    waits += fmt::format("  {{ from = {}, to = {}, minutes = {} }},\n", reference(limit.from),
                         reference(limit.to), toml_number(limit.minutes));
  }
  return {{"steps", "[\n" + steps + "]"},
          {"queue_limits", waits.empty() ? std::nullopt : std::optional("[\n" + waits + "]")}};
}

/// Tools that share a group or a recipe. A recipe can only run within one family.
struct ToolFamily {
  std::string name;
  std::vector<const FlowTool*> tools = {};

  std::optional<int> max_lots() const {
    std::optional<int> max;
    for (const FlowTool* const tool : tools) max = std::max(max, tool->max_lots);
    return max;
  }
  std::optional<std::string> room() const {
    const auto found =
        std::ranges::find_if(tools, [](const FlowTool* tool) { return tool->room.has_value(); });
    return found == tools.end() ? std::nullopt : (*found)->room;
  }
};

class FlowWriter {
 public:
  FlowWriter(Flow flow, const stations::PlantModel& before, bool prunes, PlantText& text,
             ConversionLog& log)
      : flow_(std::move(flow)), before_(before), prunes_(prunes), text_(text), log_(log) {}

  void write() {
    keep_old_tools(find_dropped(kStationList, "tools", flow_.tools));
    keep_old_recipes(find_dropped(kRecipeList, "recipes", flow_.recipes));
    find_dropped(kRouteList, "routes", flow_.routes);
    find_dropped(kProductList, "products", flow_.products);
    group_tools();
    for (const FlowTool& tool : flow_.tools) {
      update(kStationList, tool.name,
             {{"family", toml_string(family_of(tool.name).name)}, {"manual", "true", true}});
    }
    write_families();
    for (const FlowRecipe& recipe : flow_.recipes) write_recipe(recipe);
    for (const FlowRoute& route : flow_.routes) update(kRouteList, route.name, route_keys(route));
    for (const FlowProduct& product : flow_.products) {
      std::vector<TableKey> keys{{"route", toml_string(product.route)}};
      if (product.weekly_lots)
        keys.push_back({"weekly_lots", std::to_string(*product.weekly_lots)});
      keys.insert(keys.end(), product.lot_size.begin(), product.lot_size.end());
      update(kProductList, product.name, keys);
    }
    write_calendar();
    remove_empty_families();
  }

 private:
  void update(std::string_view list, const std::string& name, const std::vector<TableKey>& keys) {
    if (text_.update(list, name, keys)) return;
    log_.warn(fmt::format("[[{}]] {} is not updated, because its header lacks the comment '{}'",
                          list, name, kSheetMark));
  }

  /// Reports or removes the marked tables that are not in the sheets. Returns those that remain.
  template <typename Part>
  std::vector<std::string> find_dropped(std::string_view list, std::string_view what,
                                        const std::vector<Part>& parts) {
    std::vector<std::string> names = text_.marked_names(list);
    std::set<std::string_view> current;
    for (const Part& part : parts) current.insert(part.name);
    std::erase_if(names, [&current](const std::string& name) { return current.contains(name); });
    if (names.empty()) return names;
    if (prunes_) {
      for (const std::string& name : names) text_.remove(list, name);
      return {};
    }
    std::string message = fmt::format(
        "{} that are no longer in the sheets are kept for lots in WIP: {}; remove them "
        "later with --prune",
        what, format_some(names));
    if (list == kRecipeList) {
      log_.note(std::move(message));
    } else {
      log_.warn(std::move(message));
    }
    return names;
  }

  /// Old tools stay in their families, but only old recipes list them as qualified.
  void keep_old_tools(const std::vector<std::string>& names) {
    const bool has_batch_sizes = std::ranges::any_of(
        flow_.tools, [](const FlowTool& tool) { return tool.max_lots.has_value(); });
    for (const std::string& name : names) {
      const stations::Station* const station = before_.station(name);
      if (station == nullptr) continue;
      const stations::Family& family = before_.family_of(*station);
      FlowTool& tool = flow_.tools.emplace_back(FlowTool{name, family.name});
      if (has_batch_sizes) tool.max_lots = static_cast<int>(family.lots_most);
    }
  }

  /// Old recipes follow their tools if the families change.
  void keep_old_recipes(const std::vector<std::string>& names) {
    const std::set<std::string_view> dropped(names.begin(), names.end());
    for (const stations::Recipe& recipe : before_.recipes) {
      if (!dropped.contains(recipe.name)) continue;
      ToolSet tools;
      for (const FlowTool& tool : flow_.tools) {
        const stations::Station* const station = before_.station(tool.name);
        const auto& qualified = recipe.qualified_tools;
        if (station == nullptr || station->family != recipe.family) continue;
        if (qualified.empty() || std::ranges::count(qualified, tool.name) > 0)
          tools.insert(tool.name);
      }
      if (!tools.empty()) flow_.recipes.push_back({recipe.name, std::move(tools)});
    }
  }

  void group_tools() {
    // Each group points to an earlier group that it has been joined with, or to itself.
    std::vector<std::size_t> parents;
    std::map<std::string, std::size_t> groups;
    std::map<std::string, std::size_t> tool_groups;
    for (const FlowTool& tool : flow_.tools) {
      const auto [group, is_new] = groups.try_emplace(tool.group, parents.size());
      if (is_new) parents.push_back(parents.size());
      tool_groups[tool.name] = group->second;
    }
    const auto root_of = [&](const std::string& tool) {
      std::size_t group = tool_groups.at(tool);
      while (parents[group] != group) group = parents[group];
      return group;
    };
    for (const FlowRecipe& recipe : flow_.recipes) {
      for (const std::string& tool : recipe.tools) {
        const std::size_t first = root_of(*recipe.tools.begin());
        const std::size_t other = root_of(tool);
        parents[std::max(first, other)] = std::min(first, other);
      }
    }
    std::map<std::size_t, std::size_t> family_by_root;
    for (const FlowTool& tool : flow_.tools) {
      const auto [entry, is_new] = family_by_root.try_emplace(root_of(tool.name), families_.size());
      if (is_new) families_.push_back({tool.group});
      families_[entry->second].tools.push_back(&tool);
      family_indexes_[tool.name] = entry->second;
    }
  }

  const ToolFamily& family_of(const std::string& tool) const {
    return families_[family_indexes_.at(tool)];
  }

  /// An existing family keeps its kind, because its lots' records depend on it.
  std::string choose_kind(const ToolFamily& family) {
    const bool only_measures = std::ranges::all_of(family.tools, &FlowTool::only_measures);
    const auto old = std::ranges::find(before_.families, family.name, &stations::Family::name);
    const bool is_new = old == before_.families.end();
    if (only_measures && is_new) {
      log_.note(
          fmt::format("{} is used only for measurements, so it is a metrology tool", family.name));
    } else if (only_measures && old->kind == stations::EquipmentKind::kProcess) {
      log_.note(
          fmt::format("{} is used only for measurements; to allow remeasuring, set its family's "
                      "kind to \"metrology\"",
                      family.name));
    } else if (!only_measures && !is_new && old->kind == stations::EquipmentKind::kMetrology) {
      log_.note(
          fmt::format("{} stays a metrology tool; if it now processes wafers, set its family's "
                      "kind to \"process\"",
                      family.name));
    }
    return only_measures ? "\"metrology\"" : "\"process\"";
  }

  void add_staffing(const ToolFamily& family, std::vector<TableKey>& keys) {
    const FlowTool* first = nullptr;
    for (const FlowTool* const tool : family.tools) {
      if (tool->staffing.empty()) continue;
      if (first == nullptr) first = tool;
      if (tool->staffing == first->staffing) continue;
      log_.error(fmt::format(
          "tools {} and {} share a group or an operation, so they need the same hours, attendance, "
          "crew and load times",
          first->name, tool->name));
    }
    if (first != nullptr) keys.insert(keys.end(), first->staffing.begin(), first->staffing.end());
  }

  void write_calendar() {
    const FlowCalendar& calendar = flow_.calendar;
    if (!calendar.time_zone.empty())
      text_.set("plant", {{"time_zone", toml_string(calendar.time_zone)}});
    if (!calendar.keys.empty()) text_.set("fab.calendar", calendar.keys);
    for (const std::string& name : text_.marked_names(kCrewList)) {
      if ((calendar.lists_crews || prunes_) && !calendar.crews.contains(name))
        text_.remove(kCrewList, name);
    }
    for (const auto& [name, keys] : calendar.crews) update(kCrewList, name, keys);
  }

  void write_families() {
    for (const ToolFamily& family : families_) {
      const std::optional<std::string> room = family.room();
      std::vector<TableKey> keys{{"kind", choose_kind(family), true}};
      if (room) keys.push_back({"area", toml_string(*room)});
      if (const auto lots = family.max_lots()) keys.push_back({"max_lots", std::to_string(*lots)});
      add_staffing(family, keys);
      update(kFamilyList, family.name, keys);
      for (const FlowTool* const tool : family.tools) {
        if (!tool->room || tool->room == room) continue;
        log_.note(fmt::format("tool {} is shown in {}, like the rest of its family {}", tool->name,
                              room.value_or(""), family.name));
      }
    }
  }

  void write_recipe(const FlowRecipe& recipe) {
    const ToolFamily& family = family_of(*recipe.tools.begin());
    const bool is_restricted = recipe.tools.size() < family.tools.size();
    std::vector<TableKey> keys{
        {"family", toml_string(family.name)},
        {"minutes", toml_number(recipe.minutes.value_or(kDefaultMinutes)), !recipe.minutes},
        {"qualified_tools",
         is_restricted ? std::optional(toml_strings(recipe.tools)) : std::nullopt}};
    const std::optional<int> family_lots = family.max_lots();
    if (family_lots) {
      int lots = *family_lots;
      for (const FlowTool* const tool : family.tools) {
        if (recipe.tools.contains(tool->name)) lots = std::min(lots, tool->max_lots.value_or(lots));
      }
      if (lots < *family_lots) {
        log_.note(fmt::format("recipe {} takes {} lots per batch, like the smallest of its tools",
                              recipe.name, lots));
      }
      keys.push_back(
          {"max_lots", lots < *family_lots ? std::optional(std::to_string(lots)) : std::nullopt});
    }
    // The operator chooses the batch, and the same recipe is the same process.
    if (recipe.mixes_products && family_lots.value_or(1) > 1) {
      keys.push_back({"mixes_products", "true", true});
    }
    update(kRecipeList, recipe.name, keys);
  }

  void remove_empty_families() {
    for (const std::string& name : text_.marked_names(kFamilyList)) {
      if (text_.has_value(kStationList, "family", name)) continue;
      if (prunes_ ||
          !text_.has_other_keys(kFamilyList, name, {"name", "kind", "area", "max_lots"})) {
        text_.remove(kFamilyList, name);
        continue;
      }
      log_.warn(
          fmt::format("family {} has no tools now, so its settings have no effect; move them to "
                      "the tools' new family, then remove it with --prune",
                      name));
    }
  }

  Flow flow_;
  const stations::PlantModel& before_;
  bool prunes_;
  PlantText& text_;
  ConversionLog& log_;
  std::vector<ToolFamily> families_;
  std::map<std::string, std::size_t> family_indexes_;  ///< By tool name.
};

}  // namespace

void write_flow(Flow flow, const stations::PlantModel& before, bool prunes, PlantText& text,
                ConversionLog& log) {
  FlowWriter(std::move(flow), before, prunes, text, log).write();
}

}  // namespace cohort::services::sheets
