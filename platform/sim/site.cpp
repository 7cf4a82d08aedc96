#include "platform/sim/site.h"

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/instrument_run.h"
#include "platform/base/limits.h"
#include "platform/base/lives.h"
#include "platform/sim/bounds.h"
#include "platform/sim/decide.h"
#include "platform/sim/frame_kind.h"
#include "platform/sim/world.h"
#include "platform/wire/record_stream.h"

namespace cohort::sim {

namespace {

enum What : std::uint64_t {
  kClockStart = 100,
  kTick,
  kStore,
  kKeep,
  kRestart,
  kService,
  kTogether,
  kBusy,
  kLinger
};

constexpr std::size_t kTracesKept = 60;

template <typename T>
void add_to(Digest& digest, const T& effect) {
  if constexpr (requires { effect.whole(); }) digest.add(ByteView(effect.whole()));
  if constexpr (requires { effect.record; }) digest.add(ByteView(effect.record));
  if constexpr (requires { effect.records; }) digest.add(ByteView(effect.records));
  if constexpr (requires { effect.reason; }) digest.add(effect.reason);
  if constexpr (requires { effect.text; }) digest.add(effect.text);
}

std::vector<wire::Host> hosts_with_witness(const Options& options) {
  std::vector<wire::Host> hosts(options.sites);
  for (std::uint32_t i = 0; i < options.sites; ++i) {
    hosts[i].site = SiteId{static_cast<std::uint16_t>(i + 1)};
    hosts[i].witness = is_witness(options, hosts[i].site);
  }
  return hosts;
}

bool is_delivery(ByteView record) {
  static const std::uint8_t kDeliver = wire::encode(wire::ClientEvent(wire::Deliver{})).front();
  return !record.empty() && record.front() == kDeliver;
}

std::optional<wire::MessageId> durable_report(ByteView record) {
  static const std::uint8_t kDurable = wire::encode(wire::ClientEvent(wire::Durable{})).front();
  if (record.empty() || record.front() != kDurable) return std::nullopt;
  const auto event = wire::decode_client_event(record);
  const auto* report = event ? std::get_if<wire::Durable>(&*event) : nullptr;
  if (report == nullptr || !report->durable) return std::nullopt;
  return report->id;
}

bool installs(const core::Effects& effects) {
  return std::any_of(effects.begin(), effects.end(), [](const core::Effect& effect) {
    const auto* trace = std::get_if<core::Trace>(&effect);
    return trace != nullptr && trace->text.starts_with("event=view.installed");
  });
}

}  // namespace

Site::Site(World& world, SiteId id)
    : world_(world),
      id_(id),
      newest_level_(world.options().first_release ? world.options().old_level : kNewestLevel) {}

MonotonicTime Site::local_now() const {
  return clock_.local(world_.queue().now());
}

Duration Site::world_time(MonotonicTime local) const {
  return world_.queue().now() + (local - local_now());
}

void Site::start() {
  if (core_ != nullptr) return;
  const SiteId address = address_.value == 0 ? id_ : address_;
  if (!disk_.can_start() || world_.network().listens(address)) {
    world_.queue().after(millis(500), [this] { start(); });
    return;
  }
  constexpr std::uint16_t kLate = kLivesInARound - 2;
  if (incarnation_ == 0 && world_.options().late_numbers) incarnation_ = kLate;
  if (!COHORT_MUTANT("reuse_incarnation") || incarnation_ == 0) {
    incarnation_ = next_life({incarnation_}).value;
  }
  ++lives_;
  core::Settings settings;
  if (world_.options().late_numbers) settings.processes.next = settings.processes.last - 2;
  settings.self = life();
  for (std::uint32_t i = 1; i <= world_.options().sites; ++i) {
    settings.sites.push_back(SiteId{static_cast<std::uint16_t>(i)});
  }
  if (world_.options().witness) settings.hosts = hosts_with_witness(world_.options());
  settings.plant = "simulated";
  settings.operators = {kUser};
  settings.seed = decide(world_.options().seed, {id_.value, lives_});
  settings.log = disk_.records();
  settings.markers = disk_.markers();
  settings.flow = world_.options().flow;
  settings.newest_level = newest_level_;
  core_ = std::make_unique<core::ProtocolsProcess>(std::move(settings));
  clock_.start(decide(world_.options().seed, {kClockStart, id_.value, lives_}),
               world_.queue().now());
  tick_at_ = Duration::max();
  // A new object, because clients of the previous life keep their lease.
  lease_ = std::make_shared<Duration>(0);
  intake_.paused = false;
  intake_.busy = false;
  intake_.busy_until = Duration{0};
  trace("event=sim.start site=" + to_string(life()));
  world_.phases().on_site_start(id_);
  world_.network().start(id_, address);
  input(core::Start{});
  if (up()) world_.on_site_started(id_);
}

void Site::crash(Death how, Duration restart_after, const std::string& why) {
  if (core_ == nullptr) return;
  trace("event=sim.crash site=" + to_string(life()) + " why=" + why);
  world_.on_site_crash(id_, why);
  disk_.crash(decide(world_.options().seed, {kKeep, id_.value, lives_}), how == Death::kHost);
  core_.reset();
  planned_crash_.reset();
  intake_.backlog.clear();
  intake_.paused = false;
  world_.network().stop(id_, how);
  if (how == Death::kHost) world_.lease_watch().on_lease(life(), Duration{0}, world_.queue().now());
  end_clients(how);
  if (restart_after == Duration{0}) return;
  const std::uint64_t dead = lives_;
  world_.queue().after(restart_after, [this, dead] {
    if (lives_ == dead && core_ == nullptr) start();
  });
}

/// The processes of a killed daemon live a little longer: they may be busy and have unread records.
/// In scenarios this does not happen, because the script decides which processes hang.
void Site::end_clients(Death how) {
  for (auto& [handle, port] : std::exchange(clients_, {})) {
    if (how == Death::kHost) {
      port->host_died();
      continue;
    }
    const std::uint64_t decision =
        decide(world_.options().seed, {kLinger, id_.value, lives_, handle.value});
    if (!world_.on_step && decision % 3 == 0) {
      port->hang_for(between(mix64(decision), millis(1), millis(1500)));
    }
    port->closed_by_daemon("daemon gone");
  }
}

void Site::crash_after_effects(std::uint64_t count, Death how, Duration restart_after) {
  if (core_ != nullptr && !planned_crash_) planned_crash_ = PlannedCrash{count, how, restart_after};
}

void Site::pause(Duration duration) {
  if (core_ == nullptr || intake_.paused) return;
  intake_.paused = true;
  trace("event=sim.pause site=" + to_string(life()) + " ms=" + std::to_string(to_millis(duration)));
  if (duration == Duration{0}) return;
  const std::uint64_t lives = lives_;
  world_.queue().after(duration, [this, lives] {
    if (lives_ == lives) resume();
  });
}

void Site::resume() {
  if (core_ == nullptr || !intake_.paused) return;
  intake_.paused = false;
  if (!intake_.busy) take_backlog();
}

/// Handles the inputs that have waited: one by one, or together in one step, as a daemon does with
/// all inputs that it finds in one turn.
void Site::take_backlog() {
  const std::uint64_t lives = lives_;
  std::vector<core::Input> backlog = std::exchange(intake_.backlog, {});
  const bool together =
      decide(world_.options().seed, {kTogether, id_.value, lives_, report_.steps}) % 2 == 0;
  if (together && !backlog.empty()) return step(backlog);
  // Without delay, because inputs that still wait for the slow processor are later ones.
  for (const core::Input& waiting : backlog) {
    if (core_ != nullptr && lives_ == lives) step(std::span(&waiting, 1));
  }
}

/// Sometimes a daemon is busy for a moment and then finds several inputs at once. In scenarios this
/// does not happen, because the script decides about times.
void Site::maybe_be_busy() {
  if (world_.on_step) return;
  const std::uint64_t decision =
      decide(world_.options().seed, {kBusy, id_.value, lives_, report_.steps});
  if (decision % 8 != 0) return;
  intake_.busy = true;
  const std::uint64_t lives = lives_;
  world_.queue().after(exponential(mix64(decision), Duration(300'000)), [this, lives] {
    if (core_ == nullptr || lives_ != lives) return;
    intake_.busy = false;
    if (!intake_.paused) take_backlog();
  });
}

void Site::set_address(SiteId of) {
  if (of == address_) return;
  address_ = of;
  if (of.value == 0) crash(Death::kProcess, millis(300), "host address restored");
}

void Site::set_disk(Disk::Mode mode, Duration latency) {
  std::size_t overdue = disk_.set(mode, latency);
  for (; overdue > 0; --overdue) finish_write();
}

void Site::replace_disk() {
  crash(Death::kHost, Duration{0}, "disk replaced");
  COHORT_PROBE("disk.replaced");
  world_.durable_watch().on_disk_lost(disk_.logs());
  disk_ = Disk();
  if (world_.options().faults.forgets_lives) incarnation_ = 0;
  trace("event=sim.new-disk site=" + std::to_string(id_.value));
}

void Site::restore_disk() {
  crash(Death::kHost, Duration{0}, "old disk restored");
  COHORT_PROBE("disk.restored");
  world_.on_disk_rollback(id_, disk_.logs());
  disk_ = backup_;
  disk_.crash(0, true);  // no writes are in progress any more
  trace("event=sim.old-disk site=" + std::to_string(id_.value));
}

std::shared_ptr<ClientPort> Site::connect() {
  if (core_ == nullptr) return nullptr;
  const core::ClientHandle handle{next_handle_++};
  auto port = std::make_shared<ClientPort>(world_, id_, lives_, handle, lease_);
  clients_.emplace(handle, port);
  input(core::ClientOpened{handle, kUser});
  return port;
}

void Site::client_input(std::uint64_t life, core::Input given) {
  if (core_ != nullptr && lives_ == life) input(std::move(given));
}

void Site::input(core::Input given) {
  if (core_ == nullptr) return;
  // Inputs are handled in the order of arrival, even if they arrive before and during a pause.
  if (intake_.service > Duration{0} || intake_.busy_until >= world_.queue().now()) {
    return input_slowly(std::move(given));
  }
  if (!intake_.paused && !intake_.busy) maybe_be_busy();
  if (intake_.paused || intake_.busy) {
    intake_.backlog.push_back(std::move(given));
  } else {
    step(std::span(&given, 1));
  }
}

/// Handles one input after the other, each after its processing time.
void Site::input_slowly(core::Input given) {
  const std::uint64_t decision =
      decide(world_.options().seed,
             {kService, id_.value, lives_, static_cast<std::uint64_t>(intake_.busy_until.count())});
  intake_.busy_until = std::max(intake_.busy_until, world_.queue().now()) + Duration(1) +
                       exponential(decision, intake_.service);
  const std::uint64_t lives = lives_;
  world_.queue().at(intake_.busy_until, [this, lives, given = std::move(given)]() mutable {
    if (core_ == nullptr || lives_ != lives) return;
    if (intake_.paused || intake_.busy) {
      intake_.backlog.push_back(std::move(given));
    } else {
      step(std::span(&given, 1));
    }
  });
}

void Site::step(std::span<const core::Input> given) {
  ++report_.steps;
  for (const core::Input& each : given) {
    if (const auto* gone = std::get_if<core::ClientGone>(&each)) clients_.erase(gone->client);
  }
  instrument::recent().clear();
  core::Effects effects = core_->step(given, local_now());
  if (const auto beyond =
          beyond_bounds(core_->held(), world_.options().flow, world_.hears_all(id_))) {
    world_.on_beyond_bounds(id_, *beyond);
  }
  world_.phases().on_site_step(id_, instrument::recent(), installs(effects));
  for (const core::Input& each : given) {
    // All effects are reported with the last input, which is nearly always the only one.
    const bool last = &each == &given.back();
    if (world_.on_step) world_.on_step(id_, each, last ? effects : core::Effects{});
  }
  if (world_.trigger_reached(id_) && !planned_crash_) {
    world_.on_trigger_fired(id_);
    die_of_trigger(effects.size());
  }
  const std::uint64_t lives = lives_;
  if (core_ != nullptr) execute(std::move(effects));
  if (core_ != nullptr && lives_ == lives) plan_tick();
}

void Site::die_of_trigger(std::size_t effects) {
  const std::uint64_t decision =
      decide(world_.options().seed, {kRestart, id_.value, lives_, report_.steps});
  if (world_.other_act && world_.other_act(id_, mix64(decision + 7))) return;
  Action crash;
  crash.verb = Verb::kCrashSite;
  crash.sites = {id_};
  crash.number = static_cast<std::int64_t>(decision % (effects + 1));
  crash.power = decision % 3 == 0;
  crash.duration = between(mix64(decision), millis(200), seconds(3));
  world_.journal_at(world_.queue().now() - Duration(1), crash);
  world_.phases().on_fault(crash.power ? "power cut" : "crash", id_);
  crash_after_effects(static_cast<std::uint64_t>(crash.number),
                      crash.power ? Death::kHost : Death::kProcess, crash.duration);
}

void Site::execute(core::Effects effects) {
  const std::uint64_t lives = lives_;
  for (core::Effect& effect : effects) {
    if (planned_crash_ && planned_crash_->effects-- == 0) {
      const PlannedCrash planned = *planned_crash_;
      return crash(planned.how, planned.restart_after, "between two effects");
    }
    std::visit([this](const auto& value) { add_to(world_.digest(), value); }, effect);
    world_.digest().add(effect.index());
    carry_out(std::move(effect));
    if (core_ == nullptr || lives_ != lives) return;
  }
  // The planned crash comes after exactly as many effects as this step had.
  if (planned_crash_ && planned_crash_->effects == 0) {
    const PlannedCrash planned = *planned_crash_;
    crash(planned.how, planned.restart_after, "after a step");
  }
}

void Site::carry_out(core::Effect effect) {
  if (auto* frame = std::get_if<core::SendFrame>(&effect)) {
    send(std::move(*frame));
  } else if (auto* to_client = std::get_if<core::SendClient>(&effect)) {
    auto found = clients_.find(to_client->client);
    if (found == clients_.end()) return;
    ByteView records = to_client->records;
    while (const auto record = wire::take_record(records)) {
      check_length(record->size(), limits::kFrameBytes);
      if (is_delivery(*record)) world_.lease_watch().on_delivery(life());
      if (const auto id = durable_report(*record)) world_.on_durable(*id);
      found->second->from_daemon(Bytes(record->begin(), record->end()));
    }
  } else if (auto* close = std::get_if<core::CloseClient>(&effect)) {
    auto found = clients_.find(close->client);
    if (found != clients_.end()) found->second->ended_by_daemon(close->reason);
  } else if (auto* link = std::get_if<core::CloseLink>(&effect)) {
    trace("event=sim.close-link peer=" + std::to_string(link->site.value) + " why=" + link->reason);
    world_.network().close(id_, link->site);
  } else if (auto* write = std::get_if<core::StoreWrite>(&effect)) {
    COHORT_ASSERT(write->level <= newest_level_, "the record's level is too new for this release");
    const std::uint64_t token = write->token;
    write_store(std::move(*write), token);
  } else if (auto* logged = std::get_if<core::LogWrite>(&effect)) {
    const std::uint64_t token = (std::uint64_t{1} << 40) + logged->token;
    write_store(std::move(*logged), token);
  } else if (auto* read = std::get_if<core::LogRead>(&effect)) {
    const std::uint64_t token = (std::uint64_t{1} << 41) + read->token;
    write_store(std::move(*read), token);
  } else if (auto* shorter = std::get_if<core::LogShorten>(&effect)) {
    const std::uint64_t token = (std::uint64_t{1} << 41) + shorter->token;
    write_store(std::move(*shorter), token);
  } else if (auto* hosts = std::get_if<core::SetHosts>(&effect)) {
    world_.on_plant_record(*hosts);
  } else if (const auto* lease = std::get_if<core::SetLease>(&effect)) {
    // Converted to the world's clock at once, because the processes keep this time even if the
    // drift of the host's clock changes later.
    *lease_ = lease->until == MonotonicTime{} ? Duration{0} : world_time(lease->until);
    world_.lease_watch().on_lease(life(), *lease_, world_.queue().now());
  } else if (auto* event = std::get_if<core::Trace>(&effect)) {
    world_.lease_watch().on_trace(life(), event->text, world_.queue().now());
    trace(event->text);
  } else if (auto* stop = std::get_if<core::FailStop>(&effect)) {
    fail_stop(*stop);
  }
}

/// Reports frames that are longer than a connection allows (platform/wire/frame.md).
void Site::send(core::SendFrame frame) {
  const SiteId to = frame.site;
  const core::Channel channel = frame.channel;
  Bytes whole = std::move(frame).whole();
  check_length(whole.size(), channel == core::Channel::kControl ? limits::kSnapshotFrameBytes
                                                                : limits::kFrameBytes);
  if (world_.network().has_others_address(id_) && frame_kind(whole) != "SESSION-HELLO") {
    world_.on_impostor(to_string(life()) + " sends " + frame_kind(whole) + " to site " +
                       std::to_string(to.value) + " from another site's address");
  }
  const std::size_t in_flight = world_.network().send(id_, to, channel, std::move(whole));
  // The queue of a real connection holds twice the limit (net/site_links.cpp), or one long frame.
  const core::FlowLimits& flow = world_.options().flow;
  if (in_flight > 2 * flow.under_way + flow.payload) {
    world_.on_beyond_bounds(id_, "it has " + std::to_string(in_flight) +
                                     " bytes in flight to site " + std::to_string(to.value));
  }
}

void Site::check_length(std::size_t bytes, std::size_t most) {
  if (bytes <= most) return;
  world_.on_beyond_bounds(id_, "sent a frame of " + std::to_string(bytes) + " bytes; at most " +
                                   std::to_string(most) + " are allowed");
}

void Site::write_store(Disk::Write write, std::uint64_t token) {
  const std::uint64_t decision = decide(world_.options().seed, {kStore, id_.value, lives_, token});
  const auto done_at = disk_.begin(std::move(write), world_.queue().now(), decision);
  if (!done_at) return fail_stop(core::FailStop{"a durable write to disk failed", false, {}});
  const std::uint64_t lives = lives_;
  world_.queue().at(*done_at, [this, lives] {
    if (core_ != nullptr && lives_ == lives) finish_write();
  });
}

void Site::finish_write() {
  auto done = disk_.finish();
  if (done && core_ != nullptr) input(std::move(*done));
}

void Site::plan_tick() {
  const MonotonicTime deadline = core_->next_deadline();
  if (deadline == kNever) return;
  const std::uint64_t decision = decide(world_.options().seed, {kTick, id_.value, report_.steps});
  const Duration due = std::max(world_time(deadline), world_.queue().now()) + Duration(1000) +
                       exponential(decision, Duration(200'000));
  if (tick_at_ > world_.queue().now() && tick_at_ <= due) return;
  tick_at_ = due;
  const std::uint64_t lives = lives_;
  world_.queue().at(due, [this, lives, due] {
    if (core_ == nullptr || lives_ != lives || tick_at_ != due) return;
    tick_at_ = Duration::max();
    input(core::Tick{});
  });
}

void Site::fail_stop(const core::FailStop& stop) {
  const std::uint64_t decision = decide(world_.options().seed, {kRestart, id_.value, lives_});
  if (!stop.final) {
    ++report_.fail_stops;
    world_.on_fail_stop(id_, stop.reason);
  }
  *lease_ = Duration{0};
  world_.lease_watch().on_lease(life(), *lease_, world_.queue().now());
  incarnation_ = later_of({incarnation_}, stop.incarnation_above).value;
  crash(Death::kProcess, stop.final ? Duration{0} : between(decision, millis(100), seconds(1)),
        "fail-stop: " + stop.reason);
}

void Site::trace(const std::string& text) {
  const std::string line =
      std::to_string(world_.queue().now().count() / 1000) + "us " + to_string(life()) + " " + text;
  report_.traces.push_back(line);
  if (report_.traces.size() > kTracesKept) report_.traces.pop_front();
  world_.on_trace(line);
}

}  // namespace cohort::sim
