// Goal: every job is started exactly once and every order answered, whoever dies at whatever phase.
// Method: the real service on a plant in memory; drills stop the coordinator at a phase, then its
// process or its whole site is killed.
#include "services/running/station_service/service.h"

#include <QtTest>

#include "service_plant.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/recipes/api.h"
#include "services/clients/station_service/protocol.h"
#include "stations/model/recipe_text.h"

using namespace cohort;
namespace operators = services::operators;
namespace station_service = services::station_service;
using services::station_service::ToolBody;
using test::Machines;
using test::Plant;
using test::StationMember;

namespace {

constexpr const char* kService = "emulsion";

station_service::Order litho_order(std::uint64_t number, const std::string& lot) {
  station_service::Order order;
  order.number = number;
  order.key = "1-" + std::to_string(number);
  order.station = "Me";
  order.step = 3;
  order.product = "Pa";
  order.recipe = "resist-1";
  order.lots = {lot};
  return order;
}

using Answer = std::shared_ptr<std::optional<Result<client::Message>>>;

struct Caller {
  test::App* app = nullptr;
  GroupId group;
  std::vector<Result<client::Message>> replies;
};

task::Task<void> reach(std::shared_ptr<Caller> caller) {
  const auto connected = co_await caller->app->process().connect();
  if (!connected) co_return;
  const auto view = co_await caller->app->process().look_up(kService);
  if (view) caller->group = view->group;
}

task::Task<void> ask(std::shared_ptr<Caller> caller, station_service::Order order) {
  auto reply =
      co_await tools::call_cohort(caller->app->process(), caller->group,
                                  station_service::kOrderEntry, station_service::to_message(order));
  caller->replies.push_back(std::move(reply));
}

task::Task<void> arm(std::shared_ptr<Caller> caller, std::string phase,
                     std::shared_ptr<std::optional<Result<void>>> result) {
  auto armed =
      co_await station_service::arm_drill(caller->app->process(), kService, std::move(phase));
  result->emplace(std::move(armed));
}

task::Task<void> send_change(std::shared_ptr<Caller> caller, client::Message change) {
  static_cast<void>(
      co_await station_service::change(caller->app->process(), kService, std::move(change)));
}

task::Task<void> hear(std::shared_ptr<std::vector<std::string>> remarks, client::Delivery told) {
  remarks->push_back(told.message.text("remark"));
  co_return;
}

task::Task<void> ask_recipe(std::shared_ptr<Caller> caller, client::Message question,
                            Answer answer) {
  auto told = co_await station_service::call_recipe_entry(caller->app->process(), kService,
                                                          std::move(question));
  answer->emplace(std::move(told));
}

}  // namespace

class TstStationService : public QObject {
  Q_OBJECT

  std::unique_ptr<Plant> plant_;
  std::unique_ptr<Machines> machines_;
  std::vector<std::shared_ptr<StationMember>> members_;
  std::shared_ptr<Caller> caller_;

  void set_up(const Bytes& credentials = {}) {
    plant_ = std::make_unique<Plant>(std::uint16_t{3});
    machines_ = std::make_unique<Machines>(*plant_, 6000.0);
    machines_->add("Me");
    members_.clear();
    for (std::uint16_t site = 1; site <= 3; ++site) add_member(site, credentials);
    caller_ = add_caller(2);
  }
  void add_member(std::uint16_t site, const Bytes& credentials = {}) {
    members_.push_back(
        test::add_station_member(*plant_, *machines_, site, kService, {"Me"}, true, credentials));
    const auto member = members_.back();
    QVERIFY(plant_->run_until([member] { return member->up(); }));
  }
  std::shared_ptr<Caller> add_caller(std::uint16_t site) {
    auto caller = std::make_shared<Caller>();
    caller->app = &plant_->open(site, "caller");
    caller->app->spawn(reach(caller));
    const bool found = plant_->run_until([caller] { return caller->group.valid(); });
    COHORT_ASSERT(found, "the caller finds the group");
    return caller;
  }
  /// About a recipe.
  Result<client::Message> question(const client::Message& asked) {
    const Answer answer = std::make_shared<std::optional<Result<client::Message>>>();
    caller_->app->spawn(ask_recipe(caller_, asked, answer));
    const bool told = plant_->run_until([answer] { return answer->has_value(); });
    COHORT_ASSERT(told, "a question about a recipe is answered");
    return **answer;
  }
  void arm_drill(const std::string& phase) {
    const auto result = std::make_shared<std::optional<Result<void>>>();
    caller_->app->spawn(arm(caller_, phase, result));
    QVERIFY(plant_->run_until([result] { return result->has_value(); }));
    QVERIFY(result->value().has_value());
  }
  std::shared_ptr<StationMember> standing_still() const {
    for (const auto& member : members_) {
      if (member->app->alive() && member->said_something_with("paused at")) return member;
    }
    return nullptr;
  }
  std::vector<std::shared_ptr<StationMember>> living() const {
    std::vector<std::shared_ptr<StationMember>> living;
    for (const auto& member : members_) {
      if (member->app->alive()) living.push_back(member);
    }
    return living;
  }

 private slots:
  void coordinatorDies_atEachPhase_jobStartsOnceAndIsAnswered_data() {
    QTest::addColumn<QString>("phase");
    QTest::addColumn<bool>("wholeSite");
    QTest::addColumn<int>("takeovers");
    for (const bool site : {false, true}) {
      const char* what = site ? "site" : "process";
      QTest::addRow("%s before-act", what) << "before-act" << site << 1;
      QTest::addRow("%s after-start", what) << "after-start" << site << 1;
      QTest::addRow("%s after-completion", what) << "after-completion" << site << 1;
      QTest::addRow("%s after-reply", what) << "after-reply" << site << 0;
    }
  }
  void waferThatWasBakedWrongly_isNamedWithTheResult() {
    set_up();
    station_service::Order order = litho_order(1, "Pa-001");
    order.recipe_text =
        "recipe resist-1\nfamily lithography\ntime_ms 1\nmixes_products no\n"
        "parameter temperature 110\n";
    machines_->at("Me").set_plate_off(0.9, 0);
    caller_->app->spawn(ask(caller_, order));
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    const client::Message::List suspects = caller_->replies.front()->list("suspects");
    QCOMPARE(suspects.size(), std::size_t{25});
    QCOMPARE(suspects.front().text("lot"), std::string("Pa-001"));
    QCOMPARE(suspects.back().integer("slot"), 25);
    QVERIFY(suspects.back().real("degrees") > 110.5);
  }

  void coordinatorDies_atEachPhase_jobStartsOnceAndIsAnswered() {
    QFETCH(QString, phase);
    QFETCH(bool, wholeSite);
    QFETCH(int, takeovers);
    set_up();
    if (wholeSite) caller_ = add_caller(1);
    arm_drill(phase.toStdString());
    // The coordinator is the member at the caller's site; a caller of another site outlives it.
    const auto asking = wholeSite ? add_caller(3) : caller_;
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return standing_still() != nullptr; }));
    const auto victim = standing_still();
    if (wholeSite) {
      plant_->kill_site(1);
      asking->app->spawn(ask(asking, litho_order(1, "Pa-001")));
    } else {
      plant_->kill(*victim->app);
    }
    QVERIFY(plant_->run_until([&] { return !asking->replies.empty(); }, seconds(60)));
    QVERIFY(asking->replies.front().has_value());
    QCOMPARE(asking->replies.front()->text("outcome"), std::string("completed"));
    plant_->run(seconds(2));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{1});
    QCOMPARE(machines_->at("Me").duplicates_refused(), std::uint64_t{0});
    for (const auto& member : living()) {
      QCOMPARE(member->service->table().done_count(), std::uint64_t{1});
      QCOMPARE(member->service->table().takeover_count(), static_cast<std::uint64_t>(takeovers));
      QVERIFY(member->service->table().running().empty());
    }
    const auto reports = std::ranges::count_if(living(), [](const auto& member) {
      return member->said_something_with("failover of job");
    });
    QCOMPARE(reports, takeovers);
  }

  void jobBeyondTheLimit_isReportedAndStartsLater() {
    set_up();
    // A withdrawn order counts as running until its request arrives.
    for (std::size_t count = 1; count <= station_service::OrderTable::kMaxLegacyRunning; ++count) {
      const station_service::WithdrawOrder withdrawal{litho_order(count + 1, "Pb-001")};
      caller_->app->spawn(send_change(caller_, to_message(withdrawal)));
      plant_->run(millis(5));
    }
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until(
        [this] { return members_[1]->said_something_with("limit of 1000 running jobs"); }));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{0});
    caller_->app->spawn(ask(caller_, litho_order(2, "Pb-001")));
    QVERIFY(plant_->run_until([this] { return caller_->replies.size() == 2; }, seconds(60)));
    QCOMPARE(caller_->replies.back()->text("outcome"), std::string("completed"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{1});
  }

  void stationThatForgets_underTheJob_isNotToldToDoItAgain_data() {
    QTest::addColumn<QString>("phase");
    QTest::addColumn<bool>("hasStandingLink");
    QTest::newRow("before the job was on it") << "before-act" << false;
    QTest::newRow("while the job was on it") << "after-start" << false;
    QTest::newRow("after its end") << "after-completion" << false;
    QTest::newRow("while the job was on it, and one member had the link") << "after-start" << true;
  }
  void stationThatForgets_underTheJob_isNotToldToDoItAgain() {
    QFETCH(QString, phase);
    QFETCH(bool, hasStandingLink);
    set_up();
    machines_->profile.link.persistent = hasStandingLink;
    arm_drill(phase.toStdString());
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return standing_still() != nullptr; }));
    machines_->forget("Me");
    plant_->kill(*standing_still()->app);
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    // Nobody had told it anything before the announcement: then its present memory counts.
    const bool can_tell = phase == "before-act";
    QCOMPARE(caller_->replies.front()->text("outcome"),
             std::string(can_tell ? "completed" : "unknown"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t(can_tell ? 1 : 0));
  }

  void stationThatForgets_whileItsCoordinatorWaits_isNoticed() {
    set_up();
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return machines_->at("Me").running() != nullptr; }));
    plant_->run(millis(20));
    machines_->forget("Me");
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    QCOMPARE(caller_->replies.front()->text("outcome"), std::string("unknown"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{0});
  }

  void jobThatEndsEarlyAtTheStation_isNotDone_data() {
    QTest::addColumn<int>("state");
    QTest::addColumn<QString>("reason");
    QTest::newRow("aborted") << int(stations::JobState::kAborted) << "the job was aborted at Me";
    QTest::newRow("stopped") << int(stations::JobState::kStopped) << "the job was stopped at Me";
  }
  void jobThatEndsEarlyAtTheStation_isNotDone() {
    QFETCH(int, state);
    QFETCH(QString, reason);
    set_up();
    machines_->ends_by = static_cast<stations::JobState>(state);
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    QCOMPARE(caller_->replies.front()->text("outcome"), std::string("aborted"));
    QCOMPARE(QString::fromStdString(caller_->replies.front()->text("reason")), reason);
  }

  void jobThatTheStationForgets_whileItsCoordinatorDies_isNeverStartedBlindly_data() {
    QTest::addColumn<int>("progress");
    QTest::addColumn<QString>("words");
    QTest::newRow("no word") << int(stations::Progress::kUnclear) << "wafer status is unknown";
    QTest::newRow("begun") << int(stations::Progress::kBegun) << "are partially processed";
    QTest::newRow("processed") << int(stations::Progress::kProcessed) << "are processed";
    QTest::newRow("untouched") << int(stations::Progress::kUntouched) << "are unprocessed";
  }
  void jobThatTheStationForgets_whileItsCoordinatorDies_isNeverStartedBlindly() {
    QFETCH(int, progress);
    QFETCH(QString, words);
    set_up();
    machines_->forgets = true;
    machines_->progress = static_cast<stations::Progress>(progress);
    arm_drill(std::string(station_service::kAfterStart));
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return standing_still() != nullptr; }));
    machines_->forget("Me");
    plant_->kill(*standing_still()->app);
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    QCOMPARE(caller_->replies.front()->text("outcome"), std::string("unknown"));
    QVERIFY(caller_->replies.front()->text("reason").contains(words.toStdString()));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{0});
  }

  void orderThatAllMembersHaveForgotten_isNotStartedBlindlyEither() {
    set_up();
    machines_->forgets = true;
    machines_->profile.job.keeps_history = false;
    station_service::Order order = litho_order(1, "Pa-001");
    order.was_sent = true;
    caller_->app->spawn(ask(caller_, order));
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    QCOMPARE(caller_->replies.front()->text("outcome"), std::string("unknown"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{0});
  }

  void orderThatCannotBegin_isExplainedToItsWatchers() {
    set_up();
    machines_->trouble = "it is off-line";
    const auto watchers = test::add_watchers(*plant_, 3);
    station_service::Order order = litho_order(1, "Pa-001");
    order.watchers = watchers->group;
    caller_->app->spawn(ask(caller_, order));
    QVERIFY(plant_->run_until([watchers] { return !watchers->reasons.empty(); }, seconds(5)));
    QCOMPARE(watchers->reasons.front(), std::string("it is off-line"));
    machines_->trouble.clear();
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    QCOMPARE(caller_->replies.front()->text("outcome"), std::string("completed"));
  }

  void linkThatStays_isUsedByOneMemberAtATime_whoeverDies() {
    set_up();
    machines_->profile.link.persistent = true;
    machines_->profile.job.keeps_history = false;
    arm_drill(std::string(station_service::kAfterStart));
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return standing_still() != nullptr; }));
    plant_->kill(*standing_still()->app);
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    QCOMPARE(caller_->replies.front()->text("outcome"), std::string("completed"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{1});
    QCOMPARE(machines_->strangers, 0);
  }

  void orderSentAgain_whileItRuns_joinsTheRunningJob() {
    set_up();
    const auto other = add_caller(3);
    caller_->app->spawn(ask(caller_, litho_order(7, "Pa-007")));
    QVERIFY(plant_->run_until([this] { return machines_->at("Me").running() != nullptr; }));
    other->app->spawn(ask(other, litho_order(7, "Pa-007")));
    QVERIFY(plant_->run_until([&] { return !caller_->replies.empty() && !other->replies.empty(); },
                              seconds(60)));
    QCOMPARE(other->replies.front()->text("outcome"), std::string("completed"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{1});
    QCOMPARE(machines_->at("Me").duplicates_refused(), std::uint64_t{0});
    for (const auto& member : members_) {
      QCOMPARE(member->service->table().done_count(), std::uint64_t{1});
    }
  }

  void orderSentAgain_afterItsEnd_isAnsweredFromTheTable() {
    set_up();
    caller_->app->spawn(ask(caller_, litho_order(7, "Pa-007")));
    QVERIFY(plant_->run_until([this] { return caller_->replies.size() == 1; }, seconds(60)));
    const auto other = add_caller(1);
    other->app->spawn(ask(other, litho_order(7, "Pa-007")));
    QVERIFY(plant_->run_until([&] { return other->replies.size() == 1; }));
    QCOMPARE(other->replies.front()->integer("completed_ms"),
             caller_->replies.front()->integer("completed_ms"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{1});
  }

  void lotStep_underAnotherKey_isRefusedAndSaysSo() {
    set_up();
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return caller_->replies.size() == 1; }, seconds(60)));
    caller_->app->spawn(ask(caller_, litho_order(2, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return caller_->replies.size() == 2; }, seconds(60)));
    QCOMPARE(caller_->replies.back()->text("outcome"), std::string("refused"));
    QVERIFY(caller_->replies.back()->flag("done_before"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{1});
    QCOMPARE(machines_->at("Me").duplicates_refused(), std::uint64_t{1});
  }

  void station_isGivenTheApprovedRecipe_onceBeforeItsFirstJob() {
    set_up();
    machines_->recipes[{"Me", "resist-1"}] = "an old text";
    for (std::uint64_t number = 1; number <= 2; ++number) {
      station_service::Order order = litho_order(number, "Pa-00" + std::to_string(number));
      order.recipe_text = "the approved text";
      caller_->app->spawn(ask(caller_, order));
      QVERIFY(plant_->run_until([&] { return caller_->replies.size() == number; }, seconds(60)));
      QCOMPARE(caller_->replies.back()->text("outcome"), std::string("completed"));
    }
    QCOMPARE(machines_->recipes.at({"Me", "resist-1"}), std::string("the approved text"));
    QCOMPARE(machines_->recipes_given, 1);
    QCOMPARE(machines_->at("Me").last_started()->job.recipe_version,
             stations::recipe_version("the approved text"));
  }

  void toolsRecipe_isCompared_neverChanged_andHoldsItsLotsIfItDiffers_data() {
    QTest::addColumn<QByteArray>("body");
    QTest::newRow("text") << QByteArray("STEP 1; O2 200 SCCM");
    QTest::newRow("binary") << QByteArray("\0!\3\0\7\23", 6);
    QTest::newRow("formatted") << QByteArray("\0\1\1A\1A", 6);
    QTest::newRow("long") << QByteArray(5'000'000, 'x');
  }
  void toolsRecipe_isCompared_neverChanged_andHoldsItsLotsIfItDiffers() {
    QFETCH(QByteArray, body);
    set_up();
    std::string& held = machines_->recipes[{"Me", "resist-1"}];
    held = body.toStdString();
    machines_->profile.name = "TRACK-7";
    machines_->profile.recipes.manage = stations::RecipeMode::kCompare;
    const auto result_of = [this](std::uint64_t number, std::vector<ToolBody> bodies) {
      station_service::Order order = litho_order(number, "Pa-00" + std::to_string(number));
      order.recipe_text = "the plant's text";
      order.bodies = std::move(bodies);
      caller_->app->spawn(ask(caller_, order));
      const auto is_answered = [&] { return caller_->replies.size() == number; };
      return plant_->run_until(is_answered, seconds(60)) ? *caller_->replies.back()
                                                         : client::Message();
    };
    const ToolBody approved{"TRACK-7", *services::recipes::facts_of(held)};
    const ToolBody of_others{"TRACK-8", *services::recipes::facts_of("another one")};
    QCOMPARE(result_of(1, {of_others}).text("outcome"), std::string("completed"));
    QCOMPARE(result_of(2, {approved, of_others}).text("outcome"), std::string("completed"));
    const std::string changed = held = "changed overnight";
    const client::Message refused = result_of(3, {approved});
    QCOMPARE(refused.text("outcome"), std::string("refused"));
    QVERIFY(refused.flag("hold"));
    QVERIFY2(refused.text("reason").starts_with(
                 "recipe resist-1 at Me does not match the approved version: found 17 bytes"),
             refused.text("reason").c_str());
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{2});
    QCOMPARE(machines_->recipes_given, 0);
    QCOMPARE(held, changed);
  }

  void stationThatDoesNotTakeTheRecipe_startsNothing_andTheOrderSaysWhy() {
    set_up();
    station_service::Order order = litho_order(1, "Pa-001");
    order.recipe_text = "a bad text";
    caller_->app->spawn(ask(caller_, order));
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }, seconds(60)));
    QCOMPARE(caller_->replies.front()->text("outcome"), std::string("refused"));
    QCOMPARE(caller_->replies.front()->text("reason"), std::string("it refuses recipe resist-1"));
    QVERIFY(!caller_->replies.front()->flag("done_before"));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{0});
  }

  void stationWithoutRecipes_worksAllTheSame_andTheCallerHearsWhy() {
    set_up();
    machines_->without_recipes = true;
    const auto remarks = std::make_shared<std::vector<std::string>>();
    test::App& app = plant_->open(2, "listener");
    app.process().bind_task(station_service::kStartedEntry, client::EntryRule{},
                            [remarks](client::Delivery told) -> task::Task<void> {
                              return hear(remarks, std::move(told));
                            });
    const auto caller = std::make_shared<Caller>();
    caller->app = &app;
    app.spawn(reach(caller));
    QVERIFY(plant_->run_until([caller] { return caller->group.valid(); }));
    station_service::Order order = litho_order(1, "Pa-001");
    order.recipe_text = "the approved text";
    order.tell_start = true;
    app.spawn(ask(caller, order));
    QVERIFY(plant_->run_until([caller] { return !caller->replies.empty(); }, seconds(60)));
    QCOMPARE(caller->replies.front()->text("outcome"), std::string("completed"));
    QVERIFY((*remarks == std::vector<std::string>{"it manages no recipes"}));
    QCOMPARE(machines_->at("Me").last_started()->job.recipe_version, std::string());
  }

  void recipeForAStation_comesThroughOperatorsAlone_whereThePlantHasThem() {
    const Bytes secret(operators::Seal::kKeyBytes, 7);
    set_up(secret);
    client::Message change;
    change.set("command", "download-recipe").set("station", "Me").set("recipe", "resist-1");
    const auto refused = question(client::Message(change).set("text", "of nobody"));
    QCOMPARE(refused.error().code, Errc::kRefused);
    QVERIFY(!question(change)->flag("held"));  // everybody may read
    const auto sealed = [&](const char* text, std::uint64_t number) {
      const client::Message command = client::Message(change).set("text", text);
      return operators::Seal::hashed(secret).close(
          operators::passed_on(command, ProcessId{9}, number));
    };
    const auto given = question(sealed("of an engineer", 1));
    QVERIFY(given->flag("ok"));
    QCOMPARE(given->text("text"), std::string("of an engineer"));
    QVERIFY(given->list("changes").front().text("after").starts_with("14 bytes with SHA-256 "));
    // A second coordinator sends it again: another one came in between, and stays.
    QVERIFY(question(sealed("newer", 2))->flag("ok"));
    QCOMPARE(question(sealed("of an engineer", 1))->text("text"), std::string("newer"));
    QVERIFY(!question(sealed("a bad text", 3))->flag("ok"));
  }

  void operator_readsAndLoadsARecipe_alsoWhileAJobRuns() {
    set_up();
    const auto ask_for = [this](const char* text) {
      client::Message asked;
      asked.set("station", "Me").set("recipe", "resist-1");
      if (*text != 0) asked.set("text", text);
      return question(asked);
    };
    QVERIFY(!ask_for("")->flag("held"));
    caller_->app->spawn(ask(caller_, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return machines_->at("Me").running() != nullptr; }));
    QCOMPARE(ask_for("a text")->text("text"), std::string("a text"));
    QCOMPARE(ask_for("")->text("text"), std::string("a text"));
    QCOMPARE(ask_for("a bad text").error().code, Errc::kRefused);
  }

  void order_forAnUnknownStation_isRefusedWithTheReason() {
    set_up();
    station_service::Order order = litho_order(1, "Pa-001");
    order.station = "Mz";
    caller_->app->spawn(ask(caller_, order));
    QVERIFY(plant_->run_until([this] { return !caller_->replies.empty(); }));
    QCOMPARE(caller_->replies.front()->text("outcome"), std::string("refused"));
    QVERIFY(caller_->replies.front()->text("reason").find("Mz") != std::string::npos);
  }

  void joiner_inTheMiddleOfAnOrder_finishesItWhenAllOthersDie() {
    set_up();
    arm_drill(std::string(station_service::kAfterStart));
    const auto far = add_caller(1);
    far->app->spawn(ask(far, litho_order(1, "Pa-001")));
    QVERIFY(plant_->run_until([this] { return standing_still() != nullptr; }));
    add_member(2);
    for (std::size_t i = 0; i < 3; ++i) plant_->kill(*members_[i]->app);
    QVERIFY(plant_->run_until([this] { return members_[3]->service->table().done_count() == 1; },
                              seconds(60)));
    QCOMPARE(machines_->at("Me").jobs_started(), std::uint64_t{1});
  }
};

QTEST_GUILESS_MAIN(TstStationService)
#include "tst_station_service.moc"
