#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/catalog/causes.h"
#include "services/charts/api.h"
#include "services/gate/service_call.h"

namespace cohort::services::charts {

std::string format_state(const ChartStatus& status) {
  if (!status.problem.empty()) return "stalled";
  if (status.checked_runs == 0) return "no runs checked";
  return status.is_out_of_control ? "out of control" : "in control";
}

task::Task<Result<wire::Message>> save(client::Process& process, SaveChart command,
                                       operators::Person person) {
  const FeatureSet features = co_await tools::plant_features(process);
  if (!features.has(feature::kCharts)) {
    co_return make_error(Errc::kRefused, "charts cannot be saved until all hosts are upgraded");
  }
  co_return co_await operators::command_service(process, kGroup, kUpdateEntry, to_update(command),
                                                std::move(person), tools::UpdateMode::kDurable);
}

task::Task<Result<wire::Message>> remove(client::Process& process, std::string name,
                                         operators::Person person) {
  return operators::command_service(process, kGroup, kUpdateEntry,
                                    to_update(RemoveChart{std::move(name)}), std::move(person),
                                    tools::UpdateMode::kDurable);
}

task::Task<Result<Charts>> list(client::Process& process) {
  return operators::ask_service(process, kGroup, kReadEntry, ChartsQuery{});
}

task::Task<Result<ChartStatus>> find(client::Process& process, std::string name) {
  const Result<Charts> all = co_await list(process);
  if (!all) co_return std::unexpected(all.error());
  for (const ChartStatus& status : all->charts) {
    if (status.chart.name == name) co_return status;
  }
  co_return make_error(Errc::kRefused, "there is no chart '" + name + "'; see cohort charts list",
                       catalog::cause::kChartUnknown);
}

}  // namespace cohort::services::charts
