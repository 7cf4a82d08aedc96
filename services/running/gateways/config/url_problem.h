/// Checks the URLs of webhooks and proxies.
#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string_view>

#include "services/running/gateways/notification/webhook_url.h"

namespace cohort::services::gateways {

/// Returns why no request can be sent to the URL, or an empty string. The reason does not quote the
/// URL, which may contain a secret.
inline std::string_view find_url_problem(std::string_view url) {
  if (std::ranges::any_of(url, [](unsigned char c) { return c <= ' ' || c == 0x7f; })) {
    return "contains a space or a control character";
  }
  const std::string_view server = webhook_server(url);
  if (server == "http:" || server == "https:") return "has more than one scheme";
  if (server.empty() || server.starts_with(':')) return "has no host";
  const std::size_t host_end = server.starts_with('[') ? server.find(']') : 0;
  if (host_end == server.npos) return "has an IPv6 address without its closing bracket";
  const std::size_t colon = server.find(':', host_end);
  if (colon == server.npos || colon + 1 == server.size()) return {};
  const char* const end = server.data() + server.size();
  std::uint16_t port = 0;
  const bool is_number = std::from_chars(server.data() + colon + 1, end, port).ptr == end;
  return is_number && port != 0 ? "" : "has a port that is not a number from 1 to 65535";
}

}  // namespace cohort::services::gateways
