#include "deploy/driver/run_record.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>

namespace cohort::deploy {
namespace {

std::string steps_of(const LotRecord& lot) {
  std::string text;
  for (const StepRecord& step : lot.history) text += (text.empty() ? "" : " ") + step.step;
  return text.empty() ? "none" : text;
}

/// Only a person does that to a lot: it has no more steps to do.
bool was_taken_out(const std::string& state) {
  return state == "cancelled" || state == "scrapped" || state == "merged";
}

std::string judge_lot(const LotRecord& lot) {
  if (lot.steps == 0) return fmt::format("lot {} has no route", lot.name);
  std::map<std::string, int> times;
  for (const StepRecord& step : lot.history) ++times[step.step];
  for (const auto& [step, count] : times) {
    if (count > 1)
      return fmt::format("lot {} ran {} {} times: {}", lot.name, step, count, steps_of(lot));
  }
  const bool is_whole = !was_taken_out(lot.state);
  for (std::int64_t number = 1; is_whole && number <= lot.steps; ++number) {
    if (!times.contains(fmt::format("S{}", number)))
      return fmt::format("lot {} skipped S{}: {}", lot.name, number, steps_of(lot));
  }
  for (std::size_t i = 0; i < lot.history.size(); ++i) {
    if (lot.history[i].step != fmt::format("S{}", i + 1)) {
      return fmt::format("lot {} ran its steps out of order: {}", lot.name, steps_of(lot));
    }
  }
  if (is_whole && lot.state != "finished")
    return fmt::format("lot {} is {}, not finished", lot.name, lot.state);
  return {};
}

}  // namespace

std::vector<ForecastRow> forecast_rows(const RunRecord& record) {
  std::map<std::string, ForecastRow> rows;
  ForecastRow all{.product = "all"};
  for (const LotRecord& lot : record.lots) {
    const auto forecast = record.forecast_h.find(lot.name);
    if (forecast == record.forecast_h.end() || lot.cycle_time_h <= 0) continue;
    rows[lot.product].product = lot.product;
    for (ForecastRow* const row : {&rows[lot.product], &all}) {
      ++row->lots;
      row->forecast_h += forecast->second;
      row->happened_h += lot.cycle_time_h;
    }
  }
  std::vector<ForecastRow> found;
  found.reserve(rows.size());
  for (const auto& [product, row] : rows) found.push_back(row);
  if (all.lots > 0) found.push_back(all);
  for (ForecastRow& row : found) {
    row.forecast_h /= static_cast<double>(row.lots);
    row.happened_h /= static_cast<double>(row.lots);
  }
  return found;
}

namespace {

nlohmann::json lists_to_json(const RunRecord& record) {
  nlohmann::json lists;
  for (const StationRecord& station : record.stations) {
    lists["stations"].push_back(
        {{"name", station.name}, {"jobs", station.jobs}, {"utilisation", station.utilisation}});
  }
  for (const DaemonRecord& daemon : record.daemons) {
    lists["daemons"].push_back({{"site", daemon.site},
                                {"pid", daemon.pid},
                                {"incarnation", daemon.incarnation},
                                {"view", daemon.view},
                                {"members", daemon.members}});
  }
  for (const ForecastRow& row : forecast_rows(record)) {
    lists["forecast"].push_back({{"product", row.product},
                                 {"lots", row.lots},
                                 {"forecast_cycle_time_h", row.forecast_h},
                                 {"mean_cycle_time_h", row.happened_h}});
  }
  for (const Takeover& takeover : record.takeovers) {
    lists["takeovers"].push_back({{"service", takeover.service},
                                  {"kind", takeover.kind},
                                  {"lots", takeover.lots},
                                  {"step", takeover.step},
                                  {"view", takeover.view},
                                  {"from_site", takeover.from_site},
                                  {"to_site", takeover.to_site}});
  }
  for (const Kill& kill : record.kills) {
    lists["kills"].push_back({{"what", kill.what},
                              {"pid", kill.pid},
                              {"after_s", kill.after_s},
                              {"taken_over_s", kill.taken_over_s},
                              {"whole_again_s", kill.whole_again_s}});
  }
  return lists;
}

}  // namespace

std::vector<std::string> judge_lots(const RunRecord& record) {
  std::vector<std::string> objections;
  std::set<std::string> names;
  for (const LotRecord& lot : record.lots) {
    if (!names.insert(lot.name).second)
      objections.push_back("lot " + lot.name + " is listed twice");
    const std::string objection = judge_lot(lot);
    if (!objection.empty()) objections.push_back(objection);
  }
  const auto present = static_cast<std::int64_t>(names.size());
  if (present != record.planned) {
    objections.push_back(
        fmt::format("{} lots were planned, but {} were found", record.planned, present));
  }
  return objections;
}

bool fell_behind_forecast(const RunRecord& record) {
  constexpr double kMaxDifference = 0.2;
  const std::vector<ForecastRow> rows = forecast_rows(record);
  return !rows.empty() && rows.back().difference() > kMaxDifference;
}

std::string to_json(const RunRecord& record) {
  nlohmann::json json = lists_to_json(record);
  json["planned"] = record.planned;
  json["released"] = record.released;
  json["finished"] = record.finished;
  json["short_batches"] = record.short_batches;
  json["queue_limits_exceeded"] = record.queue_limits_exceeded;
  json["mean_cycle_time_h"] = record.mean_cycle_time_h;
  json["plant_time_h"] = record.plant_time_h;
  json["clock_factor"] = record.clock_factor;
  json["fell_behind"] = fell_behind_forecast(record);
  json["wall_s"] = record.wall_s;
  json["duplicates_refused"] = record.duplicates_refused;
  json["news"] = record.news;
  json["restarts"] = record.restarts;
  json["checkers"] = record.checkers;
  json["problems"] = record.problems;
  json["passed"] = record.problems.empty();
  return json.dump(2);
}

}  // namespace cohort::deploy
