/// The checker `trace`: a recall lists the wafers that physically met a tool, recipe or material,
/// and no others (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "services/clients/scheduling/trace/api.h"
#include "tests/plant_sim/people.h"

namespace cohort::plant_sim {

class TraceJudge {
 public:
  TraceJudge(Context& context, Floor& floor, const WaferJudge& wafers)
      : context_(context), floor_(floor), wafers_(wafers) {}

  /// Sends recalls for a sample of the jobs that have run, and checks the replies.
  /// Requires: no WIP is left, and WaferJudge has checked the histories of `lots`.
  void start(Program& terminal, const std::vector<scheduling::LotDetail>& lots);
  bool is_done() const { return open_queries_ == 0; }

 private:
  /// What one recall must say about a wafer that has met its subject.
  struct Expectation {
    bool is_allowed = false;          ///< True if a job may lie within the period.
    std::int64_t min_jobs = 0;        ///< Number of jobs that the plant must know.
    const char* exemption = nullptr;  ///< The reason why the plant may not know another job.
  };

  std::vector<scheduling::TraceFilter> choose_filters();
  std::map<std::string, Expectation> expect_wafers(const scheduling::TraceFilter& filter);
  /// Returns why the plant may have no matching record of a wafer's job, or null.
  const char* find_exemption(const scheduling::TraceFilter& filter, const TrackedWafer& wafer,
                             const PhysicalJob& job) const;
  void check(const scheduling::TraceFilter& filter, const scheduling::Trace& trace);

  Context& context_;
  Floor& floor_;
  const WaferJudge& wafers_;
  std::map<std::string, std::string> whereabouts_;  ///< Such as "shipped in A-001", by wafer.
  /// The wafer, step and station of each scrap during a step.
  std::set<std::tuple<std::string, std::int64_t, std::string>> scrapped_in_step_;
  int open_queries_ = 0;
};

}  // namespace cohort::plant_sim
