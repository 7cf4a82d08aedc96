/// The screen on which operators track lots in and out (docs/guide/operate.md).
#pragma once

#include "console/models/operate/operate_session.h"
#include "console/pages/common/page.h"

class QScrollArea;

namespace cohort::console {

class MessageBanner;
class ReasonPanel;
class RowButton;
class StepForm;
class TouchButton;
class TouchEdit;
class UserPanel;

class OperatePage : public Page {
  Q_OBJECT

 public:
  /// `account` is the user name to record in a plant without users, until someone enters another.
  OperatePage(const QString& account, QWidget* parent);

  bool usesAreaFilter() const override { return true; }
  void focusMain() override;
  /// Works like a scan of `id`.
  void open(const QString& id) override;
  QString selectedId() const override { return session_.stationName(); }
  bool escape() override;
  QList<Binding> keys() override;
  void take(const HistoryAnswer& answer);
  OperateMessage message() const { return session_.message(); }

 signals:
  void asked(const HistoryQuestion& question);
  void submitted(const CommandDraft& draft, const QString& user, const QString& reason);
  void logInWanted(const QString& user, const QString& password);
  void logOutWanted();

 protected:
  void refresh() override;

 private:
  QLayout* makeToolColumn();
  QLayout* makeMessageRow();
  QWidget* makePanels();
  QLayout* makeActionRow();
  /// Creates a button that runs `action` and then redraws the screen.
  TouchButton* makeActionButton(const QString& text, bool isPrimary, std::function<void()> action);
  void scan();
  void keepFocus(QWidget* focused);
  /// Shows the lot, the reason panel or the user panel.
  void showPanel(QWidget* panel);
  void redraw();
  void showList();
  void showLot();
  void showActions();

  OperateSession session_;
  TouchEdit* scan_ = nullptr;
  TouchButton* tool_ = nullptr;
  QScrollArea* list_ = nullptr;
  QVBoxLayout* listBox_ = nullptr;
  QList<RowButton*> rows_;  ///< Reused; the surplus ones are hidden.
  Label* listNote_ = nullptr;

  MessageBanner* banner_ = nullptr;
  TouchButton* sendAgain_ = nullptr;
  TouchButton* user_ = nullptr;

  QScrollArea* panels_ = nullptr;
  QWidget* currentPanel_ = nullptr;
  QWidget* lotPanel_ = nullptr;
  Label* lotTitle_ = nullptr;
  Label* lotFacts_ = nullptr;
  Label* instructions_ = nullptr;
  StepForm* form_ = nullptr;
  ReasonPanel* reasonPanel_ = nullptr;
  UserPanel* userPanel_ = nullptr;

  TouchButton* clear_ = nullptr;
  TouchButton* abort_ = nullptr;
  TouchButton* notDone_ = nullptr;  ///< Replaces `abort_` after an undo or abort.
  TouchButton* undo_ = nullptr;
  TouchButton* trackIn_ = nullptr;
  TouchButton* trackOut_ = nullptr;
};

}  // namespace cohort::console
