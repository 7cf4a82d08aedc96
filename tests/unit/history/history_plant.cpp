#include "unit/history/history_plant.h"

#include <fmt/format.h>

#include <filesystem>

#include "platform/tools/group_rpc.h"

namespace cohort::sensors {

namespace {

namespace fs = std::filesystem;

/// Waits for each digest in real time, so that the speed of the writer thread does not change what
/// happens in virtual time. Forwards everything else.
class SynchronousStore final : public Store {
 public:
  explicit SynchronousStore(Store& store) : store_(store) {}

  std::future<Result<StoreDigest>> digest(HourPage page) override {
    auto digest = store_.digest(page);
    digest.wait();
    return digest;
  }

  Result<SensorId> declare(const SensorInfo& info) override { return store_.declare(info); }
  Result<void> append(SensorId sensor, const Reading& reading) override {
    return store_.append(sensor, reading);
  }
  Result<void> append_chunks(SensorChunks chunks) override {
    return store_.append_chunks(std::move(chunks));
  }
  Result<void> append_event(const Event& event) override { return store_.append_event(event); }
  Result<void> append_progress(const std::map<SensorId, Progress>& progress) override {
    return store_.append_progress(progress);
  }
  Result<void> withdraw(const Withdrawal& withdrawal) override {
    return store_.withdraw(withdrawal);
  }
  std::int64_t withdrawn() const override { return store_.withdrawn(); }
  bool is_withdrawing() const override { return store_.is_withdrawing(); }
  Result<void> flush() override { return store_.flush(); }
  void adopt_horizon(DataClass which, WallTime horizon, std::uint64_t correction) override {
    store_.adopt_horizon(which, horizon, correction);
  }
  StoreNeeds needs() const override { return store_.needs(); }
  void resolve_damage(std::int64_t last_damage, bool is_repaired) override {
    store_.resolve_damage(last_damage, is_repaired);
  }
  void mark_summarized(std::int64_t hour, std::uint64_t change) override {
    store_.mark_summarized(hour, change);
  }
  void finish_upgrade() override { store_.finish_upgrade(); }
  SensorIds sensors_from(const std::string& first, std::size_t limit) const override {
    return store_.sensors_from(first, limit);
  }
  SensorState state(SensorId sensor) const override { return store_.state(sensor); }
  WallTime complete_from(DataClass which) const override { return store_.complete_from(which); }
  ChangedHours changed_hours(std::int64_t first, std::int64_t last) const override {
    return store_.changed_hours(first, last);
  }
  Result<void> visit_runs(SensorId sensor, WallTime from, WallTime to, const Offer& offer,
                          const Visitor& visitor) const override {
    return store_.visit_runs(sensor, from, to, offer, visitor);
  }
  Result<std::vector<Chunk>> read_chunks(SensorId sensor, WallTime from,
                                         WallTime to) const override {
    return store_.read_chunks(sensor, from, to);
  }
  Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                    std::size_t limit) const override {
    return store_.events(from, to, filter, limit);
  }

 private:
  Store& store_;
};

fs::path snapshot_folder(const SqliteOptions& options) {
  return options.path.parent_path() / "snapshot";
}

void take_snapshot(const SqliteOptions& options) {
  const fs::path snapshot = snapshot_folder(options);
  fs::remove_all(snapshot);
  fs::create_directory(snapshot);
  for (const auto& entry : fs::directory_iterator(store_folder(options.path))) {
    // SQLite rebuilds the shared memory. A reader that closes a volume may delete its empty WAL.
    std::error_code ignored;
    if (entry.path().string().ends_with("-shm")) continue;
    fs::copy_file(entry.path(), snapshot / entry.path().filename(), ignored);
  }
}

HourDigests hours_of_class(const StoreDigest& digest, DataClass which, std::int64_t first_hour) {
  HourDigests hours = digest.result_hours;
  if (which == DataClass::kReadings) {
    hours = digest.hours;
    subtract_hours(hours, digest.result_hours);
  }
  hours.erase(hours.begin(), hours.lower_bound(first_hour));
  return hours;
}

template <typename T>
task::Task<void> store_result(task::Task<T> task, std::shared_ptr<std::optional<T>> result) {
  *result = co_await std::move(task);
}

}  // namespace

HistoryPlant::HistoryPlant(std::uint32_t level) : group_(level) {
  group_.reads = false;
  for (const std::uint16_t site : kSites) {
    Host& own = host(site);
    const fs::path folder = folder_.filePath(QString::number(site)).toStdString();
    fs::create_directory(folder);
    own.options.path = folder / "sensors.db";
    own.options.wall_now = [this, &own] { return WallTime{now_ns_ + own.clock_error_ns}; };
    own.options.monotonic_now = [this] { return MonotonicTime(Duration(now_ns_)); };
    own.options.maintenance_interval = seconds(3'600);  // Real time must not matter.
    own.options.on_work = [&own](StoreWork work) {
      if (work == own.snapshot_work && --own.works_to_snapshot == 0) take_snapshot(own.options);
    };
    own.options.log = [&own](std::string_view text) {
      const std::scoped_lock lock(own.log_mutex);
      own.log += fmt::format("{}\n", text);
    };
  }
}

template <typename T>
Result<T> HistoryPlant::finish(task::Task<Result<T>> task) {
  const auto result = std::make_shared<std::optional<Result<T>>>();
  client_->spawn(store_result(std::move(task), result));
  daemons().run_until([&result] { return result->has_value(); });
  return result->value_or(make_error(Errc::kTimedOut, "the client received no reply"));
}

// ---- hosts

void HistoryPlant::start(std::uint16_t site) {
  Host& own = host(site);
  auto opened = SqliteStore::open(own.options);
  COHORT_ASSERT(opened.has_value(), opened.error().text.c_str());
  own.store = std::move(*opened);
  own.synchronous_store = std::make_unique<SynchronousStore>(*own.store);
  group_.open(site, *own.synchronous_store, own.options.wall_now);
}

bool HistoryPlant::stop(std::uint16_t site) {
  Host& own = host(site);
  for (const std::string& line : group_.members.at(site)->said) own.options.log(line);
  own.options.log("-- stopped");
  group_.kill(site);
  own.synchronous_store.reset();
  own.store.reset();
  own.works_to_snapshot = 0;
  if (!fs::exists(snapshot_folder(own.options))) return false;
  fs::remove_all(store_folder(own.options.path));
  fs::rename(snapshot_folder(own.options), store_folder(own.options.path));
  return true;
}

void HistoryPlant::replace_disk(std::uint16_t site) {
  fs::remove_all(store_folder(options(site).path));
}

bool HistoryPlant::is_whole(std::uint16_t site) const {
  const auto member = group_.members.find(site);
  return member != group_.members.end() && member->second->up() &&
         member->second->service->is_whole();
}

std::string HistoryPlant::log(std::uint16_t site) {
  const std::scoped_lock lock(host(site).log_mutex);
  std::string text = host(site).log;
  if (!is_running(site)) return text;
  for (const std::string& line : group_.members.at(site)->said) text += line + "\n";
  return text;
}

// ---- time

void HistoryPlant::run(Duration duration) {
  for (const MonotonicTime end = daemons().now() + duration; daemons().now() < end;) {
    group_.read();  // Connects the stations to their collectors.
    daemons().run(std::min<Duration>(millis(100), end - daemons().now()));
    for (const auto& [site, member] : group_.members) store(site).flush().value();
  }
}

std::string HistoryPlant::difference() {
  std::map<std::uint16_t, StoreDigest> digests;
  for (const auto& [site, member] : group_.members) {
    if (!is_whole(site)) return fmt::format("site {} has not caught up", site);
    const StoreNeeds needs = store(site).needs();
    if (needs.repair) return fmt::format("site {} has unresolved damage", site);
    if (needs.statistics) return fmt::format("site {} waits for run statistics", site);
    digests[site] = digest(site);
  }
  for (const DataClass which : kDataClasses) {
    std::int64_t first_hour = 0;
    for (const auto& [site, own] : digests) {
      first_hour = std::max(first_hour, first_full_hour(own.usage[which].complete_from));
    }
    const HourDigests expected = hours_of_class(digests.begin()->second, which, first_hour);
    for (const auto& [site, own] : digests) {
      HourDigests different = hours_of_class(own, which, first_hour);
      if (different == expected) continue;
      subtract_hours(different, expected);
      return fmt::format("site {} differs in class {} in {} hours from hour {}", site,
                         static_cast<int>(which), different.size(),
                         different.begin()->first - hour_of(kHistoryStart));
    }
  }
  return {};
}

std::string HistoryPlant::synchronize() {
  const MonotonicTime deadline = daemons().now() + seconds(60);
  // Another member may still fetch what only the last one to catch up has, so check twice.
  for (int in_sync = 0; in_sync < 2 && daemons().now() < deadline;) {
    run(millis(300));
    in_sync = difference().empty() ? in_sync + 1 : 0;
  }
  return difference();
}

// ---- clients

client::Destinations HistoryPlant::to_group() {
  if (client_ == nullptr || !client_->alive()) {
    client_ = &daemons().open(1, "person");
    finish(client_->process().connect()).value();
  }
  client::Destinations to;
  to.groups.push_back(finish(client_->process().look_up(protocol::kGroup)).value().group);
  return to;
}

bool HistoryPlant::collect(const SensorInfo& sensor, const Reading& reading) {
  const auto site = group_.collectors.find(sensor.station);
  if (site == group_.collectors.end()) return false;
  return group_.members.at(site->second)->service->outbox().add(sensor, reading, now()).has_value();
}

client::Message HistoryPlant::change(ChangeRequest request) {
  request.at = now();
  request.who = "anna";
  client::Message message = wire::to_message(request);
  message.set("level", change_level);
  const GroupId group = to_group().groups.front();
  return finish(tools::update_data(client_->process(), group, protocol::kChange, std::move(message),
                                   tools::UpdateMode::kDurable))
      .value_or(client::Message());
}

std::int64_t HistoryPlant::begin_import(const ReadingRange& range) {
  to_group();
  ChangeRequest request{.change = "import", .text = "log.csv", .from = range.from, .to = range.to};
  request.importer = client_->process().id();
  request.stretches = {range};
  return change(std::move(request)).integer("import");
}

bool HistoryPlant::import(const SensorInfo& sensor, const std::vector<Reading>& readings) {
  const Batch batch{.sent = now(), .sensors = {sensor}, .readings = {{sensor.name, readings}}};
  client::Message message;
  message.set("batch", wire::pack(batch));
  tools::CallOptions options;
  options.order = client::Order::kTotal;
  client::Destinations to = to_group();
  const auto replies = finish(tools::call(client_->process(), std::move(to), protocol::kImport,
                                          std::move(message), options));
  return replies && replies->front().message.flag("ok");
}

void HistoryPlant::multicast(std::uint8_t entry, const client::Message& message) {
  client::Destinations to = to_group();
  client_->process().multicast(client::Order::kTotal, std::move(to), entry, message).value();
  run(millis(20));
}

Result<client::Message> HistoryPlant::call(std::uint16_t site, std::uint8_t entry,
                                           client::Message message) {
  if (client_ == nullptr || !client_->alive()) to_group();
  client::Destinations to;
  to.processes.push_back(group_.members.at(site)->app->process().id());
  const auto replies =
      finish(tools::call(client_->process(), std::move(to), entry, std::move(message)));
  if (!replies) return std::unexpected(replies.error());
  return replies->front().message;
}

}  // namespace cohort::sensors
