/// An order as a station service gets it: one job at one station.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/wire/byte_fields.h"
#include "platform/wire/message.h"
#include "services/plant_book/types/body_facts.h"
#include "stations/equipment.h"
#include "stations/model/limits.h"
#include "stations/model/way.h"

namespace cohort::services::station_service {

/// The approved body of the order's recipe at one kind of tool.
struct ToolBody {
  std::string tool;
  dispatch::BodyFacts body;
  bool operator==(const ToolBody&) const = default;
};

struct Order : stations::Job {
  std::uint64_t number = 0;
  std::string kind = "step";           ///< or "move"
  std::string at;                      ///< where its vehicle has to stand when it begins
  std::vector<stations::Stretch> way;  ///< of its vehicle: to the lots, and with them
  std::string stocker;  ///< that the lots go into after the move, or leave for the step; or empty
  std::string recipe_text;       ///< the plant's own, for stations that it gives its recipes to
  std::vector<ToolBody> bodies;  ///< of the recipe that are approved, each for one kind of tool
  bool leads_out = false;        ///< the move is the lots' last one
  bool tell_start = false;       ///< the caller is to be sent the start
  GroupId watchers;              ///< that hear why the job does not begin; invalid: none
  bool was_sent = false;         ///< perhaps to members that have gone since: it may have begun
  bool needs_permit = false;     ///< scheduling must permit each start
  bool is_cascaded = false;      ///< True if the job follows another one that is still in the tool.
  /// Identity of the station's memory at an earlier permit; zero if there was none.
  std::int64_t permit_memory_ns = 0;
  bool operator==(const Order&) const = default;
};

/// Lots of one order; more are refused.
inline constexpr std::size_t kLotsPerOrder = stations::limits::kLotsPerJob;
inline constexpr std::size_t kStretchesPerOrder = 128;

/// Errors: kInvalidArgument, naming the field.
Result<Order> order_of(const wire::Message& message);
/// The fields of protocol.h. Ensures: order_of(to_message(x)) == x for legal x.
wire::Message to_message(const Order& order);
/// The field `bodies` of an order, and of a question about a recipe, and back. Errors: as
/// order_of().
Result<std::vector<ToolBody>> bodies_of(const wire::Message& message);
wire::Message::List to_rows(const std::vector<ToolBody>& bodies);

/// Adds order, key, kind, station, step and lots to a posting or an answer.
void describe(const Order& order, wire::Message& body);

/// As bytes (platform/wire/byte_fields.h): without the recipe's text and bodies, the carriers,
/// the quantities, the load ports, the watchers, `was_sent`, `is_cascaded` and the permit. Only the
/// acting member needs them, and has the request itself.
void fields(auto& io, wire::Of<Order> auto& x) {
  io(x.number, x.key, x.kind, x.station, x.step, x.product, wire::at_most(kLotsPerOrder, x.lots));
  io(wire::at_most(kLotsPerOrder, x.passes), x.from, x.to, x.stocker, x.at);
  io(wire::elements(kStretchesPerOrder, x.way,
                    [](auto& each, auto& stretch) { each(stretch.area, stretch.block); }));
  io(wire::at_most(limits::kTextBytes, x.recipe), x.leads_out, x.tell_start);
}

}  // namespace cohort::services::station_service
