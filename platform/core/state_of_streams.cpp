// What the parts of one view's messages add to the digest of the state (state_digest.h).
#include "platform/core/agreed_cursor.h"
#include "platform/core/durable_log.h"
#include "platform/core/epochs.h"
#include "platform/core/stability.h"
#include "platform/core/state_digest.h"

namespace cohort::core {

void Stability::add_to(StateDigest& digest) const {
  digest.add(sites_, changed_);
}

void TotalOrder::add_to(StateDigest& digest) const {
  digest.add(floor_, passed_, order_, cursor_, cursor_epoch_, markers_passed_);
}

void AgreedCursor::add_to(StateDigest& digest) const {
  digest.add(reached_, wanted_, place_);
}

void Epochs::add_to(StateDigest& digest) const {
  digest.add(sending_, delivered_, opening_, markers_, owed_, next_change_, collected_,
             collected_up_to_, opened_at_);
}

void GroupTable::add_to(StateDigest& digest) const {
  digest.add(groups_, last_changes_, next_group_);  // the names are those of the groups
}

/// At the end of each step what was gathered has left, except skips that wait.
void Multicast::add_to(StateDigest& digest) const {
  digest.add(view_, members_, rank_, streams_, waiting_);
  for (const Gathered& gathered : gathered_) digest.add(gathered.skip.first, gathered.skip.last);
}

void FragmentSender::add_to(StateDigest& digest) const {
  digest.add(view_, under_way_, next_transfer_);
}

void Reassembly::add_to(StateDigest& digest) const {
  digest.add(origins_);
}

/// How fast a site acknowledges counts only if it has raised the limit above its floor.
void Flow::add_to(StateDigest& digest) const {
  digest.add(members_, rank_, congested_, own_slow_, slow_);
  for (const Link& link : links_) {
    digest.add(link.allowed);
    if (link.allowed != limits_.unacked_floor) digest.add(link);
  }
  for (const SlowClients& at : slow_at_) digest.add(at.site, at.slow);
}

/// The functions that follow a write are determined by the order of the writes.
void DurableLog::add_to(StateDigest& digest) const {
  digest.add(view_, members_, rank_, site_logs_, delivered_epoch_, marking_, marked_, waiting_,
             beginning_, writing_.size(), ahead_, found_, table_awaited_, news_for_);
}

}  // namespace cohort::core
