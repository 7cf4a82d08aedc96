#include "services/planning/simulation/tables/smt2020_orders.h"

#include <fmt/format.h>

#include <algorithm>

namespace cohort::services::simulation {
namespace {

constexpr std::int64_t kMaxRepeats = 1'000'000'000;

std::uint16_t read_wafers(const SmtRow& row) {
  return static_cast<std::uint16_t>(row.integer("PIECES", 1, 10'000).value_or(1));
}

std::uint8_t read_priority(const SmtRow& row) {
  return static_cast<std::uint8_t>(row.integer("PRIOR", 0, kMaxPriority).value_or(0));
}

bool is_stream(const SmtRow& row) {
  if (!row.has("RPT#")) return row.has("REPEAT");
  return row.integer("RPT#", 0, kMaxRepeats) > 1 || row.length("REPEAT", "RUNITS") > 0;
}

void check_order(const SmtRow& row) {
  row.warn_if_empty("PIECES", "1 wafer");
  row.warn_if_empty("PRIOR", "priority 0");
  row.warn_if_empty("DUE", "no due date");
  row.expect("HOTLOT", "no");
  if (!row.has("CURSTEP")) row.warn_if_empty("START", "the start of the simulation");
  if (row.integer("LOTSPERRPT", 1, kMaxRepeats).value_or(1) != 1) {
    row.fault("LOTSPERRPT", "only one lot per start is supported");
  }
}

}  // namespace

SmtOrders::SmtOrders(SmtDataSet& data)
    : log_(&data.log()),
      rows_(data.read(data.select_orders(),
                      {.required = {"PART", "PRIOR", "PIECES", "DUE"},
                       .optional = {"LOT", "START", "RDIST", "REPEAT", "RUNITS", "RPT#",
                                    "LOTSPERRPT", "CURSTEP", "ORDER", "HOTLOT"},
                       .ignored = {"TRACE"}})) {
  std::optional<Ms> earliest = data.start();
  for (const SmtRow& row : rows_) {
    check_order(row);
    sizes_[row.text("PART")].insert(read_wafers(row));
    const std::optional<Ms> start = row.has("CURSTEP") ? std::nullopt : row.date("START");
    if (start && (!earliest || start < earliest)) earliest = start;
  }
  start_ = earliest.value_or(0);
}

std::set<std::uint16_t> SmtOrders::lot_sizes(std::string_view part) const {
  const auto found = sizes_.find(part);
  return found == sizes_.end() ? std::set<std::uint16_t>() : found->second;
}

void SmtOrders::add_to(Fab& fab, const RoutesByPart& routes) const {
  std::map<std::pair<std::uint16_t, std::uint8_t>, std::vector<SmtRow>> lists;
  std::vector<std::pair<SmtRow, std::uint16_t>> initial;
  for (const SmtRow& row : rows_) {
    const auto route = routes.find(row.text("PART"));
    if (route == routes.end()) {
      row.fault("PART", fmt::format("unknown part '{}'", row.text("PART")));
    } else if (row.has("CURSTEP")) {
      initial.emplace_back(row, route->second);
    } else if (is_stream(row)) {
      fab.lots.push_back(read_stream(row, route->second));
    } else {
      lists[{route->second, read_priority(row)}].push_back(row);
    }
  }
  for (const auto& [key, rows] : lists) fab.lots.push_back(read_list(rows, key.first, fab));
  for (const auto& [row, route] : initial) {
    // An empty route is already an error.
    if (fab.routes[route].steps > 0) fab.initial.push_back(read_initial_lot(row, route, fab));
  }
}

ListedLot SmtOrders::read_lot(const SmtRow& row) const {
  const Ms start = row.date("START").value_or(start_);
  return {.start = start - start_,
          .due_after = row.date("DUE").value_or(start) - start,
          .wafers = read_wafers(row)};
}

LotType SmtOrders::read_stream(const SmtRow& row, std::uint16_t route) const {
  const ListedLot first = read_lot(row);
  LotType type;
  type.name = row.text(row.has("LOT") ? "LOT" : "PART");
  type.route = route;
  type.priority = read_priority(row);
  type.wafers = first.wafers;
  type.first_release = first.start;
  type.due_after = first.due_after;
  const std::optional<Ms> between = row.length("REPEAT", "RUNITS");
  type.between.mean = between.value_or(0);
  type.max_lots =
      static_cast<std::uint64_t>(row.integer("RPT#", 1, kMaxRepeats).value_or(kMaxRepeats));
  if (between == 0 || !row.has("REPEAT"))
    row.fault("REPEAT", "the interval between starts must be positive");
  if (row.has("RDIST") && row.text("RDIST") != "constant") {
    row.fault("RDIST", "only constant intervals between starts are supported");
  }
  return type;
}

/// Combines the single lots of one part and priority into a lot type.
LotType SmtOrders::read_list(const std::vector<SmtRow>& rows, std::uint16_t route,
                             const Fab& fab) const {
  LotType type;
  type.route = route;
  type.priority = read_priority(rows.front());
  std::string_view order = rows.front().text("ORDER");
  std::multimap<Ms, ListedLot> by_start;  // Keeps simultaneous lots in file order.
  for (const SmtRow& row : rows) {
    const ListedLot lot = read_lot(row);
    by_start.emplace(lot.start, lot);
    if (row.text("ORDER") != order) order = {};
  }
  for (const auto& [start, lot] : by_start) type.listed.push_back(lot);
  // The testbed calls the order of Lot_3 O_Lot_3, so this gives lists the same names as streams.
  type.name = order.starts_with("O_") ? order.substr(2) : order;
  if (type.name.empty() ||
      std::ranges::find(fab.lots, type.name, &LotType::name) != fab.lots.end()) {
    type.name = fmt::format("{}_priority_{}", fab.routes[route].name, type.priority);
  }
  log_->note(fmt::format("lot type {}: {} listed, last start on day {}", type.name,
                         type.listed.size(), type.listed.back().start / kDay + 1));
  return type;
}

InitialLot SmtOrders::read_initial_lot(const SmtRow& row, std::uint16_t route,
                                       const Fab& fab) const {
  const std::int64_t step = row.integer("CURSTEP", 1, fab.routes[route].steps).value_or(1);
  InitialLot lot;
  lot.step = fab.routes[route].first + static_cast<std::uint32_t>(step - 1);
  lot.priority = read_priority(row);
  lot.wafers = read_wafers(row);
  lot.due = row.date("DUE").value_or(start_) - start_;
  if (parse_smt2020_date(row.text("START")) > start_) {
    row.warn("START", "ignored; a lot with a CURSTEP is present from the start of the simulation");
  }
  // Infer the start time from the due date and the lead time of the matching lot type.
  for (const LotType& type : fab.lots) {
    if (type.route != route || type.priority != lot.priority) continue;
    const Ms lead_time = type.listed.empty() ? type.due_after : type.listed.front().due_after;
    lot.released = std::min<Ms>(0, lot.due - lead_time);
  }
  return lot;
}

}  // namespace cohort::services::simulation
