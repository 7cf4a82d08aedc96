/// The allow-list of messages that a workstation may send to services (docs/security.md).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "platform/base/result.h"
#include "platform/wire/client_protocol.h"

namespace cohort::services::workstation {

/// The rights of one session. Does no I/O.
class Rights {
 public:
  struct Grant {
    std::uint64_t call = 0;  ///< Call number, or zero if the message expects no reply.
    bool is_update = false;  ///< True for a login, command or subscription.
  };

  explicit Rights(std::string workstation) : workstation_(std::move(workstation)) {}

  /// Records a view that the daemon sent to this session. Destinations are identified only by these
  /// views, never by anything that the client claims.
  void record_view(const wire::GroupView& view) { views_[view.name] = view; }
  bool is_known(GroupId group) const;

  /// Checks a complete multicast, and marks logins and commands with the workstation's name.
  /// Errors: kRefused; kUnknownGroup if no recorded view contains the destination; kMalformed.
  Result<Grant> authorize(wire::Multicast& multicast);

 private:
  std::string workstation_;
  std::map<std::string, wire::GroupView> views_;
  std::set<std::int64_t> subscriptions_;
};

}  // namespace cohort::services::workstation
