#include "platform/sim/host_faults.h"

#include <algorithm>
#include <array>
#include <vector>

#include "platform/sim/decide.h"

namespace cohort::sim {

namespace {

Action crash_of(SiteId site, Duration duration) {
  Action action;
  action.verb = Verb::kCrashSite;
  action.sites = {site};
  action.duration = duration;
  return action;
}

}  // namespace

void HostFaults::crash(SiteId victim, std::uint64_t decision) {
  const std::uint64_t more = mix64(decision);
  Action action = crash_of(victim, between(mix64(more), millis(100), seconds(3)));
  action.number = static_cast<std::int64_t>(more % 12);
  action.power = more % 3 == 0;
  faults_.apply(action);
}

void HostFaults::crash_all(std::uint64_t decision) {
  for (const auto& [id, site] : world_.sites()) {
    const std::uint64_t more = mix64(decision + id.value);
    Action action = crash_of(id, between(mix64(more), millis(100), seconds(2)));
    action.number = static_cast<std::int64_t>(more % 12);
    action.power = more % 3 == 0;
    world_.queue().after(between(more, {}, millis(30)), [this, action] {
      world_.phases().on_fault("loss of all sites", action.sites.front());
      faults_.apply(action);
    });
  }
}

void HostFaults::pause(SiteId victim, std::uint64_t decision) {
  ++world_.counts().pauses;
  const std::uint64_t kind = mix64(decision + 3) % 9;
  const Duration duration = kind == 0  ? between(mix64(decision + 4), seconds(3), seconds(7))
                            : kind < 4 ? between(mix64(decision + 4), millis(400), seconds(4))
                                       : between(mix64(decision + 4), millis(1), millis(400));
  faults_.apply(Verb::kPauseSite, victim, duration);
}

void HostFaults::break_disk(SiteId victim, std::uint64_t decision) {
  static constexpr std::array<const char*, 4> kModes{"stall", "fail", "full", "slow"};
  Action action;
  action.verb = Verb::kDisk;
  action.sites = {victim};
  action.label = kModes[mix64(decision + 2) % kModes.size()];
  if (action.label == "slow") {
    action.duration = between(mix64(decision + 4), millis(10), seconds(30));
  }
  const Duration duration = between(mix64(decision + 5), millis(100), seconds(4));
  victims_.impair(victim, duration + seconds(1));
  ++world_.counts().disk_faults;
  faults_.apply(action);
  faults_.after(duration, [this, victim] { change_disk(victim, "ok"); });
}

void HostFaults::replace_disk(SiteId victim, std::uint64_t decision) {
  if (disk_replaced_ || !victims_.may_forget(victim)) return;
  disk_replaced_ = true;
  ++world_.counts().disk_faults;
  const bool is_old = world_.options().faults.old_disk;
  if (!is_old && mix64(decision + 2) % 4 != 0) return put_disk(victim, decision);
  if (is_old) {
    for (const auto& [id, site] : world_.sites()) change_disk(id, "backup");
  }
  // This fault is too rare to hit the brief phases by chance.
  const std::vector<std::string> phases = Phases::names();
  const std::string& phase = phases[mix64(decision + 3) % phases.size()];
  const Duration max_wait = between(mix64(decision + 1), seconds(1), seconds(4));
  faults_.after(millis(100), [=, this] { put_disk_in_phase(phase, max_wait, victim, decision); });
}

/// Replaces the disk of the first host to be in `phase`, or that of `fallback` after `max_wait`.
void HostFaults::put_disk_in_phase(const std::string& phase, Duration max_wait, SiteId fallback,
                                   std::uint64_t decision) {
  constexpr Duration kPollInterval = millis(1);
  const bool is_due = max_wait <= Duration{0};
  for (const auto& [id, site] : world_.sites()) {
    const bool is_target =
        is_due ? id == fallback : std::ranges::count(world_.phases().phases_of(id), phase) > 0;
    if (is_target && victims_.may_lose(id) && victims_.may_forget(id))
      return put_disk(id, decision);
  }
  if (is_due) return;
  faults_.after(kPollInterval, [=, this] {
    put_disk_in_phase(phase, max_wait - kPollInterval, fallback, decision);
  });
}

void HostFaults::change_disk(SiteId victim, const std::string& how) {
  Action action;
  action.verb = Verb::kDisk;
  action.sites = {victim};
  action.label = how;
  faults_.apply(action);
}

/// Restarts the host with an empty disk or its backup, as the run's options select.
void HostFaults::put_disk(SiteId victim, std::uint64_t decision) {
  change_disk(victim, world_.options().faults.old_disk ? "old" : "new");
  world_.queue().after(between(mix64(decision), millis(100), seconds(4)), [this, victim] {
    if (!victims_.is_given_up(victim)) faults_.apply(Verb::kStartSite, victim);
  });
}

void HostFaults::disturb_clock(SiteId victim, std::uint64_t decision) {
  ++world_.counts().clock_faults;
  Action action;
  action.verb = Verb::kClockRate;
  action.sites = {victim};
  action.number = static_cast<std::int64_t>(mix64(decision + 4) % 20'001) - 10'000;
  // In half of the cases, simulate chrony slewing the clock by up to 8% to correct a large offset.
  if (mix64(decision + 8) % 2 == 0) action.number *= 8;
  faults_.apply(action);
}

void HostFaults::slow_processor(SiteId victim, std::uint64_t decision) {
  const Duration duration = between(mix64(decision + 5), millis(100), seconds(2));
  victims_.impair(victim, duration + seconds(2));
  faults_.apply(Verb::kCpu, victim, between(mix64(decision + 4), Duration(20'000), millis(4)));
  faults_.after(duration, [this, victim] { faults_.apply(Verb::kCpu, victim); });
}

void HostFaults::duplicate_address(std::uint64_t decision) {
  const SiteId absent = victims_.draw(decision);
  if (absent.value == 0) return;
  const Duration duration = between(mix64(decision + 5), millis(500), seconds(3));
  victims_.impair(absent, duration);
  const SiteId victim = victims_.draw(mix64(decision));
  if (victim.value == 0 || victim == absent) return;
  victims_.impair(victim, duration + seconds(1));
  faults_.apply(crash_of(absent, duration));
  Action address;
  address.verb = Verb::kAddress;
  address.sites = {victim};
  address.number = absent.value;
  faults_.apply(address);
  faults_.apply(crash_of(victim, millis(100)));
  address.number = 0;  // Restore the host's own address.
  faults_.after(duration, [this, address] { faults_.apply(address); });
}

void HostFaults::upgrade(SiteId victim, std::uint64_t /*decision*/) {
  if (world_.site(victim).newest_level() == kNewestLevel) return;
  faults_.apply(Verb::kUpgradeSite, victim);
}

void HostFaults::force_view_by_mistake(SiteId site, std::uint64_t /*decision*/) {
  if (world_.phases().is_in_view(site)) faults_.apply(Verb::kForceForm, site);
}

void HostFaults::lose_majority(std::uint64_t decision) {
  const SiteId chosen = victims_.draw_any(decision);
  std::vector<SiteId> lost;
  for (const auto& [id, site] : world_.sites()) {
    const std::uint64_t more = mix64(decision + id.value);
    const bool back_soon = id == chosen || more % 4 == 0;
    if (!back_soon) lost.push_back(id);
    Action action = crash_of(id, back_soon ? between(mix64(more), millis(100), millis(400))
                                           : between(mix64(more), seconds(4), seconds(7)));
    action.power = true;
    faults_.apply(action);
  }
  faults_.after(millis(2500), [this, chosen, lost] {
    const bool any_back = std::any_of(lost.begin(), lost.end(),
                                      [this](SiteId site) { return world_.site(site).up(); });
    if (!any_back) faults_.apply(Verb::kForceForm, chosen);
  });
}

}  // namespace cohort::sim
