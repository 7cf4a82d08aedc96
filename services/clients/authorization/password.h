/// Passwords as seals: argon2id makes the secret of a seal from a password and a salt. The plant
/// keeps the salt and the seal's key; the password itself never leaves the terminal.
#pragma once

#include <string_view>

#include "platform/base/result.h"
#include "services/clients/authorization/seal.h"

namespace cohort::services::operators {

inline constexpr std::size_t kSaltBytes = 16;
inline constexpr std::size_t kPasswordBytesLeast = 10;
inline constexpr std::size_t kPasswordBytesMost = 256;

/// The same password and salt make the same seal. Errors: kInvalidArgument (too long, a wrong
/// salt), kIo (no memory for it). Blocks: some 20 ms of computing, in 19 MiB.
Result<Seal> password_seal(std::string_view password, ByteView salt);

/// Returns the secret from which password_seal() makes its seal, with the same errors and cost.
Result<Bytes> password_secret(std::string_view password, ByteView salt);

/// From the system's source of secrets.
Bytes random_bytes(std::size_t count);

}  // namespace cohort::services::operators
