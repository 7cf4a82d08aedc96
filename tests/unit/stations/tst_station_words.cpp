// Goal: a job and its state mean the same at a service and at a station, and a station takes
// nothing that it could not remember. Method: there and back, and one wrong thing after the other.
#include "stations/station_words.h"

#include <QtTest>

#include "stations/model/limits.h"

using namespace cohort;
using namespace cohort::stations;

namespace {

Job move() {
  Job job;
  job.key = "7-2";
  job.station = "T1";
  job.step = stations::limits::kStepsPerRoute + 1;
  job.lots = {"L0001", "L0002"};
  job.product = "Pa";
  job.recipe = "move";
  job.from = "C1";
  job.to = "Out";
  return job;
}

}  // namespace

class TstStationWords : public QObject {
  Q_OBJECT
 private slots:
  void job_isTheSame_afterItsWay() {
    const auto request = gem::to_item(to_request(move()));
    QVERIFY(request.size() == 7);
    QVERIFY(*job_of(to_request(move()), "T1") == move());
  }

  void jobThatCannotBeRemembered_isRefused() {
    gem::JobRequest request = to_request(move());
    request.id = std::string(stations::limits::kNameBytes + 1, 'x');
    QCOMPARE(job_of(request, "T1").error().code, Errc::kInvalidArgument);
    request.id = std::string(stations::limits::kNameBytes, 'x');
    request.materials.assign(stations::limits::kLotsPerJob, "L1");
    QVERIFY(job_of(request, "T1"));
    request.materials.emplace_back("L1");
    QVERIFY(!job_of(request, "T1"));
    request = to_request(move());
    request.parameters["Step"] = secs::Item::u2(stations::limits::kStepsPerRoute + 2);
    QVERIFY(!job_of(request, "T1"));
    request = to_request(move());
    request.id.clear();
    QVERIFY(!job_of(request, "T1"));
  }

  void jobOfAnotherHost_goesByItsRecipe_andItsWafers() {
    gem::JobRequest request{"J1", {"C1", "C2"}, "R1", {}};
    request.chosen_slots = {{1, 25}, {}};
    auto job = job_of(request, "Me");
    QCOMPARE(job->step, 0);
    QCOMPARE(job->product, std::string("R1"));
    QVERIFY((job->carriers == std::vector<LotCarrier>{{"C1", 1U | 1U << 24}, {"C2", 0}}));
    QVERIFY(*job_of(to_request(*job), "Me") == *job);
    request.chosen_slots = {{26}, {}};
    QVERIFY(!job_of(request, "Me"));
    request = {"J2", {"C1.01", "C2.03", "C1.02"}, "R1", {}};
    request.names_wafers = true;
    job = job_of(request, "Me");
    QVERIFY((job->lots == std::vector<std::string>{"C1", "C2"}));
    QVERIFY((job->carriers == std::vector<LotCarrier>{{"C1", 3}, {"C2", 4}}));
    for (const char* const wafer : {"C1", "C1.x", "C1.", "C1.26", "C1.0"}) {
      request.materials = {wafer};
      QVERIFY2(!job_of(request, "Me"), wafer);
    }
  }

  void statusOfAJob_isTheSame_afterItsWay() {
    JobStatus status{"7-2", JobState::kRunning, 5, 600, 3, 2};
    QVERIFY(*status_of("7-2", to_attributes(status)) == status);
    status.state = JobState::kCompleted;
    status.baked = {6'000, {{0, 1, {110, 110.5}}, {1, 25, {109.25}}}};
    QVERIFY(*status_of("7-2", to_attributes(status)) == status);
    status.baked.wafers[0].degrees.assign(stations::limits::kBakeSamples + 1, 110);
    QCOMPARE(status_of("7-2", to_attributes(status))->baked.wafers[0].degrees.size(),
             stations::limits::kBakeSamples);
    status.baked = {};
    for (const JobState end : {JobState::kWithdrawn, JobState::kStopped, JobState::kAborted}) {
      status.state = end;
      QVERIFY(*status_of("7-2", to_attributes(status)) == status);
    }
    QCOMPARE(status_of("7-3", {})->state, JobState::kUnknown);
    auto damaged = to_attributes(status);
    damaged.erase("StartedMs");
    QVERIFY(!status_of("7-2", damaged));
  }

  void outcomes_areTheSame_afterTheirWay() {
    for (const StartOutcome each : {StartOutcome::kStarted, StartOutcome::kRefusedDuplicate,
                                    StartOutcome::kRefusedBusy, StartOutcome::kRefusedInvalid}) {
      QCOMPARE(outcome_of(to_error(each)), each);
    }
  }
};

QTEST_GUILESS_MAIN(TstStationWords)
#include "tst_station_words.moc"
