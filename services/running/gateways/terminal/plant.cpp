#include "services/running/gateways/terminal/plant.h"

#include "services/clients/commands/plant_origin.h"

namespace cohort::services::terminal {

Plant::Plant(client::Process& process, PlantOptions options)
    : process_(process), options_(std::move(options)), cipher_(options_.secret) {}

task::Task<bool> Plant::has_executed(std::int64_t request_id) {
  const scheduling::RequestStatus::Question question{request_id};
  const auto status = co_await ask<scheduling::RequestStatus>(question);
  co_return status && status->is_recorded;
}

task::Task<Result<void>> Plant::run_in_background(std::function<void()> work) {
  if (background_jobs_ == kMaxBackgroundJobs) {
    co_return make_error(Errc::kLimit, "the gateway is busy; try again in a moment");
  }
  task::OneShot<bool> finished(process_.scheduler());
  ++background_jobs_;
  options_.run_in_background(std::move(work), [finished]() mutable { finished.set(true); });
  co_await finished.wait();
  --background_jobs_;
  co_return Result<void>();
}

task::Task<void> Plant::update_calendar() {
  constexpr Duration kUpdateInterval = seconds(5);
  if (process_.scheduler().now() < next_calendar_update_) co_return;
  const auto origin =
      co_await in_time(commands::ask_origin(process_, options_.wall_now()), seconds(1));
  if (!origin) co_return;
  options_.calendar.set_origin(*origin);
  next_calendar_update_ = process_.scheduler().now() + kUpdateInterval;
}

std::string Plant::short_time(std::int64_t plant_ms) const {
  std::string full = calendar().format_plant(plant_ms);
  const std::string now = calendar().format(options_.wall_now());
  // The format is "2027-01-05 14:30 UTC". Without a zone in the plant file, local time may differ.
  constexpr std::size_t kDateLength = 11;
  if (!full.starts_with(now.substr(0, kDateLength))) return full;
  return full.substr(kDateLength, full.ends_with("UTC") ? std::string::npos : 5);
}

task::Task<Result<std::shared_ptr<const scheduling::ModelVersions>>> Plant::model() {
  const std::shared_ptr<const scheduling::ModelVersions> known = model_;
  auto current = co_await in_time(scheduling::ask_model(process_, known ? known->digest : 0));
  if (!current) co_return std::unexpected(current.error());
  if (current->is_unchanged) co_return known;
  model_ = std::make_shared<const scheduling::ModelVersions>(std::move(*current));
  co_return model_;
}

}  // namespace cohort::services::terminal
