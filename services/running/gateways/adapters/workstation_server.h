/// The TLS port for workstations. Authenticates each connection, and relays it to a daemon session
/// of its own (services/running/gateways/workstation/relay.h).
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <string>

#include "platform/base/result.h"
#include "platform/net/runtime.h"
#include "platform/wire/plant_record.h"

namespace cohort::services::workstation {

class Server {
 public:
  struct Settings {
    std::string plant;
    SiteId site;
    wire::Endpoint endpoint;
    std::filesystem::path tls_directory;
    std::filesystem::path daemon_socket;
    /// Returns an error while the site cannot serve workstations. New sessions are then refused. If
    /// the error persists, open sessions are closed so that the clients move to another site.
    std::function<Result<void>()> check_ready;
    std::function<void(const std::string&)> log;
  };

  Server(net::Runtime& runtime, Settings settings);
  /// Closes all connections.
  ~Server();

  /// Loads the site's certificate and opens the port. Errors: kIo, kInvalidArgument.
  Result<void> listen();

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace cohort::services::workstation
