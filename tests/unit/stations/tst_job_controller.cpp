// Goal: a station applies the host's job commands without blocking other jobs.
// Method: send messages to the Mini-Fab's lithography tool, and advance the plant clock manually.
#include "stations/simulated/job_controller.h"

#include <QtTest>
#include <algorithm>

#include "stations/simulated/memory_log.h"
#include "stations/station_words.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::stations;
using gem::ObjectError;
using gem::SubstrateState;
using secs::Item;

namespace {

gem::Settings settings() {
  gem::Settings settings;
  settings.at_first = gem::ControlState::kOnlineRemote;
  settings.clock = [] { return WallTime{}; };
  return settings;
}

/// A tool that takes 10 minutes to load, 55 to process and 10 to unload. It starts at time `from`,
/// restored from the log in `saved`.
struct Tool {
  explicit Tool(const std::string& saved = "", PlantTime from = 0,
                StationModel model = test::mini_fab_station("Me"))
      : now(from),
        machine(std::move(model)),
        equipment(settings()),
        gem300(equipment),
        controller(machine, equipment, gem300, hooks()) {
    restore(saved);
    equipment.before_message = [this] { update(); };
    equipment.on_selected();
    ask(1, 13, Item::list({}));
    const Item all = Item::list({Item::boolean(true), Item::list({})});
    ask(2, 37, all);
    update();
  }
  void restore(const std::string& saved) {
    const auto restored = memory_log::restore(saved, machine);
    QVERIFY2(restored.has_value(), restored ? "" : restored.error().text.c_str());
  }
  JobController::Hooks hooks() {
    JobController::Hooks hooks;
    hooks.keep = [this](const std::string& line) { memory += line + "\n"; };
    hooks.log = [](const std::string&) {};
    hooks.waits_for_control_jobs = [this] { return waits_for_control_jobs; };
    return hooks;
  }
  Item ask(std::uint8_t stream, std::uint8_t function, const Item& item) {
    for (const gem::Effect& each :
         equipment.on_message({stream, function, true, item}, MonotonicTime{})) {
      const auto* const reply = std::get_if<gem::Reply>(&each);
      if (reply != nullptr) return reply->message.item.value_or(Item{});
    }
    return {};
  }
  void announce(const std::string& lot, std::size_t wafers = 25) {
    ask(3, 17, gem::carrier_action("CarrierNotification", lot, 0, gem::slots_with(wafers)));
  }
  gem::Outcome create(const gem::JobRequest& request) {
    return *gem::job_answer_of(ask(16, 11, gem::to_item(request)));
  }
  gem::Outcome command(const std::string& job, const char* name) {
    return *gem::job_answer_of(ask(16, 5, gem::command_of(job, name)));
  }
  gem::JobState state(const std::string& job) const {
    const gem::ProcessJob* const found = gem300.jobs.find(job);
    return found == nullptr ? gem::JobState::kNone : found->state;
  }
  std::size_t wafers_in(SubstrateState state) const {
    const auto matches = [&](const std::string& id) {
      return gem300.substrates.find(id)->state == state;
    };
    return static_cast<std::size_t>(std::ranges::count_if(gem300.substrates.ids(), matches));
  }
  /// Advances the clock step by step, as a station does.
  void advance_by(PlantTime minutes) {
    const PlantTime to = now + minutes * kPlantMinute;
    for (auto step = controller.next_step(now); step && *step < to;
         step = controller.next_step(now)) {
      now = *step;
      update();
    }
    now = to;
    update();
  }
  void update() {
    for (const EquipmentEvent& event : machine.advance(now))
      controller.finish(event, MonotonicTime{});
    controller.follow(now, MonotonicTime{});
  }

  std::string memory;
  bool waits_for_control_jobs = false;
  PlantTime now;
  Machine machine;
  gem::Equipment equipment;
  gem::Gem300 gem300;
  JobController controller;
};

gem::JobRequest request(const std::string& id, const std::string& lot) {
  return {id, {lot}, "resist-1", {}};
}

}  // namespace

class TstJobController : public QObject {
  Q_OBJECT
 private slots:
  void manualStartJob_waitsWithoutBlockingOthers() {
    Tool tool;
    tool.announce("L1");
    tool.announce("L2");
    gem::JobRequest first = request("J1", "L1");
    first.starts_itself = false;
    QVERIFY(tool.create(first).is_done());
    QCOMPARE(tool.create(request("J2", "L2")).error, ObjectError::kBusy);
    tool.advance_by(10);
    QCOMPARE(tool.state("J1"), gem::JobState::kWaitingForStart);
    QCOMPARE(tool.controller.state(), ProcessState::kReady);
    QCOMPARE(tool.create(request("J2", "L2")).text, std::string());
    QCOMPARE(tool.command("J1", "START").error, ObjectError::kBusy);
    tool.advance_by(80);
    QCOMPARE(tool.state("J2"), gem::JobState::kNone);
    QCOMPARE(tool.command("J1", "START").text, std::string());
    tool.advance_by(1);
    QCOMPARE(tool.state("J1"), gem::JobState::kProcessing);
    tool.advance_by(64);
    QCOMPARE(tool.machine.query("J1").state, JobState::kCompleted);
    QCOMPARE(tool.state("J1"), gem::JobState::kNone);
    QCOMPARE(tool.command("J1", "START").error, ObjectError::kUnknownObject);
  }

  void cascadingJobs_progressAndAbortIndependently() {
    StationModel model = test::mini_fab_station("Me");
    for (Recipe& recipe : model.recipes) recipe.cascade_ms = 20 * kPlantMinute;
    Tool tool("", 0, model);
    for (const char* const lot : {"L1", "L2", "L3"}) tool.announce(lot);
    QVERIFY(tool.create(request("J1", "L1")).is_done());
    tool.advance_by(20);
    QVERIFY(tool.create(request("J2", "L2")).is_done());
    QCOMPARE(tool.create(request("J3", "L3")).error, ObjectError::kBusy);
    tool.advance_by(11);
    QCOMPARE(tool.wafers_in(SubstrateState::kInProcess), std::size_t{2});
    QVERIFY(tool.command("J2", "ABORT").is_done());
    tool.advance_by(10);
    QVERIFY(tool.create(request("J3", "L3")).is_done());
    Tool restarted(tool.memory, tool.now, model);
    for (Tool* const each : {&tool, &restarted}) {
      each->advance_by(34);
      QCOMPARE(each->machine.query("J1").state, JobState::kCompleted);
      QCOMPARE(each->machine.query("J2").state, JobState::kAborted);
      QCOMPARE(each->state("J3"), gem::JobState::kProcessing);
    }
  }

  void waferSteps_areTimedOnlyIfTheirEventsHaveAnEffect() {
    for (const bool pauses : {false, true}) {
      Tool tool;
      tool.announce("L1");
      gem::JobRequest job = request("J1", "L1");
      if (pauses) job.pause_events = {gem::kSubstrateEvents + 12};
      QVERIFY(tool.create(job).is_done());
      tool.advance_by(11);
      const PlantTime first_wafer = (10 * kPlantMinute) + (55 * kPlantMinute / 25);
      QCOMPARE(tool.controller.next_step(tool.now), first_wafer);
      tool.ask(2, 37, Item::list({Item::boolean(false), Item::list({})}));
      QCOMPARE(tool.controller.next_step(tool.now), pauses ? first_wafer : 65 * kPlantMinute);
      tool.advance_by(21);
      QCOMPARE(tool.wafers_in(SubstrateState::kProcessed), std::size_t{pauses ? 1U : 10U});
    }
  }

  void pause_takesEffectBetweenWafers() {
    Tool tool;
    tool.announce("L1");
    QVERIFY(tool.create(request("J1", "L1")).is_done());
    tool.advance_by(11);
    QCOMPARE(tool.command("J1", "PAUSE").text, std::string());
    QCOMPARE(tool.state("J1"), gem::JobState::kPausing);
    tool.advance_by(5);
    QCOMPARE(tool.state("J1"), gem::JobState::kPaused);
    QCOMPARE(tool.wafers_in(SubstrateState::kProcessed), std::size_t{1});
    QCOMPARE(tool.wafers_in(SubstrateState::kInProcess), std::size_t{0});
    tool.advance_by(600);
    QCOMPARE(tool.state("J1"), gem::JobState::kPaused);
    QCOMPARE(tool.command("J1", "RESUME").text, std::string());
    tool.advance_by(1);
    QCOMPARE(tool.wafers_in(SubstrateState::kInProcess), std::size_t{1});
    tool.advance_by(70);
    QCOMPARE(tool.machine.query("J1").state, JobState::kCompleted);
  }

  void pauseEvent_pausesJob() {
    Tool tool;
    tool.announce("L1");
    gem::JobRequest paused = request("J1", "L1");
    paused.pause_events = {gem::kSubstrateEvents + 12};  // Pause on the "wafer processed" event.
    QVERIFY(tool.create(paused).is_done());
    tool.advance_by(30);
    QCOMPARE(tool.state("J1"), gem::JobState::kPaused);
    QCOMPARE(tool.wafers_in(SubstrateState::kProcessed), std::size_t{1});
    QVERIFY(tool.command("J1", "RESUME").is_done());
    tool.advance_by(30);
    QCOMPARE(tool.state("J1"), gem::JobState::kPaused);
    QCOMPARE(tool.wafers_in(SubstrateState::kProcessed), std::size_t{2});
  }

  void stoppedJob_finishesItsWafer_andAnAbortedOneDoesNot() {
    for (const bool stops : {true, false}) {
      Tool tool;
      tool.announce("L1");
      QVERIFY(tool.create(request("J1", "L1")).is_done());
      tool.advance_by(11);
      std::vector<SubstrateState> ends;
      tool.gem300.substrates.on_change = [&ends](const gem::Substrate& wafer, std::uint8_t) {
        const bool is_over = wafer.state != SubstrateState::kInProcess &&
                             wafer.state != SubstrateState::kNeedsProcessing;
        if (is_over && wafer.id == "L1.01") ends.push_back(wafer.state);
      };
      QCOMPARE(tool.command("J1", stops ? "STOP" : "ABORT").text, std::string());
      tool.advance_by(15);
      QCOMPARE(tool.state("J1"), gem::JobState::kNone);
      QCOMPARE(ends.front(), stops ? SubstrateState::kProcessed : SubstrateState::kAborted);
      QCOMPARE(tool.machine.query("J1").state, stops ? JobState::kStopped : JobState::kAborted);
      QVERIFY(tool.gem300.carriers.ids().empty());
      tool.announce("L1");
      QVERIFY(tool.create(request("J2", "L1")).is_done());
    }
  }

  void waitingJob_stopsImmediately() {
    Tool tool;
    tool.announce("L1");
    gem::JobRequest waits = request("J1", "L1");
    waits.starts_itself = false;
    QVERIFY(tool.create(waits).is_done());
    tool.advance_by(20);
    QCOMPARE(tool.command("J1", "STOP").text, std::string());
    tool.update();
    QCOMPARE(tool.state("J1"), gem::JobState::kNone);
    QVERIFY(tool.machine.open_jobs().empty());
  }

  void jobs_waitForControlJobIfConfigured() {
    Tool tool;
    tool.waits_for_control_jobs = true;
    for (const char* const lot : {"L1", "L2", "L3"}) tool.announce(lot);
    for (const char* const each : {"1", "2", "3"}) {
      const std::string id = each;
      QCOMPARE(tool.create(request("J" + id, "L" + id)).text, std::string());
    }
    QCOMPARE(tool.create(request("J1", "L1")).error, ObjectError::kInUse);
    QVERIFY(tool.command("J3", "CANCEL").is_done());
    tool.advance_by(100);
    QCOMPARE(tool.state("J1"), gem::JobState::kQueued);
    std::string made;
    const gem::ControlJob control{"CJ1", {"J2", "J1"}, {"L1", "L2"}, true};
    QCOMPARE(tool.gem300.control_jobs.create(gem::request_of(control), made).text, std::string());
    tool.update();
    tool.advance_by(20);
    QCOMPARE(tool.state("J2"), gem::JobState::kProcessing);
    QCOMPARE(tool.state("J1"), gem::JobState::kQueued);
    tool.advance_by(60);
    QCOMPARE(tool.state("J2"), gem::JobState::kNone);
    tool.advance_by(80);
    QCOMPARE(tool.machine.query("J1").state, JobState::kCompleted);
    QCOMPARE(tool.machine.query("J3").state, JobState::kUnknown);
  }

  void suspendedJobs_surviveRestart() {
    Tool before;
    before.announce("L1");
    before.announce("L2");
    gem::JobRequest waits = request("J1", "L1");
    waits.starts_itself = false;
    QVERIFY(before.create(waits).is_done());
    before.advance_by(20);
    QVERIFY(before.create(request("J2", "L2")).is_done());
    before.advance_by(20);
    QVERIFY(before.command("J2", "PAUSE").is_done());
    before.advance_by(5);
    Tool after(before.memory, before.now);
    after.advance_by(50);
    QCOMPARE(after.state("J1"), gem::JobState::kWaitingForStart);
    QCOMPARE(after.state("J2"), gem::JobState::kPaused);
    QCOMPARE(after.command("J2", "RESUME").text, std::string());
    after.advance_by(70);
    QCOMPARE(after.machine.query("J2").state, JobState::kCompleted);
    QCOMPARE(after.command("J1", "START").text, std::string());
    after.advance_by(70);
    QCOMPARE(after.machine.query("J1").state, JobState::kCompleted);
  }

  void jobState_usesStandardValues() {
    Tool tool;
    tool.announce("L1");
    QVERIFY(tool.create(request("J1", "L1")).is_done());
    const auto state = [&tool] {
      const Item answer = tool.ask(14, 1, gem::question_of("ProcessJob", "J1"));
      const gem::NamedValues attributes = *gem::attributes_of(answer);
      const auto found = attributes.find("PRJobState");
      return found == attributes.end() ? 99 : *found->second.unsigned_integer();
    };
    tool.update();
    QCOMPARE(state(), std::uint64_t{1});
    tool.advance_by(20);
    QCOMPARE(state(), std::uint64_t{3});
    tool.advance_by(60);
    QCOMPARE(state(), std::uint64_t{4});  // The machine's record outlives the process job object.
  }
};

QTEST_GUILESS_MAIN(TstJobController)
#include "tst_job_controller.moc"
