#include "lab/process_plant.h"

#include <fmt/format.h>
#include <sys/prctl.h>

#include <csignal>
#include <fstream>

#include "lab/free_port.h"
#include "lab/site_tables.h"
#include "program/paths.h"

namespace cohort::lab {

QString program_path(const std::string& program) {
  return QString::fromStdString(tests::build_path("bin/" + program));
}

TestProcess::TestProcess() {
  setProcessChannelMode(ForwardedErrorChannel);
  setChildProcessModifier([] { prctl(PR_SET_PDEATHSIG, SIGKILL); });
}

TestProcess::~TestProcess() {
  kill();
  waitForFinished();
}

void TestProcess::launch(const QString& path, const QStringList& words) {
  start(path, words);
  if (!waitForStarted()) qFatal("cannot start %s: %s", qPrintable(path), qPrintable(errorString()));
}

void ProcessPlant::write_plant_file(const std::string& tables, int clock_factor) const {
  const std::string header = fmt::format(
      "[plant]\nname = \"lab\"\nclock_factor = {}\ndata_directory = \"data\"\n", clock_factor);
  write_file("plant.toml", header + site_tables({"s1", "s2", "s3"}, test::free_port()) + tables);
}

void ProcessPlant::write_file(const std::string& name, const std::string& text) const {
  std::ofstream stream(path(name));
  stream << text << std::flush;
  if (!stream) qFatal("cannot write %s", path(name).c_str());
}

std::string ProcessPlant::path(const std::string& name) const {
  return folder_.filePath(QString::fromStdString(name)).toStdString();
}

std::string ProcessPlant::site_path(int site, const std::string& name) const {
  return path(fmt::format("data/site-{}/{}", site, name));
}

QStringList ProcessPlant::config_option() const {
  return {"--config", QString::fromStdString(file())};
}

QStringList ProcessPlant::at_site(int site) const {
  return config_option() + QStringList{"--site", QString::number(site)};
}

TestProcess& ProcessPlant::add_process(const std::string& name, int site) {
  std::unique_ptr<TestProcess>& child = processes_[{name, site}];
  child = std::make_unique<TestProcess>();
  if (errors_ == Errors::kToFile) child->setProcessChannelMode(QProcess::MergedChannels);
  const std::string log = path(fmt::format("{}-{}.out", name, site));
  child->setStandardOutputFile(QString::fromStdString(log), QIODevice::Append);
  return *child;
}

void ProcessPlant::launch(const std::string& program, int site,
                          const QProcessEnvironment& environment) {
  TestProcess& child = add_process(program, site);
  child.setProcessEnvironment(environment);
  child.launch(program_path(program), at_site(site));
}

void ProcessPlant::launch_daemons() {
  for (int site = 1; site <= kSites; ++site) launch("cohortd", site);
}

QProcess& ProcessPlant::process(const std::string& program, int site) const {
  return *processes_.at({program, site});
}

bool ProcessPlant::kill_process(const std::string& program, int site) {
  return processes_.erase({program, site}) > 0;
}

void ProcessPlant::kill_all() {
  for (const auto& [key, child] : processes_) child->kill();
  processes_.clear();
}

void ProcessPlant::start_station(const std::string& name, const QStringList& options) {
  const QStringList station{"--station", QString::fromStdString(name)};
  add_process(name, 0).launch(program_path("cohort-station"), config_option() + station + options);
}

void ProcessPlant::kill_station(const std::string& name) {
  if (!kill_process(name, 0)) qFatal("station %s is not running", name.c_str());
}

CommandResult ProcessPlant::run(const QStringList& words, const QByteArray& input) const {
  QProcess command;
  command.start(program_path("cohort"), config_option() + words);
  if (!input.isEmpty()) command.write(input);
  command.closeWriteChannel();
  const bool exited = command.waitForFinished() && command.exitStatus() == QProcess::NormalExit;
  return {exited ? command.exitCode() : -1, command.readAllStandardOutput(),
          command.readAllStandardError()};
}

}  // namespace cohort::lab
