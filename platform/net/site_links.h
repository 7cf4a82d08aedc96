/// The connections of one site to all others: control, data and transfer to each, over one or two
/// network paths. Lost connections are re-established for ever. Of two sites, the one with the
/// higher number connects, so that attempts cannot cross (platform/wire/frame.md). When a link
/// comes up, all links that are still down are retried, so a site regains its links together.
///
/// When a connection ends, the other host is asked at once whether a process still listens there.
/// The link is then reported as down, with the answer: if the connection is refused, the daemon's
/// process has exited. If another path is up, the link moves to it: it is reported as down and up
/// again in one turn. A link to an earlier life of a site ends as soon as a later one is known.
/// Without that, a connection to a process that died while its host was cut off would stay open for
/// seconds. Handlers are called only from the loop.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/net/channel_paths.h"
#include "platform/net/handshake.h"
#include "platform/net/runtime.h"
#include "platform/net/tls.h"
#include "platform/wire/plant_record.h"

namespace cohort::net {

struct SiteLinksSettings {
  SiteId self;
  Incarnation life;  ///< this site's life
  /// All hosts of the plant, including this site, whose entry says where to listen (port 0: any
  /// free one, for tests). The n-th address of each host is on the plant's n-th network.
  std::vector<wire::Host> hosts;
  std::string plant;
  std::uint64_t settings_hash = 0;
  std::shared_ptr<Tls> tls;  ///< null: no encryption
};

class SiteLinks {
 public:
  struct Handlers {
    std::function<void(SiteId, Channel)> on_up;
    /// May be called a second time for the same failure, now with `process_gone`, if a later
    /// attempt is refused.
    std::function<void(SiteId, Channel, bool process_gone, const std::string& reason)> on_down;
    std::function<void(SiteId, Channel, Bytes frame)> on_frame;
    /// A problem that an operator may have to solve, such as a refused handshake. Called once for
    /// each reason.
    std::function<void(const std::string& text)> on_trouble;
    /// A path to a site came up or went down, or started or stopped carrying the channel. May be
    /// empty.
    std::function<void(SiteId, Channel, std::size_t path, const PathState&)> on_path = {};
  };

  SiteLinks(Runtime& runtime, SiteLinksSettings settings, Handlers handlers);
  /// Closes all connections. No handler is called any more.
  ~SiteLinks();
  SiteLinks(const SiteLinks&) = delete;
  SiteLinks& operator=(const SiteLinks&) = delete;

  /// Starts listening. Errors: kInvalidArgument (no address), kIo (port taken ...).
  Result<void> listen();
  /// Starts connecting, and knocks at the sites that connect to this one. Requires: listen()
  /// succeeded.
  void connect();

  /// Replaces the plant's hosts. Links to new hosts are made; links to removed ones end and are
  /// reported as down. If an address has changed, the new one is used for connecting or listening.
  void set_hosts(const std::vector<wire::Host>& hosts);

  /// From now on, new connections require this version of the other site. Existing ones stay.
  void set_least_version(std::uint32_t version);
  /// The version in use on a channel that is up.
  std::uint32_t version(SiteId site, Channel channel) const;

  /// Reads changed certificates and re-establishes all connections with them.
  void renew_certificates();

  /// The port on which this site listens at its first address.
  std::uint16_t port() const;
  /// Sets a peer's port if the settings could not contain it (tests with free ports).
  void set_peer_port(SiteId site, std::uint16_t port);

  /// Queues the frame, or drops it if the link is down. Requires: 1 to 16 MiB on the control
  /// channel, 1 to 64 KiB on the data channel; the site is one of the hosts. If `body` is given, it
  /// is the end of the frame and is not copied.
  void send(SiteId site, Channel channel, ByteView frame, const SharedBytes& body = nullptr);

  /// Closes the connections to the site. They are reported as down and re-established.
  void close(SiteId site, const std::string& reason);

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::net
