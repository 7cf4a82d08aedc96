/// Estimates from a plant file how fast its history grows and how many days fit
/// (docs/guide/retention.md#sizing).
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/wire/message.h"
#include "sensors/modbus/device.h"
#include "services/programs/cli/printer.h"
#include "stations/config/fab_file.h"

namespace cohort::cli {

struct ClassEstimate {
  std::string name;  ///< "readings", "results" or "record".
  config::RetentionRule rule;
  double bytes_per_day = 0;
};

struct RetentionEstimate {
  std::vector<ClassEstimate> classes;  ///< Only the classes whose service is configured.
  std::string assumptions;
};

/// `profile_sensors` is the number of sensors at the stations that have a tool profile.
RetentionEstimate estimate_retention(const stations::FabFile& fab,
                                     const std::vector<sensors::modbus::Device>& devices,
                                     std::size_t profile_sensors = 0);

/// Adds a warning, with the fields "retention" and "message", for each minimum that does not fit.
void add_retention_warnings(const RetentionEstimate& estimate, wire::Message::List& warnings);
wire::Message::List retention_json(const RetentionEstimate& estimate);
void print_retention(const RetentionEstimate& estimate, Printer& printer);

/// Inserts [retention] tables that suit the plant's size after the [plant] table of a new file.
/// Errors: those of stations::parse_fab_file().
Result<std::string> with_retention_tables(std::string text, const std::filesystem::path& path);

}  // namespace cohort::cli
