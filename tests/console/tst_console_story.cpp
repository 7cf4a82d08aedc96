// Goal: a failure's story says who took over and what it cost, and claims nothing it cannot know.
// Method: fold a host's failure with chosen postings, and read the story of its incident.
#include <QTest>

#include "console/models/incidents/incident_story.h"
#include "console/plant_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

using StoryFields = QList<std::pair<const char*, const char*>>;

/// A plant whose host gamma fails ten seconds after the start.
struct FailingPlant {
  explicit FailingPlant(quint64 firstNumber = 1) : number(firstNumber) {
    post(9'000, "lot.released", {{"lot", "K1"}});
    events += heardAt(10'000, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")},
                                   {{QStringLiteral("3.1/1"), Departure::kSiteFailed}}));
    events +=
        heardAt(10'000, SitesChange{2,
                                    {{1, 1}, {2, 1}},
                                    {{3, QStringLiteral("silent; last heard 900 ms before")}}});
  }
  void post(qint64 afterMs, const char* subject, const StoryFields& fields) {
    NewsRow row;
    row.number = number++;
    row.subject = QLatin1String(subject);
    row.atMs = kStartMs + afterMs;
    for (const auto& [name, value] : fields)
      row.fields.append({QLatin1String(name), QLatin1String(value)});
    events += heardAt(afterMs, NewsItem{row});
  }
  void takeOver(const char* from) {
    post(10'040, "service.takeover",
         {{"from", from}, {"to_site", "2"}, {"order", "7"}, {"lots", "K1"}, {"station", "Me"}});
  }
  QString line(const char* label) const {
    const PlantStatePtr state = fold(events);
    const auto story = storyOf(*state, incidentsOf(*state).first());
    if (!story) return {};
    const auto host = [&](int site) { return siteName(*state, site).toStdString(); };
    const auto time = [](std::int64_t ms) { return std::to_string(ms - kStartMs); };
    for (const auto& [name, text] : story->lines(host, time)) {
      if (name == label) return QString::fromStdString(text);
    }
    return {};
  }
  quint64 number;
  QList<PlantEvent> events = healthy();
};

}  // namespace

class TstConsoleStory : public QObject {
  Q_OBJECT

 private slots:
  void hostFailure_isToldFromCauseToRecovery() {
    FailingPlant plant;
    plant.takeOver("3.1/1");
    QCOMPARE(plant.line("What failed"), u"Host gamma, at 10000");
    QCOMPARE(plant.line("Noticed"), u"Within 900 ms");
    QCOMPARE(plant.line("Failover"),
             u"Host beta took over the job for lot K1 on tool Me, after 40 ms");
    QCOMPARE(plant.line("Full strength"), u"Not yet; one member short: emulsion");
    plant.post(20'000, "lot.step-finished", {{"order", "7"}});
    QVERIFY(plant.line("Failover").endsWith(u"the job has completed"));
    QVERIFY(plant.line("Cost").startsWith(u"No lot harmed"));
  }

  void takeoverFromAnotherHost_isLeftOut() {
    FailingPlant plant;
    plant.takeOver("1.1/1");
    QCOMPARE(plant.line("Failover"), u"No job needed a failover");
  }

  void unknownOutcome_isACost_butAManualHoldIsNot() {
    FailingPlant plant;
    plant.takeOver("3.1/1");
    plant.post(11'000, "lot.held", {{"lot", "K2"}, {"hold_kind", "manual"}, {"reason", "lab"}});
    QVERIFY(plant.line("Cost").startsWith(u"No lot harmed"));
    plant.post(12'000, "lot.held",
               {{"lot", "K1"}, {"hold_kind", "outcome-unknown"}, {"reason", "lost"}});
    QCOMPARE(plant.line("Cost"), u"K1 held: lost");
  }

  void withoutAllNews_noHarmIsNotClaimed() {
    QVERIFY(FailingPlant(50).line("Cost").startsWith(u"Unknown"));
  }
};

QTEST_GUILESS_MAIN(TstConsoleStory)
#include "tst_console_story.moc"
