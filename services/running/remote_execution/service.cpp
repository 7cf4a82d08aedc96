#include "services/running/remote_execution/service.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/plant_level.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/news/api.h"
#include "services/clients/remote_execution/api.h"

namespace cohort::services::remote_execution {

namespace {
/// How soon the end of a computation is noticed. A request for a restart collects at once.
constexpr Duration kWatchPeriod = millis(50);
/// The longest delay before a lost network path is reported.
constexpr Duration kPathPeriod = seconds(2);
/// How often the room on the disk is looked at; first when the news are there.
constexpr Duration kDiskPeriod = seconds(5);
/// How soon a service without any member is noticed.
constexpr Duration kOrphanPeriod = millis(500);
}  // namespace

RemoteExecution::RemoteExecution(client::Process& process, MemberOptions options,
                                 std::vector<Registered> programs, ProgramRunner& runner)
    : member_(process, std::move(options), {}), runner_(runner), computing_(process, runner) {
  for (Registered& registered : programs) {
    if (registered.computes) {
      computing_.add(std::move(registered));
      continue;
    }
    if (registered.backup_interval != Duration()) {
      backups_.emplace(registered.backup_interval, member_.options().wall_now());
    }
    order_.push_back(registered.service);
    Program program;
    program.registered = std::move(registered);
    programs_.emplace(order_.back(), std::move(program));
  }
  member_.stand_by([this] { return standing(); });
  const MemberOptions& place = member_.options();
  if (place.closed) gate_.guard(operators::Seal::hashed(place.credentials).key());
  const std::pair<std::uint8_t, Answer> entries[] = {
      {kCommandEntry, &RemoteExecution::pass},  {kStartEntry, &RemoteExecution::start_for},
      {kStopEntry, &RemoteExecution::stop_for}, {kSignalEntry, &RemoteExecution::signal_for},
      {kListEntry, &RemoteExecution::list},     {kOutputEntry, &RemoteExecution::output_of}};
  for (const auto& [entry, answer] : entries) {
    process.bind_task(entry, {}, [this, answer](client::Delivery request) {
      return serve(std::move(request), answer);
    });
  }
}

task::Task<Result<void>> RemoteExecution::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  for (const std::string& service : order_) {
    if (programs_.at(service).registered.on_demand) continue;
    const Result<Started> started = start_program(programs_.at(service));
    if (!started) member_.log(fmt::format("cannot start '{}': {}", service, started.error().text));
  }
  member_.process().scheduler().spawn(watch());
  member_.process().scheduler().spawn(watch_paths());
  member_.process().scheduler().spawn(watch_host());
  member_.process().scheduler().spawn(watch_orphans());
  member_.process().scheduler().spawn(watchdog_.run());
  co_return Result<void>{};
}

task::Task<void> RemoteExecution::watch_paths() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    Result<client::Message> sites = co_await process.inspect("sites");
    if (sites) {
      sites->set("site", int{member_.options().site.value});
      for (Posting& posting : paths_.look(*sites)) {
        member_.log(posting.first + ": " + posting.second.to_json());
        member_.post(posting.first, std::move(posting.second));
      }
    }
    co_await process.scheduler().sleep_for(kPathPeriod);
  }
}

task::Task<void> RemoteExecution::watch_host() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    co_await process.scheduler().sleep_for(kDiskPeriod);
    if (!has_seen_disk_) {
      // At the first level, only a posting can clear an alarm left over from before a restart.
      const FeatureSet features = co_await tools::plant_features(process);
      if (features.has(feature::kPolledAlarms)) disk_.assume_healthy();
    }
    const std::optional<store::Outlook> outlook = runner_.outlook();
    certificates_.update(member_.options().site, runner_.certificates(),
                         member_.options().wall_now());
    has_seen_disk_ = true;
    if (backups_) schedule_backup();
    if (!outlook) continue;
    auto body = disk_.update(*outlook, member_.options().wall_now(), process.scheduler().now());
    if (!body) continue;
    body->set("site", int{member_.options().site.value});
    member_.post(news::kDisk, std::move(*body));
  }
}

void RemoteExecution::schedule_backup() {
  if (backups_->update(runner_.last_backup(), member_.options().wall_now())) {
    const Result<Started> started = start_program(programs_.at(kBackupProgram));
    if (!started) backups_->on_exit(started.error().text);
  }
  const std::optional<news::PlantAlarm> alarm = backups_->alarm(member_.options().site);
  std::optional<news::PlantAlarm> posted = std::exchange(backup_alarm_, alarm);
  if (alarm == posted) return;
  if (!alarm) posted->set = false;
  member_.post(alarm ? *alarm : *posted);
}

std::string RemoteExecution::describe_failure(const Program& program) {
  std::string output = runner_.output(program.registered, kOutputBytes).value_or("");
  if (output.ends_with('\n')) output.pop_back();
  if (program.last_end.signal != 0) return fmt::format("signal {}", program.last_end.signal);
  if (output.empty()) return fmt::format("exit code {}", program.last_end.exit_code);
  return output.substr(output.rfind('\n') + 1);
}

std::optional<std::vector<news::Standing>> RemoteExecution::standing() const {
  if (!has_seen_disk_) return std::nullopt;
  std::vector<news::Standing> all = watchdog_.standing();
  if (auto disk = disk_.standing()) {
    disk->set("site", int{member_.options().site.value});
    all.push_back({news::kDisk, std::move(*disk)});
  }
  all.insert(all.end(), certificates_.standing().begin(), certificates_.standing().end());
  if (backup_alarm_) all.push_back({news::PlantAlarm::kSubject, wire::to_message(*backup_alarm_)});
  for (Posting& lost : paths_.standing()) all.push_back({lost.first, std::move(lost.second)});
  return all;
}

task::Task<void> RemoteExecution::watch_orphans() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    co_await process.scheduler().sleep_for(kOrphanPeriod);
    for (const std::string& service : order_) {
      Program& program = programs_.at(service);
      if (!program.registered.is_service || program.unix_pid != 0 || program.stopped) continue;
      const Result<client::GroupView> view = co_await process.look_up(service);
      restart_orphan(program, view || view.error().code != Errc::kUnknownGroup);
    }
  }
}

void RemoteExecution::restart_orphan(Program& program, bool has_members) {
  const SiteId site = member_.options().site;
  const MonotonicTime now = member_.process().scheduler().now();
  if (!program.orphan) program.orphan.emplace(std::vector<SiteId>{site});
  program.orphan->observe({site}, has_members ? std::set<SiteId>{site} : std::set<SiteId>{}, now);
  for ([[maybe_unused]] const SiteId here : program.orphan->due(now)) {
    const Result<Started> started = start_program(program);
    if (started) program.orphan->started(site, now);
  }
  if (program.orphan->newly_abandoned().empty()) return;
  member_.post(
      news::RestartAbandoned{program.registered.service, site.value, program.orphan->starts(site)});
}

task::Task<void> RemoteExecution::watch() {
  while (!member_.process().closed()) {
    collect();
    co_await member_.process().scheduler().sleep_for(computing_.is_running() ? kWatchPeriod
                                                                             : kOrphanPeriod);
  }
}

void RemoteExecution::collect() {
  for (const Ended& ended : runner_.collect_ended()) {
    if (computing_.has_ended(ended)) continue;
    watchdog_.remove(ended.unix_pid);
    for (auto& [service, program] : programs_) {
      if (program.unix_pid != ended.unix_pid) continue;
      program.unix_pid = 0;
      program.last_end = ended;
      if (program.registered.backup_interval != Duration()) {
        const bool has_failed = ended.signal != 0 || ended.exit_code != 0;
        backups_->on_exit(has_failed ? describe_failure(program) : "");
        // The backup is an event of the plant only if it fails, which the alarm reports.
        continue;
      }
      news::ProgramEnded end;
      end.site = member_.options().site.value;
      end.program = service;
      end.unix_pid = ended.unix_pid;
      (ended.signal != 0 ? end.signal : end.exit_code) =
          ended.signal != 0 ? ended.signal : ended.exit_code;
      member_.post(end);
      member_.log(fmt::format("'{}' (pid {}) ended: {} {}", service, ended.unix_pid,
                              ended.signal != 0 ? "signal" : "exit code",
                              ended.signal != 0 ? ended.signal : ended.exit_code));
    }
  }
}

Result<RemoteExecution::Program*> RemoteExecution::find(const std::string& service) {
  const auto found = programs_.find(service);
  if (found != programs_.end()) return &found->second;
  return make_error(Errc::kInvalidArgument,
                    fmt::format("site {} has no service '{}'; allowed: {}",
                                member_.options().site.value, service, fmt::join(order_, ", ")));
}

Result<Started> RemoteExecution::start_program(Program& program) {
  const std::uint16_t site = member_.options().site.value;
  const std::string& service = program.registered.service;
  const bool already = program.unix_pid != 0;
  if (!already) {
    const Result<std::uint64_t> pid = runner_.start(program.registered);
    if (!pid) return std::unexpected(pid.error());
    program.unix_pid = *pid;
    if (program.registered.is_service) watchdog_.add(*pid, service);
    program.starts += 1;
    program.stopped = false;
    program.started = member_.options().wall_now();
    member_.post(news::ProgramStarted{site, service, *pid});
    member_.log(fmt::format("'{}' started as pid {}", service, *pid));
  }
  return Started{site, service, already, program.unix_pid};
}

Result<Started> RemoteExecution::signal_program(const std::string& service,
                                                const std::string& name) {
  const std::uint16_t site = member_.options().site.value;
  const Result<Program*> program = find(service);
  if (!program) return std::unexpected(program.error());
  const std::uint64_t pid = (*program)->unix_pid;
  if (pid == 0) {
    return make_error(Errc::kRefused, fmt::format("'{}' is not running at site {}", service, site));
  }
  const Result<void> sent = runner_.signal(pid, name);
  if (!sent) return std::unexpected(sent.error());
  return Started{site, service, std::nullopt, pid};
}

// ---- requests

task::Task<void> RemoteExecution::serve(client::Delivery request, Answer answer) {
  collect();
  const Result<client::Message> result = (this->*answer)(request.message);
  if (request.call == 0) co_return;
  client::Process& process = member_.process();
  const Result<void> sent = result ? tools::reply(process, request, *result)
                                   : tools::abort_reply(process, request, result.error().text);
  if (!sent) member_.log(fmt::format("reply not sent: {}", sent.error().text));
}

namespace {

template <typename T>
Result<client::Message> message_of(const Result<T>& result) {
  if (!result) return std::unexpected(result.error());
  return wire::to_message(*result);
}

}  // namespace

Result<client::Message> RemoteExecution::carry_out(client::Message message) {
  const Result<Command> command = wire::from_message<Command>(message);
  const Result<Started> result = command ? do_command(*command) : std::unexpected(command.error());
  client::Message outcome;
  outcome.set("ok", result.has_value());
  if (!result) outcome.set("error", result.error().text);
  client::Message body = news::command_done(kGroup, message, outcome);
  body.set("program", message.text("service")).set("site", int{member_.options().site.value});
  member_.post(news::kCommandDone, std::move(body));
  return message_of(result);
}

Result<Started> RemoteExecution::do_command(const Command& command) {
  const std::string& what = command.command;
  const std::string& service = command.service;
  if (what == "signal") return signal_program(service, command.signal);
  if (what == "stop") {
    Result<Started> stopped = signal_program(service, "TERM");
    if (stopped) programs_.at(service).stopped = true;
    return stopped;
  }
  if (what != "start") {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("unknown command '{}'; allowed: start, stop, signal", what));
  }
  const Result<Program*> program = find(service);
  if (!program) return std::unexpected(program.error());
  return start_program(**program);
}

Result<client::Message> RemoteExecution::pass(const client::Message& request) {
  return gate_.pass(request, [this](const client::Message& command) {
    const std::string service = command.text("service");
    const wire::Values before = values_of(service);
    Result<client::Message> done = carry_out(command);
    client::Message result = done ? std::move(*done) : client::Message{};
    if (done) result.set("changes", changed_values(before, values_of(service)));
    if (!done) result.set("error", done.error().text);
    return result.set("ok", done.has_value());
  });
}

Result<client::Message> RemoteExecution::directly(client::Message request, const char* command) {
  const bool starts_operators =
      command == std::string_view("start") && request.text("service") == operators::kGroup;
  if (gate_.is_closed() && !starts_operators) {
    return make_error(Errc::kRefused, operators::come_through_operators().text("error"));
  }
  return carry_out(std::move(request.set("command", command)));
}

Result<client::Message> RemoteExecution::start_for(const client::Message& request) {
  if (!request.flag("restart")) return directly(request, "start");
  const Result<Program*> program = find(request.text("service"));
  if (!program) return std::unexpected(program.error());
  if (!(*program)->stopped) return message_of(start_program(**program));
  Started stays{member_.options().site.value, (*program)->registered.service};
  stays.stopped = true;
  return wire::to_message(stays);
}

Result<client::Message> RemoteExecution::stop_for(const client::Message& request) {
  return directly(request, "stop");
}

Result<client::Message> RemoteExecution::signal_for(const client::Message& request) {
  return directly(request, "signal");
}

Result<client::Message> RemoteExecution::list(const client::Message&) {
  Programs all{member_.options().site.value, runner_.load()};
  all.version = runner_.version();
  all.certificates = runner_.certificates();
  all.processors = runner_.processors();
  all.last_backup = runner_.last_backup();
  if (backups_ && !all.last_backup) all.last_backup = WallTime();
  if (const auto memory = runner_.memory()) {
    all.memory_free_bytes = memory->free;
    all.memory_total_bytes = memory->total;
  }
  if (const auto outlook = runner_.outlook()) {
    all.disk_free_bytes = outlook->room.free;
    all.disk_total_bytes = outlook->room.total;
    if (outlook->left) all.disk_left_s = to_millis(*outlook->left) / 1'000;
  }
  for (const std::string& service : order_) all.programs.push_back(describe(programs_.at(service)));
  return wire::to_message(all);
}

Result<client::Message> RemoteExecution::output_of(const client::Message& request) {
  const Result<Program*> program = find(request.text("service"));
  if (!program) return std::unexpected(program.error());
  const auto most = static_cast<std::size_t>(
      std::clamp<std::int64_t>(request.integer("bytes", kOutputBytes), 0, kOutputBytes));
  Result<std::string> output = runner_.output((*program)->registered, most);
  if (!output) return std::unexpected(output.error());
  // A line that was cut off in its middle is left out, unless it is the only one.
  const std::size_t end = output->find('\n');
  const bool cut = output->size() == most && end != std::string::npos && end + 1 < output->size();
  if (cut) output->erase(0, end + 1);
  return wire::to_message(
      Output{describe(**program), member_.options().site.value, std::move(*output)});
}

wire::Values RemoteExecution::values_of(const std::string& service) const {
  wire::Values values;
  const auto found = programs_.find(service);
  if (found == programs_.end()) return values;
  const Program& program = found->second;
  values.set("process", program.unix_pid == 0 ? "none" : std::to_string(program.unix_pid));
  return values.set("stays stopped", program.stopped ? "yes" : "no");
}

ProgramRow RemoteExecution::describe(const Program& program) const {
  const bool running = program.unix_pid != 0;
  ProgramRow row{program.registered.service, program.registered.program};
  row.state = running ? "running" : program.starts == 0 ? "never" : "ended";
  row.starts = program.starts;
  row.started = program.started;
  row.unix_pid = running ? program.unix_pid : program.last_end.unix_pid;
  if (row.state != "ended") return row;
  if (program.last_end.signal != 0) row.signal = program.last_end.signal;
  if (program.last_end.signal == 0) row.exit_code = program.last_end.exit_code;
  return row;
}

}  // namespace cohort::services::remote_execution
