/// A running test plant that accepts workstations.
#pragma once

#include <fmt/format.h>

#include "lab/service_plant.h"

namespace cohort::lab {

class GatewayPlant : public ServicePlant {
 public:
  static constexpr const char* kPassword = "correct horse";

  /// `certificate_tool` is the path of deploy/certificates, and `settings` the body of the
  /// [workstations] table.
  GatewayPlant(const char* certificate_tool, const std::string& settings,
               const LabFab& fab = waiting_fab())
      : ServicePlant(format_tables(settings), {"news", "scheduling", "alarms", "operators"}, fab),
        certificate_tool_(certificate_tool) {
    qputenv("COHORT_SESSION", path("session").c_str());
    certificates("plant tls lab 1 2 3");
    for (int site = 1; site <= kSites; ++site) start("workstation-gateway", site);
  }

  /// Runs a program in the plant's folder. `line` contains its arguments, separated by spaces.
  CommandResult execute(const QString& program, const std::string& line) const {
    QProcess command;
    command.setWorkingDirectory(QString::fromStdString(path("")));
    command.start(program, QString::fromStdString(line).split(' '));
    command.write(QByteArray(kPassword) + "\n");
    command.closeWriteChannel();
    const bool exited = command.waitForFinished() && command.exitStatus() == QProcess::NormalExit;
    return {exited ? command.exitCode() : -1, command.readAllStandardOutput(),
            command.readAllStandardError()};
  }
  void certificates(const std::string& line) const {
    const CommandResult result = execute(certificate_tool_, line);
    if (result.exit_code != 0) qFatal("%s", result.errors.constData());
  }
  void create_bundle(const std::string& name) const {
    certificates("workstation tls plant.toml " + name);
  }
  /// Runs `cohort` with a workstation's bundle.
  CommandResult run_at(const std::string& workstation, const std::string& line) const {
    return execute(program_path("cohort"), "--config " + workstation + "/plant.toml " + line);
  }

 private:
  static std::string format_tables(const std::string& settings) {
    std::string tables;
    for (const char* service : {"news", "scheduling", "operators", "workstation-gateway"}) {
      tables += fmt::format("[[services]]\nname = \"{}\"\nsites = [1, 2, 3]\n", service);
    }
    return tables + "[workstations]\n" + settings + "\n";
  }

  QString certificate_tool_;
};

}  // namespace cohort::lab
