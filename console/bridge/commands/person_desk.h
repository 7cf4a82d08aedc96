/// The user of this console: the person whose session `cohort login` or the window began at this
/// host. Runs on the host's loop only.
#pragma once

#include <functional>
#include <string>

#include "console/models/state/plant_event.h"
#include "platform/client/adapters/host.h"
#include "services/clients/operators/api.h"

namespace cohort::console {

class PersonDesk {
 public:
  using Tell = std::function<void(decltype(PlantEvent::body))>;

  /// Requires: outlived by the host.
  PersonDesk(client::Host& host, Tell tell) : host_(host), tell_(std::move(tell)) {}

  /// Reports the logged-in user, again and again: a session can end, and roles can change.
  task::Task<void> run();

  void logIn(const std::string& user, const std::string& password);
  void logOut();
  /// Until the next log-in the console's commands have no user; the host's session goes on.
  void lock() { locked_ = true; }
  /// Whose commands they are now.
  services::operators::Person person() const;

 private:
  task::Task<void> look();
  task::Task<void> begin(std::string user, std::string password);
  task::Task<void> end();
  std::filesystem::path file() const;

  client::Host& host_;
  Tell tell_;
  bool locked_ = false;
};

}  // namespace cohort::console
