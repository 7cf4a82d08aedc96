/// Serves history requests from the sensor store and the plant's record, or from a recording.
#pragma once

#include "console/bridge/history/plant_record.h"
#include "console/models/history/history_question.h"
#include "platform/config/plant_file.h"
#include "sensors/api.h"
#include "services/clients/operators/api.h"

namespace cohort::console {

/// The data sources for history requests.
struct Past {
  sensors::Client store;
  /// Connection to the live plant. Null during playback, because news then comes from the
  /// recording.
  client::Process* plant = nullptr;
  PlantRecord* record = nullptr;            ///< Cache of the plant's record; null during playback.
  const config::PlantFile* file = nullptr;  ///< Null during playback.
  services::operators::Person person = {};  ///< The user; set only for a recall.
  bool isLog = false;  ///< True if `store` holds log files, and there is no plant.
};

/// Handles a history request. If the request fails, the reply contains the error message.
task::Task<HistoryAnswer> answerHistory(Past past, HistoryQuestion question);

}  // namespace cohort::console
