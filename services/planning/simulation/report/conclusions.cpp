#include "services/planning/simulation/report/conclusions.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "services/planning/simulation/report/figures.h"
#include "services/planning/simulation/study/next_tool.h"

namespace cohort::services::simulation {
namespace {

constexpr const char* kNoBottleneck = "No tool group or crew limits the starts.";

std::string describe_resource(const ResourceLoad& load) {
  if (load.is_crew) return fmt::format("{} (crew of {})", load.name, load.count);
  return fmt::format("{} ({} tool{})", load.name, load.count, load.count == 1 ? "" : "s");
}

std::string describe_load(const ResourceLoad& load) {
  if (std::isinf(load.load)) return describe_resource(load) + ", which has no uptime";
  return fmt::format("{}, at {} of its capacity", describe_resource(load),
                     format_percent(load.load));
}

std::string describe_bottleneck(const Outcome& outcome) {
  if (!outcome.bottleneck) return kNoBottleneck;
  const ResourceLoad& found = *outcome.bottleneck;
  const auto planned =
      std::ranges::find_if(outcome.capacity.resources, [&](const ResourceLoad& load) {
        return load.is_crew == found.is_crew && load.index == found.index;
      });
  return fmt::format("The bottleneck is {}{}.", describe_load(found),
                     found.load > planned->load ? " with the simulated setups" : "");
}

std::string describe_highest_rate(const Capacity& capacity) {
  const std::optional<double> factor = capacity.max_factor();
  if (!factor) return kNoBottleneck;
  return fmt::format(
      "Highest start rate for this mix: {} wafers ({} lots) per week, limited by {}.",
      format_amount(*factor * capacity.wafers_per_week),
      format_amount(*factor * capacity.lots_per_week),
      describe_resource(capacity.resources.front()));
}

std::string describe_best_candidate(std::span<const Outcome> ranked) {
  if (ranked.size() < 2) return "No candidates were simulated.";
  const Outcome& best = ranked[1];
  const bool by_output = raises_output(ranked[0], best);
  if (!by_output && ranked[0].trend.state == WipTrend::State::kGrowing) {
    return "No single addition raises output significantly. If --capacity shows several overloaded "
           "resources, add to one of them using --with; otherwise use more --days or --seeds.";
  }
  const Estimate& change = best.changes->cycle_time;
  if (!by_output && change.mean.value_or(0) >= 0) return "No candidate shortens the cycle time.";
  std::string text =
      fmt::format("Best for {}: {} ({}cycle time {}).",
                  by_output ? "output" : "cycle time at the planned starts", best.scenario.name,
                  by_output ? "outs " + format_change(best.changes->wafer_outs) + ", " : "",
                  format_change(change));
  if (!by_output && !change.is_significant()) {
    return text + " The gain is not statistically significant; use more --seeds.";
  }
  if (ranked.size() > 2) {
    const Changes lead = paired_changes(ranked[2].runs, best.runs);
    if (!lead.cycle_time.is_significant() && !(by_output && lead.wafer_outs.is_significant())) {
      text += fmt::format(" Its lead over {} is not statistically significant.",
                          ranked[2].scenario.name);
    }
  }
  return text;
}

/// Names the candidate that adds the most capacity, if it is not the one that ranks first.
std::optional<std::string> describe_capacity_candidate(std::span<const Outcome> ranked) {
  const auto max_starts = [](const Outcome& outcome) {
    return outcome.capacity.max_factor().value_or(0) * outcome.capacity.wafers_per_week;
  };
  const auto best = std::ranges::max_element(ranked, {}, max_starts);
  if (best - ranked.begin() < 2) return std::nullopt;
  return fmt::format("Best for capacity: {} (from {} to {} wafer starts per week).",
                     best->scenario.name, format_amount(max_starts(ranked[0])),
                     format_amount(max_starts(*best)));
}

std::string describe_trend(const Outcome& outcome) {
  const std::string rate = format_amount(7 * std::abs(outcome.trend.lots_per_day));
  if (outcome.trend.state == WipTrend::State::kFalling) {
    return fmt::format("WIP is still falling by {} lots per week. Use more --days and --warm-up.",
                       rate);
  }
  const bool is_overloaded = outcome.bottleneck && outcome.bottleneck->is_overloaded();
  return fmt::format(
      "WIP grows by {} lots per week, so cycle times depend on the length of the run. {}", rate,
      is_overloaded ? "Reduce starts or add capacity."
                    : "Use more --days and --warm-up; if WIP still grows, the fab is overloaded.");
}

}  // namespace

std::string describe_rule(const Scenario& scenario) {
  if (scenario.rule.text != to_string(Rule::kAsGiven)) return "rule " + scenario.rule.text;
  const bool has_own_rules = std::ranges::any_of(scenario.fab->groups, [](const ToolGroup& group) {
    return group.critical_ratio || group.same_setup_first;
  });
  return has_own_rules ? "each tool group's own rule" : "rule fifo";
}

std::string describe_runs(const Study& study) {
  const Outcome& first = study.outcomes.front();
  const Summary& summary = first.summary;
  return fmt::format("{} day{}, {} warm-up, {} seed{}{}", summary.days,
                     summary.days == 1 ? "" : "s",
                     summary.warm_up > 0 ? fmt::format("{}-day", summary.warm_up) : "no",
                     summary.seeds, summary.seeds == 1 ? "" : "s",
                     study.kind == Study::Kind::kRules ? "" : ", " + describe_rule(first.scenario));
}

std::vector<std::string> describe_totals(const Summary& summary) {
  std::vector<std::string> lines = {
      fmt::format("Starts: {} lots per day, {} wafers per week",
                  format_amount(summary.starts_per_day.mean),
                  format_amount(summary.wafer_starts_per_week.mean)),
      fmt::format("WIP: {} lots, {} wafers", format_amount(summary.lots_in_fab),
                  format_amount(summary.wafers_in_fab))};
  if (summary.scrapped_a_day.mean > 0) {
    lines.push_back("Lots scrapped per day: " + format_amount(summary.scrapped_a_day));
  }
  if (summary.queue_times_over_a_day.mean > 0) {
    lines.push_back("Queue-time violations per day: " +
                    format_amount(summary.queue_times_over_a_day));
  }
  return lines;
}

std::vector<std::string> capacity_conclusions(const Capacity& capacity) {
  std::vector<std::string> lines = {fmt::format("Planned starts: {} wafers ({} lots) per week.",
                                                format_amount(capacity.wafers_per_week),
                                                format_amount(capacity.lots_per_week))};
  if (capacity.max_factor()) {
    lines.push_back(
        fmt::format("The bottleneck is {}.", describe_load(capacity.resources.front())));
  }
  lines.push_back(describe_highest_rate(capacity));
  if (capacity.max_factor())
    lines.emplace_back(
        "Cycle time rises steeply near this rate; use --curve to choose a working rate.");
  return lines;
}

std::vector<std::string> study_conclusions(const Study& study) {
  const Outcome& last = study.outcomes.back();
  if (study.kind == Study::Kind::kCurve) return {describe_highest_rate(last.capacity)};
  std::vector<std::string> lines = {describe_bottleneck(study.outcomes.front())};
  if (study.kind == Study::Kind::kWhatIf && last.changes && last.bottleneck) {
    lines.push_back(fmt::format("After the change, it is {}.", describe_load(*last.bottleneck)));
  }
  if (study.kind == Study::Kind::kNextTool) {
    if (study.outcomes.front().trend.is_settled()) {
      lines.emplace_back(
          "The fab keeps up with its starts, so another tool can only shorten queues, and the "
          "longest queues need not be at the bottleneck.");
    }
    lines.push_back(describe_best_candidate(study.outcomes));
    if (const auto line = describe_capacity_candidate(study.outcomes)) lines.push_back(*line);
  }
  return lines;
}

std::vector<std::string> run_warnings(const Study& study) {
  const Outcome& first = study.outcomes.front();
  if (first.trend.state == WipTrend::State::kTooShort) {
    return {"The run is too short to tell whether the fab settles. Use more --days."};
  }
  std::vector<std::string> warnings;
  std::uint32_t warm_up = 0;
  for (const Outcome& outcome : study.outcomes) {
    warm_up = std::max(warm_up, outcome.trend.suggested_warm_up.value_or(0));
    // The table marks the candidates that have not settled; one warning is enough for them all.
    const bool is_repeat = study.kind == Study::Kind::kNextTool && !warnings.empty();
    if (outcome.trend.is_settled() || is_repeat) continue;
    const std::string name = study.outcomes.size() > 1 ? " (" + outcome.scenario.name + ")" : "";
    warnings.push_back(fmt::format("Not settled{}: {}", name, describe_trend(outcome)));
  }
  if (warm_up > 0) {
    warnings.push_back(fmt::format(
        "The figures include days before WIP reached its steady level. Use --warm-up {}{}.",
        warm_up, 2 * warm_up > first.summary.days ? fmt::format(" --days {}", 4 * warm_up) : ""));
  }
  const auto never_varies = [](const Outcome& outcome) {
    return outcome.summary.total.cycle_time_days.ci95.value_or(1) < 1e-12;
  };
  if (std::ranges::all_of(study.outcomes, never_varies)) {
    warnings.emplace_back(
        "All seeds gave the same result. Without breakdowns or other random variation in the "
        "model, cycle times are optimistic.");
  }
  return warnings;
}

}  // namespace cohort::services::simulation
