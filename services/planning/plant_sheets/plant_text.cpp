#include "services/planning/plant_sheets/plant_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "sensors/table/cell.h"

namespace cohort::services::sheets {
namespace {

std::size_t end_of_line(std::string_view text, std::size_t at) {
  return std::min(text.find('\n', at), text.size());
}

/// Skips white space, comments and a byte order mark.
std::size_t skip_to_code(std::string_view text, std::size_t at) {
  if (at == 0 && text.starts_with("\ufeff")) at = 3;
  while (true) {
    at = std::min(text.find_first_not_of(" \t\r\n", at), text.size());
    if (at == text.size() || text[at] != '#') return at;
    at = end_of_line(text, at);
  }
}

/// Returns the position after the string that starts at `at`.
std::size_t skip_string(std::string_view text, std::size_t at) {
  const char quote = text[at];
  const std::string triple(3, quote);
  const bool is_multiline = text.substr(at).starts_with(triple);
  for (at += is_multiline ? 3 : 1; at < text.size(); ++at) {
    if (text[at] == '\\' && quote == '"') {
      ++at;
    } else if (text[at] == quote && (!is_multiline || text.substr(at).starts_with(triple))) {
      // A multi-line string may end with quotes of its own.
      return is_multiline ? std::min(text.find_first_not_of(quote, at), text.size()) : at + 1;
    }
  }
  return text.size();
}

/// Returns the position after the last character of the header or value that starts at `at`.
std::size_t skip_code(std::string_view text, std::size_t at) {
  std::size_t end = at;
  for (int depth = 0; at < text.size();) {
    const char letter = text[at];
    if (depth <= 0 && (letter == '\n' || letter == '#')) break;
    if (letter == '#') {
      at = end_of_line(text, at);
      continue;
    }
    if (letter == '[' || letter == '{') ++depth;
    if (letter == ']' || letter == '}') --depth;
    at = letter == '"' || letter == '\'' ? skip_string(text, at) : at + 1;
    if (letter != ' ' && letter != '\t' && letter != '\r') end = at;
  }
  return end;
}

/// Strips the brackets, quotes and spaces from a key or a name, which cannot contain them.
std::string bare(std::string_view text) {
  std::string result(text);
  std::erase_if(result, [](char letter) { return std::string_view("[]\"' \t").contains(letter); });
  return result;
}

}  // namespace

std::string toml_string(std::string_view text) {
  std::string literal = "\"";
  for (const char letter : text) {
    if (letter == '"' || letter == '\\') {
      literal += {'\\', letter};
    } else if (letter == '\n') {
      literal += "\\n";
    } else if (static_cast<unsigned char>(letter) < ' ' || letter == '\x7f') {
      literal += fmt::format("\\u{:04x}", static_cast<int>(letter));
    } else {
      literal += letter;
    }
  }
  return literal + '"';
}

std::string PlantText::Statement::key() const {
  return bare(std::string_view(code).substr(0, code.find('=')));
}

std::string_view PlantText::Statement::value() const {
  return table::trimmed(std::string_view(code).substr(code.find('=') + 1));
}

PlantText::PlantText(std::string_view text) : tables_(1) {
  for (std::size_t at = 0;;) {
    const std::size_t start = skip_to_code(text, at);
    if (start == text.size()) {
      tail_ = text.substr(at);
      break;
    }
    const std::size_t end = skip_code(text, start);
    const std::size_t line_end = end_of_line(text, end);
    Statement statement{std::string(text.substr(at, start - at)),
                        std::string(text.substr(start, end - start)),
                        std::string(text.substr(end, line_end - end)) + '\n'};
    at = std::min(line_end + 1, text.size());
    if (text[start] == '[') {
      std::string path = bare(statement.code);
      tables_.push_back({std::move(path), std::move(statement)});
      continue;
    }
    if (statement.key() == "name") tables_.back().name = bare(statement.value());
    tables_.back().statements.push_back(std::move(statement));
  }
  for (auto each = tables_.begin(); each != tables_.end(); ++each) {
    by_list_and_name_.try_emplace({each->path, each->name}, each);
  }
}

std::string PlantText::text() const {
  std::string result;
  const auto append = [&result](const Statement& statement) {
    if (!statement.code.empty()) {
      result += statement.before + statement.code + statement.after;
    } else if (statement.before.contains('#')) {
      result += statement.before;
    }
  };
  for (const Table& each : tables_) {
    append(each.header);
    std::ranges::for_each(each.statements, append);
  }
  return result + tail_;
}

std::optional<PlantText::Tables::iterator> PlantText::find(std::string_view list,
                                                           std::string_view name) const {
  const auto found = by_list_and_name_.find({std::string(list), std::string(name)});
  if (found == by_list_and_name_.end()) return std::nullopt;
  return found->second;
}

PlantText::Tables::const_iterator PlantText::end_of(Tables::const_iterator table) const {
  const std::string prefix = table->path + ".";
  return std::find_if(std::next(table), tables_.end(),
                      [&prefix](const Table& each) { return !each.path.starts_with(prefix); });
}

/// Adds a table after the last one of its list.
PlantText::Tables::iterator PlantText::add(std::string_view list, std::string_view name) {
  Tables::const_iterator position = tables_.end();
  if (last_added_ && (*last_added_)->path == list) {
    position = std::next(*last_added_);
  } else if (const auto last =
                 std::ranges::find(tables_.rbegin(), tables_.rend(), list, &Table::path);
             last != tables_.rend()) {
    position = end_of(std::prev(last.base()));
  }
  Table table{std::string(list),
              {"\n", fmt::format("[[{}]]", list), fmt::format("  {}\n", kSheetMark)},
              {{"", "name = " + toml_string(name), "\n"}},
              std::string(name)};
  const auto added = tables_.insert(position, std::move(table));
  by_list_and_name_.try_emplace({added->path, added->name}, added);
  last_added_ = added;
  return added;
}

std::vector<std::string> PlantText::marked_names(std::string_view list) const {
  std::vector<std::string> names;
  for (const Table& each : tables_) {
    if (each.path == list && each.header.after.contains(kSheetMark)) names.push_back(each.name);
  }
  return names;
}

bool PlantText::has_value(std::string_view list, std::string_view key,
                          std::string_view text) const {
  const auto matches_value = [&](const Statement& statement) {
    return statement.key() == key && bare(statement.value()) == text;
  };
  return std::ranges::any_of(tables_, [&](const Table& each) {
    return each.path == list && std::ranges::any_of(each.statements, matches_value);
  });
}

bool PlantText::has_other_keys(std::string_view list, std::string_view name,
                               const std::vector<std::string_view>& keys) const {
  const auto table = find(list, name);
  const auto is_other = [&keys](const Statement& statement) {
    return !statement.code.empty() && std::ranges::find(keys, statement.key()) == keys.end();
  };
  return table && (end_of(*table) != std::next(*table) ||
                   std::ranges::any_of((*table)->statements, is_other));
}

bool PlantText::update(std::string_view list, std::string_view name,
                       const std::vector<TableKey>& keys) {
  const auto known = find(list, name);
  const bool is_new = !known;
  const auto table = known ? *known : add(list, name);
  if (!table->header.after.contains(kSheetMark)) return false;
  set_keys(*table, keys, is_new);
  return true;
}

void PlantText::set(std::string_view path, const std::vector<TableKey>& keys) {
  auto table = std::ranges::find(tables_, path, &Table::path);
  if (table == tables_.end()) {
    table = tables_.insert(table, {std::string(path), {"\n", fmt::format("[{}]", path), "\n"}});
  }
  set_keys(*table, keys, /*is_new=*/false);
}

void PlantText::set_keys(Table& table, const std::vector<TableKey>& keys, bool is_new) {
  std::vector<Statement>& statements = table.statements;
  for (const TableKey& key : keys) {
    if (key.is_initial && !is_new) continue;
    const std::string code = key.value ? key.name + " = " + *key.value : "";
    const auto found = std::ranges::find(statements, key.name, &Statement::key);
    if (found == statements.end()) {
      if (key.value) statements.push_back({"", code, "\n"});
    } else if (!key.value || found->value() != *key.value) {
      found->code = code;
    }
  }
}

void PlantText::remove(std::string_view list, std::string_view name) {
  const auto table = find(list, name);
  if (!table) return;
  by_list_and_name_.erase({std::string(list), std::string(name)});
  tables_.erase(std::next(*table), end_of(*table));
  **table = {"", {(*table)->header.before, "", ""}};
}

}  // namespace cohort::services::sheets
