// Goal: lots go through the whole plant, each step once, whoever dies; a second start goes on.
// Method: scheduling, emulsion, processing and transport on three sites of a plant in memory, the
// Mini-Fab's machines outside of it; members and sites are killed on the way.
#include "services/running/scheduling/member/service.h"

#include <QtTest>

#include "drills/large_book.h"
#include "platform/store/memory_store.h"
#include "service_plant.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/scheduling/api.h"
#include "stations/model/recipe_text.h"

using namespace cohort;
namespace scheduling = services::scheduling;
using test::Machines;
using test::Plant;
using test::StationMember;
using SchedulingMember = test::Member<scheduling::SchedulingService>;

namespace {

constexpr double kFactor = 60'000;

struct Operator {
  test::App* app = nullptr;
  bool connected = false;
  std::vector<Result<client::Message>> answers;
};

task::Task<void> reach(std::shared_ptr<Operator> person) {
  const auto connected = co_await person->app->process().connect();
  person->connected = connected.has_value();
}

task::Task<void> command(std::shared_ptr<Operator> person, client::Message change) {
  auto answer = co_await services::operators::command_service(
      person->app->process(), scheduling::kGroup, scheduling::kUpdateEntry, std::move(change),
      services::operators::Person());
  person->answers.push_back(std::move(answer));
}

task::Task<void> question(std::shared_ptr<Operator> person, client::Message question) {
  auto answer = co_await scheduling::read(person->app->process(), std::move(question));
  person->answers.push_back(std::move(answer));
}

client::Message release(const std::string& product, int count) {
  client::Message change;
  change.set("command", "release").set("product", product).set("count", count);
  return change;
}

}  // namespace

class TstScheduling : public QObject {
  Q_OBJECT

  using Disk = store::MemoryStore::Disk;
  std::unique_ptr<Plant> plant_;
  std::unique_ptr<Machines> machines_;
  std::map<std::uint16_t, std::shared_ptr<Disk>> disks_;
  std::vector<std::shared_ptr<SchedulingMember>> schedulers_;
  std::vector<std::shared_ptr<StationMember>> owners_;
  std::shared_ptr<Operator> person_;
  stations::PlantModel model_;  ///< what the plant file says
  std::map<std::string, std::uint8_t> load_ports_;

  void set_up(bool new_disks = true) {
    begin(new_disks);
    for (std::uint16_t site = 1; site <= 3; ++site) add_site(site);
    QVERIFY(plant_->run_until([this] { return person_->connected && all_open(); }, seconds(60)));
  }
  /// A plant without services, and somebody who asks it.
  void begin(bool new_disks) {
    schedulers_.clear();
    owners_.clear();
    person_.reset();
    if (new_disks) disks_.clear();
    if (new_disks) model_ = test::mini_fab();
    if (new_disks) {
      plant_ = std::make_unique<Plant>(std::uint16_t{3});
      machines_ = std::make_unique<Machines>(*plant_, kFactor);
      for (const auto& station : test::mini_fab().stations) machines_->add(station.name);
    } else {
      test::restart_daemons(*plant_);
    }
    person_ = std::make_shared<Operator>();
    person_->app = &plant_->open(2, "operator");
    person_->app->spawn(reach(person_));
  }
  /// The site's log is that of a plant with such a book, which all logs before it lack.
  void fill_log(std::uint16_t site, const services::dispatch::PlantBook& book) {
    auto& disk = disks_[site];
    disk = std::make_shared<Disk>();
    scheduling::SchedulingState state(book);
    state.open(WallTime{}, kFactor);
    task::Scheduler scheduler;
    store::MemoryStore log(disk, [](const std::function<void()>& function) { function(); });
    scheduling::LegacyJournal(log, scheduler).checkpoint(state);
  }
  /// The member whose log the others are being given; null: none.
  std::shared_ptr<SchedulingMember> donor() const {
    for (const auto& member : schedulers_) {
      if (!member->up() || !member->app->alive()) continue;
      const ProcessId elected = member->service->state().comparison().donor();
      for (const auto& other : schedulers_) {
        if (elected.valid() && other->app->id() == elected) return other;
      }
    }
    return nullptr;
  }
  void add_site(std::uint16_t site) {
    add_owner(site, "emulsion", {"Me"});
    add_owner(site, "processing", {"Ma", "Mb", "Mc", "Md"});
    add_owner(site, "transport", {"T1"});
    add_scheduler(site);
  }
  void add_owner(std::uint16_t site, const std::string& service,
                 const std::vector<std::string>& owned) {
    owners_.push_back(test::add_station_member(*plant_, *machines_, site, service, owned, false));
  }
  void add_scheduler(std::uint16_t site) {
    const auto member = std::make_shared<SchedulingMember>();
    member->app = &plant_->open(site, "scheduling");
    auto& disk = disks_[site];
    if (!disk) disk = std::make_shared<Disk>();
    test::App* const app = member->app;
    const auto log = app->keep(std::make_shared<store::MemoryStore>(
        disk, [app](std::function<void()> function) { app->scheduler().post(function); }));
    scheduling::SchedulingService::Options options;
    options.member = test::options_of(member, *plant_, "scheduling", site);
    options.member.sites = {SiteId{1}, SiteId{2}, SiteId{3}};
    options.model = model_;
    options.clock_factor = kFactor;
    options.load_ports = load_ports_;
    member->service = app->keep(
        std::make_shared<scheduling::SchedulingService>(app->process(), std::move(options), *log));
    app->spawn(test::start_member(member));
    schedulers_.push_back(member);
  }
  bool all_open() const {
    for (const auto& member : schedulers_) {
      if (!member->app->alive()) continue;
      if (!member->up() || !member->service->state().is_open()) return false;
    }
    return true;
  }
  std::shared_ptr<SchedulingMember> a_scheduler() const {
    for (const auto& member : schedulers_) {
      if (member->app->alive() && member->up()) return member;
    }
    return nullptr;
  }
  const services::dispatch::Book& book() const {
    return a_scheduler()->service->state().book().book();
  }
  Result<client::Message> say(task::Task<void> words) {
    const std::size_t before = person_->answers.size();
    person_->app->spawn(std::move(words));
    const bool answered =
        plant_->run_until([&] { return person_->answers.size() > before; }, seconds(60));
    if (!answered) return make_error(Errc::kTimedOut, "no answer");
    return person_->answers.back();
  }
  bool all_finished(std::uint64_t lots) const {
    const auto& plant_book = book();
    std::uint64_t finished = 0;
    for (const auto& [name, lot] : plant_book.past) {
      if (lot.state == services::dispatch::LotState::kFinished) ++finished;
    }
    return finished == lots && plant_book.active.empty();
  }
  void check_each_step_once(std::uint64_t lots) {
    QVERIFY(all_finished(lots));
    for (const auto& [name, lot] : book().past) {
      QCOMPARE(lot.history.size(), std::size_t{6});
      for (std::size_t i = 0; i < lot.history.size(); ++i) {
        QCOMPARE(std::size_t{lot.history[i].step}, i + 1);
      }
    }
    for (const auto& [name, machine] : machines_->all()) {
      QCOMPARE(machine.duplicates_refused(), std::uint64_t{0});
    }
    QVERIFY(plant_->run_until([this] {
      return std::ranges::all_of(schedulers_, [this](const auto& member) {
        return !member->app->alive() ||
               member->service->state().position() == a_scheduler()->service->state().position();
      });
    }));
    const std::uint64_t digest = a_scheduler()->service->state().book().digest();
    for (const auto& member : schedulers_) {
      if (!member->app->alive()) continue;
      QCOMPARE(member->service->state().book().digest(), digest);
    }
  }

 private slots:
  void lots_released_areFinishedWithEachStepOnce() {
    set_up();
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    QVERIFY(say(command(person_, release("Pb", 3))).has_value());
    QVERIFY(plant_->run_until([this] { return all_finished(6); }, seconds(300)));
    check_each_step_once(6);
  }

  void station_isToldTheLotsCarrier_andHoldsTheApprovedRecipe() {
    set_up();
    QVERIFY(say(command(person_, release("Pa", 1))).has_value());
    QVERIFY(plant_->run_until([this] { return all_finished(1); }, seconds(300)));
    const stations::Job& job = machines_->at("Me").last_started()->job;
    QCOMPARE(job.carriers.size(), std::size_t{1});
    QCOMPARE(job.carriers.front().wafers, stations::kFullCarrier);
    const std::string& held = machines_->recipes.at({"Me", job.recipe});
    QCOMPARE(job.recipe_version, stations::recipe_version(held));
    const auto station = test::mini_fab_station("Me");
    QCOMPARE(held, stations::recipe_text(station.family, *station.recipe(job.recipe)));
  }

  void lot_releasedAfterAnIdleTime_isReleasedAtThePresent() {
    set_up();
    plant_->run(seconds(30));
    QVERIFY(say(command(person_, release("Pa", 1))).has_value());
    QCOMPARE(book().active.size(), std::size_t{1});
    const auto released = book().active.begin()->second.released_ms;
    QVERIFY2(released >= static_cast<stations::PlantTime>(28'000 * kFactor),
             qPrintable(QString::number(released)));
  }

  void unknownProductAndLot_areRefusedWithTheReason() {
    set_up();
    const auto product = say(command(person_, release("Px", 1)));
    QVERIFY(!product.has_value());
    QCOMPARE(product.error().code, Errc::kRefused);
    QVERIFY(product.error().text.find("Px") != std::string::npos);
    client::Message hold;
    hold.set("command", "hold").set("lot", "Pa-999").set("reason", "look");
    const auto lot = say(command(person_, hold));
    QVERIFY(!lot.has_value());
    QVERIFY(lot.error().text.find("Pa-999") != std::string::npos);
    client::Message forged;
    forged.set("command", "internal").set("bytes", Bytes{1, 2});
    QVERIFY(!say(command(person_, forged)).has_value());
  }

  void questions_areAnsweredFromTheBook() {
    set_up();
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    plant_->run(millis(500));
    for (const char* what : {"lots", "report", "stations", "orders", "state"}) {
      client::Message asked;
      asked.set("question", what);
      const auto answer = say(question(person_, asked));
      QVERIFY2(answer.has_value(), what);
      QVERIFY2(answer->integer("plant_time_ms") > 0, what);
    }
    client::Message lot;
    lot.set("question", "lot").set("lot", "Pa-001");
    const auto detail = say(question(person_, lot));
    QVERIFY(detail.has_value());
    QVERIFY(!detail->text("why").empty());
    client::Message wrong;
    wrong.set("question", "weather");
    QVERIFY(!say(question(person_, wrong)).has_value());
  }

  void oldestScheduler_killed_nextOneSendsTheOutstandingOrders() {
    set_up();
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    QVERIFY(plant_->run_until(
        [this] {
          return machines_->at("Ma").jobs_started() + machines_->at("Mb").jobs_started() > 0;
        },
        seconds(60)));
    plant_->kill(*schedulers_[0]->app);
    QVERIFY(plant_->run_until([this] { return all_finished(3); }, seconds(300)));
    check_each_step_once(3);
  }

  void carrierOnItsWayToALoadPort_comesThere_thoughTheMembersThatSentItDie() {
    load_ports_ = {{"Ma", 3}, {"Mb", 3}, {"Mc", 1}, {"Md", 1}, {"Me", 2}};
    set_up();
    QVERIFY(
        plant_->run_until([this] { return book().families_with_ports.size() == 3; }, seconds(60)));
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    const auto is_on_its_way = [this] { return machines_->at("T1").running() != nullptr; };
    QVERIFY(plant_->run_until(is_on_its_way, seconds(60)));
    const std::string lot = machines_->at("T1").running()->job.lots.front();
    const std::string tool = book().active.at(lot).ports.ahead;
    QVERIFY(load_ports_.contains(tool));
    plant_->kill(*owners_[2]->app);  // transport at the site of the oldest scheduler
    plant_->kill(*schedulers_[0]->app);
    QVERIFY(plant_->run_until([&] { return book().active.at(lot).ports.at == tool; }, seconds(60)));
    QVERIFY(plant_->run_until([this] { return all_finished(3); }, seconds(300)));
    check_each_step_once(3);
    load_ports_.clear();
  }

  void site_killedAndBack_losesNoOrder() {
    set_up();
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    QVERIFY(say(command(person_, release("Pb", 3))).has_value());
    plant_->run(seconds(1));
    plant_->kill_site(1);
    plant_->run(seconds(3));
    plant_->start(1);
    plant_->run(seconds(3));
    add_site(1);
    QVERIFY(plant_->run_until([this] { return all_open(); }, seconds(60)));
    QVERIFY(plant_->run_until([this] { return all_finished(6); }, seconds(300)));
    check_each_step_once(6);
  }

  void secondStart_ofTheWholePlant_goesOnWithUnfinishedLots() {
    set_up();
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    plant_->run(seconds(1));
    QVERIFY(!all_finished(3));
    set_up(false);
    QCOMPARE(a_scheduler()->service->state().position().life, std::uint64_t{2});
    QCOMPARE(book().active.size() + book().past.size(), std::size_t{3});
    QVERIFY(plant_->run_until([this] { return all_finished(3); }, seconds(300)));
    check_each_step_once(3);
  }

  void plantFile_changedWhileThePlantWasStopped_leavesLotsTheirSteps() {
    set_up();
    QVERIFY(plant_->run_until([this] { return book().level == kNewestLevel; }, seconds(60)));
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    plant_->run(seconds(1));
    QVERIFY(!all_finished(3));
    auto& steps = model_.routes.front().steps;
    steps.insert(steps.begin(), steps.back());
    set_up(false);
    QVERIFY(plant_->run_until([this] { return book().model == model_; }, seconds(60)));
    QVERIFY(plant_->run_until([this] { return all_finished(3); }, seconds(300)));
    check_each_step_once(3);
    for (const auto& [name, lot] : book().past) {
      const std::string& first = lot.history.front().station;
      QVERIFY2(first == "Ma" || first == "Mb", first.c_str());  // the furnaces, as it began
    }
  }

  void route_editedWhileLotsRunAndTheOldestMemberDies_leavesLotsTheirSteps() {
    set_up();
    QVERIFY(plant_->run_until([this] { return book().level == kNewestLevel; }, seconds(60)));
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    services::dispatch::ChangeModel edit{model_};
    auto& steps = edit.model.routes.front().steps;
    for (int round = 0; round < 2; ++round) {
      plant_->run(millis(500));
      QVERIFY(!all_finished(3));
      steps.insert(steps.begin(), steps.back());
      QVERIFY(say(command(person_, scheduling::message_of(edit))).has_value());
    }
    plant_->kill(*schedulers_[0]->app);
    QVERIFY(plant_->run_until([this] { return all_finished(3); }, seconds(300)));
    check_each_step_once(3);
  }

  void wholePlant_startsAgain_withABookLongerThanOneRecord() {
    begin(true);
    const auto book = test::large_book(test::mini_fab(), std::size_t{24} * 1024 * 1024);
    fill_log(2, book);
    for (std::uint16_t site = 1; site <= 3; ++site) add_site(site);
    QVERIFY(plant_->run_until([this] { return all_open(); }, seconds(300)));
    for (const auto& member : schedulers_) {
      QCOMPARE(member->service->state().book().book().active.size(), book.book().active.size());
      QVERIFY(!disks_.at(member->app->process().id().site().value)->broken);
    }
    QVERIFY(plant_->run_until([this] { return disks_.at(2)->records.empty(); }));
    set_up(false);  // now from the group log
    QCOMPARE(this->book().active.size(), book.book().active.size());
  }

  void donorOfTheLog_killedOnTheWay_isFollowedByOneWithTheSameLog() {
    begin(true);
    const auto book = test::large_book(test::mini_fab(), std::size_t{8} * 1024 * 1024);
    fill_log(2, book);
    fill_log(3, book);
    for (std::uint16_t site = 1; site <= 3; ++site) add_site(site);
    QVERIFY(plant_->run_until([this] { return donor() != nullptr; }, seconds(60)));
    plant_->run(millis(5));
    const auto first = donor();
    QVERIFY(first != nullptr);
    plant_->kill(*first->app);
    QVERIFY(plant_->run_until([this] { return all_open(); }, seconds(60)));
    for (const auto& member : schedulers_) {
      if (member == first) continue;
      QCOMPARE(member->service->state().book().book().active.size(), book.book().active.size());
    }
  }

  void whoeverAsks_whileLogsAreAwaited_isToldSo_andSeesNoEmptyPlant() {
    begin(true);
    add_site(1);
    QVERIFY(plant_->run_until([this] { return person_->connected && schedulers_[0]->up(); }));
    plant_->run(seconds(1));
    for (const char* what : {"lots", "lot", "why", "report", "stations", "orders", "materials",
                             "recipes", "transport", "consequence"}) {
      client::Message asked;
      asked.set("question", what).set("lot", "Pa-001");
      const auto answer = say(question(person_, asked));
      QVERIFY2(!answer.has_value(), what);
      QCOMPARE(answer.error().code, Errc::kNotServing);
      QVERIFY2(answer.error().text.find("sites 2, 3") != std::string::npos, what);
    }
    QCOMPARE(say(command(person_, release("Pa", 1))).error().code, Errc::kNotServing);
    const auto state = say(question(person_, client::Message().set("question", "state")));
    QVERIFY(state.has_value());
    QVERIFY(!state->flag("open"));
    QVERIFY(!state->text("starting").empty());
  }

  void longestLog_winsAtASecondStart() {
    set_up();
    plant_->kill(*schedulers_[0]->app);
    QVERIFY(say(command(person_, release("Pa", 3))).has_value());
    plant_->run(seconds(1));
    set_up(false);
    QCOMPARE(book().active.size() + book().past.size(), std::size_t{3});
  }
};

QTEST_GUILESS_MAIN(TstScheduling)
#include "tst_scheduling.moc"
