/// Polls the status of all hosts. Runs only on the client's event loop.
#pragma once

#include <QHash>
#include <functional>

#include "console/bridge/live/host_absences.h"
#include "console/models/state/plant_event.h"
#include "platform/client/adapters/host.h"
#include "platform/tools/news.h"

namespace cohort::console {

class HostReader {
 public:
  using Callback = std::function<void(decltype(PlantEvent::body))>;

  /// Requires: `host` outlives the reader.
  HostReader(client::Host& host, Callback callback) : host_(host), callback_(std::move(callback)) {}

  task::Task<void> run();
  /// Handles a news posting. Must be called for every posting.
  void handleNews(const tools::NewsItem& item) {
    absences_.handleNews(item.subject, item.body, item.posted);
  }

 private:
  task::Task<bool> readRecord();
  task::Task<HostTable> read();
  task::Task<void> pollRetention();

  client::Host& host_;
  Callback callback_;
  HostAbsences absences_;
  QHash<int, QList<HostRetention>> retention_;  ///< Keyed by site.
};

}  // namespace cohort::console
