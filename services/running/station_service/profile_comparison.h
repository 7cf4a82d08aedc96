/// Compares the members' local tool profiles after each view change, and raises the alarm
/// `station.NAME.profile` while they differ. A mismatch does not prevent a member from joining,
/// because profile changes are rolled out one host at a time.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "services/running/member/service_member.h"

namespace cohort::services::station_service {

/// This member's copy of a tool profile. Both fields are empty if the station has no profile.
struct ProfileText {
  std::string file;  ///< File name without the directory.
  std::string text;
};

class ProfileComparison {
 public:
  struct Options {
    std::string host;                             ///< This member's host name, for display.
    std::map<std::string, ProfileText> profiles;  ///< Keyed by station name.
  };
  /// Requires: the member outlives the object.
  ProfileComparison(ServiceMember& member, const Options& options);
  ~ProfileComparison();
  ProfileComparison(const ProfileComparison&) = delete;
  ProfileComparison& operator=(const ProfileComparison&) = delete;

  /// Starts comparing. Sends no messages unless a member has a profile. Requires: this member has
  /// joined.
  void start();
  /// Answers the query "profiles" with {host, profiles: list of {station, file, digest}}.
  client::Message answer() const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::services::station_service
