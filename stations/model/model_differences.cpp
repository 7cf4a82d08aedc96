#include "stations/model/model_differences.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <string_view>
#include <utility>

#include "stations/model/step_matching.h"

namespace cohort::stations {

namespace {

using Lines = std::vector<std::string>;

void append(Lines& lines, Lines more) {
  std::ranges::move(more, std::back_inserter(lines));
}

// ---- Route steps

/// The result of match_steps().
using StepMapping = std::vector<std::uint16_t>;

std::string name_step(const PlantModel& model, const Route& route, std::uint16_t step) {
  return fmt::format("step {} ({})", step, step_title(model, route, step));
}

std::string list_steps(const PlantModel& model, const Route& route) {
  std::vector<std::string> names;
  for (std::uint16_t step = 1; step < step_out(route); ++step) {
    const std::string title = step_title(model, route, step);
    names.push_back(route.operation_at(step).empty() ? title : "(" + title + ")");
  }
  return fmt::format("{}", fmt::join(names, ", "));
}

Lines describe_steps(const PlantModel& before, const Route& old_route, const PlantModel& after,
                     const Route& new_route, const StepMapping& mapping) {
  Lines lines;
  const auto add = [&](const std::string& text) {
    lines.push_back(fmt::format("route {}: {}", new_route.name, text));
  };
  std::uint16_t previous = 0;
  for (std::uint16_t step = 1; step < step_out(old_route); ++step) {
    const std::uint16_t now = mapping[step];
    if (now == 0) {
      add("former " + name_step(before, old_route, step) + " removed");
      continue;
    }
    const std::string title = step_title(before, old_route, step);
    if (title != step_title(after, new_route, now)) {
      add(fmt::format("step {} changed from ({}) to ({})", now, title,
                      step_title(after, new_route, now)));
    }
    if (now < previous) {
      add(name_step(after, new_route, now) + " now runs before " +
          name_step(after, new_route, previous));
    }
    previous = now;
  }
  for (std::uint16_t step = 1; step < step_out(new_route); ++step) {
    if (std::ranges::find(mapping, step) != mapping.end()) continue;
    add(name_step(after, new_route, step) + " added");
  }
  return lines;
}

// ---- Settings

/// The settings of one part, such as a recipe, in their original order.
struct Part {
  std::string name;
  std::vector<ModelSetting> settings;
  std::map<std::string, std::size_t> index_by_label = {};

  const ModelSetting* find(const std::string& label) const {
    const auto found = index_by_label.find(label);
    return found == index_by_label.end() ? nullptr : &settings[found->second];
  }
};

/// Settings grouped by part. The values of a label that occurs twice are joined.
struct Parts {
  std::vector<Part> all;
  std::map<std::string, std::size_t> index_by_name;

  explicit Parts(const std::vector<ModelSetting>& settings) {
    for (const ModelSetting& setting : settings) {
      const auto [entry, is_new_part] = index_by_name.try_emplace(setting.part, all.size());
      if (is_new_part) all.push_back({setting.part, {}});
      Part& part = all[entry->second];
      const auto [at, is_new] =
          part.index_by_label.try_emplace(setting.label, part.settings.size());
      if (is_new) {
        part.settings.push_back(setting);
      } else {
        part.settings[at->second].value += " and " + setting.value;
      }
    }
  }

  const Part* find(const std::string& name) const {
    const auto found = index_by_name.find(name);
    return found == index_by_name.end() ? nullptr : &all[found->second];
  }
};

void describe_changes(const Part& before, const Part& after, Lines& lines) {
  for (const auto& [part, label, value, is_default] : before.settings) {
    const ModelSetting* const now = after.find(label);
    if (now == nullptr) {
      lines.push_back(fmt::format("{}: {} removed (was {})", part, label, value));
    } else if (now->value != value) {
      lines.push_back(fmt::format("{}: {} changed from {} to {}", part, label, value, now->value));
    }
  }
  for (const auto& [part, label, value, is_default] : after.settings) {
    if (before.find(label) != nullptr) continue;
    lines.push_back(fmt::format("{}: {} set to {}", part, label, value));
  }
}

std::string describe_addition(const Part& part) {
  std::string line = part.name + " added";
  const char* separator = ": ";
  for (const ModelSetting& setting : part.settings) {
    if (setting.is_default) continue;
    line += fmt::format("{}{} {}", std::exchange(separator, "; "), setting.label, setting.value);
  }
  return line;
}

}  // namespace

Lines describe_differences(const std::vector<ModelSetting>& before,
                           const std::vector<ModelSetting>& after) {
  const Parts old_parts(before);
  const Parts new_parts(after);
  Lines lines;
  for (const Part& part : old_parts.all) {
    if (const Part* const now = new_parts.find(part.name)) describe_changes(part, *now, lines);
  }
  for (const Part& part : old_parts.all) {
    if (new_parts.find(part.name) == nullptr) lines.push_back(part.name + " removed");
  }
  for (const Part& part : new_parts.all) {
    if (old_parts.find(part.name) == nullptr) lines.push_back(describe_addition(part));
  }
  return lines;
}

Lines describe_differences(const PlantModel& before, const PlantModel& after) {
  if (before == after) return {};
  Lines lines;
  std::map<std::string, StepMapping> mappings;
  std::vector<ModelSetting> old_settings;
  std::vector<ModelSetting> new_settings;
  for (const Route& route : before.routes) {
    // Every route needs a setting, because only parts with settings are compared.
    const ModelSetting placeholder{"route " + route.name, "name", route.name};
    old_settings.push_back(placeholder);
    const auto now = std::ranges::find(after.routes, route.name, &Route::name);
    if (now == after.routes.end()) continue;
    new_settings.push_back(placeholder);
    mappings[route.name] = match_steps(before, route, after, *now);
    append(lines, describe_steps(before, route, after, *now, mappings[route.name]));
  }
  for (const Route& route : after.routes) {
    if (mappings.contains(route.name)) continue;
    new_settings.push_back({"route " + route.name, "steps", list_steps(after, route)});
  }
  // Old steps get their new names, so that a rule that moves with its step is unchanged.
  const auto name_old_step = [&](const Route& route, std::uint16_t step) {
    const auto mapping = mappings.find(route.name);
    const std::uint16_t now = mapping == mappings.end() ? 0 : mapping->second[step];
    if (now == 0) return "former " + name_step(before, route, step);
    return name_step(after, *std::ranges::find(after.routes, route.name, &Route::name), now);
  };
  const auto name_new_step = [&](const Route& route, std::uint16_t step) {
    return name_step(after, route, step);
  };
  std::ranges::move(list_settings(before, name_old_step), std::back_inserter(old_settings));
  std::ranges::move(list_settings(after, name_new_step), std::back_inserter(new_settings));
  append(lines, describe_differences(old_settings, new_settings));
  if (lines.empty()) lines.emplace_back("the same settings are listed in a different order");
  return lines;
}

}  // namespace cohort::stations
