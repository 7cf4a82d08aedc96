#include "services/running/alarms/alarm_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "platform/tools/news.h"
#include "sensors/api.h"
#include "services/catalog/released_texts.h"
#include "services/clients/gateways/api.h"
#include "services/clients/gateways/forwarding/api.h"
#include "services/clients/news/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::alarms {
namespace {

Cause held_lot(const wire::Message& body, bool raises) {
  auto news = wire::from_message<scheduling::LotNews>(body).value_or(scheduling::LotNews());
  Cause cause{fmt::format("lot.{}.held", news.lot), news.lot, "is held: " + news.reason, 3, raises};
  if (news.hold.kind.empty()) {
    cause.facts = catalog::released_alarm_facts(cause.alarm, cause.text);
    return cause;
  }
  cause.facts.origin = std::move(news.hold.origin);
  cause.facts.station = std::move(news.hold.station);
  cause.facts.holds = std::move(news.holds);
  cause.facts.recommended = std::move(news.hold.recommended);
  return cause;
}

/// Identifies the alarm by its name, or else by the tool's numeric ID.
Cause station_alarm(const wire::Message& body) {
  const std::string station = body.text("station");
  const bool is_named = body.has("name");
  const std::string id = is_named ? body.text("name") : std::to_string(body.integer("alarm"));
  const auto priority = std::clamp<std::int64_t>(body.integer("priority", is_named ? 3 : 2), 1, 4);
  return {fmt::format("station.{}.{}", station, id), station, body.text("text"),
          static_cast<std::uint8_t>(priority), body.flag("set")};
}

Cause silent_station(const wire::Message& body) {
  const std::string station = body.text("station");
  return {fmt::format("station.{}.silent", station), station, "is not responding", 2,
          body.flag("set")};
}

Cause hindered_station(const wire::Message& body) {
  const std::string station = body.text("station");
  std::vector<std::string> lots;
  wire::FieldReader(body).each("lots", "name", lots);
  Cause cause{fmt::format("station.{}.obstacle", station), station,
              fmt::format("is blocking {}: {}", fmt::join(lots, ", "), body.text("reason")), 2,
              body.flag("set")};
  lots.resize(std::min(lots.size(), catalog::AlarmFacts::kMaxLots));
  cause.facts.lots = std::move(lots);
  return cause;
}

Cause crowded_plant(const wire::Message& body) {
  return {"plant.lots", "plant",
          fmt::format("is near its lot limit: {} planned or in WIP, maximum {}",
                      body.integer("lots"), body.integer("most")),
          2, body.flag("set")};
}

Cause refused_file(const wire::Message& body) {
  return {"plant.file", "plant",
          fmt::format("cannot apply the changed plant file: {}", body.text("reason")), 2,
          body.flag("set")};
}

Cause plant_alarm(const wire::Message& body) {
  const auto priority = std::clamp<std::int64_t>(body.integer("priority", 2), 1, 4);
  Cause cause{body.text("alarm"), body.text("source"), body.text("text"),
              static_cast<std::uint8_t>(priority), body.flag("set")};
  const auto facts = wire::from_message<catalog::AlarmFacts>(body);
  const bool has_facts = facts && !facts->kind.empty();
  cause.facts = has_facts ? *facts : catalog::released_alarm_facts(cause.alarm, cause.text);
  return cause;
}

Cause queue_time(const wire::Message& body) {
  const std::string lot = body.text("lot");
  const std::int64_t from = body.integer("from_step");
  const std::int64_t to = body.integer("to_step");
  return {fmt::format("lot.{}.queue-{}-{}", lot, from, to), lot,
          fmt::format(
              "is at risk: step S{} must start soon to meet the queue-time limit after step S{}",
              to, from),
          2, body.flag("set")};
}

Cause sensor_limit(const wire::Message& body) {
  const std::string sensor = body.text("sensor");
  return {fmt::format("sensor.{}.{}", sensor, body.text("side")), sensor, body.text("text"),
          static_cast<std::uint8_t>(body.integer("priority", 3)), body.flag("set")};
}

Cause full_disk(const wire::Message& body) {
  return {fmt::format("site.{}.sensors", body.integer("site")),
          fmt::format("site {}", body.integer("site")),
          fmt::format("cannot store readings: {}", body.text("reason")), 1, body.flag("set")};
}

Cause short_retention(const wire::Message& body) {
  const std::int64_t site = body.integer("site");
  return {fmt::format("site.{}.retention-{}", site, body.text("class")),
          fmt::format("site {}", site), body.text("text"), 3, body.flag("set")};
}

/// One that fills can be dealt with in time; one that is short costs the site what it has stored.
std::vector<Cause> site_disk(const wire::Message& body) {
  const std::string site = fmt::format("site {}", body.integer("site"));
  const std::string alarm = fmt::format("site.{}.disk", body.integer("site"));
  return {{alarm, site, body.text("text"), 2, body.flag("fills")},
          {alarm + "-short", site, body.text("text"), 1, body.flag("short")}};
}

Cause lost_path(const wire::Message& body, bool raises) {
  return {fmt::format("site.{}.path-{}-to-{}", body.integer("site"), body.integer("path"),
                      body.integer("peer")),
          fmt::format("site {}", body.integer("site")),
          fmt::format("has lost network path {} to site {}", body.integer("path"),
                      body.integer("peer")),
          3, raises};
}

Cause lost_trail(const wire::Message& body, bool raises) {
  return {fmt::format("site.{}.audit", body.integer("site")),
          fmt::format("site {}", body.integer("site")),
          fmt::format("cannot write the audit trail: {}", body.text("reason")), 1, raises};
}

Cause lost_sink(const wire::Message& body, bool raises) {
  const std::string sink = body.text("sink");
  return {fmt::format("forwarding.{}", sink), sink,
          fmt::format("does not accept readings: {}", body.text("reason")), 3, raises};
}

Cause silent_device(const wire::Message& body) {
  const std::string device = body.text("device");
  return {fmt::format("device.{}.silent", device), device, "is not responding", 2,
          body.flag("set")};
}

Cause lost_notices(const wire::Message& body, bool raises) {
  const std::string rule = body.text("rule");
  return {fmt::format("notification.{}", rule), rule,
          fmt::format("cannot deliver notifications: {}", body.text("reason")), 2, raises};
}

/// Nothing says when that is over: it stays until somebody has seen it.
std::vector<Cause> lost_news(const wire::Message& body) {
  const std::string name = fmt::format("site.{}.news", body.integer("site"));
  const std::string source = fmt::format("site {}", body.integer("site"));
  const std::string text =
      fmt::format("has dropped {} news items (latest: '{}'); alarms may be missing",
                  body.integer("postings"), body.text("last"));
  return {{name, source, text, 3, true}, {name, source, text, 3, false}};
}

/// It has come below its minimum, or is whole again; a place that could not be filled has been
/// filled. A service that starts has few members at first, and that is no alarm.
std::vector<Cause> service_view(const wire::Message& body, const Minimums& minimums) {
  const std::string service = body.text("service");
  std::vector<Cause> causes;
  const auto minimum = minimums.find(service);
  if (minimum != minimums.end()) {
    const auto members = static_cast<std::size_t>(body.integer("members"));
    Cause cause = members_of(service, members, minimum->second);
    const bool has_lost_one = !body.list("departed").empty();
    if (has_lost_one || !cause.raises) causes.push_back(std::move(cause));
  }
  for (const wire::Message& joined : body.list("joined")) {
    causes.push_back(
        {given_up_at(service, joined.integer("site")), service, "is running again", 1, false});
  }
  return causes;
}

Cause given_up(const wire::Message& body) {
  const std::string service = body.text("service");
  return {given_up_at(service, body.integer("site")), service,
          fmt::format("could not be restarted at site {}: {}", body.integer("site"),
                      body.text("reason")),
          1, true};
}

Cause suspected_clock(const wire::Message& body) {
  const std::string suspect = body.text("suspect");
  return {fmt::format("site.{}.clock-suspects {}", body.integer("site"), suspect), suspect,
          fmt::format("is out of sync with the other clocks, as measured by site {}",
                      body.integer("site")),
          2, body.flag("suspected")};
}

/// A clock that has just started is no alarm.
std::vector<Cause> clock_state(const wire::Message& body) {
  const std::string state = body.text("state");
  const bool is_good = state == "synchronised" || state == "free-running";
  const bool is_bad = state == "holdover" || state == "disrupted";
  if (!is_good && !is_bad) return {};
  return {{fmt::format("site.{}.clock", body.integer("site")),
           fmt::format("site {}", body.integer("site")),
           fmt::format("has no time source (clock state: {})", state), 3, is_bad}};
}

}  // namespace

namespace {

std::vector<Cause> whole_causes_of(std::string_view subject, const wire::Message& body,
                                   const Minimums& minimums) {
  if (subject == sensors::protocol::kStationAlarm) return {station_alarm(body)};
  if (subject == news::kStationSilent) return {silent_station(body)};
  if (subject == news::kStationObstacle) return {hindered_station(body)};
  if (subject == sensors::protocol::kSensorLimit) return {sensor_limit(body)};
  if (subject == sensors::protocol::kStoreDisk) return {full_disk(body)};
  if (subject == sensors::protocol::kRetentionShort) return {short_retention(body)};
  if (subject == news::kLotQueueTime) return {queue_time(body)};
  if (subject == news::kPlantCrowded) return {crowded_plant(body)};
  if (subject == news::kPlantFileRefused) return {refused_file(body)};
  if (subject == news::PlantAlarm::kSubject) return {plant_alarm(body)};
  if (subject == news::kLotHeld) return {held_lot(body, true)};
  if (subject == news::kLotHoldReleased || subject == news::kLotCancelled) {
    return {held_lot(body, false)};
  }
  if (subject == news::kServiceView) return service_view(body, minimums);
  if (subject == news::RestartAbandoned::kSubject) return {given_up(body)};
  if (subject == news::kDisk) return site_disk(body);
  if (subject == news::kPathDown) return {lost_path(body, true)};
  if (subject == news::kPathUp) return {lost_path(body, false)};
  if (subject == news::ClockSuspect::kSubject) return {suspected_clock(body)};
  if (subject == news::ClockState::kSubject) return clock_state(body);
  if (subject == news::kTrailNotKept) return {lost_trail(body, true)};
  if (subject == news::kTrailKept) return {lost_trail(body, false)};
  if (subject == gateways::kSinkLost) return {lost_sink(body, true)};
  if (subject == gateways::kSinkBack) return {lost_sink(body, false)};
  if (subject == sensors::protocol::kDeviceSilent) return {silent_device(body)};
  if (subject == gateways::kNoticesLost) return {lost_notices(body, true)};
  if (subject == gateways::kNoticesRestored) return {lost_notices(body, false)};
  if (subject == tools::kNewsLost) return lost_news(body);
  return {};
}

}  // namespace

Cause members_of(const std::string& service, std::size_t members, std::uint32_t minimum) {
  return {fmt::format("service.{}.members", service), service,
          fmt::format("has {} of {} members", members, minimum), 2, members < minimum};
}

bool may_change_holds(std::string_view subject, const wire::Message& body) {
  if (subject == news::kLotSentBack) return true;
  // This runs for every news item, so avoid the copy that Message::list() makes.
  const auto* const changed = std::get_if<wire::Message::List>(body.find("changed"));
  return changed != nullptr && std::ranges::any_of(*changed, [](const wire::Message& lot) {
           return lot.text("state") == "held";
         });
}

std::string given_up_at(const std::string& service, std::int64_t site) {
  return fmt::format("service.{}.restart-{}", service, site);
}

std::vector<Cause> causes_of(std::string_view subject, const wire::Message& body,
                             const Minimums& minimums) {
  std::vector<Cause> causes = whole_causes_of(subject, body, minimums);
  for (Cause& cause : causes) cause = fitting(std::move(cause));
  return causes;
}

}  // namespace cohort::services::alarms
