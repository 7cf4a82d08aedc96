#include "tests/plant_sim/campaign.h"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstring>
#include <deque>
#include <memory>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "platform/base/assert.h"

namespace cohort::plant_sim {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RunResult, checker, violation, digest, counts)

namespace {

constexpr rlim_t kMaxCpuSeconds = 600;
constexpr std::uint64_t kRepeatEvery = 25;

/// A simulation run in a child process, which writes its result to a temporary file.
class Child {
 public:
  // NOLINTNEXTLINE(clang-analyzer-unix.Stream): `file_` closes the stream.
  explicit Child(const std::function<RunResult()>& work) : file_(std::tmpfile(), std::fclose) {
    std::fflush(nullptr);
    pid_ = fork();
    COHORT_ASSERT(file_ && pid_ >= 0, "a process and a temporary file can be created");
    if (pid_ != 0) return;
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    const rlimit cpu{kMaxCpuSeconds, kMaxCpuSeconds + 1};
    setrlimit(RLIMIT_CPU, &cpu);
    const std::vector<std::uint8_t> bytes = nlohmann::json::to_cbor(work());
    std::fwrite(bytes.data(), 1, bytes.size(), file_.get());
    _exit(std::fflush(nullptr) == 0 ? 0 : 1);
  }

  pid_t pid() const { return pid_; }

  /// Returns the result of the run.
  /// Requires: `status` is the waitpid() status of this child.
  RunResult result(int status) const {
    if (WIFSIGNALED(status)) return {"abort", strsignal(WTERMSIG(status))};
    if (status != 0 || std::fseek(file_.get(), 0, SEEK_SET) != 0) {
      return {"abort", "the run ended without a result"};
    }
    return nlohmann::json::from_cbor(file_.get()).get<RunResult>();
  }

 private:
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
  pid_t pid_ = 0;
};

RunResult run_seed(std::uint64_t seed, const RunOptions& options) {
  const Scenario scenario = generate_scenario(seed);
  RunResult result = run_scenario(scenario, options);
  if (seed % kRepeatEvery != 0 || run_scenario(scenario, options).digest == result.digest) {
    return result;
  }
  return {"determinism", "two runs of the seed differ"};
}

}  // namespace

RunResult run_isolated(const Scenario& scenario, const RunOptions& options) {
  const Child child([&] { return run_scenario(scenario, options); });
  int status = 0;
  waitpid(child.pid(), &status, 0);
  return child.result(status);
}

void run_seeds(const std::function<std::uint64_t()>& next_seed, std::uint64_t count, unsigned jobs,
               const RunOptions& options,
               const std::function<bool(std::uint64_t, const RunResult&)>& on_result) {
  std::map<pid_t, std::pair<std::uint64_t, Child>> running;
  std::map<std::uint64_t, RunResult> finished;
  std::deque<std::uint64_t> unreported;
  for (; count > 0 || !unreported.empty(); unreported.pop_front()) {
    while (unreported.empty() || !finished.contains(unreported.front())) {
      for (; running.size() < jobs && count > 0; --count) {
        const std::uint64_t next = unreported.emplace_back(next_seed());
        Child child([&] { return run_seed(next, options); });
        const pid_t pid = child.pid();
        running.try_emplace(pid, next, std::move(child));
      }
      int status = 0;
      const auto ended = running.extract(wait(&status));
      if (ended) finished[ended.mapped().first] = ended.mapped().second.result(status);
    }
    const std::uint64_t seed = unreported.front();
    if (!on_result(seed, finished.extract(seed).mapped())) break;
  }
  for (const auto& [pid, run] : running) {
    kill(pid, SIGKILL);
    waitpid(pid, nullptr, 0);
  }
}

Result<std::uint32_t> detect_mutant(RunOptions options, std::string_view checker,
                                    const std::function<RunResult(const RunOptions&)>& run) {
  for (options.timing = 0; options.timing < kMaxTimings; ++options.timing) {
    RunOptions without_mutant = options;
    without_mutant.mutant.clear();
    if (const RunResult result = run(without_mutant); !result.passed()) {
      return make_error(Errc::kRefused,
                        fmt::format("--timing {} fails without the mutant: {}: {}", options.timing,
                                    result.checker, result.violation));
    }
    if (run(options).checker == checker) return options.timing;
  }
  return make_error(Errc::kRefused,
                    fmt::format("checker '{}' missed {} in all {} timings; find a new seed "
                                "(tests/plant_sim/README.md#mutants)",
                                checker, options.mutant, kMaxTimings));
}

Scenario shrink(Scenario scenario, const std::function<bool(const Scenario&)>& fails) {
  const auto try_change = [&](const std::function<void(Scenario&)>& change) {
    Scenario smaller = scenario;
    change(smaller);
    if (smaller == scenario || !fails(smaller)) return false;
    scenario = std::move(smaller);
    return true;
  };
  try_change([](Scenario& smaller) { smaller.hosts = 2; });
  for (std::ptrdiff_t chunk = std::ssize(scenario.events); chunk > 0; chunk /= 2) {
    for (std::ptrdiff_t end = std::ssize(scenario.events); end > 0; end -= chunk) {
      try_change([&](Scenario& smaller) {
        const auto begin = smaller.events.begin();
        smaller.events.erase(begin + std::max<std::ptrdiff_t>(0, end - chunk), begin + end);
      });
    }
  }
  for (const std::string& feature : feature_names()) {
    try_change([&](Scenario& smaller) { smaller.features.erase(feature); });
  }
  return scenario;
}

}  // namespace cohort::plant_sim
