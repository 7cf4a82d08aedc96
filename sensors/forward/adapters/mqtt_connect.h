/// Connects a libmosquitto client to a broker whose name may have several addresses.
#pragma once

#include <mosquitto.h>

#include <functional>
#include <string>

#include "platform/base/time.h"

namespace cohort::sensors {

/// Time after which the next address is tried if the current one does not respond.
inline constexpr Duration kMqttAddressTimeout = seconds(4);

/// Tries the host's addresses in order until one accepts the connection. Returns a libmosquitto
/// error code and sets errno, like mosquitto_connect(). Polls `is_cancelled` from another thread.
/// Requires: the process does not use SIGURG for anything else.
/// Blocks: for the name lookup, then for up to kMqttAddressTimeout per address or until cancelled.
int connect_to_broker(mosquitto* client, const std::string& host, int port, int keep_alive_s,
                      const std::function<bool()>& is_cancelled);

}  // namespace cohort::sensors
