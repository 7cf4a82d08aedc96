#include "console/app/local_line.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <QDialog>
#include <QDir>
#include <QFileInfo>
#include <QProcess>
#include <QTimer>
#include <QVBoxLayout>
#include <csignal>

#include "console/models/common/translate.h"
#include "console/pages/common/label.h"
#include "console/pages/setup/setup_tasks.h"
#include "platform/config/workstations.h"

namespace cohort::console {

namespace {

/// Returns the process that listens on the daemon's socket, or zero.
pid_t findDaemon(const config::PlantFile& plant) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  config::socket_path(plant, plant.sites.front().number)
      .native()
      .copy(address.sun_path, sizeof(address.sun_path) - 1);
  const int file = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (file < 0) return 0;
  ucred peer{};
  socklen_t size = sizeof(peer);
  const bool isKnown =
      ::connect(file, reinterpret_cast<const sockaddr*>(&address), sizeof(address)) == 0 &&
      ::getsockopt(file, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0;
  ::close(file);
  return isKnown ? peer.pid : 0;
}

QByteArray readSmallFile(const QString& path) {
  constexpr qint64 kMaxBytes = 65'536;
  QFile file(path);
  return file.open(QIODevice::ReadOnly) ? file.read(kMaxBytes) : QByteArray();
}

/// Returns the last lines of a line's log, without its JSON.
QString lastMessages(const QString& log) {
  constexpr qsizetype kMaxLines = 6;
  QStringList lines = QString::fromUtf8(readSmallFile(log)).split(u'\n', Qt::SkipEmptyParts);
  lines.removeIf([](const QString& line) { return line.startsWith(u'{'); });
  return lines.last(std::min(lines.size(), kMaxLines)).join(u'\n');
}

QList<QByteArray> commandOfProcess(qint64 pid) {
  return readSmallFile(QStringLiteral("/proc/%1/cmdline").arg(pid)).split('\0');
}

}  // namespace

bool isOwnLine(const config::PlantFile& plant) {
  return plant.sites.size() == 1 && plant.plant.clock_factor == 1 &&
         !config::is_workstation_bundle(plant) && !plant.path.native().starts_with("/etc/") &&
         QFileInfo(QString::fromStdString(plant.path.string())).ownerId() == ::getuid();
}

bool isLineRunning(const config::PlantFile& plant) {
  return findDaemon(plant) != 0;
}

QString keepsRunningText() {
  return tr(
      "A line keeps running when you close the console, until you stop it in the start "
      "window or shut this computer down.");
}

bool startLine(const QString& plantFile, QWidget* window) {
  constexpr int kPollMs = 100;
  const QFileInfo file(plantFile);
  const QString log = file.dir().filePath(file.completeBaseName() + QStringLiteral(".log"));
  QFile::remove(log);
  QProcess process;
  process.setProgram(cohortProgram());
  process.setArguments(
      {QStringLiteral("--json"), QStringLiteral("plant"), QStringLiteral("run"), plantFile});
  process.setStandardInputFile(QProcess::nullDevice());
  process.setStandardOutputFile(log, QIODevice::Append);
  process.setStandardErrorFile(log, QIODevice::Append);
  qint64 pid = 0;
  bool hasFailed = !process.startDetached(&pid);
  QDialog waiting(window);
  waiting.setWindowTitle(tr("Starting the line"));
  auto* const text = new Label(&waiting);
  text->setWordWrap(true);
  text->setMinimumWidth(480);
  (new QVBoxLayout(&waiting))->addWidget(text);
  QTimer timer;
  QObject::connect(&timer, &QTimer::timeout, &waiting, [&] {
    hasFailed = commandOfProcess(pid).size() < 2;
    if (hasFailed || readSmallFile(log).contains("\"ready\":true")) return waiting.accept();
    text->setText(tr("Starting %1…\n%2").arg(file.completeBaseName(), lastMessages(log)));
  });
  timer.start(kPollMs);
  if (!hasFailed) waiting.exec();
  if (!hasFailed) return true;
  showMessage(window, waiting.windowTitle(), tr("The line did not start."),
              pid != 0 ? lastMessages(log) : tr("Cannot run cohort, or cannot write %1.").arg(log),
              true);
  return false;
}

bool stopLine(const config::PlantFile& plant) {
  // The parent's ID is the second field after the process name, which is in parentheses.
  const QByteArray status = readSmallFile(QStringLiteral("/proc/%1/stat").arg(findDaemon(plant)));
  const int parent = status.mid(status.lastIndexOf(')')).split(' ').value(2).toInt();
  const QList<QByteArray> command = commandOfProcess(parent);
  return command.contains("plant") && command.contains("run") && ::kill(parent, SIGTERM) == 0;
}

}  // namespace cohort::console
