#include "services/running/scheduling/news/tracking_news.h"

#include <map>
#include <string>

#include "services/plant_book/rules/track_out.h"
#include "services/running/scheduling/news/news.h"

namespace cohort::services::scheduling {
namespace {

/// Describes the next step of a lot in a job.
OrderNews describe_open_step(const dispatch::Book& book, const dispatch::Order& order,
                             const dispatch::Lot& lot) {
  OrderNews body;
  body.order = static_cast<std::int64_t>(order.id);
  body.station = order.station;
  body.step = lot.step;
  body.operation = book.route_of(lot).operation_at(lot.step);
  body.lots = {lot.id};
  body.plant_time_ms = book.now_ms;
  return body;
}

OrderNews describe_manual_run(const dispatch::Book& book, const dispatch::ManualRun& run) {
  OrderNews body;
  body.order = static_cast<std::int64_t>(run.id);
  body.station = run.station;
  body.step = run.step;
  body.operation = run.operation;
  body.lots = {run.lot};
  body.plant_time_ms = book.now_ms;
  return body;
}

void add_track_in_news(const dispatch::Book& book, const dispatch::TrackIn& track_in,
                       const dispatch::Order& order, std::vector<NewsItem>& items) {
  std::map<std::uint16_t, OrderNews> by_step;
  for (const std::string& id : order.lots) {
    const dispatch::Lot& lot = book.active.at(id);
    const auto [entry, is_new] =
        by_step.try_emplace(lot.step, describe_open_step(book, order, lot));
    if (!is_new) entry->second.lots.push_back(id);
  }
  for (auto& [step, body] : by_step) {
    body.actual_ms = track_in.at_ms;
    items.push_back({news::kLotStepStarted, wire::to_message(body)});
  }
}

void add_track_out_news(const dispatch::Book& book, const dispatch::ManualRun& run,
                        const dispatch::Order* order, std::vector<NewsItem>& items) {
  OrderNews body = describe_manual_run(book, run);
  if (run.completed_ms != book.now_ms) body.actual_ms = run.completed_ms;
  if (order != nullptr && order->id != run.id)
    body.started_order = static_cast<std::int64_t>(order->id);
  body.is_correction = order == nullptr;
  items.push_back({news::kLotStepFinished, wire::to_message(body)});
  const dispatch::Lot* const lot = book.lot(run.lot);
  if (body.is_correction && (lot == nullptr || lot->state != dispatch::LotState::kHeld)) {
    items.push_back({news::kLotHoldReleased, wire::Message().set("lot", run.lot)});
  }
}

}  // namespace

void add_tracking_news(const dispatch::Book& book, const dispatch::Command& command,
                       const dispatch::Order* order, const dispatch::Applied& applied,
                       std::vector<NewsItem>& items) {
  if (const auto* const track_in = std::get_if<dispatch::TrackIn>(&command)) {
    for (const dispatch::Order& created : applied.orders) {
      // A connected tool reports the start of its job itself.
      if (created.track_in.awaits_track_out) add_track_in_news(book, *track_in, created, items);
    }
  }
  if (const auto* const abort = std::get_if<dispatch::AbortStep>(&command);
      abort != nullptr && order != nullptr && !dispatch::is_run_by_tool(*order)) {
    OrderNews body = describe_open_step(book, *order, book.active.at(abort->lot));
    body.reason = abort->reason;
    items.push_back({news::kLotStepAborted, wire::to_message(body)});
  }
  const auto* const undo = std::get_if<dispatch::UndoTrackOut>(&command);
  for (const dispatch::ManualRun& run : applied.manual_runs) {
    if (!run.is_void) {
      add_track_out_news(book, run, order, items);
      continue;
    }
    OrderNews body = describe_manual_run(book, run);
    if (undo != nullptr) body.reason = undo->reason;
    items.push_back({news::kLotStepVoided, wire::to_message(body)});
  }
}

}  // namespace cohort::services::scheduling
