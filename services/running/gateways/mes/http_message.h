/// A request and its answer, as the interface's logic sees them: no sockets, no bytes of HTTP.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace cohort::services::gateways {

struct HttpRequest {
  std::string method;                        ///< "GET"
  std::vector<std::string> path;             ///< its segments, percent signs decoded
  std::map<std::string, std::string> query;  ///< decoded
  std::string token;                         ///< of "Authorization: Bearer"; empty: none
  std::string key;                           ///< of "Idempotency-Key"; empty: none
  std::string body;
  std::map<std::string, std::string> headers = {};  ///< Keyed by their names in lower case.
  std::map<std::string, std::string> form = {};  ///< The decoded body of a request to the terminal.
  std::string peer = {};                         ///< The client's IP address.

  /// Returns an empty string for an absent header.
  std::string header(const std::string& name) const {
    return headers.contains(name) ? headers.at(name) : std::string();
  }
};

struct HttpResponse {
  int status = 200;
  std::string content_type = "application/json";
  std::string body;
  std::map<std::string, std::string> headers = {};
};

}  // namespace cohort::services::gateways
