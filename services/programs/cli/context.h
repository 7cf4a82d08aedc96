/// What a running command may use.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "platform/base/time.h"
#include "platform/config/plant_file.h"
#include "platform/task/task.h"
#include "sensors/store/store.h"
#include "services/catalog/lost_period.h"
#include "services/clients/operators/api.h"
#include "services/programs/cli/printer.h"

namespace cohort::client {
class Host;
}
namespace cohort::services::run_review {
struct Lineage;
}

namespace cohort::cli {

struct Context;

/// The connection to a running plant. Commands that also work on files reach the plant only through
/// this interface, so that they build without it (cmake/README.md).
class PlantConnection {
 public:
  virtual ~PlantConnection() = default;
  virtual client::Host& host() const = 0;
  virtual client::Process& process() const = 0;
  virtual const config::PlantFile& plant() const = 0;
  /// Sends a user's change to `entry` of the sensor store.
  virtual task::Task<Result<wire::Message>> change_sensors(const Context& context,
                                                           std::uint8_t entry,
                                                           wire::Message change) const = 0;
  virtual task::Task<services::run_review::Lineage> find_lineage(std::string lot) const = 0;
};

/// Copied into each command; what it points to outlives the command.
struct Context {
  const PlantConnection* connection = nullptr;  ///< Null if the command runs on files.
  Printer* printer = nullptr;
  bool json = false;
  bool dry_run = false;  ///< only say what the command would do
  std::string seen;      ///< what the person had before their eyes
  /// Answers questions about readings in place of the plant's own store; null: the store answers.
  std::shared_ptr<const sensors::StoreView> archive = nullptr;
  bool yes = false;              ///< True if the user has confirmed the command with --yes.
  bool adds_utc_fields = false;  ///< True if line() receives scheduling's replies as JSON.
  /// Receives the value for --expect. Null unless this is the dry run before a confirmation.
  std::string* previewed_state = nullptr;

  /// Returns false if the command runs on files. It must not call the next three methods then.
  bool has_plant() const { return connection != nullptr; }
  client::Host& host() const { return connection->host(); }
  client::Process& process() const { return connection->process(); }
  const config::PlantFile& plant() const { return connection->plant(); }
  /// The user who has logged in here, with what was seen.
  services::operators::Person person() const;
  /// For lists that grow while they are shown.
  void line(std::string_view text) const;
};

/// Errors: kInvalidArgument, if there is no such group; those of Process::look_up.
task::Task<Result<client::GroupView>> find_group(Context context, std::string name);

/// Prints the error and returns its exit code. With --json, also prints {ok, error, cause} to
/// standard error. `changes` is true if the command changes the plant.
Exit failed(const Context& context, const Error& error, bool changes);
/// The same for an answer of a service: where its group does not exist, says that it does not run.
Exit failed_at(const Context& context, std::string_view service, const Error& error, bool changes);

/// Prints a warning for each of these periods. Errors: kInvalidArgument with --strict.
Result<void> warn_about(const Context& context,
                        const std::vector<services::catalog::LostPeriod>& periods);

/// Prints what a command would do, and what to say with --seen so that it is done only while that
/// holds.
Exit foreseen(const Context& context, const std::string& consequence, const std::string& seen);

}  // namespace cohort::cli
