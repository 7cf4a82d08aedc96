#include <curl/curl.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <memory>

#include "platform/net/certificate_loader.h"
#include "sensors/forward/adapters/printable.h"
#include "services/running/gateways/adapters/world_messenger.h"
#include "services/running/gateways/notification/webhook_url.h"
#include "services/running/gateways/secrets/secret_file.h"

namespace cohort::services::gateways {
namespace {

struct Cleanup {
  void operator()(CURL* handle) const { curl_easy_cleanup(handle); }
  void operator()(curl_slist* list) const { curl_slist_free_all(list); }
};
using Handle = std::unique_ptr<CURL, Cleanup>;
using Headers = std::unique_ptr<curl_slist, Cleanup>;

void add(Headers& headers, const std::string& line) {
  headers.reset(curl_slist_append(headers.release(), line.c_str()));
}

/// libcurl asks about once a second; anything but 0 breaks it off.
int is_over(void* stopping, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return static_cast<const std::atomic<bool>*>(stopping)->load() ? 1 : 0;
}

std::size_t append_response(char* data, std::size_t size, std::size_t count, void* target) {
  auto& response = *static_cast<std::string*>(target);
  response.append(data,
                  std::min(size * count, WorldMessenger::kMaxResponseBytes - response.size()));
  return size * count;
}

/// Names the receiver and its proxy, without their credentials.
std::string describe_receiver(const NotificationRule& rule) {
  const std::string server(webhook_server(rule.webhook));
  return rule.proxy.empty() ? server
                            : fmt::format("{} via proxy {}", server, webhook_server(rule.proxy));
}

/// Returns advice for a status that only a change of the rule can fix, or an empty string.
const char* advice_for_status(long status) {
  if (status == 407) return " (check the proxy's login)";
  if (status == 401 || status == 403) return " (check the webhook's URL and token)";
  if (status == 415) return " (check the rule's format)";
  const bool is_wrong_url = status == 404 || status == 405 || status == 410 || status / 100 == 3;
  return is_wrong_url ? " (check the webhook's URL)" : "";
}

/// Returns advice for a request that got no response from the webhook, or an empty string.
const char* advice_for_failure(CURL* curl, CURLcode code) {
  long tunnel_status = 0;
  curl_easy_getinfo(curl, CURLINFO_HTTP_CONNECTCODE, &tunnel_status);
  if (tunnel_status == 407) return " (check the user and password in the proxy's URL)";
  if (tunnel_status >= 300)
    return " (check that the proxy allows and can reach this host and port)";
  if (code != CURLE_SSL_CONNECT_ERROR) return "";
  return " (the TLS handshake failed; if the port serves plain HTTP, use http:// in the URL)";
}

SendError describe_response(const NotificationRule& rule, CURL* curl, long status,
                            const std::string& body) {
  // libcurl converts both forms of the header, seconds and dates.
  curl_off_t requested_s = 0;
  curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &requested_s);
  const std::int64_t delay_s =
      std::clamp<std::int64_t>(requested_s, 0, WorldMessenger::kMaxRetryAfter / seconds(1));
  const std::string remark =
      delay_s > 0 ? fmt::format(" (retry after {} s)", delay_s) : advice_for_status(status);
  const std::string quoted = sensors::printable_line(body);
  const bool is_bad_message = status == 400 || status == 413 || status == 422;
  return {Error{is_bad_message ? Errc::kRefused : Errc::kIo,
                fmt::format("{} returned HTTP status {}{}{}{}", describe_receiver(rule), status,
                            remark, quoted.empty() ? "" : ": ", quoted)},
          seconds(delay_s)};
}

}  // namespace

SendResult post_webhook(const NotificationRule& rule, const Letter& letter,
                        const std::atomic<bool>& stopping) {
  const Handle handle(curl_easy_init());
  if (!handle) return make_error(Errc::kIo, "cannot initialize libcurl");
  Headers headers;
  add(headers, "Content-Type: application/json");
  add(headers, "Idempotency-Key: " + letter.key);
  if (!rule.token_file.empty()) {
    const Result<std::string> token = read_secret(rule.token_file);
    if (!token) return make_error(Errc::kIo, token.error().text);
    add(headers, "Authorization: Bearer " + *token);
  }
  CURL* const curl = handle.get();
  curl_easy_setopt(curl, CURLOPT_URL, rule.webhook.c_str());
  curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE, static_cast<long>(letter.body.size()));
  curl_easy_setopt(curl, CURLOPT_POSTFIELDS, letter.body.c_str());
  std::string response;
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, append_response);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &response);
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS,
                   static_cast<long>(WorldMessenger::kWebhookPatience / millis(1)));
  curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
  curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, is_over);
  curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &stopping);
  curl_easy_setopt(curl, CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
  if (!rule.authority.empty()) {
    const net::CertificateFiles tls = net::verified_copies({rule.authority});
    curl_easy_setopt(curl, CURLOPT_CAINFO, tls.authority.c_str());
  }
  if (!rule.proxy.empty()) {
    curl_easy_setopt(curl, CURLOPT_PROXY, rule.proxy.c_str());
    curl_easy_setopt(curl, CURLOPT_NOPROXY, "");  // Overrides no_proxy in the environment.
  }
  std::array<char, CURL_ERROR_SIZE> details{};
  curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, details.data());
  const CURLcode code = curl_easy_perform(curl);
  if (code != CURLE_OK) {
    const char* const why = details[0] == 0 ? curl_easy_strerror(code) : details.data();
    return make_error(Errc::kIo, fmt::format("{}: {}{}", describe_receiver(rule), why,
                                             advice_for_failure(curl, code)));
  }
  long status = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  if (status >= 200 && status < 300) return {};
  return std::unexpected(describe_response(rule, curl, status, response));
}

}  // namespace cohort::services::gateways
