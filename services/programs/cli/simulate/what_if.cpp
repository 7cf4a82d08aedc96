#include "services/programs/cli/simulate/what_if.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <sstream>

#include "services/clients/scheduling/api.h"
#include "services/planning/simulation/report/figures.h"
#include "services/plant_book/dispatching/rule.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/simulate/best_cases.h"
#include "services/programs/cli/simulate/estimates.h"
#include "services/programs/cli/simulate/live_forecast.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

namespace dispatch = services::dispatch;
namespace planning = services::planning;
using nlohmann::ordered_json;
using planning::ForecastLot;
using services::simulation::Estimate;
using services::simulation::estimate_of;
using stations::PlantTime;

constexpr PlantTime kPlantDay = 24 * stations::kPlantHour;
constexpr std::size_t kMaxListedLots = 10;
constexpr const char* kBaselineCase = "as it is";

// ---- Parsing scenarios

Result<void> check_policy(const std::string& policy) {
  if (dispatch::parse<dispatch::Policy>(policy)) return {};
  const std::string why = validate_live_rule(policy);
  if (!why.empty()) return make_error(Errc::kInvalidArgument, why);
  return make_error(Errc::kInvalidArgument,
                    fmt::format("unknown dispatch rule '{}'; a running plant supports {}", policy,
                                dispatch::all_words<dispatch::Policy>()));
}

Result<void> parse_scenario(const std::string& text, planning::ForecastOptions& options) {
  std::istringstream in(text);
  std::vector<std::string> words;
  for (std::string word; in >> word;) words.push_back(word);
  const std::string keyword = words.empty() ? "" : words.front();
  if (keyword == "station" && words.size() >= 4 && words[2] == "down") {
    std::string length = words[3];
    for (std::size_t at = 4; at < words.size(); ++at) length += " " + words[at];
    const auto parsed = parse_length(length);
    if (!parsed) return std::unexpected(parsed.error());
    options.downs.push_back({words[1], to_millis(*parsed)});
    return {};
  }
  if ((keyword == "rule" || keyword == "policy") && words.size() == 2) {
    if (auto known = check_policy(words[1]); !known) return known;
    options.commands.emplace_back(dispatch::SetPolicy{words[1]});
    return {};
  }
  if (keyword == "hours") {
    auto hours = stations::parse_hours(text.substr(text.find(keyword) + keyword.size()));
    if (!hours) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("invalid --with '{}': {}; allowed with --live: {}", text,
                                    hours.error().text, stations::kHoursSyntax));
    }
    options.hours = std::move(*hours);
    return {};
  }
  if (keyword == "starts" || keyword == "tools" || keyword == "crew") {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("--with '{}' changes the fab model; omit --live to apply it to the plant file",
                    text));
  }
  const bool has_number = words.size() == 3 && words[1].size() < 5 &&
                          words[1].find_first_not_of("0123456789") == std::string::npos;
  if ((keyword == "start" || keyword == "release") && has_number) {
    dispatch::ReleaseLots release;
    release.count = static_cast<std::uint32_t>(std::stoul(words[1]));
    release.product = words[2];
    options.commands.emplace_back(std::move(release));
    return {};
  }
  return make_error(Errc::kInvalidArgument,
                    fmt::format("invalid --with '{}'; allowed: 'station NAME down 8h', 'rule "
                                "NAME', 'start NUMBER PRODUCT', 'hours Mon-Fri 08:00-16:00'",
                                text));
}

/// Returns the options that all scenarios share.
planning::ForecastOptions base_options(const WhatIf& request) {
  planning::ForecastOptions base;
  base.length_ms = request.days * kPlantDay;
  base.continue_starts = !request.starts;
  if (request.starts) base.starts = *request.starts;
  base.station_clock_offset_ms = request.station_clock_offset_ms;
  return base;
}

// ---- Results per scenario

struct CaseMetrics {
  std::string name;
  Estimate finished;
  Estimate moves;
  Estimate mean_queue;          ///< Time average of the number of lots in tool queues.
  Estimate mean_outside_tools;  ///< Time average of the WIP that is not on a tool.
  Estimate cycle_hours;
  /// Fraction of lots delivered on time, among those that are completed or past due.
  Estimate on_time;
  Estimate late;  ///< Number of late lots.
  CaseSamples samples;
  std::set<std::string> usually_late;  ///< Lots that are late in more than half of the runs.
};

/// Returns the display name of a case. JSON output keeps the original names for backward
/// compatibility.
std::string case_label(const std::string& name) {
  if (name == kBaselineCase) return "no change";
  constexpr std::string_view kPrefix = "policy ";
  return name.starts_with(kPrefix) ? "rule " + name.substr(kPrefix.size()) : name;
}

bool is_late(const ForecastLot& lot, PlantTime end) {
  return lot.finished_ms.value_or(end) > lot.due_ms;
}

CaseMetrics compute_case_metrics(const std::string& name, const ForecastRuns& futures,
                                 PlantTime end) {
  CaseMetrics metrics;
  metrics.name = name;
  metrics.samples.name = "with " + case_label(name);
  std::vector<double> finished;
  std::vector<double> on_time;
  std::map<std::string, std::size_t> late_counts;
  for (const std::vector<ForecastLot>& future : futures) {
    double out = 0;
    double late = 0;
    double punctual = 0;
    double hours = 0;
    for (const ForecastLot& lot : future) {
      if (lot.finished_ms) {
        ++out;
        hours += static_cast<double>(*lot.finished_ms - lot.released_ms) / stations::kPlantHour;
      }
      if (is_late(lot, end)) {
        ++late;
        ++late_counts[lot.lot];
      } else if (lot.finished_ms) {
        ++punctual;
      }
    }
    finished.push_back(out);
    metrics.samples.late.push_back(late);
    if (out > 0) metrics.samples.cycles.push_back(hours / out);
    if (late + punctual > 0) on_time.push_back(punctual / (late + punctual));
  }
  metrics.finished = estimate_of(finished);
  metrics.cycle_hours = estimate_of(metrics.samples.cycles);
  metrics.on_time = estimate_of(on_time);
  metrics.late = estimate_of(metrics.samples.late);
  for (const auto& [lot, times] : late_counts) {
    if (2 * times > futures.size()) metrics.usually_late.insert(lot);
  }
  return metrics;
}

void add_flow_metrics(const ForecastRuns& futures, PlantTime begin, PlantTime end,
                      CaseMetrics& metrics) {
  const auto total = [&futures](PlantTime divisor, const auto& value_of) {
    std::vector<double> sums;
    for (const std::vector<ForecastLot>& future : futures) {
      std::int64_t sum = 0;
      for (const ForecastLot& lot : future) sum += value_of(lot);
      sums.push_back(static_cast<double>(sum) / static_cast<double>(divisor));
    }
    return estimate_of(sums);
  };
  metrics.moves = total(1, [](const ForecastLot& lot) { return lot.moves; });
  metrics.mean_queue = total(end - begin, [](const ForecastLot& lot) { return lot.queued_ms; });
  metrics.mean_outside_tools = total(end - begin, [begin, end](const ForecastLot& lot) {
    return lot.finished_ms.value_or(end) - std::clamp(lot.released_ms, begin, end) - lot.on_tool_ms;
  });
}

/// Estimates the relative change in cycle time, paired by seed.
Estimate cycle_time_change(const CaseMetrics& first, const CaseMetrics& other) {
  const std::vector<double>& before = first.samples.cycles;
  const std::vector<double>& after = other.samples.cycles;
  if (before.size() != after.size()) return {};
  std::vector<double> changes;
  changes.reserve(before.size());
  for (std::size_t at = 0; at < before.size(); ++at) changes.push_back(after[at] / before[at] - 1);
  return estimate_of(changes);
}

std::vector<CaseSamples> collect_samples(const std::vector<CaseMetrics>& cases) {
  std::vector<CaseSamples> samples;
  samples.reserve(cases.size());
  for (const CaseMetrics& metrics : cases) samples.push_back(metrics.samples);
  return samples;
}

std::vector<std::string> newly_late(const CaseMetrics& before, const CaseMetrics& after) {
  std::vector<std::string> lots;
  std::ranges::set_difference(after.usually_late, before.usually_late, std::back_inserter(lots));
  return lots;
}

// ---- Output

std::string json_text(const std::vector<CaseMetrics>& cases, const WhatIf& request,
                      const planning::PlantCut& cut, const planning::ForecastOptions& baseline) {
  ordered_json json = {
      {"plant_time_ms", cut.now_ms}, {"days", request.days}, {"seeds", request.seeds}};
  json["left_out"] = planning::forecast_omissions(cut, baseline);
  if (request.starts) json["future_starts"] = request.starts->size();
  for (const CaseMetrics& metrics : cases) {
    ordered_json& row = json["cases"].emplace_back();
    row["case"] = metrics.name;
    row["finished"] = json_of(metrics.finished);
    row["moves"] = json_of(metrics.moves);
    row["mean_queue"] = json_of(metrics.mean_queue);
    row["mean_outside_tools"] = json_of(metrics.mean_outside_tools);
    row["cycle_time_hours"] = json_of(metrics.cycle_hours);
    row["on_time"] = json_of(metrics.on_time);
    row["late"] = json_of(metrics.late);
    if (&metrics == &cases.front()) continue;
    row["cycle_time_change"] = json_of(cycle_time_change(cases.front(), metrics));
    row["newly_late"] = newly_late(cases.front(), metrics);
  }
  for (const std::size_t best : find_best_cases(collect_samples(cases)))
    json["best"].push_back(cases[best].name);
  return json.dump();
}

void print(const std::vector<CaseMetrics>& cases, const WhatIf& request,
           const planning::PlantCut& cut, const planning::ForecastOptions& baseline,
           Printer& printer) {
  const std::string starts =
      request.starts ? count_text(std::ssize(*request.starts), "future start", "future starts") +
                           " in --starts"
                     : "starts continue as planned in the plant file";
  printer.line(fmt::format("{} days from {}, {}; {}", request.days, plant_text(cut.now_ms),
                           count_text(request.seeds, "seed", "seeds"), starts));
  print_omissions(cut, baseline, printer);
  std::string setting = fmt::format("Current dispatch rule: {}", to_string(cut.book.book().policy));
  if (!request.policies.empty() && !request.with.empty()) {
    setting += fmt::format("; applied to all cases: {}", fmt::join(request.with, ", "));
  }
  printer.line(harmless(setting));
  Table table("CASE|>OUTS|>CYCLE TIME (H)|>ON TIME|>LATE LOTS|>CYCLE TIME CHANGE");
  for (const CaseMetrics& metrics : cases) {
    const bool is_first = &metrics == &cases.front();
    table.row({case_label(metrics.name), format_amount(metrics.finished),
               format_amount(metrics.cycle_hours), format_percent(metrics.on_time),
               format_amount(metrics.late),
               is_first ? std::string(kNothing)
                        : format_change(cycle_time_change(cases.front(), metrics))});
  }
  printer.table(table);
  for (const CaseMetrics& metrics : cases) {
    const std::vector<std::string> lots = newly_late(cases.front(), metrics);
    if (lots.empty()) continue;
    std::string names;
    for (std::size_t at = 0; at < std::min(lots.size(), kMaxListedLots); ++at) {
      names += (at == 0 ? "" : ", ") + lots[at];
    }
    if (lots.size() > kMaxListedLots)
      names += fmt::format(" and {} more", lots.size() - kMaxListedLots);
    printer.line(
        harmless(fmt::format("additional late lots with {}: {}", case_label(metrics.name), names)));
  }
  if (cases.size() > 1) printer.line(harmless(format_verdict(collect_samples(cases))));
}

}  // namespace

std::string validate_live_rule(const std::string& rule) {
  if (dispatch::parse<dispatch::Policy>(rule)) return {};
  const std::string_view first = std::string_view(rule).substr(0, rule.find_first_of(":+"));
  for (const services::simulation::RuleInfo& known : services::simulation::all_rules()) {
    if (first.empty() || (first != known.name && first != known.other_name)) continue;
    if (first == rule && dispatch::parse<dispatch::Policy>(known.name)) {
      return fmt::format("in a running plant the rule '{}' is named {}", rule, known.name);
    }
    return fmt::format(
        "the rule '{}' is available only in simulation (cohort simulate PLANT --rule); a running "
        "plant supports {}",
        rule, dispatch::all_words<dispatch::Policy>());
  }
  return {};
}

Result<std::vector<WhatIfCase>> build_cases(const WhatIf& request) {
  const planning::ForecastOptions base = base_options(request);
  planning::ForecastOptions changed = base;
  std::string name;
  for (const std::string& text : request.with) {
    if (auto added = parse_scenario(text, changed); !added) return std::unexpected(added.error());
    name += (name.empty() ? "" : ", ") + text;
  }
  std::vector<WhatIfCase> cases;
  if (request.policies.empty()) cases.push_back({kBaselineCase, base});
  if (request.policies.empty() && !name.empty()) cases.push_back({name, changed});
  for (const std::string& policy : request.policies) {
    if (auto known = check_policy(policy); !known) return std::unexpected(known.error());
    WhatIfCase& added = cases.emplace_back("policy " + policy, changed);
    added.options.commands.emplace_back(dispatch::SetPolicy{policy});
  }
  return cases;
}

task::Task<Exit> simulate_live(Context context, WhatIf request) {
  const auto cut = co_await fetch_plant_state(context);
  if (!cut) co_return failed_at(context, services::scheduling::kGroup, cut.error(), false);
  if (request.starts) {
    auto& starts = *request.starts;
    starts.erase(starts.begin(),
                 std::ranges::upper_bound(starts, cut->now_ms, {}, &planning::LotStart::at_ms));
  }
  auto cases = build_cases(request);
  if (!cases) co_return failed(context, cases.error(), false);
  planning::ForecastOptions& baseline = cases->front().options;
  baseline.needs_stockers = planning::needs_stockers(*cut, cases->back().options);
  std::vector<CaseMetrics> metrics;
  for (const WhatIfCase& each : *cases) {
    const auto futures = run_forecasts(*cut, each.options, request.seeds);
    if (!futures) co_return failed(context, futures.error(), false);
    const PlantTime end = cut->now_ms + each.options.length_ms;
    metrics.push_back(compute_case_metrics(each.name, *futures, end));
    add_flow_metrics(*futures, cut->now_ms, end, metrics.back());
  }
  if (context.json) {
    context.line(json_text(metrics, request, *cut, baseline));
  } else {
    print(metrics, request, *cut, baseline, *context.printer);
    if (cut->book.book().active.empty()) {
      context.printer->line(
          "The plant has no WIP, so downtime before the next lot start has no effect.");
    }
  }
  co_return Exit::kOk;
}

}  // namespace cohort::cli
