/// Edits the text of a plant file without disturbing the rest of it. Private to this library.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cohort::services::sheets {

/// The comment on the header of each table that a conversion may change.
inline constexpr std::string_view kSheetMark = "# from the sheets";

/// Returns a TOML string literal.
std::string toml_string(std::string_view text);

struct TableKey {
  std::string name;
  std::optional<std::string> value;  ///< In TOML syntax. Unset to remove the key.
  bool is_initial = false;           ///< True to write the key only into a new table.
  bool operator==(const TableKey&) const = default;
};

/// A valid TOML document as a list of tables and statements, with all comments and spacing. Tables
/// are identified by their list, such as "fab.recipes", and their `name` key.
class PlantText {
 public:
  explicit PlantText(std::string_view text);
  PlantText(const PlantText&) = delete;
  PlantText& operator=(const PlantText&) = delete;
  std::string text() const;

  /// Returns the names of the list's tables that have the mark.
  std::vector<std::string> marked_names(std::string_view list) const;
  /// Returns true if any table of the list has this text as the value of `key`.
  bool has_value(std::string_view list, std::string_view key, std::string_view text) const;
  /// Returns true if the table has a subtable, or a key that is not in `keys`.
  bool has_other_keys(std::string_view list, std::string_view name,
                      const std::vector<std::string_view>& keys) const;

  /// Sets the keys of a marked table, or adds the table. Returns false, and changes nothing, if
  /// the table exists without the mark.
  bool update(std::string_view list, std::string_view name, const std::vector<TableKey>& keys);
  /// Sets the keys of a table that is not in a list, such as "fab.calendar", or adds the table.
  void set(std::string_view path, const std::vector<TableKey>& keys);
  /// Removes a table and its subtables, except for the comments above it.
  void remove(std::string_view list, std::string_view name);

 private:
  struct Statement {
    std::string before;  ///< The blank lines, comment lines and indentation above it.
    std::string code;    ///< A table header, or "key = value". Empty if it has been removed.
    std::string after;   ///< The rest of its last line.

    std::string key() const;
    std::string_view value() const;
  };
  struct Table {
    std::string path;  ///< Empty for the keys at the top of the file, and for a removed table.
    Statement header;
    std::vector<Statement> statements = {};
    std::string name = {};
  };

  using Tables = std::list<Table>;

  std::optional<Tables::iterator> find(std::string_view list, std::string_view name) const;
  /// Returns the position that follows a table's subtables.
  Tables::const_iterator end_of(Tables::const_iterator table) const;
  static void set_keys(Table& table, const std::vector<TableKey>& keys, bool is_new);
  Tables::iterator add(std::string_view list, std::string_view name);

  Tables tables_;
  std::map<std::pair<std::string, std::string>, Tables::iterator> by_list_and_name_;
  std::optional<Tables::iterator> last_added_;
  std::string tail_;
};

}  // namespace cohort::services::sheets
