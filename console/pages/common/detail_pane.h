/// The detail pane for the selected row: a title, fixed buttons and scrolling content.
#pragma once

#include <QWidget>

class QScrollArea;
class QVBoxLayout;

namespace cohort::console {

class ElidedLabel;
class Label;

class DetailPane : public QWidget {
  Q_OBJECT

 public:
  explicit DetailPane(QWidget* parent = nullptr);

  void setTitle(const QString& title);
  /// Sets the placeholder shown while nothing is selected.
  void setEmptyText(const QString& text);
  void showEmpty(bool empty);
  /// Returns the row of buttons below the title. It remains visible when nothing is selected.
  QLayout* acts() const { return acts_; }
  /// Adds a widget between the buttons and the scrolling content.
  void addHeader(QWidget* widget);
  /// Returns the layout of the scrolling content.
  QVBoxLayout* content() const { return content_; }

 private:
  ElidedLabel* title_;
  QLayout* acts_;
  Label* empty_;
  QScrollArea* area_;
  QVBoxLayout* content_;
};

}  // namespace cohort::console
