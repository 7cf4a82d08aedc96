#include "tests/plant_sim/dialects/dialect.h"

#include <fmt/format.h>

#include <array>

namespace cohort::plant_sim {

namespace {

constexpr auto kTraitNames = std::to_array<const char*>({"u2-ids",
                                                         "u4-ids",
                                                         "i8-ids",
                                                         "text-ids",
                                                         "needs-host-name",
                                                         "greeting-in-profile",
                                                         "listens",
                                                         "connects-to-any-host",
                                                         "connects-to-one-host",
                                                         "slow-replies",
                                                         "process-jobs",
                                                         "control-jobs",
                                                         "remote-commands",
                                                         "waits-for-start",
                                                         "keeps-ended-jobs",
                                                         "carrier-events",
                                                         "carrier-objects",
                                                         "lot-commands",
                                                         "appends-lots",
                                                         "select-event",
                                                         "select-variable",
                                                         "select-once",
                                                         "enhanced-commands",
                                                         "own-codes",
                                                         "unlisted-not-found",
                                                         "job-names",
                                                         "lot-lists",
                                                         "unnamed-events",
                                                         "no-events",
                                                         "no-start-event",
                                                         "result-codes",
                                                         "spool",
                                                         "persistent-reports",
                                                         "run-log",
                                                         "loaded-lots",
                                                         "values-by-carrier",
                                                         "values-by-wafer-id",
                                                         "values-by-slot",
                                                         "nested-values",
                                                         "results",
                                                         "operator-runs",
                                                         "wafer-faults-by-slot",
                                                         "wafer-faults-by-count",
                                                         "wafer-faults-old-rows",
                                                         "wafer-faults-held"});
static_assert(kTraitNames.size() == static_cast<std::size_t>(Trait::kCount));

class ProfileWriter {
 public:
  explicit ProfileWriter(const Dialect& dialect) : dialect_(dialect) {}

  std::string write() {
    // The timeouts are short, because a simulated job takes only a few seconds.
    line("link = {{ t3 = 3, t5 = 0.5, t6 = 2, linktest = 3, tool_connects = {} }}", !has(kListens));
    line("ids.format = '{}'", to_string(dialect_.id_format()));
    line("recipes.manage = 'no'");
    line("alarms = [{{ id = {}, takes_down = true }}]", id(GemId::kBreakdown));
    write_job();
    if (!has(kNoEvents)) write_events();
    if (has(kGreetingInProfile))
      line(R"(steps.connect = [{{ send = 'S1F13 W <L <A "HOST"> <A "1">>' }}])");
    if (has(kRemoteCommands)) write_start();
    if (has(kRunLog, kLoadedLots)) write_recover();
    if (has(kResults)) {
      line("steps.results = [{{ read = {}, record = {} }}]",
           id(has(kOldRows) ? GemId::kResultLog : GemId::kResults),
           has(kOldRows) ? "{ carrier = '*/1', slot = '*/2', value = '*/3/*' }"
                         : "{ carrier = '1', slot = '2/*/1', value = '2/*/2/*' }");
    }
    return text_;
  }

 private:
  using enum Trait;

  bool has(auto... traits) const { return dialect_.has(traits...); }
  template <typename... Args>
  void line(fmt::format_string<Args...> text, Args&&... args) {
    text_ += fmt::format(text, std::forward<Args>(args)...) + "\n";
  }
  std::string id(GemId id) const {
    if (!has(kTextIds)) return std::to_string(static_cast<int>(id));
    return fmt::format("'{}'", dialect_.item(id).text().value_or(""));
  }
  std::string field(const char* key, GemId variable, const char* path = nullptr) const {
    if (path == nullptr) return fmt::format(", {} = {}", key, id(variable));
    return fmt::format(", {} = {{ variable = {}, path = '{}' }}", key, id(variable), path);
  }
  void event(GemId event, const char* meaning, const std::string& fields) {
    line("  {{ id = {}, means = '{}'{} }},", id(event), meaning, fields);
  }

  void write_job() {
    line("job.poll_seconds = 1");
    if (has(kHoldsUnverified)) line("job.hold_unverified = true");
    if (has(kRemoteCommands)) {
      return line("job.state = {}\njob.idle = ['IDLE', 'LOADING', 'READY']", id(GemId::kState));
    }
    line("job.method = '{}'", has(kProcessJobs) ? "process-job" : "control-job");
    if (has(kOwnCodes) && !has(kUnlistedNotFound)) line("job.not_found = [{}]", kOwnNotFoundCode);
  }

  void write_events() {
    const std::string name =
        has(kUnnamedEvents) ? "" : field("job", has(kJobNames) ? GemId::kJob : GemId::kLots);
    const std::string result =
        has(kResultCodes) ? field("result", GemId::kResult) + ", success = ['OK']" : "";
    const std::string carrier = field("carrier", GemId::kCarrier);
    const std::string slot = field("slot", GemId::kSlot);
    const std::string value = field("value", GemId::kValue);
    line("events = [");
    if (!has(kNoStartEvent)) event(GemId::kStarted, "job-started", name);
    event(GemId::kCompleted, "job-complete", name + result);
    if (!has(kResultCodes)) event(GemId::kAborted, "job-aborted", name);
    if (has(kCarrierEvents)) {
      event(GemId::kIdWaiting, "carrier-waiting", carrier);
      event(GemId::kSlotMapWaiting, "carrier-waiting",
            carrier + field("slot_map", GemId::kSlotMap));
    }
    if (has(kWafersBySlot, kWafersByCount)) {
      event(GemId::kWaferDone, "wafer-done",
            (has(kWafersBySlot) ? carrier + slot : name) + field("result", GemId::kResult) +
                ", success = ['OK']");
    }
    if (has(kValuesByCarrier)) event(GemId::kMeasured, "measured", carrier + slot + value);
    if (has(kValuesByWaferId))
      event(GemId::kMeasured, "measured", field("wafer", GemId::kWafer) + value);
    if (has(kValuesBySlot)) event(GemId::kMeasured, "measured", slot + value);
    if (has(kNestedValues)) {
      event(GemId::kMeasured, "measured",
            field("carrier", GemId::kResults, "1") + field("slot", GemId::kResults, "2/*/1") +
                field("value", GemId::kResults, "2/*/2/*"));
    }
    line("]");
  }

  void command(const char* name, const char* parameters, const std::string& keys) {
    line(R"(  {{ send = '{} <A "{}"> <L {}>>', timeout = 5{}{} }},)",
         has(kEnhancedCommands) ? R"(S2F49 W <L <{data_id}> <A "">)" : "S2F41 W <L", name,
         parameters, has(kOwnCodes) ? fmt::format(", retry = {}", kOwnBusyCode) : "", keys);
  }

  void write_start() {
    line("steps.start = [");
    command("PP-SELECT", R"(<L <A "PPID"> <A "{recipe}">>)",
            has(kSelectEvent) ? field("wait_event", GemId::kSelected) : "");
    if (has(kSelectVariable))
      line("  {{ read = {}, until = 'READY', timeout = 5 }},", id(GemId::kState));
    if (has(kLotCommands)) {
      command("ADD", R"(<L <A "LOT"> <A "{lot}">> <L <A "POS"> <U1 {index}>>)",
              ", for_each = 'lot'");
    }
    command("START", has(kJobNames) ? R"(<L <A "JOB"> <A "{job}">>)" : "",
            ", starts_processing = true");
    line("]");
    if (!has(kLotCommands)) return;
    line("steps.undo = [");
    command("CLEAR", "", "");
    line("]");
  }

  void write_recover() {
    const auto outcome = [this](const char* condition, const char* state) {
      line("  {{ for_each = 'lot', when = {{ {} }}, outcome = '{}' }},", condition, state);
    };
    line("steps.recover = [");
    if (has(kLoadedLots)) {
      line("  {{ read = {}, take = {{ loaded = '' }} }},", id(GemId::kLoadedLots));
      outcome("loaded = '{lot}'", "running");
    }
    if (has(kRunLog)) {
      line("  {{ for_each = 'lot', read = {}, take = {{ result = '2={{lot}}/3' }} }},",
           id(GemId::kRunLog));
      outcome("result = 'OK'", "completed");
      outcome("result = 'ABORT'", "aborted");
    }
    line("]");
  }

  const Dialect& dialect_;
  std::string text_;
};

}  // namespace

Dialect::Dialect(Random random, bool measures) : measures_(measures) {
  using enum Trait;
  const auto add = [&](Trait trait, double probability = 1) {
    if (random.chance(probability)) traits_.set(static_cast<std::size_t>(trait));
  };
  add(random.pick({kU2Ids, kU4Ids, kI8Ids, kTextIds}));
  add(random.pick({kListens, kListens, kListens, kConnectsToAnyHost, kConnectsToOneHost}));
  add(random.pick({kProcessJobs, kControlJobs, kRemoteCommands, kRemoteCommands}));
  add(random.chance(0.12) ? kNoEvents : random.pick({kJobNames, kLotLists, kUnnamedEvents}));
  for (const Trait each : {kNeedsHostName, kSlowReplies, kOwnCodes, kRunLog, kOperatorRuns})
    add(each, 0.35);
  if (has(kNeedsHostName)) add(kGreetingInProfile, 0.5);
  if (has(kControlJobs)) add(kWaitsForStart, 0.5);
  if (has(kRemoteCommands)) {
    for (const Trait each : {kLotCommands, kSelectOnce, kEnhancedCommands, kLoadedLots})
      add(each, 0.4);
    add(has(kNoEvents) ? kSelectVariable : random.pick({kSelectEvent, kSelectVariable}), 0.6);
  } else {
    add(kKeepsEndedJobs, 0.5);
    add(has(kNoEvents) ? kCarrierObjects : random.pick({kCarrierEvents, kCarrierObjects}), 0.5);
    if (has(kOwnCodes)) add(kUnlistedNotFound, 0.5);
  }
  if (measures) add(Trait::kResults, has(kNoEvents) ? 1 : 0.4);
  if (has(kNoEvents)) return;
  add(kResultCodes, 0.3);
  add(kSpool, 0.5);
  add(kPersistentReports, has(kSpool) ? 1 : 0.5);
  if (measures)
    add(random.pick({kValuesByCarrier, kValuesByWaferId, kValuesBySlot, kNestedValues}));
  add(kNoStartEvent, 0.25);
  if (has(kLotCommands)) add(kAppendsLots, 0.6);
}

void Dialect::add_wafer_traits(Random random, bool is_metrology) {
  using enum Trait;
  const auto add = [this](Trait trait) { traits_.set(static_cast<std::size_t>(trait)); };
  if (measures_) {
    add(kResults);
    if (random.chance(0.8)) add(kOldRows);
  } else if (!is_metrology && !has(kNoEvents)) {
    // Without names or a start event, no host could tell an operator's wafers from the job's.
    const bool is_ambiguous = has(kUnnamedEvents) && has(kNoStartEvent);
    add(is_ambiguous || random.chance(0.6) ? kWafersBySlot : kWafersByCount);
    if (random.chance(0.7)) add(kHoldsUnverified);
  }
}

std::vector<std::string> Dialect::trait_names() const {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < traits_.size(); ++i) {
    if (traits_[i]) names.emplace_back(kTraitNames.at(i));
  }
  return names;
}

std::vector<std::string> Dialect::all_trait_names() {
  return {kTraitNames.begin(), kTraitNames.end()};
}

secs::Format Dialect::id_format() const {
  if (has(Trait::kTextIds)) return secs::Format::kAscii;
  if (has(Trait::kI8Ids)) return secs::Format::kI8;
  return has(Trait::kU2Ids) ? secs::Format::kU2 : secs::Format::kU4;
}

secs::Item Dialect::item(GemId id) const {
  const int number = static_cast<int>(id);
  return has(Trait::kTextIds) ? secs::Item::ascii(fmt::format("ID_{}", number))
                              : secs::Item::integers(id_format(), {number});
}

std::string Dialect::profile() const {
  return ProfileWriter(*this).write();
}

}  // namespace cohort::plant_sim
