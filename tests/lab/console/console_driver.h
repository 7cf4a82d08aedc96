/// Simulates a console user. Input goes through the window system, so it reaches the topmost widget
/// and is blocked by modal dialogs.
#pragma once

#include <QHash>

#include "console/pages/shell/main_window.h"

class QAbstractButton;

namespace cohort::console {

class CommandDialog;
class DataTable;

class ConsoleDriver {
 public:
  using Row = QHash<QString, QString>;

  /// Requires: `window` is shown and outlives the driver.
  explicit ConsoleDriver(MainWindow& window) : window_(window) {}

  /// Types into the focused widget.
  void type(const QString& text) const;
  void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const;
  /// Clicks the widget. Fails the test if it is hidden or disabled.
  void click(QWidget* widget, QPoint at) const;
  /// Waits until the button with this label accepts clicks, then clicks it. Searches the dialog,
  /// the current screen and the window.
  void click(const char* button) const;
  /// Clicks a screen in the navigation rail, and then its second tab.
  void clickSecondTab(const char* screen) const;
  /// Waits for the row with this model id, then clicks its first column.
  void clickRow(const char* table, const QString& id) const;
  /// Clicks the time bar at the position of `atMs`.
  void clickTime(qint64 atMs) const;
  /// Clicks the filter of the current screen.
  void clickFilter() const;

  /// Returns the open command dialog.
  CommandDialog* dialog() const;
  /// Types the reason, then presses Return until the command is submitted.
  void submitByKeyboard(const QString& reason) const;
  /// Types the reason if that field has the focus, then clicks the confirm button.
  void submitByMouse(const QString& reason) const;

  /// Returns the number of user actions since the last call. As in the user guide, an action is
  /// either a click or a key press together with any text typed after it. Each press of Return
  /// counts as a separate action.
  int takeActionCount() const;

  /// Returns the current screen.
  Page* page() const;
  QAbstractButton* button(const char* text) const;
  DataTable* table(const char* name) const;
  /// Returns the cell texts by column key, including rows that are scrolled out of view.
  QList<Row> rows(const char* table) const;

 private:
  /// Kind of the last input. Text that follows a key is part of the same action.
  enum class Last { kNone, kKey, kText };

  /// Returns the focused widget.
  QWidget* focus() const;
  void begin(Last last) const;
  /// Returns the window's dialog of this type, or null.
  template <typename Dialog>
  Dialog* seen() const {
    for (auto* one : window_.findChildren<Dialog*>()) {
      if (one->isVisible()) return one;
    }
    return nullptr;
  }

  MainWindow& window_;
  mutable int acts_ = 0;
  mutable Last last_ = Last::kNone;
};

}  // namespace cohort::console
