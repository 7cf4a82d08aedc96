/// Handles the scheduling service's requests for station job records and inventories
/// (kRecordsEntry).
#pragma once

#include <map>
#include <optional>
#include <string>

#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/running/station_service/order_table.h"

namespace cohort::services::station_service {

class RecordServer {
 public:
  using Stations = std::map<std::string, stations::Equipment*>;
  /// Requires: called before process.connect(); all arguments outlive the object.
  RecordServer(client::Process& process, const OrderTable& table, const Stations& tools,
               const Stations& stockers);

 private:
  task::Task<void> serve(client::Delivery request);
  task::Task<Result<client::Message>> read(std::string name);
  task::Task<Result<client::Message>> correct(client::Message request);

  client::Process& process_;
  const OrderTable& table_;
  const Stations& tools_;
  const Stations& stockers_;
};

}  // namespace cohort::services::station_service
