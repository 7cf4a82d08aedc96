/// `cohort lots eta`: forecasts the completion times of lots in the running plant.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/simulate/live_forecast.h"

namespace cohort::cli {

namespace {

namespace planning = services::planning;
using planning::LotEstimate;

struct EtaOptions {
  std::string lot;
  bool planned = false;
  std::uint32_t seeds = 10;
};

std::string outlook_json(const std::vector<LotEstimate>& lots, const planning::PlantCut& cut,
                         const planning::Backtest& back_test, std::uint32_t seeds) {
  nlohmann::ordered_json json = {{"plant_time_ms", cut.now_ms}, {"seeds", seeds}};
  json["past_ranges"]["lots"] = back_test.lots;
  if (back_test.lots > 0) json["past_ranges"]["held"] = back_test.held;
  json["left_out"] = planning::forecast_omissions(cut);
  json["lots"] = nlohmann::ordered_json::array();
  for (const LotEstimate& lot : lots) {
    nlohmann::ordered_json& row = json["lots"].emplace_back();
    row["lot"] = lot.lot;
    row["product"] = lot.product;
    row["released_ms"] = lot.released_ms;
    row["due_ms"] = lot.due_ms;
    if (!lot.ready) continue;
    row["ready_ms"] = {
        {"mean", lot.ready->mean_ms}, {"first", lot.ready->first_ms}, {"last", lot.ready->last_ms}};
    for (const auto& [name, ms] : row["ready_ms"].get<std::map<std::string, std::int64_t>>()) {
      if (const auto time = calendar().to_utc(ms))
        row["ready_utc"][name] = services::catalog::format_utc(*time);
    }
    row["slack_ms"] = lot.due_ms - lot.ready->mean_ms;
  }
  return json.dump();
}

std::string slack_text(const LotEstimate& lot) {
  const std::int64_t slack_ms = lot.due_ms - lot.ready->mean_ms;
  return slack_ms < 0 ? length_text(-slack_ms) + " late" : length_text(slack_ms);
}

std::string format_back_test(const planning::Backtest& back_test) {
  if (back_test.lots == 0) {
    return "Back-test: not available until a lot with an earlier forecast has completed";
  }
  return fmt::format("Back-test: {:.0f} % of {} earlier forecasts were within their range",
                     100 * back_test.held, back_test.lots);
}

void print(const Context& context, const std::vector<LotEstimate>& lots,
           const planning::PlantCut& cut, const planning::Backtest& back_test) {
  Table table("LOT|PRODUCT|>ETA|>EARLIEST|>LATEST|>DUE|>SLACK");
  bool any_blocked = false;
  for (const LotEstimate& lot : lots) {
    any_blocked = any_blocked || !lot.ready;
    const std::string none(kNothing);
    table.row({lot.lot, lot.product, lot.ready ? plant_text(lot.ready->mean_ms) : none,
               lot.ready ? plant_text(lot.ready->first_ms) : none,
               lot.ready ? plant_text(lot.ready->last_ms) : none, plant_text(lot.due_ms),
               lot.ready ? slack_text(lot) : none});
  }
  if (!table.empty()) context.printer->table(table);
  context.line(count_text(std::ssize(lots), "lot", "lots") + ", " + as_of_text(cut.now_ms));
  context.line(format_back_test(back_test));
  print_omissions(cut, {}, *context.printer);
  if (any_blocked) context.line("lots without an ETA are blocked; see cohort lots why LOT");
}

task::Task<Exit> show_eta(Context context, EtaOptions options) {
  const auto cut = co_await fetch_plant_state(context);
  if (!cut) co_return failed_at(context, services::scheduling::kGroup, cut.error(), false);
  const auto futures = run_forecasts(*cut, {}, options.seeds);
  if (!futures) co_return failed(context, futures.error(), false);
  std::vector<LotEstimate> lots = planning::compute_etas(*futures);
  std::erase_if(lots, [&](const LotEstimate& lot) {
    if (!options.lot.empty()) return lot.lot != options.lot;
    return !options.planned && lot.released_ms > cut->now_ms;
  });
  if (lots.empty() && !options.lot.empty()) {
    context.printer->problem("lot '" + harmless(options.lot) + "' is neither in WIP nor planned");
    co_return Exit::kRefused;
  }
  const planning::Backtest back_test = co_await run_back_test(context);
  for (LotEstimate& lot : lots) {
    if (lot.ready) lot.ready = planning::widened(*lot.ready, cut->now_ms, back_test);
  }
  if (context.json) {
    context.line(outlook_json(lots, *cut, back_test, options.seeds));
  } else {
    print(context, lots, *cut, back_test);
  }
  co_return Exit::kOk;
}

}  // namespace

void add_eta_command(CLI::App& lots, Invocation& invocation) {
  const auto eta =
      add_command(lots, invocation, "eta",
                  "Forecast lot completion times by simulating the running plant", show_eta);
  eta->add_option("LOT", eta.options.lot, "only this lot (default: all WIP)");
  eta->add_flag("--planned", eta.options.planned, "include planned starts");
  eta->add_option("--seeds", eta.options.seeds,
                  "number of runs, each with its own random seed (default 10)")
      ->type_name("NUMBER")
      ->check(CLI::Range(1U, 1'000U));
  OptionRules(*eta.app, invocation).ignored_with("--planned", "LOT");
}

}  // namespace cohort::cli
