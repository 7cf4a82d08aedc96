/// Messages with which a member copies chunks and events from another
/// (sensors/README.md#catching-up). They require feature::kLongHistory.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "platform/wire/message_fields.h"
#include "sensors/store/chunk.h"
#include "sensors/store/event.h"

namespace cohort::sensors {

/// Serializer for the elements of a list of events that may include records.
struct PackStoredEvent {
  void operator()(auto& io, auto& x) const {
    io.choice(x.kind, kRunStatistics), io(x.from), io.since(x.to, x.from);
    io.text(kMaxRecordBytes, x.station, x.sensor, x.who, x.text), io(x.value);
  }
};

enum class CopyPart : std::uint8_t { kTraces, kMeasurements, kEvents, kRuns, kStatistics };

/// Requests the readings, or the events that start, within [from, to].
struct CopyQuery {
  static constexpr std::uint8_t kEntry = 212;
  CopyPart part = CopyPart::kTraces;
  WallTime from = {};
  WallTime to = {};
  // The position of the page.
  std::string sensor = {};   ///< First sensor, in the order of names.
  WallTime start = {};       ///< Time at which that sensor's readings, or the events, continue.
  std::uint32_t offset = 0;  ///< Number of events at `start` that have been sent.
  bool operator==(const CopyQuery&) const = default;

  static void pack(auto& io, auto& x) {
    io.choice(x.part, CopyPart::kStatistics), io(x.from, x.to, x.start, x.offset);
    io.text(cohort::limits::kNameBytes, x.sensor);
    io.check(x.from.ns >= 0 && x.from <= x.to && x.to.ns <= limits::kTimeNs + kHourNs,
             "invalid time range");
  }
  static void fields(auto& io, auto& x) {
    io.packed("query", [&x](auto& all) { pack(all, x); });
  }
};

struct CopiedSensor {
  SensorInfo sensor;
  std::vector<Chunk> chunks = {};  ///< Sorted by start. Empty for a sensor that events refer to.
  bool operator==(const CopiedSensor&) const = default;
};

struct CopyPage {
  /// Size at which a page ends. Its last chunk or event may exceed it.
  static constexpr std::size_t kTargetBytes = 1024 * 1024;
  static constexpr std::size_t kMaxItems = 32'768;
  std::vector<CopiedSensor> sensors;
  std::vector<Event> events;
  std::optional<CopyQuery> next;  ///< Request for the next page, if there is one.
  std::int64_t withdrawn = 0;     ///< Latest withdrawal applied to this page.
  bool operator==(const CopyPage&) const = default;

  static void fields(auto& io, auto& x) {
    io("next", x.next), io("withdrawn", x.withdrawn);
    io.packed("rows", [&x](auto& rows) {
      rows.list(kMaxItems, x.sensors, [](auto& row, auto& each) {
        row(each.sensor), row.list(kMaxItems, each.chunks, PackChunk{});
      });
      rows.list(kMaxItems, x.events, PackStoredEvent{});
    });
  }

 private:
  struct PackChunk {
    void operator()(wire::Packer& io, const Chunk& chunk) const {
      io(chunk.header), io.text(0, std::string(chunk.bytes.begin(), chunk.bytes.end()));
    }
    void operator()(wire::Unpacker& io, Chunk& chunk) const {
      std::string bytes;
      io(chunk.header), io.text(kMaxChunkBytes, bytes);
      chunk.bytes.assign(bytes.begin(), bytes.end());
    }
  };
};

}  // namespace cohort::sensors
