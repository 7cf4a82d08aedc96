/// One connection of the HTTP server. Private to this folder.
#pragma once

#include <memory>

#include "services/running/gateways/adapters/http_server.h"
#include "services/running/gateways/adapters/http_stream.h"

namespace cohort::services::gateways {

struct HttpSessionOptions {
  HttpServer::Handler handler;
  std::shared_ptr<void> place;  ///< Held until the connection ends.
  std::string peer;
  std::uint64_t max_body_bytes = 0;
};

/// Answers the requests of a client until either side ends.
void start_http_session(std::unique_ptr<HttpStream> stream, HttpSessionOptions options);

}  // namespace cohort::services::gateways
