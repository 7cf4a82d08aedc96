#include "services/clients/authorization/seal.h"

#include <openssl/evp.h>
#include <openssl/sha.h>

#include <algorithm>

#include "platform/base/assert.h"

namespace cohort::services::operators {

namespace {

constexpr std::size_t kSealBytes = 64;

using Key = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using Context = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

int digit(char letter) {
  if (letter >= '0' && letter <= '9') return letter - '0';
  if (letter >= 'a' && letter <= 'f') return letter - 'a' + 10;
  return -1;
}

}  // namespace

Bytes sha256(ByteView bytes) {
  Bytes digest(SHA256_DIGEST_LENGTH);
  SHA256(bytes.data(), bytes.size(), digest.data());
  return digest;
}

std::string to_hex(ByteView bytes) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text;
  for (const std::uint8_t byte : bytes) {
    text += kDigits[byte >> 4U];
    text += kDigits[byte & 15U];
  }
  return text;
}

Result<Bytes> from_hex(std::string_view text) {
  Bytes bytes;
  for (std::size_t i = 0; i + 1 < text.size(); i += 2) {
    const int high = digit(text[i]);
    const int low = digit(text[i + 1]);
    if (high < 0 || low < 0) break;
    bytes.push_back(static_cast<std::uint8_t>(16 * high + low));
  }
  if (2 * bytes.size() == text.size()) return bytes;
  return make_error(Errc::kInvalidArgument, "is not valid hexadecimal (pairs of 0-9, a-f)");
}

Seal::Seal(ByteView secret) : key_(kKeyBytes) {
  COHORT_ASSERT(secret.size() == kKeyBytes, "the signing key must be 32 bytes long");
  Key made(EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, secret.data(), secret.size()),
           &EVP_PKEY_free);
  std::size_t length = key_.size();
  COHORT_ASSERT(made && EVP_PKEY_get_raw_public_key(made.get(), key_.data(), &length) == 1,
                "OpenSSL must support Ed25519");
  secret_ = std::move(made);
}

Seal Seal::hashed(ByteView secret) {
  return Seal(sha256(secret));
}

wire::Message Seal::close(const wire::Message& body) const {
  const Bytes bytes = body.encode();
  Bytes seal(kSealBytes);
  std::size_t length = seal.size();
  const Context context(EVP_MD_CTX_new(), &EVP_MD_CTX_free);
  auto* const secret = static_cast<EVP_PKEY*>(secret_.get());
  const bool done =
      context && EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, secret) == 1 &&
      EVP_DigestSign(context.get(), seal.data(), &length, bytes.data(), bytes.size()) == 1;
  COHORT_ASSERT(done && length == kSealBytes, "cannot sign the message");
  wire::Message sealed;
  sealed.set("body", bytes).set("seal", std::move(seal));
  return sealed;
}

Result<wire::Message> open_seal(const wire::Message& sealed, ByteView key) {
  const Bytes body = sealed.bytes("body");
  const Bytes seal = sealed.bytes("seal");
  const Key known(EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, key.data(), key.size()),
                  &EVP_PKEY_free);
  const Context context(EVP_MD_CTX_new(), &EVP_MD_CTX_free);
  const bool right =
      known && context &&
      EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, known.get()) == 1 &&
      EVP_DigestVerify(context.get(), seal.data(), seal.size(), body.data(), body.size()) == 1;
  if (!right) return make_error(Errc::kRefused, "the signature is invalid");
  return wire::Message::decode(body);
}

}  // namespace cohort::services::operators
