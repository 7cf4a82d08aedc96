/// Parses and verifies certificate files with OpenSSL. Private to this folder.
#pragma once

#include <openssl/x509.h>

#include <filesystem>
#include <memory>
#include <string>

#include "platform/net/certificate_loader.h"

namespace cohort::net {

struct OpenSslDeleter {
  void operator()(BIO* bio) const { BIO_free_all(bio); }
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(X509* certificate) const { X509_free(certificate); }
  void operator()(X509_CRL* list) const { X509_CRL_free(list); }
  void operator()(X509_STORE_CTX* verifier) const { X509_STORE_CTX_free(verifier); }
  void operator()(STACK_OF(X509) * chain) const { sk_X509_pop_free(chain, X509_free); }
};
template <typename T>
using OpenSslPointer = std::unique_ptr<T, OpenSslDeleter>;
using CertificateChain = OpenSslPointer<STACK_OF(X509)>;

/// Returns null if the text contains no certificate, or a damaged one.
CertificateChain parse_certificates(const std::string& pem);

/// Returns the first URI among the subject's alternative names, or an empty string.
std::string find_certificate_uri(X509* certificate);

/// Formats a time as "2027-12-31 18:20 UTC".
std::string format_certificate_time(WallTime time);

/// The contents of CertificateFiles.
struct PemTexts {
  std::string authority = {};
  std::string certificate = {};
  std::string key = {};
  std::optional<std::string> revoked = {};  ///< Unset if the file does not exist.
  bool operator==(const PemTexts&) const = default;
};

struct Credentials {
  struct Date {
    WallTime time;
    std::filesystem::path file;
  };

  /// Returns why a peer would reject these credentials, or an empty string.
  std::string find_problem(WallTime now) const;

  PemTexts pem;
  std::shared_ptr<boost::asio::ssl::context> context;
  std::optional<Date> valid_from;
  std::optional<Date> valid_until;
  /// Date by which the revocation list should be reissued. An overdue list still applies.
  std::optional<Date> list_due;
  std::string chain_problem;  ///< Set if the plant's authority does not verify the certificate.
  std::string revocation;     ///< Set if the certificate has been revoked.
};

/// Errors: those of CertificateLoader::check_loaded().
Result<std::shared_ptr<const Credentials>> read_credentials(const CertificateFiles& files);

/// Returns `credentials` with the current contents of `files.revoked`. Errors: kIo.
Result<std::shared_ptr<const Credentials>> reread_revocations(const CertificateFiles& files,
                                                              const Credentials& credentials);

}  // namespace cohort::net
