#include "services/programs/cli/arguments.h"

#include <pwd.h>
#include <unistd.h>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <optional>

#include "platform/base/time_text.h"
#include "services/programs/cli/printer.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

constexpr Duration kDay = std::chrono::hours(24);

/// A whole number that is all of the text.
template <typename T>
std::optional<T> whole_number(std::string_view text) {
  T value{};
  const auto end = std::from_chars(text.data(), text.data() + text.size(), value);
  if (text.empty() || end.ec != std::errc{} || end.ptr != text.data() + text.size()) return {};
  return value;
}

}  // namespace

std::string site_names(const config::PlantFile& plant) {
  std::string names;
  for (const config::Site& site : plant.sites) {
    if (!names.empty()) names += ", ";
    names += site.name;
  }
  return names;
}

Result<wire::Endpoint> parse_endpoint(std::string_view text) {
  const auto wrong = [text] {
    return make_error(Errc::kInvalidArgument,
                      "'" + harmless(text) +
                          "' is not a valid ADDRESS:PORT; examples: 10.0.0.4:7401, [fd00::4]:7401");
  };
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return wrong();
  std::string_view address = text.substr(0, colon);
  const std::string_view port_text = text.substr(colon + 1);
  const bool bracketed = address.starts_with('[') && address.ends_with(']');
  if (bracketed) address = address.substr(1, address.size() - 2);
  unsigned port = 0;
  const auto [end, error] =
      std::from_chars(port_text.data(), port_text.data() + port_text.size(), port);
  const bool six = address.find(':') != std::string_view::npos;
  if (error != std::errc{} || end != port_text.data() + port_text.size() || port < 1 ||
      port > 65535 || six != bracketed || !config::is_address(std::string(address))) {
    return wrong();
  }
  return wire::Endpoint{std::string(address), static_cast<std::uint16_t>(port)};
}

std::string site_text(SiteId site, const config::PlantFile& plant) {
  const config::Site* known = plant.site(site);
  return known == nullptr ? std::to_string(site.value) : known->name;
}

Result<SiteId> parse_site(std::string_view text, const config::PlantFile& plant) {
  if (const config::Site* named = plant.site_named(text)) return named->number;
  if (const auto number = whole_number<std::uint16_t>(text)) {
    if (plant.site(SiteId{*number}) != nullptr) return SiteId{*number};
  }
  return make_error(Errc::kInvalidArgument,
                    fmt::format("unknown site '{}'; allowed: {}", text, site_names(plant)));
}

Result<MemberName> parse_member(std::string_view text, const config::PlantFile& plant) {
  const std::size_t at = text.find('@');
  if (at == std::string_view::npos) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("invalid service member '{}'; use NAME@SITE, for example emulsion@alpha",
                    text));
  }
  const std::string service(text.substr(0, at));
  const auto site = parse_site(text.substr(at + 1), plant);
  if (!site) return std::unexpected(site.error());
  std::vector<std::string> names;
  for (const config::Service& known : plant.services) names.push_back(known.name);
  for (const config::Program& known : plant.programs) names.push_back(known.name);
  if (std::find(names.begin(), names.end(), service) == names.end()) {
    return make_error(Errc::kInvalidArgument, fmt::format("unknown service '{}'; allowed: {}",
                                                          service, fmt::join(names, ", ")));
  }
  return MemberName{service, *site};
}

Result<Duration> parse_length(std::string_view text) {
  if (const auto length = parse_duration(text); length && length->count() > 0) return *length;
  return make_error(Errc::kInvalidArgument,
                    fmt::format("'{}' is not a valid duration; use a positive number with ms, s, "
                                "m, h or d, for example 30s or 1h",
                                text));
}

std::string to_whole_minutes(const std::string& text) {
  const Result<Duration> length = parse_length(text);
  return length ? std::to_string(std::chrono::ceil<std::chrono::minutes>(*length).count()) : text;
}

Result<table::ParsedTime> parse_written_moment(std::string_view text, WallTime now,
                                               BareDate bare_date) {
  if (text == "now") return table::ParsedTime{now};
  if (!text.starts_with('-')) {
    auto time_of_day = calendar().parse_time_of_day(text, now);
    if (time_of_day && *time_of_day && (*time_of_day)->time > now) {
      time_of_day = calendar().parse_time_of_day(text, WallTime{now.ns - kDay.count()});
    }
    const auto moment = time_of_day ? *time_of_day : calendar().parse(text, bare_date);
    if (moment) return table::ParsedTime{moment->time, moment->unit_ns};
    return make_error(Errc::kInvalidArgument,
                      moment.error().text + "; you can also use now, or -5m for five minutes ago");
  }
  const auto back = parse_length(text.substr(1));
  if (back) return table::ParsedTime{{now.ns - std::min(back->count(), now.ns)}};
  return make_error(Errc::kInvalidArgument,
                    fmt::format("'{}' is not a valid time; use -5m for five minutes ago", text));
}

Result<WallTime> parse_moment(std::string_view text, WallTime now, BareDate bare_date) {
  const auto moment = parse_written_moment(text, now, bare_date);
  return moment ? Result<WallTime>(moment->time) : std::unexpected(moment.error());
}

Result<std::optional<WallTime>> parse_past(std::string_view text, WallTime now,
                                           BareDate bare_date) {
  if (text.empty()) return std::nullopt;
  if (const auto ago = parse_length(text)) return WallTime{now.ns - std::min(ago->count(), now.ns)};
  const auto moment = parse_moment(text, now, bare_date);
  if (!moment) return std::unexpected(moment.error());
  return *moment;
}

WallTime wall_now() {
  const auto since_epoch = std::chrono::system_clock::now().time_since_epoch();
  return WallTime{std::chrono::duration_cast<std::chrono::nanoseconds>(since_epoch).count()};
}

std::string user_name() {
  for (const char* const variable : {"USER", "LOGNAME"}) {
    const char* const name = std::getenv(variable);
    if (name != nullptr && *name != 0) return name;
  }
  constexpr std::size_t kEntryBytes = 16'384;
  std::vector<char> text(kEntryBytes);
  passwd entry{};
  passwd* found = nullptr;
  const uid_t number = ::getuid();
  if (::getpwuid_r(number, &entry, text.data(), text.size(), &found) == 0 && found != nullptr) {
    return found->pw_name;
  }
  return "user " + std::to_string(number);
}

}  // namespace cohort::cli
