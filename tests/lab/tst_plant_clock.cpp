// Goal: the programs of the plant's clock give every process of every site one time, which never
// goes back whoever is killed, and whatever the hosts' own clocks do. Method: three real sites on
// one machine, whose one oscillator is the truth; this process reads all three pages without a
// pause, while whoever defines the time is killed, and hosts whose clocks are a day off take over.
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>
#include <algorithm>
#include <fstream>
#include <memory>

#include "lab/free_port.h"
#include "lab/process_plant.h"
#include "program/paths.h"
#include "sensors/clock/adapters/clock_page.h"
#include "sensors/clock/adapters/host_clock.h"

using namespace cohort;
using namespace cohort::clock;

namespace {

constexpr int kSites = lab::ProcessPlant::kSites;
constexpr int kPatience_ms = 60'000;

/// Returns an environment that shifts a program's wall clock. Stores the offset in `folder`.
QProcessEnvironment shifted_clock(int wall_off_s, const std::string& folder) {
  QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
  if (wall_off_s != 0) {
    const std::string offset = folder + "/offset" + std::to_string(wall_off_s);
    std::ofstream(offset) << wall_off_s;
    environment.insert("LD_PRELOAD", tests::build_path("bin/libcohort-false-clock.so"));
    environment.insert("COHORT_FALSE_CLOCK", QString::fromStdString(offset));
  }
  return environment;
}

/// Debian's chronyd, which tells the time of its host's clock and leaves that alone.
class TimeServer {
 public:
  TimeServer(const QString& program, int wall_off_s) : port(test::free_port()) {
    const QString settings = folder_.filePath("chrony.conf");
    std::ofstream(settings.toStdString())
        << "local stratum 1\nport " << port << "\nbindaddress 127.0.0.1\nallow 127.0.0.0/8\n"
        << "cmdport 0\nuser root\npidfile " << folder_.filePath("pid").toStdString() << "\n";
    server_->setProcessEnvironment(shifted_clock(wall_off_s, folder_.path().toStdString()));
    server_->launch(program, {"-x", "-d", "-f", settings});
  }
  void kill() { server_.reset(); }
  const std::uint16_t port;

 private:
  QTemporaryDir folder_;
  std::unique_ptr<lab::TestProcess> server_ = std::make_unique<lab::TestProcess>();
};

class Plant : public lab::ProcessPlant {
 public:
  explicit Plant(const std::vector<std::uint16_t>& time_servers = {}) {
    std::string tables = "[[services]]\nname = \"clock\"\nsites = [1, 2, 3]\nminimum = 3\n";
    for (const std::uint16_t port : time_servers) {
      tables += "[[time_servers]]\naddress = \"127.0.0.1\"\nport = " + std::to_string(port) + "\n";
    }
    write_plant_file(tables);
  }

  /// What the command line says of the clock, as JSON.
  QByteArray told() const { return run({"clock", "--json"}).output; }

  /// `wall_off_s`: how far off its host's clock is.
  void start_clock(int site, int wall_off_s) {
    launch("cohort-clock", site, shifted_clock(wall_off_s, path(".")));
  }
  void kill_clock(int site) { kill_process("cohort-clock", site); }
  std::filesystem::path socket(int site) const { return site_path(site, "cohortd.sock"); }
  std::filesystem::path page(int site) const { return site_path(site, "clock"); }
};

/// Reads all pages again and again, and counts what must not be.
class Watch {
 public:
  void open(const std::filesystem::path& page) {
    auto opened = ClockReader::open(page);
    if (opened) readers_.push_back({*opened, {}});
  }
  std::size_t pages() const { return readers_.size(); }

  void look() {
    const std::int64_t begin = host_time().local_ns;
    std::optional<TimeInterval> common;
    for (Page& page : readers_) {
      const Now now = page.reader.now();
      const Now before = std::exchange(page.last, now);
      if (!now.has_time()) continue;
      if (before.has_time() && now.epoch != before.epoch) ++new_epochs;
      if (before.has_time() && now.bounds.time.low < before.bounds.time.low) ++went_back;
      // As if it had been read when the first one was; this process may have been interrupted.
      const std::int64_t later = host_time().local_ns - begin;
      const TimeInterval time{now.bounds.time.low - later, now.bounds.time.high};
      if (common && !common->meets(time)) {
        ++apart;
        return;
      }
      common =
          common ? TimeInterval{std::max(common->low, time.low), std::min(common->high, time.high)}
                 : time;
    }
    ++looks;
  }
  /// Looks until all the pages' states are these, and for a second more: by then whoever is asked
  /// knows how surely the others know the time, and bears it in mind. False: it takes too long.
  bool until(std::vector<State> states) {
    QElapsedTimer since;
    since.start();
    QElapsedTimer steady;
    while (since.elapsed() < kPatience_ms) {
      look();
      std::vector<State> now;
      for (const Page& page : readers_) now.push_back(page.last.state);
      if (now != states) steady.invalidate();
      if (now == states && !steady.isValid()) steady.start();
      if (steady.isValid() && steady.elapsed() > 1'000) return true;
    }
    return false;
  }
  /// The clock of this host is what the servers tell.
  bool holds_the_hosts_time() const {
    return std::ranges::all_of(readers_, [](const Page& page) {
      const std::int64_t begin = wall_ns();
      const TimeInterval time = page.reader.now().bounds.time;
      return time.high >= begin && time.low <= wall_ns();
    });
  }
  /// What the site's time is ahead of the machine's oscillator.
  std::int64_t ahead(std::size_t page) const {
    return readers_.at(page).reader.now().bounds.time.midpoint() - host_time().local_ns;
  }

  int looks = 0;
  int apart = 0;
  int went_back = 0;
  int new_epochs = 0;

 private:
  struct Page {
    ClockReader reader;
    Now last;
  };
  std::vector<Page> readers_;
};

}  // namespace

class TstPlantClock : public QObject {
  Q_OBJECT
 private slots:
  void sitesHaveOneTime_thatNeverGoesBack_whoeverIsKilled() {
    constexpr int kDay = 86'400;
    Plant plant;
    Watch watch;
    plant.launch_daemons();
    for (int site = 1; site <= kSites; ++site) {
      QTRY_VERIFY_WITH_TIMEOUT(std::filesystem::exists(plant.socket(site)), kPatience_ms);
    }
    for (int site = 1; site <= kSites; ++site) {  // the first one defines the time
      plant.start_clock(site, site == 1 ? 0 : kDay * (2 * site - 5));
      QTRY_VERIFY_WITH_TIMEOUT(
          std::filesystem::exists(plant.page(site)) && ClockReader::open(plant.page(site)),
          kPatience_ms);
      watch.open(plant.page(site));
      QVERIFY(watch.until(std::vector<State>(watch.pages(), State::kFreeRunning)));
    }
    const std::int64_t ahead = watch.ahead(0);
    QVERIFY(std::abs(ahead + host_time().local_ns - wall_ns()) < seconds(1).count());

    plant.kill_clock(1);  // the next one's host is a day behind
    QVERIFY(watch.until({State::kHoldover, State::kFreeRunning, State::kFreeRunning}));
    plant.start_clock(1, kDay);
    QVERIFY(watch.until({State::kFreeRunning, State::kFreeRunning, State::kFreeRunning}));
    // The restarted member did not report the holdover that it inherited.
    QFile log(QString::fromStdString(plant.site_path(1, "log/clock.log")));
    QVERIFY(log.open(QIODevice::ReadOnly));
    const QByteArray reported = log.readAll();
    QVERIFY(reported.contains("clock state: free-running"));
    QVERIFY2(!reported.contains("clock state: holdover"), reported.constData());
    plant.kill_clock(2);
    QVERIFY(watch.until({State::kFreeRunning, State::kHoldover, State::kFreeRunning}));
    for (const std::size_t page : {0U, 1U, 2U}) {
      QVERIFY(std::abs(watch.ahead(page) - ahead) < millis(20).count());
    }
    QVERIFY(watch.looks > 1'000);
    QCOMPARE(watch.went_back, 0);
    QCOMPARE(watch.apart, 0);
    QCOMPARE(watch.new_epochs, 0);
  }

  void timeServers_areFollowed_theOneThatLiesIsNamed_andSilenceIsTold() {
    QProcess fetch;
    fetch.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    fetch.start(tests::source_path("tests/lab/fetch_chrony"), {tests::build_path("chrony")});
    QVERIFY(fetch.waitForFinished(kPatience_ms));
    const QString chronyd = fetch.readAllStandardOutput().trimmed();
    QVERIFY2(!chronyd.isEmpty(), "there is no time server to ask");
    TimeServer one(chronyd, 0);
    TimeServer other(chronyd, 0);
    TimeServer liar(chronyd, 3600);
    Plant plant({one.port, other.port, liar.port});
    Watch watch;
    plant.launch_daemons();
    for (int site = 1; site <= kSites; ++site) {
      QTRY_VERIFY_WITH_TIMEOUT(std::filesystem::exists(plant.socket(site)), kPatience_ms);
      plant.start_clock(site, -86'400);  // their hosts are a day behind
    }
    for (int site = 1; site <= kSites; ++site) {
      QTRY_VERIFY_WITH_TIMEOUT(ClockReader::open(plant.page(site)), kPatience_ms);
      watch.open(plant.page(site));
    }
    QVERIFY(watch.until(std::vector<State>(kSites, State::kSynchronised)));
    QVERIFY(watch.holds_the_hosts_time());
    const QString name = QString("time server 127.0.0.1 port %1").arg(liar.port);
    QTRY_COMPARE_WITH_TIMEOUT(plant.told().count(name.toUtf8()), kSites, kPatience_ms);

    other.kill();
    QVERIFY(watch.until(std::vector<State>(kSites, State::kHoldover)));
    QVERIFY(watch.holds_the_hosts_time());
    QCOMPARE(watch.apart, 0);
  }
};

QTEST_GUILESS_MAIN(TstPlantClock)
#include "tst_plant_clock.moc"
