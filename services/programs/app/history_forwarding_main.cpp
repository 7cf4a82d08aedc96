// cohort-history-forwarding: hands the plant's readings on to other systems.
#include <map>
#include <mutex>

#include "sensors/config/store_file.h"
#include "sensors/forward/adapters/forwarder.h"
#include "sensors/forward/adapters/sinks.h"
#include "services/clients/gateways/forwarding/api.h"
#include "services/programs/app/member_main.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/forwarding/service.h"
#include "services/running/gateways/secrets/secret_file.h"

namespace {

using namespace cohort;
using namespace cohort::services::gateways;
using sensors::Forwarder;
using sensors::ReadingKey;
using sensors::SinkSettings;
using services::app::Member;

/// A sink that rereads its password file before each retry, and starts afresh if it has changed.
class PasswordReloadingSink final : public sensors::Sink {
 public:
  PasswordReloadingSink(SinkSettings settings, std::string password)
      : settings_(std::move(settings)),
        password_(std::move(password)),
        sink_(sensors::make_sink(settings_, password_)) {}

  Result<sensors::Rejections> deliver(
      std::span<const sensors::ForwardedReading> readings) override {
    return attempt([&] { return sink_->deliver(readings); });
  }
  Result<void> idle() override {
    return attempt([&] { return sink_->idle(); });
  }
  std::string warning() const override { return sink_->warning(); }
  bool ignores_corrections() const override { return sink_->ignores_corrections(); }
  Duration in_doubt() const override { return sink_->in_doubt(); }
  void set_connected_stations(const std::set<std::string>& stations) override {
    stations_ = stations;
    sink_->set_connected_stations(stations);
  }
  void interrupt() override {
    const std::scoped_lock lock(mutex_);
    sink_->interrupt();
  }

 private:
  template <typename Call>
  std::invoke_result_t<Call> attempt(Call call) {
    const Result<void> reloaded = must_reload_ ? reload() : Result<void>();
    auto result = call();
    must_reload_ = !result && result.error().code != Errc::kRefused;
    if (must_reload_ && !reloaded) result.error().text += "; " + reloaded.error().text;
    return result;
  }

  /// Keeps the previous password if the file is unusable.
  Result<void> reload() {
    auto password = read_secret(settings_.password_file);
    if (!password) return std::unexpected(password.error());
    if (*password == password_) return {};
    password_ = std::move(*password);
    auto next = sensors::make_sink(settings_, password_);
    if (stations_) next->set_connected_stations(*stations_);
    const std::scoped_lock lock(mutex_);
    sink_.swap(next);
    return {};
  }

  const SinkSettings settings_;
  std::string password_;
  std::mutex mutex_;  ///< Protects interrupt() from the replacement of `sink_`.
  std::unique_ptr<sensors::Sink> sink_;
  std::optional<std::set<std::string>> stations_;
  bool must_reload_ = true;  ///< True at first, because a standby member's password may be old.
};

/// One forwarder for each sink, out of this site's store.
class ThreadCouriers final : public Couriers {
 public:
  ThreadCouriers(client::Host& host, std::vector<SinkSettings> sinks,
                 std::vector<std::string> passwords)
      : host_(host), sinks_(std::move(sinks)), passwords_(std::move(passwords)) {}

  void start(std::size_t sink, std::optional<ReadingKey> from, Report report) override {
    sensors::ForwarderOptions options;
    options.store = sensors::store_file(host_.plant(), host_.site().number);
    options.from = std::move(from);
    forwarders_[sink] = std::make_unique<Forwarder>(
        host_.loop().runtime(), std::move(options),
        std::make_unique<PasswordReloadingSink>(sinks_.at(sink), passwords_.at(sink)),
        std::move(report));
  }
  void set_connected_stations(const std::set<std::string>& stations) override {
    for (const auto& [sink, forwarder] : forwarders_) forwarder->set_connected_stations(stations);
  }
  void stop() override { forwarders_.clear(); }

 private:
  client::Host& host_;
  std::vector<SinkSettings> sinks_;
  std::vector<std::string> passwords_;  ///< of each
  std::map<std::size_t, std::unique_ptr<Forwarder>> forwarders_;
};

Result<Member<HistoryForwarding>> make(client::Host& host, services::MemberOptions member) {
  const auto sinks = read_gateway_table(host.plant().path, &Gateways::forwarding, "forwarding");
  if (!sinks) return std::unexpected(sinks.error());
  std::vector<std::string> passwords;
  for (const SinkSettings& sink : *sinks) {
    auto password = read_secret(sink.password_file);
    if (!password) return std::unexpected(password.error());
    passwords.push_back(std::move(*password));
  }
  const auto couriers = std::make_shared<ThreadCouriers>(host, *sinks, std::move(passwords));
  return Member(
      std::make_unique<HistoryForwarding>(host.process(), std::move(member), *sinks, *couriers),
      couriers);
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<HistoryForwarding>(
      argc, argv, kForwardingGroup,
      "Forwards sensor readings to databases and brokers. One member is active; another takes over "
      "if it fails.",
      make);
}
