/// One connection of the HTTP server. Private to this folder.
#pragma once

#include <memory>

#include "services/running/gateways/adapters/http_server.h"
#include "services/running/gateways/adapters/http_stream.h"

namespace cohort::services::gateways {

/// Answers the requests of a client until either side ends. `place` is held so long.
void start_http_session(std::unique_ptr<HttpStream> stream, HttpServer::Handler handler,
                        std::shared_ptr<void> place);

}  // namespace cohort::services::gateways
