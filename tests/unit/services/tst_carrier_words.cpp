// Goal: each carrier is announced once before it arrives, and the announcement is cancelled if the
// carrier is diverted, even when members fail.
// Method: run the real service in an in-memory plant. The test acts as the scheduling service, and
// the tool records the announcements.
#include <QtTest>

#include "service_plant.h"
#include "services/clients/station_service/api.h"
#include "services/clients/station_service/protocol.h"

using namespace cohort;
namespace station_service = services::station_service;
using services::station_service::ExpectedCarrier;
using test::Machines;
using test::Plant;
using test::StationMember;

namespace {

constexpr const char* kService = "emulsion";
using Words = std::vector<std::string>;

/// Returns the carrier of lot "L", in transit to load port 2.
ExpectedCarrier comes() {
  return {"L", {"C0001", stations::kFullCarrier, 2}, 7};
}
/// Returns the carrier of lot "L" after it has arrived at the load port.
ExpectedCarrier stands() {
  ExpectedCarrier carrier = comes();
  carrier.move = 0;
  return carrier;
}

struct Caller {
  test::App* app = nullptr;
  bool is_there = false;
  int answers = 0;
};

task::Task<void> reach(std::shared_ptr<Caller> caller) {
  const auto connected = co_await caller->app->process().connect();
  caller->is_there = connected.has_value();
}

task::Task<void> change(std::shared_ptr<Caller> caller, client::Message change) {
  const auto told =
      co_await station_service::change(caller->app->process(), kService, std::move(change));
  if (told) ++caller->answers;
}

task::Task<void> order(std::shared_ptr<Caller> caller, client::Message request) {
  const auto view = co_await caller->app->process().look_up(kService);
  if (!view) co_return;
  const auto reply = co_await tools::call_cohort(caller->app->process(), view->group,
                                                 station_service::kOrderEntry, std::move(request));
  if (reply) ++caller->answers;
}

task::Task<void> decide(std::shared_ptr<Caller> caller, station_service::CarrierDecision decision) {
  const auto decided = co_await station_service::decide_carrier(
      caller->app->process(), kService, decision, services::operators::Person());
  if (decided) ++caller->answers;
}

}  // namespace

class TstCarrierAnnouncer : public QObject {
  Q_OBJECT

  std::unique_ptr<Plant> plant_;
  std::unique_ptr<Machines> machines_;
  std::vector<std::shared_ptr<StationMember>> members_;
  std::shared_ptr<Caller> caller_;
  GroupId watchers_;

  void set_up(bool has_standing_link) {
    plant_ = std::make_unique<Plant>(std::uint16_t{3});
    machines_ = std::make_unique<Machines>(*plant_, 6000.0);
    machines_->add("Me");
    machines_->profile.link.persistent = has_standing_link;
    members_.clear();
    for (std::uint16_t site = 1; site <= 3; ++site) {
      members_.push_back(test::add_station_member(*plant_, *machines_, site, kService, {"Me"}));
      const auto member = members_.back();
      QVERIFY(plant_->run_until([member] { return member->up(); }));
    }
    caller_ = std::make_shared<Caller>();
    caller_->app = &plant_->open(3, "caller");
    caller_->app->spawn(reach(caller_));
    QVERIFY(plant_->run_until([this] { return caller_->is_there; }));
    watchers_ = GroupId();
  }
  /// Sends load port assignments as the scheduling service would.
  void expect(const std::vector<ExpectedCarrier>& carriers) {
    client::Message told;
    told.set("change", "carriers").set("station", "Me").set("watchers", watchers_);
    told.set("carriers", station_service::to_rows(carriers));
    const int before = caller_->answers;
    caller_->app->spawn(change(caller_, std::move(told)));
    QVERIFY(plant_->run_until([&] { return caller_->answers > before; }));
  }
  bool is_told(const Words& words) {
    return plant_->run_until([&] { return machines_->words == words; }, seconds(60));
  }

 private slots:
  void inboundCarrier_isAnnouncedOnceWithItsPort() {
    for (const bool has_standing_link : {true, false}) {
      set_up(has_standing_link);
      expect({comes()});
      QVERIFY(is_told({"Me +C0001:2"}));
      expect({comes()});  // The assignment is sent again, as it would be after a driver failover.
      expect({stands()});
      expect({});  // The carrier has left the load port.
      plant_->run(seconds(5));
      QCOMPARE(machines_->words, Words{"Me +C0001:2"});
      QCOMPARE(machines_->strangers, 0);
    }
  }

  void divertedCarrier_isCancelled() {
    set_up(true);
    expect({comes()});
    QVERIFY(is_told({"Me +C0001:2"}));
    expect({});
    QVERIFY(is_told({"Me +C0001:2", "Me -C0001"}));
    expect({comes()});
    QVERIFY(is_told({"Me +C0001:2", "Me -C0001", "Me +C0001:2"}));
    ExpectedCarrier other = comes();
    other.carrier.port = 1;
    expect({other});
    QVERIFY(is_told({"Me +C0001:2", "Me -C0001", "Me +C0001:2", "Me -C0001", "Me +C0001:1"}));
  }

  void failover_doesNotRepeatAnnouncements_data() {
    QTest::addColumn<bool>("saysWhatItExpects");
    QTest::newRow("the tool says what it expects") << true;
    QTest::newRow("it does not") << false;
  }
  void failover_doesNotRepeatAnnouncements() {
    QFETCH(bool, saysWhatItExpects);
    set_up(true);
    machines_->says_what_it_expects = saysWhatItExpects;
    expect({comes()});
    QVERIFY(is_told({"Me +C0001:2"}));
    plant_->kill(*members_[0]->app);
    plant_->run(seconds(10));
    QCOMPARE(machines_->words, Words{"Me +C0001:2"});
    expect({});
    QVERIFY(is_told({"Me +C0001:2", "Me -C0001"}));
    QCOMPARE(machines_->strangers, 0);
  }

  void offlineTool_getsAnnouncementAfterFailover() {
    set_up(true);
    machines_->trouble = "it is switched off";
    expect({comes()});
    plant_->run(seconds(300));
    plant_->kill(*members_[0]->app);
    plant_->run(seconds(300));
    QVERIFY(machines_->words.empty());
    machines_->trouble.clear();
    QVERIFY(is_told({"Me +C0001:2"}));
  }

  void lostAnnouncement_isRepeatedByNextMember() {
    set_up(true);
    expect({comes()});
    QVERIFY(is_told({"Me +C0001:2"}));
    machines_->expected.clear();
    plant_->kill(*members_[0]->app);
    QVERIFY(is_told({"Me +C0001:2", "Me +C0001:2"}));
  }

  void rejectedCarrier_isReportedUntilAccepted() {
    set_up(true);
    machines_->refusal = "it refuses carrier C0001 (S3F18: CAACK 5)";
    const auto watchers = test::add_watchers(*plant_, 2);
    watchers_ = watchers->group;
    expect({comes()});
    QVERIFY(plant_->run_until([&] { return watchers->reasons.size() == 2; }, seconds(60)));
    QCOMPARE(watchers->reasons.back(), machines_->refusal);  // The announcement was retried.
    machines_->refusal.clear();
    QVERIFY(plant_->run_until([&] { return watchers->reasons.back().empty(); }, seconds(60)));
    QCOMPARE(machines_->expected.at("Me").size(), std::size_t{1});
  }

  void operatorDecision_isSentByTheLinkOwner() {
    set_up(true);
    const station_service::CarrierDecision decision{"Me", "C0001", true, "slot map checked"};
    caller_->app->spawn(decide(caller_, decision));
    QVERIFY(plant_->run_until([this] { return caller_->answers == 1; }, seconds(60)));
    QCOMPARE(machines_->decisions, Words{"Me C0001 accepted"});
    QCOMPARE(machines_->strangers, 0);
  }

  void job_marksPossiblyAnnouncedCarriers_data() {
    QTest::addColumn<bool>("isAnnounced");
    QTest::newRow("announced") << true;
    QTest::newRow("not announced") << false;
  }
  void job_marksPossiblyAnnouncedCarriers() {
    QFETCH(bool, isAnnounced);
    set_up(true);
    if (isAnnounced) {
      expect({comes()});
      QVERIFY(is_told({"Me +C0001:2"}));
    }
    station_service::Order step;
    step.number = 8;
    step.key = "1-8";
    step.station = "Me";
    step.step = 3;
    step.product = "Pa";
    step.recipe = "resist-1";
    step.lots = {"L"};
    step.carriers = {comes().carrier};
    caller_->app->spawn(order(caller_, station_service::to_message(step)));
    QVERIFY(plant_->run_until([this] { return machines_->at("Me").last_started() != nullptr; },
                              seconds(60)));
    const stations::Job& job = machines_->at("Me").last_started()->job;
    QCOMPARE(job.carriers.front().is_announced, isAnnounced);
  }
};

QTEST_GUILESS_MAIN(TstCarrierAnnouncer)
#include "tst_carrier_words.moc"
