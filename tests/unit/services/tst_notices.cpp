// Goal: what people were told of is known over the death of all members of the alarm notification.
// Method: it, the news and the alarms on a plant in memory; the messenger counts what is sent.
#include <QtTest>

#include "sensors/api.h"
#include "service_plant.h"
#include "services/running/alarms/service.h"
#include "services/running/gateways/notification/service.h"
#include "services/running/news/service.h"

using namespace cohort;
using services::alarms::AlarmService;
using services::gateways::AlarmNotification;
using services::news::NewsService;

namespace {

struct Sent : services::gateways::Messenger {
  std::vector<std::string> keys;
  bool is_refused = false;
  std::string forbidden = "poison";  ///< Text for which a notification is rejected.
  QByteArray bodies;
  int rejections = 0;
  int attempts = 0;
  Duration retry_after{0};
  task::Task<services::gateways::SendResult> send(services::gateways::NotificationRule,
                                                  services::gateways::Letter letter) override {
    ++attempts;
    const services::gateways::SendError unavailable(Error{Errc::kIo, "status 503"}, retry_after);
    if (is_refused) co_return std::unexpected(unavailable);
    if (letter.body.contains(forbidden) || letter.body.size() > 2'000) {
      ++rejections;
      co_return make_error(Errc::kRefused, "status 400");
    }
    bodies += letter.body.c_str();
    keys.push_back(letter.key);
    co_return services::gateways::SendResult();
  }
};

}  // namespace

class TstNotices : public QObject {
  Q_OBJECT

  std::unique_ptr<test::Plant> plant_;
  Sent sent_;
  std::vector<std::shared_ptr<test::Member<AlarmNotification>>> members_;

  template <typename Service>
  std::shared_ptr<test::Member<Service>> open(const char* name, std::uint16_t site, auto make) {
    const auto member = std::make_shared<test::Member<Service>>();
    member->app = &plant_->open(site, name);
    member->service = member->app->keep(
        make(member->app->process(), test::options_of(member, *plant_, name, site)));
    member->app->spawn(test::start_member(member));
    return member;
  }
  void open_notification() {
    for (std::uint16_t site = 1; site <= 3; ++site) {
      members_.push_back(open<AlarmNotification>(
          "alarm-notification", site, [this](client::Process& process, auto member) {
            AlarmNotification::Options options;
            options.member = std::move(member);
            options.plant = "bay";
            options.rules.emplace_back().name = "night";
            options.rules.back().format = services::gateways::NoticeFormat::kDiscord;
            return std::make_shared<AlarmNotification>(process, std::move(options), sent_);
          }));
    }
    const auto up = [this] {
      return std::ranges::all_of(members_, &test::Member<AlarmNotification>::up);
    };
    QVERIFY(plant_->run_until(up, seconds(60)));
  }

  std::shared_ptr<test::Member<AlarmService>> alarms_;

  /// The services, and an alarm that people are to be told of.
  void open_all() {
    const auto news = open<NewsService>("news", 1, [](client::Process& process, auto member) {
      return std::make_shared<NewsService>(process, std::move(member));
    });
    alarms_ = open<AlarmService>("alarms", 1, [](client::Process& process, auto member) {
      return std::make_shared<AlarmService>(process, std::move(member),
                                            services::alarms::Minimums{});
    });
    QVERIFY(plant_->run_until([&] { return news->up() && alarms_->up(); }, seconds(30)));
    open_notification();
    raise_alarm(1, "hot");
  }
  void raise_alarm(int id, const std::string& text) {
    client::Message body;
    body.set("station", "TRK1").set("alarm", id).set("text", text).set("set", true);
    QVERIFY(tools::post_news(alarms_->app->process(), sensors::protocol::kStationAlarm, body,
                             WallTime{plant_->now().time_since_epoch().count()}));
  }
  bool has_alarm(const std::string& name) const {
    const auto& alarms = alarms_->service->table().alarms();
    return alarms.contains(name) && alarms.at(name).active;
  }

 private slots:
  void init() {
    members_.clear();
    sent_ = {};
    plant_ = std::make_unique<test::Plant>(std::uint16_t{3});
  }

  void ruleThatDoesNotGetThrough_hasAnAlarm_untilItDoes() {
    sent_.is_refused = true;
    open_all();
    const std::string alarm = "notification.night";
    QVERIFY(plant_->run_until([&] { return has_alarm(alarm); }, seconds(60)));
    QVERIFY(alarms_->service->table().alarms().at(alarm).text.ends_with("status 503"));
    plant_->kill(*members_.front()->app);  // another one goes on trying
    plant_->run(seconds(30));
    QVERIFY(has_alarm(alarm));
    sent_.is_refused = false;
    QVERIFY(plant_->run_until([&] { return !has_alarm(alarm); }, seconds(400)));
  }

  void requestedDelay_isRespected_andReported() {
    sent_.is_refused = true;
    sent_.retry_after = seconds(120);
    open_all();
    QVERIFY(plant_->run_until([&] { return sent_.attempts > 0; }, seconds(10)));
    sent_.is_refused = false;
    plant_->run(seconds(119));
    QCOMPARE(sent_.attempts, 1);
    QVERIFY(has_alarm("notification.night"));
    QVERIFY(plant_->run_until([&] { return sent_.bodies.contains("hot"); }, seconds(3)));
  }

  void rejectedAlarm_blocksNoOther_andIsRetriedAfterAFailover() {
    open_all();
    raise_alarm(2, "poison");
    raise_alarm(3, "same batch");
    QVERIFY(plant_->run_until([&] { return sent_.bodies.contains("same batch"); }, seconds(10)));
    plant_->run(seconds(600));
    QVERIFY(has_alarm("notification.night") && sent_.rejections <= 12);
    raise_alarm(4, "later");
    QVERIFY(plant_->run_until([&] { return sent_.bodies.contains("later"); }, seconds(3)));
    plant_->run(seconds(1));
    plant_->kill(*members_.front()->app);
    QVERIFY(!plant_->run_until([&] { return !has_alarm("notification.night"); }, seconds(30)));
    sent_.forbidden = "nothing";
    QVERIFY(plant_->run_until([&] { return !has_alarm("notification.night"); }, seconds(70)));
    for (const char* text : {"hot", "poison", "same batch", "later"}) {
      QCOMPARE(sent_.bodies.count(text), 1);
    }
  }

  void rejectedAlarm_belowLevelFour_staysPending() {
    plant_ = std::make_unique<test::Plant>(3, 3);
    sent_.forbidden = "hot";
    open_all();
    QVERIFY(plant_->run_until([&] { return sent_.rejections > 0; }, seconds(10)));
    raise_alarm(2, "later");
    plant_->run(seconds(30));
    QVERIFY(sent_.bodies.isEmpty());
    sent_.forbidden = "nothing";
    QVERIFY(plant_->run_until([&] { return sent_.bodies.contains("later"); }, seconds(400)));
    QCOMPARE(sent_.bodies.count("hot"), 1);
  }

  void alarmFlood_isSplitIntoMessagesThatFit() {
    open_all();
    for (int id = 2; id < 42; ++id) raise_alarm(id, "flood " + std::string(200, 'x'));
    plant_->run(seconds(20));
    QCOMPARE(sent_.bodies.count("flood "), 40);
    QCOMPARE(sent_.rejections, 0);
  }

  void deliveredNotice_isNotSentAgain_onceAllMembersHaveFailed() {
    open_all();
    QVERIFY(plant_->run_until([this] { return !sent_.keys.empty(); }, seconds(30)));
    plant_->run(seconds(5));
    for (const auto& member : members_) plant_->kill(*member->app);
    members_.clear();
    plant_->run(seconds(2));
    open_notification();
    plant_->run(seconds(20));
    QCOMPARE(sent_.keys.size(), std::size_t{1});
  }
};

QTEST_GUILESS_MAIN(TstNotices)
#include "tst_notices.moc"
