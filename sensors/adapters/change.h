/// The changes that are queued for the store's writer, in their order. Private to this folder.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <variant>
#include <vector>

#include "platform/base/bytes.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

class StoreWriter;

struct DeclareChange {
  SensorId sensor;
  SensorInfo info;
};
struct ReadingChange {
  SensorId sensor;
  Reading reading;
};
/// Up to limits::kBatchReadings readings, which become one row of the journal.
using ReadingBatch = std::vector<ReadingChange>;
struct EventChange {
  std::optional<SensorId> sensor;  ///< that the event names
  Event event;
};
struct ProgressChange {
  std::map<SensorId, Progress> progress;
};
/// An operation that runs after all earlier changes are written.
struct WriterTask {
  std::function<Result<void>(StoreWriter&)> run;           ///< Repeated after an I/O error.
  std::function<void(const Error&)> on_failure = nullptr;  ///< Called if writing has ended.
};
using Change = std::variant<DeclareChange, ReadingBatch, EventChange, ProgressChange, WriterTask>;

/// Readings by sensor, sorted by time, with one for each timestamp.
using SeriesBySensor = std::map<SensorId, std::vector<Reading>>;

/// A batch as the journal has it (sensors/store/sensor-store.md): before there are enough readings
/// of a sensor for a chunk.
Bytes encode_journal(const ReadingBatch& batch);
/// Errors: kMalformed.
Result<ReadingBatch> decode_journal(ByteView bytes);

}  // namespace cohort::sensors
