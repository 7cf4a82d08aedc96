#include "services/running/charts/service.h"

namespace cohort::services::charts {

ChartService::ChartService(client::Process& process, MemberOptions options, sensors::Client history)
    : seal_(operators::Seal::hashed(options.credentials)),
      updates_(
          process,
          {.update_entry = kUpdateEntry,
           .read_entry = kReadEntry,
           .mode = tools::UpdateMode::kDurable,
           .apply =
               [this](const client::Delivery& delivery) {
                 return gate_.pass(delivery.message, std::bind_front(&ChartService::apply, this));
               },
           .read =
               [this](const wire::Message& query) { return list_charts(query.text("chart")); }}),
      log_(process, log_options()),
      member_(process, std::move(options), log_),
      monitor_(member_, table_, updates_, seal_, std::move(history)) {
  member_.stand_by([this] { return active_alarms(); });
  log_.on_step = [this](const tools::RestartStep& step) {
    using Kind = tools::RestartStep::Kind;
    if (step.kind == Kind::kRejoins || step.kind == Kind::kWaits) return;
    gate_.guard(member_.options().closed ? ByteView(seal_.key()) : ByteView());
  };
}

tools::LoggedGroup::Options ChartService::log_options() {
  tools::Domain domain;
  domain.name = kGroup;
  domain.encode = [this] { return table_.snapshot().set("gate", gate_.encode()).encode(); };
  domain.decode = [this](ByteView bytes) { return decode(bytes); };
  return {.logged = {std::move(domain)}, .entries = {kUpdateEntry}};
}

Result<void> ChartService::decode(ByteView bytes) {
  const Result<wire::Message> snapshot = wire::Message::decode(bytes);
  if (!snapshot) return std::unexpected(snapshot.error());
  operators::Gate gate;
  Result<void> decoded = gate.decode(snapshot->bytes("gate"));
  if (decoded) decoded = table_.restore(*snapshot);
  if (decoded) gate_ = std::move(gate);
  return decoded;
}

task::Task<Result<void>> ChartService::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  updates_.attach(*joined);
  member_.process().scheduler().spawn(monitor_.run());
  co_return Result<void>{};
}

wire::Message ChartService::apply(const wire::Message& update) {
  const auto chart_alarms = [&] {
    const ChartState* const state = table_.find(update.text("chart"));
    return state != nullptr ? state->alarms() : std::vector<news::PlantAlarm>();
  };
  std::vector<news::PlantAlarm> before = chart_alarms();
  wire::Message reply = table_.apply(update);
  if (!member_.oldest()) return reply;
  const std::vector<news::PlantAlarm> after = chart_alarms();
  for (std::size_t i = 0; i < before.size(); ++i) {
    if (!after.empty() && after[i].set) {
      if (after[i] != before[i]) member_.post(after[i]);
    } else if (std::exchange(before[i].set, false)) {
      member_.post(before[i]);
    }
  }
  if (update.text("command") != ChartProgress::kCommand) {
    member_.post(news::kCommandDone, news::command_done(kGroup, update, reply));
  }
  return reply;
}

wire::Message ChartService::list_charts(const std::string& detailed_chart) const {
  Charts all;
  for (const auto& [name, state] : table_.charts()) {
    all.charts.push_back(state.status);
    if (name != detailed_chart) all.charts.back().excursions.clear();
  }
  return wire::to_message(all);
}

std::vector<news::Standing> ChartService::active_alarms() const {
  std::vector<news::Standing> active;
  if (!member_.oldest()) return active;
  for (const auto& [name, state] : table_.charts()) {
    for (const news::PlantAlarm& alarm : state.alarms()) {
      if (alarm.set) active.push_back({news::PlantAlarm::kSubject, wire::to_message(alarm)});
    }
  }
  return active;
}

}  // namespace cohort::services::charts
