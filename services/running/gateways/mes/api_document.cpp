#include "services/running/gateways/mes/api_document.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <regex>

#include "platform/base/assert.h"
#include "platform/base/text.h"
#include "services/catalog/calendar.h"
#include "services/running/gateways/mes/command_routes.h"
#include "services/running/gateways/mes/openapi_text.h"

namespace cohort::services::gateways {
namespace {

using nlohmann::json;

/// Deeper ones cannot be meant, and would cost a parser its stack.
constexpr int kDepth = 8;

std::unexpected<Error> invalid(std::string text) {
  return make_error(Errc::kInvalidArgument, std::move(text));
}

std::vector<std::string> segments_of(std::string_view path) {
  std::vector<std::string> segments;
  while (!path.empty()) {
    path.remove_prefix(1);
    const std::size_t end = std::min(path.find('/'), path.size());
    segments.emplace_back(path.substr(0, end));
    path.remove_prefix(end);
  }
  return segments;
}

/// The parameters, if the path fits the template.
std::optional<std::map<std::string, std::string>> match(std::string_view path_template,
                                                        const std::vector<std::string>& path) {
  const std::vector<std::string> wanted = segments_of(path_template);
  if (wanted.size() != path.size()) return std::nullopt;
  std::map<std::string, std::string> parameters;
  for (std::size_t i = 0; i < path.size(); ++i) {
    if (wanted[i].starts_with('{')) {
      parameters[wanted[i].substr(1, wanted[i].size() - 2)] = path[i];
    } else if (wanted[i] != path[i]) {
      return std::nullopt;
    }
  }
  return parameters;
}

std::string lower(std::string text) {
  for (char& c : text) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return text;
}

Result<void> check_text(const json& schema, const std::string& text, const std::string& name) {
  const auto least = schema.value("minLength", std::size_t{0});
  const auto most = schema.value("maxLength", std::size_t{1 << 20});
  const std::size_t characters = characters_in(text);
  if (characters < least || characters > most) {
    return invalid(
        fmt::format("'{}' has {} characters; allowed: {} to {}", name, characters, least, most));
  }
  const auto pattern = schema.find("pattern");  // there is only that of names (tst_mes_gateway)
  if (pattern != schema.end() && !std::regex_match(text, std::regex(pattern->get<std::string>()))) {
    return invalid(
        fmt::format("'{}' is '{}'; allowed: letters, digits, '-' and '_', "
                    "with single dots and slashes between them",
                    name, text));
  }
  const json words = schema.value("enum", json::array({text}));
  if (std::ranges::find(words, json(text)) != words.end()) return {};
  std::string allowed;
  for (const json& word : words) {
    allowed += (allowed.empty() ? "" : ", ") + word.get<std::string>();
  }
  return invalid(fmt::format("'{}' is '{}'; allowed: {}", name, text, allowed));
}

Result<void> check_integer(const json& schema, const json& value, const std::string& name) {
  constexpr std::int64_t kMost = INT64_MAX;
  const auto least = schema.value("minimum", -kMost);
  const auto most = schema.value("maximum", kMost);
  const bool fits =
      !value.is_number_unsigned() || value.get<std::uint64_t>() <= std::uint64_t{INT64_MAX};
  if (fits && value.get<std::int64_t>() >= least && value.get<std::int64_t>() <= most) return {};
  return invalid(fmt::format("'{}' is {}; allowed: {} to {}", name, value.dump(), least, most));
}

bool has_type(const std::string& type, const json& value) {
  if (type == "object") return value.is_object();
  if (type == "array") return value.is_array();
  if (type == "string") return value.is_string();
  if (type == "boolean") return value.is_boolean();
  if (type == "integer") return value.is_number_integer();
  return type == "number" && value.is_number();
}

void set(wire::Message& message, const std::string& name, const json& value) {
  if (value.is_string()) message.set(name, value.get<std::string>());
  if (value.is_boolean()) message.set(name, value.get<bool>());
  if (value.is_number_integer()) message.set(name, value.get<std::int64_t>());
  if (value.is_number_float()) message.set(name, value.get<double>());
  if (!value.is_array()) return;
  std::string list;  // See kSlots and kList in catalog::FieldType.
  for (const json& element : value) {
    if (!list.empty()) list += element.is_string() ? '\n' : ',';
    list += element.is_string() ? element.get<std::string>() : element.dump();
  }
  message.set(name, list);
}

/// Empty: it is not JSON, or nested too deeply.
std::optional<json> parse(const std::string& text) {
  const auto shallow = [](int depth, json::parse_event_t, json&) { return depth <= kDepth; };
  json parsed = json::parse(text, shallow, false);
  if (parsed.is_discarded()) return std::nullopt;
  return parsed;
}

/// Describes the fields that Calendar::with_utc_fields() adds to the objects of a schema.
void add_utc_properties(json& schema) {
  if (schema.contains("items")) add_utc_properties(schema["items"]);
  if (!schema.contains("properties")) return;
  json added = json::object();
  for (const auto& [name, property] : schema["properties"].items()) {
    add_utc_properties(property);
    const std::string utc_name = catalog::utc_field_name(name);
    if (utc_name.empty()) continue;
    added[utc_name] = {{"type", "string"}, {"format", "date-time"}};
  }
  added.update(schema["properties"]);
  schema["properties"] = std::move(added);
}

}  // namespace

const ApiDocument& ApiDocument::get() {
  static const ApiDocument document;
  return document;
}

ApiDocument::ApiDocument() : json_(json::parse(openapi_text(), nullptr, false)) {
  COHORT_ASSERT(json_.is_object(), "the OpenAPI document must be valid JSON");
  for (json& schema : json_["components"]["schemas"]) add_utc_properties(schema);
  add_command_routes(json_);
  text_ = json_.dump();
}

const json& ApiDocument::resolve(const json& node) const {
  const auto reference = node.find("$ref");
  if (reference == node.end()) return node;
  return json_.at(json::json_pointer(reference->get<std::string>().substr(1)));
}

Result<Operation> ApiDocument::find(const std::string& method,
                                    const std::vector<std::string>& path) const {
  // What GET answers, HEAD answers without the body.
  const std::string named = method == "HEAD" ? "get" : lower(method);
  for (const auto& [path_template, item] : json_.at("paths").items()) {
    auto parameters = match(path_template, path);
    if (!parameters) continue;
    const auto described = item.find(named);
    if (described != item.end() && described->is_object()) {
      return Operation{described->at("operationId").get<std::string>(),
                       parse_role(described->value("x-role", "")), std::move(*parameters),
                       &*described};
    }
    return invalid(fmt::format("method {} is not supported for this path; allowed: {}", method,
                               methods_of(path)));
  }
  return make_error(Errc::kUnknownGroup, "unknown path; /v1/openapi.json lists all paths");
}

std::string ApiDocument::methods_of(const std::vector<std::string>& path) const {
  for (const auto& [path_template, item] : json_.at("paths").items()) {
    if (!match(path_template, path)) continue;
    std::string methods = "OPTIONS";
    if (item.contains("get")) methods += ", GET, HEAD";
    if (item.contains("post")) methods += ", POST";
    return methods;
  }
  return {};
}

Result<wire::Message> ApiDocument::read(const Operation& operation,
                                        const HttpRequest& request) const {
  wire::Message read;
  if (auto query = check_query(operation, request, read); !query) {
    return std::unexpected(query.error());
  }
  const auto body = operation.described->find("requestBody");
  if (body != operation.described->end()) {
    const json& schema = resolve(*body).at("content").at("application/json").at("schema");
    // A command without required fields needs no body.
    const auto value =
        parse(request.body.empty() && !schema.contains("required") ? "{}" : request.body);
    if (!value) return invalid("the body is not valid JSON");
    if (auto sound = check(schema, *value, "the body"); !sound) {
      return std::unexpected(sound.error());
    }
    for (const auto& [name, field] : value->items()) set(read, name, field);
  }
  for (const auto& [name, value] : operation.parameters) read.set(name, value);
  return read;
}

Result<void> ApiDocument::check_query(const Operation& operation, const HttpRequest& request,
                                      wire::Message& read) const {
  const json parameters = operation.described->value("parameters", json::array());
  for (const auto& [name, text] : request.query) {
    const json* schema = nullptr;
    for (const json& parameter : parameters) {
      const json& known = resolve(parameter);
      if (known.at("in") == "query" && known.at("name") == name) schema = &known.at("schema");
    }
    if (schema == nullptr) return invalid(fmt::format("unknown parameter '{}'", name));
    json value = text;
    if (schema->at("type") == "integer") {
      std::int64_t number = 0;
      const char* const end = text.data() + text.size();
      const auto parsed = std::from_chars(text.data(), end, number);
      if (parsed.ec == std::errc{} && parsed.ptr == end) value = number;
    }
    if (schema->at("type") == "boolean" && (text == "true" || text == "false"))
      value = text == "true";
    if (auto sound = check(*schema, value, name); !sound) return sound;
    set(read, name, value);
  }
  return {};
}

Result<void> ApiDocument::check(const json& schema, const json& value,
                                const std::string& name) const {
  const json& known = resolve(schema);
  const auto type = known.at("type").get<std::string>();
  if (!has_type(type, value)) {
    return invalid(fmt::format("'{}' has the wrong type; expected {}", name, type));
  }
  if (type == "string") return check_text(known, value.get<std::string>(), name);
  if (type == "integer") return check_integer(known, value, name);
  if (type == "object") return check_object(known, value, name);
  if (type != "array") return {};
  for (const json& element : value) {
    if (auto sound = check(known.at("items"), element, name); !sound) return sound;
    if (element.is_string() && element.get<std::string>().contains('\n')) {
      return invalid(fmt::format("an item of '{}' contains a line break", name));
    }
  }
  return {};
}

Result<void> ApiDocument::check_object(const json& schema, const json& value,
                                       const std::string& name) const {
  for (const json& required : schema.value("required", json::array())) {
    if (!value.contains(required.get<std::string>())) {
      return invalid(fmt::format("'{}' is missing from {}", required.get<std::string>(), name));
    }
  }
  const json properties = schema.value("properties", json::object());
  if (properties.empty() && schema.value("additionalProperties", true)) return {};
  for (const auto& [field, content] : value.items()) {
    if (!properties.contains(field)) {
      return invalid(fmt::format("unknown field '{}' in {}", field, name));
    }
    if (auto sound = check(properties.at(field), content, field); !sound) return sound;
  }
  return {};
}

std::string ApiDocument::shape(const Operation& operation, int status,
                               const wire::Message& answer) const {
  const json& described = operation.described->at("responses").at(std::to_string(status));
  const json& schema = resolve(described).at("content").at("application/json").at("schema");
  const json whole = json::parse(answer.to_json(), nullptr, false);
  return known_part(schema, whole).dump(-1, ' ', false, json::error_handler_t::replace);
}

json ApiDocument::known_part(const json& schema, const json& value) const {
  const json& known = resolve(schema);
  if (value.is_array()) {
    json elements = json::array();
    for (const json& element : value) elements.push_back(known_part(known.at("items"), element));
    return elements;
  }
  if (!value.is_object()) return value;
  json part = json::object();
  for (const auto& [name, property] : known.value("properties", json::object()).items()) {
    if (value.contains(name)) part[name] = known_part(property, value.at(name));
  }
  return part;
}

}  // namespace cohort::services::gateways
