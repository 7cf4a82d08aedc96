// Goal: no confirmed command is lost silently, and migration to the group log loses no data.
// Method: run the scheduling service on three in-memory hosts, and inject a power failure at each
// millisecond of the critical periods.
#include <QtTest>

#include "platform/tools/lost_logs.h"
#include "scheduling_hosts.h"
#include "services/running/scheduling/state/log_records.h"

using namespace cohort;
using namespace std::chrono_literals;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;
using test::SchedulingHosts;

namespace {

task::Task<Result<void>> go_on(client::Process& process) {
  const auto lost = co_await tools::find_lost_logs(process, scheduling::kGroup);
  if (!lost || !lost->waits) co_return make_error(Errc::kRefused, "no log is missing");
  co_return co_await tools::go_on_without(process, scheduling::kGroup, *lost);
}

task::Task<void> force_view(test::App* app) {
  static_cast<void>(co_await app->process().force_form("fire"));
}

task::Task<void> connect_and_join(test::App* app, std::string group) {
  if (!co_await app->process().connect()) co_return;
  static_cast<void>(co_await app->process().join_group(std::move(group), true));
}

/// Upgrades the hosts one by one, and returns as soon as the book reaches plant level 4.
bool upgrade_while_running(SchedulingHosts& hosts) {
  hosts.plant.set_newest_level(4);
  for (const std::uint16_t site : SchedulingHosts::kAll) {
    hosts.kill_member(site);
    hosts.plant.kill_site(site);
    hosts.plant.run(1s);
    hosts.plant.start(site);
    if (site == 3) break;
    hosts.plant.run(1s);
    if (!hosts.serve({site}) || hosts.book().level != 3) return false;
  }
  return hosts.plant.run_until([&] { return hosts.book().level == 4; });
}

bool legacy_journals_are_empty(const SchedulingHosts& hosts) {
  return std::ranges::all_of(hosts.disks, [](const auto& d) { return d.second->records.empty(); });
}

}  // namespace

class TstSchedulingLog : public QObject {
  Q_OBJECT

 private slots:
  void confirmedCommand_survivesAnImmediatePowerFailure_andTheLossOfAnyHost() {
    SchedulingHosts hosts;
    hosts.options.min_checkpoint_records = 3;
    QVERIFY(hosts.serve());
    for (const std::uint16_t lost : SchedulingHosts::kAll) {
      QVERIFY(hosts.start_lot("L" + std::to_string(lost)));
      hosts.power_off();
      SchedulingHosts::Sites others = SchedulingHosts::kAll;
      std::erase(others, lost);
      hosts.power_on(others);
      QVERIFY(hosts.serve(others));
      QCOMPARE(hosts.book().active.size(), std::size_t{lost});
      QCOMPARE(hosts.state().position().life, lost + 1U);
      QVERIFY(!hosts.has_alarm("plant.log"));
      hosts.power_on({lost});
      QVERIFY(hosts.serve({lost}));
    }
  }

  void order_isDurableWhenItReachesItsOwner() {
    SchedulingHosts hosts;
    std::optional<SchedulingHosts::Backup> synced;
    test::App& owner = hosts.plant.open(1);
    owner.process().bind_update(services::station_service::kOrderEntry, {}, [&](const auto&) {
      synced = hosts.back_up();
      for (auto& [site, copy] : *synced) {
        copy.second.records = hosts.plant.group_log(site, scheduling::kGroup, false);
      }
      return std::nullopt;
    });
    owner.spawn(connect_and_join(&owner, "transport"));
    QVERIFY(hosts.serve() && hosts.start_lot("L1"));
    QVERIFY(hosts.plant.run_until([&] { return synced.has_value(); }));
    hosts.power_off();
    hosts.restore(synced.value_or(SchedulingHosts::Backup()));
    hosts.power_on({2, 3});
    QVERIFY(hosts.serve({2, 3}));
    QVERIFY(hosts.book().active.contains("L1"));
  }

  /// Travelers and lot labels are printed from this reply.
  void lotDetail_ofALotWhoseStartIsNotDurable_isWithheld() {
    SchedulingHosts hosts;
    const auto is_shown = [&hosts](const char* lot) {
      scheduling::LotDetail::Question question;
      question.lot = lot;
      const auto ask = [&](client::Process& process) {
        return scheduling::ask<scheduling::LotDetail>(process, question);
      };
      return hosts.run_client<scheduling::LotDetail>(ask).has_value();
    };
    QVERIFY(hosts.serve() && hosts.start_lot("L1"));
    QVERIFY(is_shown("L1"));
    hosts.plant.log_write_time = 1h;
    QVERIFY(!hosts.start_lot("L2"));
    QVERIFY(hosts.book().active.contains("L2"));
    QVERIFY(!is_shown("L2"));
  }

  void commandOfTheLastMember_survives_ifThatMemberStartsLast() {
    for (const std::uint32_t level : {3U, 4U}) {
      SchedulingHosts hosts(level);
      QVERIFY(hosts.serve());
      hosts.kill_member(3);
      hosts.kill_member(2);
      QVERIFY(hosts.start_lot("L1"));
      hosts.power_off();
      hosts.power_on();
      QVERIFY(hosts.serve({2, 3}) && hosts.serve({1}));
      QCOMPARE(hosts.book().active.contains("L1"), level == 4);
      QVERIFY(!hosts.has_alarm("plant.log"));
    }
  }

  void command_isConfirmed_whileTheOldestMemberHangs() {
    SchedulingHosts hosts;
    QVERIFY(hosts.serve({1, 2}) && hosts.serve({3}));
    hosts.members[1]->app->stop(true);
    hosts.members[2]->app->stop(true);
    QVERIFY(hosts.start_lot("L1") && hosts.restart());
    QVERIFY(hosts.book().active.contains("L1"));
  }

  void missingLog_isAwaited_andAnOverrideRaisesAnAlarm() {
    SchedulingHosts hosts;
    QVERIFY(hosts.serve() && hosts.start_lot("L1"));
    hosts.kill_member(2);
    hosts.plant.run(1s);
    hosts.kill_member(1);
    hosts.plant.run(1s);
    QVERIFY(hosts.start_lot("L2"));
    hosts.power_off();
    hosts.power_on({1, 2});
    QVERIFY(!hosts.serve({1, 2}));
    QVERIFY(hosts.run_client<void>(go_on).has_value());
    QVERIFY(hosts.wait_until_open());
    QVERIFY(hosts.book().active.contains("L1") && !hosts.book().active.contains("L2"));
    QVERIFY(hosts.has_alarm("plant.log"));
    QVERIFY(hosts.start_lot("L3") && hosts.restart(2h));
    QVERIFY(hosts.book().active.contains("L3"));
    QVERIFY(!hosts.has_alarm("plant.log"));
  }

  void forcedView_raisesAnAlarm_evenIfNoLogIsKnownToBeMissing() {
    SchedulingHosts hosts;
    QVERIFY(hosts.serve({1, 2}) && hosts.start_lot("L1"));
    hosts.power_off();
    hosts.power_on({1});
    test::App& person = hosts.plant.open(1);
    person.spawn(connect_and_join(&person, "people"));
    hosts.plant.run(10s);
    person.spawn(force_view(&person));
    QVERIFY(hosts.serve({1}));
    QVERIFY(hosts.book().active.contains("L1"));
    QVERIFY(hosts.has_alarm("plant.log"));
  }

  void migration_survivesAPowerFailureAtAnyMoment() {
    for (const bool is_running : {true, false}) {
      for (int delay_ms = 0; delay_ms < 1200; delay_ms += delay_ms < 30 ? 1 : 250) {
        SchedulingHosts hosts(3);
        QVERIFY(hosts.serve() && hosts.start_lot("L1"));
        if (is_running) {
          QVERIFY(upgrade_while_running(hosts));
        } else {
          hosts.power_off();
          hosts.plant.set_newest_level(4);
          hosts.power_on();
          hosts.start_members();
          QVERIFY(hosts.wait_until_open());
        }
        hosts.plant.run(millis(delay_ms));
        QVERIFY2(hosts.restart(), qPrintable(QString::number(delay_ms)));
        QVERIFY(hosts.book().active.contains("L1"));
        QCOMPARE(hosts.state().key_of(1), "1-1");
        QVERIFY(hosts.plant.run_until([&] { return legacy_journals_are_empty(hosts); }));
      }
    }
  }

  void commandDuringTheMigration_isDurableWhenConfirmed() {
    SchedulingHosts hosts(3);
    QVERIFY(hosts.serve() && upgrade_while_running(hosts));
    QVERIFY(hosts.start_lot("L1") && hosts.restart());
    QVERIFY(hosts.book().active.contains("L1"));
  }

  void checkpoints_keepTheLogShort() {
    SchedulingHosts hosts;
    hosts.options.min_checkpoint_records = 5;
    QVERIFY(hosts.serve());
    hosts.plant.run(60s);
    QVERIFY(hosts.plant.group_log(2, scheduling::kGroup).records.size() < 15);
  }

  void batches_mayOverlap_butLeaveNoGap() {
    const scheduling::SchedulingState empty({test::mini_fab(), dispatch::Policy::kFifo});
    scheduling::SchedulingState live = empty;
    scheduling::SchedulingState replayed = empty;
    const dispatch::Command start = dispatch::ReleaseLots{"Pa", 1, ""};
    for (int i = 0; i < 3; ++i) {
      live.apply(start, i);
      live.log_tail().pending.push_back(encode_command_record(live, start, i));
      QVERIFY(apply_batch(make_batch(live.log_tail()).message, replayed).has_value());
    }
    QVERIFY(apply_batch(make_batch(live.log_tail()).message, live).has_value());
    QCOMPARE(live.book().book().active.size(), 3U);
    QCOMPARE(replayed.book().digest(), live.book().digest());
    replayed = empty;
    QVERIFY(!apply_batch(make_batch(live.log_tail()).message, replayed).has_value());
  }

  void usersAndUtcTimes_areTheSameAtAllMembers_andAfterAReplay() {
    SchedulingHosts hosts;
    hosts.clock_offsets = {{2, 300ms}, {3, -300ms}};
    QVERIFY(hosts.serve() && hosts.start_lot("L"));
    const auto comment = [](client::Process& process) {
      return scheduling::command(process, dispatch::CommentLot{"L", "x"},
                                 services::operators::Person().named("anna"));
    };
    for (const Duration step : {Duration(0), Duration(-1h), Duration(3h)}) {
      hosts.shift_clocks(step);
      hosts.plant.run(5s);
      QVERIFY(hosts.run_client<client::Message>(comment));
      const dispatch::StepDetails& details = hosts.book().lot("L")->notes.back().details;
      QCOMPARE(details.user, "anna");
      QVERIFY(std::abs(details.completed_utc_ms - hosts.wall(1).ns / 1'000'000) < 2'500);
    }
    const std::vector<dispatch::LotNote> notes = hosts.book().lot("L")->notes;
    for (int life = 0; life < 2; ++life) {
      for (const auto& [site, member] : hosts.members) {
        QVERIFY(member->service->state().book().book().lot("L")->notes == notes);
      }
      if (life == 0) QVERIFY(hosts.restart(1h));
    }
  }

  void refusalForTheRole_isReplayedAsARefusal() {
    stations::PlantModel model = test::mini_fab();
    model.reviews_quality_holds = true;
    scheduling::SchedulingState live({model, dispatch::Policy::kFifo});
    scheduling::SchedulingState replayed = live;
    const dispatch::HoldCause chart{dispatch::HoldKind::kChart};
    for (const dispatch::Command& command : std::vector<dispatch::Command>{
             dispatch::UseLevel{kNewestLevel}, dispatch::ReleaseLots{"Pa", 1, "L"},
             dispatch::HoldLot{"L", "drift", 0, chart}, dispatch::ReleaseHold{"L", 1, "fine"}}) {
      const scheduling::Author author{"otto", false};
      live.apply(command, 0, author);
      QVERIFY(replay_record(encode_command_record(live, command, 0, author), replayed));
    }
    QCOMPARE(replayed.book().book().lot("L")->holds.size(), 1U);
    QCOMPARE(replayed.book().digest(), live.book().digest());
  }
};

QTEST_GUILESS_MAIN(TstSchedulingLog)
#include "tst_scheduling_log.moc"
