/// Large controls for a gloved hand. Buttons never take the keyboard focus, so the keys that a
/// barcode scanner sends cannot press them.
#pragma once

#include <QLineEdit>
#include <QPushButton>

#include "console/models/operate/operate_session.h"

class QScrollArea;

namespace cohort::console {

class Label;

inline constexpr int kTouchHeight = 52;
inline constexpr int kTouchRowHeight = 68;
/// Minimum distance between two buttons in a grid.
inline constexpr int kTouchGap = 12;

/// Prevents line breaks within names and ranges, such as "WET-OX-500" and "1–4".
QString withUnbrokenNames(const std::string& text);
QFont touchFont(int pixels, bool isBold = false);
/// Creates a label that wraps its text and never widens its parent.
Label* makeTouchLabel(const QFont& font, QWidget* parent, const QString& text = {});
/// Creates a scroll area with a wide vertical scroll bar, and no horizontal one.
QScrollArea* makeTouchScrollArea(QWidget* content, QWidget* parent);

/// A button whose width is set by its layout. The text shrinks to fit.
class TouchButton : public QPushButton {
 public:
  /// A primary button is filled while it is enabled, and any other button while it is checked.
  enum class Kind { kPlain, kPrimary, kFailure };

  TouchButton(const QString& text, QWidget* parent, Kind kind = Kind::kPlain);

 protected:
  void paintEvent(QPaintEvent* event) override;
  /// Does nothing, because the model decides whether the button is checked.
  void nextCheckState() override {}

 private:
  Kind kind_;
};

/// A row of the list of tools or lots.
class RowButton : public TouchButton {
 public:
  explicit RowButton(QWidget* parent);

  void setRow(const operate::Row& row, bool isStale);
  const operate::Row& row() const { return row_; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  operate::Row row_;
  bool isStale_ = false;
};

class TouchEdit : public QLineEdit {
 public:
  TouchEdit(const QString& accessibleName, QWidget* parent);

  /// Marks a value that is outside its limits or is not a number.
  void setStatus(operate::ValueStatus status);
  operate::ValueStatus status() const { return status_; }
  /// Makes a tap select the whole text, so that the next keys replace it.
  void selectOnTap() { selectsOnTap_ = true; }
  /// Returns the last keys that arrived without a pause, as those of a scanner do.
  const QString& burst() const { return burst_; }
  const QString& textBeforeBurst() const { return textBeforeBurst_; }

 protected:
  void keyPressEvent(QKeyEvent* event) override;
  void focusInEvent(QFocusEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void paintEvent(QPaintEvent* event) override;

 private:
  operate::ValueStatus status_ = operate::ValueStatus::kEmpty;
  bool selectsOnTap_ = false;
  QString burst_;
  QString textBeforeBurst_;
  quint64 lastKeyMs_ = 0;
};

/// Shows a message at a fixed height, so that no button moves when the message changes.
class MessageBanner : public QWidget {
 public:
  explicit MessageBanner(QWidget* parent);

  void setMessage(const operate::Message& message);
  const operate::Message& message() const { return message_; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  operate::Message message_;
};

}  // namespace cohort::console
