// Goal: the scheduling service's replies and commands are unchanged after encoding and decoding.
// Method: round-trip every reply and command produced by random runs.
#include <QtTest>

#include "services/running/scheduling/queries/answers.h"
#include "unit/dispatch/random_plant.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;

namespace {

/// Returns the first field that changes in a round trip, or an empty string.
template <typename Answer>
std::string difference(const scheduling::SchedulingState& state, wire::Message question) {
  const wire::Message sent =
      scheduling::answer_from(state, question.set("question", Answer::kQuestion));
  const Result<Answer> read = wire::from_message<Answer>(sent);
  if (!read) return read.error().text;
  const wire::Message again = wire::to_message(*read);
  for (const auto& [name, value] : sent.fields()) {
    if (again.find(name) == nullptr || *again.find(name) != value) return name;
  }
  return again.size() == sent.size() ? "" : "a field too many";
}

}  // namespace

class TstSchedulingApi : public QObject {
  Q_OBJECT
 private slots:
  void replies_surviveRoundTrip() {
    test::RandomPlant plant(test::bay(), 7);
    scheduling::SchedulingState state(dispatch::PlantBook(test::bay(), dispatch::Policy::kFifo));
    for (int i = 0; i < 2000; ++i) {
      const dispatch::Command command = plant.next();
      plant.book.apply(command, plant.at);
      state.apply(command, plant.at);
      const auto& lots = state.book().book().active;
      if (i % 20 != 0 || lots.empty()) continue;
      const wire::Message any;
      const wire::Message lot = wire::Message().set("lot", lots.begin()->first);
      QCOMPARE(difference<scheduling::Lots>(state, any), std::string());
      QCOMPARE(difference<scheduling::LotDetail>(state, lot), std::string());
      QCOMPARE(difference<scheduling::Why>(state, lot), std::string());
      QCOMPARE(difference<scheduling::Report>(state, any), std::string());
      QCOMPARE(difference<scheduling::Stations>(state, any), std::string());
      QCOMPARE(difference<scheduling::Materials>(state, any), std::string());
      QCOMPARE(difference<scheduling::Orders>(state, any), std::string());
      QCOMPARE(difference<scheduling::Recipes>(state, any), std::string());
      QCOMPARE(difference<scheduling::Transport>(state, any), std::string());
    }
  }

  void longWaitingList_reportsWhatItOmits() {
    scheduling::SchedulingState state(
        dispatch::PlantBook(test::mini_fab(), dispatch::Policy::kFifo));
    for (int i = 0; i < 2; ++i) state.apply(dispatch::ReleaseLots{"Pa", 60, ""}, 0);
    wire::Message question = wire::Message().set("question", "transport");
    // The vehicle has taken three lots.
    QCOMPARE(scheduling::answer_from(state, question).integer("waiting_omitted"), 17);
    question.set("question", "waiting").set("offset", 100);
    const auto rest = scheduling::answer_from(state, question).list("waiting");
    QCOMPARE(rest.size(), 17U);
    QCOMPARE(rest.back().text("lot"), "Pa-120");
    for (const char* list : {"lots", "stations", "orders", "waiting"}) {
      question.set("question", list).set("offset", INT64_MAX).set("limit", INT64_MAX);
      const wire::Message page = scheduling::answer_from(state, question);
      QVERIFY(page.list(list).empty() && page.integer("total") > 0);
    }
  }

  void startOptions_cannotSplitOldAndNewMembers() {
    const dispatch::ReleaseLots start{"Pa", 1, "L", {}, {3, -5, 2}};
    wire::Message message = scheduling::message_of(start);
    QVERIFY(std::get<dispatch::ReleaseLots>(*scheduling::command_of(message)).options ==
            start.options);
    QVERIFY(!scheduling::command_of(message, 3));
    const auto plain = scheduling::command_of(message.set("command", "release"), 3);
    QVERIFY(std::get<dispatch::ReleaseLots>(*plain).options == dispatch::ReleaseLots::Options());
  }

  void userCommands_surviveRoundTrip() {
    test::RandomPlant plant(test::bay(), 9);
    int people = 0;
    for (int i = 0; i < 2000; ++i) {
      const dispatch::Command command = plant.next();
      plant.book.apply(command, plant.at);
      const wire::Message message = scheduling::message_of(command);
      if (message.empty()) continue;  // Skip internal commands.
      ++people;
      const auto again = scheduling::command_of(message);
      QVERIFY2(again.has_value(), message.to_json().c_str());
      QVERIFY2(scheduling::message_of(*again) == message, message.to_json().c_str());
    }
    QVERIFY(people > 500);
  }
};

QTEST_GUILESS_MAIN(TstSchedulingApi)
#include "tst_scheduling_api.moc"
