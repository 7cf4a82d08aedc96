#include "stations/simulated/memory_log.h"

#include <fmt/format.h>

#include "stations/model/limits.h"
#include "stations/simulated/job_json.h"
#include "stations/simulated/json_fields.h"

namespace cohort::stations::memory_log {
namespace {

using json::FieldReader;
using json::kTimeMost;

Result<JobRecord> record_from(FieldReader& fields) {
  JobRecord record;
  auto job = json::job_from(fields.object("job"));
  record.started_ms = fields.integer("started_ms", 0, kTimeMost);
  record.plan.load = fields.integer("load_ms", 0, kTimeMost);
  record.plan.setup = fields.integer("setup_ms", 0, kTimeMost);
  record.plan.process = fields.integer("process_ms", 0, kTimeMost);
  record.plan.unload = fields.integer("unload_ms", 0, kTimeMost);
  if (fields.has("measured")) record.measured = fields.real("measured");
  if (fields.has("measured_wafers")) {
    for (const auto wafers :
         fields.integers("measured_wafers", limits::kLotsPerJob, 1, kFullCarrier))
      record.measurement.wafers.push_back(static_cast<std::uint32_t>(wafers));
    record.measurement.is_drifted = fields.boolean("drifted");
  }
  record.is_follower = fields.has("follower") && fields.boolean("follower");
  if (auto finished = fields.finish(); !finished) return std::unexpected(finished.error());
  if (!job) return std::unexpected(job.error());
  record.job = std::move(*job);
  return record;
}

Result<void> restore_clock(FieldReader& fields, Restored& restored) {
  const WallTime wall{fields.integer("wall_ns", 0, INT64_MAX)};
  const PlantTime plant = fields.integer("plant_ms", 0, kTimeMost);
  const double factor = fields.real("factor");
  if (!(factor > 0)) fields.fail(Errc::kCorrupt, "the clock factor must be positive");
  if (auto finished = fields.finish(); !finished) return finished;
  restored.clock = PlantClock(wall, plant, factor);
  if (restored.since.ns == 0) restored.since = wall;
  return {};
}

Result<void> restore_outage(const std::string& type, FieldReader& fields, Machine& machine) {
  Outage outage;
  outage.since_ms = fields.integer("at_ms", 0, kTimeMost);
  if (fields.has("maintenance") && fields.boolean("maintenance")) {
    outage.why = Downtime::kMaintenance;
  }
  if (fields.has("until_ms")) outage.until_ms = fields.integer("until_ms", 0, kTimeMost);
  if (auto finished = fields.finish(); !finished) return finished;
  const bool changed = type == "down" ? machine.fail(outage) : machine.repair(outage.since_ms);
  if (changed) return {};
  return make_error(Errc::kCorrupt, "two consecutive '" + type + "' records");
}

Result<void> restore_plate(FieldReader& fields, Machine& machine) {
  const double degrees = fields.real("off");
  const PlantTime at_ms = fields.integer("at_ms", 0, kTimeMost);
  if (auto finished = fields.finish(); !finished) return finished;
  machine.set_plate_off(degrees, at_ms);
  return {};
}

/// What a host's commands have done to a job.
Result<void> restore_command(const std::string& type, FieldReader& fields, Machine& machine) {
  const std::string key = fields.text("key", limits::kNameBytes);
  bool is_done = false;
  if (type == "aside") {
    const PlantTime worked_ms = fields.integer("worked_ms", 0, kTimeMost);
    const bool awaits_start = fields.boolean("awaits_start");
    if (auto finished = fields.finish(); !finished) return finished;
    is_done = (!awaits_start || machine.await_start(key)) && machine.set_aside(key, worked_ms);
  } else if (type == "taken-up") {
    const bool starts = fields.boolean("starts");
    const PlantTime at_ms = fields.integer("at_ms", 0, kTimeMost);
    if (auto finished = fields.finish(); !finished) return finished;
    static_cast<void>(machine.advance(at_ms));
    is_done = machine.take_up(key, starts, at_ms);
  } else {
    const bool is_aborted = fields.boolean("aborted");
    const PlantTime process_ms = fields.integer("process_ms", 0, kTimeMost);
    const PlantTime at_ms = fields.integer("at_ms", 0, kTimeMost);
    if (auto finished = fields.finish(); !finished) return finished;
    static_cast<void>(machine.advance(at_ms));
    is_done = machine.open_job(key) != nullptr;
    const JobState end = is_aborted ? JobState::kAborted : JobState::kStopped;
    if (is_done) static_cast<void>(machine.end_early(key, end, process_ms, at_ms));
  }
  if (is_done) return {};
  return make_error(Errc::kCorrupt, fmt::format("job {}: cannot apply the '{}' record", key, type));
}

Result<void> restore_beginning(FieldReader& fields, Machine& machine, Restored& restored) {
  EarlierJobs earlier;
  const WallTime since{fields.integer("since_ns", 0, INT64_MAX)};
  earlier.started = static_cast<std::uint64_t>(fields.integer("started", 0, INT64_MAX));
  earlier.duplicates_refused = static_cast<std::uint64_t>(fields.integer("refused", 0, INT64_MAX));
  earlier.tooling.recipe = fields.text("recipe", limits::kNameBytes);
  earlier.tooling.product = fields.text("product", limits::kNameBytes);
  earlier.tooling.position = fields.text("position", limits::kNameBytes);
  if (fields.has("setup")) earlier.tooling.setup = fields.text("setup", limits::kNameBytes);
  earlier.tooling.carriers =
      fields.texts("carriers", limits::kPlacesPerStocker, limits::kNameBytes);
  if (auto finished = fields.finish(); !finished) return finished;
  machine.restore_summary(earlier);
  restored.since = since;
  return {};
}

Result<void> restore_line(std::string_view line, Machine& machine, Restored& restored) {
  const auto value = json::parse_line(line);
  if (!value) return std::unexpected(value.error());
  FieldReader fields(*value, "record");
  const std::string type = fields.text("record", limits::kNameBytes);
  if (type == "clock") return restore_clock(fields, restored);
  if (type == "earlier") return restore_beginning(fields, machine, restored);
  if (type == "refused") {
    const std::string key = fields.text("key", limits::kNameBytes);
    if (auto finished = fields.finish(); !finished) return finished;
    machine.restore_refusal(key);
    return {};
  }
  if (type == "down" || type == "repaired") return restore_outage(type, fields, machine);
  if (type == "plate") return restore_plate(fields, machine);
  if (type == "aside" || type == "taken-up" || type == "ended") {
    return restore_command(type, fields, machine);
  }
  if (type == "withdrawn") {
    const std::string key = fields.text("key", limits::kNameBytes);
    const PlantTime at_ms = fields.integer("at_ms", 0, kTimeMost);
    if (auto finished = fields.finish(); !finished) return finished;
    machine.advance(at_ms);
    if (machine.withdraw(key, at_ms)) return {};
    return make_error(Errc::kCorrupt, "job " + key + " could not be withdrawn");
  }
  if (type != "started") {
    return make_error(Errc::kCorrupt,
                      "unknown record type; expected 'started', 'refused', 'withdrawn', 'aside', "
                      "'taken-up', 'ended', 'clock', 'down', 'repaired', 'plate' or 'earlier'");
  }
  const auto record = record_from(fields);
  if (!record) return std::unexpected(record.error());
  ++restored.jobs;
  return machine.restore(*record);
}

}  // namespace

std::string started_line(const JobRecord& record) {
  nlohmann::json line{{"record", "started"},
                      {"job", json::to_json(record.job)},
                      {"started_ms", record.started_ms},
                      {"load_ms", record.plan.load},
                      {"setup_ms", record.plan.setup},
                      {"process_ms", record.plan.process},
                      {"unload_ms", record.plan.unload}};
  if (record.measured) line["measured"] = *record.measured;
  if (!record.measurement.wafers.empty()) {
    line["measured_wafers"] = record.measurement.wafers;
    line["drifted"] = record.measurement.is_drifted;
  }
  if (record.is_follower) line["follower"] = true;
  return json::print_line(line);
}

std::string aside_line(const JobRecord& record) {
  return json::print_line({{"record", "aside"},
                           {"key", record.job.key},
                           {"worked_ms", record.aside_ms.value_or(0)},
                           {"awaits_start", record.awaits_start}});
}

std::string taken_up_line(std::string_view key, bool starts, PlantTime at_ms) {
  return json::print_line(
      {{"record", "taken-up"}, {"key", std::string(key)}, {"starts", starts}, {"at_ms", at_ms}});
}

std::string ended_line(std::string_view key, JobState end, PlantTime process_ms, PlantTime at_ms) {
  return json::print_line({{"record", "ended"},
                           {"key", std::string(key)},
                           {"aborted", end == JobState::kAborted},
                           {"process_ms", process_ms},
                           {"at_ms", at_ms}});
}

std::string refused_line(std::string_view key) {
  return json::print_line({{"record", "refused"}, {"key", std::string(key)}});
}

std::string clock_line(const PlantClock& clock) {
  return json::print_line({{"record", "clock"},
                           {"wall_ns", clock.wall_start().ns},
                           {"plant_ms", clock.plant_start()},
                           {"factor", clock.factor()}});
}

std::string withdrawn_line(std::string_view key, PlantTime at_ms) {
  return json::print_line({{"record", "withdrawn"}, {"key", std::string(key)}, {"at_ms", at_ms}});
}

std::string plate_line(double degrees, PlantTime at_ms) {
  return json::print_line({{"record", "plate"}, {"off", degrees}, {"at_ms", at_ms}});
}

std::string down_line(const Outage& outage) {
  nlohmann::json line{{"record", "down"}, {"at_ms", outage.since_ms}};
  if (outage.why == Downtime::kMaintenance) line["maintenance"] = true;
  if (outage.until_ms) line["until_ms"] = *outage.until_ms;
  return json::print_line(line);
}

std::string repaired_line(PlantTime at_ms) {
  return json::print_line({{"record", "repaired"}, {"at_ms", at_ms}});
}

std::string beginning(const Machine& machine, WallTime since, const PlantClock& clock,
                      PlantTime now) {
  const EarlierJobs earlier = machine.summary();
  nlohmann::json summary{{"record", "earlier"},
                         {"since_ns", since.ns},
                         {"started", earlier.started},
                         {"refused", earlier.duplicates_refused},
                         {"recipe", earlier.tooling.recipe},
                         {"product", earlier.tooling.product},
                         {"position", earlier.tooling.position},
                         {"carriers", earlier.tooling.carriers}};
  if (!earlier.tooling.setup.empty()) summary["setup"] = earlier.tooling.setup;
  std::string lines = json::print_line(summary) + "\n" + clock_line(clock);
  if (const double off = machine.plate_off(now); off != 0) lines += "\n" + plate_line(off, now);
  return lines;
}

Result<Restored> restore(std::string_view text, Machine& machine, Restored before) {
  Restored restored = before;
  restored.kept = 0;
  std::size_t line_number = 0;
  while (true) {
    const std::size_t end = text.find('\n', restored.kept);
    if (end == std::string_view::npos) return restored;
    ++line_number;
    const std::string_view line = text.substr(restored.kept, end - restored.kept);
    if (auto taken = restore_line(line, machine, restored); !taken) {
      return make_error(Errc::kCorrupt,
                        fmt::format("line {}: {}", line_number, taken.error().text));
    }
    restored.kept = end + 1;
  }
}

}  // namespace cohort::stations::memory_log
