#include "services/planning/simulation/tables/smt2020.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "services/planning/simulation/tables/smt2020_downtime.h"
#include "services/planning/simulation/tables/smt2020_orders.h"

namespace cohort::services::simulation {
namespace {

using LotSizes = std::set<std::uint16_t>;
using Need = SmtDataSet::Need;

/// Reads the tables in dependency order.
class Smt2020Reader {
 public:
  explicit Smt2020Reader(const Files& files) : data_(files, log_) {}

  Result<Fab> read(InputReport* report) {
    read_transport();
    read_tools();
    const SmtOrders orders(data_);
    read_parts(orders);
    orders.add_to(fab_, routes_);
    read_min_runs();
    read_setup_times();
    read_downs(data_, {groups_, areas_}, fab_);
    data_.report_unread_files();
    return log_.finish(std::move(fab_), report);
  }

 private:
  void read_transport();
  void read_tools();
  void read_tool(std::span<const SmtRow> rows);
  void read_rules(const SmtRow& row, ToolGroup& group);
  void read_ranks(std::span<const SmtRow> rows, ToolGroup& group);
  void read_parts(const SmtOrders& orders);
  void read_route(const SmtRow& part, const LotSizes& sizes);
  void read_step(const SmtRow& row, const SmtRow& part, const LotSizes& sizes);
  void read_time(const SmtRow& row, Step& step, const LotSizes& sizes);
  void read_batch(const SmtRow& row, const SmtRow& part, Step& step);
  void read_way(const SmtRow& row, Step& step, std::uint32_t first, std::uint32_t steps);
  std::uint32_t step_named(const SmtRow& row, std::string_view column, std::uint32_t first,
                           std::uint32_t steps);
  std::uint16_t setup_of(std::uint16_t group, std::string_view name);
  void read_min_runs();
  void read_setup_times();

  InputLog log_;
  SmtDataSet data_;
  Fab fab_;
  /// Locations for which fromto.txt defines a transport time.
  std::set<std::string, std::less<>> joined_;
  GroupsByName groups_;
  GroupsByArea areas_;
  RoutesByPart routes_;
  /// For each group that batches across routes, the first step with each part family and step name.
  std::map<std::uint16_t, std::map<std::pair<std::string_view, std::string_view>, std::uint32_t>>
      shared_batches_;
  std::map<std::pair<std::uint16_t, std::string>, std::uint16_t> setups_;
};

/// Splits a cell that lists several values.
std::vector<std::string_view> split_list(std::string_view text) {
  std::vector<std::string_view> items;
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t end = std::min(text.find_first_of(";|", from), text.size());
    items.push_back(table::trimmed(text.substr(from, end - from)));
    from = end + 1;
  }
  return items;
}

void Smt2020Reader::read_transport() {
  const auto rows = data_.read(
      data_.select("FROMTO_FILES", "fromto.txt"),
      {.required = {"FROMLOC", "TOLOC", "DTIME", "DUNITS"}, .optional = {"DDIST", "DTIME2"}});
  for (const SmtRow& row : rows) {
    if (row.text("FROMLOC") != row.text("TOLOC") || !joined_.empty()) {
      row.fault("TOLOC", "transport is supported only within a single location");
      continue;
    }
    joined_.emplace(row.text("FROMLOC"));
    fab_.transport = row.distribution("DDIST", "DTIME", "DUNITS");
  }
}

// ---- tools

void Smt2020Reader::read_tools() {
  const char* const standard = data_.has("tool.txt.1l") ? "tool.txt.1l" : "tool.txt";
  const auto rows =
      data_.read(data_.select("STATION_FILES", standard, Need::kRequired),
                 {.required = {"STNFAM", "STNQTY", "FWLRANK", "LTIME", "ULTIME", "STNGRP"},
                  .optional = {"LTUNITS", "ULTUNITS", "STNFAMLOC", "STNCAP", "BATCHCRITF",
                               "BATCHPER", "RULE", "WAKERESRANK"},
                  .ignored = {"STN", "STNFAMSTEP_ACTLIST", "PRERULERWL", "SETUPGRP"}});
  // A group's ranks may continue on the rows below it.
  const auto is_rank = [](const SmtRow& row) {
    return row.has("FWLRANK") && row.filled_cells() == 1;
  };
  for (auto first = rows.begin(); first != rows.end();) {
    const auto end = std::find_if_not(first + 1, rows.end(), is_rank);
    read_tool({first, end});
    first = end;
  }
}

void Smt2020Reader::read_tool(std::span<const SmtRow> rows) {
  const SmtRow& row = rows.front();
  ToolGroup group;
  group.name = row.text("STNFAM");
  group.place = row.place();
  if (group.name.empty()) return row.fault("STNFAM", "the tool group has no name");
  const auto number = static_cast<std::uint16_t>(fab_.groups.size());
  if (!groups_.emplace(group.name, number).second) {
    return row.fault("STNFAM", fmt::format("tool group '{}' is defined twice", group.name));
  }
  areas_.emplace(row.text("STNGRP"), number);
  if (!row.has("STNQTY")) row.fault("STNQTY", "the number of tools is missing");
  group.tools = static_cast<std::uint16_t>(row.integer("STNQTY", 1, 60'000).value_or(1));
  group.load = row.length("LTIME", "LTUNITS").value_or(0);
  group.unload = row.length("ULTIME", "ULTUNITS").value_or(0);
  group.transport = joined_.contains(row.text("STNFAMLOC"));
  if (row.integer("STNCAP", 1, 2).value_or(1) == 2) group.kind = GroupKind::kCascading;
  if (row.text("STNFAMLOC") == "Delay") group.kind = GroupKind::kWait;
  if (row.has("BATCHCRITF")) {
    group.kind = GroupKind::kBatch;
    row.expect("BATCHPER", "piece");
    std::vector<std::string_view> criteria = split_list(row.text("BATCHCRITF"));
    std::ranges::sort(criteria);
    if (criteria == split_list("crit_samepartfam|crit_samestepname")) {
      shared_batches_.try_emplace(number);
    } else if (row.text("BATCHCRITF") != "crit_sameroutestep") {
      row.fault("BATCHCRITF",
                "only crit_sameroutestep and crit_samepartfam|crit_samestepname are supported");
    }
  }
  read_ranks(rows, group);
  read_rules(row, group);
  fab_.groups.push_back(std::move(group));
}

void Smt2020Reader::read_ranks(std::span<const SmtRow> rows, ToolGroup& group) {
  const std::string_view last = rows.back().text("FWLRANK");
  group.critical_ratio = last.ends_with("rank_CR");
  const std::string_view order = group.critical_ratio ? "rank_CR" : "rank_FIFO";
  if (!last.ends_with(order)) {
    return rows.back().fault("FWLRANK",
                             fmt::format("'{}' does not end in rank_FIFO or rank_CR", last));
  }
  for (const SmtRow& row : rows) {
    for (const std::string_view rank : split_list(row.text("FWLRANK"))) {
      if (table::is_one_of(rank, {"rank_HP", "rank_RSETUP", order})) continue;
      row.warn("FWLRANK",
               fmt::format("'{}' is ignored; lots are ranked by priority and {}", rank, order));
    }
  }
}

void Smt2020Reader::read_rules(const SmtRow& row, ToolGroup& group) {
  group.same_setup_first = row.text("RULE") == "rule_LSSU";
  if (!group.same_setup_first && row.has("RULE") && row.text("RULE") != "rule_HotLotFIRST") {
    row.fault("RULE",
              fmt::format("'{}' is neither rule_HotLotFIRST nor rule_LSSU", row.text("RULE")));
  }
  group.least_setup_tool = row.text("WAKERESRANK") == "wake_LeastSetupTime";
  if (!group.least_setup_tool && row.has("WAKERESRANK")) {
    row.fault("WAKERESRANK", "only wake_LeastSetupTime is supported");
  }
}

// ---- routes

void Smt2020Reader::read_parts(const SmtOrders& orders) {
  const auto rows = data_.read(data_.select("PRODUCT_FILES", "part.txt", Need::kRequired),
                               {.required = {"PART", "ROUTEFILE"},
                                .optional = {"PARTFAM"},
                                .ignored = {"PARTGRP", "ROUTE"}});
  for (const SmtRow& row : rows) {
    const std::string part(row.text("PART"));
    const LotSizes sizes = orders.lot_sizes(part);
    if (sizes.empty()) {
      log_.note(fmt::format("{}: part {} has no lots and is left out", row.place(), part));
      continue;
    }
    if (routes_.contains(part)) row.warn("PART", "replaces an earlier row for the same part");
    routes_[part] = static_cast<std::uint16_t>(fab_.routes.size());
    read_route(row, sizes);
    if (fab_.steps.size() > kMaxSteps) {
      return row.fault("ROUTEFILE", fmt::format("a fab can have at most {} steps", kMaxSteps));
    }
  }
}

void Smt2020Reader::read_route(const SmtRow& part, const LotSizes& sizes) {
  Route& route = fab_.routes.emplace_back();
  route.name = part.text("PART");
  route.first = static_cast<std::uint32_t>(fab_.steps.size());
  const std::string file(part.text("ROUTEFILE"));
  if (!data_.has(file)) {
    return part.fault("ROUTEFILE", fmt::format("file '{}' not found in the folder", file));
  }
  const auto rows = data_.read(
      {file},
      {.required = {"STEP", "STNFAM", "PDIST", "PTIME", "PTUNITS", "PTPER"},
       .optional = {"ROUTE",   "DESC",          "PTIME2",        "BATCHMN",      "BATCHMX",
                    "SETUP",   "WHEN",          "STIME",         "STUNITS",      "SVESTN",
                    "FORSTEP", "BatchInterval", "BatchIntUnits", "PartInterval", "PartIntUnits",
                    "RWKSTEP", "REWORK",        "RWKTYPE",       "StepPercent",  "STEP_CQT",
                    "CQT",     "CQTUNITS"}});
  route.steps = static_cast<std::uint32_t>(rows.size());
  for (const SmtRow& row : rows) read_step(row, part, sizes);
  if (route.steps > 0) fab_.steps.back().last = true;
}

void Smt2020Reader::read_step(const SmtRow& row, const SmtRow& part, const LotSizes& sizes) {
  const Route& route = fab_.routes.back();
  Step& step = fab_.steps.emplace_back();
  const std::int64_t number = static_cast<std::int64_t>(fab_.steps.size()) - route.first;
  step.name = fmt::format("{} of {}", row.text("STEP"), row.text("ROUTE"));
  if (row.text("STEP") != std::to_string(number)) {
    row.fault("STEP", fmt::format("expected step {}, found '{}'", number, row.text("STEP")));
  }
  const auto group = groups_.find(row.text("STNFAM"));
  if (group == groups_.end()) {
    return row.fault("STNFAM", fmt::format("unknown tool group '{}'", row.text("STNFAM")));
  }
  step.group = group->second;
  read_time(row, step, sizes);
  read_batch(row, part, step);
  read_way(row, step, route.first, route.steps);
  if (!row.has("SETUP")) {
    if (row.has("STIME")) row.warn("STIME", "ignored because the step has no SETUP");
    return;
  }
  step.setup_always = row.text("WHEN") == "always";
  if (!step.setup_always) row.expect("WHEN", "need");
  step.setup = setup_of(step.group, row.text("SETUP"));
  step.setup_ms = row.length("STIME", "STUNITS").value_or(-1);
}

/// Reads the process time. PTIME is the mean and PTIME2 the half-width, per wafer or per load.
void Smt2020Reader::read_time(const SmtRow& row, Step& step, const LotSizes& sizes) {
  const std::string_view per = row.text("PTPER");
  if (per != "per_piece" && per != "per_lot" && per != "per_batch") {
    row.fault("PTPER", fmt::format("'{}' is not per_piece, per_lot or per_batch", per));
  }
  if (row.text("PDIST") != "uniform" && row.text("PDIST") != "constant") {
    row.fault("PDIST", "only uniform and constant times are supported");
  }
  if (!row.has("PTIME")) row.fault("PTIME", "the process time is missing");
  const auto half_width = [&row](double times) {
    return row.text("PDIST") == "constant" ? 0 : row.length("PTIME2", "PTUNITS", times).value_or(0);
  };
  // If all lots have the same size, the times are stored per lot, which avoids rounding per wafer.
  const bool sizes_vary = sizes.size() > 1;
  const double wafers = sizes_vary ? 1 : *sizes.begin();
  const Ms time = row.length("PTIME", "PTUNITS").value_or(0);
  if (half_width(1) > time && !row.has("PartInterval"))
    row.fault("PTIME2", "must not exceed PTIME");
  if (!row.has("PartInterval")) {
    const double times = per == "per_piece" ? wafers : 1;
    Distribution& process = per == "per_piece" && sizes_vary ? step.per_wafer : step.process;
    process = {row.length("PTIME", "PTUNITS", times).value_or(0), half_width(times)};
    step.interval = row.length("BatchInterval", "BatchIntUnits").value_or(0);
    return;
  }
  // The first wafer takes PTIME, and each further wafer follows after PartInterval.
  const Ms interval = row.length("PartInterval", "PartIntUnits", wafers).value_or(0);
  step.process.half = half_width(1);
  if (sizes_vary) {
    if (interval > time) row.fault("PartInterval", "must not exceed PTIME if lot sizes vary");
    step.process.mean = time - interval;
    step.per_wafer.mean = step.interval_per_wafer = interval;
  } else {
    step.process.mean = time + row.length("PartInterval", "PartIntUnits", wafers - 1).value_or(0);
    step.interval = interval;
  }
}

void Smt2020Reader::read_batch(const SmtRow& row, const SmtRow& part, Step& step) {
  if (fab_.groups[step.group].kind != GroupKind::kBatch) {
    if (row.has("BATCHMX")) row.warn("BATCHMX", "ignored because the group has no BATCHCRITF");
    return;
  }
  step.min_batch_wafers = static_cast<std::uint16_t>(row.integer("BATCHMN", 1, 60'000).value_or(0));
  step.max_batch_wafers = static_cast<std::uint16_t>(row.integer("BATCHMX", 1, 60'000).value_or(0));
  if (step.min_batch_wafers == 0)
    row.fault("BATCHMN", "a batch step requires a minimum batch size");
  if (step.max_batch_wafers < step.min_batch_wafers) {
    row.fault("BATCHMX", fmt::format("the maximum batch size ({}) is below the minimum ({})",
                                     step.max_batch_wafers, step.min_batch_wafers));
  }
  const auto shared = shared_batches_.find(step.group);
  if (shared == shared_batches_.end()) return;
  const auto [first, is_new] =
      shared->second.try_emplace({part.text(part.has("PARTFAM") ? "PARTFAM" : "PART"),
                                  row.text(row.has("DESC") ? "DESC" : "STEP")},
                                 static_cast<std::uint32_t>(fab_.steps.size() - 1));
  if (!is_new) step.batch_with = first->second;
}

void Smt2020Reader::read_way(const SmtRow& row, Step& step, std::uint32_t first,
                             std::uint32_t steps) {
  const auto self = static_cast<std::uint32_t>(fab_.steps.size() - 1);
  step.share = row.percent("StepPercent").value_or(kWhole);
  step.rework = row.percent("REWORK").value_or(0);
  if (step.rework > 0) {
    row.expect("RWKTYPE", "lot");
    step.rework_to = step_named(row, "RWKSTEP", first, steps);
    if (step.rework_to > self) row.fault("RWKSTEP", "must be this step or an earlier one");
    if (step.rework == kWhole) row.fault("REWORK", "every lot would be reworked forever");
  }
  if (row.text("SVESTN") == "yes") {
    step.same_tool_at = step_named(row, "FORSTEP", first, steps);
    if (step.same_tool_at <= self) row.fault("FORSTEP", "must be a later step");
  }
  if (row.has("CQT")) {
    step.queue_time = {.until = step_named(row, "STEP_CQT", first, steps),
                       .limit = row.length("CQT", "CQTUNITS").value_or(0)};
    if (step.queue_time.until <= self) row.fault("STEP_CQT", "must be a later step");
  }
}

std::uint32_t Smt2020Reader::step_named(const SmtRow& row, std::string_view column,
                                        std::uint32_t first, std::uint32_t steps) {
  if (!row.has(column)) row.fault(column, "the step number is missing");
  const std::optional<std::int64_t> number = row.integer(column, 1, steps);
  return number ? first + static_cast<std::uint32_t>(*number) - 1 : kNoStep;
}

// ---- setups

std::uint16_t Smt2020Reader::setup_of(std::uint16_t group, std::string_view name) {
  const auto number = static_cast<std::uint16_t>(fab_.setups.size());
  const auto [setup, is_new] = setups_.try_emplace({group, std::string(name)}, number);
  if (is_new) {
    fab_.setups.push_back({.name = std::string(name), .group = group, .min_lots = 0});
  }
  return setup->second;
}

void Smt2020Reader::read_min_runs() {
  const auto rows = data_.read(data_.select("SETUPGROUP_FILES", "setupgrp.txt"),
                               {.required = {"SETUP", "MINRUN"}, .ignored = {"SETUPGRP"}});
  for (const SmtRow& row : rows) {
    const std::int64_t min = row.integer("MINRUN", 0, 60'000).value_or(0);
    for (Setup& setup : fab_.setups) {
      if (setup.name == row.text("SETUP")) setup.min_lots = static_cast<std::uint16_t>(min);
    }
  }
}

void Smt2020Reader::read_setup_times() {
  const auto rows = data_.read(
      data_.select("SETUP_FILES", "setup.txt"),
      {.required = {"CURSETUP", "NEWSETUP", "STIME", "STUNITS"}, .optional = {"SDIST", "STIME2"}});
  for (const SmtRow& row : rows) {
    const Distribution time = row.distribution("SDIST", "STIME", "STUNITS");
    for (std::size_t to = 1; to < fab_.setups.size(); ++to) {
      if (fab_.setups[to].name != row.text("NEWSETUP")) continue;
      const auto from = setups_.find({fab_.setups[to].group, std::string(row.text("CURSETUP"))});
      // Skip transitions from an unused setup.
      if (row.has("CURSETUP") && from == setups_.end()) continue;
      fab_.changeovers.push_back({.from = row.has("CURSETUP") ? from->second : std::uint16_t{0},
                                  .to = static_cast<std::uint16_t>(to),
                                  .length = time.mean,
                                  .half_width = time.half});
    }
  }
}

}  // namespace

Result<Fab> read_smt2020(const Files& files, InputReport* report) {
  return Smt2020Reader(files).read(report);
}

}  // namespace cohort::services::simulation
