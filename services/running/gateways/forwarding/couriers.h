/// Sends readings from this site's store to the sinks.
#pragma once

#include <functional>
#include <optional>

#include "sensors/forward/sink.h"

namespace cohort::services::gateways {

class Couriers {
 public:
  using Report = std::function<void(const sensors::SinkReport&)>;
  virtual ~Couriers() = default;

  /// `sink`: index in the plant file. `from`: everything taken before that reading has arrived;
  /// empty: all is to be sent. `report` is called from the loop until stop().
  virtual void start(std::size_t sink, std::optional<sensors::ReadingKey> from, Report report) = 0;
  /// Passes the stations whose links are up to every running sink.
  virtual void set_connected_stations(const std::set<std::string>& stations) = 0;
  /// All of them. Blocks: for some hundredths of a second.
  virtual void stop() = 0;
};

}  // namespace cohort::services::gateways
