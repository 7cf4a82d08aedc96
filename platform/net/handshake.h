/// The first frame of every connection between sites, and its answer (platform/wire/frame.md).
#pragma once

#include <cstdint>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/levels.h"
#include "platform/base/result.h"

namespace cohort::net {

/// The wire versions that this release can use between sites, from the oldest to the newest. Two
/// ends use the newest one that both support. The first release had version 5. Since then each
/// level (base/levels.h) has its own version, so that every release can see which levels the other
/// end knows, and refuse sites that are older than the plant's level.
constexpr std::uint32_t version_of_level(std::uint32_t level) {
  return 5 + level - kFirstLevel;
}
constexpr std::uint32_t level_of_version(std::uint32_t version) {
  return version < version_of_level(kFirstLevel) ? kFirstLevel : version - 5 + kFirstLevel;
}
inline constexpr std::uint32_t kWireVersionLeast = version_of_level(kFirstLevel);
inline constexpr std::uint32_t kWireVersionMost = version_of_level(kNewestLevel);

/// The connections between two sites. The numbers are those of core::Channel.
enum class Channel : std::uint8_t { kControl = 0, kData = 1, kTransfer = 2 };

/// The purpose of a connection: one of the channels, or a knock, by which a site that has started
/// informs a connecting site that it listens now.
enum class Purpose : std::uint8_t { kControl = 0, kData = 1, kTransfer = 2, kKnock = 3 };

struct Handshake {
  std::uint32_t version_least = kWireVersionLeast;  ///< raised to the version of the plant's level
  std::uint32_t version_most = kWireVersionMost;
  std::string plant;
  /// Hash of the settings that must be equal at all sites; the hosts are not among them.
  std::uint64_t settings_hash = 0;
  SiteId site;       ///< the connecting site
  Incarnation life;  ///< its current life
  Purpose purpose = Purpose::kControl;
  /// Index of the network that it uses: each host's n-th address is on the n-th network.
  std::uint8_t path = 0;
};

struct HandshakeAnswer {
  Errc code = Errc::kOk;
  std::string text;           ///< the reason of a refusal
  std::uint32_t version = 0;  ///< the version that both ends use from here on
  Incarnation life;           ///< the accepting site's life
};

Bytes encode(const Handshake& handshake);
Bytes encode(const HandshakeAnswer& answer);
/// Errors: kMalformed (another protocol, or damaged data).
Result<Handshake> decode_handshake(ByteView bytes);
Result<HandshakeAnswer> decode_handshake_answer(ByteView bytes);

/// Checks whether a site that sent `theirs` may connect to this one, whose own handshake would be
/// `ours`. Returns the version to use.
/// Errors: kVersion, kRefused; the text names the difference and the remedy.
Result<std::uint32_t> check(const Handshake& theirs, const Handshake& ours);

}  // namespace cohort::net
