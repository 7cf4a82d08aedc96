/// Extracts the parts of a webhook URL that identify the receiver.
#pragma once

#include <string_view>

namespace cohort::services::gateways {

/// Returns the URL's host and port. Messages show only this part, because the credentials, path
/// and query of a webhook are secret.
inline std::string_view webhook_server(std::string_view url) {
  if (const auto scheme = url.find("://"); scheme != url.npos) url.remove_prefix(scheme + 3);
  url = url.substr(0, url.find_first_of("/?#"));
  if (const auto user = url.rfind('@'); user != url.npos) url.remove_prefix(user + 1);
  return url;
}

}  // namespace cohort::services::gateways
