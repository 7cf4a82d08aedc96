/// One channel to one other site over all network paths that both hosts have. One path carries the
/// channel; the connections of the others stay open in reserve. Private to SiteLinks.
///
/// The site with the higher number chooses the path and announces it there ("use"). From then on
/// both ends send on that path and drop what still arrives on the other one. For the layer above
/// this is a new connection, and its session neither loses nor repeats frames
/// (platform/core/session.md). If there are two paths, each carries a heartbeat every kPathPing. A
/// path is given up if it has been silent for kPathSilence longer than the other one. A pause of
/// either host silences both paths, so it causes no change. Format: platform/wire/frame.md.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "platform/net/channel_link.h"

namespace cohort::net {

/// The state of one path, for operators.
struct PathState {
  bool up = false;
  bool carries = false;  ///< the channel's frames use it
  std::string reason;    ///< why it is down
  bool operator==(const PathState&) const = default;
};

class ChannelPaths {
 public:
  struct Handlers {
    std::function<void()> on_up;
    /// A connection over any path is up, to this life of the other site.
    std::function<void(Incarnation life)> on_life;
    std::function<void(bool process_gone, const std::string& reason)> on_down;
    std::function<void(Bytes frame)> on_frame;
    std::function<void(const std::string& text)> on_trouble;
    std::function<void(std::size_t path, const PathState& state)> on_path;
  };

  /// `paths` has the settings of each path, by number.
  ChannelPaths(Runtime& runtime, std::vector<ChannelLink::Settings> paths, Handlers handlers);

  bool connects() const { return paths_.front().link->connects(); }
  /// Returns true if a path carries the channel.
  bool up() const { return active_ != kNone; }
  void connect_now();
  /// The link of a path, for an accepted connection; null if there is no such path.
  ChannelLink* link(std::size_t path);
  void set_peer_port(std::uint16_t port);
  void set_least_version(std::uint32_t version);
  /// The protocol version of the carrying path; the oldest one if no path carries.
  std::uint32_t version() const;
  /// As ChannelLink::on_peer_lives, for each path.
  void on_peer_lives(Incarnation life);

  /// Drops the frame if no path carries.
  void send(ByteView frame, const SharedBytes& body);
  /// Closes the connections of all paths. They are re-established.
  void close(const std::string& reason);
  /// Reports the channel as down if it was up. Frames sent before still arrive.
  /// Requires: the object is destroyed next.
  void end(const std::string& reason);

 private:
  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);
  struct Path {
    std::unique_ptr<ChannelLink> link;
    MonotonicTime heard{};      ///< when it last received a frame; used only if there are two paths
    int silent_ticks = 0;       ///< since then, while it stood by and the other path was heard
    bool process_gone = false;  ///< the host refused a connection since the path was lost
    PathState state;
  };

  ChannelLink::Handlers link_handlers(std::size_t path);
  void on_link_up(std::size_t path, Incarnation life);
  void on_link_lost(std::size_t path, const std::string& reason);
  void on_link_down(std::size_t path, bool process_gone, const std::string& reason);
  void on_link_frame(std::size_t path, Bytes frame);
  void on_control(std::size_t path, std::uint8_t what);
  void choose(std::size_t path);
  void carry(std::size_t path);
  void report_down(bool process_gone, const std::string& reason);
  void control(std::size_t path, std::uint8_t what);
  void tick();
  void leave_silent_path(MonotonicTime now);
  void give_up_silent_reserve(MonotonicTime now);
  void infer_exit(MonotonicTime now);
  std::size_t other_up(std::size_t than) const;
  void show(std::size_t path, PathState state);

  Handlers handlers_;
  std::vector<Path> paths_;
  std::size_t active_ = kNone;
  bool reported_up_ = false;    ///< the last report was on_up
  bool reported_gone_ = false;  ///< the last report was on_down, with process_gone
  std::string reason_;
  Alarm ticker_;
};

}  // namespace cohort::net
