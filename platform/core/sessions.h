/// One session for each peer site and channel. Frames are numbered, kept until acknowledged, and
/// sent again when a new connection replaces a lost one, so a reset neither loses nor doubles a
/// frame. A session lasts as long as the lives of both ends.
///
/// Invariants: (1) no frame of an older life of the peer is handed up; (2) frames of one channel
/// are handed up once, in the order of sending; no order holds between the channels; (3) two lives
/// with the same number, as a host has that lost its disk, share no session. Source:
/// platform/core/session.md.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "platform/core/context.h"
#include "platform/wire/peer_protocol.h"

namespace cohort::core {

class StateDigest;

class Sessions {
 public:
  /// `under_way`: the most bytes in flight on one connection, unless one frame alone is longer.
  Sessions(Context& context, std::string plant, std::size_t under_way = wire::kSessionBytesUnderWay)
      : context_(context), plant_(std::move(plant)), under_way_most_(under_way) {}

  void on_link_up(SiteId site, Channel channel);
  void on_link_down(SiteId site, Channel channel);

  /// The life is a member of a view that is installed here, but may not have been heard yet. What
  /// is sent to its site from now on waits for it, not for an earlier life.
  void expect(SiteLife life);

  struct Received {
    std::optional<wire::PeerFrame> frame;  ///< absent: one of the session itself, or a repeat
    bool new_life = false;                 ///< the peer has started again as another life
    std::optional<SiteLife>
        old_life;  ///< it says that it is a life that is over, or has its number
  };
  /// Malformed frames, gaps, and sites of other plants close the link.
  Received on_frame(SiteId site, Channel channel, ByteView bytes);

  /// The frame is numbered, and repeated until acknowledged. Dropped if no life of the peer is
  /// known.
  void send(SiteId site, Channel channel, const wire::PeerFrame& frame);
  /// The same for a frame that is encoded already.
  void send(SiteId site, Channel channel, Bytes frame);
  /// The same without a copy, for a frame that goes to several sites.
  void send(SiteId site, Channel channel, SharedBytes frame);
  /// Sent at most once, only while the connection is up.
  void send_unnumbered(SiteId site, Channel channel, const wire::PeerFrame& frame);

  /// To a life that is over and has no session. Sent as by send_unnumbered().
  void answer_old_life(SiteId site, Channel channel, const wire::PeerFrame& frame);

  /// The newest life heard or expected; incarnation 0: none yet.
  SiteLife life(SiteId site) const;
  bool up(SiteId site, Channel channel) const;
  /// Bytes sent that the peer's present life has not acknowledged, and all that it has.
  std::size_t unacknowledged_bytes(SiteId site, Channel channel) const;
  std::uint64_t acknowledged_bytes(SiteId site, Channel channel) const;
  /// Acknowledges what came, on channels where it is more than so many bytes; once a step.
  void acknowledge(std::size_t owed_bytes);
  /// Frames were received on the channel that no envelope has acknowledged yet.
  bool owes_acknowledgement(SiteId site, Channel channel) const;

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct Kept {
    std::uint64_t number = 0;
    SharedBytes frame;
  };
  struct Session {
    bool link_up = false;
    bool established = false;  ///< the peer's hello has come over this connection
    bool knows_us = false;     ///< the peer's life has answered or named this one
    std::uint64_t next_number = 1;
    std::deque<Kept> kept;
    std::size_t kept_bytes = 0;
    std::size_t under_way = 0;  ///< the first so many of `kept` were sent over this connection
    std::size_t under_way_bytes = 0;
    std::uint64_t acknowledged_bytes = 0;
    std::size_t owed_bytes = 0;  ///< received, not yet acknowledged
    std::uint64_t received = 0;
    int first_gaps = 0;              ///< connections over which the first numbers did not come
    std::uint64_t acknowledged = 0;  ///< the last `received` that was sent to the peer
  };
  struct Peer {
    SiteLife life;
    bool heard = false;  ///< a hello of this life has come
    std::array<Session, kChannels> channels;
  };

  Session& session(SiteId site, Channel channel);
  const Session* find(SiteId site, Channel channel) const;
  static void begin_life(Peer& peer, SiteLife life);
  static void free_kept(Session& session, std::uint64_t received);
  void on_own_number_used(SiteId by);
  void on_hello(Peer& peer, SiteId site, Channel channel, const wire::SessionHello& hello,
                Received& result);
  void send_hello(SiteId site, Channel channel, const Peer& peer);
  void put(SiteId site, Channel channel, Session& session, std::uint64_t number, ByteView frame);
  void put(SiteId site, Channel channel, Session& session, const Kept& kept);
  /// Sends what is kept and not under way yet, as far as there is room.
  void send_kept(SiteId site, Channel channel, Session& session);
  void close(SiteId site, std::string reason);

  Context& context_;
  std::string plant_;
  std::size_t under_way_most_;
  std::map<SiteId, Peer> peers_;
};

}  // namespace cohort::core
