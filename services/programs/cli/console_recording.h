/// A part of the plant's record as a recording that cohort-console plays
/// (services/clients/playback/README.md). Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "platform/config/plant_file.h"
#include "services/clients/playback/events.h"
#include "services/clients/recorder/api.h"

namespace cohort::cli {

class ConsoleRecording {
 public:
  using Write = std::function<void(std::string_view line)>;
  /// `table_every`: tables of lots and stations are written no more often. Requires: the plant file
  /// outlives the object.
  ConsoleRecording(const config::PlantFile& plant, Write write, Duration table_every = seconds(1));

  /// The plant as it was before the first entry, which comes at `at`.
  void begin(const services::recorder::Moment& moment, WallTime at);
  void add(const services::recorder::Entry& entry);
  /// The plant as it is after the last one.
  void end();

  const services::recorder::Moment& moment() const { return moment_; }

 private:
  void write_tables();
  void write_lots();
  void write_figures();
  void write_events(const std::vector<services::playback::Event>& events);
  void write_news(const services::recorder::Entry& entry);

  const config::PlantFile& plant_;
  Write write_;
  Duration table_every_;
  services::recorder::Moment moment_;
  WallTime tables_at_;
};

}  // namespace cohort::cli
