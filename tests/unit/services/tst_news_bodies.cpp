// Goal: what a posting says to people is words, also where it carries tables for programs.
// Method: bodies as the services post them.
#include <QTest>

#include "services/clients/news/bodies.h"

using cohort::client::Message;
using cohort::services::news::for_people;

namespace {

Message row(const char* name, const char* value, const char* state) {
  return Message().set(name, value).set("state", state).set("since_ms", 1'200'000);
}

/// What the names of a list say.
std::vector<std::string> names(const Message& body, const char* list) {
  std::vector<std::string> all;
  for (const Message& each : body.list(list)) all.push_back(each.text("name"));
  return all;
}

}  // namespace

class TstNewsBodies : public QObject {
  Q_OBJECT
 private slots:
  void tables_besideWhatIsSaid_areLeftOut() {
    Message body;
    body.set("station", "Ma").set("changed", Message::List{row("lot", "L1", "processing")});
    const Message said = for_people(body);
    QCOMPARE(said.text("station"), std::string("Ma"));
    QCOMPARE(said.size(), std::size_t{1});
  }

  void tables_alone_areSaidInWords() {
    Message body;
    body.set("plant_time_ms", 7).set("first", true);
    body.set("changed", Message::List{row("lot", "L1", "moving"), row("lot", "L2", "held")});
    body.set("changed_stations", Message::List{row("station", "Ma", "standby")});
    const Message said = for_people(body);
    QCOMPARE(names(said, "lots"), (std::vector<std::string>{"L1 moving", "L2 held"}));
    QCOMPARE(names(said, "stations"), std::vector<std::string>{"Ma standby"});
    QVERIFY(said.integer("plant_time_ms") == 7 && !said.has("first"));
  }

  void alarms_areSaidWithTheirTextAndState() {
    Message alarm = row("alarm", "service.emulsion.members", "unacknowledged");
    alarm.set("source", "emulsion").set("text", "has 2 of 3 members");
    const Message said = for_people(Message().set("alarms", Message::List{alarm}));
    QCOMPARE(names(said, "alarms"),
             std::vector<std::string>{"emulsion has 2 of 3 members (unacknowledged)"});
  }

  void members_areSaidByName_andNobodyIsLeftOut() {
    const auto member = cohort::ProcessId::make({{3}, {1}}, 10);
    Message body;
    body.set("service", "news").set("group", cohort::GroupId::make(2)).set("view", 3);
    body.set("joined", Message::List{Message().set("process", member).set("site", 3)});
    const Message said = for_people(body.set("departed", Message::List{}));
    QCOMPARE(names(said, "joined"), std::vector<std::string>{"3.1/10"});
    QVERIFY(said.has("service") && said.has("view") && said.size() == 3);
  }

  void ofManyRows_theFirstAreSaid_andHowManyMoreThereAre() {
    const Message one = row("lot", "L", "moving");
    const auto said = [&one](std::size_t count) {
      return names(for_people(Message().set("changed", Message::List(count, one))), "lots");
    };
    QCOMPARE(said(5), std::vector<std::string>(5, "L moving"));
    QCOMPARE(said(6).size(), std::size_t{6});
    QCOMPARE(said(6).back(), std::string("1 more"));
  }
};

QTEST_GUILESS_MAIN(TstNewsBodies)
#include "tst_news_bodies.moc"
