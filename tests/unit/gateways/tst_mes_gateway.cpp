// Goal: what the OpenAPI document says is what is answered, by any member, and a repeated request
// does nothing twice. Method: scheduling and two gateways on three sites of a plant in memory;
// every answer is held against the document.
#include "services/gateways/mes/gateway.h"

#include <QtTest>

#include "platform/store/memory_store.h"
#include "services/dispatch/types/limits.h"
#include "services/gate/password.h"
#include "services/gateways/mes/api_document.h"
#include "services/gateways/mes/repeats.h"
#include "services/operators/service.h"
#include "services/scheduling/member/service.h"
#include "unit/dispatch/manual_line.h"
#include "unit/services/service_plant.h"

using namespace cohort;
using namespace cohort::services::gateways;
using nlohmann::json;
using GatewayMember = test::Member<MesGateway>;
using SchedulingMember = test::Member<services::scheduling::SchedulingService>;
using OperatorsMember = test::Member<services::operators::OperatorsService>;
namespace operators = services::operators;

namespace {

const std::string kHash(64, 'a');

/// No secrets here: a token's hash is itself, filled up.
std::string hash(std::string_view text) {
  std::string digits;
  for (const char c : text) digits += "0123456789abcdef"[static_cast<unsigned char>(c) % 16];
  digits.resize(64, 'a');
  return digits;
}

Accounts accounts() {
  return *Accounts::parse(
      "# ours\nhost operator " + hash("host") + "\nwatch reader " + hash("watch") + "\n", "test");
}

task::Task<void> ask(MesGateway* gateway, HttpRequest request,
                     std::shared_ptr<std::optional<HttpResponse>> response) {
  *response = co_await gateway->answer(std::move(request));
}

constexpr const char* kPassword = "correct horse";

task::Task<void> add_user(client::Process* process, std::shared_ptr<bool> done) {
  const Bytes salt(operators::kSaltBytes, 3);
  client::Message change;
  change.set("command", "add-user").set("user", "mes").set("roles", "admin").set("salt", salt);
  change.set("key", operators::password_seal(kPassword, salt)->key());
  const auto added = co_await operators::command(*process, operators::kGroup, std::move(change),
                                                 operators::Person());
  *done = added && added->has_value();
}

/// Ends all sessions of the gateway's user, as a clock does that is set forward.
task::Task<void> end_sessions(client::Process* process, WallTime now, std::shared_ptr<bool> done) {
  const operators::Seal session(operators::random_bytes(operators::Seal::kKeyBytes));
  const auto in = co_await operators::log_in(*process, "mes", kPassword, session, now);
  if (!in) co_return;
  const Bytes salt(operators::kSaltBytes, 7);
  client::Message change;
  change.set("command", "set-password").set("user", "mes").set("salt", salt);
  change.set("key", operators::password_seal(kPassword, salt)->key());
  const operators::Person person(session, [now] { return now; });
  const auto ended =
      co_await operators::command(*process, operators::kGroup, std::move(change), person);
  *done = ended && ended->has_value();
}

}  // namespace

class TstMesGateway : public QObject {
  Q_OBJECT

  std::unique_ptr<test::Machines> machines_;  ///< Must outlive the plant.
  std::unique_ptr<test::Plant> plant_;
  std::vector<std::shared_ptr<GatewayMember>> gateways_;
  std::vector<std::shared_ptr<SchedulingMember>> schedulers_;
  std::vector<std::shared_ptr<OperatorsMember>> operators_;
  bool has_operators_ = false;
  stations::PlantModel model_;
  Accounts accounts_ = accounts();

  /// `places`: the sites that are to have a member.
  void add_scheduler(std::uint16_t site, std::vector<SiteId> places = {}) {
    const auto member = std::make_shared<SchedulingMember>();
    member->app = &plant_->open(site, "scheduling");
    test::App* const app = member->app;
    const auto log = app->keep(std::make_shared<store::MemoryStore>(
        std::make_shared<store::MemoryStore::Disk>(),
        [app](std::function<void()> function) { app->scheduler().post(function); }));
    services::scheduling::SchedulingService::Options options;
    options.member = test::options_of(member, *plant_, "scheduling", site);
    options.member.closed = has_operators_;
    options.member.sites = std::move(places);
    options.model = model_;
    member->service = app->keep(std::make_shared<services::scheduling::SchedulingService>(
        app->process(), std::move(options), *log));
    app->spawn(test::start_member(member));
    schedulers_.push_back(member);
  }

  void add_operators(std::uint16_t site) {
    const auto member = std::make_shared<OperatorsMember>();
    member->app = &plant_->open(site, "operators");
    operators::OperatorsService::Options options;
    options.member = test::options_of(member, *plant_, operators::kGroup, site);
    member->service = member->app->keep(
        std::make_shared<operators::OperatorsService>(member->app->process(), std::move(options)));
    member->app->spawn(test::start_member(member));
    operators_.push_back(member);
  }

  void add_gateway(std::uint16_t site, double requests_per_second) {
    const auto member = std::make_shared<GatewayMember>();
    member->app = &plant_->open(site, "mes-gateway");
    MesGateway::Options options;
    options.member = test::options_of(member, *plant_, "mes-gateway", site);
    options.minimums = {{"scheduling", 2}};
    options.requests_per_second = requests_per_second;
    options.accounts = [this]() -> const Accounts& { return accounts_; };
    options.hash = hash;
    if (has_operators_ && site == 1) options.user = "mes";
    options.password = kPassword;
    options.calendar = services::catalog::Calendar::in_zone(site == 1 ? "Asia/Taipei" : "Mars");
    member->service =
        member->app->keep(std::make_shared<MesGateway>(member->app->process(), std::move(options)));
    member->app->spawn(test::start_member(member));
    gateways_.push_back(member);
  }

  void set_up(bool with_scheduling = true, double requests_per_second = 1000,
              std::uint32_t level = kNewestLevel) {
    gateways_.clear();
    schedulers_.clear();
    operators_.clear();
    plant_ = std::make_unique<test::Plant>(std::uint16_t{3}, level);
    for (std::uint16_t site = 1; has_operators_ && site <= 3; ++site) add_operators(site);
    for (std::uint16_t site = 1; with_scheduling && site <= 3; ++site) add_scheduler(site);
    add_gateway(1, requests_per_second);
    add_gateway(2, requests_per_second);
    QVERIFY(plant_->run_until(
        [this] {
          return std::ranges::all_of(gateways_, [](auto& m) { return m->up(); }) &&
                 std::ranges::all_of(
                     schedulers_, [](auto& m) { return m->up() && m->service->state().is_open(); });
        },
        seconds(60)));
  }

  HttpResponse send(std::size_t gateway, HttpRequest request) {
    const auto response = std::make_shared<std::optional<HttpResponse>>();
    gateways_[gateway]->app->spawn(
        ask(gateways_[gateway]->service.get(), std::move(request), response));
    if (!plant_->run_until([&] { return response->has_value(); }, seconds(60))) return {0, "", ""};
    return **response;
  }

  static HttpRequest request(const std::string& method, std::vector<std::string> path,
                             std::string body = {}) {
    HttpRequest made;
    made.method = method;
    made.path = std::move(path);
    made.token = "host";
    made.body = std::move(body);
    return made;
  }

  /// The answer's JSON, once it is what the document says of that status.
  json expect(std::size_t gateway, const HttpRequest& asked, int status) {
    const HttpResponse response = send(gateway, asked);
    const json body = json::parse(response.body, nullptr, false);
    const auto report = [&](const std::string& why) {
      QTest::qFail((why + ": " + std::to_string(response.status) + " " + response.body).c_str(),
                   __FILE__, __LINE__);
      return json::object();
    };
    if (response.status != status) return report("another status than " + std::to_string(status));
    const ApiDocument& document = ApiDocument::get();
    json schema = document.content().at("/components/schemas/Problem"_json_pointer);
    if (status < 400) {
      const auto operation = document.find(asked.method, asked.path);
      schema = operation->described->at("responses").at(std::to_string(status));
      if (schema.contains("$ref"))
        schema = document.content().at(
            json::json_pointer(schema.at("$ref").get<std::string>().substr(1)));
      schema = schema.at("content").at("application/json").at("schema");
    }
    const auto sound = document.check(schema, body, "the answer");
    return sound ? body : report(sound.error().text);
  }

  json change(const std::string& lot, const std::string& what, const json& body, int status) {
    return expect(0, request("POST", {"v1", "lots", lot, what}, body.dump()), status);
  }

  json post(std::size_t gateway, const std::string& key, const std::vector<std::string>& path,
            const json& body, int status) {
    HttpRequest keyed = request("POST", {"v1", "lots"}, body.dump());
    keyed.path.insert(keyed.path.end(), path.begin(), path.end());
    keyed.key = key;
    return expect(gateway, keyed, status);
  }

  /// Starts a plant at the newest level in which new lots stay where they are.
  void set_up_with_busy_vehicle() {
    set_up();
    const auto& book = schedulers_.front()->service->state().book().book();
    QVERIFY(plant_->run_until([&book] { return book.level == kNewestLevel; }, seconds(60)));
    post(0, "", {}, {{"product", "Pa"}, {"lot", "on-vehicle"}}, 201);
  }

  json list(std::vector<std::string> path, const decltype(HttpRequest::query)& query,
            int status = 200) {
    path.insert(path.begin(), "v1");
    HttpRequest asked = request("GET", std::move(path));
    asked.query = query;
    return expect(0, asked, status);
  }

  json change_station(const std::string& key, const std::string& station, const std::string& what,
                      const json& body, int status) {
    HttpRequest keyed = request("POST", {"v1", "stations", station, what}, body.dump());
    keyed.key = key;
    return expect(0, keyed, status);
  }

  /// Posts with a key to a path below /v1, given with slashes.
  json keyed(const std::string& key, const QString& path, const json& body, int status) {
    HttpRequest asked = request("POST", {"v1"}, body.dump());
    for (const QString& part : path.split('/')) asked.path.push_back(part.toStdString());
    asked.key = key;
    return expect(0, asked, status);
  }

 private slots:
  void init() { model_ = test::mini_fab(); }

  void dueDate_isInThePlantsZone_andIsReturnedInUtc() {
    set_up_with_busy_vehicle();  // The plant's clocks start in 1970.
    const json start{{"product", "Pa"}, {"lot", "L"}, {"due", "1970-01-10"}};
    QVERIFY(post(0, "", {}, start, 201)["due_utc"] == "1970-01-10T15:59:59Z");
    post(0, "", {}, start, 200);
    post(0, "", {}, {{"product", "Pa"}, {"lot", "L"}, {"due", "1970-01-11"}}, 409);
    post(0, "k1", {"L", "expedite"}, {{"due", "1970-02-01 14:00"}}, 200);
    change("L", "hold", {{"reason", "test"}}, 200);
    json lot = list({"lots", "L"}, {});
    QVERIFY(lot["due_utc"] == "1970-02-01T06:00:00Z" && lot.contains("due_ms"));
    const std::string why = lot["why"];
    QVERIFY2(why.contains("since 1970-01-01 ") && why.contains(" +08:00"), why.c_str());
    QVERIFY(list({"stations"}, {}).contains("plant_time_utc"));
    post(0, "k2", {"L", "expedite"}, {{"due", "soon"}}, 422);
    // A gateway that does not know the zone must not guess.
    post(1, "k3", {"L", "expedite"}, {{"due", "1970-02-02"}}, 503);
  }

  void lists_areFilteredAndPaged() {
    set_up_with_busy_vehicle();
    const json lot = post(0, "", {}, {{"product", "Pb"}, {"lot", "B1"}, {"priority", "hot"}}, 201);
    post(0, "", {}, {{"product", "Pb"}, {"lot", "B2"}}, 201);
    json page = list({"lots"}, {{"product", "Pb"}, {"offset", "1"}});
    QVERIFY(page["total"] == 2 && page["lots"].size() == 1 && page["lots"][0]["lot"] == "B2");
    QVERIFY(list({"lots"}, {{"priority", "hot"}, {"area", lot.at("area")}})["total"] == 1);
    const std::string furnaces = list({"stations", "Ma"}, {})["family"];
    const json stepper = list({"stations", "Me"}, {});
    QVERIFY(list({"lots"}, {{"family", furnaces}})["total"] == 3);
    for (const char* filter : {"family", "area"}) {
      QVERIFY(list({"lots"}, {{filter, stepper.at(filter)}})["total"] == 0);
      QVERIFY(list({"stations"}, {{filter, stepper.at(filter)}})["total"] == 1);
    }
    page = list({"stations"}, {{"family", furnaces}, {"limit", "1"}});
    QVERIFY(page["total"] == 2 && page["stations"].size() == 1);
    QVERIFY(list({"stations"}, {{"state", "engineering"}})["total"] == 0);
    QVERIFY(list({"jobs"}, {{"kind", "move"}})["total"] == 1);
    QVERIFY(list({"jobs"}, {{"kind", "step"}})["total"] == 0);
    QVERIFY(list({"jobs"}, {{"station", "Ma"}})["total"] == 0);
    QVERIFY(list({"jobs"}, {{"family", furnaces}})["total"] == 0);
    QVERIFY(list({"transport", "waiting"}, {{"from", lot.at("area")}})["total"] == 2);
    QVERIFY(list({"transport", "waiting"}, {{"to", lot.at("area")}})["total"] == 0);
    for (const char* path : {"lots", "stations", "jobs"}) list({path}, {{"family", "typo"}}, 422);
    list({"lots"}, {{"product", "Pb"}, {"state", "finished"}}, 422);
  }

  void processRules_ofALot_areChangedAndShown() {
    set_up_with_busy_vehicle();
    json start = {{"product", "Pa"}, {"lot", "L"}, {"wafers", 7}, {"step", 2}, {"due_in_ms", -9}};
    json lot = post(0, "", {}, start, 201);
    QVERIFY(lot["wafers"] == 7 && lot["step"] == 2 && lot["due_ms"] < lot["released_ms"]);
    post(1, "", {}, start, 200);
    start["wafers"] = 8;
    post(1, "", {}, start, 409);
    for (int repeat = 0; repeat < 2; ++repeat) {
      lot = change("L", "skip-step", {{"step", 2}, {"reason", "x"}}, 200);
      QVERIFY(lot["step"] == 3 && lot["steps_done"] == 1);
      QVERIFY(lot["history"].back()["skip_reason"] == "x (host)");
      lot = change("L", "dedicate", {{"step", 5}, {"station", "Mb"}, {"reason", "x"}}, 200);
      QVERIFY(lot["dedications"][0]["station"] == "Mb");
    }
    change("L", "skip-step", {{"step", 4}, {"reason", "x"}}, 409);
    for (int repeat = 0; repeat < 2; ++repeat) {
      lot = change("L", "clear-dedication", {{"step", 5}, {"reason", "x"}}, 200);
      QVERIFY(!lot.contains("dedications"));
    }
  }

  void comment_isRecordedOnce_andShownWithTheHistory() {
    set_up_with_busy_vehicle();
    post(0, "", {}, {{"product", "Pa"}, {"lot", "L"}}, 201);
    change("L", "comment", {{"text", "no key"}}, 400);
    for (std::size_t gateway = 0; gateway < 2; ++gateway) {
      post(gateway, "k1", {"L", "comment"}, {{"text", "edge chip"}}, 200);
    }
    change("L", "hold", {{"reason", "x"}}, 200);
    const json lot = change("L", "skip-step", {{"step", 1}, {"reason", "x"}}, 200);
    QCOMPARE(lot["notes"].size(), 2U);
    QVERIFY(lot["notes"][0]["text"] == "edge chip (host)" && lot["notes"][0]["user"] == "host");
    QVERIFY(lot["history"][0].contains("recipe") && lot["history"][0].contains("completed_utc_ms"));
    QCOMPARE(list({"lots", "L"}, {{"note_offset", "1"}})["notes"].size(), 1U);
    QVERIFY(list({"lots", "L"}, {{"job", "999"}}, 404)["cause"] == "job-unknown");
  }

  void manualStep_isTrackedOnce_andShownWithItsValues() {
    model_ = services::dispatch::manual_line::manual_model();
    model_.routes[0].step_specs[2].measures.push_back({{"look", "pass/fail", 1, 1}});
    model_.routes[0].step_specs[2].measures[0].quantity.high = stations::Measurement::kNoLimit;
    set_up();
    const auto& book = schedulers_.front()->service->state().book().book();
    QVERIFY(plant_->run_until([&book] { return book.level == kNewestLevel; }, seconds(60)));
    const json step = list({"routes", "route"}, {})["steps"][1];
    QVERIFY(step["manual_stations"][0]["name"] == "OVEN" && step["measures"]["low"] == 9);
    QVERIFY(!step["measures"].contains("high") && list({"stations", "OVEN"}, {})["manual"] == true);
    post(0, "", {}, {{"product", "P"}, {"lot", "L"}, {"step", 2}}, 201);
    const json in{
        {"station", "OVEN"}, {"operations", json::array({"20"})}, {"ports", json::array()}};
    for (std::size_t gateway = 0; gateway < 2; ++gateway) {
      json lot = post(gateway, "in", {"L", "track-in"}, in, 200);
      QVERIFY(lot["state"] == "processing" && lot["next_step"]["values"][0]["sites"] == 2);
    }
    QVERIFY(post(0, "again", {"L", "track-in"}, in, 409)["cause"] == "lot-busy");
    json out{{"op", "20"}, {"values", json::array({"thickness=10,12\nlook=pass"})}};
    post(0, "out", {"L", "track-out"}, out, 400);
    out.update({{"values", json::array({"thickness=10,12", "look=pass"})},
                {"at", "now"},
                {"reason", "x"}});
    json record = post(0, "out", {"L", "track-out"}, out, 200)["history"][0];
    QVERIFY(record["started_by"] == "host" && record["quantities"][1]["verdict"] == "pass");
    json lot = post(0, "undo", {"L", "undo-track-out"}, {{"op", "20"}, {"reason", "x"}}, 200);
    QVERIFY(lot["history"][0]["void"] == true && lot["moves"] == 0);
  }

  void processRules_ofAStation_areChangedAndShown() {
    model_.families[model_.station("Me")->family].pm_plans = {{"lamp", true, 500, 100, 60'000}};
    set_up_with_busy_vehicle();
    json tool = list({"stations", "Me"}, {});
    QVERIFY(tool["pm"][0]["wafers_left"] == 100);
    const json recipe = {{"recipe", tool["qualifications"][0]["recipe"]}, {"reason", "x"}};
    const auto qualified_after = [&](const char* key, const char* what) -> json {
      return change_station(key, "Me", what, recipe, 200)["qualifications"][0]["qualified"];
    };
    QVERIFY(qualified_after("a", "disqualify") == false);
    QVERIFY(qualified_after("b", "qualify") == true);
    QVERIFY(qualified_after("a", "disqualify") == true);  // A late repeat has no effect.
    const json pm = {{"plan", "lamp"}, {"reason", "x"}};
    QVERIFY(change_station("c", "Me", "complete-pm", pm, 200)["pm"][0]["wafers_left"] == 500);
    change_station("", "Me", "complete-pm", pm, 400);
    change_station("d", "Ma", "complete-pm", pm, 409);
    change_station("e", "Mx", "complete-pm", pm, 404);
  }

  void newRequests_belowLevel4_askForTheUpgrade() {
    set_up(true, 1000, 3);
    post(0, "", {}, {{"product", "Pa"}, {"lot", "L"}}, 201);
    list({"stations"}, {});
    for (const json& refusal :
         {post(0, "a", {}, {{"product", "Pa"}, {"wafers", 7}}, 409),
          change("L", "skip-step", {{"step", 1}, {"reason", "x"}}, 409),
          change_station("b", "Me", "complete-pm", {{"plan", "p"}, {"reason", "x"}}, 409),
          list({"lots"}, {{"product", "Pa"}}, 422), list({"stations"}, {{"limit", "1"}}, 422),
          list({"stations", "Me"}, {}, 422), list({"jobs"}, {}, 422),
          list({"trace"}, {{"station", "Me"}}, 422), list({"locate"}, {{"name", "L"}}, 422)}) {
      QVERIFY(refusal.value("detail", "").contains("upgrade every host"));
    }
  }

  void recall_listsTheWafers_andHoldsEachLotOnce() {
    model_ = test::bay();
    set_up();
    machines_ = std::make_unique<test::Machines>(*plant_, 6'000);
    std::map<std::string, std::vector<std::string>> owned;
    for (const stations::Station& station : model_.stations) {
      machines_->add(station_model(model_, station));
      owned[services::station_service::owner_of(model_.family_of(station).kind)].push_back(
          station.name);
    }
    for (const auto& [service, names] : owned) {
      test::add_station_member(*plant_, *machines_, 3, service, names);
    }
    const auto& book = schedulers_.front()->service->state().book().book();
    QVERIFY(plant_->run_until([&book] { return book.level == kNewestLevel; }, seconds(60)));
    post(0, "a", {}, {{"product", "A"}, {"lot", "L"}, {"wafers", 4}}, 201);
    post(0, "b", {"L", "hold"}, {{"reason", "wait"}, {"step", 2}}, 200);
    QVERIFY(plant_->run_until([&book] { return book.lot("L")->step == 2; }, seconds(60)));
    change("L", "hold", {{"reason", "wait"}}, 409);  // Not a repeat of the future hold.
    post(0, "c", {"L", "split"}, {{"wafers", 2}, {"child", "M"}, {"reason", "x"}}, 200);
    post(0, "d", {"M", "scrap"}, {{"wafers", 1}, {"reason", "x"}}, 200);

    const std::string bottle = book.lot("L")->history.at(0).details.materials.at(0).name;
    const json wafers = list({"trace"}, {{"material", bottle}})["wafers"];
    QCOMPARE(wafers.size(), 4U);
    QVERIFY(wafers[2]["wafer"] == "L.03" && wafers[2]["lot"] == "M" && wafers[2]["slot"] == 3);
    QVERIFY(wafers[3]["status"] == "scrapped");
    QVERIFY(list({"trace"}, {{"material", bottle}, {"to_ns", "-1"}})["wafers"].empty());
    QVERIFY(list({"locate"}, {{"name", "L.03"}})["lot"] == "M");
    list({"locate"}, {{"name", "L.05"}}, 404);
    list({"trace"}, {}, 400);
    list({"trace"}, {{"material", bottle}, {"cursor", "x"}}, 422);

    while (book.lot("M")->holds.size() < services::dispatch::limits::kHoldsPerLot) {
      change("M", "hold", {{"reason", std::to_string(book.lot("M")->holds.size())}}, 200);
      plant_->run(millis(100));
    }
    for (const char* result : {"held", "already-held"}) {
      const json holds = keyed("", "trace/hold", {{"material", bottle}}, 200)["holds"];
      QCOMPARE(holds.size(), 2U);
      QVERIFY(holds[0]["lot"] == "L" && holds[0]["result"] == result);
      QVERIFY(holds[1]["lot"] == "M" && holds[1]["result"] == "failed");
    }
    QVERIFY(book.lot("L")->holds.back().reason.starts_with("recall: material " + bottle));
    QVERIFY(list({"lots", "L"}, {})["notes"].back()["user"] == "host");
  }

  void newRequest_forATakenName_isAConflict() {
    set_up_with_busy_vehicle();
    const json lot = {{"product", "Pa"}, {"lot", "L1"}};
    post(0, "a", {}, lot, 201);
    post(1, "b", {}, lot, 409);
    json split = {{"wafers", 2}, {"child", "L1.1"}, {"reason", "test"}};
    post(0, "c", {"L1", "split"}, split, 200);
    post(1, "d", {"L1", "split"}, split, 409);
    split["wafers"] = 9;
    for (const char* key : {"c", "e", ""}) post(1, key, {"L1", "split"}, split, 409);
    post(0, "f", {"L1", "split"}, {{"wafers", 2}, {"reason", "test"}}, 200);
    post(1, "f", {"L1", "split"}, {{"wafers", 9}, {"reason", "test"}}, 409);
    change("L1", "hold", {{"reason", "dust"}}, 200);
    change("L1", "cancel", {{"reason", "too early"}}, 200);
    change("L1", "hold", {{"reason", "dust"}}, 409);
    for (const char* key : {"g", ""}) post(1, key, {}, lot, 409);
  }

  void lateRepeat_changesNothing_afterAllMembersWereReplaced() {
    set_up_with_busy_vehicle();
    const auto send_all = [this](std::size_t gateway, int created) {
      post(gateway, "a", {}, {{"product", "Pa"}, {"lot", "L1"}}, created);
      post(gateway, "b", {"L1", "split"}, {{"wafers", 2}, {"child", "L2"}, {"reason", "x"}}, 200);
      post(gateway, "c", {"L2", "merge"}, {{"into", "L1"}, {"reason", "x"}}, 200);
      post(gateway, "d", {"L1", "hold"}, {{"reason", "dust"}}, 200);
      post(gateway, "e", {"L1", "release-hold"}, {{"reason", "dust"}}, 200);
      return post(gateway, "f", {"L1", "hold"}, {{"reason", "scratch"}}, 200);
    };
    send_all(0, 201);
    change("L1", "release-hold", {{"reason", "scratch"}}, 200);
    const json before = change("L1", "hold", {{"reason", "dust"}}, 200);
    for (const auto& gateway : gateways_) plant_->kill(*gateway->app);
    add_gateway(3, 1000);
    for (std::uint16_t site = 1; site <= 3; ++site) {
      plant_->kill(*schedulers_[site - 1U]->app);
      add_scheduler(site);
      QVERIFY(plant_->run_until([this] { return schedulers_.back()->up(); }));
    }
    const json after = send_all(2, 200);
    QVERIFY(after.at("holds") == before.at("holds"));
    QVERIFY(after.at("wafers") == 25);
  }

  void keyedRequestWithoutEffect_cannotActLater() {
    set_up_with_busy_vehicle();
    post(0, "start", {}, {{"product", "Pa"}, {"lot", "L"}}, 201);
    const json spc = {{"reason", "SPC"}};
    post(0, "release", {"L", "release-hold"}, spc, 200);  // There is no such hold yet.
    post(0, "hold", {"L", "hold"}, spc, 200);
    post(0, "hold again", {"L", "hold"}, spc, 200);  // The hold exists already.
    QVERIFY(post(1, "release", {"L", "release-hold"}, spc, 200).contains("holds"));
    // The same key with other content is a new request.
    QVERIFY(!post(1, "release", {"L", "release-hold"}, {{"hold", 1}}, 200).contains("holds"));
    QVERIFY(!post(1, "hold again", {"L", "hold"}, spc, 200).contains("holds"));
    const json clear = {{"step", 3}, {"reason", "x"}};
    post(0, "clear", {"L", "clear-dedication"}, clear, 200);
    post(0, "set", {"L", "dedicate"}, {{"step", 3}, {"station", "Me"}, {"reason", "x"}}, 200);
    QVERIFY(post(1, "clear", {"L", "clear-dedication"}, clear, 200).contains("dedications"));
  }

  void commandsOfTheCatalog_takeEffectOnce() {
    set_up_with_busy_vehicle();
    post(0, "a", {}, {{"product", "Pa"}, {"lot", "L"}}, 201);
    const json broken = {{"slots", {7, 12}}, {"reason", "broken"}};
    QVERIFY(change("L", "scrap", broken, 400).at("cause") == "key-required");
    const json lot = keyed("b", "lots/L/scrap", broken, 200);
    QVERIFY(lot["scraps"][0]["slot"] == 7 && lot["scraps"][1]["slot"] == 12);
    for (int repeat = 0; repeat < 2; ++repeat) {
      QCOMPARE(keyed("c", "lots/L/scrap", {{"wafers", 2}, {"reason", "x"}}, 200)["slots"].size(),
               21U);
    }
    QVERIFY(keyed("d", "lots/L/expedite", {{"priority", "hot"}}, 200)["priority"] == "hot");
    QVERIFY(keyed("e", "lots/L/expedite", json::object(), 400)
                .value("detail", "")
                .ends_with("priority, due_in_ms, due"));
    QVERIFY(keyed("f", "stations/Me/state", {{"state", "engineering"}, {"reason", "x"}},
                  200)["state"] == "engineering");
    const std::string recipe = list({"recipes"}, {})["recipes"][0]["recipe"];
    keyed("g", QString::fromStdString("recipes/" + recipe + "/state"),
          {{"state", "on-hold"}, {"reason", "x"}}, 200);
    QVERIFY(list({"recipes"}, {})["recipes"][0]["reason"] == "x (host)");
    keyed("h", "dispatch-rule", {{"policy", "slack"}}, 200);
    QVERIFY(schedulers_[0]->service->state().book().book().policy ==
            services::dispatch::Policy::kSlack);
    const std::string job = list({"transport"}, {})["moves"][0]["order"].dump();
    keyed("i", QString::fromStdString("transport/jobs/" + job + "/withdraw"), {{"reason", "x"}},
          200);
  }

  void differentRequest_isNotTakenForARepeat() {
    set_up_with_busy_vehicle();
    post(0, "a", {}, {{"product", "Pa"}, {"lot", "L"}}, 201);
    keyed("b", "lots/L/split", {{"slots", {1, 2}}, {"reason", "x"}}, 200);
    const json other_wafers = {{"slots", {5, 6}}, {"reason", "x"}};
    keyed("b", "lots/L/split", other_wafers, 409);
    change("L", "split", {{"slots", {5, 6}}, {"child", "K"}, {"reason", "x"}}, 400);
    change("L", "hold", {{"reason", "scratch"}}, 200);
    QVERIFY(keyed("c", "lots/L/release-hold", {{"hold", 7}}, 409)["cause"] == "hold-unknown");
    QVERIFY(change("L", "release-hold", {{"reason", "inspected"}}, 200).contains("notice"));
  }

  void refusals_haveACause() {
    set_up_with_busy_vehicle();
    post(0, "a", {}, {{"product", "Pa"}, {"lot", "L"}}, 201);
    const std::tuple<const char*, json, int, const char*> mistakes[] = {
        {"lots", {{"product", "X"}}, 409, "product-unknown"},
        {"lots", {{"product", "Pa"}, {"lot", "L"}}, 409, "name-in-use"},
        {"lots/L/skip-step", {{"step", 3}, {"reason", "x"}}, 409, "step-invalid"},
        {"lots/L/split", {{"wafers", 25}, {"reason", "x"}}, 409, "wafer-count-invalid"},
        {"lots/L/merge", {{"into", "X"}, {"reason", "x"}}, 409, "lot-unknown"},
        {"lots/X/cancel", {{"reason", "x"}}, 404, "lot-unknown"},
        {"materials/bottles/X/discard", json::object(), 404, "bottle-unknown"},
        {"materials/reticles/X/pass", {{"reason", "x"}}, 404, "reticle-unknown"},
        {"transport/jobs/x/withdraw", {{"reason", "x"}}, 400, "malformed"}};
    for (const auto& [path, body, status, cause] : mistakes) {
      QCOMPARE(keyed("k", path, body, status).value("cause", ""), cause);
    }
  }

  void routes_areReadFromThePlant() {
    set_up_with_busy_vehicle();
    const stations::Route& route = model_.routes.front();
    QVERIFY(list({"routes"}, {})["routes"][0]["step_count"] == route.steps.size());
    const json steps = list({"routes", route.name}, {})["steps"];
    QVERIFY(steps.back()["recipe"] == model_.recipes[route.steps.back()].name);
    QVERIFY(list({"routes", route.name}, {{"version", "7"}}, 404)["cause"] == "route-unknown");
    QVERIFY(list({"materials"}, {})["bottles"].is_array());
  }

  void reasonThatReadsLikeAnError_doesNotEndTheSession() {
    for (const std::uint32_t level : {4U, kNewestLevel}) {
      has_operators_ = true;
      set_up(true, 1000, level);
      has_operators_ = false;
      const auto added = std::make_shared<bool>(false);
      gateways_[0]->app->spawn(add_user(&gateways_[0]->app->process(), added));
      QVERIFY(plant_->run_until([&] { return *added; }, seconds(30)));
      plant_->run(PlantUser::kRetry + seconds(2));
      post(0, "", {}, {{"product", "Pa"}, {"lot", "L"}}, 201);
      for (int repeat = 0; repeat < 2; ++repeat) {
        change("L", "hold", {{"reason", "inspector must log in again"}}, 200);
      }
      post(0, "", {}, {{"product", "Pa"}, {"lot", "M"}}, 201);
    }
  }

  void zeroAndEmptyValues_areMalformed() {
    set_up_with_busy_vehicle();
    post(0, "a", {}, {{"product", "Pa"}, {"lot", ""}}, 400);
    post(0, "a", {}, {{"product", "Pa"}, {"priority", ""}}, 400);
    post(0, "a", {}, {{"product", "Pa"}, {"lot", "L1"}}, 201);
    post(0, "b", {"L1", "split"}, {{"wafers", 0}, {"reason", "x"}}, 400);
    post(0, "b", {"L1", "split"}, {{"wafers", nullptr}, {"reason", "x"}}, 400);
    post(0, "b", {"L1", "split"}, {{"wafers", 1}, {"child", ""}, {"reason", "x"}}, 400);
    change("L1", "scrap", {{"wafers", 0}, {"reason", "x"}}, 400);
    change("L1", "merge", {{"into", ""}, {"reason", "x"}}, 400);
    change("L1", "release-hold", {{"reason", ""}}, 400);
  }

  void document_andOperations_nameEachOther() {
    set_up(false);
    for (const auto& [path, item] : ApiDocument::get().content().at("paths").items()) {
      for (const char* const method : {"get", "post"}) {
        if (!item.contains(method)) continue;
        std::vector<std::string> segments;
        for (const QString& part : QString::fromStdString(path).split('/', Qt::SkipEmptyParts)) {
          segments.push_back(part.toStdString());
        }
        // An operation that nobody wrote would throw.
        const auto response =
            send(0, request(method == std::string("get") ? "GET" : "POST", segments, "{}"));
        QVERIFY2(response.status != 404 && response.status != 405, path.c_str());
      }
    }
  }

  void lots_areCreatedFoundAndChanged_asTheDocumentSays() {
    set_up();
    for (int i = 1; i <= 8; ++i) {
      const json lot = {{"product", "Pa"}, {"lot", "L" + std::to_string(i)}};
      const json made = expect(0, request("POST", {"v1", "lots"}, lot.dump()), 201);
      QVERIFY(made.at("lot") == lot.at("lot"));
    }
    HttpRequest page = request("GET", {"v1", "lots"});
    page.query = {{"limit", "3"}, {"offset", "6"}};
    const json lots = expect(1, page, 200);
    QCOMPARE(lots.at("total").get<int>(), 8);
    QCOMPARE(lots.at("lots").size(), std::size_t{2});

    const json reason = {{"reason", "dust"}};
    const json held = change("L8", "hold", reason, 200);
    QVERIFY(held.at("hold_reason") == "dust (host)");
    QVERIFY(change("L8", "hold", reason, 200) == held);  // said twice
    QCOMPARE(change("L8", "hold", {{"reason", "scratch"}}, 200).at("holds").size(), std::size_t{2});
    for (int times = 1; times <= 2; ++times) {
      const json left = change("L8", "release-hold", reason, 200);
      QCOMPARE(left.at("holds").size(), std::size_t{1});
      QVERIFY(left.at("hold_reason") == "scratch (host)");
    }
    QVERIFY(!change("L8", "release-hold", {{"reason", "scratch (host)"}}, 200).contains("holds"));
    const json split = {{"wafers", 5}, {"child", "L8-x"}, {"reason", "test"}};
    QVERIFY(change("L8", "split", split, 200).at("parent") == "L8");
    QVERIFY(change("L8", "split", split, 200).at("wafers") == 5);
    QVERIFY(expect(1, request("GET", {"v1", "lots", "L8"}), 200).at("wafers") == 20);
    const json merge = {{"into", "L8"}, {"reason", "test"}};
    QVERIFY(change("L8-x", "merge", merge, 200).at("into") == "L8");
    change("L8-x", "merge", merge, 200);
    QVERIFY(change("L8", "scrap", reason, 200).at("state") == "scrapped");
    QVERIFY(change("L7", "cancel", reason, 200).at("state") == "cancelled");
    change("L7", "cancel", reason, 200);
    expect(0, request("GET", {"v1", "stations"}), 200);
    const json services = expect(0, request("GET", {"v1", "services"}), 200);
    QCOMPARE(services.at("services").at(0).at("members").get<int>(), 3);
    expect(0, request("GET", {"v1", "health"}), 200);
    const auto metrics = send(0, request("GET", {"metrics"}));
    QVERIFY(metrics.body.find("cohort_lots_released_total 9\n") != std::string::npos);
  }

  void createdLot_isNoSecondOne_whenAnotherMemberIsAskedAgain() {
    set_up();
    HttpRequest create = request("POST", {"v1", "lots"}, R"({"product": "Pa"})");
    create.key = "order 4711";
    // The member dies while the release is under way: nobody hears the answer.
    const auto lost = std::make_shared<std::optional<HttpResponse>>();
    gateways_[0]->app->spawn(ask(gateways_[0]->service.get(), create, lost));
    plant_->run(millis(2));
    plant_->kill(*gateways_[0]->app);
    const HttpResponse again = send(1, create);
    QVERIFY(again.status == 200 || again.status == 201);
    const json lot = expect(1, create, 200);
    QCOMPARE(expect(1, request("GET", {"v1", "lots"}), 200).at("total").get<int>(), 1);

    create.body = R"({"product": "Pb"})";
    expect(1, create, 409);  // the key is used
    create.key.clear();
    expect(1, create, 400);  // and without one it could not be repeated
    create.token = "watch";
    expect(1, create, 403);
  }

  void plantWithUsers_takesCommands_ofAGatewayThatIsOneOfThem() {
    has_operators_ = true;
    set_up();
    has_operators_ = false;
    const auto done = std::make_shared<bool>(false);
    gateways_[0]->app->spawn(add_user(&gateways_[0]->app->process(), done));
    QVERIFY(plant_->run_until([&] { return *done; }, seconds(30)));
    const HttpRequest create = request("POST", {"v1", "lots"}, R"({"product": "Pa", "lot": "L1"})");
    expect(0, create, 503);  // it had tried to log in before there was a user
    plant_->run(PlantUser::kRetry + seconds(2));
    expect(0, create, 201);
    HttpRequest other = create;
    other.body = R"({"product": "Pa", "lot": "L2"})";
    const json problem = expect(1, other, 403);  // this one has no user
    QVERIFY(problem.at("detail").get<std::string>().contains("gateways.mes.user"));
  }

  void gatewayWhoseSessionHasEndedBeforeItsTime_logsInAgainAtOnce() {
    has_operators_ = true;
    set_up();
    has_operators_ = false;
    const auto added = std::make_shared<bool>(false);
    client::Process& process = gateways_[0]->app->process();
    gateways_[0]->app->spawn(add_user(&process, added));
    QVERIFY(plant_->run_until([&] { return *added; }, seconds(30)));
    plant_->run(PlantUser::kRetry + seconds(2));
    const auto ended = std::make_shared<bool>(false);
    const WallTime now{plant_->now().time_since_epoch().count()};
    gateways_[0]->app->spawn(end_sessions(&process, now, ended));
    QVERIFY(plant_->run_until([&] { return *ended; }, seconds(30)));
    const HttpRequest create = request("POST", {"v1", "lots"}, R"({"product": "Pa", "lot": "L1"})");
    expect(0, create, 503);
    plant_->run(PlantUser::kRetry + seconds(2));
    expect(0, create, 201);
  }

  void text_isCountedInCharacters_asPeopleDo() {
    set_up();
    const auto& book = schedulers_.front()->service->state().book().book();
    QVERIFY(plant_->run_until([&book] { return book.level > kFirstLevel; }, seconds(60)));
    const json lot = {{"product", "Pa"}, {"lot", "L1"}};
    expect(0, request("POST", {"v1", "lots"}, lot.dump()), 201);
    std::string reason;
    for (int i = 0; i < 180; ++i) reason += "膜";  // 540 bytes
    const json held = change("L1", "hold", {{"reason", reason}}, 200);
    QVERIFY(held.at("hold_reason") == reason + " (host)");
    const json too_long = change("L1", "hold", {{"reason", reason + "膜"}}, 400);
    QVERIFY(too_long.at("detail") == "'reason' has 181 characters; allowed: 1 to 180");
  }

  void lotNumbersOfAMes_mayHaveDotsAndSlashes() {
    set_up();
    const auto& book = schedulers_.front()->service->state().book().book();
    QVERIFY(plant_->run_until([&book] { return book.level > kFirstLevel; }, seconds(60)));
    for (const char* const lot : {"8A12345.01", "2026/07-114"}) {
      const json asked = {{"product", "Pa"}, {"lot", lot}};
      expect(0, request("POST", {"v1", "lots"}, asked.dump()), 201);
      QVERIFY(change(lot, "hold", {{"reason", "a look"}}, 200).at("lot") == lot);
      QVERIFY(expect(0, request("GET", {"v1", "lots", lot}), 200).at("lot") == lot);
    }
  }

  void fieldAgainstItsRule_isMalformed_notAConflict() {
    set_up();
    for (const char* const lot : {"..", "/etc", "8A.", "8A./1", "L 1", "Pö"}) {
      const json asked = {{"product", "Pa"}, {"lot", lot}};
      const json said = expect(0, request("POST", {"v1", "lots"}, asked.dump()), 400);
      QVERIFY(said.at("detail").get<std::string>().ends_with(
          "with single dots and slashes between them"));
    }
    const json asked = {{"product", "Pa"}, {"lot", "L1"}, {"priority", "urgent"}};
    const json said = expect(0, request("POST", {"v1", "lots"}, asked.dump()), 400);
    QVERIFY(said.at("detail") == "'priority' is 'urgent'; allowed: normal, hot, super-hot");
  }

  void lotThatIsThere_withAnotherPriority_isNoRepeatedRequest() {
    set_up();
    json lot = {{"product", "Pa"}, {"lot", "L1"}};
    expect(0, request("POST", {"v1", "lots"}, lot.dump()), 201);
    expect(0, request("POST", {"v1", "lots"}, lot.dump()), 200);
    lot["priority"] = "super-hot";
    expect(0, request("POST", {"v1", "lots"}, lot.dump()), 409);
  }

  void documentsLimits_areThoseOfThePlant() {
    namespace limits = services::dispatch::limits;
    const json& content = ApiDocument::get().content();
    const json release = content.at(
        "/paths/~1v1~1lots/post/requestBody/content/application~1json/schema/properties"_json_pointer);
    const json split = content.at(
        "/paths/~1v1~1lots~1{lot}~1split/post/requestBody/content/application~1json/schema/"
        "properties"_json_pointer);
    for (const json& name : {release.at("lot"), release.at("product"), split.at("child")}) {
      QVERIFY(name.at("maxLength") == limits::kNameBytes);
    }
    QVERIFY(split.at("wafers").at("maximum") == limits::kWafersPerLot);
    QCOMPARE(release.at("priority").at("enum").size(),
             services::dispatch::words(services::dispatch::Priority{}).size());
    for (const auto& [path, value] : content.flatten().items()) {
      if (path.ends_with("/pattern")) QVERIFY(value == "^[A-Za-z0-9_-]+([./][A-Za-z0-9_-]+)*$");
    }
  }

  /// A generated client reads an integer without a format as one of 32 bits.
  void everyTime_isAnIntegerOf64Bits() {
    const json flat = ApiDocument::get().content().flatten();
    int times = 0;
    for (const auto& [path, value] : flat.items()) {
      const bool is_time = path.ends_with("_ms/type") || path.ends_with("_ns/type");
      if (!is_time) continue;
      ++times;
      const std::string format = path.substr(0, path.size() - 4) + "format";
      QVERIFY2(flat.contains(format) && flat.at(format) == "int64", path.c_str());
    }
    QVERIFY(times > 9);
  }

  void health_isAskedInEveryWay_andAWrongMethodNamesTheRightOnes() {
    set_up();
    HttpRequest health = request("OPTIONS", {"v1", "health"});
    health.token.clear();
    QCOMPARE(send(0, health).status, 204);
    QCOMPARE(send(0, health).headers.at("Allow"), std::string("OPTIONS, GET, HEAD"));
    health.method = "HEAD";
    QCOMPARE(send(0, health).status, 200);
    QCOMPARE(send(0, request("DELETE", {"v1", "lots"})).headers.at("Allow"),
             std::string("OPTIONS, GET, HEAD, POST"));
    QCOMPARE(send(0, request("OPTIONS", {"v1", "nothing"})).status, 404);
  }

  void badRequests_areToldWhatIsAllowed() {
    set_up();
    expect(0, request("GET", {"v1", "nothing"}), 404);
    expect(0, request("PUT", {"v1", "lots"}), 405);
    expect(0, request("GET", {"v1", "lots", "L9"}), 404);
    change("L9", "hold", {{"reason", "dust"}}, 404);
    change("L9", "hold", {{"reason", std::string(181, 'x')}}, 400);
    change("L9", "hold", {{"reason", 7}}, 400);
    change("L9", "hold", {{"reason", "dust"}, {"because", "so"}}, 400);
    expect(0, request("POST", {"v1", "lots"}, std::string(100, '[')), 400);
    expect(0, request("POST", {"v1", "lots"}, R"({"product": "Px", "lot": "L1"})"), 409);
    HttpRequest page = request("GET", {"v1", "lots"});
    page.query = {{"limit", "101"}};
    const json problem = expect(0, page, 400);
    QVERIFY(problem.at("detail") == "'limit' is 101; allowed: 1 to 100");
    page.token = "guess";
    expect(0, page, 401);
    page.token.clear();
    expect(0, page, 401);
  }

  void plantThatDoesNotServe_isToldAsSuch() {
    set_up(false);
    expect(0, request("GET", {"v1", "health"}), 503);
    QCOMPARE(send(0, request("OPTIONS", {"v1", "health"})).status, 503);
    expect(0, request("POST", {"v1", "lots"}, R"({"product": "Pa", "lot": "L1"})"), 503);
    add_scheduler(1);
    QVERIFY(plant_->run_until([this] { return schedulers_[0]->up(); }, seconds(60)));
    plant_->kill_site(3);
    plant_->kill_site(2);
    plant_->run(seconds(20));
    expect(0, request("POST", {"v1", "lots"}, R"({"product": "Pa", "lot": "L1"})"), 503);
  }

  void plantThatIsStarting_isNotShownAsAnEmptyOne() {
    set_up(false);
    add_scheduler(1, {SiteId{1}, SiteId{2}, SiteId{3}});
    QVERIFY(plant_->run_until([this] { return schedulers_[0]->up(); }));
    plant_->run(seconds(1));
    const std::vector<std::vector<std::string>> paths = {
        {"v1", "lots"}, {"v1", "lots", "Pa-001"}, {"v1", "stations"}};
    for (const std::vector<std::string>& path : paths) {
      const json problem = expect(0, request("GET", path), 503);
      QVERIFY(problem.at("detail").get<std::string>().find("sites 2, 3") != std::string::npos);
    }
  }

  void requests_aboveTheRate_areRefused_untilTimeHasPassed() {
    set_up(false, 2);
    for (int i = 0; i < 4; ++i) expect(0, request("GET", {"v1", "services"}), 200);
    expect(0, request("GET", {"v1", "services"}), 429);
    HttpRequest other = request("GET", {"v1", "services"});
    other.token = "watch";
    expect(0, other, 200);
    plant_->run(seconds(1));
    expect(0, request("GET", {"v1", "services"}), 200);
  }

  void accounts_withAFault_areRefusedWithTheirLine() {
    const auto fault = [](const std::string& text) {
      const auto read = Accounts::parse(text, "a");
      return read ? std::string("none") : read.error().text;
    };
    QCOMPARE(fault("mes operator " + kHash), std::string("none"));
    QCOMPARE(fault("\nmes operator"),
             std::string("a:2: invalid account line; expected NAME ROLE HASH"));
    QCOMPARE(fault("mes admin " + kHash),
             std::string("a:1: 'admin' is not a role; allowed: reader, operator"));
    QCOMPARE(fault("mes reader " + kHash + "\nmes reader " + kHash),
             std::string("a:2: duplicate account 'mes'"));
    std::string many;
    for (std::size_t i = 0; i < Accounts::kAccounts; ++i) {
      many += "a" + std::to_string(i) + " reader " + kHash + "\n";
    }
    QCOMPARE(fault(many), std::string("none"));
    QCOMPARE(fault(many + "more reader " + kHash),
             std::string("a:257: too many accounts; the maximum is 256"));
  }
};

QTEST_GUILESS_MAIN(TstMesGateway)
#include "tst_mes_gateway.moc"
