// Goal: equipment on a real link does not forget what its host has set, and stops where it cannot
// keep it. Method: a host's link and a file, equipment that is started again on the same file.
#include "stations/gem/adapters/equipment_link.h"

#include <QTemporaryDir>
#include <QtTest>
#include <fstream>

#include "platform/base/assert.h"
#include "stations/gem/adapters/kept_items.h"

using namespace cohort;
using secs::Item;
using secs::Message;

namespace {

constexpr std::uint64_t kEvent = 10;

template <typename Condition>
bool run_until(net::Runtime& runtime, Condition condition) {
  const MonotonicTime end = net::Runtime::now() + seconds(20);
  while (!condition()) {
    if (net::Runtime::now() > end) return false;
    runtime.context().run_one_for(std::chrono::milliseconds(20));
  }
  return true;
}

gem::Settings settings() {
  gem::Settings settings;
  settings.model = "TRACK1";
  settings.at_first = gem::ControlState::kOnlineRemote;
  settings.clock = net::Runtime::wall_now;
  return settings;
}

/// One life of a piece of equipment with one event.
struct Life {
  Life(net::Runtime& runtime, const std::filesystem::path& file,
       std::shared_ptr<gem::CommitQueue> commits = nullptr)
      : equipment(settings()) {
    equipment.variables.add(gem::Event{kEvent, "Started"});
    gem::EquipmentLinkOptions options;
    options.link.port = 0;
    options.kept = file;
    options.commits = std::move(commits);
    options.on_failure = [this](const Error& error) { failure = error.text; };
    auto opened = gem::EquipmentLink::open(runtime, equipment, std::move(options));
    if (!opened) failure = opened.error().text;
    if (opened) link = std::move(*opened);
  }
  gem::Equipment equipment;
  std::unique_ptr<gem::EquipmentLink> link;
  std::string failure;
};

struct Host {
  Host(net::Runtime& runtime, std::uint16_t port) {
    hsms::LinkOptions options;
    options.session.is_active = true;
    options.port = port;
    hsms::LinkHandlers handlers;
    handlers.on_message = [this](const hsms::Request& request, const Message& message) {
      told.push_back(secs::name_of(message));
      const bool establishes = told.back() == "S1F13";
      const Item accepted = Item::byte(0);
      link->answer(request, reply_to(message, establishes ? Item::list({accepted, Item::list({})})
                                                          : accepted));
    };
    link = std::move(*hsms::Link::open(runtime, options, std::move(handlers)));
  }
  std::unique_ptr<hsms::Link> link;
  std::vector<std::string> told;
};

/// A file whose commits block until `disk` is set or destroyed.
struct SlowFile final : gem::Committable {
  explicit SlowFile(std::promise<void>& disk) : ready(disk.get_future()) {}
  Result<void> commit() override {
    ready.wait();
    ++commits;
    return {};
  }
  static Result<void> change() { return {}; }

  std::future<void> ready;
  int commits = 0;
};

Message enable_all_events() {
  return {2, 37, true, Item::list({Item::boolean(true), Item::list({})})};
}

}  // namespace

class TstEquipmentLink : public QObject {
  Q_OBJECT

  net::Runtime runtime_;
  QTemporaryDir folder_;

  std::filesystem::path file(const char* name) {
    return std::filesystem::path(folder_.path().toStdString()) / "equipment" / name;
  }
  /// Both have established communication.
  void meet(const Life& life) {
    const bool met =
        run_until(runtime_, [&] { return life.equipment.communication().is_established(); });
    QVERIFY(met);
  }
  bool is_answered(const Host& host, const Message& request) {
    std::optional<bool> answered;
    host.link->ask(request, [&](const Result<Message>& reply) { answered = reply.has_value(); });
    return run_until(runtime_, [&] { return answered.has_value(); }) && *answered;
  }

 private slots:
  void slowDisk_delaysOnlyItsOwnReplies_andWritesShareACommit() {
    const auto commits = std::make_shared<gem::CommitQueue>(runtime_, nullptr);
    const Life slow(runtime_, file("slow.db"), commits);
    const Life fast(runtime_, file("fast.db"));
    Host slow_host(runtime_, slow.link->port());
    Host fast_host(runtime_, fast.link->port());
    meet(slow);
    meet(fast);
    std::promise<void> disk;
    const auto records = std::make_shared<SlowFile>(disk);
    for (int i = 0; i < 10; ++i) commits->write(records, SlowFile::change);
    std::optional<std::size_t> saved_at_reply;
    slow_host.link->ask(enable_all_events(), [&](const Result<Message>&) {
      saved_at_reply = gem::KeptItems(file("slow.db")).read()->size();
    });
    QVERIFY(run_until(runtime_, [&] { return slow.equipment.reports().is_enabled(kEvent); }));
    QVERIFY(is_answered(fast_host, enable_all_events()));
    QVERIFY(!saved_at_reply);
    disk.set_value();
    QVERIFY(run_until(runtime_, [&] { return saved_at_reply.has_value(); }));
    QCOMPARE(*saved_at_reply, 1U);
    QCOMPARE(records->commits, 2);
  }

  void eventWaitingForTheDisk_isSpooledIfTheLinkIsLost() {
    const auto commits = std::make_shared<gem::CommitQueue>(runtime_, nullptr);
    Life life(runtime_, file("spool.db"), commits);
    Host first(runtime_, life.link->port());
    meet(life);
    QVERIFY(is_answered(first, enable_all_events()));
    QVERIFY(is_answered(first, {2, 43, true, Item::list({Item::list({Item::u1(6), Item()})})}));
    std::promise<void> disk;
    commits->write(std::make_shared<SlowFile>(disk), SlowFile::change);
    life.link->carry_out(life.equipment.raise(kEvent));
    first.link.reset();
    QVERIFY(run_until(runtime_, [&] { return !life.link->is_selected(); }));
    Host second(runtime_, life.link->port());
    QVERIFY(run_until(runtime_, [&] { return life.link->is_selected(); }));
    disk.set_value();
    meet(life);
    QVERIFY(second.told == std::vector<std::string>{"S1F13"});
    QVERIFY(is_answered(second, {6, 23, true, Item::u1(0)}));
    QVERIFY(run_until(runtime_, [&] { return second.told.back() == "S6F11"; }));
  }

  void failedWrite_isReportedAndNeverConfirmed() {
    Life life(runtime_, file("lost.db"));
    Host host(runtime_, life.link->port());
    meet(life);
    std::filesystem::remove(file("lost.db"));
    std::filesystem::create_directory(file("lost.db"));
    std::optional<bool> confirmed;
    host.link->ask(enable_all_events(),
                   [&](const Result<Message>& reply) { confirmed = reply.has_value(); });
    QVERIFY(run_until(runtime_, [&] { return life.failure.contains("lost.db"); }));
    life.link.reset();
    QVERIFY(run_until(runtime_, [&] { return confirmed.has_value(); }));
    QVERIFY(!*confirmed);
  }

  void eventThatAHostHasEnabled_isToldAfterARestart() {
    {
      Life life(runtime_, file("kept.db"));
      Host host(runtime_, life.link->port());
      meet(life);
      life.link->carry_out(life.equipment.raise(kEvent));
      std::optional<Result<Message>> answer;
      host.link->ask({2, 37, true, Item::list({Item::boolean(true), Item::list({})})},
                     [&](Result<Message> reply) { answer = std::move(reply); });
      QVERIFY(run_until(runtime_, [&] { return answer.has_value(); }));
      QVERIFY(*(*answer)->item == Item::byte(0));
      QVERIFY(host.told == std::vector<std::string>{"S1F13"});
    }
    Life again(runtime_, file("kept.db"));
    Host host(runtime_, again.link->port());
    meet(again);
    again.link->carry_out(again.equipment.raise(kEvent));
    QVERIFY(run_until(runtime_, [&] { return host.told.size() == 2; }));
    QCOMPARE(host.told.back(), std::string("S6F11"));
  }

  void damagedFile_isNamed_andNothingBegins() {
    {
      gem::KeptItems kept(file("damaged.db"));
      QVERIFY(kept.read()->empty());
      QVERIFY(kept.keep("reports", Item::u1(1)));
      QVERIFY(kept.keep("alarms", Item::list({})));
      QVERIFY(kept.keep("alarms", std::nullopt));
      QVERIFY(kept.commit());
      QCOMPARE(kept.read()->size(), 1u);
    }
    const Life wrong(runtime_, file("damaged.db"));
    QVERIFY(!wrong.link);
    QVERIFY2(wrong.failure.contains("reports"), wrong.failure.c_str());
    std::ofstream(file("text.db")) << std::string(5000, 'x');
    const Life text(runtime_, file("text.db"));
    QVERIFY(!text.link);
    QVERIFY2(text.failure.contains("text.db"), text.failure.c_str());
  }
};

QTEST_GUILESS_MAIN(TstEquipmentLink)
#include "tst_equipment_link.moc"
