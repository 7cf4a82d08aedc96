#include "tests/plant_sim/tool_link.h"

#include "stations/host/tool_profile.h"
#include "stations/model/equipment_tables.h"
#include "stations/station_words.h"

namespace cohort::plant_sim {

namespace {

using stations::JobState;
using stations::JobStatus;

constexpr Duration kLinkPollInterval = millis(50);
constexpr Duration kReplyTimeout = seconds(3);
/// How long a third-party tool retains a finished job.
constexpr PlantTime kJobRetention = 20 * stations::kPlantMinute;

JobStatus reported_status(const Tool& tool, const std::string& key, PlantTime now) {
  JobStatus status = tool.query(key);
  if (!tool.is_third_party) {
    status.memory_since_ns = tool.memory_since_ns;
    return status;
  }
  const bool is_old =
      status.state != JobState::kRunning && now > status.completed_ms + kJobRetention;
  if (is_old) status = {.key = key};
  status.forgets = true;
  status.started_ms = status.completed_ms = 0;
  return status;
}

class ToolLink final : public stations::Equipment, public std::enable_shared_from_this<ToolLink> {
 public:
  template <typename T>
  using Done = std::function<void(Result<T>)>;

  ToolLink(Context& context, Floor& floor, task::Scheduler& scheduler, const std::string& name,
           PrepareJob prepare)
      : context_(context),
        floor_(floor),
        scheduler_(scheduler),
        name_(name),
        prepare_(std::move(prepare)),
        random_(static_cast<std::uint64_t>(context.now().count()), name),
        profile_(stations::cohort_profile(floor.tool(name).model.moves())) {
    profile_.link.persistent = floor.tool(name).is_third_party;
    profile_.job.keeps_history = !profile_.link.persistent;
  }

  void start(const stations::Job& job, Done<stations::StartReply> done) override {
    auto act = [&floor = floor_, sent = is_up() ? prepare_(job) : PhysicalJob()](Tool& tool) {
      stations::StartReply reply = floor.start(sent);
      reply.status = reported_status(tool, sent.job.key, floor.clock());
      return reply;
    };
    call(std::move(done), std::move(act), Errc::kOutcomeUnknown);
  }

  void query(const std::string& key, Done<JobStatus> done) override {
    call(std::move(done),
         [&floor = floor_, key](Tool& tool) { return reported_status(tool, key, floor.clock()); });
  }

  bool read_records(Done<stations::StationRecords> done) override {
    if (floor_.tool(name_).is_third_party) return false;
    call(std::move(done), [](Tool& tool) {
      stations::StationRecords records = tool.machines().front().export_records();
      records.memory_since_ns = tool.memory_since_ns;
      return records;
    });
    return true;
  }

  void hold_recipe(const std::string& name, const std::string& body, Done<void> done) override {
    call(std::move(done), [name, body](Tool& tool) {
      tool.recipes[name] = body;
      return Result<void>();
    });
  }

  void read_recipe(const std::string& name, Done<std::optional<std::string>> done) override {
    call(std::move(done), [name](Tool& tool) {
      return tool.recipes.contains(name) ? std::optional(tool.recipes[name]) : std::nullopt;
    });
  }

  void locate(Done<std::string> done) override {
    call(std::move(done), [](Tool& tool) { return tool.machines().front().position(); });
  }

  void withdraw(const std::string& key, Done<void> done) override {
    call(std::move(done), [&floor = floor_, key](Tool& tool) {
      for (stations::Machine& vehicle : tool.machines()) vehicle.withdraw(key, floor.clock());
      return Result<void>();
    });
  }

  bool abort_job(const std::string& key, Done<void> done) override {
    call(std::move(done), [&floor = floor_, key](Tool&) {
      if (PhysicalJob* const job = floor.find_job(key)) floor.abort_for_host(*job);
      return Result<void>();
    });
    return true;
  }

  // `Machine` has no carrier management (SEMI E87): it accepts every carrier and tracks none.
  void look_at_materials(const stations::Job&, Done<stations::Materials> done) override {
    call(std::move(done), [](Tool&) { return stations::Materials(); });
  }
  void announce(const stations::LotCarrier&, bool, Done<void> done) override {
    call(std::move(done), [](Tool&) { return Result<void>(); });
  }
  void decide(const std::string&, bool, Done<void> done) override {
    call(std::move(done), [](Tool&) { return Result<void>(); });
  }

  std::uint64_t await_completion(const std::string& key,
                                 std::function<void(JobStatus)> done) override {
    return watch([this, key, done](Tool& tool) {
      const JobStatus status = reported_status(tool, key, floor_.clock());
      if (status.state != JobState::kRunning) done(status);
      return status.state != JobState::kRunning;
    });
  }

  std::uint64_t follow(const std::string& key,
                       std::function<void(const std::vector<std::string>&)> on_area) override {
    return watch([this, key, on_area, known = std::size_t{0}](Tool& tool) mutable {
      const stations::Machine& vehicle = tool.machines().front();
      if (vehicle.running() == nullptr || vehicle.running()->job.key != key) return true;
      const std::vector<std::string> areas = vehicle.areas_reached(floor_.clock());
      if (std::exchange(known, areas.size()) < areas.size()) on_area(areas);
      return false;
    });
  }

  void stop_waiting(std::uint64_t id) override { watchers_.erase(id); }
  const stations::ToolProfile* profile() const override { return &profile_; }
  void listen(stations::StationHandlers handlers) override { handlers_ = std::move(handlers); }
  void keep_link(bool is_kept) override {
    is_kept_ = is_kept;
    reported_up_.reset();
    schedule_poll();
  }
  void set_suspended(bool is_suspended) override { is_suspended_ = is_suspended; }

 private:
  /// A callback that monitors a tool. It returns true when monitoring is complete.
  using Watcher = std::function<bool(Tool&)>;

  bool is_up() {
    return floor_.tool(name_).is_reachable && !is_suspended_ &&
           (!profile_.link.persistent || is_kept_.value_or(true));
  }

  /// Runs `act` at the station and passes its result to `done`. Passes `timeout` instead if the
  /// request or the reply is lost.
  template <typename T>
  void call(Done<T> done, std::type_identity_t<std::function<Result<T>(Tool&)>> act,
            Errc timeout = Errc::kTimedOut) {
    if (!is_up()) return reply<T>(millis(1), done, make_error(Errc::kClosed, "connection refused"));
    const bool is_lossy = context_.now() < floor_.tool(name_).lossy_until;
    const bool loses_request = is_lossy && random_.chance(0.15);
    const bool loses_reply = is_lossy && random_.chance(0.25);
    const Duration delay = random_.duration_ms(1, is_lossy ? 1500 : 3);
    context_.after(millis(1), [=, weak = weak_from_this(), &floor = floor_, name = name_] {
      const bool arrives = !loses_request && floor.tool(name).is_reachable;
      const Result<T> lost = make_error(timeout, "no reply");
      const Result<T> result = arrives ? act(floor.tool(name)) : lost;
      const auto self = weak.lock();
      if (!self) return;
      if (arrives && !loses_reply) return self->template reply<T>(delay, done, result);
      self->template reply<T>(kReplyTimeout, done, lost);
    });
  }

  template <typename T>
  void reply(Duration delay, const Done<T>& done, const Result<T>& result) {
    scheduler_.call_at(MonotonicTime(context_.now() + delay), [done, result] { done(result); });
  }

  std::uint64_t watch(Watcher watcher) {
    watchers_[++last_id_] = std::make_shared<Watcher>(std::move(watcher));
    schedule_poll();
    return last_id_;
  }

  void schedule_poll() {
    if (std::exchange(poll_scheduled_, true)) return;
    scheduler_.call_at(scheduler_.now() + kLinkPollInterval, [this] { poll(); });
  }

  void poll() {
    poll_scheduled_ = false;
    Tool& tool = floor_.tool(name_);
    if (is_kept_ == true) report_condition(tool);
    for (const auto& [id, watcher] : std::map(watchers_)) {
      if (is_up() && watchers_.contains(id) && (*watcher)(tool)) watchers_.erase(id);
    }
    if (is_kept_ == true || !watchers_.empty()) schedule_poll();
  }

  void report_condition(const Tool& tool) {
    if (!handlers_.on_link) return;
    const bool link_changed = std::exchange(reported_up_, tool.is_reachable) != tool.is_reachable;
    if (link_changed) handlers_.on_link(tool.is_reachable, "connection refused");
    const bool changed = std::exchange(reported_failed_, tool.is_failed) != tool.is_failed;
    if (!tool.is_reachable || !(link_changed || changed)) return;
    handlers_.on_condition(tool.is_failed ? stations::kConditionFailed : stations::kConditionUp);
    handlers_.on_alarm(std::to_string(stations::kFailureAlarm), "breakdown", tool.is_failed);
  }

  Context& context_;
  Floor& floor_;
  task::Scheduler& scheduler_;
  std::string name_;
  PrepareJob prepare_;
  Random random_;
  stations::ToolProfile profile_;
  stations::StationHandlers handlers_;
  std::map<std::uint64_t, std::shared_ptr<Watcher>> watchers_;
  std::uint64_t last_id_ = 0;
  std::optional<bool> is_kept_;
  bool is_suspended_ = false;
  std::optional<bool> reported_up_;
  bool reported_failed_ = false;
  bool poll_scheduled_ = false;
};

}  // namespace

std::shared_ptr<stations::Equipment> connect_to_tool(Context& context, Floor& floor,
                                                     task::Scheduler& scheduler,
                                                     const std::string& name, PrepareJob prepare) {
  return std::make_shared<ToolLink>(context, floor, scheduler, name, std::move(prepare));
}

}  // namespace cohort::plant_sim
