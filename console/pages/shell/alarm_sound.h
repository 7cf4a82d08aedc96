/// Plays the alarm sound through the desktop's audio player, or else rings its bell.
#pragma once

#include <QProcess>

namespace cohort::console {

class AlarmSound : public QObject {
  Q_OBJECT

 public:
  explicit AlarmSound(QObject* parent = nullptr);
  ~AlarmSound() override;

  /// Starts the sound and returns at once.
  void play();

 signals:
  /// `problem` is empty if a player has played the sound.
  void finished(const QString& problem);

 private:
  void tryNextPlayer();

  QProcess player_;
  std::size_t nextPlayer_ = 0;
};

}  // namespace cohort::console
