/// The scheduling service's figures per tool family, and the place of each queued lot
/// (docs/guide/figures.md). Members of releases 0.1 to 0.3 refuse this query.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/clients/scheduling/api.h"

namespace cohort::services::scheduling {

struct FamilyRow {
  std::string family;
  std::string kind;
  std::string area;           ///< Empty for vehicles, which serve all areas.
  std::int64_t tools = 0;     ///< Each vehicle of a transfer controller counts as one.
  std::int64_t tools_up = 0;  ///< Tools that are productive or on standby.
  /// Lots whose current or next step is at this family, including held lots and lots in transit.
  std::int64_t wip = 0;
  std::int64_t queued = 0;      ///< Lots that wait only for a tool, or for a vehicle.
  std::int64_t in_process = 0;  ///< Lots in the family's outstanding jobs.
  std::int64_t held = 0;
  /// Completed steps, in lots. Unset for vehicles and stockers, and below level 5.
  std::optional<std::int64_t> moves;
  double utilization = 0;                       ///< Mean of the tools' StationReport::utilisation.
  std::optional<std::int64_t> longest_wait_ms;  ///< Unset if no lot is queued.
  std::string longest_wait_lot;

  static void fields(auto& io, auto& x) {
    io("family", x.family), io("kind", x.kind), io("area", x.area), io("tools", x.tools);
    io("tools_up", x.tools_up), io("wip", x.wip), io("queued", x.queued);
    io("in_process", x.in_process), io("held", x.held), io("moves", x.moves);
    io("utilization", x.utilization), io("longest_wait_ms", x.longest_wait_ms);
    io.unless_default("longest_wait_lot", x.longest_wait_lot);
  }
};

/// The queued lots of one family that have the same status.
struct QueueGroup {
  struct Lot {
    std::string lot;
    std::int64_t step = 0;
    std::int64_t position = 0;  ///< See QueueStatus::position.
    static void fields(auto& io, auto& x) {
      io("lot", x.lot), io("step", x.step), io("position", x.position);
    }
  };
  std::string status;  ///< See QueueStatus::status.
  std::vector<Lot> lots;

  static void fields(auto& io, auto& x) { io("status", x.status), io("lots", x.lots); }
};

/// The first lots of a tool's dispatch list.
struct QueueHead {
  static constexpr std::size_t kMaxLots = 4;

  std::string station;
  std::vector<std::string> lots;
  bool operator==(const QueueHead&) const = default;

  static void fields(auto& io, auto& x) {
    io("station", x.station), io.each("lots", "name", x.lots);
  }
};

struct Families {
  static constexpr const char* kQuestion = "families";
  struct Question {
    std::string area = {};  ///< Area filter. Empty matches all areas.
    bool with_queues = false;
    static void fields(auto& io, auto& x) {
      io.unless_default("area", x.area), io.unless_default("with_queues", x.with_queues);
    }
  };
  std::vector<FamilyRow> families;  ///< In plant file order.
  std::vector<QueueGroup> queues;   ///< Empty unless the query has `with_queues` set.
  std::vector<QueueHead> heads;     ///< Like `queues`. Tools without a queue are omitted.
  std::int64_t plant_time_ms = 0;

  static void fields(auto& io, auto& x) {
    io("families", x.families), io("queues", x.queues), io.unless_default("heads", x.heads);
    io("plant_time_ms", x.plant_time_ms);
  }
};

}  // namespace cohort::services::scheduling
