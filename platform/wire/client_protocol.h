/// The records that a client process and its site's daemon exchange, one a frame, over a link that
/// keeps order and boundaries (platform/wire/client-protocol.md).
///
/// No record names its sender: the daemon takes the address from the connection, so that a process
/// cannot send under another one's name.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/small_vector.h"
#include "platform/wire/message.h"

namespace cohort::wire {

inline constexpr std::uint32_t kClientProtocolVersion = 4;

/// The multicast primitives, weakest first (paper section 3.1).
enum class Order : std::uint8_t {
  kCausal = 1,  ///< CBCAST: respects potential causality, also across groups and through replies
  kTotal = 2,   ///< ABCAST: CBCAST, and the same order at all overlapping destinations
  /// GBCAST: ordered relative to all other messages, by an epoch; to exactly one group.
  kGlobal = 3,
};

/// How well a multicast survives failures.
enum class Safety : std::uint8_t {
  kAgreed = 0,  ///< delivered as soon as the order allows
  kSafe = 1,    ///< delivered only when all member sites hold the data and its place in the order
  /// Safe; in addition the sender learns whether it is on the disks of more than half of the
  /// group's logging members (Durable). Only for ABCASTs to exactly one group.
  kDurable = 2,
};

/// Groups and processes, in any mix. A process that is reached twice gets one copy.
struct Destinations {
  SmallVector<GroupId, 2> groups;
  SmallVector<ProcessId, 2> processes;
  bool operator==(const Destinations&) const = default;
};

/// Identifies a multicast: the life of its origin site, the site view, and its number in that
/// site's stream. Never used twice.
struct MessageId {
  SiteLife origin;
  std::uint64_t view = 0;
  std::uint64_t number = 0;
  auto operator<=>(const MessageId&) const = default;
};

/// A group's membership. All processes that see view `number` of a group see the same members
/// (guarantee V1).
struct GroupView {
  GroupId group;
  std::string name;
  std::uint64_t number = 0;        ///< from 1; each change of the membership adds 1
  std::vector<ProcessId> members;  ///< oldest first: the index is the rank
  bool operator==(const GroupView&) const = default;
};

/// The sites of the plant that are up, according to this site's current view.
struct SiteView {
  std::uint64_t number = 0;       ///< from 1
  std::vector<SiteLife> members;  ///< oldest first
  bool operator==(const SiteView&) const = default;
};

/// Why a process or a site has departed.
enum class Departure : std::uint8_t {
  kLeft = 1,           ///< it asked to leave
  kProcessFailed = 2,  ///< its link to the daemon closed: it exited or was killed
  kSiteFailed = 3,     ///< its site was removed from the site view
  kKilled = 4,         ///< its group was killed
  kSlow = 5,           ///< it made no progress for limits::kSlowMember
};
/// "left", "process failed", "site failed", "group killed", "made no progress".
std::string_view to_string(Departure departure);

// ---- client -> daemon -------------------------------------------------------------------------

struct Hello {
  std::uint32_t version = kClientProtocolVersion;
  std::string program;         ///< shown to operators: "emulsion"
  std::uint64_t unix_pid = 0;  ///< shown to operators; not used as an identity
};
/// Answered by ChangeDone: kAlreadyExists if the name is taken.
struct CreateGroup {
  std::uint64_t token = 0;
  std::string name;
};
/// Answered by ChangeDone (kUnknownGroup ...). On success, the View that lists the caller as the
/// last member comes first. With `create`, a group that does not exist is created, with the caller
/// as its only member.
struct JoinGroup {
  std::uint64_t token = 0;
  std::string name;
  bool create = false;
  Bytes credentials;
};
struct LeaveGroup {
  std::uint64_t token = 0;
  GroupId group;
};
/// Removes all members: their daemons close their links with Departure::kKilled.
struct KillGroup {
  std::uint64_t token = 0;
  GroupId group;
};
/// Answered by LookupDone, from the site's own table.
struct Lookup {
  std::uint64_t token = 0;
  std::string name;
};
/// Subscribes to the group's Views. A caller that is no member gets the current one at once.
struct Monitor {
  GroupId group;
  bool on = true;
};
/// Gets its number in the order of arrival. Answered by Sent, unless it is `quiet` (not allowed for
/// kGlobal and for large payloads): then it is counted in a Numbered. A kGlobal goes to exactly one
/// group and to no processes. The rest of a large payload follows in MulticastParts, and the client
/// sends no other request that gets a number in between.
struct Multicast {
  std::uint64_t token = 0;
  Order order = Order::kCausal;
  Safety safety = Safety::kAgreed;
  Destinations destinations;
  std::uint8_t entry = 0;
  bool quiet = false;      ///< the sender does not need its number and recipients
  bool reply = false;      ///< a reply to a request: slow members do not hold it back
  std::uint64_t rest = 0;  ///< bytes of the payload that follow in parts
  Bytes payload;           ///< at most limits::kPartBytes of it
};
/// The next bytes of the Multicast with that token. At most limits::kUntakenPartsBytes may be in
/// flight without a PartsTaken.
struct MulticastPart {
  std::uint64_t token = 0;
  Bytes data;
};
/// Answered by FlushDone when all surviving destinations hold everything that the caller has sent
/// or received (guarantee M7).
struct Flush {
  std::uint64_t token = 0;
};
/// Queries the daemon's own state: `what` is "sites", "groups", "links", "statistics" or
/// "why-left". Allowed before the welcome too, so that a site that cannot serve can say why.
struct Inspect {
  std::uint64_t token = 0;
  std::string what;
  std::string argument;
};
/// Bytes for another process, outside all multicasts; used for state transfers. From a client,
/// `peer` is the receiver; from the daemon, it is the sender. Only the order between the same two
/// processes is kept. At most limits::kDirectWindowBytes from one sender to one receiver may be in
/// flight without a `taken`.
struct Direct {
  ProcessId peer;
  std::uint8_t entry = 0;   ///< the receiver's entry that gets them
  std::uint64_t taken = 0;  ///< acknowledges this many more of the bytes that the peer has sent
  Bytes data;
};
/// Flow control towards the client: it has consumed deliveries of this many bytes. Due after as
/// many bytes as its Welcome says. 0 bytes: the client is still busy with something long, such as a
/// state transfer, and makes progress.
struct Consumed {
  std::uint64_t bytes = 0;
};

/// Changes the plant's hosts or timers (plant_record.h); for operators only. Answered by
/// ChangeDone: kOk when the change is in force, otherwise kRefused or kInvalidArgument with the
/// remedy.
struct ChangePlant {
  std::uint64_t token = 0;
  Bytes change;  ///< an encoded PlantChange
};

/// An operator's order to form a site view without a quorum. Accepted before the welcome too, but
/// only if the site is waiting for a quorum. Answered by ChangeDone; with kRefused the text says
/// what to do instead.
struct ForceForm {
  std::uint64_t token = 0;
  std::string reason;  ///< the operator and the reason; shown in every later view
};

/// The caller, a member of the group, starts to log the group's durable updates on its site's disk.
/// Answered by ChangeDone. The caller then sends its state as of that answer, in Checkpoints.
struct BeginLog {
  std::uint64_t token = 0;
  GroupId group;
};
/// A part of that state, in order. The last part is answered by ChangeDone when the whole state is
/// on the disk and the caller counts as a logging member; an earlier part, if it has a token, when
/// that part is on the disk.
struct Checkpoint {
  std::uint64_t token = 0;
  GroupId group;
  bool more = false;  ///< further parts follow
  Bytes state;
};

using ClientRequest = std::variant<Hello, CreateGroup, JoinGroup, LeaveGroup, KillGroup, Lookup,
                                   Monitor, Multicast, Flush, Inspect, Consumed, MulticastPart,
                                   Direct, ChangePlant, ForceForm, BeginLog, Checkpoint>;

// ---- daemon -> client -------------------------------------------------------------------------

/// The first record of every session.
struct Welcome {
  ProcessId process;
  SiteView sites;
  std::uint64_t report = 0;      ///< the client sends a Consumed after this many bytes
  std::uint64_t settles_ms = 0;  ///< as in View
};
/// The last record of a session, if the daemon ends it.
struct Goodbye {
  Errc code = Errc::kClosed;
  std::string reason;
};
struct ChangeDone {
  std::uint64_t token = 0;
  Errc code = Errc::kOk;
  GroupId group;
  std::string text;
};
struct LookupDone {
  std::uint64_t token = 0;
  Errc code = Errc::kOk;  ///< kUnknownGroup: `view` is empty
  GroupView view;
};
/// The multicast has its number. `recipients` are the processes that it will be delivered to,
/// ordered by group and rank; they may differ from the sender's latest view of the groups. After an
/// error the multicast was not sent.
struct Sent {
  std::uint64_t token = 0;
  Errc code = Errc::kOk;
  std::string text;
  MessageId id;
  std::vector<ProcessId> recipients;
};
/// One delivery. `group` is the first destination group that the receiver belongs to, or none if it
/// was addressed as a process. `view` is the number of that group's view, the same at all receivers
/// (guarantee M2).
struct Deliver {
  MessageId id;
  ProcessId sender;
  Order order = Order::kCausal;
  GroupId group;
  std::uint64_t view = 0;
  Destinations destinations;
  std::uint8_t entry = 0;
  std::uint64_t rest = 0;  ///< bytes of the payload that follow at once, in DeliverParts
  Bytes payload;
};
/// The next bytes of the last Deliver.
struct DeliverPart {
  Bytes data;
};
/// The daemon can take this many more bytes of the Multicast's parts.
struct PartsTaken {
  std::uint64_t token = 0;
  std::uint64_t bytes = 0;
};
/// A new membership of a group that the client belongs to or monitors. A member's first View lists
/// it last. A View without the member ends its membership.
struct View {
  GroupView view;
  std::vector<ProcessId> joined;
  std::vector<std::pair<ProcessId, Departure>> departed;
  /// For how many milliseconds processes of failed sites may still act. Takeovers wait for that
  /// long.
  std::uint64_t settles_ms = 0;
};
/// A process failed. Sent to every client, at the same place in the order of events (guarantee V7).
struct ProcessGone {
  ProcessId process;
  Departure reason = Departure::kProcessFailed;
  std::uint64_t settles_ms = 0;  ///< as in View
};
/// A new site view. The ProcessGone and View records that result from it come before it.
struct Sites {
  SiteView view;
  std::vector<SiteLife> joined;
  std::vector<std::pair<SiteLife, std::string>> departed;  ///< each with the reason as a text
  std::uint64_t settles_ms = 0;                            ///< as in View
};
/// Whether the site can serve: it has a quorum and a valid lease. While it cannot, no messages are
/// delivered.
struct Serving {
  bool serving = true;
};
struct FlushDone {
  std::uint64_t token = 0;
};
struct Inspection {
  std::uint64_t token = 0;
  Message answer;
};
/// This many quiet multicasts, in the order of their arrival, have got their numbers since the last
/// Numbered. Sent together with other records, or a little later.
struct Numbered {
  std::uint64_t count = 0;
};

/// The outcome of a durable multicast that the receiver has sent. Either it is on the disks of more
/// than half of the group's logging members, so that a restart after a total failure finds it, or
/// its outcome is unknown because a view change intervened.
struct Durable {
  MessageId id;
  bool durable = true;
};

using ClientEvent = std::variant<Welcome, Goodbye, ChangeDone, LookupDone, Sent, Deliver, View,
                                 ProcessGone, Sites, Serving, FlushDone, Inspection, DeliverPart,
                                 PartsTaken, Direct, Numbered, Durable>;

/// Ensures: decode(encode(x)) == x; at most limits::kFrameBytes long for legal values.
Bytes encode(const ClientRequest& request);
Bytes encode(const ClientEvent& event);
/// Errors: kMalformed, kLimit. Allocates at most a small multiple of the input.
Result<ClientRequest> decode_client_request(ByteView bytes);
Result<ClientEvent> decode_client_event(ByteView bytes);

}  // namespace cohort::wire
