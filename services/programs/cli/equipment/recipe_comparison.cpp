#include "services/programs/cli/equipment/recipe_comparison.h"

#include <fmt/format.h>

#include <algorithm>

#include "services/clients/recipes/api.h"
#include "services/clients/station_service/api.h"
#include "stations/model/recipe_text.h"

namespace cohort::cli {

namespace {

using services::scheduling::Recipes;
using wire::Message;

constexpr std::size_t kShortDigestLength = 8;
constexpr std::size_t kMaxExcerptLength = 60;

std::string digest_of(const std::string& text) {
  const auto facts = services::recipes::facts_of(text);
  return facts ? facts->sha256 : "";
}

/// Returns the recipe's digest. Services running release 0.1 send only the recipe text, in which
/// case the digest is computed here.
std::string digest_of(const Message& held) {
  return held.has("sha256") ? held.text("sha256") : digest_of(held.text("text"));
}

std::string_view line_at(std::string_view text, std::size_t offset) {
  const std::size_t end = std::min(text.find_first_of("\r\n", offset), text.size());
  return text.substr(offset, std::min(end - offset, kMaxExcerptLength));
}

/// Describes the first differing line: "; line 2 is 'RF 800 W', expected 'RF 700 W'".
std::string first_difference(std::string_view held, std::string_view approved) {
  const auto [here, there] = std::ranges::mismatch(held, approved);
  const auto same = static_cast<std::size_t>(here - held.begin());
  const std::string_view before = held.substr(0, same);
  // On the first line, rfind() returns npos and the sum wraps to 0.
  const std::size_t begin = before.rfind('\n') + 1;
  return fmt::format("; line {} is '{}', expected '{}'", 1 + std::ranges::count(before, '\n'),
                     line_at(held, begin), line_at(approved, begin));
}

}  // namespace

task::Task<Result<Message>> fetch_station_recipe(Context context, StationRecipe about,
                                                 bool is_brief) {
  const services::station_service::RecipeQuery request{about.station, about.recipe, is_brief};
  co_return co_await services::station_service::ask_recipe(context.process(), about.service,
                                                           request);
}

ExpectedRecipe expected_recipe(const Recipes::Row* recipe, const Message& held) {
  if (recipe == nullptr) return {};
  const auto body = std::ranges::find(recipe->bodies, held.text("tool"), &Recipes::Body::tool);
  if (body != recipe->bodies.end()) {
    return {body->sha256,
            body->sha256.substr(0, kShortDigestLength),
            {},
            static_cast<std::int64_t>(body->size),
            body->format == "text"};
  }
  if (!held.flag("given", true)) return {};
  return {digest_of(recipe->text), recipe->version, recipe->text, std::ssize(recipe->text), true};
}

std::string state_of(const Message& held, const ExpectedRecipe& expected) {
  if (held.has("fault")) return "cannot be read";
  if (expected.sha256.empty()) return "not approved";
  if (!held.flag("held")) return "not there";
  return digest_of(held) == expected.sha256 ? "same" : "differs";
}

std::string version_of(const Message& held, const ExpectedRecipe& expected) {
  if (!held.flag("held") || held.has("fault")) return {};
  if (expected.text.empty()) return digest_of(held).substr(0, kShortDigestLength);
  return held.text("version", stations::recipe_version(held.text("text")));
}

task::Task<std::string> expected_text(Context context, ExpectedRecipe expected) {
  if (!expected.text.empty() || !expected.is_text || expected.sha256.empty()) {
    co_return expected.text;
  }
  const auto body = co_await services::recipes::read_body(context.process(), expected.sha256);
  co_return body.value_or("");
}

task::Task<std::string> describe_difference(Context context, StationRecipe about, Message held,
                                            ExpectedRecipe expected) {
  const std::int64_t size = held.integer("size", std::ssize(held.text("text")));
  std::string text = fmt::format("{} at {} has {} bytes, expected {}", about.recipe, about.station,
                                 size, expected.size);
  const std::string approved = co_await expected_text(context, expected);
  if (approved.empty() || held.text("format", "text") != "text") co_return text;
  const auto whole = co_await fetch_station_recipe(context, about, false);
  if (whole && whole->has("text")) text += first_difference(whole->text("text"), approved);
  co_return text;
}

}  // namespace cohort::cli
