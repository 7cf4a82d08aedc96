#include "services/gateways/adapters/mosquitto_broker.h"

#include <fmt/format.h>
#include <mosquitto.h>
#include <mqtt_protocol.h>

#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

#include "sensors/forward/adapters/mqtt_connect.h"

namespace cohort::services::gateways {
namespace {

constexpr int kQualityOfService = 1;
/// At QoS 1, brokers drop the retained messages that exceed a client's queue (1,000 in Mosquitto).
constexpr int kSubscriptionQos = 0;
constexpr int kTurn_ms = 100;

struct Destroy {
  void operator()(mosquitto* client) const { mosquitto_destroy(client); }
};
using Client = std::unique_ptr<mosquitto, Destroy>;

const char* or_null(const std::string& text) {
  return text.empty() ? nullptr : text.c_str();
}

/// Returns true if the client ID may be the cause of a refusal. A broker that ties IDs to accounts
/// reports a wrong ID as a failed login.
bool may_concern_client_id(int connack) {
  return connack == CONNACK_REFUSED_IDENTIFIER_REJECTED ||
         connack == CONNACK_REFUSED_BAD_USERNAME_PASSWORD ||
         connack == CONNACK_REFUSED_NOT_AUTHORIZED;
}

}  // namespace

/// What the loop and the thread share. `client` is touched under the lock, except by the thread,
/// which alone changes it; the library itself takes calls from both.
struct MosquittoBroker::Session : std::enable_shared_from_this<MosquittoBroker::Session> {
  Session(net::Runtime& the_runtime, MosquittoOptions the_options, Handlers the_handlers)
      : runtime(the_runtime), options(std::move(the_options)), handlers(std::move(the_handlers)) {}

  /// Calls a handler in the loop's thread, unless the session has been closed by then.
  template <typename Call>
  void tell(Call call) {
    runtime.post([self = shared_from_this(), call = std::move(call)] {
      if (!self->closed) call(self->handlers);
    });
  }

  void run() {
    while (!is_stopping()) {
      // Always start with the preferred ID, because another plant may share the fallback ID.
      uses_fallback = false;
      std::string why = connect_once(options.client_id);
      uses_fallback = may_concern_client_id(connack) && !options.fallback_client_id.empty();
      if (uses_fallback) why = connect_once(options.fallback_client_id);
      if (is_stopping()) return;
      if (may_concern_client_id(connack)) why += describe_refused_ids();
      tell([why](const Handlers& to) { to.on_down(why); });
      std::unique_lock lock(mutex);
      wake.wait_for(lock, kRetry, [this] { return stopping; });
    }
  }

  std::string describe_refused_ids() const {
    return fmt::format(
        " Tried the client ID {}{} at {} port {}; check the broker's accounts and allowed IDs, or "
        "set gateways.mqtt.client_id",
        options.client_id, uses_fallback ? ", then " + options.fallback_client_id + "," : "",
        options.host, options.port);
  }

  /// One connection, from its beginning to its end: returns why it ended.
  std::string connect_once(const std::string& client_id) {
    connack = CONNACK_ACCEPTED;
    Client own(mosquitto_new(client_id.c_str(), true, this));
    if (!own) return "out of memory";
    tls_error.clear();
    int code = prepare(own.get());
    if (code == MOSQ_ERR_SUCCESS) {
      code = sensors::connect_to_broker(own.get(), options.host, options.port, kKeepAlive_s,
                                        [this] { return is_stopping(); });
    }
    {
      const std::scoped_lock lock(mutex);
      client = own.get();
    }
    while (code == MOSQ_ERR_SUCCESS && connack == CONNACK_ACCEPTED && !is_stopping()) {
      code = mosquitto_loop(own.get(), kTurn_ms, 1);
    }
    const std::scoped_lock lock(mutex);
    client = nullptr;
    connected = false;
    if (connack != CONNACK_ACCEPTED) return mosquitto_connack_string(connack);
    return tls_error.empty() ? mosquitto_strerror(code) : "TLS: " + tls_error;
  }

  int prepare(mosquitto* made) {
    mosquitto_threaded_set(made, true);
    mosquitto_connect_callback_set(made, [](mosquitto*, void* self, int code) {
      static_cast<Session*>(self)->on_connected(code);
    });
    // Faults of a certificate are reported only here.
    mosquitto_log_callback_set(made, [](mosquitto*, void* self, int level, const char* text) {
      if (level == MOSQ_LOG_ERR) static_cast<Session*>(self)->note_error(text);
    });
    mosquitto_publish_callback_set(made, [](mosquitto*, void* self, int) {
      static_cast<Session*>(self)->tell([](const Handlers& to) { to.on_confirmed(); });
    });
    mosquitto_message_callback_set(made, [](mosquitto*, void* self,
                                            const mosquitto_message* message) {
      const std::string payload(static_cast<const char*>(message->payload),
                                static_cast<std::size_t>(message->payloadlen));
      static_cast<Session*>(self)->tell([topic = std::string(message->topic), payload](
                                            const Handlers& to) { to.on_message(topic, payload); });
    });
    int code =
        mosquitto_will_set(made, options.will_topic.c_str(), static_cast<int>(options.will.size()),
                           options.will.data(), kQualityOfService, true);
    if (code == MOSQ_ERR_SUCCESS && !options.user.empty()) {
      code = mosquitto_username_pw_set(made, options.user.c_str(), or_null(options.password));
    }
    if (code == MOSQ_ERR_SUCCESS && !options.authority.empty()) {
      code = mosquitto_tls_set(made, options.authority.c_str(), nullptr,
                               or_null(options.certificate.native()), or_null(options.key.native()),
                               nullptr);
    }
    return code;
  }

  void on_connected(int code) {
    connack = code;
    if (connack != CONNACK_ACCEPTED) return;
    if (uses_fallback) {
      const std::string text = fmt::format("the broker refused the client ID {}; using {} instead",
                                           options.client_id, options.fallback_client_id);
      tell([text](const Handlers& to) {
        if (to.on_notice) to.on_notice(text);
      });
    }
    {
      const std::scoped_lock lock(mutex);
      connected = true;
    }
    tell([](const Handlers& to) { to.on_up(); });
  }

  /// The last words of the first: "certificate verify failed" of "OpenSSL Error[0]:
  /// error:0A000086:SSL routines::certificate verify failed".
  void note_error(const std::string& text) {
    if (!tls_error.empty()) return;
    const std::size_t begin = text.find_first_not_of(' ', text.rfind(':') + 1);
    tls_error = begin == std::string::npos ? text : text.substr(begin);
  }

  bool is_stopping() {
    const std::scoped_lock lock(mutex);
    return stopping;
  }

  void stop() {
    closed = true;
    {
      const std::scoped_lock lock(mutex);
      stopping = true;
    }
    wake.notify_all();
  }

  /// `call` gets the client, under the lock. Errors: kClosed.
  template <typename Call>
  int with_client(const Call& call) {
    const std::scoped_lock lock(mutex);
    return client != nullptr && connected ? call(client) : MOSQ_ERR_NO_CONN;
  }

  net::Runtime& runtime;
  const MosquittoOptions options;
  const Handlers handlers;
  bool closed = false;  ///< of the loop's thread
  // Only the session's thread uses the next three fields.
  int connack = CONNACK_ACCEPTED;  ///< The broker's reply to the latest attempt, if any.
  bool uses_fallback = false;
  std::string tls_error;  ///< what the library has said of certificates
  std::mutex mutex;
  std::condition_variable wake;
  mosquitto* client = nullptr;
  bool connected = false;
  bool stopping = false;
  std::thread thread;  ///< of the loop's thread
};

MosquittoBroker::MosquittoBroker(net::Runtime& runtime, MosquittoOptions options)
    : runtime_(runtime), options_(std::move(options)) {
  mosquitto_lib_init();
}

MosquittoBroker::~MosquittoBroker() {
  close();
  mosquitto_lib_cleanup();
}

void MosquittoBroker::open(Handlers handlers) {
  close();
  session_ = std::make_shared<Session>(runtime_, options_, std::move(handlers));
  session_->thread = std::thread([session = session_] { session->run(); });
}

void MosquittoBroker::close() {
  if (!session_) return;
  session_->stop();
  session_->thread.join();
  session_.reset();
}

Result<void> MosquittoBroker::publish(const std::string& topic, const std::string& payload,
                                      bool retain) {
  const int code =
      !session_ ? int{MOSQ_ERR_NO_CONN} : session_->with_client([&](mosquitto* client) {
        return mosquitto_publish(client, nullptr, topic.c_str(), static_cast<int>(payload.size()),
                                 payload.data(), kQualityOfService, retain);
      });
  if (code == MOSQ_ERR_SUCCESS) return {};
  const bool lost = code == MOSQ_ERR_NO_CONN || code == MOSQ_ERR_CONN_LOST;
  return make_error(lost ? Errc::kClosed : Errc::kInvalidArgument, mosquitto_strerror(code));
}

// If the connection is lost just then, the next one begins with the subscriptions.

void MosquittoBroker::subscribe(const std::string& pattern) {
  if (!session_) return;
  session_->with_client([&](mosquitto* client) {
    return mosquitto_subscribe(client, nullptr, pattern.c_str(), kSubscriptionQos);
  });
}

void MosquittoBroker::unsubscribe(const std::string& pattern) {
  if (!session_) return;
  session_->with_client(
      [&](mosquitto* client) { return mosquitto_unsubscribe(client, nullptr, pattern.c_str()); });
}

}  // namespace cohort::services::gateways
