// The events with which people reach a tool in production.
#include "services/clients/station_service/api.h"
#include "tests/plant_sim/people.h"

namespace cohort::plant_sim {

/// Waits for a job that a connected tool has started.
void People::abort_running_job(Random random, int attempts) {
  std::vector<const dispatch::Lot*> running;
  for (const auto& [id, order] : cluster_.book().orders) {
    if (order.kind != dispatch::OrderKind::kStep || !order.started) continue;
    if (!order.track_in.awaits_track_out)
      running.push_back(cluster_.book().lot(order.lots.front()));
  }
  if (running.empty()) {
    const Duration delay = random.duration_ms(1, 300);
    if (attempts > 0) context_.after(delay, [=, this] { abort_running_job(random, attempts - 1); });
    return;
  }
  const dispatch::Lot& lot = *random.pick(running);
  const std::vector<std::string> lots = cluster_.book().orders.at(lot.order).lots;
  if (!send({dispatch::AbortStep{lot.id, lot.step, lot.pass, false, "<arcing>"}}, random)) return;
  floor_.lots_to_abort.insert(lots.begin(), lots.end());
}

/// Sends a message with a unique text. DialectTool checks that no text arrives twice.
void People::send_to_tool(const Event& event, Random random) {
  namespace station_service = services::station_service;
  const dispatch::Book& book = cluster_.book();
  floor_.install(book.model);
  std::vector<const stations::Station*> tools;
  for (const stations::Station& station : book.model.stations) {
    if (!station.is_manual && floor_.tool(station.name).has_dialect) tools.push_back(&station);
  }
  Program* const program = terminal(random);
  if (program == nullptr || tools.empty() || !book.rules().has(feature::kManualJobs)) return;
  const stations::Station& tool = *random.pick(tools);
  const std::string service = station_service::owner_of(book.model.family_of(tool).kind);
  const std::string text = fmt::format("message {}", ++tool_messages_);
  const station_service::ToolMessage loopback{tool.name, "S2F25 W <A \"" + text + "\">.", false,
                                              "<test>"};
  const bool is_display = event.name == "display-text";
  auto sent =
      is_display
          ? station_service::display_text(*program->process, service, {tool.name, text}, engineer())
          : station_service::send_message(*program->process, service, loopback, engineer());
  const auto on_answer = [this, text, is_display,
                          name = event.name](const Result<wire::Message>& answer) {
    context_.trace("{} '{}': {}", name, text, answer ? "confirmed" : answer.error().text);
    const bool has_arrived = floor_.manual_texts.contains(text);
    if (answer && (!has_arrived || (!is_display && !answer->text("reply").contains(text))))
      context_.fail("confirmed", "'{}' is confirmed without the tool's reply", text);
    if (answer) context_.count("command " + name);
  };
  program->scheduler.spawn(when_done(std::move(sent), on_answer));
}

}  // namespace cohort::plant_sim
