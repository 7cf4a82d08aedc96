/// Load port assignment. From level 3 on, if the port counts of a tool family are known, transport
/// delivers each carrier to a port of a specific tool instead of to the area.
///
/// A port is reserved from the time the transfer is ordered until the carrier is picked up again.
/// If no port is free at the next step, the carrier waits where it is. A carrier that has finished
/// at its current port is instead taken to the next area to wait, which prevents deadlock between
/// tools. In an area with a stocker, carriers go into the stocker, and its controller delivers them
/// to the tools.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Returns the indices of the families in which every tool has load ports and no stocker.
std::set<std::size_t> families_with_ports(const Book& book);
/// Checks that the port reservations of tools and lots are consistent.
/// Errors: kCorrupt.
Result<void> check_ports(const Book& book);

/// Returns the number of the lot's port at this tool, or zero if it has none.
std::uint8_t port_of(const BookStation& tool, const std::string& lot);

// ---- decisions
/// The destination that is currently available to a lot.
struct Destination {
  std::size_t room = 0;               ///< Number of lots that the destination can accept.
  const BookStation* tool = nullptr;  ///< The destination tool; null if the destination is an area.
};
/// Chooses the lot's destination. Requires: the lot is waiting for a transfer.
Destination choose_destination(const Book& book, const Queues& queues, const Lot& lot);

/// Returns true if the lot's carrier is on one of the station's load ports, or needs no port.
bool can_reach(const Book& book, const BookStation& station, const Lot& lot);
inline bool can_reach(const Book& book, const BookStation& station, const WaitingLot& lot) {
  return book.families_with_ports.empty() || can_reach(book, station, *lot.lot);
}
/// Returns true if more carriers can still arrive at the station.
bool can_receive_more(const Book& book, const BookStation& station);
/// Returns true if the lot is in the area where its next step runs and, if a load port is required,
/// is on a port.
bool is_in_place(const Book& book, const Lot& lot);

// ---- status texts
/// Formats the destination of a lot in transit, such as "; to load port 2 of ETCH-2". May be empty.
std::string destination_text(const Book& book, const Lot& lot);
/// Formats the lot's position, such as "on load port 2 of ETCH-1", with the reason if the lot must
/// leave unprocessed. Returns an empty string if the lot is not on a port.
std::string port_text(const Book& book, const Lot& lot);
/// Explains why no load port is free for the lot's next step. Returns an empty string if a port is
/// free or none is needed.
std::string ports_obstacle(const Book& book, const Lot& lot);

// ---- private to this library
/// Reserves a destination port for each lot of a new transfer.
void reserve_ports(Book& book, const Order& move);
/// Frees the lot's previous port and places the lot on its reserved port.
void arrive(Book& book, Lot& lot);
/// Cancels the reservation of the lot's destination port.
void cancel_port_reservation(Book& book, Lot& lot);
/// Frees both the lot's current port and its reserved port.
void leave_ports(Book& book, Lot& lot);
/// Queues a waiting lot for a transfer if it is not at the location required for its next step.
void request_move_if_needed(const Book& book, Lot& lot);
/// Diverts carriers from unavailable tools as soon as another tool can accept them.
void divert_carriers(Change& change);
/// Takes lots in a long timed wait out of full stockers. They wait in the area until it nearly
/// ends.
void free_stocker_places(Change& change);
/// Updates the port assignments after a change to the stations or their families.
void update_ports(Book& book);

Result<void> carry_out(Change& change, const SetLoadPorts& set);

}  // namespace cohort::services::dispatch
