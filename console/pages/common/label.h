/// Labels, tooltips and message boxes that show their text literally. The console uses no others
/// (enforced by tests/tidy).
#pragma once

#include <QLabel>
#include <functional>

#include "console/models/common/markup.h"

class QFormLayout;

namespace cohort::console {

class Label : public QLabel {
 public:
  explicit Label(QWidget* parent = nullptr) : Label(QString(), parent) {}
  explicit Label(const QString& text, QWidget* parent = nullptr);

  /// Shows plain text, even if the label showed rich text before.
  void setText(const QString& text);
  void setRichText(const Html& html);
};

void setTip(QWidget* widget, const QString& text);
void setTip(QAction* action, const QString& text);
/// Shows a tooltip at a global position. An empty text hides the current tooltip.
void showTip(const QPoint& position, const QString& text, QWidget* widget);

void addFormRow(QFormLayout* form, const QString& label, QWidget* field);

/// Opens a message box that deletes itself when it is closed. `note` may be empty.
void showMessage(QWidget* window, const QString& title, const QString& text, const QString& note,
                 bool isWarning);

/// Opens a question that deletes itself when it is closed. The button `answer` calls `action`.
QWidget* showQuestion(QWidget* window, const QString& title, const QString& text,
                      const QString& answer, std::function<void()> action);

/// Returns the text for a button or menu item, in which "&" would mark a shortcut.
QString buttonText(QString text);

}  // namespace cohort::console
