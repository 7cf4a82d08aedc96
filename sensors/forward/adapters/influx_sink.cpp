// InfluxDB 1 and 2, and what takes the same lines (VictoriaMetrics, QuestDB, Telegraf): one POST
// for some thousand readings.
#include <curl/curl.h>
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "platform/net/certificate_loader.h"
#include "platform/net/runtime.h"
#include "sensors/forward/adapters/sinks.h"
#include "sensors/forward/sink.h"

namespace cohort::sensors {

namespace {

struct Cleanup {
  void operator()(CURL* handle) const { curl_easy_cleanup(handle); }
  void operator()(curl_slist* list) const { curl_slist_free_all(list); }
  void operator()(char* text) const { curl_free(text); }
};

constexpr std::size_t kAnswerBytes = 4'096;  ///< what is read of an answer

std::size_t keep(char* data, std::size_t size, std::size_t count, void* to) {
  auto& answer = *static_cast<std::string*>(to);
  answer.append(data, std::min(size * count, kAnswerBytes - std::min(kAnswerBytes, answer.size())));
  return size * count;
}

int is_over(void* interrupted, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return static_cast<const std::atomic<bool>*>(interrupted)->load() ? 1 : 0;
}

/// Extracts the error message, which InfluxDB 1 calls "error" and InfluxDB 2 calls "message".
/// Returns the body itself if it is truncated or is not JSON.
std::string error_message(const std::string& body) {
  const auto json = nlohmann::json::parse(body, nullptr, false);
  for (const char* key : {"error", "message"}) {
    if (json.contains(key) && json[key].is_string()) return json[key].get<std::string>();
  }
  return body;
}

/// Returns N for "partial write: ... dropped=N", which means that all other points were stored.
/// Returns zero for any other message.
std::uint64_t dropped_points(const std::string& message) {
  constexpr std::string_view kLabel = " dropped=";
  const std::size_t at = message.rfind(kLabel);
  if (!message.contains("partial write") || at == std::string::npos) return 0;
  return std::strtoull(message.c_str() + at + kLabel.size(), nullptr, 10);
}

/// Returns true if the batch caused the error. Status 400 alone is not enough: servers also use it
/// for configuration errors, such as plain HTTP on a TLS port, and those must not discard readings.
bool is_batch_error(long status, const std::string& message) {
  if (status != 400 && status != 422) return status == 413;
  return message.contains("unable to parse") || message.contains("failed to parse") ||
         message.contains("field type conflict") || message.contains("partial write");
}

class InfluxSink final : public Sink {
 public:
  InfluxSink(const SinkSettings& settings, const std::string& password)
      : certificates_{settings.authority, settings.certificate, settings.key} {
    const bool is_secure = !settings.authority.empty();
    const bool is_ipv6 = settings.host.find(':') != std::string::npos;
    const std::unique_ptr<char, Cleanup> database(
        curl_easy_escape(nullptr, settings.database.c_str(), 0));
    where_ = fmt::format("{}://{}:{}", is_secure ? "https" : "http",
                         is_ipv6 ? "[" + settings.host + "]" : settings.host, settings.port);
    url_ = fmt::format("{}/write?db={}&precision=ns", where_, database.get());
    CURL* const curl = handle_.get();
    curl_easy_setopt(curl, CURLOPT_URL, url_.c_str());
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, 5L);
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers_.get());
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, keep);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, is_over);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &interrupted_);
    if (!settings.user.empty()) {
      curl_easy_setopt(curl, CURLOPT_USERNAME, settings.user.c_str());
      curl_easy_setopt(curl, CURLOPT_PASSWORD, password.c_str());
    }
    curl_easy_setopt(curl, CURLOPT_CA_CACHE_TIMEOUT, 0L);  // The CA file may be replaced.
  }

  Result<Rejections> deliver(std::span<const ForwardedReading> readings) override {
    interrupted_ = false;
    std::string lines;
    for (const ForwardedReading& reading : readings) {
      if (reading.sensor->name.contains('\n') || reading.sensor->station.contains('\n') ||
          (reading.wafer != nullptr && reading.wafer->lot.contains('\n'))) {
        return make_error(Errc::kRefused, "InfluxDB does not allow line breaks in names");
      }
      append_line(reading, lines);
    }
    std::string answer;
    CURL* const curl = handle_.get();
    const net::CertificateFiles tls = net::verified_copies(certificates_);
    if (!tls.authority.empty()) curl_easy_setopt(curl, CURLOPT_CAINFO, tls.authority.c_str());
    if (!tls.certificate.empty()) {
      curl_easy_setopt(curl, CURLOPT_SSLCERT, tls.certificate.c_str());
      curl_easy_setopt(curl, CURLOPT_SSLKEY, tls.key.c_str());
    }
    curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(lines.size()));
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, lines.data());
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &answer);
    const CURLcode code = curl_easy_perform(curl);
    if (code != CURLE_OK) return failed(curl_easy_strerror(code));
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    // Some versions accept the login, and then reject an empty write with an error in JSON.
    if (status == 400 && readings.empty() && answer.starts_with('{')) return Rejections{};
    if (status >= 200 && status < 300) return Rejections{};
    const std::string message = error_message(answer);
    if (const std::uint64_t dropped = dropped_points(message); dropped > 0) {
      return Rejections{std::min<std::uint64_t>(dropped, readings.size()), message};
    }
    const std::string reason =
        fmt::format("HTTP status {}{}{}", status, message.empty() ? "" : ": ", message);
    return is_batch_error(status, message) ? make_error(Errc::kRefused, reason) : failed(reason);
  }

  /// Verifies the address, login and database with an empty write, which needs no other privilege.
  Result<void> idle() override {
    if (net::Runtime::now() < next_check_) return {};
    if (const auto sent = deliver({}); !sent) return std::unexpected(sent.error());
    next_check_ = net::Runtime::now() + kCheckInterval;
    return {};
  }

  void interrupt() override { interrupted_ = true; }

 private:
  static constexpr Duration kCheckInterval = seconds(10);

  std::unexpected<Error> failed(const std::string& why) const {
    return make_error(Errc::kIo, fmt::format("InfluxDB at {}: {}", where_, why));
  }

  std::atomic<bool> interrupted_ = false;
  const net::CertificateFiles certificates_;
  std::string where_;
  std::string url_;
  MonotonicTime next_check_{};
  // Without these curl says that it sends a form, and waits for a "100 Continue".
  std::unique_ptr<curl_slist, Cleanup> headers_{
      curl_slist_append(curl_slist_append(nullptr, "Content-Type: text/plain"), "Expect:")};
  std::unique_ptr<CURL, Cleanup> handle_{curl_easy_init()};
};

}  // namespace

std::unique_ptr<Sink> make_influx_sink(const SinkSettings& settings, const std::string& password) {
  return std::make_unique<InfluxSink>(settings, password);
}

}  // namespace cohort::sensors
