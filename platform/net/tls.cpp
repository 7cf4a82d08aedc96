#include "platform/net/tls.h"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <cctype>
#include <cerrno>
#include <cstring>

namespace cohort::net {

namespace {

using boost::system::error_code;
namespace ssl = boost::asio::ssl;

constexpr const char* kSuites =
    "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256";

template <typename T, void (*Free)(T*)>
struct Freed {
  void operator()(T* value) const { Free(value); }
};
using BioPointer = std::unique_ptr<BIO, Freed<BIO, BIO_free_all>>;
using CertificatePointer = std::unique_ptr<X509, Freed<X509, X509_free>>;
void free_chain(STACK_OF(X509) * chain) {
  sk_X509_pop_free(chain, X509_free);
}
using ChainPointer = std::unique_ptr<STACK_OF(X509), Freed<STACK_OF(X509), free_chain>>;
using VerifierPointer = std::unique_ptr<X509_STORE_CTX, Freed<X509_STORE_CTX, X509_STORE_CTX_free>>;
using NamesPointer = std::unique_ptr<GENERAL_NAMES, Freed<GENERAL_NAMES, GENERAL_NAMES_free>>;

std::string name_in(X509* certificate) {
  const NamesPointer names(static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  if (!names) return {};
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(names.get(), i);
    if (name->type != GEN_URI) continue;
    const ASN1_IA5STRING* text = name->d.uniformResourceIdentifier;
    const auto* bytes = reinterpret_cast<const char*>(ASN1_STRING_get0_data(text));
    return {bytes, static_cast<std::size_t>(ASN1_STRING_length(text))};
  }
  return {};
}

Result<void> cannot(const std::filesystem::path& path, const std::string& why) {
  return make_error(Errc::kIo,
                    fmt::format("{}: {}; create the plant's certificates with deploy/certificates",
                                path.native(), why));
}

Result<void> check_key_file(const std::filesystem::path& path) {
  struct stat found{};
  if (::stat(path.c_str(), &found) != 0) return cannot(path, std::strerror(errno));
  constexpr mode_t kOthers = S_IRWXG | S_IRWXO;
  if ((found.st_mode & kOthers) != 0) {
    return make_error(Errc::kIo, fmt::format("{}: other users can read this key; run chmod 600 {}",
                                             path.native(), path.native()));
  }
  return {};
}

/// Replaces OpenSSL's revocation check, which rejects all certificates of an authority that has no
/// list yet. The lists' signatures are not checked: the file is as trusted as authority.pem, and it
/// can only deny access.
int check_revocation(X509_STORE_CTX* context) {
  X509* const certificate = X509_STORE_CTX_get0_cert(context);
  auto* const lists = X509_STORE_CTX_get1_crls(context, X509_get_issuer_name(certificate));
  bool revoked = false;
  for (int i = 0; i < sk_X509_CRL_num(lists) && !revoked; ++i) {
    revoked = X509_CRL_get0_by_cert(sk_X509_CRL_value(lists, i), nullptr, certificate) == 1;
  }
  sk_X509_CRL_pop_free(lists, X509_CRL_free);
  if (revoked) X509_STORE_CTX_set_error(context, X509_V_ERR_CERT_REVOKED);
  return revoked ? 0 : 1;
}

Result<void> load_revoked(SSL_CTX* context, const std::filesystem::path& path) {
  std::error_code error;
  if (!std::filesystem::exists(path, error) && !error) return {};  // Nothing has been revoked.
  X509_STORE* const store = SSL_CTX_get_cert_store(context);
  X509_LOOKUP* const lookup = X509_STORE_add_lookup(store, X509_LOOKUP_file());
  if (lookup == nullptr || X509_load_crl_file(lookup, path.c_str(), X509_FILETYPE_PEM) <= 0) {
    ERR_clear_error();
    return cannot(path, "unreadable, or not a valid certificate revocation list");
  }
  X509_STORE_set_check_revocation(store, check_revocation);
  return {};
}

/// Treats an end of the stream without TLS's closing message as a normal end. That is safe because
/// frames carry their lengths, so a truncated one is noticed.
error_code as_close(const error_code& error) {
  return error == ssl::error::stream_truncated ? error_code(boost::asio::error::eof) : error;
}

class TlsLayer : public SecureLayer {
 public:
  TlsLayer(FrameConnection::Socket& socket, ssl::context& context, Side side)
      : stream_(socket, context),
        side_(side == Side::kConnects ? ssl::stream_base::client : ssl::stream_base::server) {}

  void shake_hands(std::function<void(const error_code&)> done) override {
    stream_.async_handshake(
        side_, [done = std::move(done)](const error_code& error) { done(as_close(error)); });
  }
  void read_some(boost::asio::mutable_buffer into, Moved done) override {
    stream_.async_read_some(into,
                            [done = std::move(done)](const error_code& error, std::size_t size) {
                              done(as_close(error), size);
                            });
  }
  void write(const std::vector<boost::asio::const_buffer>& from, Moved done) override {
    boost::asio::async_write(stream_, from, std::move(done));
  }
  std::string peer_name() const override {
    const CertificatePointer certificate(SSL_get1_peer_certificate(native()));
    return certificate ? name_in(certificate.get()) : std::string();
  }
  std::string peer_chain() const override {
    const BioPointer pem(BIO_new(BIO_s_mem()));
    const auto* const chain = SSL_get0_verified_chain(native());
    for (int i = 0; i < sk_X509_num(chain); ++i) {
      PEM_write_bio_X509(pem.get(), sk_X509_value(chain, i));
    }
    std::string text(BIO_ctrl_pending(pem.get()), '\0');
    BIO_read(pem.get(), text.data(), static_cast<int>(text.size()));
    return text;
  }
  std::string explain(const error_code& error) const override {
    const long verdict = SSL_get_verify_result(native());
    if (verdict == X509_V_OK) return "TLS: " + error.message();
    return std::string("TLS: the peer's certificate was rejected: ") +
           X509_verify_cert_error_string(verdict);
  }

 private:
  SSL* native() const { return stream_.native_handle(); }

  /// Mutable, because it has no const access to its handle.
  mutable ssl::stream<FrameConnection::Socket&> stream_;
  ssl::stream_base::handshake_type side_;
};

}  // namespace

std::string certificate_name(const std::string& plant, SiteId site) {
  return fmt::format("cohort:{}/site/{}", plant, site.value);
}

std::optional<std::string> parse_workstation_name(const std::string& plant,
                                                  const std::string& certificate_name) {
  constexpr std::size_t kMaxNameBytes = 48;
  const std::string prefix = fmt::format("cohort:{}/workstation/", plant);
  if (!certificate_name.starts_with(prefix)) return std::nullopt;
  std::string name = certificate_name.substr(prefix.size());
  const bool is_plain = std::ranges::all_of(
      name, [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; });
  if (!is_plain || name.empty() || name.size() > kMaxNameBytes) return std::nullopt;
  return name;
}

Result<std::shared_ptr<Tls>> Tls::open(const std::filesystem::path& folder,
                                       const std::string& plant, SiteId site) {
  std::shared_ptr<Tls> tls(new Tls(folder, plant, site));
  if (auto loaded = tls->load(); !loaded) return std::unexpected(loaded.error());
  return tls;
}

Result<std::shared_ptr<Tls>> Tls::open_workstation(const std::filesystem::path& folder,
                                                   const std::string& plant) {
  std::shared_ptr<Tls> tls(new Tls(folder, plant, std::nullopt));
  if (auto loaded = tls->load(); !loaded) return std::unexpected(loaded.error());
  return tls;
}

void Tls::secure(FrameConnection& connection, SecureLayer::Side side) const {
  connection.secure(std::make_unique<TlsLayer>(connection.socket(), *context_, side));
}

Result<void> Tls::verify_peer(const FrameConnection& connection) const {
  const std::string text = connection.peer_chain();
  const BioPointer pem(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
  const ChainPointer chain(sk_X509_new_null());
  while (X509* const certificate = PEM_read_bio_X509(pem.get(), nullptr, nullptr, nullptr)) {
    sk_X509_push(chain.get(), certificate);
  }
  const VerifierPointer verifier(X509_STORE_CTX_new());
  X509_STORE* const store = SSL_CTX_get_cert_store(context_->native_handle());
  const bool is_valid =
      X509_STORE_CTX_init(verifier.get(), store, sk_X509_value(chain.get(), 0), chain.get()) == 1 &&
      X509_verify_cert(verifier.get()) == 1;
  ERR_clear_error();
  if (is_valid) return {};
  return make_error(
      Errc::kRefused,
      fmt::format("the certificate is no longer valid: {}",
                  X509_verify_cert_error_string(X509_STORE_CTX_get_error(verifier.get()))));
}

std::string Tls::file_stem() const {
  return site_ ? fmt::format("site-{}", site_->value) : "workstation";
}

Result<void> Tls::load() {
  const std::string own = file_stem();
  const auto authority = file("authority.pem");
  const auto certificate = file(own + ".pem");
  const auto key = file(own + ".key");
  const std::string stamp_before = stamp();
  auto context = std::make_shared<ssl::context>(ssl::context::tlsv13);
  SSL_CTX* native = context->native_handle();
  SSL_CTX_set_min_proto_version(native, TLS1_3_VERSION);
  SSL_CTX_set_ciphersuites(native, kSuites);
  // Sessions are not resumed: every connection has to show its certificate, so that a revoked one
  // is refused.
  SSL_CTX_set_options(native, SSL_OP_NO_TICKET);
  SSL_CTX_set_num_tickets(native, 0);
  SSL_CTX_set_session_cache_mode(native, SSL_SESS_CACHE_OFF);
  context->set_verify_mode(ssl::verify_peer | ssl::verify_fail_if_no_peer_cert);
  if (::access(authority.c_str(), R_OK) != 0) return cannot(authority, std::strerror(errno));
  error_code error;
  context->load_verify_file(authority.native(), error);
  if (error) return cannot(authority, error.message());
  if (::access(certificate.c_str(), R_OK) != 0) return cannot(certificate, std::strerror(errno));
  context->use_certificate_chain_file(certificate.native(), error);
  if (error) return cannot(certificate, error.message());
  if (auto private_key = check_key_file(key); !private_key) return private_key;
  context->use_private_key_file(key.native(), ssl::context::pem, error);
  if (error) return cannot(key, error.message());
  const std::string name = name_in(SSL_CTX_get0_certificate(native));
  const std::string expected =
      site_ ? certificate_name(plant_, *site_) : fmt::format("cohort:{}/workstation/NAME", plant_);
  if (site_ ? name != expected : !parse_workstation_name(plant_, name)) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{}: the certificate is for '{}' instead of '{}'",
                                  certificate.native(), name, expected));
  }
  if (auto revoked = load_revoked(native, file("revoked.pem")); !revoked) return revoked;
  context_ = std::move(context);
  stamp_ = stamp_before;
  return {};
}

std::string Tls::stamp() const {
  std::string stamp;
  const std::string own = file_stem();
  for (const std::string& name :
       {std::string("authority.pem"), own + ".pem", own + ".key", std::string("revoked.pem")}) {
    struct stat found{};
    const bool there = ::stat(file(name).c_str(), &found) == 0;
    stamp += there ? fmt::format("{}.{}.{}.{} ", found.st_mtim.tv_sec, found.st_mtim.tv_nsec,
                                 found.st_size, found.st_ino)
                   : "absent ";
  }
  return stamp;
}

Result<bool> Tls::reload_if_changed() {
  const std::string now = stamp();
  if (now == stamp_) return false;
  if (auto loaded = load(); !loaded) {
    stamp_ = now;  // reported once; the files are read again after their next change
    return std::unexpected(loaded.error());
  }
  return true;
}

}  // namespace cohort::net
