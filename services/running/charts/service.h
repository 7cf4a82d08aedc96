/// One member of the charts service. The table survives the failure of all members.
#pragma once

#include "platform/tools/replicated_data.h"
#include "services/clients/authorization/gate.h"
#include "services/running/charts/monitor.h"

namespace cohort::services::charts {

class ChartService {
 public:
  /// Requires: called before process.connect(); `process` outlives the service.
  ChartService(client::Process& process, MemberOptions options, sensors::Client history);

  /// Joins the group and starts checking runs. Errors: those of ServiceMember::join().
  task::Task<Result<void>> start();

 private:
  tools::LoggedGroup::Options log_options();
  Result<void> decode(ByteView bytes);
  wire::Message apply(const wire::Message& update);
  wire::Message list_charts(const std::string& detailed_chart) const;
  std::vector<news::Standing> active_alarms() const;

  operators::Seal seal_;
  operators::Gate gate_;
  ChartTable table_;
  tools::ReplicatedData updates_;
  tools::LoggedGroup log_;
  ServiceMember member_;
  ChartMonitor monitor_;
};

}  // namespace cohort::services::charts
