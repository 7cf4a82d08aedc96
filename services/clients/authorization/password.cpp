#include "services/clients/authorization/password.h"

#include <argon2.h>
#include <fmt/format.h>
#include <openssl/rand.h>

#include "platform/base/assert.h"

namespace cohort::services::operators {

namespace {

// The least that OWASP's page on storing passwords recommends of argon2id.
constexpr std::uint32_t kPasses = 2;
constexpr std::uint32_t kMemoryKib = 19 * 1024;
constexpr std::uint32_t kLanes = 1;

}  // namespace

Result<Bytes> password_secret(std::string_view password, ByteView salt) {
  if (password.size() > kPasswordBytesMost || salt.size() != kSaltBytes) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("a password must be at most {} bytes long, and its salt exactly {}",
                    kPasswordBytesMost, kSaltBytes));
  }
  Bytes secret(Seal::kKeyBytes);
  const int code = argon2id_hash_raw(kPasses, kMemoryKib, kLanes, password.data(), password.size(),
                                     salt.data(), salt.size(), secret.data(), secret.size());
  if (code != ARGON2_OK) return make_error(Errc::kIo, argon2_error_message(code));
  return secret;
}

Result<Seal> password_seal(std::string_view password, ByteView salt) {
  const Result<Bytes> secret = password_secret(password, salt);
  if (!secret) return std::unexpected(secret.error());
  return Seal(*secret);
}

Bytes random_bytes(std::size_t count) {
  Bytes bytes(count);
  COHORT_ASSERT(RAND_bytes(bytes.data(), static_cast<int>(count)) == 1,
                "cannot generate secure random numbers");
  return bytes;
}

}  // namespace cohort::services::operators
