#include "platform/net/tls.h"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>

#include "platform/net/credentials.h"

namespace cohort::net {

namespace {

using boost::system::error_code;
namespace ssl = boost::asio::ssl;

/// Treats an end of the stream without TLS's closing message as a normal end. That is safe because
/// frames carry their lengths, so a truncated one is noticed.
error_code as_close(const error_code& error) {
  return error == ssl::error::stream_truncated ? error_code(boost::asio::error::eof) : error;
}

class TlsLayer : public SecureLayer {
 public:
  TlsLayer(FrameConnection::Socket& socket, std::shared_ptr<const Credentials> credentials,
           Side side)
      : credentials_(std::move(credentials)),
        stream_(socket, *credentials_->context),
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
    const OpenSslPointer<X509> certificate(SSL_get1_peer_certificate(native()));
    return certificate ? find_certificate_uri(certificate.get()) : std::string();
  }
  std::string peer_chain() const override {
    const OpenSslPointer<BIO> pem(BIO_new(BIO_s_mem()));
    const auto* const chain = SSL_get0_verified_chain(native());
    for (int i = 0; i < sk_X509_num(chain); ++i) {
      PEM_write_bio_X509(pem.get(), sk_X509_value(chain, i));
    }
    std::string text(BIO_ctrl_pending(pem.get()), '\0');
    BIO_read(pem.get(), text.data(), static_cast<int>(text.size()));
    return text;
  }
  std::string explain(const error_code& error) const override {
    const std::string verdict = explain_rejected_certificate(native());
    const std::string reason =
        verdict.empty() ? error.message() : "the peer's certificate was rejected: " + verdict;
    const std::string own = credentials_->find_problem(CertificateLoader::current_time());
    return own.empty() ? "TLS: " + reason : fmt::format("TLS: {}; {}", own, reason);
  }

 private:
  SSL* native() const { return stream_.native_handle(); }

  std::shared_ptr<const Credentials> credentials_;
  /// Mutable, because it has no const access to its handle.
  mutable ssl::stream<FrameConnection::Socket&> stream_;
  ssl::stream_base::handshake_type side_;
};

}  // namespace

Result<std::shared_ptr<Tls>> Tls::open(const std::filesystem::path& folder,
                                       const std::string& plant, SiteId site) {
  return open_files(plant_certificate_files(folder, plant, site));
}

Result<std::shared_ptr<Tls>> Tls::open_workstation(const std::filesystem::path& folder,
                                                   const std::string& plant) {
  return open_files(plant_certificate_files(folder, plant, std::nullopt));
}

Result<std::shared_ptr<Tls>> Tls::open_files(CertificateFiles files) {
  std::shared_ptr<Tls> tls(new Tls(std::move(files)));
  if (auto loaded = tls->loader_.check_loaded(); !loaded) return std::unexpected(loaded.error());
  return tls;
}

void Tls::secure(FrameConnection& connection, SecureLayer::Side side) const {
  connection.secure(std::make_unique<TlsLayer>(connection.socket(), loader_.credentials(), side));
}

Result<void> Tls::verify_peer(const FrameConnection& connection) const {
  const CertificateChain chain = parse_certificates(connection.peer_chain());
  if (!chain) return make_error(Errc::kRefused, "the peer has not presented a certificate");
  const OpenSslPointer<X509_STORE_CTX> verifier(X509_STORE_CTX_new());
  X509_STORE* const store = SSL_CTX_get_cert_store(loader_.context().native_handle());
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

}  // namespace cohort::net
