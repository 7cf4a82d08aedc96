#include "console/pages/timeline/timeline_controller.h"

#include <QPushButton>
#include <algorithm>
#include <array>

#include "console/models/common/moment_input.h"
#include "console/models/common/time_text.h"
#include "console/models/feed/plant_source.h"
#include "console/pages/timeline/time_bar.h"

namespace cohort::console {

namespace {

constexpr quint64 kFirstPastPlantQueryId = 9'000'000'000;
constexpr qint64 kBarMinuteMs = 60'000;
/// Time ranges of the bar. The shortest one that covers all known events is used.
constexpr std::array<qint64, 6> kBarRangesMs = {10 * kBarMinuteMs,  30 * kBarMinuteMs,
                                                60 * kBarMinuteMs,  120 * kBarMinuteMs,
                                                240 * kBarMinuteMs, 480 * kBarMinuteMs};
/// Minimum scroll step. Each step repaints the whole bar, which is costly on a remote display.
constexpr qint64 kBarStepMs = 30'000;
constexpr std::array kPlaySpeeds = {1, 5, 20, 100};
/// Maximum delay between the console's timestamp for an event and the timestamp in the plant's
/// record.
constexpr qint64 kAfterCauseMs = 1'000;
const QString kMomentKey = QStringLiteral("moment");

QString pastTimeText(qint64 atMs, qint64 nowMs, Zone zone) {
  const bool isToday = dayText(atMs * kNsPerMs, zone) == dayText(nowMs * kNsPerMs, zone);
  const QString time = axisTimeText(atMs, zone, true);
  return isToday ? time : QStringLiteral("%1 %2").arg(dayText(atMs * kNsPerMs, zone), time);
}

}  // namespace

TimelineController::TimelineController(PlantSource* source, QWidget* window)
    : QObject(window),
      source_(source),
      player_(source->player()),
      bar_(new TimeBar(player_ != nullptr, window)),
      requests_([source](const HistoryQuestion& question) { source->ask(question); },
                kFirstPastPlantQueryId) {
  connect(source, &PlantSource::answered, this, &TimelineController::take);
  connect(bar_->track(), &TimeTrack::wanted, this, &TimelineController::show);
  connect(bar_->track(), &TimeTrack::markClicked, this, &TimelineController::showAfter);
  connect(bar_, &TimeBar::typed, this, &TimelineController::applyTypedTime);
  connect(bar_, &TimeBar::firstClicked, this, &TimelineController::clickFirst);
  connect(bar_, &TimeBar::secondClicked, this, &TimelineController::clickSecond);
}

QList<Binding> TimelineController::keys() {
  const auto key = [](const char* keys, const QString& what, std::function<void()> act) {
    return Binding{tr("Timeline"), QKeySequence(QString::fromLatin1(keys)), what, std::move(act)};
  };
  return {key("[", tr("Previous root cause"), [this] { stepCause(-1); }),
          key("]", tr("Next root cause"), [this] { stepCause(1); }),
          key(",", tr("Previous event"), [this] { step(-1); }),
          key(".", tr("Next event"), [this] { step(1); })};
}

// ---- Navigation

void TimelineController::ask(const PastPlantQuery& question) {
  wanted_ = question;
  fault_.clear();
  requests_.want(kMomentKey, question);
  emit moved();
}

void TimelineController::show(qint64 atMs) {
  if (player_ != nullptr) return player_->seek(atMs);
  if (atMs >= live_.nowMs - kAfterCauseMs) {
    backToLive();
  } else {
    ask({atMs, 0});
  }
}

void TimelineController::showAfter(qint64 atMs) {
  show(player_ != nullptr ? atMs : atMs + kAfterCauseMs);
}

void TimelineController::step(int direction) {
  if (player_ != nullptr) return player_->step(direction);
  const bool isCounted = wanted_ && wanted_->number != 0;
  if (!shown_ && !isCounted) {
    // When stepping back from the live view, begin with the state after the latest event.
    if (direction < 0) ask({live_.nowMs, 0});
    return;
  }
  const quint64 number = isCounted ? wanted_->number : shown_->moment.number;
  if (direction < 0 && number <= 1) return;
  ask({0, direction < 0 ? number - 1 : number + 1});
}

void TimelineController::stepCause(int direction) {
  const qint64 after = player_ != nullptr ? 0 : kAfterCauseMs;
  const qint64 currentPositionMs = wanted_ && wanted_->number == 0 ? wanted_->atMs
                                   : shown_                        ? shown_->moment.atMs
                                                                   : live_.nowMs;
  const QList<TimeMark>& causes = bar_->track()->picture().causes;
  std::optional<qint64> next;
  for (const TimeMark& cause : causes) {
    const qint64 atMs = cause.atMs + after;
    if (direction > 0 && atMs > currentPositionMs && !next) next = atMs;
    if (direction < 0 && atMs < currentPositionMs) next = atMs;
  }
  if (next) {
    show(*next);
  } else if (direction > 0) {
    backToLive();
  }
}

bool TimelineController::backToLive() {
  const bool wasInPast = shown_ || wanted_;
  requests_.forget(kMomentKey);
  shown_.reset();
  wanted_.reset();
  fault_.clear();
  if (wasInPast) emit moved();
  return wasInPast;
}

void TimelineController::applyTypedTime(const QString& text) {
  const auto ns = momentFrom(text, live_.nowMs * kNsPerMs, live_.zone);
  if (ns) return show(*ns / kNsPerMs);
  fault_ = tr("Invalid time \"%1\"").arg(text);
  emit moved();
}

void TimelineController::clickFirst() {
  if (player_ != nullptr) {
    player_->setPaused(!player_->paused());
    emit moved();
  } else if (shown_) {
    emit compareRequested(shown_->moment, shown_->state, live_.state);
  }
}

void TimelineController::clickSecond() {
  if (player_ == nullptr) {
    backToLive();
    return;
  }
  const auto* speed = std::find(kPlaySpeeds.begin(), kPlaySpeeds.end(), player_->speed());
  const bool isLast = speed == kPlaySpeeds.end() || std::next(speed) == kPlaySpeeds.end();
  player_->setSpeed(isLast ? kPlaySpeeds.front() : *std::next(speed));
  emit moved();
}

void TimelineController::take(const HistoryAnswer& answer) {
  const auto [key, body] = requests_.take(answer);
  if (key.isEmpty()) return;
  if (!requests_.waiting()) wanted_.reset();
  if (!answer.fault.isEmpty()) {
    fault_ = answer.fault;
    requests_.forget(kMomentKey);
    emit moved();
    return;
  }
  PastPlant past = std::get<PastPlant>(answer.body);
  if (std::get<PastPlantQuery>(body).number > past.moment.number) {  // There is no later event.
    backToLive();
    return;
  }
  // Copy the current user, this console's commands and the sensor list from the live state.
  PlantState state = *past.state;
  state.othersCommands = std::exchange(state.commands, live_.state->commands);
  state.commands.removeIf(
      [&past](const CommandRecord& command) { return command.sentMs > past.moment.atMs; });
  state.person = live_.state->person;
  state.plant.fab = live_.state->plant.fab;  // The record does not contain the plant file.
  state.sensors = live_.state->sensors;
  for (SensorInfo& sensor : state.sensors) sensor.newest = {};
  past.state = std::make_shared<const PlantState>(std::move(state));
  shown_ = std::move(past);
  emit moved();
}

// ---- Display

void TimelineController::drawMarks(const PlantState& state, TimeTrack::Picture& picture) {
  const TimeTrack::Picture& known = bar_->track()->picture();
  const bool isKnown = markedFailures_.isSharedWith(state.failures) &&
                       markedAlarms_.isSharedWith(state.alarms.alarms) &&
                       markedClosedAlarms_.isSharedWith(state.alarmHistory.over) &&
                       markedCommands_.isSharedWith(state.commands) &&
                       markedOthers_.isSharedWith(state.othersCommands);
  picture.causes = isKnown ? known.causes : causeMarks(state);
  picture.commands = isKnown ? known.commands : commandMarks(state);
  picture.activity = state.activity;
  markedFailures_ = state.failures;
  markedAlarms_ = state.alarms.alarms;
  markedClosedAlarms_ = state.alarmHistory.over;
  markedCommands_ = state.commands;
  markedOthers_ = state.othersCommands;
}

void TimelineController::drawRecording(const Snapshot& snapshot) {
  TimeTrack::Picture picture;
  drawMarks(*player_->whole(), picture);
  picture.fromMs = player_->beginMs();
  picture.toMs = player_->endMs();
  picture.shownMs = snapshot.nowMs;
  picture.zone = snapshot.zone;
  if (player_->readMs() < picture.toMs) {
    const qint64 share = 100 * (player_->readMs() - picture.fromMs) /
                         std::max<qint64>(picture.toMs - picture.fromMs, 1);
    picture.unreadMs = player_->readMs();
    picture.unread = player_->fault().isEmpty()
                         ? tr("loading the recording: %1 %").arg(share)
                         : tr("cannot read the rest of the recording: %1").arg(player_->fault());
  }
  bar_->track()->setPicture(std::move(picture));
  bar_->setMoment(fault_.isEmpty() ? dateTimeText(snapshot.nowMs, snapshot.zone) : fault_);
  bar_->first()->setText(player_->paused() ? tr("Play") : tr("Pause"));
  bar_->second()->setText(tr("Speed %1x").arg(player_->speed()));
}

void TimelineController::drawLive(const Snapshot& snapshot) {
  TimeTrack::Picture picture;
  drawMarks(*snapshot.state, picture);
  const Activity& activity = snapshot.state->activity;
  const qint64 known =
      activity.counts.isEmpty() ? 0 : snapshot.nowMs - activity.firstSlot * Activity::kSlotMs;
  const auto* fits = std::lower_bound(kBarRangesMs.begin(), kBarRangesMs.end() - 1, known);
  // Advance by at least one pixel at a time, so that an idle plant causes no repaints.
  const qint64 stepMs = std::max(*fits / std::max(bar_->track()->width(), 1), kBarStepMs);
  picture.toMs = (snapshot.nowMs + stepMs - 1) / stepMs * stepMs;
  picture.fromMs = picture.toMs - *fits;
  if (shown_) picture.shownMs = shown_->moment.atMs;
  picture.zone = snapshot.zone;
  bar_->track()->setPicture(std::move(picture));
  QString text = fault_;
  if (text.isEmpty() && shown_) {
    text = tr("%1, %2 ago")
               .arg(pastTimeText(shown_->moment.atMs, snapshot.nowMs, snapshot.zone),
                    ageText(snapshot.nowMs - shown_->moment.atMs));
  } else if (text.isEmpty()) {
    text = wanted_ ? tr("loading…") : tr("live");
  }
  bar_->setMoment(text);
  for (QPushButton* button : {bar_->first(), bar_->second()})
    button->setVisible(shown_.has_value());
}

void TimelineController::present(Snapshot& snapshot) {
  live_ = snapshot;
  if (player_ != nullptr) return drawRecording(snapshot);
  drawLive(snapshot);
  if (!shown_) return;
  snapshot.state = shown_->state;
  snapshot.incidents = pastIncidents_.of(shown_->state);
  snapshot.shell = ShellState::kPast;
  snapshot.past = shown_->moment;
  snapshot.nowMs = shown_->moment.atMs;
}

}  // namespace cohort::console
