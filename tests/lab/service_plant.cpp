#include "lab/service_plant.h"

#include <fmt/format.h>

#include <QtTest>
#include <algorithm>
#include <filesystem>

#include "lab/free_port.h"

namespace cohort::lab {
namespace {

constexpr const char* kWaitingFab = R"(
[fab.layout]
areas = ["In", "Lab"]
paths = [{ between = ["In", "Lab"], minutes = 1 }]
[[fab.families]]
name = "metrology"
kind = "metrology"
area = "Lab"
[[fab.families]]
name = "vehicle"
kind = "transporter"
area = "In"
[[fab.recipes]]
name = "measure"
family = "metrology"
minutes = 20
[[fab.routes]]
name = "short"
steps = ["measure"]
[[fab.products]]
name = "A"
route = "short"
)";

}  // namespace

const LabFab& waiting_fab() {
  static const LabFab fab{kWaitingFab, {{"metrology-1", "metrology"}, {"vehicle-1", "vehicle"}}};
  return fab;
}

ServicePlant::ServicePlant(const std::string& tables, const std::vector<std::string>& services,
                           const LabFab& fab)
    : ProcessPlant(Errors::kToFile) {
  std::string station_tables;
  for (const auto& [name, family] : fab.stations) {
    ports_[name] = test::free_port();
    station_tables += fmt::format(
        "[[stations]]\nname = \"{}\"\nfamily = \"{}\"\naddress = \"127.0.0.1\"\nport = {}\n", name,
        family, ports_[name]);
  }
  write_plant_file(station_tables + fab.tables + tables, fab.clock_factor);
  for (int site = 1; site <= kSites; ++site) {
    launch("cohortd", site);
    if (!until([&] { return std::filesystem::exists(site_path(site, "cohortd.sock")); })) {
      qFatal("the daemon of site %d did not create its socket", site);
    }
  }
  for (const std::string& service : services) {
    for (int site = 1; site <= kSites; ++site) start(service, site);
  }
  if (std::ranges::find(services, "scheduling") != services.end()) until_serving();
}

void ServicePlant::start(const std::string& service, int site) {
  launch("cohort-" + service, site);
  const bool joined = until([&] {
    QFile log(QString::fromStdString(site_path(site, "log/" + service + ".log")));
    return log.open(QIODevice::ReadOnly) && log.readAll().contains("joined '");
  });
  if (!joined) qFatal("%s at site %d did not join its group", service.c_str(), site);
}

void ServicePlant::kill(const std::string& service, int site) {
  if (!kill_process("cohort-" + service, site)) {
    qFatal("%s is not running at site %d", service.c_str(), site);
  }
}

bool ServicePlant::succeeds(const QStringList& words, QByteArray* output) const {
  const CommandResult result = run(words);
  if (output != nullptr) *output = result.output;
  if (output != nullptr && result.exit_code != 0) *output += result.errors;
  return result.exit_code == 0;
}

QByteArray ServicePlant::command(const QStringList& words, const QByteArray& input) const {
  const CommandResult result = run(words, input + "\n");
  if (result.exit_code != 0) {
    QTest::qFail(qPrintable(words.join(' ') + ": " + result.errors), __FILE__, __LINE__);
  }
  return result.output;
}

void ServicePlant::until_serving() const {
  const bool serves = until([this] { return succeeds({"lots", "list"}); });
  if (!serves) qFatal("scheduling is not responding; see the logs in %s", path("").c_str());
}

}  // namespace cohort::lab
