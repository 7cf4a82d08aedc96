/// A live plant: a thread of its own keeps a session with a site's daemon and comes back after
/// losses; the window's thread gets batches at a fixed rate, and only when something came.
///
/// The only crossings are Conflation and answers to questions (down) and Host::post (up).
#pragma once

#include <QTimer>
#include <condition_variable>
#include <mutex>
#include <set>
#include <stop_token>
#include <thread>
#include <vector>

#include "console/bridge/live/conflation.h"
#include "console/bridge/live/live_session.h"
#include "console/models/feed/plant_source.h"
#include "platform/config/plant_file.h"

namespace cohort::console {

class LiveSource : public PlantSource {
  Q_OBJECT

 public:
  /// Requires: the plant has the site. It is tried first, then the others: the first daemon that
  /// answers serves this console as long as it lives.
  /// `keeps_readings`: all readings come as events too, so that a recording has them.
  LiveSource(config::PlantFile plant, SiteId site, bool keeps_readings = false,
             QObject* parent = nullptr);
  /// Ends the session and waits for its thread.
  ~LiveSource() override;

  void start() override;
  void submit(const CommandDraft& draft, const QString& user, const QString& reason) override;
  void foresee(const CommandDraft& draft) override;
  void logIn(const QString& user, const QString& password) override;
  void logOut() override;
  void lock() override;
  void noteAttended() override;
  void ask(const HistoryQuestion& question) override;
  qint64 lagMs() const override { return lagMs_; }

 private:
  void keepSession(const std::stop_token& stop);
  bool trySites(const std::stop_token& stop);
  /// Returns when it has ended: with the reason if it could not begin.
  std::string oneSession(const std::stop_token& stop, SiteId site);
  void put(PlantEvent event);
  void tellLink(bool linked, const std::string& reason);
  /// On the session's thread. False: there is none now.
  bool post(std::function<void(LiveSession&)> act);
  void arm();
  void tellAnswer(const HistoryAnswer& answer);
  void tellLost(const std::set<quint64>& questions);
  void flush();

  config::PlantFile plant_;
  std::vector<SiteId> sites_;  ///< in the order in which they are tried
  bool keeps_readings_;
  Conflation queue_;
  QTimer timer_;  ///< single shot; armed by the first event after a flush
  qint64 armedMs_ = 0;
  qint64 lagMs_ = 0;
  std::mutex mutex_;  ///< guards the next four
  std::condition_variable_any wake_;
  client::Host* host_ = nullptr;
  LiveSession* session_ = nullptr;
  std::set<quint64> open_;  ///< questions to the session: none stays without an answer if it ends
  qint64 awayFromMs_ =
      0;  ///< last answer of the previous session; only the session's thread has it
  std::jthread thread_;
};

}  // namespace cohort::console
