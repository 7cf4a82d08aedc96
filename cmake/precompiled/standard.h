// Precompiled header with the common parts of the standard library and fmt
// (cmake/Precompile.cmake).
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <coroutine>
#include <deque>
#include <expected>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <variant>
#include <vector>

#ifdef __clang__
namespace cohort::precompiled {

/// Instantiates common templates once, instead of in every source. Never called. GCC does not store
/// instantiations in a precompiled header, and would repeat them in every source.
inline void instantiate(std::string& text, std::vector<std::string>& texts,
                        std::set<std::string>& names, std::map<std::string, std::string>& table) {
  text =
      fmt::format("{}{}{}{}{}{}{}{}", text, std::string_view(), text.c_str(), 1, 1U, 1L, 1UL, 1.0);
  text += text + "" + text.substr(1) + std::string(std::string_view(text)) + ' ';
  texts.push_back(text);
  texts.emplace_back(text + text);
  texts = std::vector(texts);
  names.insert(text);
  names = std::set(names);
  table[text] = text;
  table = std::map(table);
}

}  // namespace cohort::precompiled
#endif
