#include "services/planning/simulation/config/live_plant_writer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "services/planning/simulation/config/time_text.h"
#include "stations/model/ports.h"

namespace cohort::services::simulation {
namespace {

/// A TOML table. All names in a converted model are plain, so no text needs escaping.
class TomlTable {
 public:
  TomlTable& add(std::string_view key, const auto& value) {
    keys_.push_back(fmt::format("{} = {}", key, value));
    return *this;
  }
  TomlTable& text(std::string_view key, std::string_view value) {
    return value.empty() ? *this : add(key, fmt::format("\"{}\"", value));
  }
  TomlTable& unless_zero(std::string_view key, auto value) {
    return value ? add(key, value) : *this;
  }
  TomlTable& minutes(std::string_view key, Ms time) {
    return add(key, time_text(time, kMinute, 5));
  }
  TomlTable& hours(std::string_view key, Ms time) { return add(key, time_text(time, kHour, 7)); }
  TomlTable& percent(std::string_view key, std::uint32_t ppm) {
    return add(key, time_text(ppm, kWhole / 100, 4));
  }
  /// Adds an array with one element per line, unless it is empty.
  TomlTable& list(std::string_view key, const auto& parts, const auto& format) {
    std::string rows;
    for (const auto& part : parts) rows += "  " + format(part) + ",\n";
    return rows.empty() ? *this : add(key, "[\n" + rows + "]");
  }

  std::string inlined() const { return fmt::format("{{ {} }}", fmt::join(keys_, ", ")); }
  std::string under(std::string_view header) const {
    return fmt::format("\n{}\n{}\n", header, fmt::join(keys_, "\n"));
  }

 private:
  std::vector<std::string> keys_;
};

std::string format_sites_and_services() {
  std::string text;
  int number = 0;
  for (const char* name : {"alpha", "beta", "gamma"}) {
    TomlTable site;
    site.add("number", ++number).text("name", name);
    site.text("address", fmt::format("127.0.0.{}", number)).add("port", 7401);
    text += site.under("[[sites]]");
  }
  for (const char* name : {"remote-execution", "news", "emulsion", "processing", "transport",
                           "scheduling", "alarms", "operators", "recorder", "clock", "sensors"}) {
    text += TomlTable().text("name", name).add("sites", "[1, 2, 3]").under("[[services]]");
  }
  return text;
}

std::string format_stations(const stations::PlantModel& model) {
  // Blocks of HSMS ports alternate with blocks of readings ports.
  constexpr std::ptrdiff_t kBlockSize = stations::kDataPortOffset;
  std::ptrdiff_t block = 10'000;
  std::ptrdiff_t port = block;
  std::string text;
  for (std::size_t family = 0; family < model.families.size(); ++family) {
    const auto count = std::ranges::count(model.stations, family, &stations::Station::family);
    if (port + count > block + kBlockSize) {
      block += 2 * kBlockSize;
      port = block;
    }
    const std::string& name = model.families[family].name;
    TomlTable entry;
    entry.text("name", name + "-").add("count", count).text("family", name);
    text += entry.text("address", "127.0.0.1").add("port", port).under("[[stations]]");
    port += count;
  }
  return text;
}

std::string format_layout(const stations::Layout& layout) {
  TomlTable table;
  table.add("areas", fmt::format("[\"{}\"]", fmt::join(layout.areas, "\", \"")));
  table.list("paths", layout.paths, [&layout](const stations::Path& path) {
    const auto ends =
        fmt::format(R"(["{}", "{}"])", layout.areas[path.from], layout.areas[path.to]);
    return TomlTable().add("between", ends).minutes("minutes", path.travel_ms).inlined();
  });
  return table.under("[fab.layout]");
}

std::string format_pm_plan(const stations::PmPlan& plan) {
  TomlTable table;
  table.text("name", plan.name);
  if (plan.by_wafers) {
    table.add("every_wafers", plan.period).add("first_wafers", plan.first);
  } else {
    table.hours("every_hours", plan.period).hours("first_hours", plan.first);
  }
  return table.minutes("minutes", plan.length_ms).add("sign_off", plan.needs_sign_off).inlined();
}

std::string format_setup_change(const stations::SetupChange& change) {
  TomlTable table;
  table.text("from", change.from).text("to", change.to).minutes("minutes", change.time_ms);
  return table.inlined();
}

std::string format_family(const stations::PlantModel& model, const stations::Family& family) {
  TomlTable table;
  table.text("name", family.name).text("kind", to_string(family.kind));
  table.text("area", model.layout.areas[family.area]).unless_zero("vehicles", family.vehicles);
  if (family.lots_most > 1) table.add("max_lots", family.lots_most);
  table.minutes("load_minutes", family.load_ms).minutes("unload_minutes", family.unload_ms);
  if (const stations::Breakdowns& given = family.breakdowns; given.between_ms != 0) {
    TomlTable downs;
    downs.hours("mtbf_hours", given.between_ms).minutes("mttr_minutes", given.repair_ms);
    downs.unless_zero("exponential_repair", given.has_exponential_repairs);
    table.add("breakdowns", downs.inlined());
  }
  table.list("pm", family.pm_plans, format_pm_plan);
  table.list("setups", family.setup_table.changes, format_setup_change);
  table.unless_zero("min_run_lots", family.setup_table.min_run_lots);
  table.unless_zero("same_setup_first", family.setup_table.same_setup_first);
  return table.under("[[fab.families]]");
}

std::string format_recipe(const stations::PlantModel& model, const stations::Recipe& recipe) {
  TomlTable table;
  table.text("name", recipe.name).text("family", model.families[recipe.family].name);
  table.minutes("minutes", recipe.process_ms);
  if (recipe.spread_ms != 0) table.minutes("spread_minutes", recipe.spread_ms);
  if (recipe.cascade_ms != 0) table.minutes("cascade_minutes", recipe.cascade_ms);
  table.text("setup", recipe.setup).unless_zero("mixes_products", recipe.mixes_products);
  table.unless_zero("min_lots", recipe.min_batch_lots);
  return table.unless_zero("max_lots", recipe.max_batch_lots).inlined();
}

std::string format_step_rule(const std::pair<const std::uint16_t, stations::StepRule>& entry) {
  const auto& [step, rule] = entry;
  TomlTable table;
  table.add("step", step).unless_zero("same_tool_as", rule.same_tool_as);
  if (rule.sampling_ppm < kWhole) table.percent("sampling_percent", rule.sampling_ppm);
  if (rule.wait_after_ms != 0) table.minutes("wait_after_minutes", rule.wait_after_ms);
  if (rule.rework.to_step != 0) {
    TomlTable loop;
    loop.add("to", rule.rework.to_step).percent("percent", rule.rework.rate_ppm);
    table.add("rework", loop.add("max_reworks", rule.rework.max_reworks).inlined());
  }
  return table.inlined();
}

std::string format_counted_limit(const stations::QueueLimit& limit) {
  TomlTable table;
  table.add("from", limit.from_step).add("to", limit.to_step).minutes("minutes", limit.limit_ms);
  return table.text("on_violation", "count").inlined();
}

std::string format_route(const stations::PlantModel& model, const stations::Route& route) {
  std::string steps;
  for (std::size_t at = 0; at < route.steps.size(); ++at) {
    steps += fmt::format("  \"{}\", # {}\n", model.recipes[route.steps[at]].name, at + 1);
  }
  TomlTable table;
  table.text("name", route.name).add("steps", "[\n" + steps + "]");
  table.list("step_rules", route.step_rules, format_step_rule);
  table.list("queue_limits", route.counted_limits, format_counted_limit);
  return table.under("[[fab.routes]]");
}

std::string format_product(const stations::PlantModel& model, const stations::Product& product) {
  TomlTable table;
  table.text("name", product.name).text("route", model.route_of(product).name);
  table.unless_zero("weekly_lots", product.weekly_lots);
  if (product.cycle_ms != 0) table.hours("cycle_hours", product.cycle_ms);
  return table.inlined();
}

}  // namespace

std::string write_live_plant(const LiveModel& live, std::string_view name,
                             std::string_view policy) {
  const stations::PlantModel& model = live.model;
  std::string text = "# Written by `cohort plant convert`. All keys: docs/formats/config.md.\n";
  TomlTable plant;
  plant.text("name", name).add("edition", model.edition);
  plant.add("clock_factor", 60).add("sample_interval_ms", 1000);
  text += plant.text("data_directory", fmt::format("{}-data", name)).under("[plant]");
  text += format_sites_and_services() + format_stations(model);
  TomlTable fab;
  fab.text("policy", policy);
  fab.list("products", model.products,
           [&](const auto& each) { return format_product(model, each); });
  fab.list("recipes", model.recipes, [&](const auto& each) { return format_recipe(model, each); });
  text += fab.under("[fab]") + format_layout(model.layout);
  for (const stations::Family& family : model.families) text += format_family(model, family);
  for (const stations::Route& route : model.routes) text += format_route(model, route);
  return text;
}

}  // namespace cohort::services::simulation
