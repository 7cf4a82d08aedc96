#include "stations/host/carrier_state.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "stations/gem/gem300/load_ports.h"
#include "stations/gem/gem300/substrates.h"
#include "stations/gem/objects.h"
#include "stations/host/job_messages.h"
#include "stations/host/refusal.h"
#include "stations/notation/item_path.h"

namespace cohort::stations {

using secs::Item;
using secs::Message;

namespace {

const Item* attribute(const gem::NamedValues& all, const char* name) {
  const auto found = all.find(name);
  return found == all.end() ? nullptr : &found->second;
}

/// Returns a state attribute, or nullopt if it is missing or out of range.
std::optional<std::uint8_t> state_number(const gem::NamedValues& all, const char* name) {
  const Item* const item = attribute(all, name);
  const auto number = item == nullptr ? std::nullopt : item->unsigned_integer();
  return number && *number < 8 ? std::optional(static_cast<std::uint8_t>(*number)) : std::nullopt;
}

gem::Verification verification_of(const gem::NamedValues& all, const char* name) {
  const auto number = state_number(all, name);
  return number && *number <= 3 ? static_cast<gem::Verification>(*number)
                                : gem::Verification::kNone;
}

bool has_wafer(gem::Slot slot) {
  return slot != gem::Slot::kEmpty && slot != gem::Slot::kUndefined;
}

/// Returns true if `place` is in `carrier`. A location consists of the carrier ID, a separator and
/// the slot, as in "LOT1.05", so a wafer in "LOT10" does not match "LOT1".
bool is_from(std::string_view place, std::string_view carrier) {
  if (!place.starts_with(carrier)) return false;
  const std::string_view slot = place.substr(carrier.size());
  if (slot.empty()) return true;
  constexpr std::string_view kDigits = "0123456789";
  const bool has_separator = kDigits.find(slot.front()) == std::string_view::npos;
  return has_separator && slot.find_first_not_of(kDigits, 1) == std::string_view::npos;
}

/// Returns the slot number in `place`, or zero if it has none. Requires: is_from(place, carrier).
std::size_t slot_in(std::string_view place, std::string_view carrier) {
  std::size_t slot = 0;
  if (place.size() <= carrier.size() + 1) return slot;
  const std::string_view digits = place.substr(carrier.size() + 1);
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), slot);
  return read.ec == std::errc() && slot <= gem::kSlots ? slot : 0;
}

/// Formats slots as ranges, for example "1-4, 7".
std::string format_slot_ranges(const std::set<std::size_t>& slots) {
  std::string text;
  for (auto first = slots.begin(); first != slots.end();) {
    auto last = first;
    while (std::next(last) != slots.end() && *std::next(last) == *last + 1) ++last;
    text += fmt::format("{}{}", text.empty() ? "" : ", ", *first);
    if (last != first) text += fmt::format("-{}", *last);
    first = std::next(last);
  }
  return text;
}

constexpr std::array<std::string_view, 8> kWaferStateNames{
    "untouched", "in process", "processed", "aborted", "stopped", "rejected", "lost", "skipped"};

}  // namespace

Message carrier_query(const std::string& carrier) {
  return {14, 1, true, gem::question_of(gem::kCarrierType, carrier)};
}

Message wafer_query() {
  return {14, 1, true,
          Item::list({Item::ascii(""), Item::ascii(gem::kSubstrateType), Item::list({}),
                      Item::list({}), Item::list({})})};
}

std::optional<bool> knows_carrier(const ToolProfile& profile, const Result<Message>& reply) {
  if (!reply) return std::nullopt;
  if (const auto refusal = parse_refusal(*reply)) {
    return is_not_found(*refusal, profile.job.not_found) ? std::optional(false) : std::nullopt;
  }
  const auto attributes = reply->item ? gem::attributes_of(*reply->item) : std::nullopt;
  return attributes ? std::optional(!attributes->empty()) : std::nullopt;
}

Message load_port_query() {
  return {14, 1, true,
          Item::list({Item::ascii(""), Item::ascii(gem::kPortType), Item(), Item(), Item()})};
}

bool is_transfer_blocked(const Result<Message>& reply, std::uint8_t port) {
  static constexpr std::uint64_t kReadyToLoad =
      2;  // Lower states are "out of service" and "blocked".
  const Item* const rows = reply && reply->item ? reply->item->at(0) : nullptr;
  if (rows == nullptr) return false;
  return std::ranges::any_of(rows->items(), [port](const Item& row) {
    const auto id = row.at(0) == nullptr ? std::nullopt : ToolValue::from_item(*row.at(0));
    const auto state = select_items(row, "2/PortTransferState");
    return id && trailing_number(id->text()) == port && state && !state->empty() &&
           state->front().item.unsigned_integer().value_or(kReadyToLoad) < kReadyToLoad;
  });
}

std::optional<gem::SlotMap> parse_slot_map(const Item& item) {
  std::string digits;
  for (const ToolValue& each : flatten(item)) {
    if (!item.text() && each.text().size() != 1) return std::nullopt;
    digits += each.text();
  }
  const bool is_valid = digits.find_first_not_of("012345") == std::string::npos;
  if (!is_valid || digits.empty() || digits.size() > gem::kSlots) return std::nullopt;
  gem::SlotMap slots;
  for (const char each : digits) slots.push_back(static_cast<gem::Slot>(each - '0'));
  return slots;
}

std::optional<CarrierSnapshot> parse_carrier_reply(const std::string& id,
                                                   const Result<Message>& reply) {
  const auto all = reply && reply->item ? gem::attributes_of(*reply->item) : std::nullopt;
  if (!all || all->empty()) return std::nullopt;
  CarrierSnapshot snapshot;
  snapshot.id = id;
  const Item* const port = attribute(*all, "PortID");
  snapshot.port =
      static_cast<std::uint8_t>(port == nullptr ? 0 : port->unsigned_integer().value_or(0));
  snapshot.id_status = verification_of(*all, "CarrierIDStatus");
  snapshot.slot_status = verification_of(*all, "SlotMapStatus");
  const auto access = state_number(*all, "CarrierAccessingStatus");
  if (access && *access <= 3) snapshot.access = static_cast<gem::Access>(*access);
  if (const Item* const slots = attribute(*all, "SlotMap"))
    snapshot.slot_map = parse_slot_map(*slots);
  return snapshot;
}

bool waits_for_host(const CarrierSnapshot& snapshot) {
  return snapshot.id_status == gem::Verification::kWaitingForHost ||
         snapshot.slot_status == gem::Verification::kWaitingForHost;
}

std::string carrier_fault(const CarrierSnapshot& snapshot, const LotCarrier& expected) {
  const auto is_read = [](gem::Slot slot) { return slot != gem::Slot::kUndefined; };
  const bool has_verified_map = snapshot.slot_status == gem::Verification::kOk &&
                                snapshot.slot_map &&
                                std::ranges::any_of(*snapshot.slot_map, is_read);
  if (snapshot.slot_status != gem::Verification::kWaitingForHost && !has_verified_map) return {};
  if (!snapshot.slot_map)
    return fmt::format("the tool reported no slot map for carrier {}", snapshot.id);
  for (std::size_t slot = 0; slot < gem::kSlots; ++slot) {
    const gem::Slot found =
        slot < snapshot.slot_map->size() ? (*snapshot.slot_map)[slot] : gem::Slot::kEmpty;
    const bool is_wanted = (expected.wafers >> slot & 1U) != 0;
    if (found == gem::Slot::kDouble || found == gem::Slot::kCrossed) {
      return fmt::format("slot {} of {} is double-slotted or cross-slotted", slot + 1, snapshot.id);
    }
    if (has_wafer(found) != is_wanted) {
      return fmt::format("slot {} of {} is {} but should {}", slot + 1, snapshot.id,
                         is_wanted ? "empty" : "occupied", is_wanted ? "hold a wafer" : "be empty");
    }
  }
  return {};
}

/// Parses S14F2: L2 (L of L2 OBJID, attributes), (L2 OBJACK, errors).
std::vector<WaferSnapshot> parse_wafer_reply(const Result<Message>& reply) {
  std::vector<WaferSnapshot> wafers;
  const Item* const objects = reply && reply->item ? reply->item->at(0) : nullptr;
  if (objects == nullptr || !objects->is_list()) return wafers;
  for (const Item& row : objects->items()) {
    const Item::List* const fields = gem::list_of(&row, 2);
    const auto all = fields == nullptr ? std::nullopt : gem::named_values_of((*fields)[1]);
    const auto state = all ? state_number(*all, "SubstProcState") : std::nullopt;
    if (!state) continue;
    const auto text = [&all](const char* name) {
      const Item* const item = attribute(*all, name);
      return item == nullptr ? std::string() : gem::text_of(*item).value_or("");
    };
    const std::string lot = text("SubstLotID");
    wafers.push_back({lot.empty() ? text("LotID") : lot, text("SubstSource"), *state});
  }
  return wafers;
}

Progress progress_of(const Job& job, const std::vector<CarrierSnapshot>& carriers,
                     const std::vector<WaferSnapshot>& wafers) {
  constexpr auto kProcessed = static_cast<std::uint8_t>(gem::SubstrateState::kProcessed);
  std::size_t wanted = 0;
  std::size_t processed = 0;
  bool all_reported = true;
  bool is_touched = false;
  for (const LotCarrier& carrier : carriers_of(job)) {
    wanted += static_cast<std::size_t>(std::popcount(carrier.wafers));
    const auto snapshot = std::ranges::find(carriers, carrier.id, &CarrierSnapshot::id);
    const bool is_reported = snapshot != carriers.end() && snapshot->access != gem::Access::kNone;
    all_reported = all_reported && is_reported;
    is_touched = is_touched || (is_reported && snapshot->access != gem::Access::kNotAccessed);
    for (const WaferSnapshot& wafer : wafers) {
      if (!is_from(wafer.source, carrier.id)) continue;
      if (wafer.state != 0) is_touched = true;
      if (wafer.state == kProcessed) ++processed;
    }
  }
  if (wanted > 0 && processed >= wanted) return Progress::kProcessed;
  if (is_touched) return Progress::kBegun;
  return all_reported ? Progress::kUntouched : Progress::kUnclear;
}

std::string format_wafer_states(const Job& job, const std::vector<WaferSnapshot>& wafers) {
  std::string text;
  for (const LotCarrier& carrier : carriers_of(job)) {
    std::map<std::uint8_t, std::set<std::size_t>> slots;  // Keyed by wafer state.
    for (const WaferSnapshot& wafer : wafers) {
      const bool matches = is_from(wafer.source, carrier.id) && wafer.state != 0;
      const std::size_t slot = matches ? slot_in(wafer.source, carrier.id) : 0;
      if (slot != 0) slots[wafer.state].insert(slot);
    }
    std::string summary;
    for (const auto& [state, numbers] : slots) {
      summary += fmt::format("{}{} {}", summary.empty() ? "" : "; ", kWaferStateNames.at(state),
                             format_slot_ranges(numbers));
    }
    if (summary.empty()) continue;
    text += fmt::format("{}slots of {}: {}", text.empty() ? "" : "; ", carrier.id, summary);
  }
  return text;
}

}  // namespace cohort::stations
