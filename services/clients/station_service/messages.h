/// The requests and replies of the station services. Part of api.h. Structs with `fields` are
/// converted by platform/wire/message_fields.h, the others by to_message().
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/wire/message_fields.h"
#include "services/clients/station_service/order.h"
#include "services/plant_book/types/lot_values.h"

namespace cohort::services::station_service {

/// Decodes a message. Missing fields keep their defaults. Only an OrderResult with malformed
/// values can fail to decode; it then has no outcome, which scheduling treats as unknown.
template <wire::Described T>
T parse_message(const wire::Message& message) {
  return wire::from_message<T>(message).value_or(T());
}

// ---- orders (kOrderEntry, kStartedEntry, kWaitsEntry)

/// The reply to an Order. The service appends the fields order, key, takeovers, coordinator and
/// coordinator_site.
struct OrderResult {
  /// A wafer that was baked outside the recipe's temperature tolerance.
  struct Suspect {
    std::string lot;
    std::int64_t slot = 0;
    double degrees = 0;
    bool operator==(const Suspect&) const = default;
    static void fields(auto& io, auto& x) {
      io("lot", x.lot), io("slot", x.slot), io("degrees", x.degrees);
    }
  };
  /// An entry of stations::JobStatus::stray_wafers.
  struct StrayWafer {
    std::string lot;
    std::int64_t digest = 0;
    bool operator==(const StrayWafer&) const = default;
    static void fields(auto& io, auto& x) { io("lot", x.lot), io("digest", x.digest); }
  };
  /// One of "completed", "refused" (not started), "aborted" (ended early) and "unknown".
  std::string outcome;
  std::string reason;             ///< Reason for the outcome; empty if the job completed.
  std::int64_t started_ms = 0;    ///< Track-in time on the station's clock.
  std::int64_t completed_ms = 0;  ///< Track-out time on the station's clock.
  std::int64_t duplicates_refused = 0;
  std::optional<double> measured;
  std::vector<dispatch::LotValues> values;
  stations::JobResults results;  ///< Replaces `values` if the order lists its quantities.
  std::int64_t measured_ns = 0;  ///< UTC time at which the result was created; set with values.
  std::vector<Suspect> suspects;
  /// True if the station has already run this step for one of the lots under a different job key.
  std::optional<bool> done_before;
  bool hold = false;  ///< True if the refusal needs an operator's attention.
  /// The vehicle's current area, if the transfer was rejected or withdrawn.
  std::optional<std::string> position;
  bool end_unseen = false;  ///< True if the job may have ended long before this reply.
  /// Observed job duration, used if the station reports no timestamps.
  std::optional<std::int64_t> observed_ns;
  bool start_unseen = false;  ///< True if `observed_ns` omits the time before a failover.
  std::vector<StrayWafer> stray_wafers = {};

  static void fields(auto& io, auto& x) {
    io("outcome", x.outcome);
    if (x.outcome == "completed") {
      io("started_ms", x.started_ms), io("completed_ms", x.completed_ms);
      io("duplicates_refused", x.duplicates_refused);
    } else {
      io("reason", x.reason);
    }
    io("measured", x.measured), io.unless_default("suspects", x.suspects);
    io.unless_default("values", x.values), io.unless_default("measured_ns", x.measured_ns);
    io.unless_default("results", x.results);
    io("done_before", x.done_before), io.unless_default("hold", x.hold);
    io("position", x.position), io.unless_default("end_unseen", x.end_unseen);
    io("observed_ns", x.observed_ns), io.unless_default("start_unseen", x.start_unseen);
    io.unless_default("stray_wafers", x.stray_wafers);
  }
};

/// A notification to the sender of an order that the job has started.
struct StartReport {
  std::uint64_t order = 0;
  std::string key;
  std::int64_t started_ms = 0;
  std::string remark;  ///< Optional note about the station.
  static void fields(auto& io, auto& x) {
    io("order", x.order), io("key", x.key), io("started_ms", x.started_ms);
    io.unless_default("remark", x.remark);
  }
};

/// A notification to an order's watchers that the job is blocked.
struct ObstacleReport {
  std::uint64_t order = 0;
  std::string key = {};
  /// Name of the tool that rejected a transfer's carriers. If set, it is used instead of `key`.
  std::string tool = {};
  std::string reason = {};  ///< Description of the obstacle, or empty if the obstacle has cleared.
  std::string cause = {};   ///< Stable identifier of the obstacle. Releases up to 0.3 send none.
  static void fields(auto& io, auto& x) {
    io("order", x.order), io.unless_default("key", x.key), io.unless_default("tool", x.tool);
    io.unless_default("reason", x.reason), io.unless_default("cause", x.cause);
  }
};

// ---- start permits (kPermitEntry)

struct PermitRequest {
  struct Row {
    std::uint64_t order = 0;
    std::string key;
    std::string stocker;
    static void fields(auto& io, auto& x) {
      io("order", x.order), io("key", x.key), io("stocker", x.stocker);
    }
  };
  /// Request type: "permit", "return" (return an unused permit), "status" (ask whether a permit
  /// was granted) or "check" (poll for closed orders).
  std::string request;
  std::uint64_t order = 0;
  std::string key = {};
  /// Timestamp that identifies the station's current set of job records.
  std::int64_t memory_since_ns = 0;
  std::vector<Row> orders = {};  ///< The orders to check.
  static void fields(auto& io, auto& x) {
    io("request", x.request);
    if (x.request == "check") return io("orders", x.orders);
    io("order", x.order), io("key", x.key);
    if (x.request == "permit") io("memory_since_ns", x.memory_since_ns);
  }
};

struct PermitReply {
  struct Row {
    std::string key;
    bool closed = false;
    bool bypass_stocker = false;
    std::uint8_t abort_requests = 0;  ///< Number of times that people have asked for an abort.
    bool operator==(const Row&) const = default;
    static void fields(auto& io, auto& x) {
      io("key", x.key), io.unless_default("closed", x.closed);
      io.unless_default("abort_requests", x.abort_requests);
      io.unless_default("bypass_stocker", x.bypass_stocker);
    }
  };
  std::optional<bool> granted = std::nullopt;
  bool closed = false;      ///< True if the order no longer exists.
  std::string reason = {};  ///< Reason for postponing the decision.
  /// Result of a "check" request: the orders whose state has changed.
  std::vector<Row> orders = {};
  static void fields(auto& io, auto& x) {
    io("granted", x.granted), io.unless_default("closed", x.closed);
    io.unless_default("reason", x.reason), io.unless_default("orders", x.orders);
  }
};

// ---- updates (kUpdateEntry)

/// A request to cancel a transfer. A transfer in progress ends as soon as its carriers are in a
/// safe location.
struct WithdrawOrder {
  Order order;
};
inline wire::Message to_message(const WithdrawOrder& update) {
  return to_message(update.order).set("change", "withdraw");
}

/// The complete list of out-of-service vehicles. Orders do not wait for these vehicles.
struct SetVehiclesOut {
  std::vector<std::string> vehicles;
};
inline wire::Message to_message(const SetVehiclesOut& update) {
  wire::Message message;
  message.set("change", "vehicles-out");
  wire::FieldWriter{message}.each("stations", "name", update.vehicles);
  return message;
}

struct ExpectedCarrier {
  std::string lot;
  stations::LotCarrier carrier;
  std::uint64_t move = 0;  ///< ID of the inbound transfer, or zero once the carrier has arrived.
  bool operator==(const ExpectedCarrier&) const = default;
};

wire::Message::List to_rows(const std::vector<ExpectedCarrier>& carriers);

/// The complete list of a tool's load port assignments. Inbound carriers are announced to the tool.
struct SetCarriers {
  std::string station;
  std::vector<ExpectedCarrier> carriers;
  GroupId watchers;  ///< Group that receives an ObstacleReport if the tool rejects a carrier.
};
inline wire::Message to_message(const SetCarriers& update) {
  wire::Message message;
  message.set("change", "carriers").set("station", update.station);
  message.set("carriers", to_rows(update.carriers)).set("watchers", update.watchers);
  return message;
}

// ---- recipes and carrier decisions (kRecipeEntry, which lists the fields of the replies)

/// A request for a station's copy of a recipe.
struct RecipeQuery {
  std::string station;
  std::string recipe;
  bool brief = false;  ///< True to omit the body from the reply.
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("recipe", x.recipe), io("brief", x.brief);
  }
};

/// A command to send a recipe to a station.
struct RecipeDownload {
  std::string station;
  std::string recipe;
  /// Recipe text to download if no recipe body has been approved for the station's tool type.
  std::string text;
  std::vector<dispatch::BodyRow> bodies;
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("recipe", x.recipe), io("text", x.text);
    io.unless_default("bodies", x.bodies);
  }
};

/// An operator's decision on a carrier whose ID or slot map is unexpected.
struct CarrierDecision {
  std::string station;
  std::string carrier;
  bool accept = false;  ///< True to proceed with the carrier, false to return it.
  std::string reason;
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("carrier", x.carrier);
    io("accept", x.accept), io("reason", x.reason);
  }
};

/// An engineer's message to a tool. The reply is a ToolMessageReply.
struct ToolMessage {
  static constexpr const char* kCommand = "send-message";
  std::string station;
  std::string sml;
  bool may_modify = false;  ///< Required for a message that may change the tool.
  std::string reason;
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("sml", x.sml);
    io.unless_default("modify", x.may_modify), io("reason", x.reason);
  }
};

/// A text for a tool's terminal. The reply is a ToolMessageReply.
struct TerminalText {
  static constexpr const char* kCommand = "display-text";
  std::string station;
  std::string text;
  static void fields(auto& io, auto& x) { io("station", x.station), io("text", x.text); }
};

struct ToolMessageReply {
  static constexpr std::size_t kMaxSmlBytes = std::size_t{256} * 1024;
  std::string station;
  std::string sml;  ///< Empty if the message asked for no reply.
  bool is_truncated = false;
  std::string rejection;  ///< The meaning of the reply's error code; empty if it has none.
  static void fields(auto& io, auto& x) {
    io("station", x.station), io.unless_default("reply", x.sml);
    io.unless_default("truncated", x.is_truncated), io.unless_default("rejection", x.rejection);
  }
};

// ---- queries (kReadEntry, which lists the fields of the replies)

/// Name of the query that passes a stations::LogFilter to one member, for a stations::LogPage.
inline constexpr const char* kMessagesQuestion = "messages";

struct SummaryQuery {
  static constexpr const char* kQuestion = "summary";
  static void fields(auto&, auto&) {}
};

struct RunningQuery {
  static constexpr const char* kQuestion = "running";
  static void fields(auto&, auto&) {}
};

struct BlocksQuery {
  static constexpr const char* kQuestion = "blocks";
  static void fields(auto&, auto&) {}
};

struct TakeoversQuery {
  static constexpr const char* kQuestion = "takeovers";
  std::int64_t offset = 0;
  static void fields(auto& io, auto& x) { io("offset", x.offset); }
};

}  // namespace cohort::services::station_service
