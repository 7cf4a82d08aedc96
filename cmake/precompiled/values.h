// Helpers that instantiate the commonly used members of a type. They are never called; see
// standard.h.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "platform/base/result.h"
#include "platform/task/task.h"

namespace cohort::precompiled {

template <typename Value>
void instantiate_value(Value& value) {
  Value copy = value;
  Value moved = std::move(copy);
  copy = moved;
  value = std::move(moved);
  value = Value();
}

template <typename... Values>
void instantiate_values() {
  (static_cast<void>(&instantiate_value<Values>), ...);
}

template <typename Value>
void instantiate_vector(std::vector<Value>& values, const std::vector<Value>& other) {
  instantiate_value(values);
  values.reserve(other.size());
  values.push_back(other.empty() ? other[0] : other.front());
  values.push_back(Value(other.back()));
  values.emplace_back() = values[0];
  values.back() = values.front();
  for (Value& value : values) value = *other.begin();
  for (const Value& value : other) values = {value};
  values.clear();
}

template <typename... Values>
void instantiate_vectors() {
  (static_cast<void>(&instantiate_vector<Values>), ...);
}

template <typename Value>
void instantiate_optional(std::optional<Value>& optional, const std::optional<Value>& other) {
  instantiate_value(optional);
  optional = std::nullopt;
  if (other && optional.has_value()) optional = *other;
  optional = std::optional<Value>(std::move(*optional));
  optional = std::optional<Value>(*other);
  optional.emplace() = other.value_or(Value());
  optional.reset();
}

template <typename... Values>
void instantiate_optionals() {
  (static_cast<void>(&instantiate_optional<Values>), ...);
}

template <typename Value>
Result<Value> instantiate_result(Result<Value>& result, const Result<Value>& other) {
  instantiate_value(result);
  if (!other) return std::unexpected(other.error());
  if (!result.has_value()) return std::unexpected(result.error());
  if constexpr (!std::is_void_v<Value>) {
    *result = *other;
    return std::move(*result);
  }
  return {};
}

template <typename... Values>
void instantiate_results() {
  (static_cast<void>(&instantiate_result<Values>), ...);
}

template <typename Value>
task::Task<Value> instantiate_task(task::Task<Value> task) {
  co_return co_await task;
}

template <typename... Values>
void instantiate_tasks() {
  (static_cast<void>(&instantiate_task<Values>), ...);
}

template <typename Set>
void instantiate_set() {
  Set set;
  const typename Set::key_type key{};
  instantiate_value(set);
  set.insert(key);
  set.insert(typename Set::key_type());
  for (const auto& element : set) set.erase(element);
  if (set.contains(key) && !set.empty()) set.clear();
}

template <typename... Sets>
void instantiate_sets() {
  (instantiate_set<Sets>(), ...);
}

template <typename Map>
void instantiate_map() {
  Map map;
  const typename Map::key_type key{};
  instantiate_value(map);
  map[key] = map.find(key)->second;
  for (auto& [name, value] : map) map[typename Map::key_type(name)] = value;
  for (const auto& entry : std::as_const(map)) map.erase(entry.first);
  if (std::as_const(map).find(key) == std::as_const(map).end() || map.contains(key)) map.clear();
}

template <typename... Maps>
void instantiate_maps() {
  (instantiate_map<Maps>(), ...);
}

}  // namespace cohort::precompiled
