/// What is wrong first, on every screen: the first cause, since when, and what it means.
#pragma once

#include <QWidget>

#include "console/models/common/cell.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class AlarmStrip : public QWidget {
  Q_OBJECT

 public:
  explicit AlarmStrip(QWidget* parent = nullptr);
  /// Shows the live state `snapshot`. Adds the connection status if the screens show the past.
  void present(const Snapshot& snapshot, bool isPastShown);
  QString spokenText() const { return text_; }

 signals:
  void showRequested(const QString& screen, const QString& id);
  void alarmSeen(const CommandDraft& acknowledgement);

 protected:
  void paintEvent(QPaintEvent* event) override;
  bool event(QEvent* event) override;

 private:
  void presentCause(const Snapshot& snapshot, const Incident& cause);
  void presentNone(const Snapshot& snapshot);
  void acknowledge();

  QString text_;
  QString id_;                   ///< of the incident; empty: there is none
  QString pressedId_;            ///< as it was when the button went down
  QList<CommandDraft> wanted_;   ///< acknowledgements, as the alarms are shown
  QList<CommandDraft> pressed_;  ///< likewise
  int priority_ = 0;
  CellFrame frame_ = CellFrame::kPlain;
  bool stale_ = false;
  QPushButton* show_;
  QPushButton* acknowledge_;
};

}  // namespace cohort::console
