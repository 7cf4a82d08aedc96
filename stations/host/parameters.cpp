#include "stations/host/parameters.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>
#include <vector>

#include "stations/notation/sml_template.h"
#include "stations/secs/sml.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {

using secs::Format;
using secs::Item;

namespace {

struct Placeholder {
  std::string_view name;
  std::string (*text)(const JobAtTool&);
};

const Placeholder kPlaceholders[] = {
    {"lot", [](const JobAtTool& at) { return at.job.lots.empty() ? "" : at.job.lots.front(); }},
    {"carrier",
     [](const JobAtTool& at) { return at.job.lots.empty() ? "" : at.job.carrier_of(0).id; }},
    {"recipe", [](const JobAtTool& at) { return at.recipe; }},
    {"product", [](const JobAtTool& at) { return at.job.product; }},
    {"step", [](const JobAtTool& at) { return std::to_string(at.job.step); }},
    {"job", [](const JobAtTool& at) { return at.job.key; }},
    {"wafers", [](const JobAtTool& at) { return std::to_string(wafer_count(at.job)); }},
    {"port", [](const JobAtTool& at) { return std::to_string(at.port); }},
    {"version", [](const JobAtTool& at) { return at.job.recipe_version; }},
    {"from", [](const JobAtTool& at) { return at.job.from; }},
    {"to", [](const JobAtTool& at) { return at.job.to; }},
};

const Placeholder* find_placeholder(std::string_view name) {
  const auto* const found = std::ranges::find(kPlaceholders, name, &Placeholder::name);
  return found == std::end(kPlaceholders) ? nullptr : found;
}

/// Expands placeholders, using "1" if `at_tool` is null. Leaves an unknown placeholder unchanged
/// and stores its name in `unknown`.
std::string expand_placeholders(std::string_view value, const JobAtTool* at_tool,
                                std::string* unknown) {
  std::string text;
  while (!value.empty()) {
    const std::size_t open = std::min(value.find('{'), value.size());
    text += value.substr(0, open);
    value.remove_prefix(open);
    const std::size_t close = value.find('}');
    if (value.empty() || close == std::string_view::npos) break;
    const std::string_view name = value.substr(1, close - 1);
    const Placeholder* const placeholder = find_placeholder(name);
    if (placeholder == nullptr && unknown != nullptr) *unknown = name;
    text += placeholder == nullptr ? std::string(value.substr(0, close + 1))
            : at_tool == nullptr   ? std::string("1")
                                   : placeholder->text(*at_tool);
    value.remove_prefix(close + 1);
  }
  return text += value;
}

/// Returns the typed item for a lone numeric or list placeholder, or nullopt for any other value.
std::optional<Item> typed_item(std::string_view value, const JobAtTool& at) {
  if (value == "{step}") return Item::u2(at.job.step);
  if (value == "{port}") return Item::u1(at.port);
  if (value == "{wafers}") return Item::u2(static_cast<std::uint16_t>(wafer_count(at.job)));
  if (value == "{passes}") {
    return Item::integers(Format::kU2, {at.job.passes.begin(), at.job.passes.end()});
  }
  if (value != "{carriers}") return std::nullopt;
  Item::List names;
  for (const LotCarrier& each : at.job.carriers) names.push_back(Item::ascii(each.id));
  return Item::list(std::move(names));
}

class ParameterValues final : public Placeholders {
 public:
  explicit ParameterValues(const JobAtTool& at_tool) : at_tool_(at_tool) {}

  Result<Item> find(std::string_view name) const override {
    const Placeholder* const placeholder = find_placeholder(name);
    if (placeholder == nullptr)
      return make_error(Errc::kInvalidArgument, "unknown placeholder",
                        tool_cause::kUnknownPlaceholder);
    return Item::ascii(placeholder->text(at_tool_));
  }
  Result<std::vector<std::unique_ptr<Placeholders>>> repeat(std::string_view) const override {
    return make_error(Errc::kInvalidArgument, "a parameter cannot repeat");
  }

 private:
  const JobAtTool& at_tool_;
};

Item item_of(std::string_view value, const JobAtTool& at) {
  if (auto typed = typed_item(value, at)) return std::move(*typed);
  const std::string text = expand_placeholders(value, &at, nullptr);
  if (value.starts_with('<')) {
    if (auto item = render_item(value, ParameterValues(at))) return std::move(*item);
  }
  return Item::ascii(text);
}

}  // namespace

std::size_t wafer_count(const Job& job) {
  std::size_t count = 0;
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
    count += static_cast<std::size_t>(std::popcount(job.carrier_of(lot).wafers));
  }
  return count;
}

gem::NamedValues job_parameters(const std::map<std::string, std::string>& parameters,
                                const JobAtTool& at_tool) {
  gem::NamedValues values;
  for (const auto& [name, value] : parameters) {
    Item item = item_of(value, at_tool);
    if (item.size() > 0) values.emplace(name, std::move(item));
  }
  return values;
}

Result<void> check_parameter(std::string_view value) {
  if (value == "{passes}" || value == "{carriers}") return {};
  std::string unknown;
  const std::string text = expand_placeholders(value, nullptr, &unknown);
  if (!unknown.empty()) {
    return make_error(Errc::kInvalidArgument, fmt::format("unknown placeholder {{{}}}", unknown),
                      tool_cause::kUnknownPlaceholder);
  }
  if (!value.starts_with('<')) return {};
  const auto item = secs::parse_item(text);
  return item ? Result<void>() : make_error(Errc::kInvalidArgument, item.error().text);
}

}  // namespace cohort::stations
