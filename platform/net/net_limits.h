/// Limits and times of connections.
#pragma once

#include <cstddef>

#include "platform/base/limits.h"
#include "platform/base/time.h"
#include "platform/wire/client_limits.h"

namespace cohort::net {

// --- frames
inline constexpr std::size_t kFrameHeaderBytes = 4;   ///< the length in front of each frame
inline constexpr std::size_t kReadBytes = 64 * 1024;  ///< size of one read from the kernel
inline constexpr std::size_t kHandshakeBytes =
    8 * 1024;  ///< frames before the end of the handshake

// --- queues
/// Bytes that may be queued for one connection to a site.
inline constexpr std::size_t kLinkQueueBytes =
    limits::kSnapshotFrameBytes + 4 * limits::kUnstableBytesPerOrigin;
inline constexpr std::size_t kPendingHandshakes = 128;  ///< accepted, handshake not complete

// --- clients
inline constexpr std::size_t kClientLinks = limits::kClientsPerSite + limits::kOperatorSlots;
/// Clients whose end is noticed before their sockets close (death_watch.h). One futex_waitv call
/// can wait for 128 words, and one of these wakes the waiting thread itself.
inline constexpr std::size_t kWatchedClients = 127;
/// Clients that are gone, but whose memory and sockets are kept for kReleaseDelay.
inline constexpr std::size_t kUnreleasedClients = 64;

// --- time
inline constexpr Duration kConnectTimeout = seconds(1);
inline constexpr Duration kHandshakeTimeout = seconds(2);
/// The first retry comes almost at once. The port of a dying daemon may still accept a connection
/// and drop it; only the next attempt shows that the process has exited.
inline constexpr Duration kBackOffFirst = millis(1);
inline constexpr Duration kBackOffLeast = millis(50);
inline constexpr Duration kBackOffMost = seconds(1);
/// Delay between a link coming up and the retry of all links that are still down. Attempts in
/// progress can finish meanwhile, and links that come up together cause only one retry.
inline constexpr Duration kRetryAllDelay = millis(50);
static_assert(2 * kRetryAllDelay < limits::kSuspicionFloor);
/// A connection that ended sooner does not count as a success (reconnect_backoff.h).
inline constexpr Duration kLastingConnection = seconds(1);
/// The minimum time between two connections of one channel.
inline constexpr Duration kConnectionGap = millis(10);
/// How long the report that a link is down may wait for the answer whether the peer still listens.
inline constexpr Duration kProbeTimeout = millis(200);
/// A client's connection is closed if no record arrives on it within kSilentClient. If all places
/// are taken, kSilentInTheWay applies instead, and the oldest such connection is closed.
inline constexpr Duration kSilentClient = seconds(5);
inline constexpr Duration kSilentInTheWay = millis(200);
/// How long a closing connection may take to send what is queued.
inline constexpr Duration kLinger = seconds(1);
/// Releasing a client's memory takes as long as a view change, so the view change comes first.
inline constexpr Duration kReleaseDelay = millis(20);
/// The pause after a failed accept, for example because no descriptor was free.
inline constexpr Duration kAcceptPause = millis(100);
/// A connection ends if the peer's host has not acknowledged sent bytes for this long.
inline constexpr Duration kUserTimeout = seconds(10);

// --- two paths to a site
inline constexpr Duration kPathPing =
    millis(50);  ///< interval of the heartbeats on each path, if there are two
/// A path that has been silent for this long, while the other one has not, is given up. This is far
/// below the shortest silence after which the failure detector can be set to suspect a site.
inline constexpr Duration kPathSilence = millis(150);
static_assert(2 * (kPathSilence + kPathPing) < limits::kSuspicionFloor);
/// How often the certificate files are checked for changes.
inline constexpr Duration kCertificateCheck = seconds(5);

}  // namespace cohort::net
