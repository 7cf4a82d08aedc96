/// Seals: a message that everybody can read and check, and that only the holder of a secret can
/// have written (Ed25519). People's sessions and passwords, and the services themselves, identify
/// themselves by them, so that no secret stands in a message, in a log or in a replicated state.
#pragma once

#include <memory>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/wire/message.h"

namespace cohort::services::operators {

/// 32 bytes.
Bytes sha256(ByteView bytes);
/// "00ff".
std::string to_hex(ByteView bytes);
/// Errors: kInvalidArgument.
Result<Bytes> from_hex(std::string_view text);

class Seal {
 public:
  static constexpr std::size_t kKeyBytes = 32;

  /// The same secret makes the same seal. Requires: 32 bytes, or any number where hashed() is used.
  explicit Seal(ByteView secret);
  /// The seal of a secret of any length: of the file that a plant's services share.
  static Seal hashed(ByteView secret);

  /// By which others check; no secret.
  const Bytes& key() const { return key_; }
  /// {body, seal}
  wire::Message close(const wire::Message& body) const;

 private:
  std::shared_ptr<void> secret_;
  Bytes key_;
};

/// What was closed. Errors: kRefused (not by the holder of that key's secret), kMalformed.
Result<wire::Message> open_seal(const wire::Message& sealed, ByteView key);

}  // namespace cohort::services::operators
