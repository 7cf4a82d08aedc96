#include "platform/config/reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace cohort::config {

namespace {

std::string type_name(toml::node_type type) {
  switch (type) {
    case toml::node_type::table:
      return "a table";
    case toml::node_type::array:
      return "an array";
    case toml::node_type::string:
      return "a string";
    case toml::node_type::integer:
      return "an integer";
    case toml::node_type::floating_point:
      return "a floating-point number";
    case toml::node_type::boolean:
      return "a boolean";
    case toml::node_type::date:
    case toml::node_type::time:
    case toml::node_type::date_time:
      return "a date or time";
    case toml::node_type::none:
      break;
  }
  return "nothing";
}

std::string wrong_type(const toml::node& node) {
  return "is " + type_name(node.type());
}

/// Of the table if it lacks the key.
toml::source_position position(const toml::table& table, std::string_view key) {
  const auto found = table.find(key);
  return found == table.end() ? table.source().begin : found->first.source().begin;
}

}  // namespace

void Faults::add(std::uint32_t line, std::string_view key, std::string_view what,
                 std::string_view allowed, std::uint32_t column) {
  keys_.emplace(key);
  std::string place = fmt::format("{}:{}", file_, line);
  if (places_ == Places::kLinesAndColumns && column > 0) place += fmt::format(":{}", column);
  faults_.emplace_back(line,
                       fmt::format("{}: key '{}': {}; allowed: {}", place, key, what, allowed));
}

bool Faults::has_below(std::string_view prefix) const {
  const auto first = keys_.lower_bound(prefix);
  return first != keys_.end() && first->starts_with(prefix);
}

std::string Faults::text() const {
  const std::multimap<std::uint32_t, std::string_view> by_line(faults_.begin(), faults_.end());
  std::string text;
  for (const auto& [line, fault] : by_line) {
    if (!text.empty()) text += '\n';
    text += fault;
  }
  return text;
}

TableReader::TableReader(const toml::table& table, std::string prefix, Faults& faults)
    : table_(table), prefix_(std::move(prefix)), faults_(faults) {}

void TableReader::alias(std::string_view key, std::string_view released_key) {
  if (!table_.contains(released_key)) return;
  const bool is_new = aliases_.emplace(key, released_key).second;
  if (is_new && table_.contains(key)) {
    fault(released_key, fmt::format("is an alias of '{}', which is also set", key),
          "only one of the two");
  }
}

std::string_view TableReader::spelling(std::string_view key) const {
  const auto found = aliases_.find(key);
  if (found == aliases_.end() || table_.contains(key)) return key;
  return found->second;
}

std::uint32_t TableReader::line(std::string_view key) const {
  return position(table_, spelling(key)).line;
}

std::string TableReader::full_key(std::string_view key) const {
  if (prefix_.empty()) return std::string(spelling(key));
  return key.empty() ? prefix_ : fmt::format("{}.{}", prefix_, spelling(key));
}

void TableReader::fault(std::string_view key, std::string_view what, std::string_view allowed) {
  const toml::source_position at = position(table_, spelling(key));
  faults_.add(at.line, full_key(key), what, allowed, at.column);
}

bool TableReader::has(std::string_view key) {
  known_.insert(std::string(key));
  return table_.contains(spelling(key));
}

const toml::node* TableReader::find(std::string_view key, std::string_view allowed) {
  known_.insert(std::string(key));
  const toml::node* node = table_.get(spelling(key));
  if (!node) fault(key, "is missing", allowed);
  return node;
}

std::optional<std::string> TableReader::text(std::string_view key, std::string_view allowed) {
  const toml::node* node = find(key, allowed);
  if (!node) return std::nullopt;
  if (const auto* value = node->as_string()) return value->get();
  fault(key, wrong_type(*node), fmt::format("a string: {}", allowed));
  return std::nullopt;
}

std::optional<std::int64_t> TableReader::integer(std::string_view key, std::int64_t least,
                                                 std::int64_t most) {
  const std::string allowed =
      least == most ? std::to_string(least) : fmt::format("an integer from {} to {}", least, most);
  const toml::node* node = find(key, allowed);
  if (!node) return std::nullopt;
  const auto* value = node->as_integer();
  if (!value) {
    fault(key, wrong_type(*node), allowed);
    return std::nullopt;
  }
  if (value->get() < least || value->get() > most) {
    fault(key, fmt::format("is {}", value->get()), allowed);
    return std::nullopt;
  }
  return value->get();
}

std::optional<double> TableReader::real(std::string_view key, double least, double most) {
  const std::string allowed = fmt::format("a number from {} to {}", least, most);
  const toml::node* node = find(key, allowed);
  if (!node) return std::nullopt;
  if (!node->is_number()) {
    fault(key, wrong_type(*node), allowed);
    return std::nullopt;
  }
  const double value = node->value<double>().value_or(least - 1);
  if (!(value >= least && value <= most)) {
    fault(key, fmt::format("is {}", value), allowed);
    return std::nullopt;
  }
  return value;
}

template <typename Value>
std::optional<std::vector<Value>> TableReader::list(std::string_view key,
                                                    std::string_view allowed) {
  const toml::node* node = find(key, allowed);
  if (!node) return std::nullopt;
  const auto* array = node->as_array();
  if (!array) {
    fault(key, wrong_type(*node), allowed);
    return std::nullopt;
  }
  std::vector<Value> values;
  for (const toml::node& element : *array) {
    const auto* value = element.as<Value>();
    if (!value) {
      fault(key, "contains an element that " + wrong_type(element), allowed);
      return std::nullopt;
    }
    values.push_back(value->get());
  }
  return values;
}

std::optional<std::vector<std::int64_t>> TableReader::integers(std::string_view key,
                                                               std::string_view allowed) {
  return list<std::int64_t>(key, allowed);
}

std::optional<std::vector<std::string>> TableReader::texts(std::string_view key,
                                                           std::string_view allowed) {
  return list<std::string>(key, allowed);
}

std::optional<bool> TableReader::flag(std::string_view key) {
  const toml::node* node = find(key, "true or false");
  if (!node) return std::nullopt;
  if (const auto* value = node->as_boolean()) return value->get();
  fault(key, wrong_type(*node), "true or false");
  return std::nullopt;
}

const toml::table* TableReader::table(std::string_view key, std::string_view allowed) {
  const toml::node* node = find(key, allowed);
  if (!node) return nullptr;
  if (const auto* value = node->as_table()) return value;
  fault(key, wrong_type(*node), allowed);
  return nullptr;
}

std::vector<const toml::table*> TableReader::tables(std::string_view key,
                                                    std::string_view allowed) {
  const toml::node* node = find(key, allowed);
  std::vector<const toml::table*> found;
  if (!node) return found;
  const auto* array = node->as_array();
  if (!array) {
    fault(key, wrong_type(*node), allowed);
    return found;
  }
  for (const toml::node& element : *array) {
    if (const auto* value = element.as_table()) {
      found.push_back(value);
    } else {
      fault(key, "contains an element that " + wrong_type(element), allowed);
    }
  }
  return found;
}

void TableReader::finish() {
  std::string allowed;
  for (const std::string& key : known_) {
    if (!allowed.empty()) allowed += ", ";
    allowed += key;
  }
  for (const auto& [name, node] : table_) {
    const std::string_view key = name.str();
    const auto is_known = [&](const auto& entry) {
      return entry.second == key && known_.contains(entry.first);
    };
    if (known_.contains(key) || std::ranges::any_of(aliases_, is_known)) continue;
    fault(key, "is unknown", allowed);
  }
}

}  // namespace cohort::config
