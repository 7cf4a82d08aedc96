#include "tests/drills/bench.h"

#include <fmt/format.h>
#include <signal.h>

#include <algorithm>
#include <fstream>
#include <system_error>

#include "services/clients/alarms/api.h"
#include "services/clients/emulsion/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/protocol.h"
#include "tests/drills/own_network.h"

namespace cohort::drills {
namespace {

namespace scheduling = services::scheduling;

constexpr Duration kStep = millis(50);
constexpr Duration kLimit = seconds(120);
constexpr int kPollsPerHoldCheck = 20;

std::unexpected<Error> never(const std::string& what) {
  return make_error(Errc::kTimedOut, fmt::format("timed out after two minutes: {}", what));
}

bool remembers(const std::filesystem::path& memory, const std::string& key) {
  std::ifstream file(memory);
  for (std::string line; std::getline(file, line);) {
    if (line.find("\"started\"") == std::string::npos) continue;
    if (line.find("\"" + key + "\"") != std::string::npos) return true;
  }
  return false;
}

}  // namespace

Bench::Bench(deploy::Options& options, deploy::Tools tools, deploy::ChildProcesses& children)
    : observer(tools.host.process(), tools.runner.plant(), tools.record),
      disturbances(options, tools, observer),
      options_(options),
      tools_(std::move(tools)),
      children_(children) {}

task::Task<Result<void>> Bench::begin() {
  if (Result<void> whole = co_await disturbances.wait_until_whole("starting"); !whole) {
    co_return whole;
  }
  if (Result<void> watching = co_await observer.watch_news(); !watching) co_return watching;
  if (Result<void> open = co_await disturbances.wait_until_open(); !open) co_return open;
  disturbances.begin_at(tools_.host.scheduler().now());
  co_return Result<void>();
}

task::Task<Result<void>> Bench::end() {
  const Result<deploy::Progress> progress = co_await observer.progress();
  if (!progress) co_return std::unexpected(progress.error());
  const std::int64_t staying = progress->planned - progress->cancelled;
  if (Result<void> out = co_await until_finished(staying); !out) co_return out;
  if (Result<void> whole = co_await disturbances.wait_until_whole("collecting"); !whole) {
    co_return whole;
  }
  co_return co_await observer.collect();
}

task::Task<Result<void>> Bench::pause(Duration duration) {
  co_return co_await deploy::pause(tools_, duration);
}

task::Task<Result<void>> Bench::until_finished(std::int64_t lots) {
  MonotonicTime last_progress = tools_.host.scheduler().now();
  std::int64_t finished = 0;
  int polls = 0;
  while (finished < lots) {
    const Result<deploy::Progress> progress = co_await observer.progress();
    if (progress && progress->finished > finished) last_progress = tools_.host.scheduler().now();
    if (progress) finished = progress->finished;
    if (++polls % kPollsPerHoldCheck == 0) co_await release_queue_time_holds();
    tools_.show(fmt::format("{} of {} lots are finished", finished, lots));
    if (tools_.since(last_progress) > kLimit) {
      co_return never(fmt::format("only {} of {} lots finished", finished, lots));
    }
    if (Result<void> alive = co_await pause(kStep); !alive) co_return alive;
  }
  co_return Result<void>();
}

task::Task<void> Bench::release_queue_time_holds() {
  // One drill has thousands of other held lots, which are expensive to list.
  const auto report = co_await scheduling::ask<scheduling::Report>(tools_.host.process());
  if (!report || report->queue_limits_exceeded == 0) co_return;
  scheduling::Lots::Question question;
  question.state = "held";
  const auto held =
      co_await scheduling::ask<scheduling::Lots>(tools_.host.process(), std::move(question));
  if (!held) co_return;
  for (const scheduling::LotRow& row : held->lots) {
    const Result<scheduling::LotDetail> lot = co_await ask_lot(row.lot);
    if (!lot) continue;
    for (const scheduling::LotDetail::Hold& hold : lot->holds) {
      if (!hold.reason.starts_with("queue time")) continue;
      std::vector<std::string> words{"lots", "release-hold", row.lot, "--hold",
                                     std::to_string(hold.hold)};
      static_cast<void>(co_await run_command(std::move(words)));  // The next call retries.
    }
  }
}

task::Task<Result<RunningJob>> Bench::until_a_job_runs(std::string at) {
  const MonotonicTime begin = tools_.host.scheduler().now();
  while (tools_.since(begin) < kLimit) {
    const auto answer = co_await scheduling::ask<scheduling::Orders>(tools_.host.process());
    const scheduling::Orders present = answer.value_or(scheduling::Orders());
    for (const scheduling::Orders::Row& order : present.orders) {
      if (order.kind != "step" || !order.started) continue;
      if (!at.empty() && order.station != at) continue;
      co_return RunningJob{order.station, order.lots, order.order};
    }
    if (Result<void> alive = co_await pause(kStep); !alive) {
      co_return std::unexpected(alive.error());
    }
  }
  co_return never("no station started a job");
}

task::Task<Result<RunningJob>> Bench::until_a_move_runs() {
  const MonotonicTime begin = tools_.host.scheduler().now();
  while (tools_.since(begin) < kLimit) {
    const auto answer = co_await scheduling::ask<scheduling::Orders>(tools_.host.process());
    const scheduling::Orders present = answer.value_or(scheduling::Orders());
    for (const scheduling::Orders::Row& order : present.orders) {
      const auto memory = tools_.runner.station_directory(order.station) / "memory.jsonl";
      if (order.kind != "move" || !remembers(memory, order.key)) continue;
      co_return RunningJob{order.station, order.lots, order.order};
    }
    if (Result<void> alive = co_await pause(kStep); !alive) {
      co_return std::unexpected(alive.error());
    }
  }
  co_return never("no vehicle started a transfer");
}

task::Task<Result<bool>> Bench::is_order_open(std::int64_t order) {
  const auto answer = co_await scheduling::ask<scheduling::Orders>(tools_.host.process());
  if (!answer) co_return std::unexpected(answer.error());
  co_return std::ranges::count(answer->orders, order, &scheduling::Orders::Row::order) > 0;
}

task::Task<Result<SiteId>> Bench::coordinator_at(std::string station) {
  client::Message question;
  question.set("question", "running");
  const std::string service = services::emulsion::kGroup;
  const auto answer =
      co_await services::station_service::ask(tools_.host.process(), service, std::move(question));
  if (!answer) co_return std::unexpected(answer.error());
  for (const client::Message& order : answer->list("orders")) {
    const auto site = static_cast<std::uint16_t>(order.integer("coordinator_site"));
    if (order.text("station") == station) co_return SiteId{site};
  }
  co_return make_error(Errc::kRefused, "no member is coordinating a coat job at " + station);
}

task::Task<Result<void>> Bench::until_taken_over_from(SiteId site) {
  const MonotonicTime begin = tools_.host.scheduler().now();
  while (tools_.since(begin) < kLimit) {
    client::Message question;
    question.set("question", "takeovers");
    const std::string service = services::emulsion::kGroup;
    const auto answer = co_await services::station_service::ask(tools_.host.process(), service,
                                                                std::move(question));
    const client::Message::List all = answer ? answer->list("takeovers") : client::Message::List{};
    for (const client::Message& takeover : all) {
      if (takeover.integer("from_site") == site.value) co_return Result<void>();
    }
    if (Result<void> alive = co_await pause(kStep); !alive) co_return alive;
  }
  co_return never(fmt::format("no failover from site {}", site.value));
}

task::Task<Result<void>> Bench::until_a_link_is_cut() {
  const MonotonicTime begin = tools_.host.scheduler().now();
  Result<bool> cut = is_any_cut();
  while (cut && !*cut) {
    if (tools_.since(begin) > kLimit) co_return never("the message to drop was never sent");
    if (Result<void> alive = co_await pause(kStep); !alive) co_return alive;
    cut = is_any_cut();
  }
  if (!cut) co_return std::unexpected(cut.error());
  co_return Result<void>();
}

task::Task<Result<bool>> Bench::serves(SiteId site) {
  const std::filesystem::path output = options_.directory / "serves.out";
  std::error_code ignored;
  std::filesystem::remove(output, ignored);
  std::vector<std::string> words{"--config", tools_.runner.plant().path.string(),
                                 "--site",   std::to_string(site.value),
                                 "--json",   "sites"};
  if (Result<void> asked = co_await run_program("cohort", std::move(words), output); !asked) {
    co_return std::unexpected(asked.error());
  }
  std::ifstream file(output);
  for (std::string line; std::getline(file, line);) {
    if (line.find("\"serving\":true") != std::string::npos) co_return true;
    if (line.find("\"serving\":false") != std::string::npos) co_return false;
  }
  co_return make_error(Errc::kRefused,
                       "the site did not report its serving state; see " + output.string());
}

task::Task<Result<void>> Bench::until_back(SiteId site, pid_t services) {
  const MonotonicTime begin = tools_.host.scheduler().now();
  while (children_.runs(services) || !tools_.runner.daemon_answers(site)) {
    if (tools_.since(begin) > kLimit) {
      co_return never(fmt::format("site {} did not rejoin with a new incarnation", site.value));
    }
    if (Result<void> alive = co_await pause(kStep); !alive) co_return alive;
  }
  co_return tools_.runner.start_services(site);
}

task::Task<Result<void>> Bench::replace_disk(SiteId site) {
  tools_.runner.kill_site(site);
  if (Result<void> alive = co_await pause(seconds(1)); !alive) co_return alive;
  const auto folder = config::site_directory(tools_.runner.plant(), site);
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    const auto name = entry.path().filename();
    if (name != "history" && name != "log") std::filesystem::remove_all(entry.path());
  }
  if (Result<void> started = tools_.runner.start_daemon(site); !started) co_return started;
  const MonotonicTime begin = tools_.host.scheduler().now();
  Result<bool> serving = false;
  while (!serving || !*serving) {
    if (tools_.since(begin) > kLimit) {
      co_return never(fmt::format("site {} did not serve with its new disk", site.value));
    }
    if (Result<void> alive = co_await pause(kStep); !alive) co_return alive;
    serving = co_await serves(site);
  }
  if (Result<void> started = tools_.runner.start_services(site); !started) co_return started;
  Result<void> whole = make_error(Errc::kTimedOut, "not asked");
  while (!whole) {
    if (tools_.since(begin) > kLimit) co_return whole;
    if (Result<void> alive = co_await pause(10 * kStep); !alive) co_return alive;
    std::vector<std::string> question{"sites", "disk", std::to_string(site.value)};
    whole = co_await run_command(std::move(question));
  }
  co_return whole;
}

task::Task<Result<scheduling::LotDetail>> Bench::ask_lot(std::string name) {
  scheduling::LotDetail::Question question;
  question.lot = std::move(name);
  co_return co_await scheduling::ask<scheduling::LotDetail>(tools_.host.process(),
                                                            std::move(question));
}

task::Task<Result<std::vector<std::string>>> Bench::until_an_outcome_is_unknown() {
  const MonotonicTime begin = tools_.host.scheduler().now();
  std::vector<std::string> lots;
  while (lots.empty()) {
    scheduling::Lots::Question question;
    question.state = "held";
    const auto answer =
        co_await scheduling::ask<scheduling::Lots>(tools_.host.process(), std::move(question));
    const scheduling::Lots held = answer.value_or(scheduling::Lots());
    for (const scheduling::LotRow& lot : held.lots) {
      if (lot.outcome_unknown) lots.push_back(lot.lot);
    }
    if (tools_.since(begin) > kLimit) co_return never("no outcome was reported as unknown");
    if (Result<void> alive = co_await pause(kStep); !alive) {
      co_return std::unexpected(alive.error());
    }
  }
  co_return lots;
}

task::Task<Result<void>> Bench::until_alarm(std::string alarm, std::string state) {
  const MonotonicTime begin = tools_.host.scheduler().now();
  std::string present = "?";
  while (present != state) {
    const auto answer = co_await services::alarms::ask(tools_.host.process());
    if (answer) present.clear();
    for (const auto& one : answer.value_or(services::alarms::Alarms{}).alarms) {
      if (one.alarm == alarm) present = one.state;
    }
    if (tools_.since(begin) > kLimit) {
      co_return never(
          fmt::format("alarm {}: expected state '{}', got '{}'", alarm, state, present));
    }
    if (Result<void> alive = co_await pause(kStep); !alive) co_return alive;
  }
  co_return Result<void>();
}

task::Task<Result<void>> Bench::run_command(std::vector<std::string> words) {
  words.insert(words.begin(), {"--config", tools_.runner.plant().path.string()});
  co_return co_await run_program("cohort", std::move(words));
}

task::Task<Result<void>> Bench::tell_station(std::string station, std::string command) {
  const config::Station* const known = tools_.runner.plant().station(station);
  const MonotonicTime begin = tools_.host.scheduler().now();
  Result<void> told = make_error(Errc::kTimedOut, "not tried");
  while (!told && tools_.since(begin) < kLimit) {
    std::vector<std::string> words{"ask", "--port", std::to_string(known->port),
                                   fmt::format("S2F41 W <L <A \"{}\"> <L>>.", command)};
    told = co_await run_program("cohort-secs", std::move(words));
    if (!told && told.error().code == Errc::kIo) co_return told;  // the program is not there
    if (Result<void> alive = co_await pause(kStep); !alive) co_return alive;
  }
  co_return told;
}

task::Task<Result<void>> Bench::put_another_in_place_of(std::string station, Duration duration) {
  deploy::Command command;
  command.program = options_.programs / "cohort-secs";
  command.arguments = {"coater", "--port",
                       std::to_string(tools_.runner.plant().station(station)->port), "--kept",
                       (options_.directory / "another.db").string()};
  command.log = options_.directory / "another.out";
  const Result<pid_t> other = children_.start(command);
  if (!other) co_return std::unexpected(other.error());
  const Result<void> waited = co_await pause(duration);
  const bool was_there = children_.runs(*other);
  children_.signal_group(*other, SIGKILL);
  while (children_.runs(*other)) {
    co_await tools_.host.scheduler().sleep_for(kStep);
    children_.reap();
  }
  if (!was_there) {
    co_return make_error(Errc::kIo, "the other equipment did not run; see " + command.log.string());
  }
  co_return waited;
}

task::Task<Result<void>> Bench::run_program(std::string program, std::vector<std::string> words,
                                            std::filesystem::path output) {
  deploy::Command command;
  command.program = options_.programs / program;
  command.arguments = words;
  command.log = output.empty() ? options_.directory / "commands.out" : output;
  const Result<pid_t> child = children_.start(command);
  if (!child) co_return std::unexpected(child.error());
  while (children_.runs(*child)) {
    if (Result<void> alive = co_await pause(kStep); !alive) co_return alive;
    children_.reap();
  }
  const auto ending = children_.ending(*child);
  if (ending && ending->exit_code == 0 && ending->signal == 0) co_return Result<void>();
  co_return make_error(Errc::kRefused,
                       fmt::format("{} {}: {}; see {}", program, fmt::join(words, " "),
                                   ending ? to_string(*ending) : "lost", command.log.string()));
}

}  // namespace cohort::drills
