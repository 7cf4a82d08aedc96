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
#include "sensors/store/removal.h"

namespace cohort::sensors {

namespace {

/// How long the writer waits for more before it writes: bounds the number of transactions.
constexpr auto kGather = std::chrono::milliseconds(50);
/// How often a failed disk is tried again.
constexpr auto kRetry = std::chrono::seconds(1);
/// Number of queued readings and other changes that are written without waiting, and together.
constexpr std::size_t kItemsPerWrite = 8 * limits::kBatchReadings;

std::size_t items_in(const Change& change) {
  const auto* const batch = std::get_if<ReadingBatch>(&change);
  return batch == nullptr ? 1 : batch->size();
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

Result<std::unique_ptr<StoreWriter>> open_and_convert(const SqliteOptions& options) {
  auto writer = StoreWriter::open(options);
  if (!writer) return writer;
  const auto is_usable = (*writer)->convert();
  if (!is_usable) {
    const Error error = (*writer)->explain(is_usable.error());
    const char* const advice =
        error.code == Errc::kIo ? "; the conversion of the old store needs as much free space as "
                                  "that store takes, and continues at the next start"
                                : "";
    return make_error(error.code, error.text + advice);
  }
  if (*is_usable) {
    if (auto ok = (*writer)->reopen_past(); !ok) return std::unexpected(ok.error());
    return writer;
  }
  writer->reset();
  // The rename is atomic, so a crash cannot leave volumes without their catalogue.
  const std::filesystem::path folder = store_folder(options.path);
  const std::filesystem::path unfinished = folder.string() + ".unfinished";
  std::error_code error;
  std::filesystem::remove_all(unfinished, error);
  std::filesystem::rename(folder, unfinished, error);
  if (error)
    return make_error(Errc::kIo, "cannot remove " + folder.string() + ": " + error.message());
  std::filesystem::remove_all(unfinished, error);
  return open_and_convert(options);
}

}  // namespace

std::filesystem::path store_folder(const std::filesystem::path& path) {
  return std::filesystem::path(path).replace_extension(".v4");
}

struct SqliteStore::Parts {
  Parts(std::unique_ptr<FileLock> its_lock, SqliteOptions its_options)
      : file_lock(std::move(its_lock)),
        options(std::move(its_options)),
        reader(store_folder(options.path)) {}

  const std::unique_ptr<FileLock> file_lock;
  const SqliteOptions options;

  // Used by the calling thread only.
  StoreReader reader;
  std::map<std::string, SensorId> names;
  std::vector<SensorInfo> infos;  ///< Indexed by index_of().
  std::int64_t withdrawn = 0;

  // Shared with the writing thread, under the mutex.
  mutable std::mutex mutex;
  std::condition_variable changed;
  std::deque<Change> queue;
  std::size_t queued_items = 0;
  std::map<SensorId, Event> dropped;  ///< what the queue could not hold, one stretch a sensor
  std::shared_ptr<SharedState> published;
  PerClass<WallTime> accepts_from;
  std::optional<Error> failure;
  std::optional<Error> trouble;  ///< the disk refuses writes now; it is tried again
  bool has_task = false;         ///< True if somebody may be waiting for a queued task.
  bool busy = false;             ///< a batch is being written
  bool stopping = false;

  std::thread thread;

  std::shared_ptr<SharedState> shared() const {
    const std::lock_guard lock(mutex);
    return published;
  }
  std::optional<SensorId> find(const std::string& sensor) const;
  Result<void> enqueue(Change change);
  Result<void> enqueue_task(std::function<Result<void>(StoreWriter&)> run);
  void drop_oldest();

  // ---- the writing thread
  void run(std::unique_ptr<StoreWriter> writer);
  std::vector<Change> take();
  Result<void> write(StoreWriter& writer, const std::vector<Change>& batch, bool maintains) const;
  Result<void> write_again(std::unique_ptr<StoreWriter>& writer, const std::vector<Change>& batch,
                           Error why, std::unique_lock<std::mutex>& lock);
  void fail(const Error& error, const std::vector<Change>& batch);
};

/// Takes the changes for one write, of which only the last can be a task. The mutex is held.
std::vector<Change> SqliteStore::Parts::take() {
  std::vector<Change> batch;
  for (auto& [sensor, gap] : std::exchange(dropped, {})) {
    batch.emplace_back(EventChange{sensor, std::move(gap)});
  }
  if (!batch.empty()) {
    // The gaps' sensors may be declared anywhere in the queue.
    for (const Change& queued : queue) {
      if (const auto* const declared = std::get_if<DeclareChange>(&queued))
        batch.emplace_back(*declared);
    }
  }
  bool has_readings = false;
  std::size_t items = 0;
  while (!queue.empty() && items < kItemsPerWrite) {
    // A batch's events become visible first, but a run must not appear before its wafer values.
    const auto* const event = std::get_if<EventChange>(&queue.front());
    if (has_readings && event != nullptr && event->event.kind == kRunRecord) break;
    has_readings = has_readings || std::holds_alternative<ReadingBatch>(queue.front());
    items += items_in(queue.front());
    batch.push_back(std::move(queue.front()));
    queue.pop_front();
    if (std::holds_alternative<WriterTask>(batch.back())) break;
  }
  queued_items -= items;
  has_task = has_task && !queue.empty();
  return batch;
}

void SqliteStore::Parts::run(std::unique_ptr<StoreWriter> writer) {
  using Clock = std::chrono::steady_clock;
  std::unique_lock lock(mutex);
  bool has_backlog = false;  // Changes left over from a batch have already waited once.
  Clock::time_point next_maintenance = Clock::now() + options.maintenance_interval;
  while (true) {
    changed.wait_until(lock, next_maintenance, [this] { return stopping || !queue.empty(); });
    if (stopping && queue.empty()) return;
    changed.wait_for(lock, kGather, [this, has_backlog] {
      return stopping || queue.empty() || has_backlog || has_task || queued_items >= kItemsPerWrite;
    });
    const std::vector<Change> batch = take();
    has_backlog = !queue.empty();
    busy = true;
    const bool maintains = !stopping && Clock::now() >= next_maintenance;
    lock.unlock();
    Result<void> written = write(*writer, batch, maintains);
    if (!written) written = std::unexpected(writer->explain(written.error()));
    if (maintains) next_maintenance = Clock::now() + options.maintenance_interval;
    lock.lock();
    if (!written) written = write_again(writer, batch, written.error(), lock);
    if (!written) return fail(written.error(), batch);
    accepts_from = published->accepts_from;
    busy = false;
    changed.notify_all();
  }
}

/// In the room that there is.
Result<void> SqliteStore::Parts::write(StoreWriter& writer, const std::vector<Change>& batch,
                                       bool maintains) const {
  const RoomDemand demand = options.demand ? options.demand() : RoomDemand::kNothing;
  if (demand == RoomDemand::kWait && !batch.empty()) {
    return make_error(Errc::kIo, "disk space is low and there are no older readings to delete");
  }
  if (demand == RoomDemand::kGiveUpOldest) {
    if (auto ok = writer.give_up_oldest(); !ok) return ok;
  }
  if (auto ok = maintains ? writer.maintain() : Result<void>(); !ok || batch.empty()) return ok;
  if (auto ok = writer.write(batch); !ok) return ok;
  // The task comes last, so that it is not repeated once it has succeeded.
  const auto* const task = std::get_if<WriterTask>(&batch.back());
  return task == nullptr ? Result<void>() : task->run(writer);
}

/// A disk that is full or away may come back: until then what comes waits in the queue, which
/// drops the oldest. What of the batch was written already is there once.
Result<void> SqliteStore::Parts::write_again(std::unique_ptr<StoreWriter>& writer,
                                             const std::vector<Change>& batch, Error why,
                                             std::unique_lock<std::mutex>& lock) {
  // A corrupt volume has been set aside by now, so the first attempt need not wait.
  for (bool is_first = true; why.code == Errc::kIo && (is_first || !stopping); is_first = false) {
    if (!is_first) {
      trouble = why;
      changed.notify_all();
      changed.wait_for(lock, kRetry, [this] { return stopping; });
    }
    lock.unlock();
    writer.reset();
    auto opened = StoreWriter::open(options);
    Result<void> written = status_of(opened);
    if (opened) {
      writer = std::move(*opened);
      lock.lock();
      published = writer->shared();
      lock.unlock();
      written = write(*writer, batch, false);
      if (!written) written = std::unexpected(writer->explain(written.error()));
    }
    lock.lock();
    if (written) {
      trouble.reset();
      return {};
    }
    why = written.error();
  }
  return std::unexpected(why);
}

/// Writing has ended; the mutex is held.
void SqliteStore::Parts::fail(const Error& error, const std::vector<Change>& batch) {
  failure = error;
  queue.insert(queue.begin(), batch.begin(), batch.end());
  for (const Change& left : std::exchange(queue, {})) {
    const auto* const task = std::get_if<WriterTask>(&left);
    if (task != nullptr && task->on_failure) task->on_failure(error);
  }
  busy = false;
  changed.notify_all();
}

/// Replaces the oldest queued readings with gaps, because the newest are what people watch.
/// The mutex is held.
void SqliteStore::Parts::drop_oldest() {
  const auto oldest = std::ranges::find_if(
      queue, [](const Change& queued) { return std::holds_alternative<ReadingBatch>(queued); });
  if (oldest == queue.end()) return;
  for (const auto& [sensor, reading] : std::get<ReadingBatch>(*oldest)) {
    const SensorInfo& info = infos[index_of(sensor)];
    const WallTime time = reading.time;
    Event alone{time, time, EventKind::kGap, info.station, info.name, {}, "the disk was too slow"};
    Event& gap = dropped.try_emplace(sensor, std::move(alone)).first->second;
    gap.from = std::min(gap.from, time);
    gap.to = std::max(gap.to, time);
  }
  queued_items -= items_in(*oldest);
  // Progress is repeated, so the reports about the dropped readings can go too.
  auto end = std::next(oldest);
  for (; end != queue.end() && std::holds_alternative<ProgressChange>(*end); ++end) --queued_items;
  queue.erase(oldest, end);
}

Result<void> SqliteStore::Parts::enqueue(Change change) {
  const std::lock_guard lock(mutex);
  if (failure) return std::unexpected(*failure);
  const bool is_task = std::holds_alternative<WriterTask>(change);
  has_task = has_task || is_task;
  queue.push_back(std::move(change));
  if (++queued_items == kItemsPerWrite || queue.size() == 1 || is_task) changed.notify_all();
  return {};
}

Result<void> SqliteStore::Parts::enqueue_task(std::function<Result<void>(StoreWriter&)> run) {
  return enqueue(WriterTask{std::move(run)});
}

std::optional<SensorId> SqliteStore::Parts::find(const std::string& sensor) const {
  const auto found = names.find(sensor);
  if (found == names.end()) return std::nullopt;
  return found->second;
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
  auto lock = FileLock::take(options.path.string() + ".lock");
  if (!lock) return std::unexpected(lock.error());
  auto writer = open_and_convert(options);
  if (!writer) return std::unexpected(writer.error());
  auto parts = std::make_unique<Parts>(std::move(*lock), options);
  parts->published = (*writer)->shared();
  parts->withdrawn = parts->published->withdrawn;
  parts->accepts_from = parts->published->accepts_from;
  parts->infos = (*writer)->sensors();
  for (std::size_t index = 0; index < parts->infos.size(); ++index) {
    parts->names.emplace(parts->infos[index].name, sensor_with_index(index));
  }
  parts->thread = std::thread(&Parts::run, parts.get(), std::move(*writer));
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
    found = parts_->names.emplace(info.name, sensor_with_index(parts_->infos.size())).first;
    parts_->infos.emplace_back();
  }
  const SensorId id = found->second;
  parts_->infos[index_of(id)] = info;
  if (auto ok = parts_->enqueue(DeclareChange{id, info}); !ok) return std::unexpected(ok.error());
  return id;
}

Result<void> SqliteStore::append(SensorId sensor, const Reading& reading) {
  Parts& parts = *parts_;
  COHORT_ASSERT(index_of(sensor) < parts.infos.size(), "the sensor must have been declared");
  const std::lock_guard lock(parts.mutex);
  if (parts.failure) return std::unexpected(*parts.failure);
  const bool overflows = parts.queued_items >= limits::kQueuedReadings;
  if (overflows) parts.drop_oldest();
  const bool was_empty = parts.queue.empty();
  auto* batch = was_empty ? nullptr : std::get_if<ReadingBatch>(&parts.queue.back());
  if (batch == nullptr || batch->size() == limits::kBatchReadings) {
    batch = &std::get<ReadingBatch>(parts.queue.emplace_back(ReadingBatch()));
  }
  batch->push_back({sensor, reading});
  if (++parts.queued_items == kItemsPerWrite || was_empty) parts.changed.notify_all();
  if (overflows) {
    return make_error(Errc::kLimit, "the disk cannot keep up: dropped the oldest of " +
                                        std::to_string(limits::kQueuedReadings) +
                                        " queued readings");
  }
  // The writer rejects such a reading itself, and moves the horizon if necessary.
  if (reading.time < parts.accepts_from.readings &&
      reading.time < parts.accepts_from[class_of(parts.infos[index_of(sensor)])]) {
    return make_error(Errc::kRefused, "readings are dated before the period that is retained");
  }
  return {};
}

Result<void> SqliteStore::append_chunks(SensorChunks chunks) {
  return parts_->enqueue_task(
      [copies = std::move(chunks)](StoreWriter& writer) { return writer.add_copies(copies); });
}

Result<void> SqliteStore::append_event(const Event& event) {
  auto complete = completed(event, parts_->names);
  if (!complete) return std::unexpected(complete.error());
  return parts_->enqueue(EventChange{parts_->find(event.sensor), std::move(*complete)});
}

Result<void> SqliteStore::append_progress(const std::map<SensorId, Progress>& progress) {
  parts_->reader.refresh(*parts_->shared());
  return parts_->enqueue(ProgressChange{progress});
}

Result<void> SqliteStore::withdraw(const Withdrawal& withdrawal) {
  if (withdrawal.number <= parts_->withdrawn) return {};
  parts_->withdrawn = withdrawal.number;
  return parts_->enqueue_task(
      [withdrawal](StoreWriter& writer) { return writer.withdraw(withdrawal); });
}

std::int64_t SqliteStore::withdrawn() const {
  return parts_->withdrawn;
}

bool SqliteStore::is_withdrawing() const {
  const auto shared = parts_->shared();
  const std::lock_guard lock(shared->mutex);
  return shared->withdrawn != parts_->withdrawn;
}

std::future<Result<StoreDigest>> SqliteStore::digest(HourPage page) {
  parts_->reader.refresh(*parts_->shared());
  const auto answer = std::make_shared<std::promise<Result<StoreDigest>>>();
  const auto run = [answer, page](StoreWriter& writer) {
    Result<StoreDigest> digest = writer.digest(page);
    if (!digest) return status_of(digest);
    answer->set_value(std::move(digest));
    return Result<void>();
  };
  const auto fail = [answer](const Error& error) { answer->set_value(std::unexpected(error)); };
  auto future = answer->get_future();
  if (const auto added = parts_->enqueue(WriterTask{run, fail}); !added) fail(added.error());
  return future;
}

// A store that has failed reports that at the next append, so these functions ignore it.

void SqliteStore::adopt_horizon(DataClass which, WallTime horizon, std::uint64_t correction) {
  static_cast<void>(parts_->enqueue_task(
      [=](StoreWriter& writer) { return writer.adopt_horizon(which, horizon, correction); }));
}

void SqliteStore::resolve_damage(std::int64_t last_damage, bool is_repaired) {
  static_cast<void>(parts_->enqueue_task(
      [=](StoreWriter& writer) { return writer.resolve_damage(last_damage, is_repaired); }));
}

void SqliteStore::mark_summarized(std::int64_t hour, std::uint64_t change) {
  static_cast<void>(parts_->enqueue_task(
      [=](StoreWriter& writer) { return writer.mark_summarized(hour, change); }));
}

void SqliteStore::finish_upgrade() {
  static_cast<void>(parts_->enqueue_task(&StoreWriter::finish_upgrade));
}

Result<void> SqliteStore::flush() {
  if (auto trouble_now = trouble()) return std::unexpected(*trouble_now);
  const auto apply_limits = [](StoreWriter& writer) { return writer.apply_limits(); };
  if (auto ok = parts_->enqueue_task(apply_limits); !ok) return ok;
  std::unique_lock lock(parts_->mutex);
  parts_->changed.wait(lock, [this] {
    return parts_->failure || parts_->trouble || (parts_->queue.empty() && !parts_->busy);
  });
  if (parts_->failure) return std::unexpected(*parts_->failure);
  if (parts_->trouble) return std::unexpected(*parts_->trouble);
  return {};
}

std::optional<Error> SqliteStore::trouble() const {
  const std::lock_guard lock(parts_->mutex);
  return parts_->trouble;
}

StoreNeeds SqliteStore::needs() const {
  const auto shared = parts_->shared();
  const std::lock_guard lock(shared->mutex);
  return {.repair = !shared->damage.empty() || !shared->suspects.empty(),
          .statistics = shared->waits_for_statistics};
}

SensorIds SqliteStore::sensors_from(const std::string& first, std::size_t limit) const {
  return copy_range(parts_->names, first, limit);
}

SensorState SqliteStore::state(SensorId sensor) const {
  const std::size_t index = index_of(sensor);
  COHORT_ASSERT(index < parts_->infos.size(), "the sensor must have been declared");
  const auto shared = parts_->shared();
  const std::lock_guard lock(shared->mutex);
  SensorState state = index < shared->sensors.size() ? shared->sensors[index].state : SensorState();
  state.info = parts_->infos[index];
  return state;
}

WallTime SqliteStore::complete_from(DataClass which) const {
  const auto shared = parts_->shared();
  const std::lock_guard lock(shared->mutex);
  return shared->complete_from[which];
}

ChangedHours SqliteStore::changed_hours(std::int64_t first, std::int64_t last) const {
  const auto shared = parts_->shared();
  const std::lock_guard lock(shared->mutex);
  const ChangedHours& all = shared->changed_hours;
  return {all.lower_bound(first), all.upper_bound(std::max(first - 1, last))};
}

Result<void> SqliteStore::visit_runs(SensorId sensor, WallTime from, WallTime to,
                                     const Offer& offer, const Visitor& visitor) const {
  return parts_->reader.visit(*parts_->shared(), {sensor, from, to}, offer, visitor);
}

Result<std::vector<Chunk>> SqliteStore::read_chunks(SensorId sensor, WallTime from,
                                                    WallTime to) const {
  const DigestSeed seed = digest_seed(parts_->infos.at(index_of(sensor)).name);
  return parts_->reader.read_chunks(*parts_->shared(), {sensor, from, to}, seed);
}

Result<std::vector<Event>> SqliteStore::events(WallTime from, WallTime to,
                                               const EventFilter& filter, std::size_t limit) const {
  const auto sensor = parts_->find(filter.sensor);
  if (!sensor && !filter.sensor.empty()) return std::vector<Event>();
  return parts_->reader.events(*parts_->shared(), from, to, filter, sensor, limit, parts_->infos);
}

}  // namespace cohort::sensors
