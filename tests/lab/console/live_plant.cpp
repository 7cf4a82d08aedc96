#include "lab/console/live_plant.h"

#include <QCoreApplication>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>
#include <csignal>
#include <set>

#include "deploy/driver/ports.h"
#include "deploy/driver/run_directory.h"
#include "deploy/driver/startup.h"
#include "lab/free_port.h"
#include "lab/site_tables.h"
#include "lab/until.h"
#include "tests/drills/own_network.h"

namespace cohort::lab {
namespace {

constexpr int kMendEveryMs = 200;

/// The test plant. %1 stands for its clock factor.
constexpr const char* kPlant = R"(services = [
  { name = "remote-execution", sites = [1, 2, 3], minimum = 2 },
  { name = "news", sites = [1, 2, 3], minimum = 2 },
  { name = "processing", sites = [1, 2, 3], minimum = 2 },
  { name = "transport", sites = [1, 2, 3], minimum = 2 },
  { name = "scheduling", sites = [1, 2, 3], minimum = 2 },
  { name = "alarms", sites = [1, 2, 3], minimum = 2 },
  { name = "operators", sites = [1, 2, 3], minimum = 2 },
  { name = "recorder", sites = [1, 2, 3], minimum = 2 },
  { name = "sensors", sites = [1, 2, 3], minimum = 2 },
]
[plant]
name = "small"
clock_factor = %1
data_directory = "data"
[[stations]]
name = "ETC1"
family = "etcher"
address = "127.0.0.1"
port = 12001
[[stations]]
name = "MET1"
family = "metrology"
address = "127.0.0.1"
port = 12002
[[stations]]
name = "VEH1"
family = "vehicle"
address = "127.0.0.1"
port = 12003
[fab.layout]
areas = ["In", "Etch", "Measure", "Out"]
paths = [
  { between = ["In", "Etch"], minutes = 1 },
  { between = ["Etch", "Measure"], minutes = 1 },
  { between = ["Measure", "Out"], minutes = 1 },
]
[[fab.families]]
name = "etcher"
kind = "etcher"
area = "Etch"
[[fab.families]]
name = "metrology"
kind = "metrology"
area = "Measure"
[[fab.families]]
name = "vehicle"
kind = "transporter"
area = "In"
[[fab.recipes]]
name = "etch"
family = "etcher"
minutes = 40
[[fab.recipes]]
name = "measure"
family = "metrology"
minutes = 10
[[fab.routes]]
name = "short"
steps = ["etch", "measure"]
[[fab.products]]
name = "A"
route = "short"
)";

template <typename Value>
Value required(Result<Value> result) {
  if (!result) qFatal("%s", result.error().text.c_str());
  if constexpr (!std::is_void_v<Value>) return std::move(*result);
}

SiteId siteId(int site) {
  return SiteId{static_cast<std::uint16_t>(site)};
}

/// Returns an offset at which all ports of the plant are free, and claims them for this process.
/// Without the claim, two tests that start together would choose the same ports.
std::uint16_t claimPortOffset(config::PlantFile plant) {
  constexpr std::uint16_t kStep = 100;
  constexpr std::uint16_t kLastOffset = 15'000;
  for (std::uint16_t offset = 0; offset <= kLastOffset; offset += kStep) {
    std::set<int> ports;
    for (const config::Site& site : plant.sites) ports.insert(site.port);
    for (const config::Station& station : plant.stations)
      ports.insert({station.port, station.port + test::kSecondPort});
    if (std::ranges::all_of(ports, test::claim_port) && deploy::taken_ports(plant).empty())
      return offset;
    for (config::Site& site : plant.sites) site.port += kStep;
    for (config::Station& station : plant.stations) station.port += kStep;
  }
  qFatal("no free ports for the plant");
}

/// Writes the plant file to `folder`, using free ports.
deploy::Options optionsFor(const QTemporaryDir& folder, int clockFactor) {
  deploy::Options options;
  options.programs = QCoreApplication::applicationDirPath().toStdString();
  options.plant = folder.filePath(QStringLiteral("small.toml")).toStdString();
  options.directory = folder.filePath(QStringLiteral("run")).toStdString();
  options.kills = false;
  const std::string text = QString::fromLatin1(kPlant).arg(clockFactor).toStdString() +
                           site_tables({"alpha", "beta", "gamma"}, 11901);
  QFile file(QString::fromStdString(options.plant.string()));
  if (!file.open(QIODevice::WriteOnly) || file.write(text.c_str()) < 0) qFatal("no plant file");
  file.close();
  options.port_offset = claimPortOffset(required(config::read_plant_file(options.plant)));
  return options;
}

}  // namespace

const QString& ownNetwork() {
  static const QString kWhyNot = [] {
    const Result<void> entered = drills::enter_own_network();
    return entered ? QString() : QString::fromStdString(entered.error().text);
  }();
  return kWhyNot;
}

LivePlant::LivePlant(int clockFactor)
    : options_(optionsFor(folder_, clockFactor)),
      plant_(required(deploy::prepare_directory(options_))) {
  required(deploy::start_plant(runner_));
  runner_.on_mended = [](const std::string& what) { qInfo("%s", what.c_str()); };
  QObject::connect(&restartTimer_, &QTimer::timeout, &restartTimer_, [this] {
    if (const Result<void> whole = runner_.check(); !whole)
      qWarning("%s", whole.error().text.c_str());
  });
  restartTimer_.start(kMendEveryMs);
}

void LivePlant::killService(const char* service, int site) {
  for (const QJsonObject& host : ask("services list")) {
    if (host[QLatin1String("site")].toInt() != site) continue;
    for (const QJsonValue program : host[QLatin1String("programs")].toArray()) {
      if (program[QLatin1String("service")].toString() != QLatin1String(service)) continue;
      return required(runner_.kill_process(program[QLatin1String("unix_pid")].toInt()));
    }
  }
  qFatal("%s does not run at site %d", service, site);
}

void LivePlant::killHost(int site) {
  runner_.kill_site(siteId(site));
}

void LivePlant::startHost(int site) {
  required(runner_.start_daemon(siteId(site)));
  if (!until([&] { return runner_.daemon_answers(siteId(site)); })) qFatal("no daemon answers");
  required(runner_.start_services(siteId(site)));
}

void LivePlant::freezeDaemon(int site) const {
  ::kill(runner_.daemon_pid(siteId(site)), SIGSTOP);
}

void LivePlant::thawDaemon(int site) const {
  ::kill(runner_.daemon_pid(siteId(site)), SIGCONT);
}

void LivePlant::cutOff(int site) {
  required(drills::cut_off(plant_, siteId(site)));
}

void LivePlant::heal() {
  required(drills::heal());
}

QList<QJsonObject> LivePlant::ask(const char* words) const {
  QProcess cohort;
  const QStringList options = {QStringLiteral("--config"),
                               QString::fromStdString(plant_.path.string()),
                               QStringLiteral("--json")};
  cohort.start(QString::fromStdString((options_.programs / "cohort").string()),
               options + QString::fromLatin1(words).split(QLatin1Char(' ')));
  // Keep the console's event loop running.
  const bool ended = until([&] { return cohort.state() == QProcess::NotRunning; });
  QList<QJsonObject> objects;
  if (!ended || cohort.exitCode() != 0) return objects;
  for (const QByteArray& line : cohort.readAllStandardOutput().split('\n')) {
    if (!line.isEmpty()) objects.append(QJsonDocument::fromJson(line).object());
  }
  return objects;
}

}  // namespace cohort::lab
