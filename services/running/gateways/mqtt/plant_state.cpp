#include "services/running/gateways/mqtt/plant_state.h"

#include "platform/task/timeout.h"
#include "services/clients/alarms/api.h"
#include "services/running/gateways/mqtt/protocol.h"

namespace cohort::services::gateways {
namespace {

using wire::Message;

constexpr Duration kPatience = seconds(5);

template <typename Answer>
task::Task<Result<Answer>> in_time(client::Process& process, task::Task<Result<Answer>> work) {
  auto answer = co_await task::within(process.scheduler(), std::move(work), kPatience);
  if (answer) co_return std::move(*answer);
  co_return make_error(Errc::kTimedOut, "the plant did not respond in time");
}

}  // namespace

std::string topic_word(std::string text) {
  for (char& c : text) {
    const bool has_a_meaning =
        c == '/' || c == '+' || c == '#' || static_cast<unsigned char>(c) < ' ';
    if (has_a_meaning) c = '_';
  }
  return text;
}

std::string topic_of_lot(std::string_view name) {
  std::string word;
  for (const char c : name) word += c == '/' ? std::string("%2F") : std::string(1, c);
  return topic_word(std::move(word));
}

task::Task<Result<PlantState::Rows>> PlantState::rows(bool wants_all) {
  if (wants_all) follower_.reset();
  const auto changes = co_await follower_.update(process_);
  if (!changes) co_return std::unexpected(changes.error());
  Rows rows;
  rows.is_complete = changes->is_snapshot;
  for (const std::string& lot : changes->removed_lots) {
    rows.lots[prefix_ + topics::kLots + topic_of_lot(lot)] = "";
  }
  for (const scheduling::LotRow& lot : changes->lots) {
    rows.lots[prefix_ + topics::kLots + topic_of_lot(lot.lot)] =
        lot.finished_ms ? "" : wire::to_message(lot).to_json();
  }
  const std::vector<scheduling::StationRow>& all = follower_.stations();
  for (const std::size_t index : changes->stations) {
    // The topic of a transfer controller shows its last vehicle.
    if (index + 1 < all.size() && all[index + 1].station == all[index].station) continue;
    rows.stations[prefix_ + topics::kStations + topic_word(all[index].station)] =
        wire::to_message(all[index]).to_json();
  }
  co_return rows;
}

task::Task<Result<Retained::Topics>> PlantState::alarms() {
  const auto answer = co_await in_time(process_, alarms::ask(process_));
  if (!answer) co_return std::unexpected(answer.error());
  Retained::Topics topics;
  for (const alarms::AlarmRow& alarm : answer->alarms) {
    const bool is_of_lot = alarm.alarm.starts_with("lot.");
    const std::string word = is_of_lot ? topic_of_lot(alarm.alarm) : topic_word(alarm.alarm);
    topics[prefix_ + topics::kAlarms + word] = wire::to_message(alarm).to_json();
  }
  co_return topics;
}

}  // namespace cohort::services::gateways
