#include "stations/model/recipe_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <vector>

#include "platform/base/rng.h"
#include "stations/model/limits.h"

namespace cohort::stations {

namespace {

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    lines.push_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

/// Takes one line after the other; the first fault sticks.
class LineReader {
 public:
  explicit LineReader(std::string_view text) : lines_(lines_of(text)) {}

  bool is_at(std::string_view key) const {
    return next_ < lines_.size() && lines_[next_].starts_with(key) &&
           lines_[next_].substr(key.size()).starts_with(' ');
  }
  bool is_at_end() const { return next_ == lines_.size(); }
  std::string_view value(std::string_view key) {
    if (!is_at(key)) {
      fail_at(next_ + 1, fmt::format("'{} ...'", key));
      return {};
    }
    return lines_[next_++].substr(key.size() + 1);
  }
  template <typename Number>
  Number number(std::string_view text, std::string_view what) {
    Number value{};
    const auto read = std::from_chars(text.data(), text.data() + text.size(), value);
    if (read.ec != std::errc{} || read.ptr != text.data() + text.size()) fail(what);
    return value;
  }
  /// Of the line read last.
  void fail(std::string_view wanted) { fail_at(next_, wanted); }
  const std::optional<Error>& fault() const { return fault_; }

 private:
  void fail_at(std::size_t line, std::string_view wanted) {
    if (fault_) return;
    fault_ = Error{Errc::kMalformed, fmt::format("line {}: expected {}", line, wanted)};
  }

  std::vector<std::string_view> lines_;
  std::size_t next_ = 0;
  std::optional<Error> fault_;
};

}  // namespace

std::string recipe_text(const Family& family, const Recipe& recipe) {
  std::string text =
      fmt::format("recipe {}\nfamily {}\ntime_ms {}\nmixes_products {}\n", recipe.name, family.name,
                  recipe.process_ms, recipe.mixes_products ? "yes" : "no");
  for (const RecipeParameter& each : recipe.parameters) {
    text += fmt::format("parameter {} {}\n", each.name, each.value);
  }
  return text;
}

std::string recipe_version(std::string_view text) {
  std::uint64_t sum = 0;
  for (const char c : text) sum = mix64(sum ^ static_cast<unsigned char>(c));
  return fmt::format("{:08x}", sum >> 32);
}

Result<RecipeText> parse_recipe_text(std::string_view text) {
  LineReader lines(text);
  RecipeText read;
  read.recipe.name = lines.value("recipe");
  read.family = lines.value("family");
  read.recipe.process_ms =
      lines.number<PlantTime>(lines.value("time_ms"), "a number of milliseconds");
  const std::string_view mixes = lines.value("mixes_products");
  if (mixes != "yes" && mixes != "no") lines.fail("yes or no");
  read.recipe.mixes_products = mixes == "yes";
  while (lines.is_at("parameter") && !lines.fault()) {
    const std::string_view both = lines.value("parameter");
    const std::size_t space = std::min(both.find(' '), both.size());
    const std::string_view value = both.substr(std::min(space + 1, both.size()));
    read.recipe.parameters.push_back(
        {std::string(both.substr(0, space)), lines.number<double>(value, "a name and a number")});
  }
  if (!lines.is_at_end()) lines.value("parameter");
  if (lines.fault()) return std::unexpected(*lines.fault());
  if (read.recipe.parameters.size() > limits::kRecipeParameters) {
    return make_error(Errc::kLimit, fmt::format("too many recipe parameters; the maximum is {}",
                                                limits::kRecipeParameters));
  }
  return read;
}

std::string recipe_fault(const Family& family, const std::string& name, std::string_view text) {
  const auto read = parse_recipe_text(text);
  if (!read) return read.error().text;
  if (read->recipe.name != name) {
    return fmt::format("the body belongs to recipe '{}'", read->recipe.name);
  }
  if (read->family != family.name) {
    return fmt::format("the recipe is for family {}, but this station is in family {}",
                       read->family, family.name);
  }
  if (family.kind == EquipmentKind::kProcess) return {};
  for (const RecipeParameter& each : read->recipe.parameters) {
    const auto known = parameters_of(family.kind);
    const auto row = std::ranges::find(known, each.name, &ParameterTable::name);
    if (row == known.end()) return fmt::format("unknown parameter '{}'", each.name);
    if (!(each.value >= row->least && each.value <= row->most)) {
      return fmt::format("{} is {} but must be from {} to {} {}", each.name, each.value, row->least,
                         row->most, row->unit);
    }
  }
  return {};
}

std::string recipe_difference(std::string_view first, std::string_view second) {
  const auto before = lines_of(first);
  const auto after = lines_of(second);
  std::string difference;
  const auto add_missing = [&difference](const auto& lines, const auto& others, const char* mark) {
    for (const std::string_view line : lines) {
      if (std::ranges::find(others, line) == others.end()) {
        difference += fmt::format("{} {}\n", mark, line);
      }
    }
  };
  add_missing(before, after, "-");
  add_missing(after, before, "+");
  if (difference.empty() && first != second)
    difference = "the recipes differ only in line order, duplicate lines or line endings\n";
  return difference;
}

}  // namespace cohort::stations
