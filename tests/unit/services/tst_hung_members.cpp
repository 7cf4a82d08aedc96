// Goal: a hung member is killed and replaced, and an alarm is raised. A member that is only slow
// keeps running.
// Method: the remote execution service starts real members of the news and alarm services in an
// in-memory plant.
#include <QtTest>

#include "services/running/alarms/service.h"
#include "services/running/news/service.h"
#include "services/running/remote_execution/service.h"
#include "unit/services/service_plant.h"

using namespace cohort;
using namespace services::remote_execution;
using services::Activity;
using services::HangDetector;
using services::alarms::AlarmService;

namespace {

/// Emulates the operating system of one site.
class Host : public ProgramRunner {
 public:
  Host(test::Plant& plant, std::uint16_t site) : plant_(plant), site_(site) { boot(); }

  /// Kills all processes and starts the remote execution service, as systemd does.
  void boot() {
    for (const auto& [service, app] : apps) plant_.kill(*app);
    const std::vector<Registered> programs{{"news", "news", {}, false, true},
                                           {"alarms", "alarms", {}, false, true}};
    launch<RemoteExecution>(kGroup, programs, *this);
  }
  Result<std::uint64_t> start(const Registered& program) override {
    pending_.push_back(program.service);
    return names_.size() + pending_.size();
  }
  /// Starts the pending programs. Starts are deferred because the test plant cannot launch a
  /// program during a simulation step.
  void poll() {
    for (const std::string& service : std::exchange(pending_, {})) {
      if (service == "news") launch<services::news::NewsService>(service);
      if (service == "alarms")
        alarms_ = launch<AlarmService>(service, services::alarms::Minimums());
    }
  }
  Result<void> signal(std::uint64_t pid, const std::string&) override {
    killed.insert(names_.at(pid - 1));
    plant_.kill(*apps.at(names_.at(pid - 1)));
    ended_.push_back({pid, 0, 9});
    return {};
  }
  std::vector<Ended> collect_ended() override { return std::exchange(ended_, {}); }
  Result<std::string> output(const Registered&, std::size_t) override { return ""; }
  double load() override { return 0; }
  Activity activity(std::uint64_t) override { return state; }

  /// Returns whether the alarm is active, or no value if it was never raised.
  std::optional<bool> is_active(const std::string& alarm) const {
    const auto service = alarms_.lock();
    if (!service || !service->table().alarms().contains(alarm)) return std::nullopt;
    return service->table().alarms().at(alarm).active;
  }

  std::map<std::string, test::App*> apps;
  std::set<std::string> killed;
  Activity state = Activity::kIdle;

 private:
  template <typename Service>
  std::shared_ptr<Service> launch(const std::string& name, auto&&... arguments) {
    const auto member = std::make_shared<test::Member<Service>>();
    apps[name] = member->app = &plant_.open(site_, name);
    names_.push_back(name);
    auto options = test::options_of(member, plant_, name, site_);
    options.unix_pid = names_.size();
    if (name != kGroup) options.sites = {SiteId{1}, SiteId{2}, SiteId{3}};
    options.kill_supervisor = [this](std::uint64_t pid) { killed.insert(names_.at(pid - 1)); };
    member->service = member->app->keep(
        std::make_shared<Service>(member->app->process(), std::move(options), arguments...));
    member->app->spawn(test::start_member(member));
    return member->service;
  }

  test::Plant& plant_;
  std::uint16_t site_;
  std::vector<std::string> names_;  ///< Process names, indexed by PID minus one.
  std::vector<std::string> pending_;
  std::vector<Ended> ended_;
  std::weak_ptr<AlarmService> alarms_;
};

struct Fixture {
  explicit Fixture(std::uint16_t sites) : plant(sites) {
    for (std::uint16_t site = 1; site <= sites; ++site) hosts.emplace_back(plant, site);
    run(seconds(8));
  }
  bool run_until(const std::function<bool()>& condition, Duration timeout) {
    return plant.run_until(
        [&] {
          for (Host& host : hosts) host.poll();
          return condition();
        },
        timeout);
  }
  void run(Duration duration) {
    run_until([] { return false; }, duration);
  }

  std::deque<Host> hosts;
  test::Plant plant;
};

int checks_until_hung(HangDetector detector, Activity activity) {
  for (int checks = 1; checks <= 1000; ++checks) {
    if (detector.count_miss(activity)) return checks;
  }
  return 0;
}

}  // namespace

class TstHungMembers : public QObject {
  Q_OBJECT

 private slots:
  void hungMember_isReplacedWithAnAlarm_data() {
    QTest::addColumn<int>("sites");
    QTest::addColumn<QString>("name");
    for (const int sites : {1, 3}) {
      for (const char* name : {"news", "alarms", kGroup}) {
        QTest::addRow("%s on %d sites", name, sites) << sites << name;
      }
    }
  }
  void hungMember_isReplacedWithAnAlarm() {
    QFETCH(int, sites);
    QFETCH(QString, name);
    const std::string service = name.toStdString();
    const std::string alarm = "site.1.hung-" + service;
    Fixture fixture(static_cast<std::uint16_t>(sites));
    Host& host = fixture.hosts.front();
    host.apps.at(service)->stop(true);
    QVERIFY(fixture.run_until([&] { return !host.killed.empty(); }, seconds(16)));
    if (service == kGroup) host.boot();
    QVERIFY(fixture.run_until(
        [&] { return host.apps.at(service)->alive() && host.is_active(alarm) == true; },
        seconds(15)));
    QVERIFY(fixture.run_until([&] { return host.is_active(alarm) == false; }, seconds(70)));
    QVERIFY(host.killed == std::set{service});
  }

  void slowMember_isLeftAlone() {
    Fixture fixture(1);
    Host& host = fixture.hosts.front();
    test::App& news = *host.apps.at("news");
    const auto stall = [&fixture](const std::function<void(bool)>& set_stalled) {
      set_stalled(true);
      fixture.run(seconds(30));
      set_stalled(false);
      fixture.run(seconds(3));
    };
    // The whole host is paused.
    stall([&host](bool on) {
      for (const auto& [service, app] : host.apps) app->stop(on);
    });
    // Message delivery to the member is suspended.
    stall([&news](bool on) { news.set_leased(!on); });
    // The member is running or waiting for a CPU.
    host.state = Activity::kBusy;
    stall([&news](bool on) { news.stop(on); });
    QVERIFY(host.killed.empty());
  }

  void limit_dependsOnWhatTheProcessDoes() {
    HangDetector detector;
    QCOMPARE(checks_until_hung(detector, Activity::kIdle), 0);
    QCOMPARE(checks_until_hung(detector, Activity::kBusy), 0);
    QCOMPARE(checks_until_hung(detector, Activity::kStopped), 10);
    detector.on_heartbeat(false);
    QCOMPARE(checks_until_hung(detector, Activity::kBusy), 900);
    detector.on_heartbeat(true);
    QCOMPARE(checks_until_hung(detector, Activity::kBusy), 60);
    QCOMPARE(checks_until_hung(detector, Activity::kIdle), 10);
  }
};

QTEST_GUILESS_MAIN(TstHungMembers)
#include "tst_hung_members.moc"
