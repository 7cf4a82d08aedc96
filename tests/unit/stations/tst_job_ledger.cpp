// Goal: a tool's ledger does not grow with the jobs that it has run, and loses no result that the
//   plant may still need.
// Method: run many jobs through one ledger, beside jobs that are open, undecided or unclaimed.
#include <QtTest>

#include "stations/host/job_ledger.h"

using namespace cohort;
using namespace cohort::stations;

class TstJobLedger : public QObject {
  Q_OBJECT

  void start(const std::string& key) {
    Job job;
    job.key = key;
    job.lots = {"L1"};
    ledger_->on_started(job, {});
  }
  void finish(const std::string& key, JobState end) {
    ledger_->set_end(key, end, {});
    ledger_->set_open(key, false);
  }
  void run_jobs(const std::string& prefix, std::size_t count) {
    for (std::size_t number = 0; number < count; ++number) {
      start(prefix + std::to_string(number));
      finish(prefix + std::to_string(number), JobState::kCompleted);
    }
  }
  bool is_known(const std::string& key) { return !ledger_->job(key).lots.empty(); }
  /// Returns the result if the tool now claims to have completed the job.
  JobState final_state(const std::string& key) {
    JobStatus status;
    status.key = key;
    status.state = JobState::kCompleted;
    return ledger_->final_status(status).state;
  }

  ToolProfile profile_;
  std::optional<JobLedger> ledger_;

 private slots:
  void init() {
    ledger_.emplace([](const JobNote&) {}).link_up(profile_, {});
  }

  void completedJobs_areForgottenOldestFirst() {
    run_jobs("J", JobLedger::kMaxCompletedJobs + 1);
    QVERIFY(!is_known("J0"));
    QVERIFY(is_known("J1"));
  }

  void longJob_countsFromItsEnd() {
    start("long");
    run_jobs("during", 100);
    finish("long", JobState::kCompleted);
    run_jobs("after", JobLedger::kMaxCompletedJobs - 1);
    QVERIFY(is_known("long"));
  }

  void failedJob_outlastsCompletedJobs() {
    start("failed");
    finish("failed", JobState::kAborted);
    run_jobs("J", 100);
    QCOMPARE(final_state("failed"), JobState::kAborted);
  }

  void undecidedAndInheritedJobs_areKept() {
    ToolNotes notes;
    notes.add(JobNote{"inherited", JobState::kAborted});
    ledger_->link_up(profile_, notes);
    start("undecided");
    ledger_->set_open("undecided", false);
    run_jobs("J", 100);
    QVERIFY(is_known("undecided"));
    QCOMPARE(final_state("inherited"), JobState::kAborted);
  }
};

QTEST_GUILESS_MAIN(TstJobLedger)
#include "tst_job_ledger.moc"
