#include "services/clients/recorder/moment.h"

#include <algorithm>

#include "platform/tools/news.h"
#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"

namespace cohort::services::recorder {

namespace {

wire::Message::List values_of(const Moment::Rows& rows) {
  wire::Message::List list;
  list.reserve(rows.size());
  for (const auto& [name, row] : rows) list.push_back(row);
  return list;
}

wire::Message to_message(SiteLife life) {
  wire::Message message;
  message.set("site", int{life.site.value}).set("incarnation", int{life.incarnation.value});
  return message;
}

SiteLife life_of(const wire::Message& message) {
  return {SiteId{static_cast<std::uint16_t>(message.integer("site"))},
          Incarnation{static_cast<std::uint16_t>(message.integer("incarnation"))}};
}

ServiceMoment service_of(const wire::Message& message) {
  ServiceMoment service;
  service.group = message.group("group");
  service.view = static_cast<std::uint64_t>(message.integer("view"));
  for (const wire::Message& member : message.list("processes")) {
    service.members.push_back(member.process("process"));
  }
  return service;
}

wire::Message to_message(const std::string& name, const ServiceMoment& service) {
  wire::Message::List members;
  for (const ProcessId member : service.members) {
    wire::Message one;
    one.set("process", member).set("site", int{member.site().value});
    members.push_back(std::move(one));
  }
  wire::Message message;
  message.set("service", name).set("group", service.group).set("view", service.view);
  message.set("processes", std::move(members));
  return message;
}

}  // namespace

bool is_past(const std::string& lot_state) {
  return lot_state == "finished" || lot_state == "cancelled" || lot_state == "scrapped" ||
         lot_state == "merged";
}

void Moment::apply(const Entry& entry) {
  number_ = entry.number;
  at_ = entry.at;
  plant_ms_ = entry.plant_ms;
  const wire::Message& body = entry.body;
  if (entry.subject == kSiteView) take_sites(body);
  if (entry.subject == news::kServiceView) take_service(body);
  if (entry.subject == news::kProgramEnded) take_end(body);
  if (entry.subject == kHole || entry.subject == tools::kNewsLost) unknown_ = Unknown();
  if (entry.subject == kShiftNote) last_note_ = body;
  if (entry.subject == kServicesSnapshot) {
    const wire::Message::List told = body.list("services");
    std::erase_if(services_, [&told](const auto& known) {
      return std::ranges::none_of(told, [&known](const wire::Message& service) {
        return service.text("service") == known.first;
      });
    });
    for (const wire::Message& service : told) take_service(service);
    unknown_.services = false;
  }
  if (entry.subject == news::kLotsSnapshot && body.flag("first")) {
    std::erase_if(lots_, [](const auto& lot) { return !is_past(lot.second.text("state")); });
    stations_.clear();
    unknown_.lots = false;
  }
  if (entry.subject == news::kAlarmsSnapshot && body.flag("first")) {
    alarms_.clear();
    unknown_.alarms = false;
  }
  take_lots(body.list_ref("changed"));
  for (const wire::Message& row : body.list_ref("changed_stations")) {
    stations_[row.text("station")] = row;
  }
  if (entry.subject == news::kAlarmsSnapshot || entry.subject == news::kAlarmChanged) {
    take_alarms(body);
  }
}

/// Processes at a site whose life is over have ended with it, even if no member was left to post
/// it.
void Moment::take_sites(const wire::Message& body) {
  site_view_ = static_cast<std::uint64_t>(body.integer("view"));
  sites_.clear();
  for (const wire::Message& member : body.list("members")) sites_.push_back(life_of(member));
  for (auto& [name, service] : services_) {
    std::erase_if(service.members, [this](ProcessId member) {
      return std::ranges::find(sites_, member.life()) == sites_.end();
    });
  }
}

void Moment::take_service(const wire::Message& body) {
  const ServiceMoment told = service_of(body);
  ServiceMoment& known = services_[body.text("service")];
  const bool is_older = told.group == known.group && told.view < known.view;
  if (!is_older) known = told;
}

/// The last member of a service leaves no member that could post the view without it.
void Moment::take_end(const wire::Message& body) {
  const auto service = services_.find(body.text("program"));
  if (service == services_.end()) return;
  std::erase_if(service->second.members,
                [&body](ProcessId member) { return member.site().value == body.integer("site"); });
}

void Moment::take_lots(const wire::Message::List& rows) {
  for (const wire::Message& row : rows) {
    const std::string lot = row.text("lot");
    const auto known = lots_.find(lot);
    const bool was_past = known != lots_.end() && is_past(known->second.text("state"));
    lots_[lot] = row;
    if (is_past(row.text("state")) && !was_past) past_.push_back(lot);
  }
  while (past_.size() > limits::kPastLots) {
    lots_.erase(past_.front());
    past_.pop_front();
  }
}

void Moment::take_alarms(const wire::Message& body) {
  for (const wire::Message& row : body.list("alarms")) {
    if (row.text("state") == "gone") {
      alarms_.erase(row.text("alarm"));
    } else {
      alarms_[row.text("alarm")] = row;
    }
  }
}

void Moment::let_time_pass(WallTime until) {
  for (auto& [name, alarm] : alarms_) {
    if (alarm.text("state") != "shelved" || until.ns < alarm.integer("shelved_until_ns")) continue;
    const bool is_seen = alarm.has("acknowledged_by");
    alarm.set("state", !alarm.flag("active") ? "returned"
                       : is_seen             ? "acknowledged"
                                             : "unacknowledged");
    alarm.erase("shelved_until_ns");
    alarm.erase("shelved_by");
  }
  at_ = std::max(at_, until);
}

void Moment::omit_lots() {
  lots_.clear();
  past_.clear();
  stations_.clear();
  unknown_.lots = true;
}

wire::Message Moment::to_message() const {
  wire::Message::List sites;
  for (const SiteLife life : sites_) sites.push_back(recorder::to_message(life));
  wire::Message::List services;
  for (const auto& [name, service] : services_) {
    services.push_back(recorder::to_message(name, service));
  }
  wire::Message::List past;
  for (const std::string& lot : past_) {
    wire::Message name;
    past.push_back(name.set("name", lot));
  }
  wire::Message message;
  message.set("number", number_).set("at_ns", at_.ns).set("plant_ms", plant_ms_);
  message.set("site_view", site_view_).set("sites", std::move(sites));
  message.set("services", std::move(services)).set("services_unknown", unknown_.services);
  message.set("lots", values_of(lots_)).set("lots_unknown", unknown_.lots);
  message.set("past", std::move(past)).set("stations", values_of(stations_));
  message.set("alarms", values_of(alarms_)).set("alarms_unknown", unknown_.alarms);
  if (last_note_.has("text")) message.set("last_note", last_note_);
  return message;
}

Result<Moment> Moment::from_message(const wire::Message& message) {
  if (message.list_ref("past").size() > limits::kPastLots) {
    return make_error(Errc::kLimit, "the recorded snapshot has too many completed lots");
  }
  if (!message.has("site_view") || !message.has("lots") || !message.has("alarms")) {
    return make_error(Errc::kMalformed, "invalid recorded snapshot");
  }
  Moment moment;
  moment.number_ = static_cast<std::uint64_t>(message.integer("number"));
  moment.at_ = WallTime{message.integer("at_ns")};
  moment.plant_ms_ = message.integer("plant_ms");
  moment.site_view_ = static_cast<std::uint64_t>(message.integer("site_view"));
  for (const wire::Message& site : message.list_ref("sites"))
    moment.sites_.push_back(life_of(site));
  for (const wire::Message& service : message.list_ref("services")) {
    moment.services_[service.text("service")] = service_of(service);
  }
  for (const wire::Message& lot : message.list_ref("lots")) moment.lots_[lot.text("lot")] = lot;
  for (const wire::Message& lot : message.list_ref("past"))
    moment.past_.push_back(lot.text("name"));
  for (const wire::Message& station : message.list_ref("stations")) {
    moment.stations_[station.text("station")] = station;
  }
  for (const wire::Message& alarm : message.list_ref("alarms")) {
    moment.alarms_[alarm.text("alarm")] = alarm;
  }
  moment.unknown_.services = message.flag("services_unknown");
  moment.unknown_.lots = message.flag("lots_unknown");
  moment.unknown_.alarms = message.flag("alarms_unknown");
  moment.last_note_ = message.message("last_note");
  return moment;
}

}  // namespace cohort::services::recorder
