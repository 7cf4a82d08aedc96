/// Scheduling's replicated state as ONE deterministic state machine: the same commands at the same
/// plant times make the same book, the same orders and the same digest at every member.
///
/// Promises: a step of a lot is ordered again only after an order that never started or once the
/// lot was sent back, and recorded once on each pass (asserted); an order's result counts once,
/// however often it comes.
#pragma once

#include <optional>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "services/plant_book/queues/queues.h"
#include "services/plant_book/state/book.h"
#include "services/plant_book/types/command.h"

namespace cohort::services::dispatch {

class PlantBook {
 public:
  /// An empty plant. Requires: a sound model (stations::check_model).
  PlantBook(stations::PlantModel model, Policy policy);
  /// Goes on from there. Requires: the invariants of book.h; the model may be larger than
  /// stations/model/limits.h allows.
  explicit PlantBook(Book book);

  /// What is due until then happens first. A plant time before the book's is taken as the book's.
  /// Ensures: a refused command has no other effect.
  /// Refusals: kInvalidArgument (unknown product, lot, order, policy, plan; a bad name), kRefused
  /// (an illegal transition; the text says which and what is possible), kAlreadyExists, kLimit.
  Applied apply(const Command& command, PlantTime at_ms, const Origin& origin = {});

  /// When to send a Tick at the latest; empty: time alone has no effect.
  std::optional<PlantTime> next_tick() const;

  const Book& book() const { return book_; }
  /// Returns the indexes over the book. Builds them on first use, so it is not thread-safe.
  const Queues& queues() const;
  /// No lot planned or in the plant.
  bool empty() const { return book_.plan.empty() && book_.active.empty(); }

  /// The whole book as bytes (state transfer, disk; services/plant_book/format.md), and back.
  Bytes encode() const;
  /// Errors: kMalformed, kVersion, kCorrupt (the invariants of book.h do not hold).
  static Result<PlantBook> decode(ByteView bytes);
  /// Equal at all members that applied the same commands.
  std::uint64_t digest() const;

 private:
  Book book_;
  mutable Queues queues_;             ///< follow the book after each command
  bool has_surplus_entries_ = false;  ///< cached result of has_surplus_entries()
};

/// The invariants of book.h. Errors: kCorrupt; the text says which.
Result<void> check_invariants(const Book& book);

}  // namespace cohort::services::dispatch
