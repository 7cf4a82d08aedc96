#include "tests/plant_sim/cluster.h"

#include "services/clients/remote_execution/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::plant_sim {

namespace {
constexpr const char* kSupervisor = services::remote_execution::kGroup;
constexpr int kSigKill = 9;
}  // namespace

Program::Program(sim::World& world, SiteId its_site, std::string its_name, std::uint64_t its_pid)
    : site(its_site),
      name(std::move(its_name)),
      pid(its_pid),
      port(world.site(site).connect()),
      turns(std::make_shared<sim::Turns>(world, port, scheduler)) {
  turns->start_clock();
  process = std::make_unique<client::Process>(*port, scheduler, name, pid);
  turns->drive_link();
}

Program::~Program() {
  port->die();
  scheduler.on_ready = nullptr;
  scheduler.drop_tasks();
  while (!parts.empty()) parts.pop_back();
}

Cluster::Cluster(Context& context, Floor& floor, PlantFile file)
    : context_(context),
      floor_(floor),
      file_(std::move(file)),
      services_{kSupervisor, "news", "alarms", "scheduling", "emulsion", "processing", "transport"},
      last_state_(dispatch::PlantBook(file_.model, file_.policy)) {
  for (std::uint16_t site = 1; site <= context.scenario.hosts; ++site) hosts_.push_back({site});
  if (context.scenario.has("operators")) services_.emplace_back("operators");
  if (context.scenario.has("mes")) services_.emplace_back("mes-gateway");
  if (context.scenario.has("charts")) services_.emplace_back("charts");
  if (context.scenario.has("records")) services_.insert(services_.end(), {"recorder", "sensors"});
  for (const auto& [id, site] : context.world.sites()) site->start();
}

void Cluster::poll() {
  std::vector<std::uint64_t> ended;
  for (const auto& [pid, program] : programs_) {
    // When the daemon stops, systemd also stops the remote execution service (BindsTo), even if
    // that service is hung.
    const bool is_stopped =
        program->name == kSupervisor && !context_.world.site(program->site).up();
    if (is_stopped || program->must_exit || !program->port->open()) ended.push_back(pid);
  }
  for (const std::uint64_t pid : ended) kill(pid);
  for (const auto& [site, cuts] : power_cuts_) {
    // A restart of the daemon may have been pending when the power failed.
    if (cuts > 0) context_.world.site(site).crash(sim::Death::kHost, {}, "no power");
  }
  for (const SiteId site : hosts_) {
    for (const char* name : {kSupervisor, kTerminal}) {
      const bool runs = std::ranges::any_of(programs_, [&](const auto& entry) {
        return entry.second->site == site && entry.second->name == name;
      });
      if (!runs && context_.world.site(site).up()) launch(site, name);
    }
  }
}

std::uint64_t Cluster::launch(SiteId site, const std::string& name) {
  const std::uint64_t pid = ++last_pid_;
  programs_[pid] = std::make_unique<Program>(context_.world, site, name, pid);
  start_service(*programs_[pid]);
  if (name == scheduling::kGroup) schedulers_.push_back(programs_[pid].get());
  return pid;
}

void Cluster::kill(std::uint64_t pid) {
  const Program* const program = find(pid);
  if (program == nullptr) return;
  if (program->state != nullptr && program->state == &state()) last_state_ = *program->state;
  std::vector<std::uint64_t> children;
  for (const auto& [other_pid, other] : programs_) {
    const bool is_service = other->site == program->site && other->name != kTerminal;
    if (program->name == kSupervisor && is_service) children.push_back(other_pid);
  }
  ended_[program->site].push_back({pid, 0, kSigKill});
  last_exit_ = context_.now();
  std::erase(schedulers_, program);
  programs_.erase(pid);
  for (const std::uint64_t child : children) kill(child);
}

void Cluster::power_off(SiteId site) {
  context_.trace("host {}: power off", site.value);
  ++power_cuts_[site];
  context_.world.site(site).crash(sim::Death::kHost, {}, "no power");
  std::vector<std::uint64_t> pids;
  for (const auto& [pid, program] : programs_) {
    if (program->site == site) pids.push_back(pid);
  }
  for (const std::uint64_t pid : pids) kill(pid);
  files_[site].lose_unsynced();
}

void Cluster::list_added_tools(stations::PlantModel backup) {
  const std::size_t known = backup.stations.size();
  for (const stations::Station& station : book().model.stations) {
    const bool has_run_steps = std::ranges::any_of(floor_.jobs(), [&](const PhysicalJob& job) {
      return !job.is_move() && job.job.station == station.name;
    });
    if (has_run_steps && backup.station(station.name) == nullptr)
      backup.stations.push_back(station);
  }
  if (backup.stations.size() == known) return;
  context_.trace("listing the added tools in the plant file");
  write_plant_file(std::move(backup));
}

void Cluster::keep_current_model(Duration lost_since) {
  if (lost_edits_ && book().recovery.is_paused) {
    lost_edits_->since = std::min(lost_edits_->since, lost_since);
  } else {
    lost_edits_ = {book().model, lost_since};
  }
}

void Cluster::write_plant_file(stations::PlantModel model) {
  file_.model = std::move(model);
  file_modified_ = context_.now();
}

void Cluster::power_on(SiteId site) {
  if (--power_cuts_[site] > 0) return;
  context_.trace("host {}: power on", site.value);
  context_.world.site(site).start();
}

std::vector<Program*> Cluster::find(std::string_view name) const {
  std::vector<Program*> found;
  for (const auto& [pid, program] : programs_) {
    if (program->name == name && program->is_responsive()) found.push_back(program.get());
  }
  return found;
}

Program* Cluster::find(std::uint64_t pid) const {
  const auto found = programs_.find(pid);
  return found == programs_.end() ? nullptr : found->second.get();
}

bool Cluster::is_complete() const {
  return live_state() != nullptr && std::ranges::all_of(services_, [this](const auto& service) {
           return find(service).size() == hosts_.size();
         });
}

std::vector<dispatch::LotNote> Cluster::archived_notes(const dispatch::Lot& lot) const {
  const auto member = std::ranges::find(schedulers_, live_state(), &Program::state);
  if (member == schedulers_.end()) return {};
  auto history = (*member)->archive->earlier_history(lot.serial);
  return history ? std::move(history->notes) : std::vector<dispatch::LotNote>();
}

const scheduling::SchedulingState* Cluster::live_state() const {
  const scheduling::SchedulingState* best = nullptr;
  bool is_best_connected = false;
  for (const Program* const program : schedulers_) {
    const auto* const state = program->state;
    if (!state->is_open() || !program->is_responsive()) continue;
    if (!program->process->serving()) continue;
    const auto isolated = isolated_until_.find(program->site);
    const bool is_connected =
        isolated == isolated_until_.end() || context_.now() > isolated->second;
    const bool is_better =
        best == nullptr ||
        (is_connected == is_best_connected ? state->position() > best->position() : is_connected);
    if (!is_better) continue;
    best = state;
    is_best_connected = is_connected;
  }
  return best;
}

const scheduling::SchedulingState& Cluster::state() const {
  if (const auto* const live = live_state()) return *live;
  const scheduling::SchedulingState* best = nullptr;
  for (const Program* const program : schedulers_) {
    const auto* const state = program->state;
    if (state->is_open() && (!best || state->position() > best->position())) best = state;
  }
  return best != nullptr && best->position() >= last_state_.position() ? *best : last_state_;
}

}  // namespace cohort::plant_sim
