/// Reads a recording file line by line (services/clients/playback/README.md).
#pragma once

#include <QFile>

#include "console/bridge/recording/event_reader.h"

namespace cohort::console {

class RecordingFile : public EventReader {
 public:
  /// Opens the file. On failure, fault() returns the error.
  explicit RecordingFile(const QString& path);

  std::optional<PlantEvent> next() override;
  QString fault() const override { return fault_; }
  qint64 endMs() const override { return endMs_; }

 private:
  QFile file_;
  int line_ = 0;
  QString fault_;
  qint64 endMs_ = 0;
};

}  // namespace cohort::console
