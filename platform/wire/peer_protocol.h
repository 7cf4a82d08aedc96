/// The frames between the protocols processes of two sites (platform/wire/frame.md).
///
/// Each frame is sent in an envelope of the session, which holds the frame's number in the session
/// (0: neither numbered nor repeated) and the last number received from the other end. Frames that
/// belong to a view name it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/limits.h"
#include "platform/base/result.h"
#include "platform/wire/client_protocol.h"
#include "platform/wire/view_records.h"

namespace cohort::wire {

// ---- session

/// The most bytes that a session has in flight on one connection. The rest waits for the peer's
/// acknowledgements. A connection's queue has more room (net/net_limits.h), so the frames that are
/// repeated on a new connection cannot overflow it.
inline constexpr std::size_t kSessionBytesUnderWay =
    limits::kSnapshotFrameBytes + limits::kUnstableBytesPerOrigin / 2;

/// The first frame that each end sends on a new connection.
struct SessionHello {
  SiteLife self;
  SiteLife peer;               ///< the life that the sender was connected to before; 0: none yet
  std::uint64_t received = 0;  ///< last number received from that life on this channel
  std::string plant;
};
/// Informs the receiver that its life was removed from the site view. It stops, and starts again as
/// a new incarnation.
struct Dead {
  SiteLife life;
  std::uint64_t view = 0;  ///< the sender's; a site in a view that outranks it ignores this frame
  /// The site's greatest incarnation in any view; its next life takes a later one, so that no
  /// address is used twice.
  Incarnation greatest;
};

/// Heartbeat, echo and acknowledgement. It has no number and belongs to no epoch, so it takes
/// effect at once. If it waited for an epoch, as messages do, its sender would seem to be silent.
struct Status {
  SiteLife self;
  std::uint64_t view = 0;    ///< 0: the sender is joining
  std::int64_t sent_ns = 0;  ///< the sender's clock
  std::int64_t echo_ns = 0;  ///< the receiver's clock, copied from its latest Status; 0: none yet
  SiteVector received;       ///< contiguous, by origin; empty while frozen
  std::uint64_t order_received = 0;
  std::uint64_t delivered_epoch = 0;
  /// The sender's clients that can take no more messages for now; at most kClientsPerSite.
  std::vector<ProcessId> slow;
  // The following fields are sent only if `view` is 0. They say what a joining site remembers on
  // disk, for a cold start: the last view committed in its log. A site with a blank log has a vote
  // only if all logs are blank.
  bool log_blank = true;
  std::uint64_t log_view = 0;
  std::vector<SiteLife> log_members;
  Incarnations log_incarnations;
  std::vector<Override> log_overrides;
  /// Hash of the sites that may form the first view, if there is no view yet.
  std::uint64_t founders = 0;
  std::uint64_t plant_version = 0;  ///< version of the sender's plant record
  std::uint32_t log_level = kFirstLevel;
};

// ---- streams

/// The fields of a message other than its payload.
struct MessageHead {
  Order order = Order::kCausal;
  Safety safety = Safety::kAgreed;
  ProcessId sender;
  Destinations destinations;
  SiteSet destination_sites = 0;
  SiteVector vector;  ///< by site: the last number that the origin had delivered when it sent this
  std::uint64_t order_prefix = 0;  ///< places of the total order that it had passed by then
  std::uint8_t entry = 0;
  bool operator==(const MessageHead&) const = default;
};

enum class EntryKind : std::uint8_t {
  kMessage = 1,
  kHeader = 2,  ///< head of an ABCAST, for a sequencer that is no destination
  kSkip = 3,    ///< number of a message to other sites; only its vector is known
  kMarker = 4,  ///< the origin's last number in its epoch
};

/// The numbers of an origin's stream from `first` to `number`. Several numbers are either skips or,
/// in a StreamBatch, a run of messages that differ only in their payloads.
struct StreamFrame {
  std::uint64_t view = 0;
  std::uint64_t epoch = 0;  ///< the epoch that the number belongs to
  std::uint64_t number = 0;
  std::uint64_t first = 0;
  EntryKind kind = EntryKind::kMessage;
  MessageHead head;
  std::uint64_t transfer = 0;  ///< the transfer whose fragments came before; 0: none
  std::uint64_t before = 0;    ///< bytes of the payload in these fragments
  Bytes payload;               ///< payload of number `first`
  /// The other payloads of a run, still encoded. Read them with take_payload() (stream_batch.h).
  Bytes following = {};
};
/// Consecutive numbers of the sender's stream, the oldest first, assigned in one step.
struct StreamBatch {
  std::uint64_t view = 0;
  std::uint32_t rank = 0;  ///< the sender's rank in the view
  std::vector<StreamFrame> frames;
};
/// The next bytes of a large message. Fragments have no number and belong to no epoch; the message
/// gets its number with its last part, so that smaller messages need not wait for it.
struct Fragment {
  std::uint64_t view = 0;
  std::uint64_t transfer = 0;  ///< from 1 in each life of the origin
  std::uint64_t offset = 0;
  std::uint64_t total = 0;  ///< length of the whole payload
  Bytes data;
};
/// The receiver is no longer a destination of the large message and drops its fragments.
struct FragmentDrop {
  std::uint64_t view = 0;
  std::uint64_t transfer = 0;
};
/// Places in the total order: first, first + 1, ...
struct OrderFrame {
  std::uint64_t view = 0;
  std::uint64_t first = 0;
  std::vector<OrderEntry> entries;
};
struct OpeningFrame {
  std::uint64_t view = 0;
  Opening opening;
};
/// Requests the opening of an epoch from a site that has sent a number of that epoch. Until the
/// receiver has the opening, it cannot know the destinations, so it neither acknowledges nor
/// delivers that number.
struct OpeningRequest {
  std::uint64_t view = 0;
  std::uint64_t epoch = 0;
};
struct ChangeRequest {
  std::uint64_t view = 0;
  Change change;
};

// ---- site views

/// Suspects sites. Sent to the coordinator, or forwarded to an older site.
struct Accusation {
  std::uint64_t view = 0;
  SiteLife accuser;
  std::vector<Removal> suspects;
};
struct Wedge {
  std::uint64_t view = 0;  ///< the view that is to be replaced
  Ballot ballot;
  bool forming = false;  ///< a cold start: sites are counted, not their lives
};
struct WedgeAnswer {
  std::uint64_t view = 0;
  Ballot ballot;
  bool joining = false;  ///< the sender is no member and asks to become one
  Report report;
  std::optional<Acceptance> accepted;
  PlantRecord plant = {};      ///< the sender's newest plant record, if a first view is formed
  NewestMarkers markers = {};  ///< only with feature::kCarriedMarkers
};
struct WedgeRefusal {
  std::uint64_t view = 0;
  Ballot ballot;
  /// If equal to `ballot`: refused because the sender does not suspect an older site.
  Ballot promised;
};
/// Asks the receiver to fetch all messages that the value names, and then to answer Held.
struct Fetch {
  std::uint64_t view = 0;
  Ballot ballot;
  ViewValue value;
};
struct Held {
  std::uint64_t view = 0;
  Ballot ballot;
};
struct Propose {
  std::uint64_t view = 0;
  Ballot ballot;
  ViewValue value;
  bool forming = false;
};
struct Accepted {
  std::uint64_t view = 0;
  Ballot ballot;
  /// How long ago the acceptor last echoed each site that the value removes. The commit waits until
  /// the leases that these echoes granted are over.
  std::vector<std::pair<SiteId, std::int64_t>> last_echo_ago_ns;
};
struct Commit {
  std::uint64_t view = 0;
  ViewValue value;
  bool forming = false;
  /// The longest time after the commit for which processes at removed sites may still act.
  /// Takeovers wait for it. 0 if the sites' leases are over.
  std::uint64_t settles_ms = 0;
};
/// The sender is in view `view` and has seen a frame of a later one. Answered by Commit.
struct CommitRequest {
  std::uint64_t view = 0;
};
/// The last view that is decided according to the sender's log. Sent while no view works, to a site
/// whose own log ends earlier.
struct FormerView {
  ViewValue value;
};
/// Requests entries of the old view's streams. Answered by Entries.
struct EntriesRequest {
  std::uint64_t view = 0;
  std::vector<StreamPlace> places;
};
struct Entries {
  std::uint64_t view = 0;
  std::vector<std::pair<std::uint32_t, StreamFrame>> entries;  ///< each with the rank of its origin
};
/// A piece of a large entry of the old view's streams. `entry` is the whole entry without its
/// payload.
struct EntryPiece {
  std::uint64_t view = 0;
  std::uint32_t origin = 0;
  std::uint64_t offset = 0;
  std::uint64_t total = 0;
  Bytes data;
  StreamFrame entry;
};
/// Bytes from one process to another, on the transfer channel. Belongs to no view.
struct DirectFrame {
  ProcessId from;
  ProcessId to;
  std::uint8_t entry = 0;
  std::uint64_t taken = 0;
  Bytes data;
};
/// An empty frame: its envelope acknowledges what was received.
struct Acknowledgement {};
/// Sent by a site that has joined, to get the group table as of the start of the view.
struct TableRequest {
  std::uint64_t view = 0;
};
struct TableSnapshot {
  std::uint64_t view = 0;
  Bytes table;
};
/// An orderly stop: the sender asks to be left out of the next view.
struct LeaveRequest {
  std::uint64_t view = 0;
};

// ---- hosts and timers

/// An operator's request, forwarded to the coordinator of the view.
struct PlantRequest {
  std::uint64_t view = 0;
  PlantRequestId id;
  PlantChange change;
};
/// The plant record of the members, for a site that wants to join and may know only one address.
struct PlantUpdate {
  PlantRecord record;
};

// ---- durable updates

/// Which durable updates are on the sender's disk (core/durable_log.h).
struct Logged {
  std::uint64_t view = 0;
  /// The sender has the markers of the view's epochs from `markers_from` up to, but not including,
  /// `markers`.
  std::uint64_t markers_from = 0;
  std::uint64_t markers = 0;
  SiteVector logged;  ///< by origin: all updates up to this number
};

using PeerFrame =
    std::variant<SessionHello, Dead, Status, StreamBatch, OrderFrame, OpeningFrame, OpeningRequest,
                 ChangeRequest, Accusation, Wedge, WedgeAnswer, WedgeRefusal, Fetch, Held, Propose,
                 Accepted, Commit, CommitRequest, EntriesRequest, Entries, TableRequest,
                 TableSnapshot, LeaveRequest, Fragment, FragmentDrop, EntryPiece, Acknowledgement,
                 DirectFrame, PlantRequest, PlantUpdate, Logged, FormerView>;

struct Envelope {
  std::uint64_t number = 0;    ///< in the session, from 1; 0: not numbered
  std::uint64_t received = 0;  ///< acknowledges the other direction
  PeerFrame frame;
};

Bytes encode(const PeerFrame& frame);
/// As encode(), with `data` in place of the fragment's own.
Bytes encode_fragment(const Fragment& fragment, ByteView data);
/// The frame inside its envelope.
Bytes encode_envelope(std::uint64_t number, std::uint64_t received, ByteView frame);
/// Errors: kMalformed, kLimit.
Result<Envelope> decode_envelope(ByteView bytes);

}  // namespace cohort::wire
