#include "services/plant_book/rules/lot_ids.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/text.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// Maximum number of bytes of invalid input that an error message quotes.
constexpr std::size_t kMaxQuotedIdBytes = 80;

std::optional<std::uint8_t> parse_slot_number(std::string_view text) {
  std::uint8_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

std::string describe_claim(const IdClaim& claim) {
  const std::string lot = claim.lot.empty() ? "the new lot" : "lot " + claim.lot;
  return claim.slot == 0 ? "the box of " + lot
                         : fmt::format("the wafer in slot {} of {}", claim.slot, lot);
}

std::unexpected<Error> id_conflict(const IdClaim& claim, std::string_view other) {
  return make_error(Errc::kAlreadyExists,
                    fmt::format("'{}' cannot identify {}: it already identifies {}", claim.id,
                                describe_claim(claim), other),
                    cause::kNameInUse);
}

/// Lists the IDs of a lot's box and wafers, scrapped ones included.
std::vector<IdClaim> claims_of(const Lot& lot, const LotIds& ids) {
  std::vector<IdClaim> claims;
  if (!ids.box.empty()) claims.push_back({ids.box, lot.id});
  const auto add = [&](const Wafer& wafer) {
    const std::string_view id = ids.find(wafer);
    if (!id.empty()) claims.push_back({std::string(id), lot.id, wafer.slot});
  };
  for (const Wafer& wafer : lot.wafers) add(wafer);
  for (const WaferScrap& scrap : lot.genealogy.scraps) add(scrap.wafer);
  return claims;
}

bool has_id(const Lot& lot, const std::string& id) {
  return lot.ids.box == id ||
         std::ranges::find(lot.ids.wafers, id, &WaferId::id) != lot.ids.wafers.end();
}

/// Returns true for names such as "C0042", which carrier_name() gives to lots without a box ID.
bool is_generated_carrier_name(std::string_view id) {
  std::uint32_t number = 0;
  std::from_chars(id.data() + 1, id.data() + id.size(), number);
  return number != 0 && carrier_name(number) == id;
}

/// Finds the active wafer that has no ID of its own and is therefore known as `id`, such as
/// "L1.07".
std::optional<IdClaim> find_generated_wafer_name(const Book& book, const std::string& id) {
  const std::size_t dot = id.rfind('.');
  if (dot == std::string::npos) return std::nullopt;
  const Lot* const origin = book.lot(id.substr(0, dot));
  const std::optional<std::uint8_t> number = parse_slot_number(id.substr(dot + 1));
  if (origin == nullptr || !number) return std::nullopt;
  const Wafer named{origin->serial, *number};
  for (const auto& [name, lot] : book.active) {
    for (const Wafer& wafer : lot.wafers) {
      if (wafer.is_same(named) && lot.ids.find(wafer).empty()) return IdClaim{id, name, wafer.slot};
    }
  }
  return std::nullopt;
}

/// Checks an ID against the names that the plant gives to things.
Result<void> check_against_names(const Book& book, const IdClaim& claim,
                                 const std::set<std::string>& new_lots) {
  if (claim.id.empty() || !is_lot_name(claim.id)) {
    return invalid(cause::kNameInvalid,
                   "'{}' cannot identify {}; allowed: 1 to {} letters, digits, '-' or '_', with "
                   "single dots or slashes between them",
                   cut_text(claim.id, kMaxQuotedIdBytes), describe_claim(claim),
                   limits::kNameBytes);
  }
  if (is_generated_carrier_name(claim.id)) {
    return invalid(cause::kNameInvalid,
                   "'{}' cannot identify {}: names of this form are reserved for the carriers of "
                   "lots without a box ID",
                   claim.id, describe_claim(claim));
  }
  if (book.model.station(claim.id) != nullptr) return id_conflict(claim, "a station");
  // A box may bear the name of its lot, because both lead to the same lot.
  const bool is_own_name = claim.slot == 0 && claim.id == claim.lot;
  if (!is_own_name && (new_lots.contains(claim.id) || is_name_used(book, claim.id))) {
    return id_conflict(claim, "a lot");
  }
  return {};
}

/// Applies items of the form "SLOT=ID" to `ids`.
Result<void> apply_wafer_ids(const Lot& lot, const catalog::TextList& items, LotIds& ids) {
  std::set<std::uint8_t> seen;
  for (const std::string& item : catalog::split_list(items)) {
    const std::size_t equals = item.find('=');
    const std::optional<std::uint8_t> slot = parse_slot_number(item.substr(0, equals));
    if (equals == std::string::npos || !slot) {
      return invalid(cause::kSlotsInvalid,
                     "'{}' is not a valid wafer ID; use SLOT=ID, for example 3=K731-03",
                     cut_text(item, kMaxQuotedIdBytes));
    }
    const auto wafer = std::ranges::find(lot.wafers, *slot, &Wafer::slot);
    if (wafer == lot.wafers.end()) {
      return invalid(cause::kSlotsInvalid, "slot {} is empty; the wafers are in slots {}", *slot,
                     format_slots(lot));
    }
    if (!seen.insert(*slot).second) {
      return invalid(cause::kSlotsInvalid, "slot {} is given more than one wafer ID", *slot);
    }
    std::erase_if(ids.wafers,
                  [&wafer](const WaferId& old) { return wafer->is_same({old.lot, old.number}); });
    if (equals + 1 < item.size()) {
      ids.wafers.push_back({wafer->lot, wafer->number, item.substr(equals + 1)});
    }
  }
  return {};
}

struct IdChanges {
  std::vector<std::string> texts;
  bool is_correction = false;  ///< True if a wafer had another ID before.
};

IdChanges compare_ids(const Lot& lot, const LotIds& ids) {
  IdChanges changes;
  const auto add = [&changes](std::string_view what, std::string_view old, std::string_view id) {
    if (old == id) return;
    changes.texts.push_back(fmt::format("{}: {}{}", what, id.empty() ? "none" : id,
                                        old.empty() ? "" : fmt::format(" (was {})", old)));
  };
  add("box", lot.ids.box, ids.box);
  for (const Wafer& wafer : lot.wafers) {
    const std::string_view old = lot.ids.find(wafer);
    add(fmt::format("slot {}", wafer.slot), old, ids.find(wafer));
    changes.is_correction = changes.is_correction || (!old.empty() && old != ids.find(wafer));
  }
  return changes;
}

/// Returns true if a connected tool or a vehicle knows the lot's carrier by its current name.
bool is_carrier_in_use(const Book& book, const Lot& lot) {
  return !lot.ports.at.empty() || !lot.ports.ahead.empty() ||
         (lot.order != 0 && !book.orders.at(lot.order).track_in.awaits_track_out);
}

Result<void> check_ids_supported(const Book& book) {
  if (book.rules().has(feature::kLotImport)) return {};
  return refused(cause::kUpgradeRequired,
                 "box and wafer IDs need level {}; upgrade every host first (see cohort sites)",
                 feature::kLotImport.level);
}

}  // namespace

Result<void> check_ids(const Book& book, const std::vector<IdClaim>& claims,
                       const std::set<std::string>& new_lots) {
  std::map<std::string, const IdClaim*> by_id;
  std::set<std::string> claimants;
  for (const IdClaim& claim : claims) {
    if (auto valid = check_against_names(book, claim, new_lots); !valid) return valid;
    const auto [first, is_new] = by_id.try_emplace(claim.id, &claim);
    if (!is_new) return id_conflict(claim, describe_claim(*first->second));
    claimants.insert(claim.lot);
    const std::optional<IdClaim> named = find_generated_wafer_name(book, claim.id);
    const auto is_named_wafer = [&named](const IdClaim& other) {
      return named && other.lot == named->lot && other.slot == named->slot;
    };
    if (named && std::ranges::none_of(claims, is_named_wafer)) {
      return id_conflict(claim, describe_claim(*named));
    }
  }
  for (const auto& [name, lot] : book.active) {
    if (lot.ids == LotIds() || claimants.contains(name)) continue;
    for (const IdClaim& held : claims_of(lot, lot.ids)) {
      const auto found = by_id.find(held.id);
      if (found != by_id.end()) return id_conflict(*found->second, describe_claim(held));
    }
  }
  return {};
}

bool is_own_id(const Book& book, const std::string& name) {
  return !check_not_an_id(book, name);
}

Result<void> check_not_an_id(const Book& book, const std::string& name) {
  if (!book.has_own_ids) return {};
  for (const auto& [id, lot] : book.active) {
    if (!has_id(lot, name)) continue;
    return make_error(Errc::kAlreadyExists,
                      fmt::format("the name '{}' already identifies {} of lot {}; choose another "
                                  "name, or change the ID with cohort lots label",
                                  name, lot.ids.box == name ? "the box" : "a wafer", id),
                      cause::kNameInUse);
  }
  return {};
}

Result<void> check_new_station_names(const Book& book, const stations::PlantModel& model) {
  for (const stations::Station& station : model.stations) {
    if (!book.has_own_ids || book.station(station.name) != nullptr) continue;
    if (auto free = check_not_an_id(book, station.name); !free) return free;
  }
  return {};
}

Result<LotIds> check_start_ids(const Book& book, const ReleaseLots& start) {
  LotIds ids{start.box, {}};
  if (start.box.empty() && start.wafer_ids.empty()) return ids;
  if (auto known = check_ids_supported(book); !known) return std::unexpected(known.error());
  if (start.count != 1) {
    return invalid(cause::kLotCountInvalid, "box and wafer IDs apply to one lot, not to {} lots",
                   start.count);
  }
  Lot lot;
  lot.id = start.lot;
  lot.wafers = new_wafers(book.counters.lots_released + 1);
  lot.wafers.resize(start_size(*book.model.product(start.product), start.options));
  Result<void> valid = apply_wafer_ids(lot, start.wafer_ids, ids);
  if (valid) valid = check_ids(book, claims_of(lot, ids), {start.lot});
  if (!valid) return std::unexpected(valid.error());
  return ids;
}

void set_ids(Book& book, Lot& lot, LotIds ids) {
  book.has_own_ids = book.has_own_ids || ids != LotIds();
  lot.ids = std::move(ids);
}

Result<void> carry_out(Change& change, const LabelLot& label) {
  Book& book = change.book;
  if (auto known = check_ids_supported(book); !known) return known;
  if (!label.reason.empty()) {
    if (auto valid = check_reason(book, label.reason); !valid) return valid;
  }
  const auto found = find_active(book, label.lot);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  if (label.clears_box && !label.box.empty()) {
    return invalid(cause::kInvalidArgument, "specify either a box or --clear-box, not both");
  }
  LotIds ids = lot.ids;
  if (label.clears_box || !label.box.empty()) ids.box = label.box;
  if (auto valid = apply_wafer_ids(lot, label.wafer_ids, ids); !valid) return valid;
  const IdChanges changes = compare_ids(lot, ids);
  if (changes.texts.empty()) {
    return invalid(cause::kInvalidArgument, "lot {} already has these IDs", lot.id);
  }
  if (auto valid = check_ids(book, claims_of(lot, ids)); !valid) return valid;
  if (ids.box != lot.ids.box && is_carrier_in_use(book, lot)) {
    return refused(cause::kLotBusy,
                   "cannot change the box of lot {} while a connected tool or a vehicle knows it "
                   "as {}; try again when the lot has left the tool or vehicle",
                   lot.id, carrier_name(lot));
  }
  if (lot.earlier.notes + lot.notes.size() >= limits::kMaxNotesForComments) {
    return limit_exceeded(cause::kLimitExceeded,
                          "cannot change the IDs: the history of lot {} already has {} notes",
                          lot.id, limits::kMaxNotesForComments);
  }
  add_note(book, lot, changes.is_correction ? NoteKind::kCorrection : NoteKind::kComment,
           {fmt::format("IDs set: {}", fmt::join(changes.texts, ", ")), label.reason});
  set_ids(book, lot, std::move(ids));
  return {};
}

}  // namespace cohort::services::dispatch
