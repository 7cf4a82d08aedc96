#include "tests/plant_sim/faults.h"

#include "platform/tools/lost_logs.h"

namespace cohort::plant_sim {

namespace {

/// Time allowed for members to rejoin and complete state transfer after a fault.
constexpr Duration kRecoveryTime = seconds(5);

/// Emulates `cohort logs force-recover`.
task::Task<void> go_on_without_logs(Program* program, std::string group, Judge* judge) {
  const auto lost = co_await tools::find_lost_logs(*program->process, group);
  if (!lost || !lost->waits) co_return;
  const auto done = co_await tools::go_on_without(*program->process, group, *lost);
  if (done && group == scheduling::kGroup) judge->expect_alarm("plant.log");
}

}  // namespace

const std::map<std::string, std::pair<Faults::Scope, Faults::Injector>>& Faults::injectors() {
  static const std::map<std::string, std::pair<Scope, Injector>> kInjectors = {
      {"kill-member", {Scope::kHost, &Faults::kill_member}},
      {"kill-service", {Scope::kHost, &Faults::kill_service}},
      {"hang-member", {Scope::kHost, &Faults::hang_member}},
      {"kill-daemon", {Scope::kHost, &Faults::kill_daemon}},
      {"lose-host", {Scope::kHost, &Faults::lose_host}},
      {"isolate-host", {Scope::kHost, &Faults::isolate_host}},
      {"edit-file", {Scope::kHost, &Faults::edit_plant_file}},
      {"power-failure", {Scope::kHost, &Faults::cut_power}},
      {"full-disk", {Scope::kHost, &Faults::fill_disk}},
      {"slow-disks", {Scope::kHost, &Faults::slow_disks}},
      {"new-disk", {Scope::kData, &Faults::replace_disk}},
      {"damaged-archive", {Scope::kData, &Faults::damage_archive}},
      {"restore", {Scope::kData, &Faults::restore_backup}},
      {"forced-view", {Scope::kData, &Faults::force_view}},
      {"clock-ahead", {Scope::kData, &Faults::set_clocks_ahead}},
      {"dead-battery", {Scope::kData, &Faults::boot_with_dead_battery}},
      {"tool-offline", {Scope::kTool, &Faults::disconnect_tool}},
      {"tool-breaks", {Scope::kTool, &Faults::break_tool}},
      {"tool-dies", {Scope::kTool, &Faults::kill_tool}},
      {"tool-aborts", {Scope::kTool, &Faults::abort_job}},
      {"tool-forgets", {Scope::kTool, &Faults::erase_tool_memory}},
      {"tool-drifts", {Scope::kTool, &Faults::drift_tool}},
      {"link-drops", {Scope::kDialect, &Faults::drop_link}},
      {"unseen-abort", {Scope::kDialect, &Faults::abort_unseen}},
      {"operator-run", {Scope::kDialect, &Faults::run_other_material}},
      {"tool-restarts", {Scope::kDialect, &Faults::restart_tool}},
      {"panel-offline", {Scope::kDialect, &Faults::switch_offline}},
      {"converter-restart", {Scope::kDialect, &Faults::restart_on_connection}},
      {"kill-link-owner", {Scope::kDialect, &Faults::kill_link_owner}},
      {"lost-replies", {Scope::kTool, &Faults::lose_replies}}};
  return kInjectors;
}

std::vector<std::string> Faults::names() {
  std::vector<std::string> names;
  for (const auto& [name, injector] : injectors()) names.push_back(name);
  return names;
}

bool Faults::needs_dialects(const std::string& name) {
  return injectors().at(name).first == Scope::kDialect;
}

void Faults::inject(const Event& event) {
  const auto [scope, injector] = injectors().at(event.name);
  if (scope != Scope::kTool && has_data_fault_) return;
  const bool is_healthy = context_.now() >= host_faults_until_ && cluster_.is_complete();
  if (scope == Scope::kData && !is_healthy) return;
  context_.trace("fault {}", event.name);
  Random random(event.choice, event.name);
  if (!(this->*injector)(random)) return;
  context_.count("fault " + event.name);
  if (scope == Scope::kData) has_data_fault_ = true;
  if (scope == Scope::kHost) end_host_fault({}, [] {});
}

void Faults::later(Duration delay, std::function<void()> action) {
  ++pending_actions_;
  context_.after(delay, [this, action = std::move(action)] {
    action();
    --pending_actions_;
  });
}

void Faults::end_host_fault(Duration delay, std::function<void()> action) {
  host_faults_until_ = std::max(host_faults_until_, context_.now() + delay + kRecoveryTime);
  judge_.evidence().on_host_fault(context_.now() + delay);
  later(delay, std::move(action));
}

void Faults::when(const std::function<bool()>& condition, const std::function<void()>& action) {
  later(seconds(1), [=, this] { condition() ? action() : when(condition, action); });
}

// ---- Hosts and members

Program* Faults::pick_member(Random& random) {
  const auto members =
      cluster_.find(random.chance(0.3) ? scheduling::kGroup : random.pick(cluster_.services()));
  if (members.empty()) return nullptr;
  Program* const member = random.chance(0.5) ? members.front() : random.pick(members);
  context_.trace("  at {}@{}", member->name, member->site.value);
  return member;
}

bool Faults::kill_member(Random& random) {
  const Program* const member = pick_member(random);
  if (member != nullptr) cluster_.kill(member->pid);
  return member != nullptr;
}

bool Faults::kill_service(Random& random) {
  const Program* const member = pick_member(random);
  if (member == nullptr) return false;
  for (const Program* const each : cluster_.find(member->name)) cluster_.kill(each->pid);
  return true;
}

/// Changes the plant file without an approval, and restarts scheduling on all hosts.
bool Faults::edit_plant_file(Random& random) {
  if (!context_.scenario.has("two-person")) return false;
  stations::PlantModel model = cluster_.book().model;
  if (model.layout.paths.empty()) {
    model.families.front().load_ms += 1;
  } else {
    random.pick(model.layout.paths).travel_ms += 1;
  }
  // Members refuse an invalid file when they read it, which is not simulated.
  if (!stations::check_model(model)) return false;
  cluster_.write_plant_file(std::move(model));
  for (const Program* const member : cluster_.find(scheduling::kGroup)) cluster_.kill(member->pid);
  judge_.expect_file_alarm();
  return true;
}

bool Faults::hang_member(Random& random) {
  const Program* const member = pick_member(random);
  if (member == nullptr) return false;
  member->port->hang();
  if (random.chance(0.5)) return true;
  end_host_fault(random.duration_ms(200, 15'000), [port = member->port] { port->go_on(); });
  return true;
}

bool Faults::kill_daemon(Random& random) {
  sim::Site& site = *random.pick(context_.world.sites()).second;
  site.crash(sim::Death::kProcess, random.duration_ms(200, 3'000), "killed");
  return true;
}

bool Faults::lose_host(Random& random) {
  const SiteId site = random.pick(context_.world.sites()).first;
  cluster_.power_off(site);
  end_host_fault(random.duration_ms(500, 40'000), [=, this] { cluster_.power_on(site); });
  return true;
}

bool Faults::isolate_host(Random& random) {
  const SiteId site = random.pick(context_.world.sites()).first;
  context_.trace("  at host {}", site.value);
  sim::Action action;
  for (const auto& [other, unused] : context_.world.sites()) {
    if (other != site)
      action.directions.insert(action.directions.end(), {{site, other}, {other, site}});
  }
  action.verb = sim::Verb::kCut;
  links_.apply(action);
  action.verb = sim::Verb::kHeal;
  const Duration length = random.duration_ms(200, 15'000);
  cluster_.mark_isolated(site, context_.now() + length);
  end_host_fault(length, [=, this] { links_.apply(action); });
  return true;
}

bool Faults::cut_power(Random& random) {
  const int shutdown_ms = random.pick({0, 0, 20, 8'000});
  const int restart_ms = random.pick({100, 2'000, 12'000});
  const Duration outage = millis(shutdown_ms + random.pick({500, 3'000, 15'000, 60'000}));
  for (const auto& [site, unused] : context_.world.sites()) {
    later(random.duration_ms(0, shutdown_ms), [this, site] { cluster_.power_off(site); });
    end_host_fault(outage + random.duration_ms(0, restart_ms),
                   [this, site] { cluster_.power_on(site); });
  }
  return true;
}

bool Faults::fill_disk(Random& random) {
  const bool fills_all = random.chance(0.3);
  for (const SiteId site :
       fills_all ? cluster_.hosts() : std::vector{random.pick(cluster_.hosts())}) {
    // Model a full disk as a stall, because the real store blocks until space is available.
    context_.world.site(site).set_disk(sim::Disk::Mode::kStalled, {});
    cluster_.files(site).is_full = true;
    end_host_fault(random.duration_ms(1'000, 15'000), [=, this] {
      context_.world.site(site).set_disk(sim::Disk::Mode::kWell, {});
      cluster_.files(site).is_full = false;
    });
  }
  return true;
}

/// Increases the delay between a disk write and its sync, and sometimes cuts the power during that
/// delay.
bool Faults::slow_disks(Random& random) {
  const Duration length = random.duration_ms(2'000, 10'000);
  for (const SiteId site : cluster_.hosts()) {
    context_.world.site(site).set_disk(sim::Disk::Mode::kWell, random.duration_ms(200, 900));
    end_host_fault(length,
                   [=, this] { context_.world.site(site).set_disk(sim::Disk::Mode::kWell, {}); });
  }
  if (random.chance(0.5)) later(length - millis(50), [=, this]() mutable { cut_power(random); });
  return true;
}

// ---- Stored data

void Faults::end_data_fault() {
  when([this] { return cluster_.is_complete(); },
       [this] {
         judge_.evidence().on_host_fault(context_.now());
         is_recovering_ = false;
         later(kRecoveryTime, [this] { has_data_fault_ = false; });
       });
}

bool Faults::replace_disk(Random& random) {
  const bool has_damage = std::ranges::any_of(
      cluster_.hosts(), [this](SiteId site) { return cluster_.files(site).archive_damaged; });
  if (context_.world.sites().size() < 3 || has_damage) return false;
  const SiteId site = random.pick(cluster_.hosts());
  cluster_.power_off(site);
  context_.world.site(site).replace_disk();
  cluster_.files(site) = {};
  later(random.duration_ms(500, 10'000), [=, this] { cluster_.power_on(site); });
  end_data_fault();
  return true;
}

bool Faults::damage_archive(Random& random) {
  // Keep the last host's copy intact, because recovery is not guaranteed if all copies are lost.
  if (cluster_.hosts().size() == 1) return false;
  HostFiles& files = cluster_.files(cluster_.hosts()[random.index(cluster_.hosts().size() - 1)]);
  if (files.archive.empty()) return false;
  files.archive_damaged = true;
  end_data_fault();
  return true;
}

bool Faults::restore_backup(Random& random) {
  // In-flight commands may be missing from the backup.
  const Duration complete_until = context_.now() - seconds(1);
  const WallTime backup_at = context_.wall_now();
  std::map<SiteId, HostFiles> backup;
  for (const auto& [id, site] : context_.world.sites()) {
    site->back_up_disk();
    backup[id] = cluster_.files(id);
  }
  Duration age = random.duration_ms(500, 20'000);
  // Sometimes take the backup while the plant is stopped, so that the plant starts from the same
  // state again after the restore.
  if (random.chance(0.4)) {
    age += kRecoveryTime;
    for (const auto& [id, files] : backup) {
      cluster_.power_off(id);
      later(millis(500), [this, id] { cluster_.power_on(id); });
    }
  }
  later(age, [=, this, book = cluster_.book()]() mutable {
    context_.trace("restoring the backup");
    cluster_.keep_current_model(complete_until);
    cluster_.list_added_tools(book.model);
    is_recovering_ = true;
    for (const auto& [id, files] : backup) {
      cluster_.power_off(id);
      context_.world.site(id).restore_disk();
      cluster_.files(id) = files;
      cluster_.files(id).restore_id = context_.wall_now().ns;
      later(random.duration_ms(1'000, 4'000), [this, id] { cluster_.power_on(id); });
    }
    later(millis(500), [=, this] {
      judge_.on_data_loss(complete_until);
      expect_restore_alarm(book, complete_until);
    });
    expect_lost_period(services::catalog::loss::kRestore, backup_at);
    end_data_fault();
  });
  return true;
}

void Faults::expect_restore_alarm(const dispatch::Book& backup, Duration since) {
  for (const PhysicalJob& job : floor_.jobs()) {
    if (!job.is_move() && !job.is_manual && job.sent_at > since &&
        job.order > backup.counters.orders_created)
      judge_.expect_restore_alarm(job);
  }
}

/// Simulates the loss of all hosts but one. The survivor may have been down earlier, so its log may
/// be stale.
bool Faults::force_view(Random& random) {
  if (context_.world.sites().size() == 1) return false;
  const SiteId survivor = cluster_.hosts().back();
  const Duration complete_until = context_.now() - seconds(1);
  const bool was_down = random.chance(0.6);
  if (was_down) cluster_.power_off(survivor);
  const Duration loss = random.duration_ms(0, 8'000);
  later(loss, [=, this, model = cluster_.book().model] {
    cluster_.keep_current_model(complete_until);
    if (was_down) cluster_.list_added_tools(model);
    is_recovering_ = true;
    for (const auto& [site, unused] : context_.world.sites()) {
      if (site != survivor) cluster_.power_off(site);
    }
    // A daemon refuses force-form while it is still in its old view.
    if (!was_down) cluster_.power_off(survivor);
    cluster_.power_on(survivor);
  });
  const auto is_serving = [this] {
    override_lost_logs();
    return cluster_.live_state() != nullptr &&
           std::ranges::none_of(cluster_.services(), [this](const auto& service) {
             return cluster_.find(service).empty();
           });
  };
  later(loss + seconds(6), [=, this] {
    context_.trace("host {}: force-form", survivor.value);
    judge_.on_data_loss(complete_until);
    context_.world.site(survivor).force_form();
    when(is_serving, [=, this] {
      is_recovering_ = false;
      for (const auto& [site, unused] : context_.world.sites()) {
        if (site != survivor) later(seconds(8), [this, site] { cluster_.power_on(site); });
      }
      end_data_fault();
    });
  });
  return true;
}

void Faults::override_lost_logs() {
  for (Program* const terminal : cluster_.find(kTerminal)) {
    for (const char* group : {"alarms", "operators", "scheduling", "charts", "recorder"}) {
      if (group != std::string_view("operators") && !contains(cluster_.services(), group)) continue;
      terminal->scheduler.spawn(go_on_without_logs(terminal, group, &judge_));
    }
  }
}

// ---- Tools

std::string Faults::pick_tool(Random& random) {
  const dispatch::Book& book = cluster_.book();
  floor_.install(book.model);
  const bool is_busy = !book.orders.empty() && random.chance(0.6);
  const std::string& name =
      is_busy ? random.pick(book.orders).second.station : random.pick(book.model.stations).name;
  context_.trace("  at {}", name);
  return name;
}

bool Faults::disconnect_tool(Random& random) {
  const std::string name = pick_tool(random);
  disconnect(name, random.duration_ms(500, 30'000));
  return true;
}

bool Faults::break_tool(Random& random) {
  const std::string name = pick_tool(random);
  floor_.set_failed(name, true);
  later(random.duration_ms(500, 20'000),
        [=, this] { floor_.set_failed(name, floor_.tool(name).awaits_technician); });
  return true;
}

bool Faults::kill_tool(Random& random) {
  const std::string name = pick_tool(random);
  floor_.set_failed(name, true);
  floor_.tool(name).is_reachable = false;
  floor_.tool(name).awaits_technician = true;
  floor_.tool(name).may_lack_records = true;
  return true;
}

bool Faults::abort_job(Random& random) {
  const std::string name = pick_tool(random);
  if (!floor_.abort_job(name)) return false;
  judge_.excuse(name);
  return true;
}

bool Faults::erase_tool_memory(Random& random) {
  const std::string name = pick_tool(random);
  judge_.excuse(name);
  floor_.erase_memory(name);
  return true;
}

bool Faults::lose_replies(Random& random) {
  const Duration length = random.duration_ms(2'000, 25'000);
  for (int i = 0; i < 4; ++i) floor_.tool(pick_tool(random)).lossy_until = context_.now() + length;
  later(length, [] {});
  return true;
}

/// Temporarily shifts a tool's measurements outside their limits.
bool Faults::drift_tool(Random& random) {
  if (!context_.scenario.has("metrology")) return false;
  floor_.install(cluster_.book().model);
  for (const stations::Station& station : cluster_.book().model.stations) {
    Tool& tool = floor_.tool(station.name);
    tool.machines().front().set_drift(true);
    later(random.duration_ms(1'000, 10'000), [&tool] { tool.machines().front().set_drift(false); });
  }
  return true;
}

}  // namespace cohort::plant_sim
