#include "console/bridge/live/live_source.h"

#include <QDateTime>
#include <QMetaObject>
#include <QUuid>
#include <algorithm>

#include "console/bridge/convert/fab_conversion.h"
#include "console/bridge/convert/plant_reading.h"
#include "platform/config/workstations.h"
#include "platform/net/workstation_link.h"
#include "stations/config/fab_file.h"

namespace cohort::console {

namespace {

constexpr int kBatchMs = 100;
constexpr std::chrono::milliseconds kRetry{2'000};

qint64 wallClockMs() {
  return QDateTime::currentMSecsSinceEpoch();
}

}  // namespace

LiveSource::LiveSource(config::PlantFile plant, SiteId site, bool keeps_readings, QObject* parent)
    : PlantSource(parent),
      plant_(std::move(plant)),
      sites_({site}),
      keeps_readings_(keeps_readings) {
  for (const config::Site& other : plant_.sites) {
    if (other.number != site) sites_.push_back(other.number);
  }
  const config::Service* const gateway = plant_.service(config::kWorkstationGateway);
  if (gateway != nullptr && config::is_workstation_bundle(plant_)) {
    std::erase_if(sites_,
                  [&](SiteId each) { return std::ranges::count(gateway->sites, each) == 0; });
  }
  timer_.setSingleShot(true);
  timer_.setInterval(kBatchMs);
  connect(&timer_, &QTimer::timeout, this, &LiveSource::flush);
}

LiveSource::~LiveSource() {
  thread_.request_stop();
  {
    const std::scoped_lock lock(mutex_);
    if (host_ != nullptr) host_->post([host = host_] { host->request_stop(); });
  }
  wake_.notify_all();
}

void LiveSource::start() {
  PlantInfo info = plantInfoFrom(plant_, kPollMs);
  // The file's model, if it has one, is shown only until the scheduling service answers.
  if (const auto model = stations::read_plant_model(plant_.path)) info.fab = fabInfoFrom(*model);
  put({wallClockMs(), info});
  thread_ = std::jthread([this](const std::stop_token& stop) { keepSession(stop); });
}

void LiveSource::put(PlantEvent event) {
  if (!queue_.put(std::move(event))) return;
  QMetaObject::invokeMethod(this, &LiveSource::arm, Qt::QueuedConnection);
}

void LiveSource::arm() {
  if (timer_.isActive()) return;
  armedMs_ = wallClockMs();
  timer_.start();
}

void LiveSource::flush() {
  lagMs_ = std::max<qint64>(wallClockMs() - armedMs_ - kBatchMs, 0);
  const QList<PlantEvent> events = queue_.take();
  if (!events.isEmpty()) emit batch(events);
}

void LiveSource::tellLink(bool linked, const std::string& reason) {
  const int first = sites_.front().value;
  put({wallClockMs(), LinkChange{linked, first, textFrom(reason), first}});
}

void LiveSource::keepSession(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    const qint64 beganMs = wallClockMs();
    const bool stood = trySites(stop);
    if (stood && wallClockMs() - beganMs > kRetry.count()) continue;
    std::unique_lock lock(mutex_);
    wake_.wait_for(lock, stop, kRetry, [] { return false; });
  }
}

/// Returns when a session has ended, or every site was tried in vain.
bool LiveSource::trySites(const std::stop_token& stop) {
  std::string first;
  for (const SiteId site : sites_) {
    if (stop.stop_requested()) return false;
    const std::string whyNot = oneSession(stop, site);
    if (whyNot.empty()) return true;
    // A rejected certificate explains more than another host being unreachable.
    if (first.empty() || net::is_certificate_rejection(whyNot)) first = whyNot;
  }
  tellLink(false, first);
  return false;
}

std::string LiveSource::oneSession(const std::stop_token& stop, SiteId site) {
  client::HostOptions options;
  options.program = "console";
  options.plant = plant_;
  options.site = site;
  options.record_history = false;
  options.log_to_file = false;
  options.handle_signals = false;
  Result<std::unique_ptr<client::Host>> host = client::Host::open(std::move(options));
  if (!host) return host.error().text;
  // A silent host is given up only after a timeout, so the absence begins with its last answer.
  qint64 lastHeardMs = wallClockMs();
  const auto forward = [this, &lastHeardMs](PlantEvent event) {
    if (std::holds_alternative<Heard>(event.body)) lastHeardMs = event.atMs;
    put(std::move(event));
  };
  LiveSession session(**host, forward, keeps_readings_, awayFromMs_);
  {
    const std::scoped_lock lock(mutex_);
    if (stop.stop_requested()) return "the console is shutting down";
    host_ = host->get();
    session_ = &session;
  }
  std::string closeReason = "the daemon was stopped or left the plant";
  const auto onClosed = (*host)->process().on_closed([&](const std::string& reason) {
    if (config::is_workstation_bundle(plant_)) closeReason = reason;
  });
  (*host)->run(session.run());
  std::set<quint64> unanswered;
  {
    const std::scoped_lock lock(mutex_);
    host_ = nullptr;
    session_ = nullptr;
    unanswered.swap(open_);
  }
  tellLost(unanswered);
  if (!session.connected()) return session.whyNot().empty() ? "connection lost" : session.whyNot();
  awayFromMs_ = lastHeardMs;
  tellLink(false, "Connection closed: " + closeReason + ".");
  return {};
}

void LiveSource::tellAnswer(const HistoryAnswer& answer) {
  QMetaObject::invokeMethod(this, [this, answer] { emit answered(answer); }, Qt::QueuedConnection);
}

void LiveSource::tellLost(const std::set<quint64>& questions) {
  for (const quint64 number : questions) {
    HistoryAnswer answer;
    answer.number = number;
    answer.fault = tr("Not connected to the plant.");
    tellAnswer(answer);
  }
}

void LiveSource::ask(const HistoryQuestion& question) {
  const auto take = [this](const HistoryAnswer& answer) {
    {
      const std::scoped_lock lock(mutex_);
      if (open_.erase(answer.number) == 0) return;
    }
    tellAnswer(answer);
  };
  {
    const std::scoped_lock lock(mutex_);
    open_.insert(question.number);
  }
  const bool sent = post([question, take](LiveSession& session) { session.ask(question, take); });
  if (sent) return;
  const std::scoped_lock lock(mutex_);
  if (open_.erase(question.number) > 0) tellLost({question.number});
}

bool LiveSource::post(std::function<void(LiveSession&)> act) {
  const std::scoped_lock lock(mutex_);
  if (session_ == nullptr) return false;
  host_->post([session = session_, act = std::move(act)] { act(*session); });
  return true;
}

void LiveSource::foresee(const CommandDraft& draft) {
  post([draft](LiveSession& session) { session.foresee(draft); });
}

void LiveSource::logIn(const QString& user, const QString& password) {
  const bool sent = post([name = user.toStdString(), secret = password.toStdString()](
                             LiveSession& session) { session.people().logIn(name, secret); });
  if (!sent) put({wallClockMs(), LogInAnswer{tr("Not connected to the plant.")}});
}

void LiveSource::logOut() {
  const bool sent = post([](LiveSession& session) { session.people().logOut(); });
  if (!sent) put({wallClockMs(), LogInAnswer{tr("Not connected to the plant.")}});
}

void LiveSource::lock() {
  post([](LiveSession& session) { session.people().lock(); });
}

void LiveSource::noteAttended() {
  post([](LiveSession& session) {
    session.forecaster().noteAttended(std::chrono::steady_clock::now());
  });
}

void LiveSource::submit(const CommandDraft& draft, const QString& user, const QString& reason) {
  CommandRecord record;
  record.id = draft.requestId != 0 ? QString::number(draft.requestId)
                                   : QUuid::createUuid().toString(QUuid::WithoutBraces);
  record.action = draft.action;
  record.target = draft.target;
  record.site = draft.site;
  record.user = user;
  record.reason = reason;
  record.viewSeen = draft.viewSeen;
  record.batchId = draft.batchId;
  record.sentMs = wallClockMs();
  put({record.sentMs, CommandChange{record}});
  if (post([record, draft](LiveSession& session) { session.submit(record, draft); })) return;
  record.phase = CommandPhase::kRejected;
  record.answer = tr("Not connected to the plant.");
  put({record.sentMs, CommandChange{record}});
}

}  // namespace cohort::console
