#include "services/clients/authorization/cipher.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <memory>

#include "platform/base/assert.h"
#include "services/clients/authorization/password.h"
#include "services/clients/authorization/seal.h"

namespace cohort::services::operators {

namespace {

// A token is a salt, the encrypted data and a tag. The salt gives each token a key of its own, so
// GCM's limit on the number of messages per key does not apply, and the nonce can be constant.
constexpr std::size_t kTokenSaltBytes = 16;
constexpr std::size_t kTagBytes = 16;

/// Encrypts or decrypts `data` in place, and writes or checks `tag`.
bool apply_gcm(bool encrypts, const Bytes& key, std::span<std::uint8_t> data,
               std::span<std::uint8_t> tag) {
  const std::unique_ptr<EVP_CIPHER_CTX, void (*)(EVP_CIPHER_CTX*)> context(EVP_CIPHER_CTX_new(),
                                                                           EVP_CIPHER_CTX_free);
  const Bytes nonce(12);
  int size = 0;
  const auto control_tag = [&](int operation) {
    return EVP_CIPHER_CTX_ctrl(context.get(), operation, kTagBytes, tag.data()) == 1;
  };
  return context != nullptr &&
         EVP_CipherInit_ex(context.get(), EVP_aes_256_gcm(), nullptr, key.data(), nonce.data(),
                           encrypts ? 1 : 0) == 1 &&
         EVP_CipherUpdate(context.get(), data.data(), &size, data.data(),
                          static_cast<int>(data.size())) == 1 &&
         (encrypts || control_tag(EVP_CTRL_GCM_SET_TAG)) &&
         EVP_CipherFinal_ex(context.get(), tag.data(), &size) == 1 &&
         (!encrypts || control_tag(EVP_CTRL_GCM_GET_TAG));
}

bool apply_to_token(bool encrypts, const Cipher& cipher, std::string_view purpose,
                    std::span<std::uint8_t> token) {
  const Bytes key =
      cipher.derive(std::string(purpose) + "\n" + to_hex(token.first(kTokenSaltBytes)));
  return apply_gcm(encrypts, key,
                   token.subspan(kTokenSaltBytes, token.size() - kTokenSaltBytes - kTagBytes),
                   token.last(kTagBytes));
}

}  // namespace

std::string Cipher::encrypt(std::string_view purpose, ByteView plain) const {
  Bytes token = random_bytes(kTokenSaltBytes);
  token.insert(token.end(), plain.begin(), plain.end());
  token.resize(token.size() + kTagBytes);
  COHORT_ASSERT(apply_to_token(true, *this, purpose, token), "cannot encrypt with AES-256-GCM");
  return to_hex(token);
}

std::optional<Bytes> Cipher::decrypt(std::string_view purpose, std::string_view token) const {
  Result<Bytes> bytes = from_hex(token);
  if (!bytes || bytes->size() < kTokenSaltBytes + kTagBytes) return std::nullopt;
  if (!apply_to_token(false, *this, purpose, *bytes)) return std::nullopt;
  return Bytes(bytes->begin() + kTokenSaltBytes, bytes->end() - kTagBytes);
}

Bytes Cipher::derive(std::string_view purpose) const {
  const Bytes input(purpose.begin(), purpose.end());
  Bytes derived(32);
  COHORT_ASSERT(HMAC(EVP_sha256(), secret_.data(), static_cast<int>(secret_.size()), input.data(),
                     input.size(), derived.data(), nullptr) != nullptr,
                "cannot compute HMAC-SHA-256");
  return derived;
}

bool equals_secret(std::string_view given, std::string_view secret) {
  return given.size() == secret.size() &&
         CRYPTO_memcmp(given.data(), secret.data(), secret.size()) == 0;
}

}  // namespace cohort::services::operators
