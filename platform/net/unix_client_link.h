/// A client process's connection to its site's daemon: shared memory if the daemon grants it,
/// otherwise the Unix socket alone (platform/wire/client-protocol.md).
#pragma once

#include <filesystem>
#include <memory>

#include "platform/base/result.h"
#include "platform/net/runtime.h"
#include "platform/wire/client_link.h"

namespace cohort::net {

class UnixClientLink final : public wire::ClientLink {
 public:
  enum class Transport {
    kRings,   ///< asks for shared memory; uses the socket if the daemon has none to give
    kSocket,  ///< uses the socket only
  };
  /// Connects. Errors: kClosed (no daemon listens there), kIo. Blocks: only briefly, because the
  /// daemon is on the same host.
  static Result<std::unique_ptr<UnixClientLink>> connect(Runtime& runtime,
                                                         const std::filesystem::path& path,
                                                         Transport transport = Transport::kRings);
  ~UnixClientLink() override;

  void send(Bytes record) override;
  MonotonicTime now() const override { return Runtime::now(); }
  /// In the past until the daemon has answered.
  MonotonicTime lease_until() const override;

  /// True if records are sent through shared memory. False until the daemon has answered.
  bool has_rings() const;

 private:
  struct Parts;
  explicit UnixClientLink(std::shared_ptr<Parts> parts);
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::net
