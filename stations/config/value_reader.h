/// Reads the kinds of values that occur throughout a tool profile. Internal to this library.
/// Each function leaves its output unchanged if the key is absent, and records errors in `reader`.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/config/reader.h"
#include "stations/config/profile_keywords.h"

namespace cohort::stations::profile_values {

using Reader = config::TableReader;

void read_optional(Reader& reader, std::string_view key, bool& value);
void read_optional(Reader& reader, std::string_view key, std::string& value, const char* allowed);
/// Reads a duration given in seconds.
void read_optional(Reader& reader, std::string_view key, Duration& value, double min, double max);

template <std::integral Number>
void read_optional(Reader& reader, std::string_view key, Number& value, std::int64_t min,
                   std::int64_t max) {
  if (!reader.has(key)) return;
  if (const auto given = reader.integer(key, min, max)) value = static_cast<Number>(*given);
}

template <typename Value, std::size_t Count>
std::optional<Value> read_keyword(Reader& reader, std::string_view key,
                                  const std::array<Keyword<Value>, Count>& table) {
  if (!reader.has(key)) return std::nullopt;
  const auto given = reader.text(key, list_keywords(table));
  if (!given) return std::nullopt;
  for (const auto& [word, value] : table) {
    if (word == *given) return value;
  }
  reader.fault(key, "'" + *given + "' is unknown", list_keywords(table));
  return std::nullopt;
}

/// Reads an integer, a text or a boolean, or a list of them.
void read_values(Reader& reader, std::string_view key, std::vector<ToolValue>& values);

/// These functions read IDs that must fit `format`. read_id() and read_ids() require the key.
ToolId read_id(Reader& reader, std::string_view key, secs::Format format);
void read_optional_id(Reader& reader, std::string_view key, secs::Format format,
                      std::optional<ToolId>& id);
std::vector<ToolId> read_ids(Reader& reader, std::string_view key, secs::Format format);

/// Reads `{ by_port = [ID, ...] }`, which has one ID for each of `ports` load ports. Returns
/// nullopt if the value has another form.
std::optional<std::vector<ToolId>> read_ids_by_port(Reader& reader, std::string_view key,
                                                    secs::Format format, std::size_t ports);

/// Reads a variable: ID, `{ variable = ID, path = "..." }` or `{ by_port = [...], path = "..." }`.
/// `port` selects from `by_port`, which is an error if `port` is zero. If `values` is not null, it
/// receives the table's key `is`.
void read_field(Reader& reader, std::string_view key, const ToolProfile& profile, std::size_t port,
                std::optional<Field>& field, std::vector<ToolValue>* values = nullptr);

/// Records an error at `key` unless `name` is a valid name for a quantity.
void check_quantity_name(Reader& reader, std::string_view key, const std::string& name);

/// Reads the table `values` of an event or a `record`, and checks the keys that depend on a value.
/// `read` reads the field with the given key from that table.
void read_named_values(Reader& reader, EventFields& fields,
                       const std::function<std::optional<Field>(Reader&, std::string_view)>& read);

}  // namespace cohort::stations::profile_values
