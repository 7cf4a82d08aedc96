/// Detects silent sites, and decides whether this site may act (its lease).
///
/// Every Status carries the sender's clock and echoes the newest clock of the receiver. A site
/// counts as heard when it echoes this site's clock, which proves both directions of the link. All
/// times are on this site's clock. The lease counts from when the echoed Status was sent, so an
/// echo that waited in a buffer does not prolong it. If this site itself pauses, the pause is not
/// counted as silence of the others, but it does not prolong the lease. Source:
/// platform/core/failure-detection.md.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/time.h"
#include "platform/core/timers.h"
#include "platform/wire/view_records.h"

namespace cohort::core {

class StateDigest;

class FailureDetector {
 public:
  explicit FailureDetector(SiteLife self) : self_(self) {}

  /// The members of the new view, oldest first. Earlier suspicions are dropped.
  void install(const std::vector<SiteLife>& members, MonotonicTime now);

  /// Counts from the next check(). Operators may change the timers with a view.
  void set_timers(const Timers& timers) { timers_ = timers; }

  /// Detects a pause of this site. Called at the start of each step.
  void on_step(MonotonicTime now);
  void on_status(SiteId site, std::int64_t sent_ns, std::int64_t echo_ns, MonotonicTime now);
  /// The peer's daemon has exited. This is certain, so there is no waiting.
  void on_process_gone(SiteId site);
  /// The site runs as another life, with another clock.
  void on_new_life(SiteId site);
  /// The member's life is over, because another life of its site has been heard.
  void on_life_over(SiteId site);
  /// Withdraws suspicions of sites that are heard again. A site that finds no quorum calls this, so
  /// that sites which lost each other for a while and all suspect each other can continue.
  void forgive_heard(MonotonicTime now);
  /// Withdraws suspicions that rest on silence alone and whose silence has ended. Called by a site
  /// that has not acted on them, because no other site has confirmed them.
  void withdraw_ended_silences(MonotonicTime now);
  /// The site reports its suspicions to this site, or asks it for a ballot, because this site is
  /// the eldest member it hears. So it hears this site, even if it does not echo a site that it has
  /// voted out.
  void on_told_as_eldest(SiteId site, MonotonicTime now);
  /// Evidence from elsewhere, for example "its marker did not come".
  void accuse(SiteId site, wire::RemovalCause cause, std::string reason);

  /// The clock that a Status to the site should echo, which counts as echoed from now on. 0: no
  /// Status of the site has come.
  std::int64_t echo_for(SiteId site);
  /// When the newest clock that was echoed to any life of the site had arrived. A lease of that
  /// site that rests on these echoes ends at the latest Timers::lease after that moment, however
  /// often the clock was echoed. The install of a view counts as such a moment for its members.
  std::optional<MonotonicTime> last_echo_to(SiteId site) const;

  /// True: a site has become suspected.
  bool check(MonotonicTime now);
  bool suspected(SiteId site) const;
  /// The site's daemon is known to have exited, so its lease need not be waited for.
  bool certainly_gone(SiteId site) const;
  std::string evidence(SiteId site) const;
  wire::RemovalCause cause(SiteId site) const;
  /// Since when the site is suspected; kNever: it is not.
  MonotonicTime suspected_at(SiteId site) const;
  /// When a member became suspected last; kNever: none is.
  MonotonicTime suspected_since() const { return suspected_since_; }
  std::int64_t silent_for_ms(SiteId site, MonotonicTime now) const;

  /// A quorum of the view has echoed a Status that this site sent at most believed(Timers::lease)
  /// ago.
  bool lease_valid(MonotonicTime now) const;
  /// Until when the echoes that have come let this site act. kNever: it needs no echo.
  MonotonicTime lease_until() const { return lease_until(members_); }
  /// The same for another view, of which these members must be a quorum.
  MonotonicTime lease_until(const std::vector<SiteLife>& members) const;
  /// False: so many members have exited that the rest cannot be a quorum of this view.
  bool quorum_possible() const;

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct Peer {
    std::int64_t newest_sent_ns = 0;  ///< its clock, which this site echoes
    MonotonicTime newest_arrival{};   ///< when that clock came
    MonotonicTime echoed{};           ///< when this site sent the clock that the peer echoed last
    MonotonicTime base{};             ///< silence is counted from the later of echoed and base
    MonotonicTime told_us{};          ///< when it last reported to this site as its eldest
    MonotonicTime last_arrival{};
    double mean_gap_ms = 100;   ///< smoothed gap between its Status frames
    double deviation_ms = 0;    ///< smoothed deviation of the gap
    double longest_gap_ms = 0;  ///< the longest recent gap; fades over time
    std::optional<MonotonicTime> echo_sent;
    MonotonicTime suspected_at = kNever;
    bool gone = false;
    wire::RemovalCause cause = wire::RemovalCause::kSilent;
    std::string evidence;
  };

  Duration timeout(const Peer& peer) const;
  void withdraw(Peer& peer);
  void suspect(Peer& peer, wire::RemovalCause cause, std::string evidence, MonotonicTime now);
  std::string own_pauses(MonotonicTime now) const;

  SiteLife self_;
  Timers timers_;
  std::vector<SiteLife> members_;
  std::map<SiteId, Peer> peers_;
  MonotonicTime last_step_{};
  Duration longest_pause_{0};  ///< of this site, within the last kPauseMemory
  MonotonicTime longest_pause_at_{};
  MonotonicTime suspected_since_ = kNever;
};

}  // namespace cohort::core
