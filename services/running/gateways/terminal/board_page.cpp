// The Board page: where the lots are, and what needs attention.
#include <algorithm>
#include <tuple>

#include "platform/wire/history.h"
#include "services/clients/operate/text.h"
#include "services/clients/traveler/traveler_page.h"
#include "services/running/gateways/terminal/page.h"

namespace cohort::services::terminal {

namespace {

using scheduling::LotRow;

constexpr Duration kBoardRefreshInterval = seconds(2);
/// Age up to which the board is shown while another request reads it again.
constexpr Duration kMaxBoardAge = seconds(6);
constexpr std::int64_t kUrgentQueueTimeMs = 60 * operate::kMsPerMinute;

std::string operation_name(const LotRow& lot) {
  return operate::step_name({lot.step, 0, lot.operation});
}

Html lot_link(const LotRow& lot, std::string_view style, const std::string& remark) {
  return markup(R"(<a class="tile {}" href="lot?id={}"><b>{}</b><small>{}</small></a>)", style,
                url_encoded(lot.lot), lot.lot, remark);
}

Html attention_card(std::string_view heading, std::size_t count, const Html& tiles) {
  return markup_if(count > 0,
                   R"(<section class="card"><h2>{} ({})</h2><div class="tiles">{}</div></section>)",
                   heading, count, tiles);
}

Html draw_attention(const Plant& plant, const scheduling::Lots& wip,
                    const scheduling::Stations& tools) {
  Html down;
  std::size_t down_count = 0;
  for (const scheduling::StationRow& tool : tools.stations) {
    if (!tool.state.ends_with("-down")) continue;
    ++down_count;
    down += markup(
        R"(<a class="tile {}" href="operate?tool={}"><b>{}</b><small>{} since {}{}{}</small></a>)",
        tool.state == "unscheduled-down" ? "error" : "warning", url_encoded(tool.station),
        tool.station, tool.state, plant.short_time(tool.state_since_ms),
        tool.state_reason.empty() ? "" : ": ", tool.state_reason);
  }
  Html held;
  std::size_t held_count = 0;
  std::multimap<std::int64_t, const LotRow*> by_time_left;
  for (const LotRow& lot : wip.lots) {
    if (lot.deadline_ms) by_time_left.emplace(*lot.deadline_ms - wip.plant_time_ms, &lot);
    if (lot.state != "held") continue;
    ++held_count;
    held += lot_link(lot, "warning",
                     operation_name(lot) + ": " + plant.calendar().with_dates(lot.hold_reason));
  }
  Html timed;
  for (const auto& [left_ms, lot] : by_time_left) {
    const std::string time = left_ms < 0 ? "exceeded by " + operate::duration_text(-left_ms)
                                         : operate::duration_text(left_ms) + " left";
    std::string_view style = left_ms < kUrgentQueueTimeMs ? "warning" : "";
    if (left_ms < 0) style = "error";
    timed += lot_link(*lot, style, operation_name(*lot) + ": " + time);
  }
  Html cards = attention_card("Tools down", down_count, down);
  cards += attention_card("On hold", held_count, held);
  cards += attention_card("Queue times", by_time_left.size(), timed);
  return markup(R"(<div id="attention" class="cards wide">{}</div>)", cards);
}

Html draw_lot_tile(const LotRow& lot, std::int64_t plant_ms) {
  const bool is_running = lot.state == "processing";
  std::string remark = is_running
                           ? "on " + lot.station
                           : lot.state + " " + operate::duration_text(plant_ms - lot.since_ms);
  if (lot.priority != "normal") remark = lot.priority + ", " + remark;
  std::string_view style = lot.state == "held" ? "warning" : "";
  if (is_running) style = "running";
  return lot_link(lot, style, remark);
}

Html draw_operations(const scheduling::Lots& wip, const scheduling::ModelVersions& models) {
  // Lots on another version of their route may be at another operation with the same number.
  std::map<std::string, std::map<std::pair<std::int64_t, std::string>, Html>> products;
  for (const LotRow& lot : wip.lots) {
    std::string heading = lot.out ? "Leaving" : operation_name(lot);
    const stations::Route* const route = traveler::find_lot_route(lot, models);
    if (route != nullptr && lot.step >= 1 && lot.step <= std::ssize(route->steps)) {
      heading += " · " + stations::recorded_recipe(models.model, *route,
                                                   static_cast<std::uint16_t>(lot.step));
    }
    products[lot.product][{lot.step, heading}] += draw_lot_tile(lot, wip.plant_time_ms);
  }
  Html sections = markup_if(products.empty(), R"(<p class="banner">No lots are in the line.</p>)");
  for (const auto& [product, operations] : products) {
    Html cards;
    for (const auto& [operation, tiles] : operations) {
      cards += markup(R"(<section class="card"><h3>{}</h3><div class="tiles">{}</div></section>)",
                      operation.second, tiles);
    }
    sections += markup(R"(<h2>{}</h2><div class="cards">{}</div>)", product, cards);
  }
  return sections;
}

task::Task<Result<Html>> read_board(Plant& plant) {
  const auto models = co_await plant.model();
  if (!models) co_return std::unexpected(models.error());
  scheduling::Lots::Question in_plant;
  in_plant.in_plant = true;
  const auto wip = co_await plant.in_time(scheduling::ask_all_lots(plant.process(), in_plant));
  if (!wip) co_return std::unexpected(wip.error());
  const scheduling::Stations::Question all;
  const auto tools = co_await plant.ask<scheduling::Stations>(all);
  if (!tools) co_return std::unexpected(tools.error());
  const auto count = [&wip](std::string_view state) {
    return std::ranges::count(wip->lots, state, &LotRow::state);
  };
  co_return markup(
      R"(<p id="totals" class="totals"><span>WIP <b>{}</b></span><span>In process <b>{}</b></span>)"
      R"(<span>On hold <b>{}</b></span><span>As of <b>{}</b></span></p>{}{})",
      wip->lots.size(), count("processing"), count("held"), plant.short_time(wip->plant_time_ms),
      draw_attention(plant, *wip, *tools), draw_operations(*wip, **models));
}

}  // namespace

task::Task<HttpResponse> board_page(const Visit& visit) {
  Plant::BoardCache& board = visit.plant.board;
  const MonotonicTime now = visit.plant.process().scheduler().now();
  if (board.read_at < now - (board.is_updating ? kMaxBoardAge : kBoardRefreshInterval)) {
    board.is_updating = true;
    const Result<Html> content = co_await read_board(visit.plant);
    board.is_updating = false;
    if (!content) co_return render_error(visit, content.error());
    board = {*content, wire::history_digest(Bytes(content->source.begin(), content->source.end())),
             now};
  }
  const std::string stamp = std::to_string(board.digest);
  if (is_unchanged(visit, stamp)) co_return HttpResponse{204, "", ""};
  const catalog::Command* const start = catalog::find_command("lots start");
  const bool may_act = visit.user.refusal(*start).empty();
  const Html main = markup(
      "{}{}{}",
      markup_if(
          may_act,
          R"(<div id="tools" class="buttons">{}{}<a class="button" href="labels">Tool labels</a></div>)",
          scan_field("Scan a lot or a tool"), command_link(visit.user, *start)),
      board.content, stamp_field(visit, stamp));
  co_return render(visit, {"board", "Board", main});
}

}  // namespace cohort::services::terminal
