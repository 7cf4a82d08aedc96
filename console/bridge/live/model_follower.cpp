#include "console/bridge/live/model_follower.h"

#include <utility>

#include "console/bridge/convert/fab_conversion.h"
#include "console/bridge/convert/plant_reading.h"

namespace cohort::console {

namespace {

/// A model that the plant has confirmed survives this many failures, such as during a failover.
constexpr int kToleratedFailures = 2;
constexpr Duration kRetryInterval = seconds(10);
/// Keeps a poll that comes slightly early from being skipped.
constexpr Duration kPollTolerance = millis(500);

}  // namespace

std::optional<FabInfo> ModelFollower::update(
    const Result<services::scheduling::ModelVersions>& reply, bool hasLots, MonotonicTime sent) {
  if (reply) {
    due_ = sent + (reply->poll_interval - kPollTolerance);
    digest_ = reply->digest;
    failures_ = 0;
    showsError_ = false;
    if (reply->is_unchanged) return std::nullopt;
    return fabInfoFrom(*reply);
  }
  if (!hasLots) return std::nullopt;
  if (++failures_ > kToleratedFailures) {
    due_ = sent + kRetryInterval;
  } else if (digest_ != 0) {
    return std::nullopt;
  }
  digest_ = 0;
  if (std::exchange(showsError_, true)) return std::nullopt;
  FabInfo unknown;
  unknown.error = textFrom(reply.error().text);
  return unknown;
}

}  // namespace cohort::console
