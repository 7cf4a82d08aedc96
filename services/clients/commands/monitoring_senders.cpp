// Commands for the alarms, charts and sensors services.
#include <fmt/format.h>

#include <algorithm>

#include "sensors/api.h"
#include "sensors/charts/reader.h"
#include "sensors/runs/reference_set.h"
#include "services/catalog/causes.h"
#include "services/clients/alarms/api.h"
#include "services/clients/charts/api.h"
#include "services/clients/commands/senders.h"
#include "services/clients/operators/service_call.h"

namespace cohort::services::commands {
namespace {

namespace spc = sensors::spc;
using catalog::integer_of;
using catalog::number_of;
using catalog::text_of;

constexpr std::int64_t kDefaultShelveMinutes = 60;

std::int64_t shelve_minutes(const Request& request) {
  return integer_of(request.arguments, "minutes").value_or(kDefaultShelveMinutes);
}

std::string describe_alarm_change(const Request& request, const alarms::AlarmRow& alarm) {
  const std::string name = "alarm " + alarm.alarm;
  if (request.command->message == "unshelve") return name + " would be unshelved";
  if (request.command->message == "shelve") {
    return fmt::format("{} would be shelved for {} min, even if it occurs again", name,
                       shelve_minutes(request));
  }
  return name + (alarm.active ? " would be acknowledged and stay listed until it clears"
                              : " has cleared and would be removed from the list");
}

/// Returns the enumerator with this name, or the first one if the name is empty.
template <typename Enum>
Enum parse_choice(std::span<const std::string_view> names, const std::string& name) {
  const auto found = std::ranges::find(names, name);
  return static_cast<Enum>(found == names.end() ? 0 : found - names.begin());
}

/// Computes a chart's baseline from the stored runs.
task::Task<Result<charts::SaveChart>> prepare_chart(client::Process& process, Request request) {
  const catalog::Arguments& arguments = request.arguments;
  spc::ChartSpec spec;
  spec.source.sensor = text_of(arguments, "sensor");
  spec.source.recipe = text_of(arguments, "recipe");
  spec.source.step = text_of(arguments, "recipe_step");
  spec.type = parse_choice<spc::ChartType>(spc::kChartTypeNames, text_of(arguments, "type"));
  spec.statistic =
      parse_choice<spc::Statistic>(spc::kStatisticNames, text_of(arguments, "statistic"));
  spec.spec_limits.lower = number_of(arguments, "lsl");
  spec.spec_limits.upper = number_of(arguments, "usl");
  if (auto valid = spc::validate(spec); !valid) co_return std::unexpected(valid.error());
  spc::BaselineChoice baseline;
  baseline.first_run = text_of(arguments, "baseline_start");
  if (const auto runs = integer_of(arguments, "baseline_runs")) {
    baseline.run_count = static_cast<std::size_t>(*runs);
  }
  const Result<void> supported = co_await sensors::check_runs_supported(process);
  if (!supported) co_return std::unexpected(supported.error());
  const sensors::Client history(&process);
  const spc::RunRange all_runs;
  auto series = co_await spc::read_series(history, spec.source, all_runs);
  if (!series) co_return std::unexpected(series.error());
  const Result<spc::Chart> chart = spc::build_chart(spec, std::move(*series), baseline);
  if (!chart) co_return std::unexpected(chart.error());
  if (!chart->baseline) {
    co_return make_error(Errc::kRefused, "cannot save the chart: " + chart->baseline.error().text,
                         catalog::cause::kBaselineInvalid);
  }
  co_return charts::SaveChart{{text_of(arguments, "chart"), chart->spec, *chart->baseline,
                               arguments.contains("hold"), request.now},
                              arguments.contains("replace")};
}

bool is_reference_command(const catalog::Command& command) {
  return command.message == sensors::kSaveReference || command.message == sensors::kRemoveReference;
}

sensors::Client sensor_client(client::Process& process, const operators::Person& person) {
  sensors::ClientOptions options;
  options.send_change = [&process, person](std::uint8_t entry, wire::Message change) {
    return operators::command_service(process, sensors::protocol::kGroup, entry, std::move(change),
                                      person, tools::UpdateMode::kDurable);
  };
  return sensors::Client(&process, std::move(options));
}

task::Task<Result<sensors::ChangeRequest>> prepare_sensor_change(client::Process& process,
                                                                 Request request) {
  const catalog::Arguments& arguments = request.arguments;
  sensors::ChangeRequest change{std::string(request.command->message), request.now, request.who};
  change.sensor = text_of(arguments, "sensor");
  change.reason = text_of(arguments, "reason");
  if (change.change == "annotate") {
    change.text = text_of(arguments, "text");
    change.station = text_of(arguments, "station");
    if (!change.station.empty() && !change.sensor.empty()) {
      co_return make_error(Errc::kInvalidArgument,
                           "annotate either a sensor or a station, not both");
    }
    change.from = WallTime{integer_of(arguments, "from_ns").value_or(request.now.ns)};
    change.to = WallTime{integer_of(arguments, "to_ns").value_or(change.from->ns)};
    co_return change;
  }
  change.low = number_of(arguments, "low");
  change.high = number_of(arguments, "high");
  change.hysteresis = number_of(arguments, "hysteresis").value_or(change.hysteresis);
  change.priority = integer_of(arguments, "priority").value_or(change.priority);
  // Limits may outlive the store's record of the sensor, so the change describes the sensor.
  const sensors::Client history(&process);
  const auto known = co_await history.sensors();
  if (!known) co_return std::unexpected(known.error());
  for (const sensors::ListedSensor& sensor : *known) {
    if (sensor.info.name != change.sensor) continue;
    change.described = sensor.info;
    co_return change;
  }
  co_return make_error(
      Errc::kRefused,
      fmt::format("unknown sensor '{}'; run cohort history to list the sensors", change.sensor),
      catalog::cause::kSensorUnknown);
}

}  // namespace

Reply send_alarm_command(client::Process& process, Request request) {
  alarms::AlarmChange change{std::string(request.command->message),
                             text_of(request.arguments, "alarm"), request.who,
                             text_of(request.arguments, "reason")};
  change.at = request.now;
  if (change.change == "shelve") {
    change.until = {change.at.ns + Duration(std::chrono::minutes(shelve_minutes(request))).count()};
  }
  co_return co_await alarms::command(process, std::move(change), request.person);
}

task::Task<Result<Preview>> preview_alarm_command(client::Process& process, Request request) {
  const auto table = co_await alarms::ask(process);
  if (!table) co_return std::unexpected(table.error());
  const auto alarm = std::ranges::find(table->alarms, text_of(request.arguments, "alarm"),
                                       &alarms::AlarmRow::alarm);
  if (alarm == table->alarms.end()) {
    co_return make_error(Errc::kRefused, "the command would be refused: alarm not found",
                         catalog::cause::kAlarmUnknown);
  }
  co_return Preview{describe_alarm_change(request, *alarm), alarms::sight_of(*alarm)};
}

Reply send_chart_command(client::Process& process, Request request) {
  if (request.command->message == charts::RemoveChart::kCommand) {
    co_return co_await charts::remove(process, text_of(request.arguments, "chart"), request.person);
  }
  const auto command = co_await prepare_chart(process, request);
  if (!command) co_return std::unexpected(command.error());
  co_return co_await charts::save(process, *command, request.person);
}

task::Task<Result<Preview>> preview_chart_command(client::Process& process, Request request) {
  const std::string name = text_of(request.arguments, "chart");
  if (request.command->message == charts::RemoveChart::kCommand) {
    const auto status = co_await charts::find(process, name);
    if (!status) co_return std::unexpected(status.error());
    co_return Preview{
        fmt::format("chart {} of {} would be removed", name, spc::describe(status->chart.spec))};
  }
  const auto command = co_await prepare_chart(process, request);
  if (!command) co_return std::unexpected(command.error());
  co_return Preview{
      fmt::format("chart {} would monitor {}", name, spc::describe(command->chart.spec))};
}

Reply send_sensor_command(client::Process& process, Request request) {
  if (is_reference_command(*request.command)) {
    co_return co_await send_reference_command(process, std::move(request));
  }
  const auto change = co_await prepare_sensor_change(process, request);
  if (!change) co_return std::unexpected(change.error());
  const sensors::Client history = sensor_client(process, request.person);
  co_return co_await history.change(*change);
}

task::Task<Result<Preview>> preview_sensor_command(client::Process& process, Request request) {
  if (is_reference_command(*request.command)) {
    co_return co_await preview_reference_command(process, std::move(request));
  }
  const auto change = co_await prepare_sensor_change(process, request);
  if (!change) co_return std::unexpected(change.error());
  if (change->change == "annotate") co_return Preview{};
  const sensors::Client history(&process);
  const sensors::LimitsQuery query;
  const auto all = co_await history.ask(query);
  if (!all) co_return std::unexpected(all.error());
  const auto format = [](const std::optional<double>& limit) {
    return limit ? fmt::format("{}", *limit) : "none";
  };
  std::optional<double> low;
  std::optional<double> high;
  for (const auto& row : all->limits) {
    if (row.sensor == change->sensor)
      std::tie(low, high) = std::tie(row.limits.low, row.limits.high);
  }
  co_return Preview{fmt::format("low limit changes from {} to {}; high limit from {} to {}",
                                format(low), format(change->low), format(high),
                                format(change->high))};
}

}  // namespace cohort::services::commands
