// Tests how the MES gateway handles requests: repeats, authentication, validation, rate limits and
// an unavailable plant. tst_mes_operations.cpp tests the individual operations.
#include "services/clients/authorization/password.h"
#include "services/plant_book/types/limits.h"
#include "services/running/gateways/mes/repeats.h"
#include "unit/gateways/mes_gateway_fixture.h"

using namespace cohort;
using namespace cohort::services::gateways;
namespace operators = services::operators;

class TstMesGateway : public QObject, test::MesGatewayFixture {
  Q_OBJECT

  static task::Task<void> add_user(client::Process* process, std::shared_ptr<bool> done) {
    const Bytes salt(operators::kSaltBytes, 3);
    client::Message change;
    change.set("command", "add-user").set("user", "mes").set("roles", "admin").set("salt", salt);
    change.set("key", operators::password_seal(kPassword, salt)->key());
    const auto added = co_await operators::command(*process, operators::kGroup, std::move(change),
                                                   operators::Person());
    *done = added && added->has_value();
  }

  /// Ends all sessions of the gateway's user, as a forward clock jump would.
  static task::Task<void> end_sessions(client::Process* process, WallTime now,
                                       std::shared_ptr<bool> done) {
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

 private slots:
  void init() { model_ = test::mini_fab(); }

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
    const std::string digest(64, 'a');
    const auto fault = [](const std::string& text) {
      const auto read = Accounts::parse(text, "a");
      return read ? std::string("none") : read.error().text;
    };
    QCOMPARE(fault("mes operator " + digest), std::string("none"));
    QCOMPARE(fault("\nmes operator"),
             std::string("a:2: invalid account line; expected NAME ROLE HASH"));
    QCOMPARE(fault("mes admin " + digest),
             std::string("a:1: 'admin' is not a role; allowed: reader, operator"));
    QCOMPARE(fault("mes reader " + digest + "\nmes reader " + digest),
             std::string("a:2: duplicate account 'mes'"));
    std::string many;
    for (std::size_t i = 0; i < Accounts::kAccounts; ++i) {
      many += "a" + std::to_string(i) + " reader " + digest + "\n";
    }
    QCOMPARE(fault(many), std::string("none"));
    QCOMPARE(fault(many + "more reader " + digest),
             std::string("a:257: too many accounts; the maximum is 256"));
  }
};

QTEST_GUILESS_MAIN(TstMesGateway)
#include "tst_mes_gateway.moc"
