#include "platform/sim/test_plant.h"

#include <algorithm>

#include "platform/base/assert.h"
#include "platform/base/instrument.h"
#include "platform/client/tooling.h"
#include "platform/sim/run.h"

namespace cohort::sim {

namespace {

constexpr Duration kPollInterval = millis(1);

Options quiet_options(std::uint32_t sites, std::uint64_t seed) {
  Options options;
  options.seed = seed;
  options.sites = sites;
  options.network.base = std::chrono::microseconds(100);
  options.network.jitter = std::chrono::microseconds(100);
  options.client_delay = std::chrono::microseconds(20);
  return options;
}

}  // namespace

TestProcess::TestProcess(World& world, SiteId site, const std::string& program,
                         std::uint64_t number)
    : world_(world), port_(world.site(site).connect()) {
  COHORT_ASSERT(port_ != nullptr, "the site must be up to start a process");
  turns_ = std::make_shared<Turns>(world, port_, scheduler_);
  turns_->start_clock();
  process_ = std::make_unique<client::Process>(*port_, scheduler_, program, number);
  client::Tooling(*process_).record_history(
      [this](const wire::HistoryRecord& record) { hear(record); });
  turns_->drive_link();
}

TestProcess::~TestProcess() {
  die();
}

/// Adds the tools' notes to the history. The lease watch uses the common clock to check whether the
/// process acts in time.
void TestProcess::hear(const wire::HistoryRecord& record) {
  if (record.kind == wire::HistoryKind::kDeliver || record.text == "cc.act") {
    world_.lease_watch().on_client_act(process_->id(), world_.queue().now());
  }
  if (record.kind == wire::HistoryKind::kNote) port_->note(record);
}

void TestProcess::die() {
  port_->die();
  scheduler_.drop_tasks();
  parts_.clear();
  process_.reset();
}

TestPlant::TestPlant(std::uint32_t sites, std::uint64_t seed) : world_(quiet_options(sites, seed)) {
  for (const auto& [id, site] : world_.sites()) site->start();
  const bool formed =
      run_until([this] { return world_.lease_watch().members().size() == world_.sites().size(); });
  COHORT_ASSERT(formed, "the sites failed to form a plant");
}

TestPlant::~TestPlant() = default;

TestProcess& TestPlant::open(std::uint16_t site, const std::string& program) {
  const std::uint64_t number = processes_.size() + 1;
  processes_.push_back(std::make_unique<TestProcess>(world_, SiteId{site}, program, number));
  return *processes_.back();
}

void TestPlant::kill(TestProcess& process) {
  process.die();
}

void TestPlant::crash(std::uint16_t site) {
  world_.site(SiteId{site}).crash(Death::kHost, Duration{0}, "the test");
  for (const auto& process : processes_) {
    if (process->site() == SiteId{site}) process->die();
  }
}

void TestPlant::restart(std::uint16_t site) {
  world_.site(SiteId{site}).start();
}

void TestPlant::cut(std::uint16_t site, std::uint16_t other, bool is_cut) {
  world_.network().block(SiteId{site}, SiteId{other}, is_cut);
  world_.network().block(SiteId{other}, SiteId{site}, is_cut);
}

void TestPlant::run(Duration time) {
  bool over = false;
  world_.queue().after(time, [&over] { over = true; });
  while (!over) world_.step();
}

bool TestPlant::run_until(const std::function<bool()>& condition, Duration patience) {
  const Duration end = now() + patience;
  while (!condition()) {
    if (now() >= end) return false;
    run(kPollInterval);
  }
  return true;
}

std::vector<std::string> TestPlant::judge() {
  run(seconds(2));
  for (const auto& process : processes_) process->port_->run_over();
  std::vector<std::string> texts;
  for (const auto& violation : sim::judge(world_, {}, false).violations) {
    texts.push_back(checkers::to_text(violation));
  }
  return texts;
}

}  // namespace cohort::sim
