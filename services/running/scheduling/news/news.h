/// Builds the news items for a command and for the lots and stations it changed
/// (services/clients/news/api.h). Performs no I/O.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/wire/message.h"
#include "services/clients/news/api.h"
#include "services/clients/scheduling/api.h"
#include "services/plant_book/plant_book.h"

namespace cohort::services::scheduling {

struct NewsItem {
  std::string subject;
  wire::Message body;
};

/// Returns the outstanding order that the command refers to, or that a track-out or abort ends.
/// Call before applying the command.
std::optional<dispatch::Order> order_named(const dispatch::Book& book,
                                           const dispatch::Command& command);

/// Builds the news for an applied command. `order` is the earlier result of order_named(), or null.
std::vector<NewsItem> news_of(const dispatch::Book& book, const dispatch::Command& command,
                              const dispatch::Order* order, const dispatch::Applied& applied);

/// Returns the news for all conditions that are still active: held lots and warnings. The alarm
/// service polls this, so the number of lots and the length of their reasons are limited to what it
/// can show.
std::vector<news::Standing> standing_of(const dispatch::PlantBook& plant);
/// Builds the news item reporting that the plant file was rejected at startup. An empty `refusal`
/// clears the alarm.
NewsItem file_refusal_news(const std::string& refusal);

/// The last posted state of the active lots and the stations.
class PostedRows {
 public:
  /// Size and interval of the parts of a snapshot. Posting a large plant at once would overrun the
  /// news service's back issues, and delay the jobs that a new oldest member has to resend.
  static constexpr std::size_t kRowsPerPart = 500;
  static constexpr Duration kPartInterval = millis(50);

  /// Attaches the changed rows to a command's news items, and creates extra items if the rows do
  /// not fit. Must be called after every command.
  void add_changes(const dispatch::Book& book, const dispatch::ChangedRows& changed,
                   std::vector<NewsItem>& items);
  /// Starts a snapshot of all active lots, followed by all stations, and returns its first part.
  std::vector<NewsItem> all(const dispatch::Book& book);
  bool has_next_part() const { return !pending_lots_.empty() || next_station_ < stations_.size(); }
  /// Returns the next part of the snapshot, with the rows as they are now.
  std::vector<NewsItem> next_part(const dispatch::Book& book);

 private:
  /// Pairs of a message field name and a row for that field.
  using Rows = std::vector<std::pair<const char*, wire::Message>>;
  Rows changed_rows(const dispatch::Book& book, const dispatch::ChangedRows& changed);
  void add_lot(const dispatch::Book& book, const std::string& name, Rows& rows);
  void add_stations(const dispatch::Book& book, const dispatch::ChangedRows& changed, Rows& rows);

  std::map<std::string, LotRow> lots_;
  std::vector<StationRow> stations_;
  std::deque<std::string> pending_lots_;  ///< Lots that the snapshot has yet to post.
  std::size_t next_station_ = 0;          ///< First station that the snapshot has yet to post.
};

}  // namespace cohort::services::scheduling
