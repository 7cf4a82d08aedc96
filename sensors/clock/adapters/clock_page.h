/// The plant's time for every process of a host: a file that one process writes and all others map.
/// Readers never wait for the writer, and see its death as a bound that grows.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>

#include "platform/base/result.h"
#include "sensors/clock/reckoning.h"

namespace cohort::clock {

/// What the page's file holds (sensors/clock/README.md).
struct PageLayout;

/// The site's clock, as any process reads it. Costs about 0.1 us a call; no system call.
class ClockReader {
 public:
  /// Errors: kIo (there is no such file: no clock has run since the host was started), kVersion.
  static Result<ClockReader> open(const std::filesystem::path& path);

  /// Returns the current time interval and the clock's state. Never blocks. Within an epoch, the
  /// lower bound is monotonic across all processes, unless the writer is preempted just as it
  /// publishes a wider interval (sensors/clock/README.md).
  Now now() const;
  /// The moment has certainly come, has certainly not come yet.
  bool after(std::int64_t time_ns) const { return now().is_after(time_ns); }
  bool before(std::int64_t time_ns) const { return now().is_before(time_ns); }

  /// The time until after() is true, without further news; none: there is no time.
  std::optional<Duration> certain_in(std::int64_t time_ns) const;
  /// Returns true once after() is, false if there is still no time after `patience`.
  /// Blocks: so long.
  bool wait_until_certain(std::int64_t time_ns, Duration patience = seconds(10)) const;

 private:
  friend class ClockPage;
  explicit ClockReader(std::shared_ptr<const PageLayout> page) : page_(std::move(page)) {}
  Reckoning load(HostTime& moment) const;

  std::shared_ptr<const PageLayout> page_;
};

/// The writing side: one process at a time.
class ClockPage {
 public:
  /// Goes on with the file of a writer before; makes a new one if the host was started since.
  /// Errors: kIo, kAlreadyExists (another process writes it).
  static Result<ClockPage> open(const std::filesystem::path& path);

  /// The present content for readers; before the first writing its state is unknown.
  Reckoning published() const;
  /// A clock that does not know the time yet leaves to readers what a clock before it knew.
  void publish(const Reckoning& next);

 private:
  explicit ClockPage(std::shared_ptr<PageLayout> page) : page_(std::move(page)) {}
  std::shared_ptr<PageLayout> page_;
};

}  // namespace cohort::clock
