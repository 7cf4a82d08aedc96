#include "lab/console/console_driver.h"

#include <QApplication>
#include <QDateTime>
#include <QLineEdit>
#include <QPushButton>
#include <QTabBar>
#include <QTest>
#include <QWindow>

#include "console/models/common/sorted_index_model.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/data_table.h"
#include "console/pages/timeline/time_bar.h"
#include "console/pages/timeline/timeline_controller.h"
#include "lab/until.h"

namespace cohort::console {

using lab::until;

namespace {

/// Maximum number of fields in a dialog.
constexpr int kMaxFields = 9;

QString named(const char* text) {
  return QString::fromUtf8(text);
}

}  // namespace

QWidget* ConsoleDriver::focus() const {
  QWidget* const modal = QApplication::activeModalWidget();
  QWidget* const top = modal != nullptr ? modal : &window_;
  // Activate the window explicitly, because there is no window manager.
  if (!top->isActiveWindow()) {
    top->activateWindow();
    until([top] { return top->isActiveWindow(); });
  }
  return top->focusWidget() != nullptr ? top->focusWidget() : top;
}

void ConsoleDriver::begin(Last last) const {
  ++acts_;
  last_ = last;
}

int ConsoleDriver::takeActionCount() const {
  last_ = Last::kNone;
  return std::exchange(acts_, 0);
}

void ConsoleDriver::press(Qt::Key key, Qt::KeyboardModifiers modifiers) const {
  begin(Last::kKey);
  QTest::keyClick(focus(), key, modifiers);
}

void ConsoleDriver::type(const QString& text) const {
  if (last_ != Last::kKey) begin(Last::kText);
  last_ = Last::kText;
  // Look up the focused widget for each key, because any key press may move the focus.
  for (const QChar letter : text) QTest::keyClick(focus(), letter.toLatin1());
}

void ConsoleDriver::click(QWidget* widget, QPoint at) const {
  QWidget* const top = widget->window();
  QVERIFY2(widget->isVisible() && widget->isEnabled(),
           qPrintable(widget->accessibleName() + widget->toolTip()));
  begin(Last::kKey);
  QTest::mouseClick(top->windowHandle(), Qt::LeftButton, {}, widget->mapTo(top, at));
}

void ConsoleDriver::click(const char* text) const {
  // Wait until the button is enabled and its target has stopped changing.
  until([&] {
    const QAbstractButton* const seen = button(text);
    return seen != nullptr && seen->isEnabled() &&
           isSettled(*seen, QDateTime::currentMSecsSinceEpoch());
  });
  QAbstractButton* const found = button(text);
  QVERIFY2(found != nullptr, text);
  click(found, found->rect().center());
}

void ConsoleDriver::clickSecondTab(const char* screen) const {
  click(screen);
  QCoreApplication::processEvents();  // Lays the page out.
  for (auto* tabs : page()->findChildren<QTabBar*>()) {
    if (tabs->accessibleName() != u"Pages of this screen") continue;
    return click(tabs, tabs->tabRect(1).center());
  }
  QFAIL("no tabs");
}

void ConsoleDriver::clickRow(const char* name, const QString& id) const {
  DataTable* const rows = table(name);
  QVERIFY2(rows != nullptr, name);
  QVERIFY2(until([&] { return rows->rows()->rowOf(id) >= 0; }), qPrintable(id));
  const QModelIndex cell = rows->model()->index(rows->rows()->rowOf(id), 0);
  rows->scrollTo(cell);
  click(rows->viewport(), rows->visualRect(cell).center());
  QCOMPARE(rows->currentId(), id);
}

void ConsoleDriver::clickTime(qint64 atMs) const {
  TimeTrack* const track = window_.time()->bar()->track();
  if (!track->isVisible()) {
    click("Timeline");
    QCoreApplication::processEvents();  // Lays the bar out.
  }
  click(track, {track->placeOf(atMs), track->height() / 2});
}

void ConsoleDriver::clickFilter() const {
  for (auto* field : page()->findChildren<QLineEdit*>()) {
    if (!field->accessibleName().startsWith(QStringLiteral("Filter for "))) continue;
    return click(field, field->rect().center());
  }
  QFAIL("no filter");
}

CommandDialog* ConsoleDriver::dialog() const {
  return seen<CommandDialog>();
}

void ConsoleDriver::submitByKeyboard(const QString& reason) const {
  QVERIFY(until([this] { return dialog() != nullptr; }));
  const QString title = dialog()->windowTitle();
  for (int field = 0; qobject_cast<QLineEdit*>(focus()) == nullptr; ++field) {
    QVERIFY2(field < kMaxFields, "no field for the reason");
    press(Qt::Key_Return);
  }
  type(reason);
  // A state change resets the dialog, so count only the last attempt.
  const int before = acts_;
  const QWidget* const first = focus();
  const bool given = until([&] {
    if (dialog() == nullptr) return true;
    if (focus() == first) acts_ = before;
    press(Qt::Key_Return);
    return dialog() == nullptr;
  });
  QVERIFY2(given, qPrintable(title));
}

void ConsoleDriver::submitByMouse(const QString& reason) const {
  QVERIFY(until([this] { return dialog() != nullptr; }));
  if (!reason.isEmpty()) type(reason);
  const QString title = dialog()->windowTitle();
  const int before = acts_;
  const bool given = until([this] {
    if (dialog() == nullptr) return true;
    QPushButton* const confirm = dialog()->confirmButton();
    if (confirm->isEnabled()) click(confirm, confirm->rect().center());
    return dialog() == nullptr;
  });
  acts_ = before + 1;
  QVERIFY2(given, qPrintable(title));
}

Page* ConsoleDriver::page() const {
  return window_.page(window_.currentScreen());
}

QAbstractButton* ConsoleDriver::button(const char* text) const {
  const QWidget* const modal = QApplication::activeModalWidget();
  const QWidget& top = modal != nullptr ? *modal : window_;
  for (auto* one : top.findChildren<QAbstractButton*>()) {
    // Strip mnemonics ("&Save") and counts ("Incidents (2)").
    const QString shown = one->text().remove(QLatin1Char('&')).section(QStringLiteral(" ("), 0, 0);
    if (one->isVisible() && shown == named(text)) return one;
  }
  return nullptr;
}

DataTable* ConsoleDriver::table(const char* name) const {
  const QWidget* const modal = QApplication::activeModalWidget();
  QList<DataTable*> tables = page()->findChildren<DataTable*>();
  if (modal != nullptr) tables = modal->findChildren<DataTable*>() + tables;
  for (auto* one : std::as_const(tables)) {
    if (one->accessibleName() == named(name)) return one;
  }
  return nullptr;
}

QList<ConsoleDriver::Row> ConsoleDriver::rows(const char* name) const {
  QList<Row> all;
  const DataTable* const shown = table(name);
  if (shown == nullptr) return all;
  const SortedIndexModel& model = *shown->rows();
  for (int row = 0; row < model.rowCount(); ++row) {
    Row& texts = all.emplace_back();
    for (int column = 0; column < model.columnCount(); ++column) {
      texts.insert(model.columns().at(column).key, model.cellAt(row, column).text);
    }
  }
  return all;
}

}  // namespace cohort::console
