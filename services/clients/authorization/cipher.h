/// Encrypts data that a client keeps for a service, such as a session cookie (AES-256-GCM).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/base/bytes.h"

namespace cohort::services::operators {

class Cipher {
 public:
  /// The same secret makes the same cipher. Requires: the secret is random, with 128 bits or more.
  explicit Cipher(ByteView secret) : secret_(secret.begin(), secret.end()) {}

  /// Returns a token of hexadecimal digits that only decrypt() with the same purpose accepts.
  std::string encrypt(std::string_view purpose, ByteView plain) const;
  /// Returns no value if the token was altered, or was made with another secret or purpose.
  std::optional<Bytes> decrypt(std::string_view purpose, std::string_view token) const;
  /// Derives 32 bytes that reveal nothing about the secret (HMAC-SHA-256).
  Bytes derive(std::string_view purpose) const;

 private:
  Bytes secret_;
};

/// Compares two texts in a time that does not depend on where they differ.
bool equals_secret(std::string_view given, std::string_view secret);

}  // namespace cohort::services::operators
