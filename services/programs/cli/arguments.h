/// Reads the arguments that have a form of their own, and refuses others with what is allowed.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/config/plant_file.h"
#include "platform/wire/plant_record.h"
#include "sensors/table/dates.h"
#include "services/catalog/calendar.h"

namespace cohort::cli {

/// One member of a service, written NAME@SITE: "emulsion@alpha" or "emulsion@1".
struct MemberName {
  std::string service;
  SiteId site;
};

/// A site by its name or number. Errors: kInvalidArgument, naming the plant's sites.
Result<SiteId> parse_site(std::string_view text, const config::PlantFile& plant);

/// "10.0.0.4:7401" or "[fd00::4]:7401". Errors: kInvalidArgument.
Result<wire::Endpoint> parse_endpoint(std::string_view text);

/// The site's name, or its number if the plant file has no site of that number.
std::string site_text(SiteId site, const config::PlantFile& plant);

/// "alpha, beta, gamma".
std::string site_names(const config::PlantFile& plant);

/// Errors: kInvalidArgument, naming the services and sites that there are.
Result<MemberName> parse_member(std::string_view text, const config::PlantFile& plant);

/// "250ms", "30s", "5m", "1h", "2d", "1.5h", and as cohort prints them: "34 h 12 min". Errors:
/// kInvalidArgument.
Result<Duration> parse_length(std::string_view text);

/// Converts a length such as "2h" to minutes, rounding up. Returns any other text unchanged.
std::string to_whole_minutes(const std::string& text);

using services::catalog::BareDate;

/// Parses a date or timestamp (see Calendar::parse()), "now", a relative time such as "-5m", or a
/// time of day such as "18:00", which stands for its last occurrence. The plant's time zone is
/// known only after the plant file has been read, so call this from a command's complete() or
/// later. Errors: kInvalidArgument.
Result<table::ParsedTime> parse_written_moment(std::string_view text, WallTime now,
                                               BareDate bare_date = BareDate::kStartOfDay);
Result<WallTime> parse_moment(std::string_view text, WallTime now,
                              BareDate bare_date = BareDate::kStartOfDay);

/// The same, and "5m": so long before now. Empty text: no time.
Result<std::optional<WallTime>> parse_past(std::string_view text, WallTime now,
                                           BareDate bare_date = BareDate::kStartOfDay);

/// Returns the current time of the system clock.
WallTime wall_now();

/// The name of this process's user, also where the environment does not have it (cron, containers).
std::string user_name();

}  // namespace cohort::cli
