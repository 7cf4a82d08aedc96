#include "sensors/adapters/sqlite_store.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <system_error>
#include <thread>

#include "platform/base/assert.h"
#include "sensors/adapters/store_reader.h"
#include "sensors/adapters/store_writer.h"
#include "sensors/store/chunk_codec.h"
#include "sensors/store/limits.h"
#include "sensors/store/reading.h"
#include "sensors/store/removal.h"
#include "sensors/store/retention.h"

namespace cohort::sensors {

namespace {

/// How long the writer waits for more before it writes: bounds the number of transactions.
constexpr auto kGather = std::chrono::milliseconds(50);
/// How often a failed disk is tried again.
constexpr auto kRetry = std::chrono::seconds(1);

/// What it concerns is all that came before.
bool ends_batch(const Change& change) {
  return std::holds_alternative<DigestChange>(change) ||
         std::holds_alternative<WithdrawChange>(change);
}

const DigestChange* digest_at_end(const std::vector<Change>& batch) {
  return batch.empty() ? nullptr : std::get_if<DigestChange>(&batch.back());
}

/// Held while the store is open, so that no other process writes to the same files.
class FileLock {
 public:
  static Result<std::unique_ptr<FileLock>> take(const std::string& path) {
    auto lock = std::make_unique<FileLock>();
    lock->file_ = ::open(path.c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0600);
    if (lock->file_ >= 0 && ::flock(lock->file_, LOCK_EX | LOCK_NB) == 0) return lock;
    const bool is_taken = lock->file_ >= 0 && errno == EWOULDBLOCK;
    return make_error(Errc::kIo, path + (is_taken ? ": another process is writing to this store"
                                                  : " cannot be locked: " +
                                                        std::system_category().message(errno)));
  }
  FileLock() = default;
  FileLock(const FileLock&) = delete;
  FileLock& operator=(const FileLock&) = delete;
  ~FileLock() {
    if (file_ >= 0) ::close(file_);
  }

 private:
  int file_ = -1;
};

}  // namespace

struct SqliteStore::Parts {
  Parts(StoreReader beside, std::unique_ptr<FileLock> its_lock, SqliteOptions its_options,
        const StoreSize& its_size)
      : file_lock(std::move(its_lock)),
        options(std::move(its_options)),
        size(its_size),
        reader(std::move(beside)) {}

  const std::unique_ptr<FileLock> file_lock;
  const SqliteOptions options;
  const StoreSize size;

  // Used by the calling thread only.
  StoreReader reader;
  std::map<std::string, SensorId> names;
  std::int64_t withdrawn = 0;

  // Shared with the writing thread, under the mutex.
  mutable std::mutex mutex;
  std::condition_variable changed;
  std::deque<Change> queue;
  std::map<SensorId, Event> dropped;  ///< what the queue could not hold, one stretch a sensor
  SensorStates states;                ///< as of the last batch on disk, and of every declare()
  std::shared_ptr<SharedTails> tails;
  std::vector<std::int64_t> volumes;
  std::int64_t withdrawn_on_disk = 0;
  std::optional<Error> failure;
  std::optional<Error> trouble;  ///< the disk refuses writes now; it is tried again
  bool hurry = false;            ///< a caller waits in flush()
  bool busy = false;             ///< a batch is being written
  bool stopping = false;

  std::thread thread;

  std::optional<SensorId> find(const std::string& sensor) const;
  void run(std::optional<StoreWriter> writer);
  Result<Written> write(StoreWriter& writer, const std::vector<Change>& batch) const;
  Result<void> write_again(std::optional<StoreWriter>& writer, const std::vector<Change>& batch,
                           Error why, std::unique_lock<std::mutex>& lock);
  void fail(const Error& error, const std::vector<Change>& batch);
  void take_over(const StoreWriter& writer, const Written& written);
  std::vector<Change> take();
  Result<void> enqueue(Change change);
  void drop(const ReadingChange& lost);
};

/// Up to one batch from the head of the queue; the mutex is held.
std::vector<Change> SqliteStore::Parts::take() {
  std::vector<Change> batch;
  for (auto& [sensor, gap] : dropped) batch.push_back(EventChange{sensor, std::move(gap)});
  dropped.clear();
  bool has_readings = false;
  while (!queue.empty() && batch.size() < limits::kBatchReadings) {
    // A batch's events become visible first, but a run must not appear before its wafer values.
    const auto* const event = std::get_if<EventChange>(&queue.front());
    if (has_readings && event != nullptr && event->event.kind == kRunRecord) break;
    has_readings = has_readings || std::holds_alternative<ReadingChange>(queue.front());
    batch.push_back(std::move(queue.front()));
    queue.pop_front();
    if (ends_batch(batch.back())) break;
  }
  return batch;
}

/// What the readers see; the mutex is held.
void SqliteStore::Parts::take_over(const StoreWriter& writer, const Written& written) {
  for (const SensorId sensor : written.changed) states[sensor] = writer.states().at(sensor);
  volumes = writer.volumes();
  withdrawn_on_disk = writer.withdrawn();
}

void SqliteStore::Parts::run(std::optional<StoreWriter> writer) {
  std::unique_lock lock(mutex);
  bool has_backlog = false;  // Changes left over from a batch have already waited once.
  while (true) {
    changed.wait(lock, [this] { return stopping || !queue.empty(); });
    if (queue.empty()) return;
    changed.wait_for(lock, kGather, [this, has_backlog] {
      return stopping || has_backlog || hurry || queue.size() >= limits::kBatchReadings;
    });
    const std::vector<Change> batch = take();
    has_backlog = !queue.empty();
    busy = true;
    lock.unlock();
    const auto written = write(*writer, batch);
    lock.lock();
    if (written) {
      take_over(*writer, *written);
    } else if (auto again = write_again(writer, batch, written.error(), lock); !again) {
      return fail(again.error(), batch);
    }
    busy = false;
    if (const auto* const asked = digest_at_end(batch)) {
      asked->answer->set_value(writer->digest());
    }
    changed.notify_all();
  }
}

/// In the room that there is.
Result<Written> SqliteStore::Parts::write(StoreWriter& writer,
                                          const std::vector<Change>& batch) const {
  const RoomDemand demand = options.demand ? options.demand() : RoomDemand::kNothing;
  if (demand == RoomDemand::kWait) {
    return make_error(Errc::kIo, "disk space is low and there are no older readings to delete");
  }
  if (demand == RoomDemand::kGiveUpOldest) {
    if (auto done = writer.give_up_oldest(); !done) return std::unexpected(done.error());
  }
  return writer.write(batch);
}

/// A disk that is full or away may come back: until then what comes waits in the queue, which
/// drops the oldest. What of the batch was written already is there once.
Result<void> SqliteStore::Parts::write_again(std::optional<StoreWriter>& writer,
                                             const std::vector<Change>& batch, Error why,
                                             std::unique_lock<std::mutex>& lock) {
  while (why.code == Errc::kIo && !stopping) {
    trouble = why;
    changed.notify_all();
    changed.wait_for(lock, kRetry, [this] { return stopping; });
    lock.unlock();
    writer.reset();  // it may have left a transaction open
    auto opened = StoreWriter::open(options.path, size);
    Result<Written> written = make_error(Errc::kIo, "");
    if (opened) {
      writer.emplace(std::move(*opened));
      writer->watch(options.on_work);
      written = write(*writer, batch);
    } else {
      written = std::unexpected(opened.error());
    }
    lock.lock();
    if (!written) {
      why = written.error();
      continue;
    }
    trouble.reset();
    take_over(*writer, {});
    for (const auto& [sensor, state] : writer->states()) states[sensor] = state;
    tails = writer->tails();
    return {};
  }
  return std::unexpected(why);
}

/// Writing has ended; the mutex is held.
void SqliteStore::Parts::fail(const Error& error, const std::vector<Change>& batch) {
  failure = error;
  queue.insert(queue.begin(), batch.begin(), batch.end());
  for (const Change& left : std::exchange(queue, {})) {
    const auto* const asked = std::get_if<DigestChange>(&left);
    if (asked != nullptr) asked->answer->set_value(std::unexpected(*failure));
  }
  busy = false;
  changed.notify_all();
}

/// Remembers that a reading is lost; the mutex is held.
void SqliteStore::Parts::drop(const ReadingChange& lost) {
  const WallTime time = lost.reading.time;
  Event alone{time, time, EventKind::kGap};
  const SensorInfo& info = states[lost.sensor].info;
  alone.station = info.station;
  alone.sensor = info.name;
  alone.text = "the disk was too slow";
  Event& gap = dropped.try_emplace(lost.sensor, std::move(alone)).first->second;
  gap.from = std::min(gap.from, time);
  gap.to = std::max(gap.to, time);
}

Result<void> SqliteStore::Parts::enqueue(Change change) {
  const std::lock_guard lock(mutex);
  if (failure) return std::unexpected(*failure);
  bool lost = false;
  if (queue.size() >= limits::kQueuedReadings) {
    // The oldest goes, and leaves a gap: the newest is what people watch.
    const auto oldest = std::ranges::find_if(
        queue, [](const Change& queued) { return std::holds_alternative<ReadingChange>(queued); });
    if (oldest != queue.end()) {
      drop(std::get<ReadingChange>(*oldest));
      queue.erase(oldest);
      lost = true;
    }
  }
  queue.push_back(std::move(change));
  // The writer waits only for the first change and for a full batch.
  if (queue.size() == 1 || queue.size() == limits::kBatchReadings) changed.notify_all();
  if (lost) {
    return make_error(Errc::kLimit, "the disk cannot keep up: dropped the oldest of " +
                                        std::to_string(limits::kQueuedReadings) +
                                        " queued readings");
  }
  return {};
}

SqliteStore::SqliteStore(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}

SqliteStore::~SqliteStore() {
  {
    const std::lock_guard lock(parts_->mutex);
    parts_->stopping = true;
  }
  parts_->changed.notify_all();
  if (parts_->thread.joinable()) parts_->thread.join();
}

Result<std::unique_ptr<SqliteStore>> SqliteStore::open(const SqliteOptions& options) {
  const StoreSize size{options.readings_kept > 0 ? options.readings_kept : limits::kReadingsKept,
                       options.sealed_at > 0 ? options.sealed_at : codec::kReadingsPerChunk};
  auto lock = FileLock::take(options.path.string() + ".lock");
  if (!lock) return std::unexpected(lock.error());
  auto writer = StoreWriter::open(options.path, size);
  if (!writer) return std::unexpected(writer.error());
  writer->watch(options.on_work);
  auto reader = StoreReader::open(options.path);
  if (!reader) return std::unexpected(reader.error());
  auto parts = std::make_unique<Parts>(std::move(*reader), std::move(*lock), options, size);
  parts->states = writer->states();
  parts->tails = writer->tails();
  parts->volumes = writer->volumes();
  parts->withdrawn = parts->withdrawn_on_disk = writer->withdrawn();
  for (const auto& [id, state] : parts->states) parts->names.emplace(state.info.name, id);
  Parts* shared = parts.get();
  parts->thread = std::thread([shared](StoreWriter owned) { shared->run(std::move(owned)); },
                              std::move(*writer));
  return std::unique_ptr<SqliteStore>(new SqliteStore(std::move(parts)));
}

Result<SensorId> SqliteStore::declare(const SensorInfo& info) {
  if (auto ok = check_info(info); !ok) return std::unexpected(ok.error());
  auto found = parts_->names.find(info.name);
  if (found == parts_->names.end()) {
    if (parts_->names.size() >= kMaxStoredSensors) {
      return make_error(Errc::kLimit, "cannot store sensor '" + info.name +
                                          "': the store has reached its limit of " +
                                          std::to_string(kMaxStoredSensors) + " sensors");
    }
    const SensorId id{static_cast<std::uint32_t>(parts_->names.size() + 1)};
    found = parts_->names.emplace(info.name, id).first;
  }
  const SensorId id = found->second;
  {
    const std::lock_guard lock(parts_->mutex);
    parts_->states[id].info = info;
  }
  if (auto ok = parts_->enqueue(DeclareChange{id, info}); !ok) {
    if (ok.error().code != Errc::kLimit) return std::unexpected(ok.error());
  }
  return id;
}

Result<void> SqliteStore::append(SensorId sensor, const Reading& reading) {
  return parts_->enqueue(ReadingChange{sensor, reading});
}

std::optional<SensorId> SqliteStore::Parts::find(const std::string& sensor) const {
  const auto found = names.find(sensor);
  if (found == names.end()) return std::nullopt;
  return found->second;
}

Result<void> SqliteStore::append_event(const Event& event) {
  auto complete = completed(event, parts_->names);
  if (!complete) return std::unexpected(complete.error());
  const auto sensor = parts_->find(event.sensor);
  auto added = parts_->enqueue(EventChange{sensor, std::move(*complete)});
  // A reading that had to make room is reported when readings are appended; the event itself is
  // kept.
  if (!added && added.error().code == Errc::kLimit) return {};
  return added;
}

Result<void> SqliteStore::append_progress(const std::map<SensorId, Progress>& progress) {
  auto added = parts_->enqueue(ProgressChange{progress});
  if (!added && added.error().code == Errc::kLimit) return {};
  return added;
}

Result<void> SqliteStore::withdraw(const Withdrawal& withdrawal) {
  if (withdrawal.number <= parts_->withdrawn) return {};
  parts_->withdrawn = withdrawal.number;
  auto added = parts_->enqueue(WithdrawChange{withdrawal});
  if (!added && added.error().code == Errc::kLimit) return {};
  return added;
}

std::int64_t SqliteStore::withdrawn() const {
  return parts_->withdrawn;
}

bool SqliteStore::is_withdrawing() const {
  const std::lock_guard lock(parts_->mutex);
  return parts_->withdrawn_on_disk != parts_->withdrawn;
}

std::future<Result<StoreDigest>> SqliteStore::digest() {
  const auto answer = std::make_shared<std::promise<Result<StoreDigest>>>();
  const auto added = parts_->enqueue(DigestChange{answer});
  if (!added && added.error().code != Errc::kLimit) {
    answer->set_value(std::unexpected(added.error()));
  }
  return answer->get_future();
}

Result<void> SqliteStore::flush() {
  std::unique_lock lock(parts_->mutex);
  parts_->hurry = true;
  parts_->changed.notify_all();
  parts_->changed.wait(lock, [this] {
    return parts_->failure || parts_->trouble || (parts_->queue.empty() && !parts_->busy);
  });
  parts_->hurry = false;
  if (parts_->failure) return std::unexpected(*parts_->failure);
  if (parts_->trouble) return std::unexpected(*parts_->trouble);
  return {};
}

std::optional<Error> SqliteStore::trouble() const {
  const std::lock_guard lock(parts_->mutex);
  return parts_->trouble;
}

std::map<std::string, SensorId> SqliteStore::sensors() const {
  return parts_->names;
}

SensorState SqliteStore::state(SensorId sensor) const {
  const std::lock_guard lock(parts_->mutex);
  const auto found = parts_->states.find(sensor);
  COHORT_ASSERT(found != parts_->states.end(), "the sensor must have been declared");
  return found->second;
}

Result<void> SqliteStore::visit_runs(SensorId sensor, WallTime from, WallTime to,
                                     const Offer& offer, const Visitor& visitor) const {
  std::vector<Reading> tail;
  std::vector<std::int64_t> volumes;
  {
    const std::lock_guard lock(parts_->mutex);
    volumes = parts_->volumes;
    const std::lock_guard tails_lock(parts_->tails->mutex);
    const auto found = parts_->tails->readings.find(sensor);
    if (found != parts_->tails->readings.end()) {
      const auto first = std::ranges::lower_bound(found->second, from, {}, &Reading::time);
      const auto last = std::ranges::upper_bound(found->second, to, {}, &Reading::time);
      if (first < last) tail.assign(first, last);
    }
  }
  return parts_->reader.visit(sensor, from, to, volumes, std::move(tail), offer, visitor);
}

Result<std::vector<Event>> SqliteStore::events(WallTime from, WallTime to,
                                               const EventFilter& filter, std::size_t limit) const {
  const auto sensor = parts_->find(filter.sensor);
  if (!sensor && !filter.sensor.empty()) return std::vector<Event>();
  return parts_->reader.events(from, to, filter, sensor, limit);
}

}  // namespace cohort::sensors
