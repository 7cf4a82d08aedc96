/// One view's messages and epochs at this site. Composes the parts and moves what they hold from
/// one to the next: frames into streams, places into the total order, openings into epochs, and
/// what may be delivered to the clients' side.
///
/// | part | owns |
/// |---|---|
/// | Multicast | the numbered entries of each site |
/// | TotalOrder | the places of ABCASTs |
/// | Epochs, GroupTables | changes of groups; the groups that they lead to |
/// | Stability, AgreedCursor | what all sites hold; what this site could deliver already |
/// | Numbering, Flow | numbers for this site's multicasts; what holds them back |
/// | Reassembly | fragments of other sites' large messages |
/// | EndOfView | what this site reports and fetches when a view ends |
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/core/agreed_cursor.h"
#include "platform/core/delivery.h"
#include "platform/core/end_of_view.h"
#include "platform/core/epochs.h"
#include "platform/core/group_tables.h"
#include "platform/core/numbering.h"
#include "platform/core/upcalls.h"

namespace cohort::core {

class StateDigest;

class DataPlane {
 public:
  DataPlane(Context& context, Sessions& sessions, Upcalls& upcalls, const FlowLimits& limits);

  // ---- views
  /// Starts a view. The group table stays as it is, unless one of the next two was called before.
  void install(std::uint64_t view, const std::vector<SiteLife>& members, std::size_t rank);
  void use_fresh_table(std::uint64_t formed_view);
  void await_table() { tables_.await(); }
  void adopt_table(GroupTable table);
  bool has_table() const { return tables_.known(); }
  GroupTable& table() { return tables_.delivered(); }
  const GroupTable& table() const { return tables_.delivered(); }
  /// The table that sends go by: with the changes of an epoch that is open and not delivered yet.
  const GroupTable& sending_table() const { return tables_.sending(); }
  void resubmit_owed();

  // ---- frames of this view, from the member with this rank
  void on_stream(std::size_t rank, wire::StreamFrame&& frame);
  void on_fragment(std::size_t rank, const wire::Fragment& fragment);
  void on_fragment_drop(std::size_t rank, const wire::FragmentDrop& drop);
  void on_order(std::size_t rank, const wire::OrderFrame& frame);
  void on_opening(const wire::Opening& opening);
  void on_opening_request(std::size_t rank, std::uint64_t epoch);
  void on_change_request(const wire::Change& change);
  void on_status(std::size_t rank, const wire::Status& status);

  // ---- sending
  /// Whether a multicast with so many bytes may take its number now.
  bool may_send(const wire::Multicast& request, std::size_t payload_bytes) const {
    return has_table() && !frozen_ && numbering_.may_send(request, payload_bytes);
  }
  /// Numbers and sends the multicast. Its payload may be moved from.
  NumberedMulticast send(ProcessId sender, wire::Multicast& request) {
    return numbering_.send(sender, request);
  }
  /// A large multicast: begin() once there is room, then send() when it is ready.
  FragmentSender& fragments() { return numbering_.fragments(); }
  const FragmentSender& fragments() const { return numbering_.fragments(); }
  bool ready(const LargeSend& large) const {
    return has_table() && !frozen_ && numbering_.ready(large);
  }
  NumberedMulticast send(LargeSend& large) { return numbering_.send(large); }
  Flow& flow() { return flow_; }
  const Flow& flow() const { return flow_; }
  /// Submits a change of the groups, which is delivered with an epoch.
  wire::ChangeId submit(wire::Change change);

  // ---- each step
  /// Orders, delivers (if the site may), opens epochs, frees.
  void pump(bool may_deliver);
  /// Calls Upcalls::on_agreed again for durable messages that are not delivered yet.
  void look_ahead_again() { agreed_.begin_again(); }
  /// Sends what was numbered in this step.
  void flush() { multicast_.flush(); }
  /// The same, and the skips that waited: with each Status, so that the numbers become stable.
  void flush_all() { multicast_.flush_all(); }
  /// Sites that hold the epoch up beyond its deadline, with the evidence (sequencer only).
  std::vector<std::pair<std::size_t, std::string>> late_sites() const;
  /// Something that other sites wait for has changed: a Status should go out in this step.
  bool take_urgent() { return std::exchange(urgent_, false); }

  // ---- closing the view
  void freeze() {
    flush_all();
    frozen_ = true;
  }
  bool frozen() const { return frozen_; }
  std::uint64_t view() const { return view_; }
  wire::Report report() const;
  /// What this site must fetch before it holds the value's cut. Nothing if the value does not list
  /// this site.
  std::vector<wire::Holding> lacking(const wire::ViewValue& value) const {
    return end_.lacking(value);
  }
  void add_fetched(std::size_t origin, wire::StreamFrame frame) {
    end_.add(origin, std::move(frame));
  }
  /// True: the entry is whole now.
  bool add_piece(wire::EntryPiece piece) { return end_.add_piece(std::move(piece)); }
  std::optional<wire::StreamFrame> frame_of(const wire::StreamPlace& place,
                                            std::size_t for_rank) const {
    return end_.frame_of(place, for_rank);
  }
  /// Delivers everything inside the cut. Requires: lacking(value) is empty.
  void close(const wire::ViewValue& value);

  /// Bytes held of an origin, fragments included.
  std::size_t held_bytes(std::size_t origin) const {
    return multicast_.stream(origin).bytes() + reassembly_.bytes(origin);
  }
  const Multicast& multicast() const { return multicast_; }
  const TotalOrder& order() const { return order_; }
  const Stability& stability() const { return stability_; }
  const Epochs& epochs() const { return epochs_; }

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  bool assemble(std::size_t rank, wire::StreamFrame& frame);
  void hurry_if_safe(const std::vector<wire::OrderEntry>& places);
  void give_places();
  void look_ahead();
  void deliver_all(const Delivery::Rules& rules);
  void apply_opening();
  void switch_to(const wire::Opening& opening);
  void release_parked();
  void try_open();
  void update_own_stability();
  void free_stable();

  Context& context_;
  Sessions& sessions_;
  Upcalls& upcalls_;
  std::uint64_t view_ = 0;
  std::vector<SiteLife> members_;
  std::size_t rank_ = 0;
  Flow flow_;
  Reassembly reassembly_;
  Multicast multicast_;
  TotalOrder order_;
  AgreedCursor agreed_;
  Stability stability_;
  Epochs epochs_;
  GroupTables tables_;
  Numbering numbering_;
  EndOfView end_;
  std::map<std::size_t, std::vector<wire::StreamFrame>> parked_;  ///< of an unknown epoch, by rank
  bool frozen_ = false;  ///< this site has reported what it holds, and takes no more frames
  bool urgent_ = false;
  bool unfreed_ = false;  ///< something is kept that may be freed without further news
};

}  // namespace cohort::core
