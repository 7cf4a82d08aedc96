// Goal: every member stores exactly the approved recipe bodies, even after losing its disk.
// Method: run the scheduling service on three in-memory sites with real folders.
#include <QtTest>

#include "platform/store/memory_store.h"
#include "service_plant.h"
#include "services/clients/recipes/api.h"
#include "services/clients/scheduling/api.h"
#include "services/running/scheduling/adapters/body_folder.h"
#include "services/running/scheduling/member/service.h"

using namespace cohort;
namespace dispatch = services::dispatch;
namespace recipes = services::recipes;
namespace scheduling = services::scheduling;
using scheduling::BodyFolder;
using scheduling::SchedulingService;
using SchedulingMember = test::Member<SchedulingService>;

namespace {

struct Person {
  test::App* app = nullptr;
  std::optional<Result<std::string>> answer;
};

task::Task<void> reach(std::shared_ptr<Person> person) {
  const auto connected = co_await person->app->process().connect();
  person->answer = connected ? Result<std::string>("") : std::unexpected(connected.error());
}
task::Task<void> approve(std::shared_ptr<Person> person, dispatch::ApproveBody given) {
  dispatch::Command command = std::move(given);
  const auto done = co_await scheduling::command(person->app->process(), std::move(command));
  person->answer = done ? Result<std::string>("") : std::unexpected(done.error());
}
task::Task<void> keep(std::shared_ptr<Person> person, std::string body) {
  const auto kept = co_await recipes::keep_body(person->app->process(), std::move(body));
  person->answer = kept ? Result<std::string>("") : std::unexpected(kept.error());
}
task::Task<void> read(std::shared_ptr<Person> person, std::string sha256) {
  person->answer = co_await recipes::read_body(person->app->process(), std::move(sha256));
}

dispatch::ApproveBody approval(const std::string& body) {
  const auto facts = recipes::facts_of(body);
  dispatch::ApproveBody command;
  command.recipe = "resist-1";
  command.tool = "TRACK-7";
  command.size = facts->size;
  command.sha256 = facts->sha256;
  command.reason = "qualified";
  return command;
}

}  // namespace

class TstRecipeBodies : public QObject {
  Q_OBJECT

  std::unique_ptr<test::Plant> plant_;
  std::unique_ptr<QTemporaryDir> folder_;
  std::map<std::uint16_t, std::shared_ptr<SchedulingMember>> members_;
  std::shared_ptr<Person> person_;

  std::filesystem::path path_of(std::uint16_t site) const {
    return folder_->filePath(QString::number(site)).toStdString();
  }
  void add_member(std::uint16_t site) {
    const auto member = std::make_shared<SchedulingMember>();
    member->app = &plant_->open(site, "scheduling");
    test::App* const app = member->app;
    const auto log = app->keep(std::make_shared<store::MemoryStore>(
        std::make_shared<store::MemoryStore::Disk>(),
        [app](std::function<void()> function) { app->scheduler().post(function); }));
    const auto bodies = app->keep(std::make_shared<BodyFolder>(path_of(site)));
    SchedulingService::Options options;
    options.member = test::options_of(member, *plant_, "scheduling", site);
    options.member.sites = {SiteId{1}, SiteId{2}, SiteId{3}};
    options.model = test::mini_fab();
    member->service = app->keep(std::make_shared<SchedulingService>(
        app->process(), std::move(options), *log, nullptr, bodies.get()));
    app->spawn(test::start_member(member));
    members_[site] = member;
  }
  Result<std::string> say(task::Task<void> words) {
    person_->answer.reset();
    person_->app->spawn(std::move(words));
    const bool answered =
        plant_->run_until([this] { return person_->answer.has_value(); }, seconds(90));
    return answered ? *person_->answer : make_error(Errc::kTimedOut, "no answer");
  }
  bool all_have(const std::set<std::string>& wanted) const {
    return std::ranges::all_of(members_, [&](const auto& member) {
      return BodyFolder(path_of(member.first)).all() == wanted;
    });
  }

 private slots:
  void init() {
    person_.reset();
    members_.clear();
    plant_ = std::make_unique<test::Plant>(std::uint16_t{3}, kNewestLevel);
    folder_ = std::make_unique<QTemporaryDir>();
    for (std::uint16_t site = 1; site <= 3; ++site) add_member(site);
    person_ = std::make_shared<Person>();
    person_->app = &plant_->open(2, "person");
    QVERIFY(say(reach(person_)).has_value());
    const auto is_ready = [](const auto& member) {
      const auto& state = member.second->service->state();
      return member.second->up() && state.is_open() && state.book().book().level == kNewestLevel;
    };
    QVERIFY(
        plant_->run_until([&] { return std::ranges::all_of(members_, is_ready); }, seconds(60)));
  }

  void approvedBody_isReplicatedUntilRevoked() {
    const std::string old_one(5'000'000, 'a');
    const std::string new_one("\0!\3\1\2\3", 6);  // A recipe body with three bytes of binary data.
    QVERIFY(say(keep(person_, old_one)).error().text.find("body is not approved") !=
            std::string::npos);
    for (const std::string& body : {old_one, new_one}) {
      const dispatch::ApproveBody command = approval(body);
      QVERIFY(say(approve(person_, command)).has_value());
      const auto kept = say(keep(person_, body));
      QVERIFY2(kept.has_value(), kept ? "" : kept.error().text.c_str());
      QVERIFY(*say(read(person_, command.sha256)) == body);
      QVERIFY(plant_->run_until([&] { return all_have({command.sha256}); }, seconds(30)));
    }
  }

  void memberWithoutItsDisk_orWithADamagedBody_getsItFromTheOthers() {
    const std::string body = "STEP 1; O2 200 SCCM";
    const dispatch::ApproveBody command = approval(body);
    QVERIFY(say(approve(person_, command)).has_value());
    QVERIFY(say(keep(person_, body)).has_value());
    std::filesystem::remove_all(path_of(3));
    QVERIFY(BodyFolder(path_of(1)).keep(command.sha256, "another text").has_value());
    QVERIFY(*say(read(person_, command.sha256)) == body);
    const auto is_whole = [&](std::uint16_t site) {
      return BodyFolder(path_of(site)).read(command.sha256).value_or("") == body;
    };
    QVERIFY(plant_->run_until([&] { return is_whole(1) && is_whole(3); }, seconds(30)));
  }
};

QTEST_GUILESS_MAIN(TstRecipeBodies)
#include "tst_recipe_bodies.moc"
