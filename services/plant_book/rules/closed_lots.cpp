#include "services/plant_book/rules/closed_lots.h"

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/base/time_text.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

std::unexpected<Error> not_loaded(const std::string& lot) {
  return refused(cause::kRecordNotLoaded,
                 "the history of lot {} must first be read from the archive; try again", lot);
}

void update_finished_holds(Change& change, const Lot& lot) {
  auto& holds = change.book.records.finished_holds;
  if (!is_held_after_finish(lot)) {
    if (holds.erase(lot.id) > 0) change.applied.resumed.push_back(lot.id);
  } else if (std::exchange(holds[lot.id], lot.holds) != lot.holds) {
    change.applied.held.push_back(lot.id);
  }
}

Result<void> amend_if_room(const Book& book, Lot& lot,
                           const std::function<Result<void>(Lot&)>& amend) {
  // A hold must always be releasable.
  if (is_over(lot.state) && lot.holds.empty()) {
    if (auto room = check_room_for_note(lot); !room) return room;
    if (lot.facts.awaits_shipment && book.records.finished_holds.size() + limits::kMaxRelatedLots >
                                         limits::kMaxHeldFinishedLots) {
      return limit_exceeded(cause::kHoldLimit,
                            "{} finished lots are on hold; release or scrap some of them first",
                            book.records.finished_holds.size());
    }
  }
  return amend(lot);
}

std::unexpected<Error> already_shipped(const Book& book, const Lot& lot, const Shipment& shipment) {
  return refused(cause::kLotShipped, "lot {} was shipped to {} at {}", lot.id, shipment.recipient,
                 format_book_time(book, shipment.at_ms));
}

std::string describe_recipient(const Shipment& shipment) {
  return "to " + shipment.recipient +
         (shipment.reference.empty() ? "" : ", reference " + shipment.reference);
}

Result<void> check_shipment(const Book& book, const Lot& lot, const ShipLot& ship) {
  if (lot.state != LotState::kFinished) {
    return refused(cause::kLotNotFinished, "lot {} is {}; only a finished lot can be shipped",
                   lot.id, to_string(lot.state));
  }
  if (lot.facts.shipment && ship.correction.empty())
    return already_shipped(book, lot, *lot.facts.shipment);
  if (!ship.correction.empty()) {
    if (!lot.facts.shipment)
      return invalid(cause::kInvalidArgument, "lot {} has no shipment to correct", lot.id);
    if (!book.origin.may_waive)
      return refused(cause::kRoleRequired, "correcting a shipment needs the role engineer");
    if (auto valid = check_reason(book, ship.correction); !valid) return valid;
  }
  if (lot.wafers.empty())
    return refused(cause::kLotClosed, "all wafers of lot {} were scrapped", lot.id);
  if (is_held_after_finish(lot) && !COHORT_MUTANT("held_lot_ships")) {
    return refused(cause::kLotHeld, "lot {} is on hold: {}; release the hold or scrap the wafers",
                   lot.id, hold_text(lot));
  }
  const PlantTime at_ms = ship.at_ms.value_or(book.now_ms);
  if (at_ms >= out_time(lot) && at_ms <= book.now_ms) return {};
  return invalid(cause::kTimeInvalid, "the time must be between the lot's finish, at {}, and now",
                 format_book_time(book, out_time(lot)));
}

}  // namespace

Result<RecordBasis> find_basis(const Book& book, const std::string& lot) {
  Result<RecordBasis> basis = decode_basis(book.records.basis);
  if (basis && (basis->revision == book.records.revision || COHORT_MUTANT("stale_basis_accepted")))
    return basis;
  return not_loaded(lot);
}

void outdate_bases(Book& book) {
  if (book.rules().has(feature::kLotRecords)) ++book.records.revision;
}

Result<void> amend_lot(Change& change, const std::string& name,
                       const std::function<Result<void>(Lot&)>& amend) {
  Book& book = change.book;
  const bool is_in_book = book.past.contains(name);
  if (book.active.contains(name) || !book.rules().has(feature::kLotRecords) ||
      (!is_in_book && !is_retired_lot_name(book, name))) {
    const Result<Lot*> lot = find_active(book, name);
    return lot ? amend(**lot) : std::unexpected(lot.error());
  }
  Lot archived;
  if (!is_in_book) {
    Result<RecordBasis> basis = find_basis(book, name);
    if (!basis) return std::unexpected(basis.error());
    const auto found = std::ranges::find(basis->closed_lots, name, &Lot::id);
    if (found == basis->closed_lots.end() || !is_over(found->state)) return not_loaded(name);
    archived = std::move(*found);
    // The basis comes from a client, which must not be able to drop a hold.
    if (const auto held = book.records.finished_holds.find(name);
        held != book.records.finished_holds.end()) {
      archived.holds = held->second;
      archived.facts.awaits_shipment = true;
    }
  }
  Lot& lot = is_in_book ? book.past.at(name) : archived;
  if (auto done = amend_if_room(book, lot, amend); !done) return done;
  update_finished_holds(change, lot);
  if (!is_in_book) archive_amendment(change, lot);
  change.has_amended_records = true;
  return {};
}

bool may_await_shipment(const Book& book, const std::string& name) {
  if (!book.rules().has(feature::kLotRecords) || book.active.contains(name)) return false;
  if (const Lot* const lot = book.lot(name))
    return lot->facts.awaits_shipment || lot->facts.shipment;
  return book.records.finished_holds.contains(name) ||
         (book.rules().has(strict::kShipments) && is_retired_lot_name(book, name));
}

Result<void> amend_finished_lot(Change& change, const std::string& name,
                                const std::function<Result<void>(Lot&)>& amend) {
  return amend_lot(change, name, [&](Lot& lot) -> Result<void> {
    if (lot.facts.awaits_shipment) return amend(lot);
    if (!lot.facts.shipment)
      return refused(cause::kLotClosed, "lot {} is {}", name, to_string(lot.state));
    std::unexpected<Error> shipped = already_shipped(change.book, lot, *lot.facts.shipment);
    shipped.error().cause = cause::kLotClosed;
    return shipped;
  });
}

Result<void> carry_out(Change& change, const LoadRecords& load) {
  change.book.records.basis = load.basis;
  return {};
}

Result<void> carry_out(Change& change, const ShipLot& given) {
  const Book& book = change.book;
  const ShipLot ship = allow_for_clock_lag(book, given);
  if (ship.recipient.find_first_not_of(" \t\r\n") == std::string::npos ||
      std::max(characters_in(ship.recipient), characters_in(ship.reference)) >
          limits::kReasonCharacters) {
    return invalid(cause::kInvalidArgument,
                   "give a recipient; it and the reference can each have up to {} characters",
                   limits::kReasonCharacters);
  }
  return amend_lot(change, ship.lot, [&](Lot& lot) -> Result<void> {
    if (auto valid = check_shipment(book, lot, ship); !valid) return valid;
    const std::optional<Shipment> old = lot.facts.shipment;
    const PlantTime at_ms = ship.at_ms.value_or(book.now_ms);
    Shipment shipment =
        old.value_or(Shipment{.recipient = {}, .reference = {}, .user = book.origin.user});
    if (!old || ship.at_ms) shipment.at_ms = at_ms, shipment.utc_ms = to_utc_ms(book, at_ms);
    shipment.recipient = ship.recipient;
    if (!ship.reference.empty()) shipment.reference = ship.reference;
    if (old) {
      add_note(book, lot, NoteKind::kAmendment,
               {fmt::format("shipment {} at {} (was {} at {})", describe_recipient(shipment),
                            format_plant_time(shipment.at_ms, true), describe_recipient(*old),
                            format_plant_time(old->at_ms, true)),
                ship.correction});
    } else {
      add_note(
          book, lot, NoteKind::kShipment,
          {fmt::format("{} {} {}", lot.wafers.size(), lot.wafers.size() == 1 ? "wafer" : "wafers",
                       describe_recipient(shipment))});
    }
    lot.facts.awaits_shipment = false;
    lot.facts.shipment = std::move(shipment);
    return {};
  });
}

}  // namespace cohort::services::dispatch
