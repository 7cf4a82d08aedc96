#include "console/pages/incidents/evidence_exporter.h"

#include <QFileDialog>
#include <QSaveFile>

#include "console/pages/common/page.h"

namespace cohort::console {

namespace {

constexpr quint64 kFirstEvidenceQueryId = 6'000'000'000;

const QString& plantKey() {
  static const QString kPlant = QStringLiteral("plant");
  return kPlant;
}
const QString& commandsKey() {
  static const QString kKey = QStringLiteral("commands");
  return kKey;
}
const QString& newsKey() {
  static const QString kKey = QStringLiteral("news");
  return kKey;
}

}  // namespace

EvidenceExporter::EvidenceExporter(QWidget* window)
    : QObject(window),
      window_(window),
      requests_([this](const HistoryQuestion& question) { emit asked(question); },
                kFirstEvidenceQueryId) {}

void EvidenceExporter::gather(Evidence evidence) {
  for (const QString& key : std::as_const(open_)) requests_.forget(key);
  evidence_ = std::move(evidence);
  const EvidenceSubject& subject = evidence_.subject;
  const qint64 atNs = subject.atMs * kNsPerMs;
  const TimeSpan around{atNs - kEvidenceMarginMs * kNsPerMs, atNs + kEvidenceMarginMs * kNsPerMs};
  QList<std::pair<QString, QuestionDesk::Body>> questions = {
      {plantKey(), PastPlantQuery{subject.atMs, 0}},
      {commandsKey(), AuditQuery{}},
      {newsKey(), PastNewsQuestion{around, subject.stations}}};
  if (!subject.isIncident) questions.clear();
  if (!subject.reportedLot.isEmpty()) {
    questions.append({QStringLiteral("lot steps"), LotDetailsQuery{subject.reportedLot}});
    questions.append({QStringLiteral("lot runs"), LotRunsQuery{subject.reportedLot}});
  }
  evidence_.plots.clear();
  for (const SensorInfo& sensor : sensorsOf(*evidence_.present, subject)) {
    questions.append({QString::number(evidence_.plots.size()), PageQuestion{sensor.name, around}});
    evidence_.plots.append({sensor, {}, {}});
  }
  open_.clear();
  for (const auto& [key, body] : std::as_const(questions)) open_ += key;
  for (const auto& [key, body] : std::as_const(questions)) {
    requests_.forget(key);
    requests_.want(key, body);
  }
}

void EvidenceExporter::put(const QString& key, const HistoryAnswer& answer) {
  if (key == plantKey()) {
    // If the past state cannot be read, the report shows the current state and labels it as such.
    if (const auto* past = std::get_if<PastPlant>(&answer.body)) evidence_.then = past->state;
  } else if (key == commandsKey()) {
    evidence_.commandsError = answer.fault;
    if (const auto* part = std::get_if<AuditPart>(&answer.body)) evidence_.commands = part->rows;
  } else if (key == newsKey()) {
    evidence_.newsError = answer.fault;
    if (const auto* past = std::get_if<PastNews>(&answer.body)) evidence_.news = past->rows;
  } else if (key.startsWith(QLatin1String("lot "))) {
    if (!answer.fault.isEmpty()) evidence_.lotErrors += answer.fault;
    if (const auto* details = std::get_if<LotDetails>(&answer.body))
      evidence_.lotDetails = *details;
    if (const auto* runs = std::get_if<LotRuns>(&answer.body)) evidence_.lotRuns = *runs;
  } else {
    EvidencePlot& plot = evidence_.plots[key.toInt()];
    plot.fault = answer.fault;
    if (const auto* page = std::get_if<ReadingsPage>(&answer.body)) {
      plot.samples = page->samples;
      plot.expiredBeforeNs = page->expiredBeforeNs;
    }
  }
}

void EvidenceExporter::offer(const Evidence& evidence) {
  auto* dialog = new QFileDialog(window_, tr("Export evidence"), evidenceFileName(evidence.subject),
                                 tr("HTML (*.html)"));
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setAcceptMode(QFileDialog::AcceptSave);
  connect(dialog, &QFileDialog::fileSelected, this, [this, evidence](const QString& path) {
    path_ = path;
    gather(evidence);
  });
  dialog->open();
}

void EvidenceExporter::write(const Evidence& evidence) {
  if (path_.isEmpty()) return;
  QSaveFile file(path_);
  std::int64_t guardedCells = 0;
  const bool written = file.open(QIODevice::WriteOnly) &&
                       file.write(evidenceHtml(evidence, &guardedCells)) >= 0 && file.commit();
  showWritten(window_, tr("Evidence"), path_, written ? QString() : file.errorString(),
              guardedCells);
  path_.clear();
}

void EvidenceExporter::take(const HistoryAnswer& answer) {
  const QString key = requests_.take(answer).first;
  if (key.isEmpty() || !open_.removeOne(key)) return;
  requests_.forget(key);
  put(key, answer);
  if (!open_.isEmpty()) return;
  emit gathered(evidence_);
  write(evidence_);
}

}  // namespace cohort::console
