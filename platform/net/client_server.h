/// The daemon's Unix socket. It accepts client processes and exchanges records with them, through
/// shared memory if the client asks for it (platform/wire/client-protocol.md), and limits how much
/// may wait for each. A client that sends invalid data or does not read is closed with a reason;
/// the others are not affected. Handlers are called only from the loop.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/net/runtime.h"

namespace cohort::net {

class ClientServer {
 public:
  /// Identifies one connection; never reused.
  using Client = std::uint64_t;
  struct Handlers {
    /// `user` is reported by the kernel.
    std::function<void(Client, std::uint32_t user)> on_opened;
    std::function<void(Client, Bytes records)> on_records;  ///< framed (wire/record_stream.h)
    std::function<void(Client, const std::string& reason)> on_gone;
  };

  ClientServer(Runtime& runtime, Handlers handlers);
  /// Closes all connections and removes the socket. No handler is called any more.
  ~ClientServer();
  ClientServer(const ClientServer&) = delete;
  ClientServer& operator=(const ClientServer&) = delete;

  /// Requires: no other daemon uses the path (the data directory is locked). Removes the socket of
  /// an earlier life. Errors: kIo.
  Result<void> listen(const std::filesystem::path& path);

  /// Queues framed records (wire/record_stream.h). Has no effect if the client is gone.
  void send(Client client, Bytes records);
  /// Closes the connection after everything sent before has been delivered; then calls on_gone.
  void close(Client client, const std::string& reason);

  /// Sets the time until which all clients, later ones included, may act on what they have received
  /// (guarantee V11). A client that has been closed may not act any more, and no client may once
  /// the server is destroyed.
  void set_lease(MonotonicTime until);

  std::size_t clients() const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::net
