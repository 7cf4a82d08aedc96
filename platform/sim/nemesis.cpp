#include "platform/sim/nemesis.h"

#include <algorithm>
#include <memory>
#include <vector>

#include "platform/sim/decide.h"
#include "platform/sim/partitions.h"
#include "platform/sim/rare_paths.h"

namespace cohort::sim {

namespace {

/// Part of every decision, so that the nemesis draws other numbers than the rest of a run.
constexpr std::uint64_t kOfNemesis = 0x6e656d;

/// Each kind of fault draws numbers of its own.
enum FaultKind : std::uint64_t {
  kSiteCrash = 1,
  kProcessCrash,
  kReset,
  kPartition,
  kClog,
  kPause,
  kTrigger,
  kTotal,
  kHalfOpen,
  kSplit,
  kFlap,
  kSlow,
  kDisk,
  kClock,
  kProcessor,
  kClient,
  kGiveUp,
  kAddress,
  kUpgrade,
  kForced,
  kNewDisk,
  kOthersRestart,
  kOtherDisks,
  kHalfHeard,
  kInterruptedJoin,
  kMistakenForce
};

}  // namespace

Nemesis::Nemesis(World& world, Workload& workload)
    : world_(world),
      workload_(workload),
      faults_(world),
      victims_(world, workload),
      hosts_(world, victims_, faults_),
      links_(world, victims_, faults_),
      compounds_(world, victims_, faults_) {
  world_.may_crash = [this](SiteId site) { return faults_.active() && victims_.may_lose(site); };
  world_.other_act = [this](SiteId site, std::uint64_t decision) {
    return act_instead_of_crash(site, decision);
  };
}

template <typename Faults>
Nemesis::Act Nemesis::to_victim(Faults& faults, SiteAct<Faults> act) {
  return [this, &faults, act](std::uint64_t decision) {
    const SiteId victim = victims_.draw(decision);
    if (victim.value != 0) (faults.*act)(victim, decision);
  };
}

template <typename Faults>
Nemesis::Act Nemesis::to_any(Faults& faults, SiteAct<Faults> act) {
  return [this, &faults, act](std::uint64_t decision) {
    (faults.*act)(victims_.draw_any(decision), decision);
  };
}

void Nemesis::start() {
  faults_.start();
  const FaultOptions& means = world_.options().faults;
  repeat(means.site_crash, kSiteCrash, to_victim(hosts_, &HostFaults::crash));
  repeat(means.process_crash, kProcessCrash, [this](auto d) { workload_.kill_one(d); });
  repeat(means.link_reset, kReset, to_any(links_, &LinkFaults::reset));
  repeat(means.half_open, kHalfOpen, to_any(links_, &LinkFaults::half_open));
  repeat(means.partition, kPartition, [this](auto d) { links_.partition(d); });
  repeat(means.split, kSplit, [this](auto d) { links_.split(d); });
  repeat(means.flap, kFlap, to_victim(links_, &LinkFaults::flap));
  repeat(means.clog, kClog, to_victim(links_, &LinkFaults::clog));
  repeat(means.slow_link, kSlow, to_victim(links_, &LinkFaults::slow));
  repeat(means.pause, kPause, to_victim(hosts_, &HostFaults::pause));
  repeat(means.disk, kDisk, to_victim(hosts_, &HostFaults::break_disk));
  repeat(means.new_disk, kNewDisk, to_victim(hosts_, &HostFaults::replace_disk));
  repeat(means.clock, kClock, to_victim(hosts_, &HostFaults::disturb_clock));
  repeat(means.address, kAddress, [this](auto d) { hosts_.duplicate_address(d); });
  repeat(means.processor, kProcessor, to_victim(hosts_, &HostFaults::slow_processor));
  repeat(means.client, kClient, [this](auto d) { disturb_client({}, d); });
  repeat(means.total_failure, kTotal, [this](auto d) { hosts_.crash_all(d); });
  repeat(means.upgrade, kUpgrade, to_victim(hosts_, &HostFaults::upgrade));
  repeat(means.forced_view, kForced, [this](auto d) { hosts_.lose_majority(d); });
  if (means.forced_view > Duration{0}) {
    repeat(millis(100), kMistakenForce, to_any(hosts_, &HostFaults::force_view_by_mistake));
  }
  repeat(means.others_restart, kOthersRestart,
         to_any(compounds_, &CompoundFaults::restart_the_others));
  repeat(means.other_disks, kOtherDisks,
         to_any(compounds_, &CompoundFaults::replace_the_other_disks));
  repeat(means.interrupted_join, kInterruptedJoin,
         to_any(compounds_, &CompoundFaults::interrupt_a_join));
  repeat(means.half_heard, kHalfHeard,
         to_victim(compounds_, &CompoundFaults::kill_after_partial_send));
  if (means.trigger) {
    repeat(millis(400), kTrigger, [this](auto d) { arm_rare_path(world_, d); });
  }
}

std::set<SiteId> Nemesis::stop() {
  std::set<SiteId> lost;
  const std::uint64_t decision = decide(world_.options().seed, {kOfNemesis, kGiveUp});
  if (world_.options().faults.lose_for_good) lost = victims_.draw_minority(decision);
  world_.disarm();
  faults_.stop();
  give_up_on(lost, decision);
  victims_.give_up_on(lost);
  return lost;
}

void Nemesis::mend() {
  faults_.stop();
  victims_.give_up_on({});
  for (const auto& [id, site] : world_.sites()) faults_.apply(Verb::kStartSite, id);
}

void Nemesis::give_up_on(const std::set<SiteId>& sites, std::uint64_t decision) {
  if (sites.empty()) return;
  std::vector<SiteId> outside;
  for (const auto& [id, site] : world_.sites()) {
    if (!sites.contains(id)) outside.push_back(id);
  }
  const bool all_up = std::all_of(sites.begin(), sites.end(),
                                  [this](SiteId site) { return world_.site(site).up(); });
  Action action;
  if (all_up && mix64(decision + 1) % 2 == 0) {
    action.verb = Verb::kCrashSite;
    action.sites = {sites.begin(), sites.end()};
  } else {
    action.verb = Verb::kCut;
    action.directions = cut_apart({{sites.begin(), sites.end()}, outside});
  }
  faults_.apply(action);
}

void Nemesis::repeat(Duration mean, std::uint64_t kind, const Act& act, std::uint64_t count) {
  if (mean == Duration{0}) return;
  const std::uint64_t decision = decide(world_.options().seed, {kOfNemesis, kind, count});
  faults_.after(exponential(decision, mean), [this, mean, kind, act, count, decision] {
    act(mix64(decision));
    repeat(mean, kind, act, count + 1);
  });
}

void Nemesis::disturb_client(SiteId site, std::uint64_t decision) {
  ++world_.counts().client_faults;
  Action action;
  action.verb = mix64(decision + 2) % 3 == 0 ? Verb::kGarbage : Verb::kHang;
  action.number = action.verb == Verb::kGarbage ? 1 + static_cast<std::int64_t>(decision % 64) : 0;
  const std::shared_ptr<Actor> disturbed = workload_.tell_one(decision, action, site);
  if (disturbed == nullptr || action.verb == Verb::kGarbage) return;
  action.verb = Verb::kGoOn;
  world_.queue().after(between(mix64(decision + 4), millis(50), seconds(3)),
                       [disturbed, action] { (void)disturbed->perform(action); });
}

bool Nemesis::act_instead_of_crash(SiteId site, std::uint64_t decision) {
  const bool crashes = decision % 24 >= 12;
  if (!faults_.active()) return false;
  if (world_.options().faults.isolation) {
    faults_.after(Duration{0},
                  [this, site, decision] { compounds_.isolate(site, mix64(decision)); });
    return !crashes;
  }
  if (crashes) return false;
  // Only after the step that reached the path. An act that gives the site an input must not have it
  // answered before the effects of that step are carried out, because no daemon does that.
  faults_.after(Duration{0}, [this, site, decision] { act_at(site, decision); });
  return true;
}

void Nemesis::act_at(SiteId site, std::uint64_t decision) {
  const std::uint64_t more = mix64(decision);
  switch (decision % 24) {
    case 0:
      return hosts_.pause(site, more);
    case 1:
      return links_.reset(site, more);
    case 2:
      return links_.half_open(site, more);
    case 3:
      return links_.clog_both_ways(site, more);
    case 4:
      return links_.clog(site, more);
    case 5:
      return links_.slow(site, more);
    case 6:
    case 7:
      return hosts_.break_disk(site, more);
    case 8:
      return hosts_.disturb_clock(site, more);
    case 9:
      return hosts_.slow_processor(site, more);
    case 10:
      return workload_.kill_one(more, site);
    case 11:
      return disturb_client(site, more);
    default:
      return;
  }
}

}  // namespace cohort::sim
