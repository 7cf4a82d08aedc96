#include "services/programs/cli/console_recording.h"

#include <nlohmann/json.hpp>

#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using nlohmann::json;
using services::recorder::Entry;
using services::recorder::Moment;
using wire::Message;
namespace news = services::news;
namespace playback = services::playback;

constexpr std::int64_t kNsPerMs = 1'000'000;
constexpr int kPeriod_ms = 60'000;  ///< a recording is not stale because nothing happened

json line_of(WallTime at, std::string_view kind) {
  return {{"at", at.ns / kNsPerMs}, {"kind", kind}};
}

json event_line(WallTime at, const playback::SitesEvent& event) {
  json line = line_of(at, "sites");
  line["view"] = event.view;
  line["members"] = event.members;
  line["departed"] = event.departed;
  return line;
}

json event_line(WallTime at, const playback::GroupEvent& event) {
  json line = line_of(at, "view");
  line["group"] = event.name;
  line["id"] = event.id;
  line["view"] = event.view;
  line["members"] = event.members;
  line["departed"] = json::array();
  for (const auto& [member, reason] : event.departed) line["departed"].push_back({member, reason});
  return line;
}

json event_line(WallTime /*at*/, const playback::CommandEvent& event) {
  json line = line_of(event.at, "command");
  line["id"] = std::to_string(event.entry);
  line["action"] = event.action;
  line["phase"] = event.phase;
  line["target"] = event.target;
  if (event.site != 0) line["site"] = event.site;
  line["user"] = event.user;
  line["reason"] = event.reason;
  line["sent_ms"] = event.at.ns / kNsPerMs;
  line["answer"] = event.error;
  return line;
}

json lot_row(const std::string& name, const Message& lot) {
  json row{{"lot", name},
           {"product", lot.text("product")},
           {"step", lot.integer("step")},
           {"done", lot.integer("steps_done")},
           {"stage", playback::stage_of(lot.text("state"))},
           {"station", lot.text("station")},
           {"area", lot.text("area")},
           {"released_ms", lot.integer("released_ms")},
           {"finished_ms", lot.integer("finished_ms")},
           {"held", lot.text("hold_reason")}};
  for (const char* text : {"state", "priority", "carrier", "parent", "into", "route"}) {
    if (!lot.text(text).empty()) row[text] = lot.text(text);
  }
  for (const char* number : {"due_ms", "deadline_ms", "since_ms", "steps", "pass", "wafers",
                             "wait_until_ms", "route_version"}) {
    if (lot.integer(number) != 0) row[number] = lot.integer(number);
  }
  for (const char* flag : {"out", "outcome_unknown"}) {
    if (lot.flag(flag)) row[flag] = true;
  }
  return row;
}

json station_row(const Message& station) {
  json row{{"station", station.text("station")}, {"kind", station.text("kind")},
           {"area", station.text("area")},       {"state", station.text("state")},
           {"step", station.integer("step")},    {"product", station.text("product")}};
  row["since_ms"] = station.integer(station.has("since_ms") ? "since_ms" : "state_since_ms");
  if (station.has("family")) row["family"] = station.text("family");
  row["lots"] = json::array();
  for (const Message& lot : station.list("lots")) row["lots"].push_back(lot.text("name"));
  const Message second_job = station.message("next_job");
  for (const Message& lot : second_job.list("lots")) row["second_lots"].push_back(lot.text("name"));
  return row;
}

}  // namespace

ConsoleRecording::ConsoleRecording(const config::PlantFile& plant, Write write,
                                   Duration table_every)
    : plant_(plant), write_(std::move(write)), table_every_(table_every) {}

void ConsoleRecording::begin(const Moment& moment, WallTime at) {
  moment_ = moment;
  moment_.let_time_pass(at);
  json plant = line_of(moment_.at(), "plant");
  plant["name"] = plant_.plant.name;
  plant["clock_factor"] = plant_.plant.clock_factor;
  plant["period_ms"] = kPeriod_ms;
  for (const config::Site& site : plant_.sites) {
    plant["sites"].push_back({{"number", site.number.value},
                              {"name", site.name},
                              {"address", site.address + ":" + std::to_string(site.port)}});
  }
  for (const config::Service& service : plant_.services) {
    json sites = json::array();
    for (const SiteId site : service.sites) sites.push_back(site.value);
    plant["services"].push_back(
        {{"name", service.name}, {"sites", sites}, {"minimum", service.minimum}});
  }
  write_(plant.dump());
  json link = line_of(moment_.at(), "link");
  link["linked"] = true;
  link["site"] = plant_.sites.front().number.value;
  write_(link.dump());
  json serving = line_of(moment_.at(), "serving");
  serving["serving"] = true;
  write_(serving.dump());
  write_events(playback::events_of_snapshot(moment_.to_message()));
  write_tables();
}

void ConsoleRecording::add(const Entry& entry) {
  moment_.apply(entry);
  write_events(playback::events_of_entry(entry));
  write_news(entry);
  if (entry.at.ns - tables_at_.ns >= table_every_.count()) write_tables();
}

void ConsoleRecording::end() {
  write_tables();
}

void ConsoleRecording::write_tables() {
  tables_at_ = moment_.at();
  write_lots();
  write_figures();
}

void ConsoleRecording::write_lots() {
  json line = line_of(moment_.at(), "lots");
  line["lots"] = json::array();
  for (const auto& [name, lot] : moment_.lots()) line["lots"].push_back(lot_row(name, lot));
  write_(line.dump(-1, ' ', false, json::error_handler_t::replace));
}

void ConsoleRecording::write_figures() {
  playback::LotTotals totals;
  for (const auto& [name, lot] : moment_.lots()) totals.add(lot);
  json line = line_of(moment_.at(), "figures");
  line["plant_ms"] = moment_.plant_ms();
  line["released"] = totals.released;
  if (totals.split > 0) line["split"] = totals.split;
  line["finished"] = totals.finished;
  line["cancelled"] = totals.cancelled;
  if (totals.finished > 0) line["mean_cycle_ms"] = totals.mean_cycle_ms();
  line["held"] = totals.held;
  line["totals_unknown"] = true;
  line["stations"] = json::array();
  for (const auto& [name, station] : moment_.stations()) {
    line["stations"].push_back(station_row(station));
  }
  write_(line.dump(-1, ' ', false, json::error_handler_t::replace));
}

void ConsoleRecording::write_events(const std::vector<playback::Event>& events) {
  const auto to_line = [at = moment_.at()](const auto& event) { return event_line(at, event); };
  for (const playback::Event& event : events) {
    write_(std::visit(to_line, event).dump(-1, ' ', false, json::error_handler_t::replace));
  }
}

void ConsoleRecording::write_news(const Entry& entry) {
  json line = line_of(entry.at, "news");
  line["number"] = entry.number;
  line["posted"] = entry.at.ns / kNsPerMs;
  line["subject"] = entry.subject;
  line["fields"] = json::array();
  const Message said = news::for_people(entry.body);
  for (const auto& [name, value] : said.fields()) {
    line["fields"].push_back({name, field_text(said, name)});
  }
  if (entry.subject == news::kAlarmChanged) line["alarms"] = news::changed_alarms(entry.body);
  write_(line.dump(-1, ' ', false, json::error_handler_t::replace));
}

}  // namespace cohort::cli
