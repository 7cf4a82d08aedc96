/// The base of the screens that show a station's details and offer its commands.
#pragma once

#include "console/models/history/history_question.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class StationPane;

class StationPage : public Page {
  Q_OBJECT

 public:
  /// Returns the name of the station whose details are shown.
  QString selectedId() const override;
  bool usesAreaFilter() const override { return true; }
  virtual void take(const HistoryAnswer& answer);

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  /// The derived class puts pane() into its layout. Query IDs start at `firstQueryId`.
  StationPage(const QString& title, quint64 firstQueryId, QWidget* parent);

  StationPane* pane() const { return pane_; }
  /// Updates the details and their buttons.
  void showStation();
  /// Adds a button that opens the station on another screen.
  QPushButton* addScreenButton(const QString& text, const QString& screen);

 private:
  void makeActions();
  QPushButton* addStationButton(const QString& text, CommandAction action);
  void addWhatIfButton();
  void showActions();

  StationPane* pane_;
  QPushButton* operate_ = nullptr;
  QPushButton* logDown_ = nullptr;
  /// Returns the station to production, or signs off the PM that keeps it down.
  QPushButton* resume_ = nullptr;
  CommandDraft resumeDraft_;
  QPushButton* takeOut_ = nullptr;
  QPushButton* bringBack_ = nullptr;
  QPushButton* whatIf_ = nullptr;
  QPushButton* more_ = nullptr;
};

}  // namespace cohort::console
