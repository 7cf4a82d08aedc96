/// The OpenAPI document: the queries and schemas of openapi_base.json, and the catalog's commands.
/// The gateway routes, validates and answers by this document, so it is always accurate. Pure.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/wire/message.h"
#include "services/running/gateways/mes/accounts.h"
#include "services/running/gateways/mes/http_message.h"

namespace cohort::services::gateways {

/// One operation of the document, and what its path was called with.
struct Operation {
  std::string id;            ///< its operationId
  std::optional<Role> role;  ///< the role that its caller needs; empty: not even an account
  std::map<std::string, std::string> parameters = {};  ///< of its path
  const nlohmann::json* described = nullptr;
};

class ApiDocument {
 public:
  static const ApiDocument& get();

  /// As it is served.
  std::string_view text() const { return text_; }
  const nlohmann::json& content() const { return json_; }

  /// Errors: kUnknownGroup (no such path), kInvalidArgument (not this method; the text names those
  /// that the path has).
  Result<Operation> find(const std::string& method, const std::vector<std::string>& path) const;

  /// "OPTIONS, GET, HEAD", as the header Allow has them; empty: there is no such path.
  std::string methods_of(const std::vector<std::string>& path) const;

  /// What a request says, with the parameters of its path and query, in one message.
  /// Errors: kInvalidArgument: names the field and what is allowed.
  Result<wire::Message> read(const Operation& operation, const HttpRequest& request) const;

  /// The fields of an answer that the document knows, with this status; the others are the
  /// services' own business.
  std::string shape(const Operation& operation, int status, const wire::Message& answer) const;

  /// Errors: kInvalidArgument: "'reason' has 0 characters; allowed: 1 to 180".
  Result<void> check(const nlohmann::json& schema, const nlohmann::json& value,
                     const std::string& name) const;

 private:
  ApiDocument();
  const nlohmann::json& resolve(const nlohmann::json& node) const;
  Result<void> check_query(const Operation& operation, const HttpRequest& request,
                           wire::Message& read) const;
  Result<void> check_object(const nlohmann::json& schema, const nlohmann::json& value,
                            const std::string& name) const;
  nlohmann::json known_part(const nlohmann::json& schema, const nlohmann::json& value) const;

  std::string text_;
  nlohmann::json json_;
};

}  // namespace cohort::services::gateways
