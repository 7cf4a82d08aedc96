/// The functions of history_client.h that change the sensor store, and therefore need a plant.
#include <CLI/CLI.hpp>
#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/history/history_client.h"

namespace cohort::cli {

using sensors::ChangeRequest;
using sensors::ListedSensor;
using wire::Message;

void add_who(CLI::App& command, std::string& who) {
  command
      .add_option("--by", who,
                  "name to record if you are not logged in (default: the current OS user)")
      ->type_name("NAME");
}

task::Task<Result<Message>> send_change(Context context, ChangeRequest change) {
  change.at = wall_now();
  if (change.who.empty()) change.who = user_name();
  return store_of(context).change(change);
}

task::Task<Exit> change_history(Context context, ChangeRequest change, std::string done) {
  const auto answer = co_await send_change(context, std::move(change));
  if (!answer) co_return failed_at(context, sensors::protocol::kGroup, answer.error(), true);
  context.line(context.json ? answer->to_json() : harmless(done));
  if (answer->flag("limits_over") && !context.json) {
    context.line("the sensor's limits no longer apply: set new ones with cohort history limits");
  }
  co_return Exit::kOk;
}

task::Task<Result<void>> check_level(Context context, std::string what) {
  const FeatureSet features = co_await tools::plant_features(context.process());
  if (features.has(feature::kWithdrawnReadings)) co_return Result<void>{};
  co_return make_error(Errc::kRefused, what +
                                           " only after all hosts are upgraded; run cohort sites "
                                           "to find the hosts with an older release");
}

Result<sensors::SensorInfo> find_sensor(const std::vector<ListedSensor>& known,
                                        const std::string& name) {
  const auto found =
      std::ranges::find(known, name, [](const ListedSensor& each) { return each.info.name; });
  if (found != known.end()) return found->info;
  return make_error(Errc::kRefused,
                    "unknown sensor '" + name + "'; run cohort history to list the sensors");
}

task::Task<Exit> complete_and_change(Context context, ChangeRequest change, Complete complete) {
  const auto known = co_await store_of(context).sensors();
  if (!known) co_return failed(context, known.error(), false);
  const auto done = complete(change, *known);
  if (!done) co_return failed(context, done.error(), false);
  co_return co_await change_history(context, std::move(change), *done);
}

}  // namespace cohort::cli
