#include "console/pages/commands/command_strip.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <algorithm>

#include "console/models/feed/state_builder.h"
#include "console/models/shell/missed_text.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/hidden_space.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

CommandStrip::CommandStrip(QWidget* parent)
    : QWidget(parent),
      label_(new ElidedLabel(this)),
      show_(new QPushButton(tr("Show"), this)),
      seen_(new QPushButton(tr("Dismiss"), this)) {
  setFixedHeight(kHeight);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(2 * kGap, 0, kGap, 0);
  row->setSpacing(kGap);
  row->addWidget(label_, 1);
  for (QPushButton* button : {show_, seen_}) {
    button->setFixedHeight(kButtonHeight - 2);
    button->setAutoDefault(false);
    button->setFocusPolicy(Qt::TabFocus);
    keepSpaceWhenHidden(button);
    button->hide();
  }
  show_->setToolTip(tr("Show the incidents from this period, including closed ones."));
  seen_->setToolTip(tr("Dismiss this message (Esc)"));
  row->addWidget(show_);
  connect(show_, &QPushButton::clicked, this, &CommandStrip::missedWanted);
  connect(seen_, &QPushButton::clicked, this, &CommandStrip::dismiss);
  row->addWidget(seen_);
}

QString CommandStrip::text() const {
  return label_->text();
}

bool CommandStrip::unread(const CommandRecord& command) const {
  const bool worthReading =
      command.phase == CommandPhase::kRejected || command.phase == CommandPhase::kOutcomeUnknown;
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
  QString text = tr("No commands sent yet.");
  shown_.clear();
  if (!commands.isEmpty()) {
    const CommandRecord& command = waits ? *toRead : commands.last();
    shown_ = command.id;
    text = tr("%1   %2: %3")
               .arg(timeText(command.sentMs, snapshot.zone), commandTitle(*snapshot.state, command),
                    commandPhaseWord(command, snapshot.nowMs));
    if (!command.answer.isEmpty()) text += tr(" (%1)").arg(command.answer);
  }
  const qint64 commandedMs = commands.isEmpty() ? 0 : commands.last().sentMs;
  const bool saysMissed = !waits && snapshot.state->missed.toMs > commandedMs;
  if (saysMissed) {
    text = missedText(*snapshot.state, snapshot.zone);
    shown_.clear();
  }
  show_->setVisible(saysMissed);
  label_->setText(text);
  label_->setFont(waits ? strongFont() : textFont());
  label_->setForegroundRole(commands.isEmpty() && !saysMissed ? QPalette::PlaceholderText
                                                              : QPalette::WindowText);
  setTarget(seen_, waits ? shown_ : QString());
  seen_->setVisible(waits);
}

}  // namespace cohort::console
