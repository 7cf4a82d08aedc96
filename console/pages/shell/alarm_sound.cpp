#include "console/pages/shell/alarm_sound.h"

#include <QApplication>
#include <QStandardPaths>
#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

namespace cohort::console {

namespace {

constexpr int kSamplesPerSecond = 22'050;
/// Command lines that play alarmTone() from standard input, in order of preference.
constexpr std::array kAudioPlayers = {"paplay --raw --format=s16le --rate=22050 --channels=1",
                                      "aplay -q -t raw -f S16_LE -r 22050 -c 1"};

/// Returns one second of two alternating tones, as 16-bit little-endian samples.
QByteArray alarmTone() {
  constexpr int kToneSamples = kSamplesPerSecond / 4;
  constexpr double kFadeSamples = 200;  // Prevents clicks.
  constexpr double kAmplitude = 16'000;
  QByteArray bytes;
  for (const double hertz : {880.0, 660.0, 880.0, 660.0}) {
    for (int at = 0; at < kToneSamples; ++at) {
      const double fade = std::min(std::min(at, kToneSamples - at) / kFadeSamples, 1.0);
      const double wave = std::sin(2 * std::numbers::pi * hertz * at / kSamplesPerSecond);
      const auto sample = quint16(std::lround(kAmplitude * fade * wave));
      bytes.append(char(sample & 0xFFU)).append(char(sample >> 8U));
    }
  }
  return bytes;
}

}  // namespace

AlarmSound::AlarmSound(QObject* parent) : QObject(parent) {
  player_.setStandardOutputFile(QProcess::nullDevice());
  player_.setStandardErrorFile(QProcess::nullDevice());
  connect(&player_, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
    if (code != 0 || status != QProcess::NormalExit) return tryNextPlayer();
    emit finished({});
  });
  connect(&player_, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
    if (error == QProcess::FailedToStart) tryNextPlayer();
  });
}

AlarmSound::~AlarmSound() {
  player_.disconnect(this);
  player_.kill();
  player_.waitForFinished();
}

void AlarmSound::play() {
  // A player that is still running is probably stuck. When it is killed, the next one is tried.
  if (player_.state() != QProcess::NotRunning) return player_.kill();
  nextPlayer_ = 0;
  tryNextPlayer();
}

void AlarmSound::tryNextPlayer() {
  while (nextPlayer_ < kAudioPlayers.size()) {
    QStringList words = QString::fromLatin1(kAudioPlayers.at(nextPlayer_++)).split(u' ');
    const QString program = QStandardPaths::findExecutable(words.takeFirst());
    if (program.isEmpty()) continue;
    player_.start(program, words);
    player_.write(alarmTone());
    player_.closeWriteChannel();
    return;
  }
  QApplication::beep();
  emit finished(
      tr("Cannot play the sound with paplay or aplay, so the desktop's bell was used, which may "
         "be muted. Install pulseaudio-utils or alsa-utils, and check the audio output."));
}

}  // namespace cohort::console
