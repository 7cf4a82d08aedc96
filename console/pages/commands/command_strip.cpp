#include "console/pages/commands/command_strip.h"

#include <QHBoxLayout>
#include <QMap>
#include <QPainter>
#include <QPushButton>
#include <QSet>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/feed/state_builder.h"
#include "console/models/operations/approval_text.h"
#include "console/models/shell/missed_text.h"
#include "console/models/state/plan_time.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr qsizetype kMaxBulkNames = 5;
/// Time for which a confirmation, or the summary of missed events, stays in the status bar.
constexpr qint64 kNoticeMs = 15'000;

/// Summarizes the latest command and the same command for the other lots of its batch: "Hold lot, 3
/// lots: sent (A-1, A-2); refused (A-3)". Returns an empty string if there are no others.
QString bulkResultText(const QList<CommandRecord>& commands, qint64 nowMs) {
  const CommandRecord& last = commands.last();
  if (last.batchId == 0) return {};
  QSet<QString> lots;
  QMap<QString, QStringList> lotsByResult;
  for (auto command = commands.crbegin(); command != commands.crend(); ++command) {
    if (command->batchId != last.batchId || command->action != last.action) continue;
    if (lots.contains(command->target)) continue;
    lots.insert(command->target);
    lotsByResult[commandPhaseWord(*command, nowMs)].prepend(command->target);
  }
  if (lots.size() < 2) return {};
  QStringList parts;
  for (const auto [result, names] : lotsByResult.asKeyValueRange()) {
    QString list = names.mid(0, kMaxBulkNames).join(QStringLiteral(", "));
    if (names.size() > kMaxBulkNames) {
      list = tr("%1 and %2 more").arg(list, QString::number(names.size() - kMaxBulkNames));
    }
    parts += tr("%1 (%2)").arg(result, list);
  }
  return tr("%1, %2 lots: %3")
      .arg(commandLabel(commandOf(last.action)), QString::number(lots.size()),
           parts.join(QStringLiteral("; ")));
}

}  // namespace

CommandStrip::CommandStrip(QWidget* parent)
    : QWidget(parent),
      label_(new ElidedLabel(this)),
      show_(new QPushButton(tr("Review"), this)),
      repeat_(new QPushButton(tr("Repeat…"), this)),
      seen_(new QPushButton(tr("Dismiss"), this)) {
  setFixedHeight(kHeight);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(kGap, 0, kGap, 0);
  row->setSpacing(kGap);
  row->addWidget(label_, 1);
  for (QPushButton* button : {show_, repeat_, seen_}) {
    button->setFixedHeight(kButtonHeight - 2);
    button->setAutoDefault(false);
    button->setFocusPolicy(Qt::TabFocus);
    keepSpaceWhenHidden(button, button == seen_);
    button->hide();
  }
  setTip(show_, tr("Show the incidents from this period, including closed ones."));
  setTip(seen_, tr("Dismiss this message (Esc)"));
  row->addWidget(repeat_);
  connect(repeat_, &QPushButton::clicked, this, [this] {
    const QList<CommandRecord>& commands = snapshot_.state->commands;
    const auto command = std::ranges::find(commands, shown_, &CommandRecord::id);
    if (command != commands.end()) emit repeatWanted(repeatDraft(*command));
  });
  row->addWidget(show_);
  connect(show_, &QPushButton::clicked, this, &CommandStrip::missedWanted);
  connect(seen_, &QPushButton::clicked, this, &CommandStrip::dismiss);
  row->addWidget(seen_);
}

QString CommandStrip::text() const {
  return label_->text();
}

void CommandStrip::paintEvent(QPaintEvent* /*event*/) {
  QPainter(this).fillRect(rect().adjusted(0, 1, 0, 0), theme().selection);
}

bool CommandStrip::unread(const CommandRecord& command) const {
  const bool worthReading =
      command.phase == CommandPhase::kRejected || command.phase == CommandPhase::kOutcomeUnknown;
  const auto repeats = [&command](const CommandRecord& later) {
    return &later > &command && later.action == command.action && later.target == command.target;
  };
  if (command.needsApproval && std::ranges::any_of(snapshot_.state->commands, repeats))
    return false;
  return worthReading && !readIds_.contains(command.id);
}

bool CommandStrip::dismiss() {
  if (seen_->isHidden()) return false;
  if (readIds_.size() >= kCommandsKept) readIds_.clear();
  readIds_.insert(shown_);
  present(snapshot_);
  return true;
}

void CommandStrip::present(const Snapshot& snapshot) {
  snapshot_ = snapshot;
  const QList<CommandRecord>& commands = snapshot.state->commands;
  const auto toRead = std::find_if(commands.crbegin(), commands.crend(),
                                   [this](const CommandRecord& one) { return unread(one); });
  const bool waits = toRead != commands.crend();
  QString text;
  shown_.clear();
  bool needsApproval = false;
  if (!commands.isEmpty()) {
    const CommandRecord& command = waits ? *toRead : commands.last();
    shown_ = command.id;
    needsApproval = command.needsApproval;
    text = tr("%1   %2: %3")
               .arg(timeText(command.sentMs, snapshot.zone), commandTitle(*snapshot.state, command),
                    needsApproval ? approvalAdvice(*snapshot.state, command)
                                  : commandPhaseWord(command, snapshot.nowMs));
    if (!needsApproval && !command.answer.isEmpty()) {
      text += tr(" (%1)").arg(withPlanTimes(*snapshot.state, command.answer, snapshot.zone));
    }
    // An unread refusal or an approval request keeps its own line, which says what to do.
    const QString bulk =
        waits || needsApproval ? QString() : bulkResultText(commands, snapshot.nowMs);
    if (!bulk.isEmpty()) text = tr("%1   %2").arg(timeText(command.sentMs, snapshot.zone), bulk);
  }
  const qint64 commandedMs = commands.isEmpty() ? 0 : commands.last().sentMs;
  const qint64 missedMs = snapshot.state->missed.toMs;
  // A line that has only just been created has no past to summarize.
  const bool isNew =
      !snapshot.state->missed.away && missedMs - snapshot.state->missed.fromMs < kNoticeMs;
  const bool saysMissed =
      !waits && !isNew && missedMs > commandedMs && std::abs(snapshot.nowMs - missedMs) < kNoticeMs;
  const bool isRecent =
      !commands.isEmpty() && !readIds_.contains(shown_) &&
      (isPending(commands.last()) || snapshot.nowMs - commands.last().changedMs < kNoticeMs);
  hasNotice_ = waits || saysMissed || isRecent;
  if (saysMissed) {
    text = missedText(*snapshot.state, snapshot.zone);
    shown_.clear();
  }
  show_->setVisible(saysMissed);
  repeat_->setVisible(needsApproval && !saysMissed);
  label_->setText(text);
  label_->setFont(waits ? strongFont() : textFont());
  setTarget(seen_, waits ? shown_ : QString());
  seen_->setVisible(waits);
}

}  // namespace cohort::console
