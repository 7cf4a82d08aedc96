/// The timeline: a TimeTrack, the displayed time, a time field and two fixed buttons.
#pragma once

#include "console/pages/timeline/time_track.h"

class QLineEdit;
class QPushButton;

namespace cohort::console {

class Label;

class TimeBar : public QWidget {
  Q_OBJECT

 public:
  /// Creates the bar. For a recording, its buttons control pause and playback speed. Otherwise one
  /// button compares the past state with live data, and the other returns to the live view.
  explicit TimeBar(bool recorded, QWidget* parent = nullptr);

  TimeTrack* track() const { return track_; }
  void setMoment(const QString& text);
  QString momentText() const;
  void focusField();
  QPushButton* first() const { return first_; }
  QPushButton* second() const { return second_; }

 signals:
  /// Emitted when the user enters a time, in a format that momentFrom() parses.
  void typed(const QString& text);
  void firstClicked();
  void secondClicked();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  TimeTrack* track_;
  Label* moment_;
  QLineEdit* field_;
  QPushButton* first_;
  QPushButton* second_;
};

}  // namespace cohort::console
