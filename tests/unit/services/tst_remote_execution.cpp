// Goal: programs run where they are asked for, at the best sites where nobody says which, and tell
// what they printed and how they ended; only registered ones, and only by members that belong
// there. Method: the service's members on a plant in memory, over hosts that are made up.
#include <QtTest>

#include "platform/tools/group_rpc.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/remote_execution/placement.h"
#include "services/running/remote_execution/service.h"
#include "unit/services/service_plant.h"
#include "unit/tools/tool_house.h"

using namespace cohort;
using services::remote_execution::Candidate;
using services::remote_execution::Ended;
using services::remote_execution::Registered;
using services::remote_execution::RemoteExecution;
using test::App;
using test::begin;
using test::Outcome;
using test::Plant;
namespace remote_execution = services::remote_execution;

namespace {

/// A host on which programs print one line a start and end when they are told to.
class Host : public remote_execution::ProgramRunner {
 public:
  Result<std::uint64_t> start(const Registered& program) override {
    if (full) return make_error(Errc::kIo, "no process can be made");
    printed[program.service] += "start " + std::to_string(++last_pid) + "\n";
    return last_pid;
  }
  Result<void> signal(std::uint64_t unix_pid, const std::string& name) override {
    Ended end;
    end.unix_pid = unix_pid;
    if (name == "TERM") end.exit_code = 7;
    if (name == "KILL") end.signal = 9;
    ended.push_back(end);
    return {};
  }
  std::vector<Ended> collect_ended() override { return std::exchange(ended, {}); }
  Result<std::string> output(const Registered& program, std::size_t most) override {
    const std::string& all = printed[program.service];
    return all.substr(all.size() - std::min(most, all.size()));
  }
  double load() override { return busy; }
  std::optional<store::Room> memory() override { return store::Room{3, 8}; }
  std::uint32_t processors() override { return 1; }
  Result<std::uint64_t> compute(const Registered& program, ByteView question) override {
    printed[program.service] = std::string(question.begin(), question.end());
    return ++last_pid;
  }
  Result<Bytes> take_answer(std::uint64_t /*unix_pid*/) override { return Bytes{4, 2}; }

  std::map<std::string, std::string> printed;
  std::vector<Ended> ended;
  std::uint64_t last_pid = 100;
  double busy = 0;
  bool full = false;
};

using Member = test::Member<RemoteExecution>;

}  // namespace

class TstRemoteExecution : public QObject {
  Q_OBJECT

  std::unique_ptr<Plant> plant_;
  std::map<std::uint16_t, Host> hosts_;
  App* client_ = nullptr;
  std::uint64_t number_ = 0;

  std::shared_ptr<Member> add_member(std::uint16_t site, const std::vector<std::string>& names,
                                     const std::string& secret = "ours",
                                     bool are_services = false) {
    const auto member = std::make_shared<Member>();
    member->app = &plant_->open(site, "remote-execution");
    auto options = test::options_of(member, *plant_, remote_execution::kGroup, site);
    options.credentials = Bytes(secret.begin(), secret.end());
    std::vector<Registered> programs;
    for (const std::string& name : names) {
      programs.push_back({name, "/bin/" + name, {}, false, are_services});
    }
    programs.push_back({"sum", "/bin/sum", {}});
    programs.back().computes = true;
    member->service = member->app->keep(std::make_shared<RemoteExecution>(
        member->app->process(), std::move(options), std::move(programs), hosts_[site]));
    member->app->spawn(test::start_member(member));
    const bool ended = plant_->run_until([&] { return member->started.has_value(); });
    COHORT_ASSERT(ended, "the member has joined or was refused");
    return member;
  }
  template <typename T>
  T await(task::Task<T> work) {
    const Outcome<T> outcome = begin(*client_, std::move(work));
    const bool done = plant_->run_until([&] { return outcome->has_value(); });
    COHORT_ASSERT(done, "the task returns");
    return std::move(**outcome);
  }
  client::Process& process() { return client_->process(); }
  /// The values that a person's command changed, as operators asks for them.
  std::string changes_of(const std::shared_ptr<Member>& member, const char* command) {
    client::Message change;
    change.set("command", command).set("site", 1).set("service", "mill").set("signal", "KILL");
    client::Message passed = services::operators::passed_on(change, ProcessId{9}, ++number_);
    client::Message sealed;
    sealed.set("seal", Bytes{}).set("body", passed.set("tell_changes", true).encode());
    client::Destinations to;
    to.processes.push_back(member->app->process().id());
    const auto replies = await(
        tools::call(process(), std::move(to), remote_execution::kCommandEntry, std::move(sealed)));
    std::string text;
    for (const client::Message& row : replies->front().message.list("changes")) {
      text += row.text("value") + " " + row.text("before") + " " + row.text("after") + "; ";
    }
    return text;
  }

 private slots:
  void init() {
    hosts_.clear();
    plant_ = std::make_unique<Plant>(3);
    client_ = &plant_->open(3);
    QVERIFY(await(process().connect()).has_value());
  }

  void program_thatEnded_tellsItsOutputAndHow() {
    add_member(1, {"mill"});
    QVERIFY(await(remote_execution::stop(process(), SiteId{1}, "mill")).has_value());
    const auto ended = await(remote_execution::output(process(), SiteId{1}, "mill"));
    QVERIFY(ended.has_value());
    QCOMPARE(ended->output, std::string("start 101\n"));
    QCOMPARE(ended->state, std::string("ended"));
    QCOMPARE(ended->exit_code, 7);
  }

  void serviceWithoutAnyMember_isStartedAgain_butNotForEver() {
    add_member(1, {"mill"}, "ours", true);
    const auto starts = [this] {
      const std::string& printed = hosts_[1].printed["mill"];
      return std::ranges::count(printed, '\n');
    };
    plant_->run(seconds(2));
    QCOMPARE(starts(), 1);  // it runs, though it has no group yet
    for (int end = 1; end <= 8; ++end) {
      QVERIFY(await(remote_execution::signal(process(), SiteId{1}, "mill", "KILL")).has_value() ||
              end > 6);
      plant_->run(seconds(4));
    }
    QCOMPARE(starts(), 6);  // given up after five
  }

  void serviceThatAPersonStopped_staysStopped() {
    add_member(1, {"mill"}, "ours", true);
    QVERIFY(await(remote_execution::stop(process(), SiteId{1}, "mill")).has_value());
    plant_->run(seconds(5));
    QCOMPARE(hosts_[1].printed["mill"], std::string("start 101\n"));
  }

  void drainedSite_losesItsServicesLastFirst_andGetsThemBack() {
    add_member(1, {"news", "mill", "saw"}, "ours", true);
    const std::vector<remote_execution::Deployed> all{{"news", 1}, {"mill", 1}, {"saw", 1}};
    std::string told;
    const remote_execution::StepCallback tell = [&told](const std::string& service,
                                                        const auto& done) {
      told += service + (done ? " " : " refused ");
    };
    remote_execution::Absence absence;
    absence.reason = "new disk";
    QVERIFY(await(remote_execution::drain(process(), SiteId{1}, all, absence, {}, tell)));
    QCOMPARE(told, std::string("saw mill news "));
    plant_->run(seconds(5));
    const auto drained = await(remote_execution::list(process(), SiteId{1}));
    QVERIFY(std::ranges::none_of(drained->programs,
                                 [](const auto& program) { return program.state == "running"; }));
    told.clear();
    QVERIFY(await(remote_execution::resume(process(), SiteId{1}, all, {}, tell)));
    QCOMPARE(told, std::string("news mill saw "));
  }

  void list_ofAHost_saysWhatItsMemoryHas() {
    add_member(1, {"mill"});
    const auto listed = await(remote_execution::list_all(process()));
    QCOMPARE(listed->size(), std::size_t{1});
    QCOMPARE(listed->front().memory_free_bytes, std::optional<std::uint64_t>(3));
    QCOMPARE(listed->front().disk_free_bytes, std::nullopt);  // no daemon has said it
  }

  void startedAndStoppedProgram_isOnRecordAsItWasAndIs() {
    const auto member = add_member(1, {"mill"});
    QCOMPARE(changes_of(member, "stop"), std::string("stays stopped no yes; "));
    QCOMPARE(changes_of(member, "start"), std::string("process none 102; stays stopped yes no; "));
    QCOMPARE(changes_of(member, "signal"), std::string());  // the record names the signal
  }

  void output_longerThanAskedFor_isTheLastWholeLines() {
    add_member(1, {"mill"});
    std::string& printed = hosts_[1].printed["mill"];
    printed = std::string(2 * remote_execution::kOutputBytes, 'x') + "\nlast but one\nlast\n";
    const auto some = await(remote_execution::output(process(), SiteId{1}, "mill", 10));
    QCOMPARE(some->output, std::string("last\n"));
    const auto most = await(remote_execution::output(process(), SiteId{1}, "mill", 1 << 30));
    QCOMPARE(most->output, std::string("last but one\nlast\n"));
    printed = std::string(2 * remote_execution::kOutputBytes, 'x');
    const auto one_line = await(remote_execution::output(process(), SiteId{1}, "mill", 1 << 30));
    QCOMPARE(one_line->output.size(), std::size_t{remote_execution::kOutputBytes});
  }

  void program_thatNobodyRegistered_isRefused() {
    add_member(1, {"mill"});
    const auto started = await(remote_execution::start(process(), SiteId{1}, "/bin/sh"));
    QVERIFY(!started.has_value() && started.error().code == Errc::kRefused);
    QVERIFY(!await(remote_execution::output(process(), SiteId{1}, "/etc/passwd")).has_value());
    const auto anywhere = await(remote_execution::start_at_best(process(), "/bin/sh", 1));
    QVERIFY(!anywhere.has_value() && anywhere.error().code == Errc::kInvalidArgument);
  }

  void someWanted_areStartedAtTheBestSites() {
    for (std::uint16_t site = 1; site <= 3; ++site) {
      add_member(site, {"mill"});
      QVERIFY(await(remote_execution::stop(process(), SiteId{site}, "mill")).has_value());
    }
    hosts_[1].busy = 3;
    const auto two = await(remote_execution::start_at_best(process(), "mill", 2));
    QVERIFY(two.has_value());
    QCOMPARE(two->sites.size(), 2u);
    for (const auto& place : two->sites) QVERIFY(place.site != 1);
    // They count when more are wanted.
    const auto three = await(remote_execution::start_at_best(process(), "mill", 3));
    QVERIFY(three.has_value());
    QCOMPARE(hosts_[2].last_pid, std::uint64_t{102});
    QCOMPARE(hosts_[1].last_pid, std::uint64_t{102});
  }

  void bestSiteCannot_theNextOneDoes_andTooFewAreAnError() {
    for (std::uint16_t site = 1; site <= 2; ++site) {
      add_member(site, {"mill"});
      QVERIFY(await(remote_execution::stop(process(), SiteId{site}, "mill")).has_value());
    }
    hosts_[1].full = true;
    const auto one = await(remote_execution::start_at_best(process(), "mill", 1));
    QVERIFY(one.has_value());
    QCOMPARE(one->sites.front().site, std::uint16_t{2});
    const auto two = await(remote_execution::start_at_best(process(), "mill", 2));
    QVERIFY(!two.has_value() && two.error().code == Errc::kRefused);
    QVERIFY(two.error().text.find("1 of 2") != std::string::npos);
    QVERIFY(two.error().text.find("no process can be made") != std::string::npos);
  }

  void computation_isAnswered_whileItsHostRefusesFurtherOnes() {
    add_member(1, {"mill"});
    const auto ask = [this] {
      return remote_execution::compute(process(), SiteId{1}, "sum", Bytes{'?'});
    };
    const auto first = begin(*client_, ask());
    QVERIFY(plant_->run_until([this] { return hosts_[1].printed["sum"] == "?"; }));
    const auto second = await(ask());
    QVERIFY(!second && second.error().code == Errc::kRefused);
    QVERIFY(!first->has_value());
    hosts_[1].ended.push_back({.unix_pid = hosts_[1].last_pid});
    QVERIFY(plant_->run_until([&first] { return first->has_value(); }));
    QVERIFY((**first == Bytes{4, 2}));
    const auto listed = await(remote_execution::list_all(process()));
    QCOMPARE(listed->front().programs.size(), std::size_t{1});  // it is no program of the site
  }

  void computation_thatIsKilled_isRefused() {
    add_member(1, {"mill"});
    const auto asked =
        begin(*client_, remote_execution::compute(process(), SiteId{1}, "sum", Bytes{'?'}));
    QVERIFY(plant_->run_until([this] { return hosts_[1].printed["sum"] == "?"; }));
    hosts_[1].ended.push_back({.unix_pid = hosts_[1].last_pid, .signal = 9});
    QVERIFY(plant_->run_until([&asked] { return asked->has_value(); }));
    QVERIFY(!**asked);
  }

  void member_withAnotherSecret_isNotLetIn() {
    QVERIFY(add_member(1, {"mill"}, "ours")->up());
    const auto stranger = add_member(2, {"mill"}, "theirs");
    QVERIFY(!stranger->up() && stranger->started->error().code == Errc::kRefused);
    QVERIFY(add_member(3, {"mill"}, "ours")->up());
  }

  void bestSites_haveRoom_thenFewPrograms_thenLittleLoad() {
    const std::vector<Candidate> candidates{{SiteId{1}, false, 0, 1.0},
                                            {SiteId{2}, true, 0, 0.0},
                                            {SiteId{3}, false, 2, 0.1},
                                            {SiteId{4}, false, 1, 0.9},
                                            {SiteId{5}, false, 1, 0.2}};
    const std::vector<SiteId> expected{SiteId{5}, SiteId{4}, SiteId{3}, SiteId{1}};
    QVERIFY(remote_execution::best_sites(candidates) == expected);
  }
};

QTEST_GUILESS_MAIN(TstRemoteExecution)
#include "tst_remote_execution.moc"
