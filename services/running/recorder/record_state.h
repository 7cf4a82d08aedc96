/// The record's replicated state: how far it goes, and the plant as it is there. Pure; changed by
/// the same calls in the same order at all members.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/moment.h"

namespace cohort::services::recorder {

/// What a file of the record consists of: first a state, then entries
/// (services/running/recorder/format.md).
struct Item {
  std::uint64_t number = 0;  ///< of the entry; of a state: of the last entry before it
  WallTime at;
  Bytes bytes;
};

/// A new entry, and the state before it if a chapter begins with it.
struct Added {
  std::optional<Item> chapter;
  Item entry;
};

class RecordState {
 public:
  /// Gives the entry its number and times. `posted`: by the poster's clock, `taken`: by the clock
  /// of the member that hands it in; a poster's clock that is ahead does not take the record's time
  /// along. That goes back only where `taken` shows that it was ahead itself (was_ahead()); a
  /// chapter begins there, so that times go forward within each. Ensures: the plant's time is what
  /// the posting says, or goes on from the last that did.
  Added add(std::string subject, wire::Message body, WallTime posted, WallTime taken,
            double clock_factor);

  /// The record's time was given by a clock that has been set back since.
  bool was_ahead(WallTime taken) const;

  /// News are taken in their order, each once, from any member: empty for one that is known
  /// already, else the number of missing ones before it.
  std::optional<std::uint64_t> take_news(GroupId group, std::uint64_t number);
  bool knows_news(GroupId group, std::uint64_t number) const;
  /// True if there was another news service before, all of whose members have failed.
  bool is_new_news_service(GroupId group) const;
  /// The next number of the present news service counts, whatever was taken from it before.
  void forget_news() { last_news_ = 0; }
  GroupId news_group() const { return news_group_; }
  std::uint64_t last_news() const { return last_news_; }
  /// Does for site views what take_news() does for news.
  std::optional<std::uint64_t> take_site_view(std::uint64_t view);
  std::uint64_t last_site_view() const { return last_site_view_; }
  /// Remembers a note's ID. Returns false if the note is a duplicate of a recent one.
  bool register_note(const std::string& id);

  std::uint64_t last() const { return moment_.number(); }
  /// Equal at all members that hold the same entries up to last().
  std::uint64_t digest() const { return digest_; }
  const Moment& moment() const { return moment_; }
  /// Calls Moment::omit_lots(). Use it only on a copy, never on the replicated state.
  void omit_lots() { moment_.omit_lots(); }

  /// The whole state as the first item of a chapter, and what joiners receive.
  Item to_item() const;
  Bytes encode() const { return to_item().bytes; }
  /// Errors: kMalformed.
  static Result<RecordState> decode(ByteView bytes);
  bool operator==(const RecordState&) const = default;

 private:
  Moment moment_;
  std::uint64_t digest_ = 0;
  std::uint64_t chapter_entries_ = 0;
  std::uint64_t chapter_bytes_ = 0;
  GroupId news_group_;
  std::uint64_t last_news_ = 0;
  std::uint64_t last_site_view_ = 0;
  wire::Message::List note_ids_;  ///< {id} of the latest notes, oldest first.
};

/// The digest of a record that goes on with this item.
std::uint64_t digest_after(std::uint64_t digest, ByteView entry);

}  // namespace cohort::services::recorder
