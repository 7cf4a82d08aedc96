// The simulator's counterparts of the programs in services/programs/app.
#include "sensors/api.h"
#include "services/clients/station_service/station_owner.h"
#include "services/running/alarms/service.h"
#include "services/running/charts/service.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/news/service.h"
#include "services/running/operators/service.h"
#include "services/running/recorder/service.h"
#include "services/running/remote_execution/service.h"
#include "services/running/scheduling/member/service.h"
#include "services/running/station_service/service.h"
#include "services/running/station_service/tool_relay.h"
#include "tests/plant_sim/cluster.h"
#include "tests/plant_sim/tool_link.h"

namespace cohort::plant_sim {

namespace {

namespace remote_execution = services::remote_execution;
using StartService = std::function<task::Task<Result<void>>()>;

task::Task<void> run_main(Context* context, Program* program, StartService start) {
  Result<void> started = co_await program->process->connect();
  if (started && start) started = co_await start();
  program->is_ready = started.has_value();
  program->ready_at = context->now();
  if (started) co_return;
  program->must_exit = true;
  context->trace("{}@{}: exits: {}", program->name, program->site.value, started.error().text);
}

template <typename Service, typename... Args>
Service& run_service(Context& context, Program& program, Args&&... args) {
  Service& service =
      program.keep(std::make_shared<Service>(*program.process, std::forward<Args>(args)...));
  program.scheduler.spawn(run_main(&context, &program, [&service] { return service.start(); }));
  return service;
}

/// Returns a hash of 64 hexadecimal digits as a stand-in for SHA-256. The gateway only requires
/// that different tokens have different hashes.
std::string token_hash(std::string_view text) {
  return fmt::format("{0:016x}{0:016x}{0:016x}{0:016x}", Rng(0).fork(text).next());
}

/// A member of the sensors group that only collects the runs.
class RunCollector {
 public:
  RunCollector(client::Process& process, services::MemberOptions options,
               std::map<std::string, sensors::Run>& runs)
      : member_(process, std::move(options), std::vector<tools::Domain>()) {
    member_.stand_by([] { return std::nullopt; });
    process.bind_update(sensors::protocol::kDigest, {},
                        [](const client::Delivery&) { return std::optional(client::Message()); });
    process.bind_update(sensors::RunBatch::kEntry, {}, [&runs](const client::Delivery& delivery) {
      const auto batch = wire::from_message<sensors::RunBatch>(delivery.message).value();
      for (const sensors::Run& run : batch.runs) runs.emplace(run.name, run);
      return std::optional<client::Message>();
    });
  }

  task::Task<Result<void>> start() {
    const Result<GroupId> joined = co_await member_.join();
    if (!joined) co_return std::unexpected(joined.error());
    co_return Result<void>{};
  }

 private:
  services::ServiceMember member_;
};

}  // namespace

class Cluster::Runner final : public remote_execution::ProgramRunner {
 public:
  Runner(Cluster& cluster, SiteId site) : cluster_(cluster), site_(site) {}

  Result<std::uint64_t> start(const remote_execution::Registered& program) override {
    if (!cluster_.context_.world.site(site_).up()) return make_error(Errc::kIo, "no daemon");
    return cluster_.launch(site_, program.service);
  }
  Result<void> signal(std::uint64_t pid, const std::string& name) override {
    COHORT_ASSERT(name == "KILL" || name == "TERM", "no other signal is simulated");
    cluster_.kill(pid);
    return {};
  }
  std::vector<remote_execution::Ended> collect_ended() override {
    return std::exchange(cluster_.ended_[site_], {});
  }
  Result<std::string> output(const remote_execution::Registered&, std::size_t) override {
    return make_error(Errc::kIo, "the output of simulated programs is in the trace");
  }
  double load() override { return 0; }
  services::Activity activity(std::uint64_t pid) override {
    const Program* const program = cluster_.find(pid);
    return program && program->port->hung() ? services::Activity::kStopped
                                            : services::Activity::kIdle;
  }

 private:
  Cluster& cluster_;
  SiteId site_;
};

services::MemberOptions Cluster::member_options(const Program& program) {
  services::MemberOptions options;
  options.service = program.name;
  options.site = program.site;
  options.sites = hosts_;
  options.unix_pid = program.pid;
  options.wall_now = [this] { return context_.wall_now(); };
  options.log = [this, &program](std::string_view text) {
    context_.trace("{}@{}: {}", program.name, program.site.value, text);
  };
  options.kill_supervisor = [this](std::uint64_t pid) {
    if (Program* const supervisor = find(pid)) supervisor->must_exit = true;
  };
  options.closed = context_.scenario.has("operators");
  return options;
}

void Cluster::start_service(Program& program) {
  if (program.name == kTerminal) {
    program.scheduler.spawn(run_main(&context_, &program, nullptr));
  } else if (program.name == remote_execution::kGroup) {
    start_remote_execution(program);
  } else if (program.name == "news") {
    run_service<services::news::NewsService>(context_, program, member_options(program));
  } else if (program.name == services::alarms::kGroup) {
    services::alarms::Minimums minimums;
    for (const std::string& service : services_) minimums[service] = hosts_.size() == 1 ? 1 : 2;
    run_service<services::alarms::AlarmService>(context_, program, member_options(program),
                                                minimums);
  } else if (program.name == services::operators::kGroup) {
    using services::operators::OperatorsService;
    const OperatorsService::Options options{.member = member_options(program),
                                            .second_person = context_.scenario.has("two-person")};
    run_service<OperatorsService>(context_, program, options);
  } else if (program.name == services::charts::kGroup) {
    run_service<services::charts::ChartService>(context_, program, member_options(program),
                                                sensors::Client(nullptr, {.store = history_}));
  } else if (program.name == services::recorder::kGroup) {
    start_recorder(program);
  } else if (program.name == sensors::protocol::kGroup) {
    run_service<RunCollector>(context_, program, member_options(program), runs_);
  } else if (program.name == scheduling::kGroup) {
    start_scheduling(program);
  } else if (program.name == services::gateways::kMesGroup) {
    start_mes_gateway(program);
  } else {
    start_station_service(program);
  }
}

void Cluster::start_remote_execution(Program& program) {
  std::vector<remote_execution::Registered> registered;
  for (const std::string& service : services_) {
    if (service == program.name) continue;
    registered.push_back(
        {.service = service, .program = service, .arguments = {}, .is_service = true});
  }
  services::MemberOptions member = member_options(program);
  member.sites.clear();
  Runner& runner = program.keep(std::make_shared<Runner>(*this, program.site));
  run_service<remote_execution::RemoteExecution>(context_, program, member, registered, runner);
}

void Cluster::start_recorder(Program& program) {
  using services::recorder::RecorderService;
  const RecorderService::Options options{member_options(program), kClockFactor, services_,
                                         [&program](const Error&) { program.must_exit = true; }};
  auto& shelf = program.keep(open_record(files_[program.site], program.scheduler));
  run_service<RecorderService>(context_, program, options, shelf);
}

void Cluster::start_scheduling(Program& program) {
  scheduling::SchedulingService::Options options;
  options.member = member_options(program);
  options.model = file_.model;
  options.policy = file_.policy;
  options.load_ports = file_.load_ports;
  for (const stations::Station& station : book().model.stations) {
    if (station.is_manual) options.load_ports.erase(station.name);
  }
  options.clock_factor = options.max_outage_factor = kClockFactor;
  options.needs_approval = context_.scenario.has("two-person");
  options.restore_id = files_[program.site].restore_id;
  options.pauses_after_restore =
      context_.scenario.has("litho") || context_.scenario.seed >= kFirstManualSeed;
  options.requires_apply = options.pauses_after_restore && context_.scenario.has("edition") &&
                           context_.scenario.seed >= kFirstOneHostSeed;
  options.has_release3_file = context_.scenario.has("release3-file");
  options.random_seed = mix64(program.pid);
  options.file_modified = {context_.wall_now().ns - (context_.now() - file_modified_).count()};
  if (context_.scenario.has("small-book")) {
    options.archive.lots = 2;
    options.archive.steps = 2;
    options.min_checkpoint_records = 40;
  }
  if (context_.scenario.has("batched-updates")) {
    options.min_busy_jobs = Random(context_.scenario.seed, "busy").between<std::size_t>(0, 4);
  }
  options.on_failure = [&program](const Error&) { program.must_exit = true; };
  auto& journal = program.keep(open_journal(files_[program.site], program.scheduler));
  auto& archive = program.keep(open_archive(files_[program.site], program.scheduler));
  program.archive = &archive;
  program.state =
      &run_service<scheduling::SchedulingService>(context_, program, options, journal, &archive)
           .state();
}

NetworkNode Cluster::network_node(Program& program) {
  NetworkNode node;
  node.address = ToolNetwork::host_address(program.site.value);
  node.run_at = [&program](Duration at, std::function<void()> action) {
    program.scheduler.call_at(MonotonicTime(at), std::move(action));
  };
  node.is_alive = [port = program.port] { return port->open(); };
  node.is_reachable = [&cuts = power_cuts_[program.site]] { return cuts == 0; };
  if (Random(context_.scenario.seed + program.pid, "ports").chance(0.2))
    node.ports_in_use_until = context_.now() + seconds(3);
  return node;
}

services::station_service::StationLink Cluster::connect(Program& program,
                                                        const std::string& station) {
  const auto prepare = [this](const stations::Job& job) {
    const scheduling::SchedulingState& known = state();
    // Job keys have the form TAG-NUMBER. The order may have been closed since its start permit was
    // granted.
    const std::uint64_t order = std::stoull(job.key.substr(job.key.rfind('-') + 1));
    return floor_.prepare(job, known.book().book(), known.key_of(order) == job.key ? order : 0);
  };
  if (floor_.tool(station).has_dialect) {
    const DialectTool& tool = dialects_.tool(station);
    program.relay->set_address(station, tool.address(), tool.port());
    auto& client = program.dialect_clients[station];
    if (!client) client = dialects_.connect(program.relay, station, prepare);
    return {client.get(), client.get()};
  }
  auto& link = program.links[station];
  if (!link) link = connect_to_tool(context_, floor_, program.scheduler, station, prepare);
  return {link.get()};
}

void Cluster::start_station_service(Program& program) {
  using services::station_service::StationService;
  StationService::Options options;
  options.member = member_options(program);
  options.shares_blocks = program.name == services::transport::kGroup;
  if (context_.scenario.has("dialects")) {
    options.relay = program.relay = std::make_shared<services::station_service::ToolRelay>(
        *program.process, dialects_.network().attach(network_node(program)), options.member.log);
  }
  for (const stations::Station& station : file_.model.stations) {
    if (station.is_manual) continue;
    const stations::EquipmentKind kind = file_.model.family_of(station).kind;
    if (kind == stations::EquipmentKind::kStocker) {
      options.stockers[station.name] = connect(program, station.name).equipment;
    } else if (services::station_service::owner_of(kind) == program.name) {
      const auto [equipment, notes] = connect(program, station.name);
      options.stations[station.name] = equipment;
      if (notes != nullptr) options.note_sources[station.name] = notes;
    }
  }
  options.connect = [this, &program](const auto& station) {
    floor_.install(book().model);
    return connect(program, station.name);
  };
  run_service<StationService>(context_, program, options);
}

void Cluster::start_mes_gateway(Program& program) {
  using services::gateways::Accounts;
  using services::gateways::MesGateway;
  const Accounts& accounts = program.keep(std::make_shared<Accounts>(
      Accounts::parse("mes operator " + token_hash(kMesToken), "accounts").value()));
  MesGateway::Options options;
  options.member = member_options(program);
  options.accounts = [&accounts]() -> const Accounts& { return accounts; };
  options.hash = token_hash;
  program.gateway = &run_service<MesGateway>(context_, program, options);
}

}  // namespace cohort::plant_sim
