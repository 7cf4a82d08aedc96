/// Keeps a member's stations and stockers in sync with the plant model, so that `cohort plant
/// apply` does not require a restart (docs/rules/changes.md).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "services/clients/station_service/connections.h"
#include "services/running/member/service_member.h"
#include "services/running/station_service/order_table.h"
#include "services/running/station_service/persistent_links.h"
#include "services/running/station_service/shared_notes.h"

namespace cohort::services::station_service {

/// A member's link to one station. Both objects outlive the service.
struct StationLink {
  stations::Equipment* equipment = nullptr;
  stations::NoteSource* notes = nullptr;  ///< Source of the station's tool notes. May be null.
};
/// Callback that returns the link to a station. Repeated calls return the same link until it has to
/// be replaced.
using ConnectStation = std::function<Result<StationLink>(const StationConnection&)>;

class StationDirectory {
 public:
  static constexpr Duration kPollInterval = seconds(5);

  struct Options {
    ServiceMember& member;
    /// Callback that connects to a station. If it is not set, the stations are never updated.
    ConnectStation connect;
    /// Stations by name. Entries are never removed.
    std::map<std::string, stations::Equipment*>& stations;
    /// Stockers by name. Entries are never removed.
    std::map<std::string, stations::Equipment*>& stockers;
    const OrderTable& table;
    PersistentLinks& links;
    SharedNotes& notes;
  };
  /// Requires: everything that the options refer to outlives the directory.
  explicit StationDirectory(Options options);
  ~StationDirectory();
  StationDirectory(const StationDirectory&) = delete;
  StationDirectory& operator=(const StationDirectory&) = delete;

  /// Starts polling the scheduling service. Requires: the member has joined its group.
  void start();
  /// Queries the scheduling service for a station or stocker whose link is missing or may be
  /// outdated. Does nothing if `name` is empty. Errors: any error from `connect`.
  task::Task<Result<void>> resolve(std::string name);
  /// Returns true if the replicated table accepts updates for the station. The result does not
  /// depend on this member's cached connection settings, because members refresh them at different
  /// times.
  bool accepts(const std::string& station) const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace cohort::services::station_service
