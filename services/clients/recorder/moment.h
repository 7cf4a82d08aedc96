/// The plant at one moment, folded from the entries of the record up to it. Pure: the same entries
/// always make the same moment.
///
/// Lots, stations and alarms are rows as scheduling and the alarm service answer them; entries
/// carry whole rows, never differences, so what came before a hole cannot spoil what comes after
/// it.
///
/// Part of api.h. Requires the library record.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/wire/message.h"

namespace cohort::services::recorder {

struct Entry;

struct ServiceMoment {
  GroupId group;
  std::uint64_t view = 0;
  std::vector<ProcessId> members;  ///< oldest first
  bool operator==(const ServiceMoment&) const = default;
};

/// Parts of the plant that have not been posted as a whole since the record began, or had a hole.
struct Unknown {
  bool services = true;
  bool lots = true;  ///< and stations
  bool alarms = true;
  bool any() const { return services || lots || alarms; }
  bool operator==(const Unknown&) const = default;
};

class Moment {
 public:
  using Rows = std::map<std::string, wire::Message>;

  /// Requires: entries come in the order of their numbers.
  void apply(const Entry& entry);
  /// A clock that was ahead has been set back: times go on from this one.
  void go_back(WallTime at) { at_ = at; }
  /// There are no events until then; shelved alarms come back.
  void let_time_pass(WallTime until);
  /// Removes all lots and stations, and marks them as unknown.
  void omit_lots();

  std::uint64_t number() const { return number_; }  ///< of the last entry; 0: none
  WallTime at() const { return at_; }
  std::int64_t plant_ms() const { return plant_ms_; }
  std::uint64_t site_view() const { return site_view_; }
  const std::vector<SiteLife>& sites() const { return sites_; }
  const std::map<std::string, ServiceMoment>& services() const { return services_; }
  const Rows& lots() const { return lots_; }  ///< with the last limits::kPastLots that are over
  const Rows& stations() const { return stations_; }
  const Rows& alarms() const { return alarms_; }
  const Unknown& unknown() const { return unknown_; }
  /// Returns the body of the latest handover note, or an empty message.
  const wire::Message& last_note() const { return last_note_; }

  /// Everything, as the record's files and answers carry it (services/running/recorder/format.md).
  wire::Message to_message() const;
  /// Errors: kMalformed.
  static Result<Moment> from_message(const wire::Message& message);
  bool operator==(const Moment&) const = default;

 private:
  void take_sites(const wire::Message& body);
  void take_service(const wire::Message& body);
  void take_end(const wire::Message& body);
  void take_lots(const wire::Message::List& rows);
  void take_alarms(const wire::Message& body);

  std::uint64_t number_ = 0;
  WallTime at_;
  std::int64_t plant_ms_ = 0;
  std::uint64_t site_view_ = 0;
  std::vector<SiteLife> sites_;
  std::map<std::string, ServiceMoment> services_;
  Rows lots_;
  std::deque<std::string> past_;  ///< lots that are over, in the order of their ends
  Rows stations_;
  Rows alarms_;
  Unknown unknown_;
  wire::Message last_note_;
};

/// Whether a lot in this state ("finished", "cancelled", ...) has left the plant.
bool is_past(const std::string& lot_state);

}  // namespace cohort::services::recorder
