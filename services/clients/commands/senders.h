/// The functions that send each service's commands. Private to this folder.
#pragma once

#include "services/clients/commands/client.h"

namespace cohort::services::commands {

using Reply = task::Task<Result<client::Message>>;

// Requires: the request has all required arguments.
Reply send_book_command(client::Process& process, Request request);
Reply send_station_command(client::Process& process, Request request);
Reply send_alarm_command(client::Process& process, Request request);
Reply send_chart_command(client::Process& process, Request request);
Reply send_sensor_command(client::Process& process, Request request);
Reply send_reference_command(client::Process& process, Request request);

task::Task<Result<Preview>> preview_book_command(client::Process& process, Request request);
task::Task<Result<Preview>> preview_station_command(client::Process& process, Request request);
task::Task<Result<Preview>> preview_alarm_command(client::Process& process, Request request);
task::Task<Result<Preview>> preview_chart_command(client::Process& process, Request request);
task::Task<Result<Preview>> preview_sensor_command(client::Process& process, Request request);
task::Task<Result<Preview>> preview_reference_command(client::Process& process, Request request);

}  // namespace cohort::services::commands
