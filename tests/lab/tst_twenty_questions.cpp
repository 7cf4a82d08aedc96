// Goal: each step of the example does what it adds, and answers as step 1 does, whoever is killed.
// Method: real plants from the steps' own folders, asked through their front ends; the checkers
// read the histories.
#include <QtTest>
#include <fstream>

#include "lab/examples/example_plant.h"
#include "platform/examples/twenty_questions/step_7_balance/table.h"
#include "program/paths.h"

using cohort::test::ExamplePlant;
using cohort::test::Player;

namespace {

/// Of every column, with every relation and answer.
const QStringList kQueries{"object=car", "color=red",  "size<small",   "price>9000",
                           "make=Ford",  "model=300D", "price>100000", "price<100000"};

/// "no (site 1) yes (site 3)": what was said, and where.
struct Answer {
  QStringList words;
  QStringList sites;
};

Answer parse(const QString& line) {
  Answer answer;
  QRegularExpressionMatchIterator each =
      QRegularExpression("(\\w+) \\(site (\\d)\\)").globalMatch(line);
  while (each.hasNext()) {
    const QRegularExpressionMatch match = each.next();
    answer.words << match.captured(1);
    answer.sites << match.captured(2);
  }
  return answer;
}

/// Of parts that all say the same the whole says it, too.
QString whole(const QString& line) {
  QStringList words = parse(line).words;
  words.removeDuplicates();
  return words.size() == 1 ? words.first() : words.isEmpty() ? line : QString("sometimes");
}

QStringList sorted(QStringList list) {
  list.sort();
  return list;
}

/// Returns the sorted sites of the members that answer for a part of the table.
QStringList working_sites(Player& player) {
  return sorted(parse(player.ask("*object=car")).sites);
}

/// Step 1, with the same table or a changed one.
class Oracle {
 public:
  explicit Oracle(const std::pair<QString, QString>& change = {}) : plant_("step_1_local", change) {
    plant_.start_sites();
    plant_.start_member(1);
  }
  bool ready() const { return plant_.has_members(1); }
  QString ask(const QString& query) { return whole(player_.ask(query)); }

 private:
  ExamplePlant plant_;
  Player player_{plant_, 1};
};

/// Asks everything twice, of the columns' members and of the rows'; the first wrong answer.
QString wrong_answer(Player& player, Oracle& oracle) {
  for (const QString& query : kQueries) {
    const QString right = oracle.ask(query);
    for (const QString& asked : {query, "*" + query}) {
      const QString line = player.ask(asked);
      if (whole(line) != right) return asked + " is " + right + ", and the service says " + line;
    }
  }
  return {};
}

/// What the update does, as a change of the oracle's table.
const QString kUpdate = "color=blue:color=red";
const std::pair<QString, QString> kUpdated{"blue", "red"};

}  // namespace

#define VERIFY_ANSWERS(player, oracle)                  \
  do {                                                  \
    const QString wrong = wrong_answer(player, oracle); \
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong));       \
  } while (false)

class TstTwentyQuestions : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { QVERIFY(oracle_.ready() && updated_.ready()); }
  void parts_answerAsInThePaper();
  void programs_areNoLongerThanThePapers();
  void step1_answers();
  void step2_memberKilled_anotherTakesItsPart();
  void step3_oldestKilled_isReplacedByItself();
  void step4_memberStopped_standbyAnswers();
  void step5_update_isSeenByAllAndByJoiners();
  void step5_queries_neverMixOldRowsWithNewOnes();
  void step6_allKilled_updateIsStillThere();
  void step7_busyMember_isSpared();

 private:
  void start(ExamplePlant& plant, int members);
  void end(ExamplePlant& plant);

  Oracle oracle_;
  Oracle updated_{kUpdated};
};

/// Where members do not come with their sites one is started by hand, and starts the others.
void TstTwentyQuestions::start(ExamplePlant& plant, int members) {
  plant.start_sites();
  if (!plant.starts_members()) plant.start_member(1);
  QVERIFY(plant.has_members(members));
}

void TstTwentyQuestions::end(ExamplePlant& plant) {
  const QString objections = plant.objections();
  QVERIFY2(objections.isEmpty(), qPrintable(objections));
}

void TstTwentyQuestions::parts_answerAsInThePaper() {
  std::ifstream file(
      cohort::tests::source_path("platform/examples/twenty_questions/step_7_balance/cars.txt"));
  twenty::Table table;
  QVERIFY(table.read(file));
  const auto query = table.parse("price>9000");
  QVERIFY(query);
  QStringList answers;
  for (std::size_t part = 0; part < 5; ++part) {
    answers << QString::fromStdString(table.answer(*query, part, 5));
  }
  QCOMPARE(answers, QStringList({"no", "sometimes", "sometimes", "sometimes", "yes"}));
}

void TstTwentyQuestions::programs_areNoLongerThanThePapers() {
  const auto lines = [](const QStringList& files) {
    qsizetype count = 0;
    for (const QString& name : files) {
      QFile file(cohort::tests::source_path("platform/examples/twenty_questions/step_7_balance/") +
                 name);
      if (file.open(QIODevice::ReadOnly)) count += file.readAll().count('\n');
    }
    return count;
  };
  const qsizetype service = lines({"service.cpp", "table.h", "protocol.h"});
  const qsizetype front_end = lines({"front_end.cpp", "protocol.h"});
  qInfo("step 7: %lld lines of the service, %lld of the front end", static_cast<long long>(service),
        static_cast<long long>(front_end));
  QVERIFY(service > 0 && service <= 460);
  QVERIFY(front_end > 0 && front_end <= 160);
}

void TstTwentyQuestions::step1_answers() {
  QCOMPARE(oracle_.ask("object=car"), QString("yes"));
  QCOMPARE(oracle_.ask("object=plane"), QString("no"));
  QCOMPARE(oracle_.ask("price>9000"), QString("sometimes"));
  QVERIFY(oracle_.ask("prise>9000").contains("invalid question; try price>9000"));
}

void TstTwentyQuestions::step2_memberKilled_anotherTakesItsPart() {
  ExamplePlant plant("step_2_distributed");
  plant.start_sites();
  for (const int site : {1, 2, 3}) plant.start_member(site);
  QVERIFY(plant.has_members(3));
  Player player(plant, 2);
  VERIFY_ANSWERS(player, oracle_);
  plant.kill_member(1);
  player.begin("*price>9000");  // answered once there are three again
  plant.start_member(1);
  QCOMPARE(whole(player.answer()), oracle_.ask("price>9000"));
  VERIFY_ANSWERS(player, oracle_);
  end(plant);
}

void TstTwentyQuestions::step3_oldestKilled_isReplacedByItself() {
  ExamplePlant plant("step_3_restart");
  start(plant, 3);
  Player player(plant, 2);
  VERIFY_ANSWERS(player, oracle_);
  plant.kill_member(1);
  VERIFY_ANSWERS(player, oracle_);
  QVERIFY(plant.has_members(3));
  end(plant);
}

/// Who is stopped on purpose is not started again: only the standby can have taken over.
void TstTwentyQuestions::step4_memberStopped_standbyAnswers() {
  ExamplePlant plant("step_4_standbys");
  start(plant, 4);
  Player player(plant, 3);
  const QString worker = "twenty@site" + plant.member_sites().value(1);
  QVERIFY(!plant.command({"services", "stop", worker, "--yes"}).isEmpty());
  QVERIFY(plant.has_members(3));
  VERIFY_ANSWERS(player, oracle_);
  plant.kill_member(1);
  VERIFY_ANSWERS(player, oracle_);
  end(plant);
}

void TstTwentyQuestions::step5_update_isSeenByAllAndByJoiners() {
  ExamplePlant plant("step_5_updates");
  start(plant, 4);
  Player player(plant, 2);
  VERIFY_ANSWERS(player, oracle_);
  QVERIFY(player.ask(kUpdate).startsWith("3 changed"));
  VERIFY_ANSWERS(player, updated_);
  for (const char* member : {"twenty@site2", "twenty@site3", "twenty@site4"}) {
    QVERIFY(!plant.command({"services", "kill", member, "--yes"}).isEmpty());
    VERIFY_ANSWERS(player, updated_);
    QVERIFY(plant.has_members(4));
  }
  plant.kill_member(1);
  VERIFY_ANSWERS(player, updated_);
  end(plant);
}

void TstTwentyQuestions::step5_queries_neverMixOldRowsWithNewOnes() {
  ExamplePlant plant("step_5_updates");
  start(plant, 4);
  Player painter(plant, 2);
  Player player(plant, 3);
  QStringList seen;
  for (int i = 0; i < 60; ++i) {
    painter.begin(i % 2 == 0 ? "object=car:color=red" : "object=car:color=blue");
    const QStringList answers = parse(player.ask("*color=red")).words;
    QVERIFY2(i == 0 || answers.count(answers.first()) == 3, qPrintable(answers.join(' ')));
    seen << answers.first();
    painter.answer();
  }
  QVERIFY(seen.contains("yes") && seen.contains("no"));
  end(plant);
}

void TstTwentyQuestions::step6_allKilled_updateIsStillThere() {
  ExamplePlant plant("step_6_total_failure");
  start(plant, 4);
  Player before(plant, 2);
  VERIFY_ANSWERS(before, oracle_);
  QVERIFY(before.ask(kUpdate).startsWith("3 changed"));
  for (const int site : {3, 1, 4, 2}) plant.kill_site(site);
  start(plant, 4);
  Player after(plant, 2);
  VERIFY_ANSWERS(after, updated_);
  QVERIFY(!plant.command({"services", "kill", "twenty@site1", "--yes"}).isEmpty());
  VERIFY_ANSWERS(after, updated_);
  end(plant);
}

/// The members start with their sites and join in any order, so the roles are taken from the view.
void TstTwentyQuestions::step7_busyMember_isSpared() {
  ExamplePlant plant("step_7_balance");
  start(plant, 4);
  const QStringList sites = plant.member_sites();
  QCOMPARE(sites.size(), 4);
  const QString& oldest = sites.first();
  Player player(plant, 2);
  VERIFY_ANSWERS(player, oracle_);
  QCOMPARE(working_sites(player), sorted(sites.first(3)));
  QCOMPARE(player.ask("busy " + oldest), QString("noted"));
  QCOMPARE(working_sites(player), sorted(sites.last(3)));
  VERIFY_ANSWERS(player, oracle_);
  QVERIFY(!plant.command({"services", "kill", "twenty@site" + sites[2], "--yes"}).isEmpty());
  VERIFY_ANSWERS(player, oracle_);
  QCOMPARE(player.ask("ready " + oldest), QString("noted"));
  QVERIFY(working_sites(player).contains(oldest));
  end(plant);
}

QTEST_GUILESS_MAIN(TstTwentyQuestions)
#include "tst_twenty_questions.moc"
