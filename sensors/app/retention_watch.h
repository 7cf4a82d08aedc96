/// Checks whether this member's store keeps each class for its minimum period, and tracks the
/// alarms `site.N.retention-CLASS` (docs/guide/retention.md#the-alarm). Never blocks.
#pragma once

#include <future>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/wire/message.h"
#include "sensors/store/store.h"
#include "services/clients/news/api.h"

namespace cohort::sensors {

class RetentionWatch {
 public:
  static constexpr Duration kInterval = seconds(120);
  /// Time between checks after an import, or while a horizon is advancing.
  static constexpr Duration kShortInterval = seconds(5);

  /// Requires: `store` outlives the watch.
  RetentionWatch(Store& store, SiteId site) : store_(store), site_(site) {}

  /// Starts or finishes a check. Returns a body for protocol::kRetentionShort for each alarm that
  /// has changed. Call this at least once a second.
  std::vector<wire::Message> update(MonotonicTime now, WallTime wall_now);
  /// Brings the next check forward.
  void notify_import() { has_import_ = true; }
  /// Returns the active alarms. Before the first check, both alarms are undetermined.
  std::vector<services::news::Standing> standing() const;

 private:
  bool is_due(MonotonicTime now) const;
  wire::Message describe(DataClass which, const std::string& text) const;

  Store& store_;
  SiteId site_;
  std::future<Result<StoreDigest>> digest_;
  std::optional<MonotonicTime> checked_at_;
  PerClass<WallTime> horizons_;  ///< The horizons when the latest check began.
  bool has_import_ = false;
  bool has_result_ = false;
  PerClass<std::string> alarms_;  ///< Alarm texts; empty for an inactive alarm.
};

}  // namespace cohort::sensors
