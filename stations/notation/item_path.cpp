#include "stations/notation/item_path.h"

#include <fmt/format.h>

#include <algorithm>

#include "stations/notation/tool_value.h"

namespace cohort::stations {

using secs::Item;

namespace {

constexpr std::size_t kMaxPathSegments = 16;

struct PathSegment {
  enum class Kind : std::uint8_t { kIndex, kIndexFromEnd, kAll, kName, kFirstRow, kLastRow };
  Kind kind = Kind::kAll;
  std::size_t position = 0;  ///< One-based index of the element or column.
  ToolValue value = {};
};

Result<PathSegment> parse_segment(std::string_view text, const Placeholders* values) {
  using enum PathSegment::Kind;
  const auto invalid = [text](std::string_view cause) {
    return make_error(Errc::kInvalidArgument, fmt::format("path segment '{}' {}", text, cause));
  };
  if (text.empty()) return invalid("is empty");
  if (text == "*") return PathSegment();
  const std::size_t equals = text.find('=');
  std::string_view head = text.substr(0, equals);
  const bool has_sign = head.starts_with(equals == std::string_view::npos ? '-' : '^');
  if (has_sign) head.remove_prefix(1);
  const auto position = ToolValue(std::string(head)).number();
  if (position == 0U) return invalid("is invalid, because positions start at 1");
  if (position && equals == std::string_view::npos) {
    return PathSegment{has_sign ? kIndexFromEnd : kIndex, *position};
  }
  if (!position && equals != std::string_view::npos) return invalid("needs a position before '='");
  if (text.find_first_not_of("0123456789.,[] ") == std::string_view::npos) {
    return invalid("is invalid; separate positions with '/'");
  }
  const std::string_view wanted = position ? text.substr(equals + 1) : text;
  if (values == nullptr && wanted.contains('{')) return invalid("cannot use placeholders here");
  const auto rendered = values == nullptr ? std::string(wanted) : render_text(wanted, *values);
  if (!rendered) return std::unexpected(rendered.error());
  if (!position) return PathSegment{kName, 1, *rendered};
  return PathSegment{has_sign ? kFirstRow : kLastRow, *position, *rendered};
}

/// Returns an element of a list or array. Requires: index < item.size().
Item element_at(const Item& item, std::size_t index) {
  if (item.is_list()) return item.items()[index];
  const std::size_t width = element_bytes(item.format());
  const ByteView bytes = item.bytes().subspan(index * width, width);
  return Item::array(item.format(), Bytes(bytes.begin(), bytes.end()));
}

const Item* find_row(const Item& table, const PathSegment& segment) {
  const Item* found = nullptr;
  for (const Item& row : table.items()) {
    const Item* const cell = row.at(segment.position - 1);
    if (cell == nullptr || std::ranges::count(flatten(*cell), segment.value) == 0) continue;
    found = &row;
    if (segment.kind != PathSegment::Kind::kLastRow) break;
  }
  return found;
}

void apply_segment(const Selection& from, const PathSegment& segment,
                   std::vector<Selection>& found) {
  using enum PathSegment::Kind;
  const std::size_t size = from.item.text() ? 0 : from.item.size();
  if (segment.kind == kAll) {
    for (std::size_t i = 0; i < size; ++i) {
      found.push_back({element_at(from.item, i), from.rows, from.row_digest});
      found.back().rows.push_back(i);
    }
  } else if (segment.kind == kIndex || segment.kind == kIndexFromEnd) {
    if (segment.position > size) return;
    const std::size_t i = segment.kind == kIndex ? segment.position - 1 : size - segment.position;
    found.push_back({element_at(from.item, i), from.rows, from.row_digest});
  } else if (const Item* const row = find_row(from.item, segment)) {
    if (segment.kind != kName) return found.push_back({*row, from.rows, digest_item(*row)});
    if (row->size() > 1) found.push_back({row->items()[1], from.rows, from.row_digest});
  }
}

}  // namespace

Result<std::vector<Selection>> select_items(const Item& root, std::string_view path,
                                            const Placeholders* values) {
  std::vector<Selection> current{{root}};
  std::size_t count = 0;
  for (std::size_t from = 0; !path.empty() && from <= path.size();) {
    const std::string_view part = path.substr(from, path.find('/', from) - from);
    from += part.size() + 1;
    if (++count > kMaxPathSegments) {
      return make_error(Errc::kInvalidArgument, "the path has more than 16 segments");
    }
    const auto segment = parse_segment(part, values);
    if (!segment) return std::unexpected(segment.error());
    std::vector<Selection> next;
    for (const Selection& each : current) apply_segment(each, *segment, next);
    current = std::move(next);
  }
  return current;
}

}  // namespace cohort::stations
