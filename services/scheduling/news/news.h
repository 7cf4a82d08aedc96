/// Builds the news items for a command and for the lots and stations it changed
/// (services/news/api.h). Performs no I/O.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/wire/message.h"
#include "services/dispatch/plant_book.h"
#include "services/news/api.h"

namespace cohort::services::scheduling {

struct NewsItem {
  std::string subject;
  wire::Message body;
};

/// Returns the outstanding order that the command refers to. Call before applying the command.
std::optional<dispatch::Order> order_named(const dispatch::Book& book,
                                           const dispatch::Command& command);

/// Builds the news for an applied command. `order` is the earlier result of order_named(), or null.
std::vector<NewsItem> news_of(const dispatch::Book& book, const dispatch::Command& command,
                              const dispatch::Order* order, const dispatch::Applied& applied);

/// Returns the news for all conditions that are still active: held lots and warnings.
std::vector<news::Standing> standing_of(const dispatch::Book& book);
/// Builds the news item reporting that the plant file was rejected at startup. An empty `refusal`
/// clears the alarm.
NewsItem file_refusal_news(const std::string& refusal);

/// The last posted state of the active lots and the stations.
class PostedRows {
 public:
  /// Attaches the changed rows to a command's news items, and creates extra items if the rows do
  /// not fit. Must be called after every command.
  void add_changes(const dispatch::Book& book, const dispatch::ChangedRows& changed,
                   std::vector<NewsItem>& items);
  /// Returns news items with all stations and active lots, whether or not they have changed.
  std::vector<NewsItem> all(const dispatch::Book& book);

 private:
  /// Pairs of a message field name and a row for that field.
  using Rows = std::vector<std::pair<const char*, wire::Message>>;
  Rows changed_rows(const dispatch::Book& book, const dispatch::ChangedRows& changed);
  void add_lot(const dispatch::Book& book, const std::string& name, Rows& rows);
  void add_stations(const dispatch::Book& book, const dispatch::ChangedRows& changed, Rows& rows);

  std::map<std::string, dispatch::Lot> lots_;
  std::vector<dispatch::BookStation> stations_;
  std::map<std::string, dispatch::Obstacle> obstacles_;
};

}  // namespace cohort::services::scheduling
