// Simulated operator actions on a host: upgrading it and forcing a view.
#include "platform/base/instrument.h"
#include "platform/sim/site.h"
#include "platform/sim/world.h"
#include "platform/wire/record_stream.h"

namespace cohort::sim {

void Site::upgrade() {
  if (newest_level_ == kNewestLevel) return;
  COHORT_PROBE("sim.upgraded");
  newest_level_ = kNewestLevel;
  crash(Death::kProcess, millis(300), "an upgrade");
}

/// Sends the request to force a view from a temporary client that records no history. The reply is
/// ignored.
void Site::force_form() {
  if (!up()) return;
  // A site that is in a view must refuse, so the checkers then excuse no lost update.
  if (!world_.phases().is_in_view(id_)) world_.on_view_forced();
  const core::ClientHandle handle{next_handle_++};
  Bytes records;
  wire::append_record(records, wire::Hello{wire::kClientProtocolVersion, "operator", 0});
  wire::append_record(records, wire::ForceForm{1, "the others are lost"});
  const std::uint64_t life = lives_;
  input(core::ClientOpened{handle, kUser});
  client_input(life, core::ClientFrame{handle, std::move(records)});
  client_input(life, core::ClientGone{handle});
}

}  // namespace cohort::sim
