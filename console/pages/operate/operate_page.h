/// The screen on which operators track lots in and out (docs/guide/operate.md).
#pragma once

#include "console/models/operate/operate_session.h"
#include "console/pages/common/page.h"

class QScrollArea;

namespace cohort::console {

class ControlPanel;
class MessageBanner;
class RowButton;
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
  QString selectedId() const override { return toQString(session_.state().station_name); }
  bool escape() override;
  QList<Binding> keys() override;
  void take(const HistoryAnswer& answer);
  /// Returns the text of the message at the top.
  QString message() const;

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
  ControlPanel* makeControlPanel(int buttonHeight, QWidget* parent);
  /// Creates a button that runs `action` and then redraws the screen.
  TouchButton* makeButton(std::function<void()> action);
  void scan();
  void keepFocus(QWidget* focused);
  /// Shows the user panel instead of the lot, or the lot again.
  void showUserPanel(bool isShown);
  /// Passes the effects of an input on to the plant and to the screen.
  void afterInput();
  void redraw();
  void showList(const operate::Screen& screen);

  OperateSession session_;
  TouchEdit* scan_ = nullptr;
  TouchButton* tool_ = nullptr;
  QScrollArea* list_ = nullptr;
  QVBoxLayout* listBox_ = nullptr;
  QList<RowButton*> rows_;  ///< Reused; the surplus ones are hidden.
  Label* listNote_ = nullptr;

  MessageBanner* banner_ = nullptr;
  TouchButton* user_ = nullptr;

  QScrollArea* panels_ = nullptr;
  QWidget* lotPanel_ = nullptr;
  Label* lotTitle_ = nullptr;
  Label* lotFacts_ = nullptr;
  Label* instructions_ = nullptr;
  ControlPanel* form_ = nullptr;
  UserPanel* userPanel_ = nullptr;
  ControlPanel* actions_ = nullptr;
};

}  // namespace cohort::console
