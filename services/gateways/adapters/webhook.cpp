#include <curl/curl.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <memory>

#include "sensors/forward/adapters/printable.h"
#include "services/gateways/adapters/world_messenger.h"
#include "services/gateways/notification/webhook_url.h"
#include "services/gateways/secrets/secret_file.h"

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

/// Returns true for a client error, unless the status concerns authentication, timing or load.
bool is_rejection(long status) {
  constexpr std::array<long, 6> kRetryable{401, 407, 408, 409, 425, 429};
  return status / 100 == 4 && std::ranges::find(kRetryable, status) == kRetryable.end();
}

}  // namespace

Result<void> post_webhook(const NotificationRule& rule, const Letter& letter,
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
  if (!rule.authority.empty()) curl_easy_setopt(curl, CURLOPT_CAINFO, rule.authority.c_str());
  std::array<char, CURL_ERROR_SIZE> details{};
  curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, details.data());
  const CURLcode code = curl_easy_perform(curl);
  if (code != CURLE_OK) {
    const char* const why = details[0] == 0 ? curl_easy_strerror(code) : details.data();
    return make_error(Errc::kIo, fmt::format("{}: {}", webhook_server(rule.webhook), why));
  }
  long status = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  if (status >= 200 && status < 300) return {};
  response = sensors::printable_line(response);
  return make_error(is_rejection(status) ? Errc::kRefused : Errc::kIo,
                    fmt::format("{} returned HTTP status {}{}{}", webhook_server(rule.webhook),
                                status, response.empty() ? "" : ": ", response));
}

}  // namespace cohort::services::gateways
