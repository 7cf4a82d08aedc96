/// A temporary folder for tests that commit thousands of SQLite transactions.
#pragma once

#include <QDir>
#include <QFileInfo>
#include <QTemporaryDir>

namespace cohort::sensors {

/// Is in memory if possible, because waiting for the disk would take most of the test's time.
struct ScratchFolder : QTemporaryDir {
  ScratchFolder()
      : QTemporaryDir((QFileInfo("/dev/shm").isWritable() ? "/dev/shm" : QDir::tempPath()) +
                      "/history-test") {}
};

}  // namespace cohort::sensors
