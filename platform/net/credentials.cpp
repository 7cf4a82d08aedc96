#include "platform/net/credentials.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <sys/stat.h>

#include <algorithm>
#include <boost/asio/ssl/context.hpp>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <fstream>
#include <utility>

namespace cohort::net {

namespace {

constexpr const char* kCipherSuites =
    "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256";
constexpr std::int64_t kMaxPemBytes = std::int64_t{16} << 20;
constexpr std::int64_t kNanosPerSecond = 1'000'000'000;

auto pem_error(const CertificateFiles& files, const std::filesystem::path& path,
               const std::string& reason) {
  ERR_clear_error();
  const char* advice = "";
  if (!files.plant.empty()) {
    advice = files.site ? "; copy this site's complete files from the folder in which "
                          "deploy/certificates creates them"
                        : "; request a new bundle with this workstation's certificate";
  }
  return make_error(Errc::kIo, fmt::format("{}: {}{}", path.native(), reason, advice));
}

Result<std::string> read_pem(const CertificateFiles& files, const std::filesystem::path& path) {
  if (path.empty()) return std::string();
  struct stat found{};
  if (::stat(path.c_str(), &found) != 0) return pem_error(files, path, std::strerror(errno));
  if (S_ISDIR(found.st_mode)) return pem_error(files, path, "is a folder");
  if (!S_ISREG(found.st_mode)) return pem_error(files, path, "is not a regular file");
  if (found.st_size > kMaxPemBytes) return pem_error(files, path, "is larger than 16 MiB");
  if (path == files.key && !files.plant.empty() && (found.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
    return make_error(
        Errc::kIo,
        fmt::format("{0}: other users can read this key; run chmod 600 {0}", path.native()));
  }
  std::ifstream file(path, std::ios::binary);
  if (!file) return pem_error(files, path, std::strerror(errno));
  std::string text(static_cast<std::size_t>(found.st_size), '\0');
  if (!file.read(text.data(), found.st_size)) return pem_error(files, path, "cannot be read");
  return text;
}

Result<void> read_revoked(const CertificateFiles& files, PemTexts& pem) {
  pem.revoked.reset();
  std::error_code error;
  if (files.revoked.empty() || (!std::filesystem::exists(files.revoked, error) && !error)) {
    return {};
  }
  auto text = read_pem(files, files.revoked);
  if (!text) return std::unexpected(text.error());
  pem.revoked = std::move(*text);
  return {};
}

OpenSslPointer<BIO> open_pem(const std::string& pem) {
  ERR_clear_error();
  return OpenSslPointer<BIO>(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
}

/// Keeps OpenSSL from prompting on the terminal.
int refuse_password(char*, int, int, void*) {
  return -1;
}

/// Returns true if the last PEM read failed only because there was nothing left to read.
bool reached_end_of_pem() {
  const bool is_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  return is_end;
}

WallTime to_wall_time(const ASN1_TIME* time) {
  // Certificates that never expire are dated 9999, which WallTime cannot represent.
  constexpr std::int64_t kYear2200 = 7'258'118'400;
  std::tm parts{};
  if (ASN1_TIME_to_tm(time, &parts) != 1) return {};
  return {std::clamp<std::int64_t>(::timegm(&parts), 0, kYear2200) * kNanosPerSecond};
}

void keep_earlier(std::optional<Credentials::Date>& kept, Credentials::Date date) {
  if (!kept || date.time < kept->time) kept = std::move(date);
}

void narrow_validity(Credentials& credentials, const X509* certificate,
                     const std::filesystem::path& file) {
  const WallTime from = to_wall_time(X509_get0_notBefore(certificate));
  if (!credentials.valid_from || from > credentials.valid_from->time) {
    credentials.valid_from = Credentials::Date{from, file};
  }
  keep_earlier(credentials.valid_until, {to_wall_time(X509_get0_notAfter(certificate)), file});
}

std::shared_ptr<boost::asio::ssl::context> make_context(const CertificateFiles& files) {
  using boost::asio::ssl::context;
  auto made = std::make_shared<context>(context::tls);
  SSL_CTX* const native = made->native_handle();
  if (files.plant.empty()) {
    made->set_options(context::default_workarounds);
    SSL_CTX_set_min_proto_version(native, TLS1_2_VERSION);
    return made;
  }
  SSL_CTX_set_min_proto_version(native, TLS1_3_VERSION);
  SSL_CTX_set_ciphersuites(native, kCipherSuites);
  // Sessions are not resumed: every connection has to show its certificate, so that a revoked one
  // is refused.
  SSL_CTX_set_options(native, SSL_OP_NO_TICKET);
  SSL_CTX_set_num_tickets(native, 0);
  SSL_CTX_set_session_cache_mode(native, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_verify(native, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  return made;
}

Result<void> load_authority(const CertificateFiles& files, Credentials& credentials) {
  if (files.authority.empty()) return {};
  const CertificateChain all = parse_certificates(credentials.pem.authority);
  if (!all) return pem_error(files, files.authority, "no certificate in PEM format, or damaged");
  X509_STORE* const store = SSL_CTX_get_cert_store(credentials.context->native_handle());
  WallTime last_expiry;
  for (int i = 0; i < sk_X509_num(all.get()); ++i) {
    X509* const authority = sk_X509_value(all.get(), i);
    X509_STORE_add_cert(store, authority);
    last_expiry = std::max(last_expiry, to_wall_time(X509_get0_notAfter(authority)));
  }
  // The CA that an outside server uses is unknown, and a system bundle always contains some that
  // are about to expire. For the plant's own CA, verify_chain() narrows the date.
  keep_earlier(credentials.valid_until, {last_expiry, files.authority});
  return {};
}

/// Dates are compared separately, because their verdict changes over time.
int ignore_dates(int is_valid, X509_STORE_CTX* verifier) {
  const int error = X509_STORE_CTX_get_error(verifier);
  const bool is_date =
      error == X509_V_ERR_CERT_HAS_EXPIRED || error == X509_V_ERR_CERT_NOT_YET_VALID;
  return is_date ? 1 : is_valid;
}

/// Verifies a site's or workstation's certificate as its peers will.
void verify_chain(const CertificateFiles& files, STACK_OF(X509) * chain, Credentials& credentials) {
  X509_STORE* const store = SSL_CTX_get_cert_store(credentials.context->native_handle());
  for (const int purpose : {X509_PURPOSE_SSL_CLIENT, X509_PURPOSE_SSL_SERVER}) {
    if (purpose == X509_PURPOSE_SSL_SERVER && !files.site) continue;
    const OpenSslPointer<X509_STORE_CTX> verifier(X509_STORE_CTX_new());
    X509_STORE_CTX_init(verifier.get(), store, sk_X509_value(chain, 0), chain);
    X509_STORE_CTX_set_purpose(verifier.get(), purpose);
    X509_STORE_CTX_set_verify_cb(verifier.get(), ignore_dates);
    if (X509_verify_cert(verifier.get()) != 1) {
      credentials.chain_problem =
          fmt::format("{}: {} does not verify this certificate ({})", files.certificate.native(),
                      files.authority.filename().native(),
                      X509_verify_cert_error_string(X509_STORE_CTX_get_error(verifier.get())));
      ERR_clear_error();
      return;
    }
    const auto* const verified = X509_STORE_CTX_get0_chain(verifier.get());
    for (int i = 1; i < sk_X509_num(verified); ++i) {
      narrow_validity(credentials, sk_X509_value(verified, i), files.authority);
    }
  }
}

Result<void> check_name(const CertificateFiles& files, X509* certificate) {
  const std::string name = find_certificate_uri(certificate);
  const std::string expected = files.site ? certificate_name(files.plant, *files.site)
                                          : fmt::format("cohort:{}/workstation/NAME", files.plant);
  if (files.site ? name == expected : parse_workstation_name(files.plant, name).has_value()) {
    return {};
  }
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{}: the certificate is for '{}' instead of '{}'",
                                files.certificate.native(), name, expected));
}

Result<void> load_certificate(const CertificateFiles& files, Credentials& credentials) {
  if (files.certificate.empty()) return {};
  const CertificateChain chain = parse_certificates(credentials.pem.certificate);
  if (!chain)
    return pem_error(files, files.certificate, "no certificate in PEM format, or damaged");
  SSL_CTX* const native = credentials.context->native_handle();
  for (int i = 0; i < sk_X509_num(chain.get()); ++i) {
    X509* const each = sk_X509_value(chain.get(), i);
    const long added =
        i == 0 ? SSL_CTX_use_certificate(native, each) : SSL_CTX_add1_chain_cert(native, each);
    if (added != 1) {
      const char* const reason = ERR_reason_error_string(ERR_peek_last_error());
      return pem_error(files, files.certificate,
                       reason != nullptr ? reason : "invalid certificate");
    }
    narrow_validity(credentials, each, files.certificate);
  }
  const OpenSslPointer<EVP_PKEY> key(PEM_read_bio_PrivateKey(open_pem(credentials.pem.key).get(),
                                                             nullptr, refuse_password, nullptr));
  if (!key) return pem_error(files, files.key, "no unencrypted private key in PEM format");
  X509* const own = sk_X509_value(chain.get(), 0);
  if (X509_check_private_key(own, key.get()) != 1 ||
      SSL_CTX_use_PrivateKey(native, key.get()) != 1) {
    return pem_error(files, files.key,
                     "the key does not match " + files.certificate.filename().native());
  }
  if (files.plant.empty()) return {};
  verify_chain(files, chain.get(), credentials);
  return check_name(files, own);
}

/// Replaces OpenSSL's revocation check, which rejects all certificates of an authority that has no
/// list yet, or an overdue one. The lists' signatures are not checked: the file is as trusted as
/// authority.pem, and it can only deny access.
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

Result<void> load_revoked(const CertificateFiles& files, Credentials& credentials) {
  if (!credentials.pem.revoked) return {};
  SSL_CTX* const native = credentials.context->native_handle();
  X509_STORE* const store = SSL_CTX_get_cert_store(native);
  X509* const own = SSL_CTX_get0_certificate(native);
  const OpenSslPointer<BIO> pem = open_pem(*credentials.pem.revoked);
  bool has_list = false;
  WallTime due;
  while (const OpenSslPointer<X509_CRL> list{
      PEM_read_bio_X509_CRL(pem.get(), nullptr, refuse_password, nullptr)}) {
    has_list = true;
    X509_STORE_add_crl(store, list.get());
    // The lists of earlier authorities are never reissued, so their dates do not count.
    if (own == nullptr ||
        X509_NAME_cmp(X509_CRL_get_issuer(list.get()), X509_get_issuer_name(own)) != 0) {
      continue;
    }
    if (const ASN1_TIME* const next = X509_CRL_get0_nextUpdate(list.get())) {
      due = std::max(due, to_wall_time(next));
    }
    if (X509_CRL_get0_by_cert(list.get(), nullptr, own) == 1) {
      credentials.revocation = files.certificate.native() + ": certificate revoked";
    }
  }
  if (!reached_end_of_pem() || !has_list) {
    return pem_error(files, files.revoked, "not a valid certificate revocation list");
  }
  if (due != WallTime{}) credentials.list_due = Credentials::Date{due, files.revoked};
  X509_STORE_set_check_revocation(store, check_revocation);
  return {};
}

}  // namespace

CertificateChain parse_certificates(const std::string& pem) {
  const OpenSslPointer<BIO> source = open_pem(pem);
  CertificateChain chain(sk_X509_new_null());
  while (X509* const each =
             PEM_read_bio_X509_AUX(source.get(), nullptr, refuse_password, nullptr)) {
    sk_X509_push(chain.get(), each);
  }
  if (!reached_end_of_pem() || sk_X509_num(chain.get()) <= 0) return nullptr;
  return chain;
}

std::string find_certificate_uri(X509* certificate) {
  const std::unique_ptr<GENERAL_NAMES, decltype(&GENERAL_NAMES_free)> names(
      static_cast<GENERAL_NAMES*>(
          X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)),
      GENERAL_NAMES_free);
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

std::string format_certificate_time(WallTime time) {
  const std::time_t whole_seconds = time.ns / kNanosPerSecond;
  return fmt::format("{:%Y-%m-%d %H:%M} UTC", fmt::gmtime(whole_seconds));
}

std::string Credentials::find_problem(WallTime now) const {
  if (!chain_problem.empty()) return chain_problem;
  if (!revocation.empty()) return revocation;
  if (valid_until && now >= valid_until->time) {
    return fmt::format("{}: certificate expired on {}", valid_until->file.native(),
                       format_certificate_time(valid_until->time));
  }
  if (valid_from && now < valid_from->time) {
    return fmt::format("{}: certificate is not yet valid (from {}); check the clock",
                       valid_from->file.native(), format_certificate_time(valid_from->time));
  }
  return {};
}

Result<std::shared_ptr<const Credentials>> read_credentials(const CertificateFiles& files) {
  auto credentials = std::make_shared<Credentials>();
  credentials->context = make_context(files);
  PemTexts& pem = credentials->pem;
  const auto read = [&files](const std::filesystem::path& path, std::string& into) -> Result<void> {
    auto text = read_pem(files, path);
    if (!text) return std::unexpected(text.error());
    into = std::move(*text);
    return {};
  };
  Result<void> result = read(files.authority, pem.authority);
  if (result) result = load_authority(files, *credentials);
  if (result) result = read(files.certificate, pem.certificate);
  if (result) result = read(files.key, pem.key);
  if (result) result = load_certificate(files, *credentials);
  if (result) result = read_revoked(files, pem);
  if (result) result = load_revoked(files, *credentials);
  if (!result) return std::unexpected(result.error());
  return credentials;
}

Result<std::shared_ptr<const Credentials>> reread_revocations(const CertificateFiles& files,
                                                              const Credentials& credentials) {
  auto changed = std::make_shared<Credentials>();
  changed->context = make_context(files);
  changed->pem = credentials.pem;
  Result<void> result = read_revoked(files, changed->pem);
  if (result) result = load_authority(files, *changed);
  if (result) result = load_certificate(files, *changed);
  if (result) result = load_revoked(files, *changed);
  if (!result) return std::unexpected(result.error());
  return changed;
}

}  // namespace cohort::net
