#include "console/pages/setup/setup_dialog.h"

#include <QComboBox>
#include <QDesktopServices>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSaveFile>
#include <QUrl>
#include <QVBoxLayout>

#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

using SetupKind = SetupField::Kind;

/// Replaces the contents of `to` with those of `from`. Returns an error message, or an empty
/// string.
QString copyContents(const QString& from, const QString& to) {
  QFile source(from);
  if (!source.open(QIODevice::ReadOnly)) return from + QStringLiteral(": ") + source.errorString();
  QSaveFile target(to);
  const bool isSaved =
      target.open(QIODevice::WriteOnly) && target.write(source.readAll()) >= 0 && target.commit();
  return isSaved ? QString() : to + QStringLiteral(": ") + target.errorString();
}

}  // namespace

SetupDialog::SetupDialog(SetupTask task, QWidget* parent)
    : QDialog(parent),
      task_(std::move(task)),
      form_(new QWidget(this)),
      output_(new QPlainTextEdit(this)),
      status_(new Label(this)),
      proceed_(new QPushButton(this)),
      close_(new QPushButton(this)) {
  setWindowTitle(task_.title);
  auto* const box = new QVBoxLayout(this);
  box->setContentsMargins(2 * kGap, 2 * kGap, 2 * kGap, 2 * kGap);
  auto* const heading = new Label(task_.title, this);
  heading->setFont(titleFont());
  auto* const effect = new Label(task_.effect, this);
  auto* const form = new QFormLayout(form_);
  form->setContentsMargins(0, 0, 0, 0);
  for (const SetupField& field : std::as_const(task_.fields)) addField(field, form);
  output_->setReadOnly(true);
  output_->setAccessibleName(tr("Report"));
  output_->setFont(numberFont());
  status_->setFont(strongFont());
  for (Label* const label : {effect, status_}) label->setWordWrap(true);
  for (QWidget* const part : QList<QWidget*>{heading, effect, form_}) box->addWidget(part);
  box->addWidget(output_, 1);
  auto* const row = new QHBoxLayout;
  row->addWidget(status_, 1);
  row->addWidget(proceed_);
  row->addWidget(close_);
  box->addLayout(row);
  close_->setAutoDefault(false);
  connect(proceed_, &QPushButton::clicked, this, &SetupDialog::proceed);
  connect(close_, &QPushButton::clicked, this, &SetupDialog::reject);
  process_.setProcessChannelMode(QProcess::MergedChannels);
  connect(&process_, &QProcess::finished, this, &SetupDialog::finishStep);
  connect(&process_, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
    if (error != QProcess::FailedToStart) return;
    setPhase(Phase::kEditing, tr("Cannot run the command cohort. Install the package cohort."));
  });
  resize(task_.preview.isEmpty() ? QSize(680, 380) : QSize(860, 620));
  setPhase(Phase::kEditing);
  inputs_.first()->setFocus();
  proceed_->setDefault(true);
  if (!task_.preview.isEmpty() && missing().isEmpty()) proceed();
}

SetupDialog::~SetupDialog() {
  process_.disconnect(this);
  process_.kill();
  process_.waitForFinished();
}

void SetupDialog::addField(const SetupField& field, QFormLayout* form) {
  auto* const holder = new QWidget(form_);
  auto* const row = new QHBoxLayout(holder);
  row->setContentsMargins(0, 0, 0, 0);
  const auto edited = [this] { setPhase(Phase::kEditing); };
  if (field.kind == SetupKind::kChoice) {
    auto* const list = new QComboBox(holder);
    list->addItems(field.value.split(u' '));
    connect(list, &QComboBox::currentIndexChanged, this, edited);
    inputs_ += list;
    row->addWidget(list, 1);
  } else {
    auto* const edit = new QLineEdit(field.value, holder);
    edit->setPlaceholderText(field.hint);
    if (field.kind == SetupKind::kPassword) edit->setEchoMode(QLineEdit::Password);
    connect(edit, &QLineEdit::textChanged, this, edited);
    inputs_ += edit;
    row->addWidget(edit, 1);
    if (field.kind >= SetupKind::kFile) addBrowseButton(row, edit, field.kind);
    if (field.kind == SetupKind::kSheets) addBrowseButton(row, edit, SetupKind::kFolder);
  }
  inputs_.last()->setAccessibleName(field.label);
  inputs_.last()->setMinimumHeight(kButtonHeight);
  addFormRow(form, field.label, holder);
}

void SetupDialog::addBrowseButton(QLayout* row, QLineEdit* edit, SetupKind kind) {
  auto* const button = new QPushButton(kind == SetupKind::kFolder ? tr("Folder…") : tr("File…"));
  button->setAutoDefault(false);
  row->addWidget(button);
  connect(button, &QPushButton::clicked, this, [this, edit, kind] {
    const QString start = edit->text().isEmpty() ? QDir::homePath() : edit->text();
    const QString path =
        kind == SetupKind::kFolder    ? QFileDialog::getExistingDirectory(this, task_.title, start)
        : kind == SetupKind::kNewFile ? QFileDialog::getSaveFileName(this, task_.title, start)
                                      : QFileDialog::getOpenFileName(this, task_.title, start);
    if (path.isEmpty()) return;
    edit->setText(path);
    if (!task_.preview.isEmpty() && phase_ == Phase::kEditing && missing().isEmpty()) proceed();
  });
}

QString SetupDialog::value(qsizetype field) const {
  if (const auto* list = qobject_cast<QComboBox*>(inputs_.at(field))) return list->currentText();
  const SetupKind kind = task_.fields.at(field).kind;
  QString text = static_cast<QLineEdit*>(inputs_.at(field))->text();
  if (kind != SetupKind::kPassword) text = text.trimmed();
  if (kind < SetupKind::kFile || text.isEmpty()) return text;
  return QDir::home().absoluteFilePath(text.startsWith(u"~/") ? text.mid(2) : text);
}

QString SetupDialog::missing() const {
  for (qsizetype at = 0; at < task_.fields.size(); ++at) {
    const SetupField& field = task_.fields.at(at);
    if (field.hint.isEmpty() && value(at).isEmpty()) return tr("Fill in: %1").arg(field.label);
    const bool repeats = at > 0 && task_.fields.at(at - 1).kind == SetupKind::kPassword;
    if (repeats && value(at) != value(at - 1)) return tr("The passwords differ.");
  }
  return {};
}

void SetupDialog::setPhase(Phase phase, const QString& status) {
  phase_ = phase;
  const bool isBusy = phase == Phase::kPreviewing || phase == Phase::kRunning;
  const bool needsPreview = !task_.preview.isEmpty() && phase <= Phase::kPreviewing;
  form_->setEnabled(!isBusy);
  proceed_->setText(needsPreview ? tr("Preview") : task_.button);
  proceed_->setEnabled(!isBusy && phase != Phase::kDone && missing().isEmpty());
  close_->setText(phase == Phase::kDone ? tr("Close") : tr("Cancel"));
  close_->setEnabled(phase != Phase::kRunning);
  status_->setText(isBusy ? tr("Working…") : status.isEmpty() ? missing() : status);
  for (qsizetype at = 0; at < task_.fields.size() && status_->text().isEmpty(); ++at) {
    if (task_.fields.at(at).kind != SetupKind::kNewFile || !QFile::exists(value(at))) continue;
    status_->setText(tr("This file exists, and will be replaced."));
    if (task_.preview.isEmpty()) proceed_->setText(tr("Replace"));
  }
}

void SetupDialog::reject() {
  if (phase_ != Phase::kRunning) QDialog::reject();
}

void SetupDialog::proceed() {
  const bool previews = !task_.preview.isEmpty() && phase_ != Phase::kPreviewed;
  output_->clear();
  if (previews && task_.editsPlantFile) {
    // The copy lies beside the plant file, because the paths in it are relative.
    copy_.setFileTemplate(task_.plantFile + QStringLiteral(".XXXXXX.toml"));
    const QString error = copy_.open()
                              ? copyContents(task_.plantFile, copy_.fileName())
                              : task_.plantFile + QStringLiteral(": ") + copy_.errorString();
    if (!error.isEmpty()) return setPhase(Phase::kEditing, tr("Cannot copy %1").arg(error));
  }
  steps_ = previews ? task_.preview : QList{task_.command};
  setPhase(previews ? Phase::kPreviewing : Phase::kRunning);
  startStep();
}

QStringList SetupDialog::argumentsOf(const SetupStep& step) const {
  QStringList arguments;
  for (const QString& word : QString::fromLatin1(step.words).split(u' ')) {
    const QString prefix = word.section(u'{', 0, 0);
    const QString name = word.section(u'{', 1).section(u'}', 0, 0);
    if (name.isEmpty()) {
      arguments += word;
    } else if (name == u"plant") {
      arguments += prefix + (task_.editsPlantFile ? copy_.fileName() : task_.plantFile);
    } else if (task_.fields.at(name.toInt()).kind == SetupKind::kOptions) {
      arguments += QProcess::splitCommand(value(name.toInt()));
    } else if (!value(name.toInt()).isEmpty()) {
      arguments += prefix + value(name.toInt());
    }
  }
  return arguments;
}

void SetupDialog::startStep() {
  process_.start(cohortProgram(), argumentsOf(steps_.first()));
  if (task_.fields.last().kind == SetupKind::kPassword)
    process_.write(value(task_.fields.size() - 1).toUtf8() + '\n');
  process_.closeWriteChannel();
}

void SetupDialog::finishStep(int exitCode, QProcess::ExitStatus exitStatus) {
  constexpr int kExitUnknownOutcome = 4;
  static const QRegularExpression kProgramName(QStringLiteral("^cohort: "),
                                               QRegularExpression::MultilineOption);
  const bool isOk = exitStatus == QProcess::NormalExit && exitCode == 0;
  QString text = QString::fromUtf8(process_.readAll()).remove(kProgramName).trimmed();
  if (task_.editsPlantFile) text.replace(copy_.fileName(), task_.plantFile);
  if (!steps_.takeFirst().isQuiet || !isOk) output_->appendPlainText(text);
  if (!isOk) {
    return setPhase(Phase::kEditing, exitCode == kExitUnknownOutcome
                                         ? tr("Outcome unknown. Check it before you try again.")
                                         : tr("Not done. The report says why."));
  }
  if (!steps_.isEmpty()) return startStep();
  if (phase_ == Phase::kRunning) return finishTask();
  setPhase(Phase::kPreviewed, tr("This is a preview. Nothing has changed yet."));
  proceed_->setFocus();
}

void SetupDialog::finishTask() {
  QString status = tr("Done.");
  if (task_.editsPlantFile) {
    const QString error = copyContents(copy_.fileName(), task_.plantFile);
    if (!error.isEmpty()) status = tr("Applied, but the plant file is outdated: %1").arg(error);
  }
  if (task_.fields.first().kind == SetupKind::kSheets) {
    const QString link = sheetsLinkOf(task_.editsPlantFile ? task_.plantFile : value(1));
    if (QFileInfo(link).isSymLink()) QFile::remove(link);
    QFile::link(value(0), link);  // Without the link, the next form merely starts empty.
  }
  if (task_.opensResult &&
      !QDesktopServices::openUrl(QUrl::fromLocalFile(value(task_.fields.size() - 1)))) {
    status = tr("Saved. No browser was found; open the file yourself to print it.");
  }
  setPhase(Phase::kDone, status);
  emit succeeded();
}

}  // namespace cohort::console
