/// An operator at the Operate screen, with a barcode scanner and a touch screen.
#pragma once

#include <QAbstractButton>
#include <QLineEdit>
#include <QScrollArea>
#include <QTest>

#include "console/pages/operate/operate_page.h"
#include "console/pages/shell/main_window.h"

namespace cohort::console::fixture {

class OperatorHands {
 public:
  /// Requires: the window is shown, and outlives this object.
  explicit OperatorHands(MainWindow& window) : window_(window) {}

  /// Opens the screen.
  void arrive() const {
    window_.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window_));
    window_.goTo(QStringLiteral("operate"));
  }

  OperatePage& page() const { return *window_.findChild<OperatePage*>(); }
  QString message() const { return page().message(); }
  bool says(const char* text) const { return message().contains(QString::fromUtf8(text)); }
  QString focusName() const { return window_.focusWidget()->accessibleName(); }

  void press(Qt::Key key) const {
    QTest::keyClick(window_.focusWidget(), key);
    QCoreApplication::processEvents();
  }
  /// Sends the keys of `text`, and Enter, to whichever widget has the focus.
  void enter(std::string_view text) const {
    for (const char letter : text) QTest::keyClick(window_.focusWidget(), letter);
    press(Qt::Key_Return);
  }

  /// Returns the visible widget with this accessible name or text, or null.
  template <typename Widget = QAbstractButton>
  Widget* find(const char* name) const {
    const QString wanted = QString::fromUtf8(name);
    for (Widget* const widget : page().findChildren<Widget*>()) {
      const bool isNamed = widget->accessibleName() == wanted || widget->text() == wanted;
      if (isNamed && widget->isVisible()) return widget;
    }
    return nullptr;
  }
  bool canTap(const char* name) const {
    const QAbstractButton* const button = find(name);
    return button != nullptr && button->isEnabled();
  }
  QString textOf(const char* field) const {
    const auto* const edit = find<QLineEdit>(field);
    return edit == nullptr ? QStringLiteral("no such field") : edit->text();
  }

  /// Scrolls to the widget and clicks the window there, even if the widget is disabled.
  template <typename Widget = QAbstractButton>
  void tap(const char* name) const {
    settle();
    Widget* const widget = find<Widget>(name);
    QVERIFY2(widget != nullptr, name);
    for (QScrollArea* const area : page().findChildren<QScrollArea*>()) {
      if (area->isAncestorOf(widget)) area->ensureWidgetVisible(widget);
    }
    QTest::mouseClick(window_.windowHandle(), Qt::LeftButton, {},
                      widget->mapTo(&window_, widget->rect().center()));
    settle();
  }

  /// Lets the layouts take effect.
  static void settle() {
    for (int round = 0; round < 4; ++round) QCoreApplication::processEvents();
  }

 private:
  MainWindow& window_;
};

}  // namespace cohort::console::fixture
