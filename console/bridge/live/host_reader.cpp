#include "console/bridge/live/host_reader.h"

#include <algorithm>

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/polling/polling.h"
#include "platform/base/levels.h"
#include "services/clients/clock/api.h"
#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/retention/api.h"

namespace cohort::console {

namespace {

constexpr Duration kHostPeriod = seconds(5);
/// The query makes every sensor store write to its disk, so it is rare.
constexpr Duration kRetentionPeriod = seconds(120);
constexpr std::int64_t kEntriesRead = 300;

HostReport& reportOf(HostTable& table, int site) {
  for (HostReport& host : table.hosts) {
    if (host.site == site) return host;
  }
  HostReport& fresh = table.hosts.emplace_back();
  fresh.site = site;
  return fresh;
}

/// Adds the result of the daemon's "sites" query to `table`.
void addSites(const wire::Message& answer, HostTable& table) {
  table.level = int(answer.integer("level"));
  table.newest = int(kNewestLevel);
  for (const wire::Message& each : answer.list("hosts")) {
    HostReport& host = reportOf(table, int(each.integer("site")));
    host.name = textFrom(each.text("name"));
    host.witness = each.flag("witness");
    host.level = int(each.integer("level"));
  }
}

/// Adds each site's most recent departure, from the daemon's "why-left" query, to `table`.
void addDepartures(const wire::Message& answer, HostTable& table) {
  for (const wire::Message& each : answer.list("departures")) {
    HostReport& host = reportOf(table, int(each.integer("site")));
    const auto view = quint64(each.integer("view"));
    if (view < host.leftView) continue;
    host.leftView = view;
    host.leftReason = textFrom(each.text("reason"));
  }
}

void addPrograms(const services::remote_execution::Programs& answer, HostTable& table) {
  HostReport& host = reportOf(table, answer.site);
  host.hasReplied = true;
  host.load = answer.load;
  host.version = textFrom(answer.version);
  host.memoryFree = qint64(answer.memory_free_bytes.value_or(0));
  host.memoryTotal = qint64(answer.memory_total_bytes.value_or(0));
  host.diskFree = qint64(answer.disk_free_bytes.value_or(0));
  host.diskTotal = qint64(answer.disk_total_bytes.value_or(0));
  host.diskLeftS = answer.disk_left_s.value_or(0);
  for (const auto& program : answer.programs) {
    if (program.state == "running") host.running += textFrom(program.service);
    if (program.state == "ended") host.ended += textFrom(program.service);
  }
}

void addClock(const services::clock::SiteClock& answer, HostTable& table) {
  HostReport& host = reportOf(table, answer.site);
  host.clock = textFrom(answer.state);
  if (answer.earliest && answer.latest) {
    host.clockErrorNs = (answer.latest->ns - answer.earliest->ns + 1) / 2;
  }
  for (const std::string& suspect : answer.suspects) host.clockSuspects += textFrom(suspect);
}

}  // namespace

task::Task<HostTable> HostReader::read() {
  client::Process& process = host_.process();
  HostTable table;
  const Result<wire::Message> sites = co_await process.inspect("sites");
  if (sites) addSites(*sites, table);
  const Result<wire::Message> departures = co_await process.inspect("why-left");
  if (departures) addDepartures(*departures, table);
  const auto programs = co_await services::remote_execution::list_all(process);
  if (programs) {
    for (const auto& one : *programs) addPrograms(one, table);
  }
  const auto clocks = co_await services::clock::ask_all(process);
  if (clocks) {
    for (const auto& one : *clocks) addClock(one, table);
  }
  for (HostReport& host : table.hosts) {
    host.absence = absences_.of(host.site);
    host.retention = retention_.value(host.site);
  }
  std::ranges::sort(table.hosts, {}, &HostReport::site);
  co_return table;
}

/// Reads the host maintenance periods that began before the console started. Without a recorder,
/// only recent news is available. Returns false if the recorder does not reply.
task::Task<bool> HostReader::readRecord() {
  std::vector<services::recorder::Entry> all;
  const std::vector<std::string> subjects = {services::news::kCommandDone,
                                             services::news::ProgramStarted::kSubject};
  for (const std::string& subject : subjects) {
    services::recorder::ListingQuery question;
    question.subject = subject;
    const auto entries =
        co_await services::recorder::read_entries(host_.process(), question, kEntriesRead);
    if (!entries) co_return false;
    all.insert(all.end(), entries->begin(), entries->end());
  }
  std::ranges::sort(all, {}, &services::recorder::Entry::number);
  for (const auto& entry : all) absences_.handleNews(entry.subject, entry.body, entry.at);
  co_return true;
}

/// Runs separately from run(), so that a store with a full disk cannot delay the hosts' status.
task::Task<void> HostReader::pollRetention() {
  while (!host_.stopping()) {
    const auto reports =
        co_await services::retention::report_all(host_.process(), client::Loop::wall_now());
    retention_.clear();
    for (const services::retention::ClassReport& report : reports) {
      retention_[report.site.value].append(
          {textFrom(report.name), report.bytes, report.state.budget_bytes, report.state.min_days,
           report.forecast.days_that_fit.value_or(0), report.state.complete_from.ns / 1'000'000});
    }
    co_await sleepUntilNextPoll(host_.scheduler(), kRetentionPeriod);
  }
}

task::Task<void> HostReader::run() {
  host_.scheduler().spawn(pollRetention());
  bool isRecordRead = false;
  while (!host_.stopping()) {
    if (!isRecordRead) isRecordRead = co_await readRecord();
    callback_(co_await read());
    co_await sleepUntilNextPoll(host_.scheduler(), kHostPeriod);
  }
}

}  // namespace cohort::console
