/// The scheduling service's list queries, with their filters and paging. Part of api.h.
///
/// An empty filter matches every row, and an unknown value is an error. `total` is the number of
/// matching rows on all pages. Each page shows the plant at the time of its own query.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/clients/scheduling/replies/rows.h"

namespace cohort::services::scheduling {

/// The part of a list that a query asks for.
struct Page {
  static constexpr std::int64_t kDefaultLimit = 100;
  static constexpr std::int64_t kMaxLimit = 1000;
  std::int64_t offset = 0;
  std::int64_t limit = 0;  ///< Zero selects the list's default.

  static void fields(auto& io, auto& x) {
    io.unless_default("offset", x.offset), io.unless_default("limit", x.limit);
  }
};

/// Filters that apply only to WIP. Setting any of them excludes the closed lots.
struct WipFilter {
  std::string product;
  std::string priority;
  std::string area;
  std::string family;  ///< Tool family of the lot's current or next step.
  bool operator==(const WipFilter&) const = default;

  static void fields(auto& io, auto& x) {
    io.unless_default("product", x.product), io.unless_default("priority", x.priority);
    io.unless_default("area", x.area), io.unless_default("family", x.family);
  }
};

/// The lots, in start order.
struct Lots {
  static constexpr const char* kQuestion = "lots";
  /// Maximum lots per reply. Release 0.1 returns at most 100.
  static constexpr std::int64_t kMaxLots = Page::kMaxLimit;
  struct Question {
    std::string state;      ///< State filter. Empty matches all states.
    bool in_plant = false;  ///< Excludes closed lots.
    bool recent = false;    ///< Excludes archived lots, which makes polling cheap.
    std::int64_t offset = 0;
    std::int64_t limit = Page::kDefaultLimit;
    WipFilter wip = {};
    // These two need feature::kLotRecords.
    std::string attributes = {};  ///< A catalog::TextList of "KEY=VALUE", all of which must match.
    bool unshipped = false;       ///< Lists only the finished lots that await their shipment.

    static void fields(auto& io, auto& x) {
      io.unless_default("state", x.state), io.unless_default("in_plant", x.in_plant);
      io.unless_default("recent", x.recent);
      io("offset", x.offset), io("limit", x.limit), WipFilter::fields(io, x.wip);
      io.unless_default("attributes", x.attributes), io.unless_default("unshipped", x.unshipped);
    }
  };
  std::int64_t total = 0;
  std::vector<LotRow> lots;
  /// Number of closed lots. Set only if the query has `in_plant` set.
  std::optional<std::int64_t> over;
  std::int64_t plant_time_ms = 0;

  static void fields(auto& io, auto& x) {
    io("total", x.total), io("lots", x.lots), io("over", x.over);
    io("plant_time_ms", x.plant_time_ms);
  }
};

/// The stations, with one row per vehicle of a transfer controller. The default is all rows.
struct Stations {
  static constexpr const char* kQuestion = "stations";
  struct Question : Page {
    std::string family;
    std::string area;
    std::string state;
    static void fields(auto& io, auto& x) {
      Page::fields(io, x), io.unless_default("family", x.family);
      io.unless_default("area", x.area), io.unless_default("state", x.state);
    }
  };
  std::vector<StationRow> stations;
  std::int64_t plant_time_ms = 0;
  std::optional<std::int64_t> total = {};  ///< Not reported by releases 0.1 and 0.2.

  static void fields(auto& io, auto& x) {
    io("stations", x.stations), io("plant_time_ms", x.plant_time_ms), io("total", x.total);
  }
};

/// The outstanding orders, oldest first.
struct Orders {
  static constexpr const char* kQuestion = "orders";
  struct Question : Page {
    std::string station;
    std::string family;
    std::string kind;  ///< Name of a dispatch::OrderKind.
    static void fields(auto& io, auto& x) {
      Page::fields(io, x), io.unless_default("station", x.station);
      io.unless_default("family", x.family), io.unless_default("kind", x.kind);
    }
  };
  struct Row {
    std::int64_t order = 0;
    std::string key;
    std::string kind;
    std::string station;
    std::int64_t step = 0;
    std::vector<std::string> lots;
    std::int64_t since_ms = 0;
    bool started = false;
    bool out = false;
    static void fields(auto& io, auto& x) {
      io("order", x.order), io("key", x.key), io("kind", x.kind), io("station", x.station);
      io("step", x.step), io.each("lots", "name", x.lots), io("since_ms", x.since_ms);
      io("started", x.started), io.unless_default("out", x.out);
    }
  };
  std::vector<Row> orders;
  std::int64_t plant_time_ms = 0;
  std::optional<std::int64_t> total = {};  ///< Not reported by releases 0.1 and 0.2.

  static void fields(auto& io, auto& x) {
    io("orders", x.orders), io("plant_time_ms", x.plant_time_ms), io("total", x.total);
  }
};

/// The lots that wait for a vehicle, longest wait first.
struct WaitingLots {
  static constexpr const char* kQuestion = "waiting";
  struct Question : Page {
    std::string from;
    std::string to;
    static void fields(auto& io, auto& x) {
      Page::fields(io, x), io.unless_default("from", x.from), io.unless_default("to", x.to);
    }
  };
  struct Row {
    std::string lot;
    std::string from;
    std::string to;
    std::int64_t since_ms = 0;
    std::optional<std::int64_t> deadline_ms;
    bool late = false;
    static void fields(auto& io, auto& x) {
      io("lot", x.lot), io("from", x.from), io("to", x.to), io("since_ms", x.since_ms);
      io("deadline_ms", x.deadline_ms), io.unless_default("late", x.late);
    }
  };
  std::int64_t total = 0;
  std::vector<Row> waiting;
  std::int64_t plant_time_ms = 0;

  static void fields(auto& io, auto& x) {
    io("total", x.total), io("waiting", x.waiting), io("plant_time_ms", x.plant_time_ms);
  }
};

}  // namespace cohort::services::scheduling
