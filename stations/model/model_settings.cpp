#include "stations/model/model_settings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "platform/base/rng.h"
#include "stations/model/staffing.h"

namespace cohort::stations {

namespace {

std::string format_minutes(PlantTime ms) {
  return fmt::format("{} min", static_cast<double>(ms) / kPlantMinute);
}

std::string format_ppm(std::uint32_t ppm) {
  return fmt::format("{} %", 100.0 * ppm / kAlwaysPpm);
}

/// Formats a step's quantity, such as "(90 to 110 nm, target 100, 1 wafer, 5 sites)".
std::string format_plan(const PlannedMeasurement& planned) {
  const Measurement& quantity = planned.quantity;
  const std::optional<double> low = quantity.low_limit();
  const std::optional<double> high = quantity.high_limit();
  std::string text = low && high ? fmt::format("{} to {}", *low, *high)
                     : low       ? fmt::format("at least {}", *low)
                     : high      ? fmt::format("at most {}", *high)
                                 : "no limits";
  if (!quantity.unit.empty()) text += (low || high ? " " : ", in ") + quantity.unit;
  if (quantity.is_pass_fail()) text = quantity.unit;
  if (planned.target) text += fmt::format(", target {}", *planned.target);
  const auto count = [](unsigned number, const char* noun) {
    return fmt::format("{} {}{}", number, noun, number == 1 ? "" : "s");
  };
  const bool is_all = planned.wafers == PlannedMeasurement::kAllWafers;
  return fmt::format("({}, {}, {})", text, is_all ? "all wafers" : count(planned.wafers, "wafer"),
                     count(planned.sites, "site"));
}

/// Walks a model once for both wordings, so that neither can miss a setting.
class SettingLister {
 public:
  /// Uses the audit trail's wording if `step_name` is empty.
  SettingLister(const PlantModel& model, StepNamer step_name)
      : model_(model), step_name_(std::move(step_name)), is_audit_(!step_name_) {}

  std::vector<ModelSetting> list() && {
    // Routes come first, so that a truncated audit record keeps the most important values.
    for (const Route& route : model_.routes) add_route(route);
    for (const Product& product : model_.products) add_product(product);
    for (const Recipe& recipe : model_.recipes) add_recipe(recipe);
    for (const Station& station : model_.stations) {
      part_ = "station " + station.name;
      add(pick("", "family"), model_.family_of(station).name);
      if (!is_audit_ || station.is_manual) add_flag("manual", station.is_manual);
    }
    for (const Family& family : model_.families) add_family(family);
    add_layout();
    add_materials();
    if (has_calendar(model_)) add_calendar();
    part_ = "plant";
    if (!is_audit_ || model_.reviews_quality_holds) {
      add_flag("review of quality holds", model_.reviews_quality_holds);
    }
    if (!is_audit_ || model_.has_manual_transport) {
      add("transport", model_.has_manual_transport ? "manual" : "vehicles");
    }
    if (!is_audit_ || model_.edition != kNoEdition) {
      add("edition", model_.edition == kNoEdition ? "none" : std::to_string(model_.edition));
    }
    return std::move(settings_);
  }

 private:
  std::string pick(std::string_view audit, std::string_view standard) const {
    return std::string(is_audit_ ? audit : standard);
  }
  void add(std::string label, std::string value, bool is_default = false) {
    if (value.empty()) return;
    settings_.push_back({part_, std::move(label), std::move(value), is_default});
  }
  void add_time(std::string label, PlantTime ms) {
    add(std::move(label), format_minutes(ms), ms == 0);
  }
  void add_count(std::string label, std::int64_t count) {
    add(std::move(label), std::to_string(count), count == 0);
  }
  void add_flag(std::string label, bool is_set) {
    add(std::move(label), is_set ? "yes" : "no", !is_set);
  }
  std::string step_text(const Route& route, std::uint16_t step) const {
    return is_audit_ ? fmt::format("step {}", step) : step_name_(route, step);
  }

  void add_route(const Route& route);
  void add_step_rule(const Route& route, std::uint16_t step, const StepRule& rule);
  void add_step_spec(const Route& route, std::uint16_t step, const StepSpec& spec);
  void add_product(const Product& product);
  void add_recipe(const Recipe& recipe);
  void add_family(const Family& family);
  void add_process_rules(const Family& family);
  void add_layout();
  void add_materials();
  void add_calendar();

  const PlantModel& model_;
  const StepNamer step_name_;
  const bool is_audit_;
  std::string part_;
  std::vector<ModelSetting> settings_;
};

// Process rules are listed only if they are set, because older members do not list them.

void SettingLister::add_route(const Route& route) {
  part_ = "route " + route.name;
  for (std::uint16_t step = 1; is_audit_ && step < step_out(route); ++step) {
    add(step_text(route, step), step_title(model_, route, step));
  }
  const auto add_limits = [&](const std::string& kind, const std::vector<QueueLimit>& limits) {
    for (const auto& [from, to, limit_ms] : limits) {
      add(fmt::format("{} from {} to {}", kind, step_text(route, from),
                      pick(std::to_string(to), step_text(route, to))),
          format_minutes(limit_ms));
    }
  };
  add_limits(pick("time", "queue-time limit"), route.queue_limits);
  add_limits(pick("counted time", "counted queue-time limit"), route.counted_limits);
  for (const auto& [step, rule] : route.step_rules) add_step_rule(route, step, rule);
  for (const auto& [step, spec] : route.step_specs) add_step_spec(route, step, spec);
}

void SettingLister::add_step_spec(const Route& route, std::uint16_t step, const StepSpec& spec) {
  const std::string name = step_text(route, step);
  const auto label = [&](const std::string& key) {
    return pick(name + " " + key, key + " of " + name);
  };
  for (const PlannedMeasurement& planned : spec.measures) {
    add(label("measurement " + planned.quantity.name), format_plan(planned));
  }
  add(label("materials"), fmt::format("{}", fmt::join(spec.materials, ", ")));
  add(label("mask"), spec.mask);
  add(label("module"), spec.module);
  if (!spec.instructions.empty())
    add(label("instructions"), fmt::format("{:?}", spec.instructions));
}

void SettingLister::add_step_rule(const Route& route, std::uint16_t step, const StepRule& rule) {
  const std::string name = step_text(route, step);
  const auto label = [&](const char* audit, const char* standard) {
    return pick(name + " " + audit, standard + (" " + name));
  };
  if (rule.sampling_ppm != kAlwaysPpm) {
    add(label("sampling", "sampling rate of"), format_ppm(rule.sampling_ppm));
  }
  if (rule.same_tool_as != 0) {
    add(label("same tool as", "required tool of"),
        pick(std::to_string(rule.same_tool_as), "that of " + step_text(route, rule.same_tool_as)));
  }
  if (rule.wait_after_ms != 0) add_time(label("wait", "wait after"), rule.wait_after_ms);
  const auto& [to_step, route_steps, rate_ppm, max_reworks] = rule.rework;
  if (to_step == 0) return;
  const std::string loop =
      fmt::format("to {}, route steps {}, rate {}, limit {}", step_text(route, to_step),
                  route_steps, format_ppm(rate_ppm), max_reworks);
  add(label("rework", "rework loop after"), pick(loop, "(back " + loop + ")"));
}

void SettingLister::add_product(const Product& product) {
  part_ = "product " + product.name;
  add("route", model_.route_of(product).name);
  add_count(pick("lots a week", "weekly starts"), product.weekly_lots);
  add_time("cycle time", product.cycle_ms);
  add_flag("test wafers", product.is_test_wafers);
  if (product.wafers != 0) add_count("lot size", product.wafers);
}

void SettingLister::add_recipe(const Recipe& recipe) {
  part_ = "recipe " + recipe.name;
  add("family", model_.families[recipe.family].name);
  add_time(pick("process", "process time"), recipe.process_ms);
  add_flag(pick("mixes products", "mixed-product batches"), recipe.mixes_products);
  for (const RecipeParameter& parameter : recipe.parameters) {
    add(pick("", "parameter ") + parameter.name, fmt::format("{}", parameter.value));
  }
  if (recipe.qualified_tools.empty()) add("qualified tools", pick("", "all"), true);
  add("qualified tools", fmt::format("{}", fmt::join(recipe.qualified_tools, pick(" ", ", "))));
  add("required setup", recipe.setup);
  if (recipe.cascade_ms != 0) add_time("cascade interval", recipe.cascade_ms);
  if (recipe.spread_ms != 0) add_time("time spread", recipe.spread_ms);
  if (recipe.min_batch_lots != 0) add_count("minimum batch", recipe.min_batch_lots);
  if (recipe.max_batch_lots != 0) add_count("maximum batch", recipe.max_batch_lots);
  for (const Measurement* const each : quantities_of(recipe)) {
    const WaferRules& rules = each->wafer_rules;
    const auto add_limit = [&](const char* label, const std::optional<double>& limit) {
      if (limit) add(fmt::format("{} of {}", label, each->name), fmt::format("{}", *limit));
    };
    add_limit("lower mean limit", rules.mean_low);
    add_limit("upper mean limit", rules.mean_high);
    add_limit("maximum range", rules.max_range);
    if (rules.wafers != 0) add("sample size of " + each->name, std::to_string(rules.wafers));
  }
  for (const auto& [name, unit, low, high, rules] : recipe.more_measures) {
    add("measurement " + name,
        fmt::format("({} to {}{}{})", low, high, unit.empty() ? "" : " ", unit));
  }
  if (!recipe.measures) return;
  const auto& [name, unit, low, high, rules] = *recipe.measures;
  if (is_audit_) return add("measures", fmt::format("{} in {}, {} to {}", name, unit, low, high));
  const std::string suffix = unit.empty() ? "" : " " + unit;
  add("measurement", name);
  add("lower limit", fmt::format("{}{}", low, suffix));
  add("upper limit", fmt::format("{}{}", high, suffix));
}

void SettingLister::add_family(const Family& family) {
  part_ = "family " + family.name;
  add("kind", std::string(to_string(family.kind)));
  add("area", model_.layout.areas[family.area]);
  add_count(pick("lots", "maximum lots per job"), family.lots_most);
  add_count(pick("places", "capacity"), family.places);
  add_count("vehicles", family.vehicles);
  add_time(pick("loading", "load time"), family.load_ms);
  add_time(pick("unloading", "unload time"), family.unload_ms);
  add_time(pick("set-up for a product", "product setup time"), family.setup.product_ms);
  add_time(pick("set-up for a recipe", "recipe setup time"), family.setup.recipe_ms);
  add_time(pick("set-up for both", "product and recipe setup time"), family.setup.both_ms);
  for (const auto& [name, every_ms, length_ms] : family.maintenance) {
    add("maintenance " + name, format_minutes(length_ms) + " every " + format_minutes(every_ms));
  }
  const Breakdowns& breakdowns = family.breakdowns;
  add("breakdowns",
      format_minutes(breakdowns.repair_ms) + " every " + format_minutes(breakdowns.between_ms),
      breakdowns.between_ms == 0);
  add_process_rules(family);
  const auto& [hours, attendance, crew] = family.staffing;
  if (hours.is_set()) add("hours", format_hours(hours));
  if (attendance != Attendance::kOnSite) {
    add("attendance", std::string(kAttendanceNames.at(static_cast<std::size_t>(attendance))));
  }
  add("crew", crew);
}

void SettingLister::add_process_rules(const Family& family) {
  const SetupTable& setups = family.setup_table;
  for (const auto& [from, to, time_ms] : setups.changes) {
    const std::string origin = from.empty() ? "" : pick("", "from ") + from + " ";
    add(pick("setup ", "time for the setup change ") + origin + "to " + to,
        format_minutes(time_ms));
  }
  if (setups.min_run_lots != 0) add_count("minimum run", setups.min_run_lots);
  if (setups.same_setup_first) add_flag("same setup first", true);
  if (family.breakdowns.has_exponential_repairs) add_flag("exponential repairs", true);
  for (const PmPlan& plan : family.pm_plans) {
    const auto amount = [&plan](std::int64_t value) {
      return plan.by_wafers ? fmt::format("{} wafers", value) : format_minutes(value);
    };
    const std::string schedule = fmt::format(
        "{} every {}, first after {}{}", format_minutes(plan.length_ms), amount(plan.period),
        amount(plan.first), plan.needs_sign_off ? ", with sign-off" : "");
    add("PM " + plan.name, pick(schedule, "(" + schedule + ")"));
  }
}

void SettingLister::add_calendar() {
  const auto& [hours, dates, crews, allowance_percent] = model_.calendar;
  part_ = "calendar";
  if (hours.is_set()) add("hours", format_hours(hours));
  add("time zone", dates.time_zone);
  std::uint64_t digest = 0;
  for (const ClockChange& change : dates.clock_changes) {
    digest = mix64(digest + static_cast<std::uint64_t>(change.utc_ms + change.offset_ms));
  }
  if (digest != 0) add("time zone rules", fmt::format("version {:08x}", digest >> 32U), true);
  for (const std::int64_t day : dates.holidays) add("holiday " + format_day(day), "closed");
  add("simulation start", format_day(dates.start_day), true);
  add("allowance", fmt::format("{} %", allowance_percent), true);
  for (const OperatorCrew& crew : crews) {
    part_ = "crew " + crew.name;
    add_count("people", crew.people);
    if (crew.hours.is_set()) add("hours", format_hours(crew.hours));
  }
}

void SettingLister::add_layout() {
  const Layout& layout = model_.layout;
  part_ = pick("", "layout");
  add("areas", fmt::format("{}", fmt::join(layout.areas, pick(" ", ", "))));
  for (const Path& path : layout.paths) {
    add(pick("path ", "path from ") + layout.areas[path.from] + " to " + layout.areas[path.to],
        format_minutes(path.travel_ms) + (path.one_way ? ", one way" : "") +
            (path.block.empty() ? "" : ", block " + path.block));
  }
}

void SettingLister::add_materials() {
  const auto add_recipes = [this](const std::vector<std::size_t>& recipes) {
    std::vector<std::string_view> names;
    names.reserve(recipes.size());
    for (const std::size_t recipe : recipes) names.emplace_back(model_.recipes[recipe].name);
    add("recipes", fmt::format("{}", fmt::join(names, pick(" ", ", "))));
  };
  for (const Reticle& reticle : model_.reticles) {
    part_ = "reticle " + reticle.name;
    add_recipes(reticle.recipes);
    add_count("lots between inspections", reticle.lots_between_inspections);
  }
  for (const Resist& resist : model_.resists) {
    part_ = "resist " + resist.name;
    add_recipes(resist.recipes);
    add_count("microlitres per wafer", resist.microlitres_per_wafer);
    add_time(pick("warm-up", "warm-up time"), resist.warm_up_ms);
    for (const Bottle& bottle : resist.bottles) {
      add("bottle " + bottle.name, fmt::format("{} microlitres at {}", bottle.microlitres,
                                               model_.stations[bottle.station].name));
    }
  }
}

}  // namespace

std::vector<ModelSetting> list_settings(const PlantModel& model, const StepNamer& step_name) {
  return SettingLister(model, step_name).list();
}

std::vector<ModelSetting> list_audit_settings(const PlantModel& model) {
  return SettingLister(model, nullptr).list();
}

}  // namespace cohort::stations
