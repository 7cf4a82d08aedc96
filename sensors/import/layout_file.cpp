/// Reads and writes layout files, which are TOML.
#include <fmt/format.h>

#include <algorithm>

#include "platform/config/reader.h"
#include "sensors/import/layout.h"

namespace cohort::sensors {

namespace {

std::string layout_key(std::string_view option) {
  std::string key(option);
  std::ranges::replace(key, '-', '_');
  return key;
}

std::string quote_toml(std::string_view text) {
  std::string quoted = "\"";
  for (const char letter : text) {
    const auto code = static_cast<unsigned char>(letter);
    if (letter == '"' || letter == '\\') quoted += '\\';
    if (code < ' ' || code == 0x7f) {
      quoted += fmt::format("\\u{:04x}", code);
    } else {
      quoted += letter;
    }
  }
  return quoted + '"';
}

/// Appends a string or a number. Returns false for any other type.
bool append_scalar(const toml::node& node, std::vector<std::string>& values) {
  if (const auto* const text = node.as_string()) {
    values.push_back(text->get());
  } else if (const auto* const integer = node.as_integer()) {
    values.push_back(std::to_string(integer->get()));
  } else if (const auto* const real = node.as_floating_point()) {
    values.push_back(fmt::format("{}", real->get()));
  } else {
    return false;
  }
  return true;
}

std::vector<std::string> read_layout_key(config::TableReader& reader, const LayoutOption& option) {
  const std::string key = layout_key(option.name);
  std::vector<std::string> values;
  if (!reader.has(key)) return values;
  if (option.kind == LayoutOption::Kind::kFlag) {
    if (reader.flag(key).value_or(false)) values.emplace_back("true");
    return values;
  }
  const bool is_list = option.kind != LayoutOption::Kind::kText;
  const std::string_view allowed =
      is_list ? "a string, a number or a list of them" : "a string or a number";
  const toml::node* const node = reader.find(key, allowed);
  if (node == nullptr) return values;
  bool is_valid = true;
  if (const toml::array* const list = node->as_array(); list != nullptr && is_list) {
    for (const toml::node& each : *list) is_valid = append_scalar(each, values) && is_valid;
  } else {
    is_valid = append_scalar(*node, values);
  }
  if (!is_valid) reader.fault(key, "wrong type", allowed);
  return values;
}

}  // namespace

Result<Layout> parse_layout_file(std::string_view text, const std::string& name,
                                 std::span<const LayoutOption> options) {
  const toml::parse_result parsed = config::parse_toml(text, name);
  if (!parsed) {
    return make_error(Errc::kInvalidArgument, fmt::format("{}:{}: not a valid layout file: {}",
                                                          name, parsed.error().source().begin.line,
                                                          parsed.error().description()));
  }
  config::Faults faults(name);
  config::TableReader reader(parsed.table(), "", faults);
  Layout layout;
  for (const LayoutOption& option : options) {
    std::vector<std::string> values = read_layout_key(reader, option);
    if (!values.empty()) layout.emplace(option.name, std::move(values));
  }
  reader.finish();
  if (!faults.empty()) return make_error(Errc::kInvalidArgument, faults.text());
  return layout;
}

std::string format_layout_file(const Layout& layout, std::span<const LayoutOption> options,
                               std::string_view command) {
  std::string text =
      fmt::format("# Log layout for 'cohort {} --layout'. Each key is an option.\n", command);
  for (const LayoutOption& option : options) {
    const auto found = layout.find(option.name);
    if (found == layout.end() || found->second.empty()) continue;
    std::string value;
    for (const std::string& each : found->second)
      value.append(value.empty() ? "" : ", ").append(quote_toml(each));
    if (found->second.size() > 1) value = fmt::format("[{}]", value);
    if (option.kind == LayoutOption::Kind::kFlag) value = "true";
    text += fmt::format("{} = {}\n", layout_key(option.name), value);
  }
  return text;
}

}  // namespace cohort::sensors
