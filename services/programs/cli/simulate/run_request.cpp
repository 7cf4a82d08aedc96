#include "services/programs/cli/simulate/run_request.h"

#include <iostream>
#include <iterator>
#include <utility>

#include "platform/config/version.h"
#include "platform/wire/byte_fields.h"
#include "services/planning/simulation/config/fab_reader.h"
#include "services/planning/simulation/config/fab_writer.h"

namespace cohort::services::simulation {

using wire::at_most;
using wire::Of;

constexpr QueueTimes last_of(QueueTimes) {
  return QueueTimes::kRework;
}
constexpr ToolActivity::What last_of(ToolActivity::What) {
  return ToolActivity::What::kDown;
}

namespace {

constexpr std::uint64_t kMaxEncodedTypes = 100'000;
constexpr std::uint64_t kMaxEncodedStays = 10'000'000;

}  // namespace

/// Serializes the options except for the rule, which is sent separately as text.
void fields(auto& io, Of<RunOptions> auto& x) {
  io(x.days, x.warm_up, x.seed, x.queue_times, x.measured_from, x.records_last_day);
}
void fields(auto& io, Of<CycleTimeHistogram> auto& x) {
  io(x.first_bin, at_most(CycleTimeHistogram::kMaxBins, x.counts), x.max);
}
void fields(auto& io, Of<LotFlow> auto& x) {
  io(x.lots_in, x.wafers_in, x.lots_out, x.lot_time, x.wafer_seconds);
}
void fields(auto& io, Of<TypeResult> auto& x) {
  io(x.released, x.finished, x.on_time, x.scrapped, x.overdue, x.cycle_time);
  io(x.late, x.cycle_times, x.outs, x.wafer_outs);
}
void fields(auto& io, Of<GroupResult> auto& x) {
  io(x.busy, x.changeovers, x.repairs, x.maintenance, x.starts, x.waited, x.queued_at_end);
}
void fields(auto& io, Of<DayResult> auto& x) {
  io(x.lots_in_fab, x.finished);
}
void fields(auto& io, Of<ToolActivity> auto& x) {
  io(x.what, x.tool, x.from, x.to, x.step, x.lots);
}
void fields(auto& io, Of<RunResult> auto& x) {
  io(x.seed, x.length, x.warm_up, x.measured_from, at_most(kMaxEncodedTypes, x.types),
     at_most(kMaxTools, x.groups));
  io(x.lot_steps, x.queue_times_over, x.lots_at_end, x.flow, at_most(kMaxDays, x.days));
  io(at_most(kMaxCrews, x.crew_work), x.outs, x.wafer_outs);
  io(at_most(kMaxEncodedStays, x.last_day));
}

}  // namespace cohort::services::simulation

namespace cohort::cli {

using services::simulation::RunOptions;
using services::simulation::RunResult;

namespace {

/// Returns the version including the build ID, since another build may give different results.
std::string version() {
  return config::version_text("cohort");
}

}  // namespace

Bytes encode_run_request(const services::simulation::Fab& fab, const RunOptions& options) {
  wire::Encoder out;
  out.text(version());
  out.text(write_fab(fab, "request"));
  out.text(options.rule.text);
  wire::ByteWriter{out}(options);
  // Plant files do not record which tools a scenario added, but the random streams depend on it.
  for (const auto& group : fab.groups) wire::ByteWriter{out}(std::int64_t{group.added_tools});
  return out.take();
}

Result<Bytes> execute_run_request(ByteView request) {
  wire::Decoder in(request);
  if (in.text(limits::kTextBytes) != version()) {
    return make_error(
        Errc::kRefused,
        "the request is from a different build of cohort; this host runs " + version());
  }
  const std::string text = in.text(limits::kPayloadBytes);
  const auto rules = services::simulation::parse_rule(in.text(limits::kTextBytes));
  RunOptions options;
  wire::ByteReader{in}(options);
  auto fab = services::simulation::parse_fab(text, "request");
  if (!fab) return std::unexpected(fab.error());
  if (!*fab) return make_error(Errc::kMalformed, "the request contains no fab model");
  for (auto& group : (*fab)->fab.groups) {
    std::int64_t added = 0;
    wire::ByteReader{in}(added);
    constexpr std::int64_t kMaxRemoved = services::simulation::kMaxTools;
    if (added < -kMaxRemoved || added >= group.tools) {
      return make_error(Errc::kMalformed, "the request has an invalid number of added tools");
    }
    group.added_tools = static_cast<std::int32_t>(added);
  }
  if (auto finished = in.finish(); !finished) return std::unexpected(finished.error());
  if (!rules) return std::unexpected(rules.error());
  options.rule = *rules;
  if (options.days > services::simulation::kMaxDays) {
    return make_error(Errc::kMalformed, "the requested run exceeds the maximum length");
  }
  services::simulation::Engine engine((*fab)->fab, options);
  if (auto ran = engine.run_until(options.days); !ran) return std::unexpected(ran.error());
  const auto result = engine.result();
  if (!result) return std::unexpected(result.error());
  wire::Encoder out;
  wire::ByteWriter{out}(*result);
  return out.take();
}

Result<RunResult> decode_run_result(ByteView answer) {
  wire::Decoder in(answer);
  RunResult result;
  wire::ByteReader{in}(result);
  if (auto finished = in.finish(); !finished) return std::unexpected(finished.error());
  return result;
}

Exit serve_run_request() {
  const std::string request{std::istreambuf_iterator<char>(std::cin), {}};
  const auto answer = execute_run_request(Bytes(request.begin(), request.end()));
  const std::string text =
      answer ? std::string(answer->begin(), answer->end()) : answer.error().text;
  std::cout << text << std::flush;
  return answer && std::cout ? Exit::kOk : Exit::kRefused;
}

}  // namespace cohort::cli
