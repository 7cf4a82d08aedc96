// Goal: the programs of a transfer controller and of a stocker do over HSMS what their host asks,
// once, and tell what has failed and where the carriers are, whoever is killed meanwhile.
// Method: the real program on a port of its own, killed by SIGKILL; a host in the test's process.
#include <QtTest>

#include "lab/free_port.h"
#include "program/paths.h"
#include "stations/adapters/station_client.h"
#include "stations/gem/adapters/host_link.h"
#include "stations/host/transfers.h"
#include "stations/model/equipment_tables.h"
#include "stations/simulated/transfer_words.h"
#include "stations/station_words.h"

using namespace cohort;
using namespace cohort::stations;
using secs::Item;
using secs::Message;

namespace {

/// Bay A and bay B, two plant minutes apart; a plant minute takes two seconds.
constexpr const char* kPlant = R"([plant]
name = "lab"
clock_factor = 30
data_directory = "data"
[[sites]]
number = 1
name = "s1"
address = "127.0.0.1"
port = 7401
[[stations]]
name = "TSC"
family = "carrier"
address = "127.0.0.1"
port = %1
[[stations]]
name = "STK"
family = "stocker"
address = "127.0.0.1"
port = %2
[[stations]]
name = "MET"
family = "metrology"
address = "127.0.0.2"
port = 3
[fab.layout]
areas = ["A", "B", "Out"]
paths = [{ between = ["A", "B"], minutes = 2 }, { between = ["B", "Out"], minutes = 1 }]
[[fab.families]]
name = "carrier"
kind = "transfer-controller"
area = "A"
vehicles = 2
load_minutes = 1
unload_minutes = 1
[[fab.families]]
name = "stocker"
kind = "stocker"
area = "B"
places = 2
[[fab.families]]
name = "metrology"
kind = "metrology"
area = "B"
[[fab.recipes]]
name = "measure"
family = "metrology"
minutes = 1
[[fab.routes]]
name = "short"
steps = ["measure"]
[[fab.products]]
name = "A"
route = "short"
)";

/// A host on one of the ports, which wants to be told everything.
class RawHost {
 public:
  RawHost(net::Runtime& runtime, std::uint16_t port) {
    hsms::LinkOptions options;
    options.port = port;
    options.session.timers.separation = millis(20);
    gem::HostHandlers handlers;
    handlers.on_ready = [this](bool is_ready, const Error&) { is_ready_ = is_ready; };
    handlers.on_told = [this](const Message& message) { told_.push_back(message); };
    auto opened = gem::HostLink::open(runtime, std::move(options), std::move(handlers));
    if (!opened) qFatal("%s", opened.error().text.c_str());
    link_ = std::move(*opened);
  }
  gem::HostLink& link() { return *link_; }
  bool is_ready() const { return is_ready_; }
  bool was_told_event(std::uint64_t event) const {
    return std::ranges::any_of(told_, [event](const Message& message) {
      return message.stream == 6 && message.function == 11 &&
             message.item->at(1)->unsigned_integer() == event;
    });
  }
  /// The last word on it.
  std::optional<bool> alarm(std::uint64_t alarm) const {
    std::optional<bool> is_set;
    for (const Message& message : told_) {
      if (message.stream != 5 || message.item->at(1)->unsigned_integer() != alarm) continue;
      is_set = (message.item->at(0)->unsigned_integer().value_or(0) & 0x80) != 0;
    }
    return is_set;
  }

 private:
  std::unique_ptr<gem::HostLink> link_;
  std::vector<Message> told_;
  bool is_ready_ = false;
};

struct Lab {
  explicit Lab(const char* name) : station(name), port(test::free_port()) {
    QFile plant(folder.filePath("plant.toml"));
    if (!plant.open(QIODevice::WriteOnly)) qFatal("no plant file");
    const bool is_controller = station == "TSC";
    plant.write(
        QString(kPlant).arg(is_controller ? port : 1).arg(is_controller ? 2 : port).toUtf8());
    plant.close();
    start();
  }
  ~Lab() { kill(); }

  void start() {
    program.setProcessChannelMode(QProcess::ForwardedChannels);
    program.start(
        tests::build_path("bin/cohort-station"),
        {"--config", folder.filePath("plant.toml"), "--station", QString::fromStdString(station)});
    if (!program.waitForStarted()) qFatal("the station does not start");
  }
  void kill() {
    program.kill();
    program.waitForFinished();
  }
  void restart() {
    kill();
    start();
  }
  std::unique_ptr<StationClient> client() {
    ClientOptions options;
    options.station = station;
    options.address = "127.0.0.1";
    options.port = port;
    options.retry = millis(20);
    options.idle = millis(50);
    options.is_controller = station == "TSC";
    return std::make_unique<StationClient>(runtime, std::move(options));
  }
  std::unique_ptr<RawHost> raw_host(std::uint16_t offset = 0) {
    auto host = std::make_unique<RawHost>(runtime, static_cast<std::uint16_t>(port + offset));
    if (!run_until([&host] { return host->is_ready(); })) qFatal("no host's link");
    ask(*host, {2, 37, true, Item::list({Item::boolean(true), Item::list({})})});
    ask(*host, {5, 3, true, Item::list({Item::byte(0x80), Item::list({})})});
    return host;
  }

  bool run_until(const std::function<bool()>& so) {
    const MonotonicTime end = net::Runtime::now() + seconds(20);
    while (!so() && net::Runtime::now() < end) {
      runtime.context().run_one_for(std::chrono::milliseconds(20));
    }
    return so();
  }
  template <typename Value>
  Result<Value> wait(const std::function<void(std::function<void(Result<Value>)>)>& question) {
    std::optional<Result<Value>> answer;
    question([&answer](Result<Value> value) { answer = std::move(value); });
    if (!run_until([&answer] { return answer.has_value(); })) qFatal("no answer");
    return *answer;
  }

  Item ask(RawHost& host, const Message& message) {
    const auto reply = wait<Message>([&](auto done) { host.link().ask(message, std::move(done)); });
    if (!reply) qFatal("%s", reply.error().text.c_str());
    return reply->item.value_or(Item());
  }
  Item value(RawHost& host, std::uint64_t variable) {
    return *ask(host, {1, 3, true, Item::list({Item::identifier(variable)})}).at(0);
  }
  /// HCACK.
  int command(RawHost& host, const char* name, std::uint8_t vehicle = 0) {
    gem::Parameters parameters;
    if (vehicle != 0) parameters[kVehicleParameter] = Item::u1(vehicle);
    const auto result =
        gem::command_result_of(ask(host, {2, 41, true, gem::command_of(name, parameters)}));
    return result ? static_cast<int>(result->code) : -1;
  }
  StartOutcome start_job(StationClient& client, const Job& job) {
    const auto reply = wait<StartReply>([&](auto done) { client.start(job, std::move(done)); });
    if (!reply) qFatal("%s", reply.error().text.c_str());
    return reply->outcome;
  }
  JobStatus query(StationClient& client, const std::string& key) {
    return *wait<JobStatus>([&](auto done) { client.query(key, std::move(done)); });
  }
  /// Nothing is done twice: how often the memories say that a job was started.
  int starts() const {
    int starts = 0;
    const QDir memories(folder.filePath("data/stations/" + QString::fromStdString(station)));
    for (const QString& name : memories.entryList({"*.jsonl"})) {
      QFile file(memories.filePath(name));
      if (!file.open(QIODevice::ReadOnly)) qFatal("no memory");
      starts += static_cast<int>(file.readAll().count("\"started\""));
    }
    return starts;
  }

  QTemporaryDir folder;
  std::string station;
  std::uint16_t port;
  net::Runtime runtime;
  QProcess program;
};

Job transfer(const std::string& key, const std::string& carrier, const char* from = "A") {
  Job job;
  job.key = key;
  job.station = "TSC";
  job.step = 1;
  job.lots = {carrier};
  job.from = from;
  job.to = "B";
  return job;
}

Job storage(const std::string& key, const std::string& carrier, std::string_view what) {
  Job job;
  job.key = key;
  job.station = "STK";
  job.step = 1;
  job.lots = {carrier};
  job.product = "A";
  job.recipe = what;
  return job;
}

}  // namespace

class TstTransferEquipment : public QObject {
  Q_OBJECT
 private slots:
  void transfer_withItsControllerKilledAndItsHostReplaced_isDoneOnce() {
    Lab lab("TSC");
    auto first = lab.client();
    QCOMPARE(lab.start_job(*first, transfer("T1", "L1")), StartOutcome::kStarted);
    lab.restart();
    first.reset();
    auto second = lab.client();
    QCOMPARE(lab.query(*second, "T1").state, JobState::kRunning);
    QCOMPARE(lab.start_job(*second, transfer("T1", "L1")), StartOutcome::kRefusedDuplicate);
    std::optional<JobStatus> end;
    second->await_completion("T1", [&](JobStatus status) { end = std::move(status); });
    lab.restart();
    QVERIFY(lab.run_until([&] { return end.has_value(); }));
    QCOMPARE(end->state, JobState::kCompleted);
    QCOMPARE(end->completed_ms - end->started_ms, 4 * kPlantMinute);
    QCOMPARE(lab.starts(), 1);
  }

  void transfer_isWithdrawnUntilItsCarrierIsOnBoard_andNotAfter() {
    Lab lab("TSC");
    auto client = lab.client();
    const auto withdraw = [&](const std::string& key) {
      const auto told = lab.wait<bool>([&](auto done) {
        client->withdraw(key, [done](const Result<void>& heard) { done(heard.has_value()); });
      });
      return *told;
    };
    const auto end_of = [&](const std::string& key) {
      std::optional<JobStatus> end;
      client->await_completion(key, [&](JobStatus status) { end = std::move(status); });
      if (!lab.run_until([&] { return end.has_value(); })) qFatal("it never ends");
      return end->state;
    };
    QCOMPARE(lab.start_job(*client, transfer("T1", "L1", "B")), StartOutcome::kStarted);
    QVERIFY(withdraw("T1"));  // its vehicle has two minutes to go to the carrier
    QCOMPARE(end_of("T1"), JobState::kWithdrawn);
    QCOMPARE(lab.start_job(*client, transfer("T2", "L1")), StartOutcome::kStarted);
    auto watcher = lab.raw_host(kDataPortOffset);
    QVERIFY(lab.run_until([&] {
      return (*vehicles_of(lab.value(*watcher, kVehicles)))[1].carrier == "L1" ||
             (*vehicles_of(lab.value(*watcher, kVehicles)))[0].carrier == "L1";
    }));
    QVERIFY(withdraw("T2"));
    QCOMPARE(end_of("T2"), JobState::kCompleted);
    QVERIFY(withdraw("T9"));  // nothing to end
  }

  void vehicleThatFails_withACarrierOnBoard_isToldWithIt_alsoAfterARestart() {
    Lab lab("TSC");
    auto host = lab.raw_host();
    auto people = lab.raw_host(kDataPortOffset);
    lab.ask(*host, transfer_command(transfer("T1", "L1")));
    const auto vehicle = [&](std::size_t number) {
      return (*vehicles_of(lab.value(*people, kVehicles)))[number];
    };
    QVERIFY(lab.run_until([&] { return vehicle(0).carrier == "L1"; }));
    QCOMPARE(lab.command(*people, "FAIL", 1), 0);
    QCOMPARE(lab.command(*people, "FAIL", 1), 5);
    QCOMPARE(lab.command(*people, "FAIL", 3), 3);
    QVERIFY(lab.run_until([&] {
      return host->was_told_event(kCarrierStranded) && people->alarm(kVehicleAlarm + 1) == true;
    }));
    QVERIFY(vehicle(0) == (VehicleRow{true, "T1", "L1"}));
    lab.restart();
    QVERIFY(lab.run_until([&] { return !people->is_ready(); }));
    QVERIFY(lab.run_until([&] { return people->is_ready() && host->is_ready(); }));
    QVERIFY(vehicle(0) == (VehicleRow{true, "T1", "L1"}));
    lab.ask(*host, transfer_command(transfer("T2", "L2")));  // the other one goes on
    QVERIFY(lab.run_until([&] { return host->was_told_event(kTransferCompleted); }));
    QCOMPARE(transfer_status(lab.value(*host, kTransfers), "T1")->state, JobState::kRunning);
    QCOMPARE(lab.command(*people, "REPAIR", 1), 0);
    QVERIFY(lab.run_until([&] {
      return transfer_status(lab.value(*host, kTransfers), "T1")->state == JobState::kCompleted;
    }));
    QCOMPARE(people->alarm(kVehicleAlarm + 1), std::optional(false));
    QCOMPARE(lab.starts(), 2);
  }

  void controllerWithoutAVehicle_takesNothing_untilOneIsRepaired() {
    Lab lab("TSC");
    auto people = lab.raw_host(kDataPortOffset);
    auto client = lab.client();
    QCOMPARE(lab.command(*people, "FAIL"), 0);
    QVERIFY(lab.run_until([&] { return people->alarm(kFailureAlarm) == true; }));
    QCOMPARE(lab.value(*people, kCondition).integer(), std::optional<std::int64_t>(1));
    QCOMPARE(lab.start_job(*client, transfer("T1", "L1")), StartOutcome::kRefusedBusy);
    QCOMPARE(lab.command(*people, "REPAIR", 2), 0);
    QVERIFY(lab.run_until([&] { return people->alarm(kFailureAlarm) == false; }));
    QCOMPARE(lab.start_job(*client, transfer("T1", "L1")), StartOutcome::kStarted);
  }

  void stocker_takesAndGivesCarriers_andKnowsThemAfterARestart() {
    Lab lab("STK");
    auto client = lab.client();
    auto people = lab.raw_host(kDataPortOffset);
    const auto inside = [&] {
      auto host = std::make_unique<RawHost>(lab.runtime, lab.port);
      if (!lab.run_until([&] { return host->is_ready(); })) qFatal("no link");
      std::vector<std::string> carriers;
      for (const Item& each : lab.value(*host, kCarriers).items()) {
        carriers.emplace_back(*each.text());
      }
      return carriers;
    };
    QCOMPARE(lab.start_job(*client, storage("1/in", "L1", kStoreCarriers)), StartOutcome::kStarted);
    QCOMPARE(lab.start_job(*client, storage("2/in", "L2", kStoreCarriers)), StartOutcome::kStarted);
    QCOMPARE(lab.start_job(*client, storage("3/in", "L3", kStoreCarriers)),
             StartOutcome::kRefusedInvalid);  // it has two places
    lab.restart();
    QVERIFY((inside() == std::vector<std::string>{"L1", "L2"}));
    QCOMPARE(lab.start_job(*client, storage("1/in", "L1", kStoreCarriers)),
             StartOutcome::kRefusedDuplicate);
    QCOMPARE(lab.start_job(*client, storage("4/in", "L1", kStoreCarriers)),
             StartOutcome::kRefusedInvalid);  // it is inside
    QVERIFY(lab.run_until([&] { return people->is_ready(); }));
    QCOMPARE(lab.command(*people, "FAIL"), 0);
    QCOMPARE(lab.start_job(*client, storage("1/out", "L1", kRetrieveCarriers)),
             StartOutcome::kRefusedBusy);
    QVERIFY(lab.run_until([&] { return people->alarm(kFailureAlarm) == true; }));
    QCOMPARE(lab.command(*people, "REPAIR"), 0);
    QCOMPARE(lab.start_job(*client, storage("1/out", "L1", kRetrieveCarriers)),
             StartOutcome::kStarted);
    QVERIFY((inside() == std::vector<std::string>{"L2"}));
  }
};

QTEST_GUILESS_MAIN(TstTransferEquipment)
#include "tst_transfer_equipment.moc"
