/// Builds the news of the jobs that people track in and out (docs/rules/jobs.md).
#pragma once

#include <vector>

#include "services/plant_book/state/book.h"
#include "services/plant_book/types/command.h"

namespace cohort::services::scheduling {

struct NewsItem;

/// Appends the news of an accepted track-in, track-out, abort or undo. `order` is the lot's order
/// before the command, or null.
void add_tracking_news(const dispatch::Book& book, const dispatch::Command& command,
                       const dispatch::Order* order, const dispatch::Applied& applied,
                       std::vector<NewsItem>& items);

}  // namespace cohort::services::scheduling
