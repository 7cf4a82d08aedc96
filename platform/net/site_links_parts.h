/// The parts of SiteLinks: the channels to each peer, and accepted connections whose sites are not
/// known yet. Private to site_links*.cpp.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "platform/net/channel_link.h"
#include "platform/net/dial.h"
#include "platform/net/frame_connection.h"
#include "platform/net/listener.h"
#include "platform/net/site_links.h"

namespace cohort::net {

inline constexpr Channel kChannels[] = {Channel::kControl, Channel::kData, Channel::kTransfer};

/// Null if the plant has no such site.
inline const wire::Host* host_of(const std::vector<wire::Host>& hosts, SiteId site) {
  const auto found = std::find_if(hosts.begin(), hosts.end(),
                                  [site](const wire::Host& host) { return host.site == site; });
  return found == hosts.end() ? nullptr : &*found;
}

struct SiteLinks::Parts : std::enable_shared_from_this<SiteLinks::Parts> {
  /// An accepted connection whose handshake has not arrived yet.
  struct Stranger {
    std::shared_ptr<FrameConnection> connection;
    std::unique_ptr<Alarm> patience;
    /// The link that uses the connection; null until the handshake is complete.
    std::shared_ptr<ChannelLink*> owner;
  };

  Parts(Runtime& loop, SiteLinksSettings given, Handlers to_call)
      : runtime(loop),
        settings(std::move(given)),
        handlers(std::move(to_call)),
        retry_all(loop, [this] { connect_missing_peers(); }),
        certificate_check(loop, [this] {
          certificate_check.set_in(kCertificateCheck);
          renew_certificates();
        }) {}

  /// This site's handshake for one path.
  Handshake hello(Purpose purpose, std::size_t path) const {
    Handshake made;
    made.plant = settings.plant;
    made.settings_hash = settings.settings_hash;
    made.site = settings.self;
    made.life = settings.life;
    made.purpose = purpose;
    made.path = static_cast<std::uint8_t>(path);
    made.version_least = least_version;
    return made;
  }
  const wire::Host* self() const { return host_of(settings.hosts, settings.self); }
  ChannelPaths* channel(SiteId site, Channel which) {
    const auto place = channels.find({site, which});
    return place == channels.end() ? nullptr : place->second.get();
  }

  // hosts and addresses
  Result<void> listen_at(const wire::Endpoint& at);
  Result<void> add_peer(const wire::Host& peer);
  void add_channel(const wire::Host& peer, Channel which, const wire::Host& own);
  void remove_peer(SiteId site, const std::string& reason);
  void connect_peer(const wire::Host& peer);
  /// Connects to, or knocks at, every site that has a channel down, regardless of any backoff.
  void connect_missing_peers();
  /// Schedules connect_missing_peers(), unless it is scheduled already.
  void schedule_retry_all();
  void set_own_host(const wire::Host& own);
  /// Asks `peer`, over every network path, to connect to this site now.
  void knock(const wire::Host& peer);
  void say_knock(boost::asio::ip::tcp::socket socket);

  /// One of the site's connections has shown its current life. Its connections to earlier lives are
  /// closed.
  void on_life(SiteId site, Incarnation life);

  // accepted connections (site_links_strangers.cpp)
  void on_accepted(boost::asio::ip::tcp::socket socket);
  /// Records a failed TLS handshake as the reason why the paths to that address are down.
  void show_refusal(const std::string& address, const std::string& reason);
  void on_hello(const FrameConnection* connection, const Bytes& frame);
  Result<std::uint32_t> check_hello(const FrameConnection& connection, const Handshake& theirs);
  void welcome(const Stranger& stranger, const Handshake& theirs, std::uint32_t version);
  void refuse(const std::shared_ptr<FrameConnection>& connection, const Error& error);

  /// Reports a problem, but only once until something has been corrected.
  void trouble(const std::string& text);
  void show(SiteId site, Channel which, std::size_t path, const PathState& state) {
    if (handlers.on_path) handlers.on_path(site, which, path, state);
  }
  void renew_certificates();

  Runtime& runtime;
  std::uint32_t least_version = kWireVersionLeast;
  SiteLinksSettings settings;
  Handlers handlers;
  std::vector<std::unique_ptr<Listener>> listeners;
  std::map<std::pair<SiteId, Channel>, std::unique_ptr<ChannelPaths>> channels;
  std::map<const FrameConnection*, Stranger> strangers;
  std::map<SiteId, std::vector<std::unique_ptr<Dial>>> knocks;
  std::set<std::string> reported;  ///< problems already reported
  bool retry_all_pending = false;
  Alarm retry_all;
  Alarm certificate_check;
};

}  // namespace cohort::net
