/// Controls whether the window shows live data, a past state or a position in a recording. Owns the
/// time bar and its shortcuts.
#pragma once

#include <QObject>

#include "console/models/feed/recording_player.h"
#include "console/models/history/question_desk.h"
#include "console/pages/common/bindings.h"
#include "console/pages/common/page.h"
#include "console/pages/timeline/time_track.h"

namespace cohort::console {

class PlantSource;
class TimeBar;

class TimelineController : public QObject {
  Q_OBJECT

 public:
  /// Creates the time bar as a child of `window`. Requires: `source` outlives this object.
  TimelineController(PlantSource* source, QWidget* window);

  TimeBar* bar() const { return bar_; }
  /// Returns true while a past time is shown or requested, or a request has failed.
  bool isInUse() const { return shown_ || wanted_ || !fault_.isEmpty(); }
  /// Replaces the live state in `snapshot` with the past state if a past time is selected.
  void present(Snapshot& snapshot);
  QList<Binding> keys();

  /// Shows the plant at `atMs`. A future time selects live data.
  void show(qint64 atMs);
  /// Shows the plant just after the event at `atMs`.
  void showAfter(qint64 atMs);
  /// Steps to the next or previous event.
  void step(int direction);
  /// Steps to the next or previous root cause.
  void stepCause(int direction);
  /// Returns to the live view. Returns false if live data was already shown.
  bool backToLive();
  void take(const HistoryAnswer& answer);

 signals:
  /// Emitted when the displayed time changes.
  void moved();
  /// Emitted when the user asks to compare the past state with the live one.
  void compareRequested(const PastMoment& moment, const PlantStatePtr& then,
                        const PlantStatePtr& now);

 private:
  void applyTypedTime(const QString& text);
  void clickFirst();
  void clickSecond();
  void ask(const PastPlantQuery& question);
  void drawLive(const Snapshot& snapshot);
  void drawRecording(const Snapshot& snapshot);
  void drawMarks(const PlantState& state, TimeTrack::Picture& picture);

  PlantSource* source_;
  RecordingPlayer* player_;
  TimeBar* bar_;
  QuestionDesk requests_;
  Snapshot live_;
  IncidentList pastIncidents_;
  std::optional<PastPlant> shown_;
  std::optional<PastPlantQuery> wanted_;  ///< Pending request.
  QString fault_;
  QList<Failure> markedFailures_;  ///< Data from which the cached markers were computed.
  QList<PlantAlarm> markedAlarms_;
  QList<PlantAlarm> markedClosedAlarms_;
  QList<CommandRecord> markedCommands_;
  QList<CommandRecord> markedOthers_;
};

}  // namespace cohort::console
