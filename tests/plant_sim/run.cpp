#include "tests/plant_sim/run.h"

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/tools/news.h"
#include "sensors/api.h"
#include "services/plant_book/report.h"
#include "stations/model/limits.h"
#include "tests/plant_sim/chart_judge.h"
#include "tests/plant_sim/faults.h"
#include "tests/plant_sim/litho_flow.h"
#include "tests/plant_sim/record_judge.h"
#include "tests/plant_sim/responder.h"
#include "tests/plant_sim/scripts.h"
#include "tests/plant_sim/sheets/sheet_line.h"
#include "tests/plant_sim/tool_operators.h"
#include "tests/plant_sim/trace_judge.h"

namespace cohort::plant_sim {

namespace {

constexpr Duration kPollInterval = millis(100);
constexpr int kPollsPerCheck = 10;
constexpr int kMaxApplyAttempts = 60;
/// Timeout for the plant to start up, or to reach a stable state after its last lot finishes.
constexpr Duration kSettleTimeout = seconds(120);
/// Maximum time without a job start, about 42 plant hours.
constexpr Duration kStallTimeout = seconds(500);
constexpr Duration kDrainTimeout = seconds(10'000);
/// Time after which the sensor service reports a station as unresponsive.
constexpr Duration kSilenceTimeout = seconds(10);

/// Returns how long minimum runs may delay the WIP. If a full stocker keeps out the lots that would
/// complete a run, each step waits until the lot may force a setup (docs/rules/process.md).
Duration longest_setup_waits(const dispatch::Book& book) {
  int steps = 0;
  for (const auto& [id, lot] : book.active) {
    const stations::Route& route = book.route_of(lot);
    const auto last = static_cast<std::uint16_t>(route.steps.size());
    for (std::uint16_t step = lot.step; step <= last; ++step) {
      const stations::Family& family =
          book.model.families[book.model.recipe_at(route, step).family];
      if (family.setup_table.min_run_lots > 0) ++steps;
    }
  }
  return steps * true_duration(24 * stations::kPlantHour);
}

std::uint32_t initial_level(const Scenario& scenario, const RunOptions& run) {
  const bool upgrades = scenario.has("upgrade") && run.level == kNewestLevel;
  return upgrades ? scenario.level_before_upgrade() : run.level;
}

sim::Options world_options(const Scenario& scenario, const RunOptions& run) {
  sim::Options options;
  options.seed = scenario.seed + run.timing;
  options.witness = scenario.has("witness");
  options.sites = scenario.hosts + (options.witness ? 1U : 0U);
  options.network.base = options.network.jitter =
      std::chrono::microseconds(Random(scenario.seed, "network").pick({100, 100, 1000}));
  options.client_delay = std::chrono::microseconds(50);
  options.first_release = scenario.has("upgrade") || run.level < kNewestLevel;
  options.old_level = initial_level(scenario, run);
  options.long_run = true;
  return options;
}

std::vector<std::string> feature_pairs(const auto& features) {
  std::vector<std::string> pairs;
  for (const auto& first : features) {
    for (const auto& second : features) {
      if (first < second) pairs.push_back(fmt::format("features {} + {}", first, second));
    }
  }
  return pairs;
}

using LotDetails = std::vector<scheduling::LotDetail>;

void unmark_wafers(scheduling::LotDetail& lot) {
  for (auto& slot : lot.wafer_slots) slot.wafer = unmarked(slot.wafer);
  for (auto& scrap : lot.scraps) scrap.wafer = unmarked(scrap.wafer);
  for (auto& group : lot.wafer_groups) {
    for (std::string& wafer : group.wafers) wafer = unmarked(wafer);
  }
}

task::Task<Result<LotDetails>> read_all_lots(client::Process* process) {
  const scheduling::Lots::Question all;
  const auto lots = co_await scheduling::ask_all_lots(*process, all);
  if (!lots) co_return std::unexpected(lots.error());
  LotDetails details;
  for (const scheduling::LotRow& row : lots->lots) {
    const scheduling::LotDetail::Question question{row.lot};
    auto detail = co_await scheduling::ask<scheduling::LotDetail>(*process, question);
    if (!detail) co_return std::unexpected(detail.error());
    unmark_wafers(*detail);
    details.push_back(std::move(*detail));
  }
  co_return details;
}

class Run {
 public:
  Run(const Scenario& scenario, const RunOptions& options)
      : context_{scenario, options, sim::World(world_options(scenario, options))} {}

  RunResult execute() {
    for (const auto phase : {&Run::start, &Run::play, &Run::drain, &Run::audit, &Run::recall}) {
      if (context_.result.passed()) (this->*phase)();
    }
    for (const std::string& pair : feature_pairs(context_.scenario.features)) context_.count(pair);
    context_.count(fmt::format("policy {}", to_string(file_.policy)));
    context_.result.counts["simulated seconds"] = polls_ / kPollsPerCheck;
    context_.result.counts["archive entries"] = cluster_.book().archive.entries;
    context_.result.digest = context_.world.digest().value();
    return context_.result;
  }

 private:
  /// Runs the simulation until `condition` is true. Returns false on a timeout or a checker
  /// violation.
  bool run_until(const std::function<bool()>& condition, Duration timeout) {
    const Duration deadline = context_.now() + timeout;
    while (context_.result.passed() && context_.now() < deadline) {
      if (condition()) return true;
      bool is_due = false;
      context_.after(kPollInterval, [&is_due] { is_due = true; });
      while (!is_due) {
        context_.world.step();
        judge_.observe_change();
        charts_.observe_holds();
      }
      poll();
    }
    return false;
  }

  void run_for(Duration time) {
    run_until([] { return false; }, time);
  }

  void poll() {
    cluster_.poll();
    floor_.poll();
    cluster_.dialects().poll();
    operators_.poll();
    charts_.poll();
    scripts_.poll();
    records_.poll(is_calm_);
    if (cluster_.live_state()) judge_.evidence().observe(cluster_.book());
    if (++polls_ % kPollsPerCheck != 0) return;
    floor_.install(cluster_.book().model);
    report_conditions();
    judge_.check(is_calm_);
    responder_.resume_paused_plant();
    if (is_calm_) responder_.respond_to_alarms();
    people_.read_alarms();
  }

  /// Posts the conditions of Cohort's own stations, emulating the sensor service. Each condition is
  /// posted when it changes, and all are posted again after a failover.
  void report_conditions() {
    const std::vector<Program*> terminals = cluster_.find(kTerminal);
    if (terminals.empty()) return;
    Program& poster = *terminals.front();
    if (std::exchange(condition_poster_, poster.pid) != poster.pid) conditions_.clear();
    for (const stations::Station& station : cluster_.book().model.stations) {
      if (station.is_manual) {
        conditions_.erase(station.name);
        reached_at_[station.name] = context_.now();
        continue;
      }
      const Tool& tool = floor_.tool(station.name);
      if (tool.is_reachable) reached_at_[station.name] = context_.now();
      const bool is_silent = context_.now() - reached_at_[station.name] > kSilenceTimeout;
      if (tool.is_third_party || (!tool.is_reachable && !is_silent)) continue;
      const std::string condition = is_silent ? "silent" : tool.is_failed ? "failed" : "up";
      if (std::exchange(conditions_[station.name], condition) == condition) continue;
      wire::Message body;
      body.set("station", station.name).set("condition", condition);
      context_.trace("condition of {}: {}", station.name, condition);
      static_cast<void>(tools::post_news(*poster.process, sensors::protocol::kStationCondition,
                                         body, context_.wall_now()));
    }
  }

  void await_level(std::uint32_t level) {
    const auto is_ready = [&] { return cluster_.is_complete() && cluster_.book().level >= level; };
    if (run_until(is_ready, kSettleTimeout)) return run_for(seconds(2));
    context_.fail("liveness", "the plant does not start at level {}", level);
  }

  void start_lots(std::size_t product, std::uint32_t count) {
    people_.send({dispatch::ReleaseLots{file_.model.products[product].name, count, ""}}, {0, ""});
  }

  void start_users() {
    if (!run_until([this] { return judge_.commands().is_idle(); }, kSettleTimeout)) return;
    Program& terminal = *cluster_.find(kTerminal).at(0);
    terminal.scheduler.spawn(
        when_done(add_users(&context_, terminal.process.get()), [this](const Result<Users>& users) {
          if (!users) return context_.fail("approval", "cannot add users: {}", users.error().text);
          people_.log_in(*users);
        }));
    if (!run_until([this] { return people_.engineer().logged_in(); }, kSettleTimeout))
      return context_.fail("approval", "cannot add users: no answer");
    judge_.approvals().start(cluster_.book());
  }

  /// Applies the parts of the model that the old release lacked. The plant refuses a change to
  /// manual operation while the affected stations are working, so that one is repeated.
  void apply_new_features() {
    const stations::PlantModel model = generate_plant(context_.scenario).model;
    if (model != file_.model) people_.send({dispatch::ChangeModel{model}}, {0, ""});
    if (context_.scenario.seed < kFirstManualSeed) return;
    for (int attempt = 0; attempt < kMaxApplyAttempts && cluster_.book().model != model;
         ++attempt) {
      run_for(seconds(1));
      people_.send({dispatch::ChangeModel{model}}, {0, ""});
    }
  }

  void start() {
    if (context_.scenario.has("upgrade") && context_.options.level == kNewestLevel) {
      const std::uint32_t old_level = context_.scenario.level_before_upgrade();
      await_level(old_level);
      for (const auto& [id, site] : context_.world.sites()) {
        start_lots(1, 1);
        run_for(seconds(1));
        context_.trace("host {}: upgrade", id.value);
        site->upgrade();
        run_for(seconds(2));
        await_level(old_level);
      }
      // Release 0.2 does not count outages towards queue times.
      if (!FeatureSet(old_level).has(feature::kRestartInfo)) judge_.wafers().forget_runs();
      await_level(kNewestLevel);
      apply_new_features();
    } else {
      await_level(context_.options.level);
    }
    if (context_.scenario.has("two-person")) start_users();
    if (context_.scenario.has("charts") &&
        FeatureSet(context_.options.level).has(feature::kCharts)) {
      charts_.save_chart();
      run_for(seconds(3));
    }
    if (context_.scenario.has("records") && FeatureSet(context_.options.level).has(feature::kRuns))
      records_.start();
    if (context_.scenario.has("max-batches")) start_lots(0, stations::limits::kLotsPerJob);
  }

  void play() {
    const std::vector<Event>& events = context_.scenario.events;
    for (const Event& event : events) {
      context_.after(event.at, [this, &event] {
        if (contains(Faults::names(), event.name)) return faults_.inject(event);
        if (contains(ToolOperators::mistake_names(), event.name))
          return operators_.plan_mistake(event.name);
        if (faults_.is_recovering()) return;
        contains(Scripts::names(), event.name) ? scripts_.start(event) : people_.act(event);
      });
    }
    run_for(seconds(1) + (events.empty() ? Duration(0) : events.back().at));
    if (run_until([this] { return faults_.are_over() && scripts_.are_over(); }, 2 * kSettleTimeout))
      return;
    context_.fail("liveness", "the services did not recover after data loss");
  }

  void drain() {
    context_.trace("all faults have ended");
    is_calm_ = true;
    const Duration deadline = context_.now() + kDrainTimeout + longest_setup_waits(cluster_.book());
    const auto is_empty = [this] {
      return cluster_.live_state() && cluster_.state().book().empty() &&
             judge_.commands().is_idle();
    };
    while (!is_empty()) {
      const std::size_t jobs = floor_.jobs().size();
      const auto progresses = [&] { return is_empty() || floor_.jobs().size() > jobs; };
      if (context_.now() > deadline || !run_until(progresses, kStallTimeout)) return report_stall();
    }
  }

  void report_stall() {
    if (!cluster_.live_state()) return context_.fail("liveness", "scheduling is not available");
    const dispatch::Book& book = cluster_.book();
    std::string first = "planned lots do not start";
    for (const auto& [id, lot] : std::views::reverse(book.active.all())) {
      first = fmt::format("lot {} does not finish: {}", id,
                          why(services::dispatch::PlantBook(book), lot));
      context_.trace("{}", first);
    }
    for (const auto& alarm : people_.alarms())
      context_.trace("active: {} {}", alarm.alarm, alarm.text);
    context_.fail("liveness", "{}", first);
  }

  void audit() {
    run_for(seconds(4));  // Let the periodic checks run on the final state.
    if (!run_until([this] { return charts_.unsettled().empty(); }, kSettleTimeout)) {
      return context_.fail("chart", "{}", charts_.unsettled());
    }
    if (!run_until([this] { return records_.check_notes(); }, kSettleTimeout)) {
      return context_.fail("notes", "cannot read the notes");
    }
    run_until([this] { return !judge_.unsettled(); }, kSettleTimeout);
    if (const auto open = judge_.unsettled()) return context_.fail(open->first, "{}", open->second);
    Program& terminal = *cluster_.find(kTerminal).at(0);
    terminal.scheduler.spawn(
        when_done(read_all_lots(terminal.process.get()), [this](const Result<LotDetails>& lots) {
          is_audited_ = true;
          if (!lots) return context_.fail("history", "cannot read the lots: {}", lots.error().text);
          judge_.wafers().check_histories(*lots);
          judge_.wafers().queue_times().check_violation_count(
              cluster_.book().counters.queue_limits_exceeded);
          judge_.histories().check_histories(*lots);
          judge_.evidence().check_histories(*lots);
          judge_.figures().check_moves(cluster_.book(), *lots);
          records_.check_runs(*lots);
          final_lots_ = *lots;
        }));
    if (run_until([this] { return is_audited_; }, kSettleTimeout)) return;
    context_.fail("history", "cannot read the lots: no answer");
  }

  void recall() {
    traces_.start(*cluster_.find(kTerminal).at(0), final_lots_);
    if (run_until([this] { return traces_.is_done(); }, kSettleTimeout)) return;
    context_.fail("trace", "cannot trace: no answer");
  }

  Context context_;
  PlantFile file_ =
      generate_plant(context_.scenario, initial_level(context_.scenario, context_.options));
  Floor floor_{context_, file_.model};
  Cluster cluster_{context_, floor_, file_};
  Judge judge_{context_, floor_, cluster_};
  People people_{context_, floor_, cluster_, judge_};
  Responder responder_{context_, floor_, cluster_, people_};
  Faults faults_{context_, floor_, cluster_, judge_};
  Scripts scripts_{context_, cluster_, people_, faults_};
  ToolOperators operators_{context_, floor_, cluster_, judge_, people_, faults_};
  ChartJudge charts_{context_, floor_, cluster_, judge_, people_};
  RecordJudge records_{context_, floor_, cluster_, judge_, people_};
  TraceJudge traces_{context_, floor_, judge_.wafers()};
  LotDetails final_lots_;
  std::uint64_t polls_ = 0;
  bool is_calm_ = false;
  bool is_audited_ = false;
  std::uint64_t condition_poster_ = 0;  ///< PID of the process that posts station conditions.
  std::map<std::string, std::string> conditions_;  ///< Last posted condition of each station.
  std::map<std::string, Duration> reached_at_;  ///< Time at which each station was last reachable.
};

std::vector<std::string> pilot_line_counts(std::uint64_t first_seed, bool is_full) {
  std::vector<std::string> names = {
      "authorizations checked", "command abort",       "command track-in",
      "command track-in --at",  "command track-out",   "command track-out --at",
      "command undo-track-out", "hand-loaded jobs",    "jobs on paper",
      "traveler checks",        "typed values checked"};
  for (const std::string& name : ToolOperators::mistake_names()) names.push_back("mistake " + name);
  if (first_seed >= kFirstToolAccessSeed) {
    names.insert(names.end(),
                 {"command display-text", "command send-message", "jobs aborted by the host"});
  }
  if (!is_full) return names;
  names.insert(names.end(), {"batches of different steps", "command import", "command label",
                             "edit connect-tool", "values typed at connected tools"});
  return names;
}

}  // namespace

RunResult run_scenario(const Scenario& scenario, const RunOptions& options) {
  instrument::active_mutant() = options.mutant;
  if (scenario.has("sheets")) return sheets::SheetLine(scenario, options).run();
  return Run(scenario, options).execute();
}

namespace {

constexpr std::uint64_t kMinFullCampaignSeeds = 150;

std::vector<std::string> required_feature_pairs(std::uint64_t first_seed) {
  std::vector<std::string> features = feature_names();
  // These features are exempt: many-stations is too rare to occur with every other feature, and
  // litho, two-person and sheets are each incompatible with some features.
  std::erase_if(features, [=](const std::string& name) {
    return first_seed < first_seed_with(name) || name == "many-stations" || name == "litho" ||
           name == "two-person" || name == "sheets";
  });
  std::vector<std::string> pairs = feature_pairs(features);
  // A plant file of release 0.3 cannot express these features.
  for (const char* const newer : {"calendar", "edition", "manual-tools", "manual-transport"})
    std::erase(pairs, fmt::format("features {} + release3-file", newer));
  return pairs;
}

std::vector<std::string> whole_plant_counts(std::uint64_t first_seed, std::uint64_t seed_count) {
  const bool has_dialects = first_seed >= kFirstDialectSeed;
  const bool is_full = !has_dialects || seed_count >= kMinFullCampaignSeeds;
  std::vector<std::string> names;
  if (first_seed >= kFirstManualSeed) {
    names = pilot_line_counts(first_seed, is_full);
    if (!is_full) return names;
  }
  if (first_seed >= kFirstLithoSeed) {
    names.insert(names.end(), {"approvals checked", "coats checked", "command comment",
                               "exposures checked", "layers checked", "previews", "recalls checked",
                               "results checked", "zone entries checked", "history entries checked",
                               "materials checked", "notes in histories checked"});
    if (!is_full) return names;
    for (const std::string& name : Scripts::names()) {
      if (first_seed >= first_seed_with(name)) names.push_back("script " + name);
    }
    if (first_seed >= kFirstStaleMergeSeed) names.emplace_back("previewed merges checked");
    for (const std::string& name : litho_edit_names()) names.push_back("edit " + name);
  }
  if (first_seed >= kFirstRuleSeed) {
    names.insert(names.end(), {"batch limits checked", "cascaded jobs", "counted limits checked",
                               "dedications checked", "PM plans checked", "qualifications checked",
                               "setup changes", "skipped steps checked", "timed waits checked",
                               "wafers reworked by rule"});
    for (const std::string& name : People::event_names()) {
      if (first_seed_with(name) == kFirstRuleSeed) names.push_back("command " + name);
    }
    names.emplace_back("command start");
    if (!is_full) return names;
    for (const auto name : kRuleFeatures) names.push_back(fmt::format("edit {}", name));
  }
  for (const std::string& name : Faults::names()) {
    if (first_seed < first_seed_with(name)) continue;
    if (first_seed_with(name) == kFirstSessionSeed && !has_session_faults(first_seed)) continue;
    if (Faults::needs_dialects(name) || is_full) names.push_back("fault " + name);
  }
  if (has_dialects) {
    names.insert(names.end(), {"misloaded carriers", "operator runs", "values checked"});
    for (const std::string& name : Dialect::all_trait_names()) {
      if (!name.starts_with("wafer-faults-")) names.push_back("trait " + name);
    }
  }
  if (is_full && first_seed >= kFirstWaferFaultSeed) {
    names.insert(names.end(), {"failed wafers", "skipped wafers", "wafer outcomes checked",
                               "waived wafer-results", "trait wafer-faults-old-rows",
                               "trait wafer-faults-held"});
  }
  if (!is_full) return names;
  if (first_seed >= kFirstChartSeed)
    names.insert(names.end(), {"chart holds", "notes signed", "runs checked"});
  std::ranges::copy(required_feature_pairs(first_seed), std::back_inserter(names));
  names.insert(names.end(), {"lot steps", "archive entries", "wafers checked", "MES requests",
                             "responses to alarms"});
  for (const std::string& name : People::event_names()) {
    const std::uint64_t since = first_seed_with(name);
    if (since == 0 || (since == kFirstRecordSeed && first_seed >= since))
      names.push_back("command " + name);
  }
  for (const std::string& name : edit_names()) names.push_back("edit " + name);
  for (const auto name : stations::kPolicyNames) names.push_back(fmt::format("policy {}", name));
  return names;
}

}  // namespace

std::vector<std::string> required_counts(std::uint64_t first_seed, std::uint64_t seed_count) {
  if (first_seed < kFirstSheetSeed) return whole_plant_counts(first_seed, seed_count);
  std::vector<std::string> names = sheets::SheetLine::required_counts();
  // Every other seed is a whole plant.
  if (seed_count >= 2 * kMinFullCampaignSeeds)
    std::ranges::copy(whole_plant_counts(first_seed, seed_count), std::back_inserter(names));
  return names;
}

}  // namespace cohort::plant_sim
