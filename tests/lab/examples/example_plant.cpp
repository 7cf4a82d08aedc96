#include "lab/examples/example_plant.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

#include "lab/free_port.h"
#include "program/paths.h"

namespace cohort::test {

namespace {

constexpr int kPatienceMs = 30'000;

QString read_file(const QString& path) {
  QFile file(path);
  return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

}  // namespace

ExamplePlant::ExamplePlant(const QString& folder, const std::pair<QString, QString>& change)
    : step_(folder.section('_', 1, 1).toInt()) {
  const QString source =
      QString::fromUtf8(tests::source_path("platform/examples/twenty_questions/"));
  write_plant_file(read_file(source + folder + "/plant.toml"));
  QString table = read_file(source + folder + "/cars.txt");
  if (!change.first.isEmpty()) table.replace(change.first, change.second);
  harness_.write_file("cars.txt", table.toStdString());
}

ExamplePlant::~ExamplePlant() {
  kill_all();
}

void ExamplePlant::write_plant_file(const QString& source) {
  QStringList lines;
  for (const QString& line : source.split('\n')) {
    if (line.startsWith("port = ")) {
      ++sites_;
      lines << QStringLiteral("port = %1").arg(free_port());
    } else if (line.startsWith("data_directory = ")) {
      lines << "data_directory = \"data\"" << "histories = true";
    } else if (line.startsWith("file = ")) {
      has_programs_ = true;
      lines << "file = \"" + lab::program_path(line.section('/', -1).toStdString());
    } else {
      starts_members_ = starts_members_ || line == "autostart = true";
      lines << line;
    }
  }
  harness_.write_file("plant.toml", lines.join('\n').toStdString());
}

void ExamplePlant::kill_all() {
  for (int site = 1; site <= sites_; ++site) kill_member(site);
  for (const char* program : {"cohort-remote-execution", "cohortd"}) {
    for (int site = 1; site <= sites_; ++site) harness_.kill_process(program, site);
  }
}

void ExamplePlant::start_site(int site) {
  kill_site(site);
  harness_.launch("cohortd", site);
  const QStringList look{"--site", QString::number(site), "sites"};
  for (int attempt = 0; attempt < 300 && command(look).isEmpty(); ++attempt) QTest::qWait(50);
  if (has_programs_) harness_.launch("cohort-remote-execution", site);
}

void ExamplePlant::start_sites() {
  for (int site = 1; site <= sites_; ++site) start_site(site);
}

void ExamplePlant::kill_site(int site) {
  harness_.kill_process(member_program(), site);
  harness_.kill_process("cohort-remote-execution", site);
  harness_.kill_process("cohortd", site);
}

void ExamplePlant::start_member(int site) {
  harness_.launch(member_program(), site);
}

void ExamplePlant::kill_member(int site) {
  harness_.kill_process(member_program(), site);
}

QString ExamplePlant::command(const QStringList& words) const {
  const lab::CommandResult result = harness_.run(words);
  return result.exit_code == 0 ? QString::fromUtf8(result.output) : QString();
}

QStringList ExamplePlant::member_sites() const {
  const auto view = QJsonDocument::fromJson(command({"--json", "members", "twenty"}).toUtf8());
  const QJsonArray members = view["members"].toArray();
  QStringList sites;
  for (const auto& member : members) sites << QString::number(member.toObject()["site"].toInt());
  return sites;
}

bool ExamplePlant::has_members(int count) const {
  for (int attempt = 0; attempt < 300; ++attempt) {
    if (member_sites().size() == count) return true;
    QTest::qWait(100);
  }
  return false;
}

QString ExamplePlant::objections() {
  kill_all();
  QStringList words{"check"};
  const QDir data(QString::fromStdString(harness_.path("data")));
  for (const QString& site : data.entryList({"site-*"}, QDir::Dirs)) {
    const QDir histories(data.filePath(site + "/history"));
    for (const QString& file : histories.entryList({"*.history"})) {
      words << histories.filePath(file);
    }
  }
  QProcess checkers;
  checkers.setProcessChannelMode(QProcess::MergedChannels);
  checkers.start(lab::program_path("cohort-sim"), words);
  const bool ended = checkers.waitForFinished(kPatienceMs);
  if (ended && checkers.exitCode() == 0) return {};
  return "the checkers say: " + QString::fromUtf8(checkers.readAll());
}

QString Player::ask(const QString& question) {
  begin(question);
  return answer();
}

void Player::begin(const QString& question) {
  if (!front_end_ || asked_ == 20) {
    front_end_ = std::make_unique<lab::TestProcess>();
    front_end_->launch(lab::program_path("ask-" + std::to_string(plant_.step())),
                       plant_.at_site(site_));
    asked_ = 0;
    read_to_prompt();
  }
  front_end_->write(question.toUtf8() + '\n');
}

QString Player::answer() {
  ++asked_;
  return read_to_prompt().trimmed();
}

/// The last answer is followed by the end of the game.
QString Player::read_to_prompt() {
  const QByteArray prompt = asked_ == 20 ? QByteArray("\n") : QByteArray::number(asked_ + 1) + "> ";
  QByteArray text;
  while (!text.endsWith(prompt)) {
    if (front_end_->bytesAvailable() == 0 && !front_end_->waitForReadyRead(kPatienceMs)) break;
    text += front_end_->readAll();
  }
  text.chop(prompt.size());
  return QString::fromUtf8(text);
}

}  // namespace cohort::test
