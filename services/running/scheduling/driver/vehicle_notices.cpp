#include "services/running/scheduling/driver/vehicle_notices.h"

#include <optional>
#include <set>
#include <vector>

#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "services/running/scheduling/driver/requests.h"

namespace cohort::services::scheduling {

namespace {

constexpr Duration kLookPeriod = millis(50);
constexpr Duration kNoticeRetryPause = millis(500);  ///< while transport does not answer

/// Those that no order waits for.
std::vector<std::string> vehicles_out(const dispatch::Book& book) {
  std::vector<std::string> out;
  for (const dispatch::BookStation& station : book.stations) {
    if (station.level < dispatch::VehicleLevel::kRespected) out.push_back(station.name);
  }
  return out;
}

/// The first withdrawn move that has not been sent.
const dispatch::Order* withdrawn_move(const dispatch::Book& book,
                                      const std::set<std::uint64_t>& told) {
  for (const auto& [number, order] : book.orders) {
    if (!order.move.withdrawal.empty() && !told.contains(number)) return &order;
  }
  return nullptr;
}

}  // namespace

struct VehicleNotices::Shared {
  bool stopped = false;
  bool is_current = false;                      ///< True if nothing is left to send.
  std::set<std::uint64_t> withdrawn;            ///< sent
  std::optional<std::vector<std::string>> out;  ///< as last sent
};

VehicleNotices::VehicleNotices(ServiceMember& member, SchedulingState& state,
                               std::function<bool()> drives)
    : member_(member),
      state_(state),
      drives_(std::move(drives)),
      shared_(std::make_shared<Shared>()) {}

VehicleNotices::~VehicleNotices() {
  shared_->stopped = true;
}

void VehicleNotices::start() {
  member_.process().scheduler().spawn(run(shared_));
}

void VehicleNotices::on_command(const dispatch::Command& command) {
  using namespace dispatch;
  // Only these commands withdraw a transfer or change a vehicle's level.
  if (std::holds_alternative<WithdrawMove>(command) ||
      std::holds_alternative<SetStation>(command) ||
      std::holds_alternative<SetVehicleLevel>(command) ||
      std::holds_alternative<ChangeModel>(command)) {
    shared_->is_current = false;
  }
}

client::Message VehicleNotices::withdrawal_of(const dispatch::Order& order) const {
  return to_message(station_service::WithdrawOrder{
      request_of(state_.book().book(), order, state_.key_of(order.id))});
}

task::Task<void> VehicleNotices::run(std::shared_ptr<Shared> shared) {
  while (!shared->stopped && !member_.process().closed()) {
    const dispatch::Book& book = state_.book().book();
    if (!drives_()) {
      shared->withdrawn.clear();
      shared->out.reset();
      shared->is_current = false;
    } else if (shared->is_current || book.model.has_manual_transport) {
      std::erase_if(shared->withdrawn, [&](std::uint64_t id) { return !book.orders.contains(id); });
    } else if (const dispatch::Order* const order = withdrawn_move(book, shared->withdrawn)) {
      const std::uint64_t number = order->id;
      client::Message change = withdrawal_of(*order);
      const bool told = co_await tell(std::move(change));
      if (shared->stopped) co_return;
      if (told) shared->withdrawn.insert(number);
    } else if (std::vector<std::string> out = vehicles_out(book); shared->out != out) {
      const station_service::SetVehiclesOut update{out};
      client::Message change = to_message(update);
      const bool told = co_await tell(std::move(change));
      if (shared->stopped) co_return;
      if (told) shared->out = std::move(out);
    } else {
      shared->is_current = true;
    }
    co_await member_.process().scheduler().sleep_for(state_.book().book().model.has_manual_transport
                                                         ? state_.poll_interval(kLookPeriod)
                                                         : kLookPeriod);
  }
}

task::Task<bool> VehicleNotices::tell(client::Message change) {
  const Result<void> told =
      co_await station_service::change(member_.process(), transport::kGroup, std::move(change));
  if (!told) co_await member_.process().scheduler().sleep_for(kNoticeRetryPause);
  co_return told.has_value();
}

}  // namespace cohort::services::scheduling
