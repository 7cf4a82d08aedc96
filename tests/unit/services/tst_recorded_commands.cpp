// Goal: the audit trail records every argument of a command, and the old and new value of
// everything that the command changes. This test fails if a new operator command does not record
// them.
// Method: apply each entry in a table of all commands to the real state of its service.
#include <QtTest>

#include "platform/base/levels.h"
#include "platform/base/rng.h"
#include "platform/wire/values.h"
#include "sensors/api.h"
#include "sensors/intake/catalogue_book.h"
#include "sensors/store/memory_store.h"
#include "services/clients/alarms/api.h"
#include "services/clients/authorization/password.h"
#include "services/clients/operators/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/sites/api.h"
#include "services/plant_book/types/limits.h"
#include "services/running/alarms/alarm_table.h"
#include "services/running/charts/chart_table.h"
#include "services/running/operators/state.h"
#include "services/running/scheduling/member/values.h"
#include "services/running/scheduling/queries/answers.h"
#include "services/running/scheduling/queries/command_basis.h"
#include "unit/dispatch/manual_line.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;
using namespace cohort::services::dispatch;
using wire::Message;

namespace {

constexpr std::int64_t kNow = 1'790'000'000'123'000'000;
constexpr PlantTime kHour = stations::kPlantHour;
/// Delay after which a request to a busy vehicle is retried.
constexpr PlantTime kPause = 11 * stations::kPlantMinute;

/// Formats each change as a line such as "priority: normal -> hot". A missing value is shown as
/// "-".
std::vector<std::string> lines_of(const Message::List& changes) {
  std::vector<std::string> lines;
  for (const Message& row : changes) {
    lines.push_back(row.text("value") + ": " + row.text("before", "-") + " -> " +
                    row.text("after", "-"));
  }
  return lines;
}

std::string joined(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) text += "\n  " + line;
  return text;
}

// ---- audit records of submitted commands

/// Returns the audit record that the operators service writes for a command at the given plant
/// level.
Message record_of(const std::string& service, const Message& change, std::uint32_t level) {
  operators::OperatorsState state;
  state.begin(ProcessId{7}, operators::Seal(Bytes(operators::Seal::kKeyBytes, 99)).key());
  Message ask;
  ask.set("change", "ask").set("request", "r").set("from", "p").set("at_ns", kNow);
  ask.set("minutes", 480).set("level", level);
  ask.set("envelope", operators::Person().close(service, change));
  state.apply(ask);
  return state.trail().records().back().fields;
}

/// Returns the string and numeric values (including list elements) that appear in the command but
/// not in its audit record.
std::vector<std::string> missing_in(const std::string& record, const Message& change) {
  std::vector<std::string> missing;
  for (const auto& [name, value] : change.fields()) {
    if (name == "command" || name == "change" || name == "at_ns") continue;
    std::string wanted;
    if (const auto* text = std::get_if<std::string>(&value)) wanted = *text;
    if (const auto* number = std::get_if<std::int64_t>(&value)) {
      const bool is_moment = name.ends_with("_ns");
      wanted = is_moment ? wire::format_timestamp(WallTime{*number}) : std::to_string(*number);
    }
    if (const auto* real = std::get_if<double>(&value))
      wanted = QString::number(*real, 'g', QLocale::FloatingPointShortest).toStdString();
    if (const auto* inner = std::get_if<Message>(&value)) {
      for (std::string& each : missing_in(record, *inner)) missing.push_back(std::move(each));
    }
    if (const auto* list = std::get_if<Message::List>(&value)) {
      for (const Message& row : *list) {
        for (std::string& each : missing_in(record, row)) missing.push_back(std::move(each));
      }
    }
    if (wanted.find('\n') != std::string::npos) wanted = "SHA-256";
    if (record.find(wanted) == std::string::npos) missing.push_back(name + " " + wanted);
  }
  return missing;
}

// ---- service fixtures with state for the commands to modify

stations::PlantModel lithography() {
  stations::PlantModel model = test::bay();
  const auto place_of = [](const auto& list, std::string_view name) {
    return static_cast<std::size_t>(
        std::ranges::find(list, name, [](const auto& each) { return each.name; }) - list.begin());
  };
  const std::size_t coat = place_of(model.recipes, "coat-12");
  const std::size_t track = place_of(model.stations, "TRK1");
  model.resists = {{"AR", {coat}, 2'000, 8 * kHour, {{"first", track, 1'000'000}}}};
  model.reticles = {{"M1", {place_of(model.recipes, "expose-m1")}, 3}};
  return model;
}

Message::List scheduling_changes(const std::vector<Command>& before, const Command& command) {
  PlantBook book(lithography(), Policy::kFifo);
  PlantTime now = 0;
  for (const Command& each : before) book.apply(each, now += kPause);
  const wire::Values values = scheduling::values_of(book.book(), command);
  const Applied applied = book.apply(command, now + kPause);
  if (applied.refused) qWarning("refused: %s", applied.refused->text.c_str());
  const Message answer = scheduling::accepted(applied);
  return scheduling::changes_of(values, book.book(), command, answer);
}

struct Sensors {
  sensors::MemoryStore store;
  sensors::Intake intake{store};
  sensors::CatalogueBook book{store, intake, [](const Error&) {}};

  Message::List change(const sensors::ChangeRequest& request) {
    const Message answer = book.change(wire::to_message(request));
    if (!answer.flag("ok")) qWarning("refused: %s", answer.text("error").c_str());
    return answer.list("changes");
  }
};

sensors::ChangeRequest about(const char* change, const char* sensor = "Ma.flow") {
  sensors::ChangeRequest request;
  request.change = change;
  request.sensor = sensor;
  request.at = WallTime{kNow};
  request.text = "as the manual says";
  request.described = {sensor, "Ma", "flow", "l/min"};
  return request;
}

Message::List sensor_changes(const std::vector<sensors::ChangeRequest>& before,
                             const sensors::ChangeRequest& request) {
  Sensors member;
  for (const auto& each : before) member.change(each);
  return member.change(request);
}

alarms::AlarmChange about_alarm(const char* change) {
  alarms::AlarmChange asked;
  asked.change = change;
  asked.alarm = "station.Ma.1";
  asked.who = "anna";
  asked.reason = "is being repaired";
  asked.at = WallTime{kNow};
  if (asked.change == "shelve") asked.until = WallTime{kNow + 3'600'000'000'000};
  return asked;
}

Message::List alarm_changes(const alarms::AlarmChange& asked) {
  alarms::AlarmTable table;
  const alarms::Cause cause{"station.Ma.1", "Ma", "door open", 2, true};
  static_cast<void>(table.apply(cause, WallTime{1}));
  const auto& [what, alarm, who, reason, until, at, seen] = asked;
  if (what == "unshelve") {
    static_cast<void>(table.shelve(alarm, "otto", "noise", WallTime{kNow + 1'000'000'000}, at));
  }
  const Message change = wire::to_message(asked);
  const wire::Values before = values_of(table, change);
  if (what == "acknowledge") static_cast<void>(table.acknowledge(alarm, who));
  if (what == "shelve") static_cast<void>(table.shelve(alarm, who, reason, until, at));
  if (what == "unshelve") static_cast<void>(table.unshelve(alarm, who, at));
  return changed_values(before, values_of(table, change));
}

/// Builds the daemon's reply to a "sites" query, with one host and one timer setting.
Message plant_with(std::int64_t site, const char* address, std::int64_t heartbeat) {
  Message path;
  path.set("address", address).set("port", 7401);
  Message host;
  host.set("site", site).set("name", "gamma").set("paths", Message::List{path});
  Message timer;
  timer.set("name", "heartbeat").set("value_ms", heartbeat);
  Message plant;
  return plant.set("hosts", Message::List{host}).set("timers", Message::List{timer});
}

sites::Command about_site(const char* command) {
  sites::Command asked;
  asked.command = command;
  asked.reason = "moved";
  if (asked.command == "set-timer") {
    asked.timer = "heartbeat";
    asked.value_ms = 250;
    return asked;
  }
  asked.site = 3;
  if (asked.command == "remove") return asked;
  asked.address = "10.0.0.3";
  asked.port = 7401;
  if (asked.command == "add") asked.name = "gamma";
  return asked;
}

Message::List site_changes(const sites::Command& asked) {
  const Message without = plant_with(9, "10.0.0.9", 200);
  const Message as_it_was = plant_with(3, "10.0.0.2", 200);
  const Message as_it_is = plant_with(3, "10.0.0.3", 250);
  const Message command = wire::to_message(asked);
  return changed_values(sites::values_of(asked.command == "add" ? without : as_it_was, command),
                        sites::values_of(asked.command == "remove" ? without : as_it_is, command));
}

operators::AccountCommand about_user(const char* command) {
  operators::AccountCommand asked;
  asked.command = command;
  const std::string name = command;
  if (name == "approve") asked.number = 12;
  if (name != "approve" && name != "log-out" && name != "change-password") asked.user = "otto";
  if (name == "add-user" || name == "set-roles") asked.roles = "maintainer";
  if (name == "add-user" || name.ends_with("password")) {
    asked.salt = Bytes(operators::kSaltBytes, 7);
    asked.key = operators::Seal(Bytes(operators::Seal::kKeyBytes, 9)).key();
  }
  return asked;
}

/// Fixture with two users: the administrator "anna", who issues the command, and the operator
/// "otto".
struct Desk {
  operators::OperatorsState state;
  int requests = 0;

  Desk() { state.begin(ProcessId{7}, seal(99).key()); }
  static operators::Seal seal(std::uint8_t number) {
    return operators::Seal(Bytes(operators::Seal::kKeyBytes, number));
  }
  Message ask(const Message& envelope, bool second_person = false) {
    Message change;
    change.set("change", "ask").set("request", std::to_string(++requests)).set("from", "p");
    change.set("at_ns", kNow).set("minutes", 480).set("level", kNewestLevel);
    return state.apply(change.set("second_person", second_person).set("envelope", envelope));
  }
  operators::Person person(std::uint8_t session) {
    return {seal(session), [this] { return WallTime{kNow + ++requests}; }};
  }
  void add(const operators::Person& by, const char* name, std::uint8_t number, const char* roles) {
    operators::AccountCommand user = about_user("add-user");
    user.user = name;
    user.roles = roles;
    user.key = seal(number).key();
    user.salt = Bytes(operators::kSaltBytes, number);
    ask(by.close(operators::kGroup, wire::to_message(user)));
    Message body;
    body.set("session", seal(100 + number).key()).set("serial", ++requests);
    Message envelope = seal(number).close(body);
    ask(envelope.set("user", name));
  }
};

Message::List people_changes(operators::AccountCommand asked) {
  Desk desk;
  desk.add({}, "anna", 1, "admin");
  const operators::Person anna = desk.person(101);
  if (asked.command != "add-user") desk.add(anna, "otto", 2, "operator");
  const auto say = [&](const operators::AccountCommand& command) {
    const Message answer = desk.ask(anna.close(operators::kGroup, wire::to_message(command)));
    if (!answer.flag("ok")) qWarning("refused: %s", answer.text("error").c_str());
  };
  if (asked.command == "enable-user") say(about_user("disable-user"));
  if (asked.command == "approve") {
    const Message resolve = scheduling::message_of(ResolveLot{"A1", true, "seen"});
    desk.ask(desk.person(102).close(scheduling::kGroup, resolve), true);
    asked.number = desk.state.trail().last();
  }
  say(asked);
  return desk.state.trail().records().back().fields.list("changes");
}

// ---- table of commands

struct Row {
  std::string service;
  Message change;
  Message::List changes;  ///< Changes reported by the service's real state.
  /// Expected subset of the changes. Empty if the command changes no value.
  std::vector<std::string> expected;
};

/// Returns the commands that advance a lot to its second step and leave it idle and on hold.
std::vector<Command> held_at_second_step(const std::string& lot) {
  PlantBook book(lithography(), Policy::kFifo);
  std::vector<Command> all;
  const auto give = [&](const Command& command) {
    all.push_back(command);
    book.apply(command, static_cast<PlantTime>(all.size()) * kPause);
  };
  const auto first_order = [&book] { return book.book().orders.begin()->first; };
  give(ReleaseLots{"A", 1, lot});
  while (!book.book().orders.empty() && book.book().lot(lot)->step == 1) {
    give(OrderDone{first_order(), 1000, 1000});
  }
  give(HoldLot{lot, "scratch"});
  while (!book.book().orders.empty()) give(OrderFailed{first_order(), true, "busy"});
  return all;
}

void add_scheduling(std::vector<Row>& rows) {
  const std::vector<Command> lot{ReleaseLots{"A", 1, "A1"}};
  const std::vector<Command> held = held_at_second_step("A1");
  const auto add = [&rows](const std::vector<Command>& before, const Command& command,
                           std::vector<std::string> expected) {
    rows.push_back({scheduling::kGroup, scheduling::message_of(command),
                    scheduling_changes(before, command), std::move(expected)});
  };
  add({}, ReleaseLots{"A", 100, ""}, {"new lots: - -> A-001 to A-100"});
  add({ReleaseLots{"A", 1, "A-002"}}, ReleaseLots{"A", 3, ""},
      {"new lots: - -> A-001 A-003 to A-004"});
  add({}, ReleasePlan{"week", 5}, {"planned lots: 0 -> *"});
  add(lot, HoldLot{"A1", "scratch", 3}, {"holds: - -> 1 at step 3: scratch"});
  add(held, ReleaseHold{"A1", 1}, {"holds: 1: scratch -> -"});
  add(held, CancelLot{"A1", "no order"}, {"end: - -> no order"});
  add({}, SetPolicy{"least-setup"}, {"policy: fifo -> least-setup"});
  stations::PlantModel edited = lithography();
  edited.routes.front().steps.push_back(edited.routes.front().steps.front());
  add({UseLevel{2}, lot.front(), HoldLot{"A1", "look"}, OrderFailed{1, true, "busy"},
       ChangeModel{edited}},
      ChangeRoute{"A1", 2, "new process"}, {"step: 1 -> 2", "route: *"});
  add({UseLevel{kNewestLevel}, lot.front(), HoldLot{"A1", "look"}, OrderFailed{1, true, "busy"},
       ChangeModel{edited}},
      UpdateRoutes{"new process"}, {"on earlier route versions: *"});
  add({lot.front(), OrderFailed{1, false, "lost"}}, ResolveLot{"A1", true, "seen"}, {"holds: *"});
  add(held, SplitLot{"A1", 0, "A1b", "test", {3, 4}}, {"wafers in slots: *", "new lots: - -> A1b"});
  std::vector<Command> split = held;
  split.emplace_back(SplitLot{"A1", 0, "A1b", "test", {3, 4}});
  add(split, MergeLot{"A1b", "A1", "test over"}, {"state: held -> merged"});
  add(held, ScrapWafers{"A1", 0, "broken", {25}}, {"wafers in slots: *"});
  add(lot, ExpediteLot{"A1", Priority::kHot, 3'600'000}, {"priority: normal -> hot", "due: *"});
  add({}, SetStation{"TRK1", EquipmentState::kEngineering, "trial"},
      {"state: standby -> engineering", "reason: - -> trial"});
  add({}, DecideReticle{"M1", false, "haze"}, {"state: stored -> quarantined"});
  add({}, AddBottle{"second", "AR", 900'000, kHour}, {"ml: - -> 900", "place: - -> in stock"});
  add({AddBottle{"second", "AR", 900'000, 0}}, PlaceBottle{"second", "TRK2"},
      {"place: in stock -> TRK2"});
  add(lot, WithdrawMove{1, false, "blocked"}, {"withdrawn: - -> blocked"});
  add({}, SetVehicleLevel{"VEH1", "respected"}, {"level: utilized -> respected"});
  add({}, SetRecipe{"coat-12", RecipeState::kOnHold, "bubbles"}, {"state: released -> on-hold"});
  const std::string digest(services::dispatch::limits::kDigestDigits, 'a');
  add({UseLevel{2}},
      ApproveBody{"coat-12", "TRACK-7", stations::BodyFormat::kBinary, 3, digest, "fits", "anna"},
      {"body for TRACK-7: - -> 3 bytes with SHA-256 " + digest, "reason: - -> fits"});
  add(held, ReworkLot{"A1", 1, "rinsed"}, {"step: 2 -> 1", "times sent back: 0 -> 1"});
  stations::PlantModel model = lithography();
  model.products.front().weekly_lots += 1;
  add({}, ChangeModel{model}, {"product " + model.products.front().name + " lots a week: *"});
}

void add_process_rules(std::vector<Row>& rows) {
  std::vector<Command> before = held_at_second_step("A1");
  before.emplace_back(UseLevel{4});
  const auto add = [&](const Command& command, std::vector<std::string> expected) {
    rows.push_back({scheduling::kGroup, scheduling::message_of(command),
                    scheduling_changes(before, command), std::move(expected)});
    before.push_back(command);
  };
  add(SkipStep{"A1", 2, "done by hand"}, {"step: 2 -> 3"});
  add(ReleaseLots{"A", 1, "A2", Priority::kNormal, {2, -kHour, 1}}, {"wafers in slots: - -> 1 2"});
  add(DedicateLot{"A2", 1, "TRK2", "trial"}, {"tool for step 1: - -> TRK2"});
  add(QualifyTool{"TRK1", "coat-12", false, "streaks"}, {"qualified: yes -> no"});
  stations::PlantModel model = lithography();
  stations::Family& tracks = model.families[model.station("TRK1")->family];
  tracks.pm_plans = {{"nozzle", true, 500, 100, kHour}};
  add(ChangeModel{model}, {"family " + tracks.name + " PM nozzle: - -> 60 min every 500 wafers*"});
  add(CompletePm{"TRK1", "nozzle", "replaced"}, {"wafers until PM: 100 -> 500"});
  before = {UseLevel{5}, SetCharts{{{"cd", "TRK1", "coat-12", true}}}, ReleaseLots{"A", 1, "A1"},
            OrderDone{1}, OrderDone{2}};
  add(CommentLot{"A1", "edge chip on wafer 3"}, {});
  add(ImportLots{{{.lot = "OLD", .product = "A", .step = 1, .wafer_slots = {1}}}},
      {"new lots: - -> OLD"});
  add(WaiveChartCheck{"A1", "urgent"}, {"waits for chart: cd -> -"});
  before = held_at_second_step("A1");
  before.emplace_back(UseLevel{5});
  add(LabelLot{"A1", "BOX-1", "2=K-02"}, {"box: - -> BOX-1", "wafer ID in slot 2: - -> K-02"});
}

void add_manual_jobs(std::vector<Row>& rows) {
  PlantBook book(manual_line::manual_model(), Policy::kFifo);
  book.apply(UseLevel{kNewestLevel}, 0);
  book.apply(ReleaseLots{"P", 1, "A1"}, 0);
  const auto add = [&](const Command& command, std::vector<std::string> expected) {
    const wire::Values values = scheduling::values_of(book.book(), command);
    const Message answer = scheduling::accepted(book.apply(command, 0));
    rows.push_back({scheduling::kGroup, scheduling::message_of(command),
                    scheduling::changes_of(values, book.book(), command, answer),
                    std::move(expected)});
  };
  add(EditRoute{.lot = "A1", .step = 4, .reason = "trial", .recipes = "expose"},
      {"route: route route -> a private route based on route"});
  const TrackIn track_in{.lot = "A1", .station = "WET-1", .operations = "10"};
  add(track_in, {"state: waiting -> processing"});
  add(AbortStep{"A1", 1, 0, true, "wrong box"}, {"state: processing -> waiting"});
  book.apply(track_in, 0);
  add(TrackOut{"A1", 1}, {"step: 1 -> 2"});
  const CorrectStep fix{.lot = "A1", .step = 1, .station = "WET-2", .reason = "typo"};
  book.apply(
      LoadRecords{scheduling::read_basis(book.book(), nullptr, scheduling::message_of(fix))->basis},
      0);
  add(fix, {"corrected: - -> op 10: tool WET-2 (was WET-1)"});
  add(SetAttributes{"A1", "customer=ACME"}, {"attribute customer: - -> ACME"});
  add(BlockMaterial{"R-1", "gel"}, {"blocked: - -> gel"});
  add(UnblockMaterial{"R-1", "tested"}, {"blocked: gel -> -"});
  add(SetMaterialExpiry{"R-1", kHour}, {"expires: *"});
  book.apply(ReleaseLots{"P", 1, "A2", Priority::kNormal, {.step = 5}}, 0);
  book.apply(SkipStep{"A2", 5, "not needed"}, 0);
  add(ShipLot{"A2", "ACME"}, {"shipped to: - -> ACME"});
  add(UndoTrackOut{"A1", 1, "too early"}, {"step: 2 -> 1", "state: waiting -> held"});
  book.apply(NoteDataLoss{1, true}, 0);
  add(ResumePlant{"", "model checked"}, {"paused: yes -> no"});
  book.apply(RecordLostPeriod{"restore", kNow, kNow + 60'000'000'000}, 0);
  add(CloseLostPeriod{1, "travelers entered"},
      {"period from 2026-09-21 14:13:20 UTC to 2026-09-21 14:14:20 UTC: open -> closed"});
}

void add_sensors(std::vector<Row>& rows) {
  using Request = sensors::ChangeRequest;
  const auto add = [&rows](const std::vector<Request>& before, const Request& request,
                           std::vector<std::string> expected) {
    rows.push_back({sensors::protocol::kGroup, wire::to_message(request),
                    sensor_changes(before, request), std::move(expected)});
  };
  Request limits = about("set-limits");
  limits.low = 1.5;
  limits.high = 20.25;
  Request narrower = limits;
  narrower.high = 19;
  add({limits}, narrower, {"high: 20.25 -> 19"});
  add({limits}, about("remove-limits"), {"low: 1.5 -> -", "high: 20.25 -> -"});
  Request note = about("annotate");
  note.from = WallTime{kNow};
  add({}, note, {});
  Request correction = about("correct");
  correction.time = WallTime{kNow - 1};
  correction.value = 612.5;
  correction.instead_of = 600.8468;
  add({about("add-sensor")}, correction, {"value: 600.8468 -> 612.5"});
  add({}, about("add-sensor"), {"name: - -> Ma.flow", "unit: - -> l/min"});
  Request sum = about("derive-sensor", "Ma.both");
  sum.function = "sum";
  sum.parts = {{"Ma.one", 1}, {"Ma.two", -1}};
  add({about("add-sensor", "Ma.one"), about("add-sensor", "Ma.two")}, sum,
      {"derived: - -> 1 x Ma.one + -1 x Ma.two"});
  Request name = about("rename-sensor");
  name.name = "Ma.argon";
  add({}, name, {"name: Ma.flow -> Ma.argon"});
  Request scale = about("rescale-sensor");
  scale.factor = 0.5;
  scale.offset = 3;
  add({}, scale, {"factor: 1 -> 0.5", "offset: 0 -> 3"});
  add({}, about("retire-sensor"), {"retired: no -> yes"});
  add({about("retire-sensor")}, about("restore-sensor"), {"retired: yes -> no"});
  Request import = about("import", "");
  import.importer = ProcessId::make({SiteId{1}, Incarnation{1}}, 4);
  import.described = {};
  add({}, import, {});
  import.stretches = {{"Ma.flow", WallTime{1}, WallTime{kNow}}};
  add({}, import, {"import: - -> 1"});
  Request withdrawal = about("withdraw");
  withdrawal.from = WallTime{1};
  withdrawal.to = WallTime{kNow};
  add({about("add-sensor")}, withdrawal, {"readings: stored -> taken back"});
}

void add_references(std::vector<Row>& rows) {
  Sensors member;
  const sensors::ReferenceSet set{.station = "Ma",
                                  .first_run = "R1",
                                  .from = {kNow - 1},
                                  .to = {kNow},
                                  .excluded_runs = {"R4"},
                                  .run_count = 9};
  for (const auto& [name, expected] : {std::pair(sensors::kSaveReference, "first_run: - -> R1"),
                                       std::pair(sensors::kRemoveReference, "runs: 9 -> -")}) {
    Message change = wire::to_message(set);
    change.set("change", name);
    rows.push_back({sensors::protocol::kGroup,
                    change,
                    member.book.change(change).list("changes"),
                    {expected}});
  }
}

void add_charts(std::vector<Row>& rows) {
  charts::ChartTable table;
  const auto add = [&](const wire::Message& command, const char* expected) {
    rows.push_back({charts::kGroup, command, table.apply(command).list("changes"), {expected}});
  };
  add(charts::to_update(charts::SaveChart{{"flow", {{"Ma.flow"}}, {{5, 1}}, true, {kNow}}}),
      "sensor: - -> Ma.flow");
  add(charts::to_update(charts::RemoveChart{"flow"}), "chart: flow -> -");
}

std::vector<Row> all_commands() {
  std::vector<Row> rows;
  add_scheduling(rows);
  add_process_rules(rows);
  add_manual_jobs(rows);
  add_sensors(rows);
  add_references(rows);
  add_charts(rows);
  const std::pair<const char*, const char*> of_alarms[] = {
      {"acknowledge", "state: unacknowledged -> acknowledged"},
      {"shelve", "shelved until: - -> 2026-09-21 15:13:20.123 UTC"},
      {"unshelve", "shelved by: otto: noise -> -"}};
  for (const auto& [change, expected] : of_alarms) {
    const alarms::AlarmChange asked = about_alarm(change);
    rows.push_back({alarms::kGroup, wire::to_message(asked), alarm_changes(asked), {expected}});
  }
  const std::pair<const char*, const char*> of_sites[] = {
      {"add", "address: - -> 10.0.0.3:7401"},
      {"remove", "address: 10.0.0.2:7401 -> -"},
      {"address", "address: 10.0.0.2:7401 -> 10.0.0.3:7401"},
      {"set-timer", "heartbeat: 200 ms -> 250 ms"}};
  for (const auto& [command, expected] : of_sites) {
    const sites::Command asked = about_site(command);
    rows.push_back({sites::kService, wire::to_message(asked), site_changes(asked), {expected}});
  }
  const std::pair<const char*, const char*> of_people[] = {
      {"log-out", "sessions: 1 -> 0"},
      {"change-password", "password: *"},
      {"approve", "approved by: - -> anna"},
      {"add-user", "roles: - -> maintainer"},
      {"set-roles", "roles: operator -> maintainer"},
      {"set-password", "password: *"},
      {"disable-user", "disabled: no -> yes"},
      {"enable-user", "disabled: yes -> no"},
      {"remove-user", "user: otto -> -"}};
  for (const auto& [command, expected] : of_people) {
    const operators::AccountCommand asked = about_user(command);
    rows.push_back({operators::kGroup, wire::to_message(asked), people_changes(asked), {expected}});
  }
  return rows;
}

/// Returns true for services whose changes depend on running processes or stations. Their commands
/// are covered by tst_remote_execution, tst_station_service and tst_recorder.
bool has_a_test_of_its_own(std::string_view service) {
  return service == "remote-execution" || service == "emulsion" || service == "processing" ||
         service == "recorder";
}

bool is_among(const std::vector<std::string>& lines, const std::string& expected) {
  const bool is_open = expected.ends_with('*');
  const std::string begin = expected.substr(0, expected.size() - (is_open ? 1 : 0));
  return std::ranges::any_of(lines, [&](const std::string& line) {
    return is_open ? line.starts_with(begin) : line == begin;
  });
}

}  // namespace

class TstRecordedCommands : public QObject {
  Q_OBJECT
  std::vector<Row> rows_ = all_commands();

 private slots:
  void everyCommand_isInTheTable() {
    for (const services::catalog::Command& known : services::catalog::all_commands()) {
      if (has_a_test_of_its_own(known.service)) continue;
      if (known.message == services::scheduling::kRecordRequestCommand ||
          known.message == ConfirmClock::kCommand)
        continue;  // These change no value.
      const bool found = std::ranges::any_of(rows_, [&](const Row& row) {
        return row.service == known.service &&
               operators::command_of(row.service, row.change) == known.message;
      });
      const std::string name = std::string(known.service) + " " + std::string(known.message);
      QVERIFY2(found, (name + ": give it a row that says which values it changes").c_str());
    }
  }

  void everyCommand_recordsWhatItChanges() {
    for (const Row& row : rows_) {
      const std::vector<std::string> lines = lines_of(row.changes);
      const std::string name = row.service + " " + operators::command_of(row.service, row.change);
      if (row.expected.empty()) QVERIFY2(lines.empty(), (name + joined(lines)).c_str());
      for (const std::string& expected : row.expected) {
        const std::string text = name + " has no '" + expected + "' among" + joined(lines);
        QVERIFY2(is_among(lines, expected), text.c_str());
      }
    }
  }

  void everyRecord_hasAllThatTheCommandSays_andTheReasonByItself() {
    for (const Row& row : rows_) {
      const Message record = record_of(row.service, row.change, kNewestLevel);
      const std::string name = row.service + " " + operators::command_of(row.service, row.change);
      const std::string what = record.text("what");
      const std::string reason = record.text("reason");
      const auto missing = missing_in(what + "\n" + reason, row.change);
      QVERIFY2(missing.empty(), (name + ": " + what + " lacks" + joined(missing)).c_str());
      QVERIFY2(what.find("_ns") == std::string::npos, what.c_str());
      const bool is_note = name == "sensors annotate";
      const std::string given = row.change.text(row.service == "sensors" ? "text" : "reason");
      if (!is_note) QCOMPARE(reason, given);
      QVERIFY2(given.empty() || is_note || what.find(given) == std::string::npos, what.c_str());
    }
  }

  void list_isRecordedWithAllItsItems() {
    const Message change =
        scheduling::message_of(TrackOut{.lot = "A1", .step = 2, .values = "a@1=9,10\nb=pass"});
    QCOMPARE(record_of(scheduling::kGroup, change, kNewestLevel).text("what"),
             "lot A1, step 2, values (a@1=9,10; b=pass)");
  }

  void plantWithAnOldHost_writesRecordsAsThatDoes() {
    Message change;
    change.set("change", "shelve").set("alarm", "a").set("reason", "r").set("until_ns", kNow);
    change.set("low", 1.5).set("slots", Message::List{Message().set("slot", 3)});
    const Message record = record_of("alarms", change, kFirstLevel);
    QCOMPARE(record.text("what"), "alarm a, until_ns " + std::to_string(kNow));
    QCOMPARE(record.text("reason"), std::string("r"));
  }

  void outcome_hasTheChanges_andTheTrailIsSound() {
    operators::OperatorsState state;
    state.begin(ProcessId{7}, operators::Seal(Bytes(operators::Seal::kKeyBytes, 99)).key());
    Message ask;
    const Message hold = scheduling::message_of(HoldLot{"A1", "scratch"});
    ask.set("change", "ask").set("request", "r").set("level", kNewestLevel);
    ask.set("envelope", operators::Person().close(scheduling::kGroup, hold));
    const std::int64_t number = state.apply(ask).integer("number");
    const Message::List changes =
        changed_values(wire::Values().set("state", "waiting"), wire::Values().set("state", "held"));
    Message outcome;
    outcome.set("change", "outcome").set("number", number).set("outcome", "done");
    state.apply(outcome.set("changes", changes));
    operators::ChainCheck check;
    for (const operators::Record& record : state.trail().records()) {
      QVERIFY(check.next(line_of(record)).has_value());
    }
    const operators::Record& last = state.trail().records().back();
    QVERIFY(
        line_of(last).find(R"("changes":[{"value":"state","before":"waiting","after":"held"}])") !=
        std::string::npos);
    operators::OperatorsState copy;
    QVERIFY(copy.decode(state.encode()).has_value());
  }

  void changes_areAllThere_orCounted_andNeverTooLong() {
    Rng random(29);
    for (int round = 0; round < 300; ++round) {
      wire::Values before;
      wire::Values after;
      const std::size_t count = random.below(80);
      std::size_t different = 0;
      for (std::size_t i = 0; i < count; ++i) {
        const std::string name = "value " + std::to_string(i);
        const std::string text = "前" + std::string(random.below(400), 'x');
        const bool changes = random.below(2) == 0;
        before.set(name, text);
        if (changes) ++different;
        if (!changes || random.below(3) > 0) after.set(name, changes ? "後" + text : text);
      }
      const Message::List rows = changed_values(before, after);
      const bool is_cut = !rows.empty() && rows.back().text("value").ends_with(" more values");
      const std::size_t left_out = is_cut ? std::stoul(rows.back().text("value")) : std::size_t{0};
      QCOMPARE(rows.size() - (is_cut ? 1 : 0) + left_out, different);
      Message whole;
      QVERIFY(whole.set("changes", rows).encoded_size() <= wire::kChangesBytes + 32);
      // Truncation must not split a UTF-8 character.
      QVERIFY(whole.to_json().find("ufffd") == std::string::npos);
    }
  }
};

QTEST_GUILESS_MAIN(TstRecordedCommands)
#include "tst_recorded_commands.moc"
