/// Loads, verifies and follows the certificate files of every listener and client
/// (docs/security.md). Private to Cohort's own programs.
#pragma once

#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/time.h"

namespace boost::asio::ssl {
class context;
}

namespace cohort::net {

inline constexpr std::chrono::days kCertificateWarningPeriod{30};

/// Returns the name in a site's certificate: a URI among the subject's alternative names, for
/// example "cohort:minifab/site/3".
std::string certificate_name(const std::string& plant, SiteId site);

/// Extracts "desk-1" from "cohort:PLANT/workstation/desk-1". Returns nullopt for any other name.
std::optional<std::string> parse_workstation_name(const std::string& plant,
                                                  const std::string& certificate_name);

/// The PEM files of one TLS endpoint. Unused paths are empty.
struct CertificateFiles {
  std::filesystem::path authority = {};    ///< CA certificates for verifying the peer.
  std::filesystem::path certificate = {};  ///< The endpoint's certificate, then any intermediates.
  std::filesystem::path key = {};
  std::filesystem::path revoked = {};  ///< One revocation list per CA. The file may be absent.
  /// Set for a site or workstation. Its certificate must carry its name and be signed by
  /// `authority`, and its key must be readable only by the owner.
  std::string plant = {};
  std::optional<SiteId> site = {};  ///< Unset for a workstation.
};

/// Returns the paths of authority.pem, revoked.pem, and site-N.pem and site-N.key (without a site:
/// workstation.pem and workstation.key).
CertificateFiles plant_certificate_files(const std::filesystem::path& folder,
                                         const std::string& plant, std::optional<SiteId> site);

struct CertificateStatus {
  /// Earliest expiry of the chain and revocation list in use; unset if nothing could be loaded.
  std::optional<WallTime> expires = {};
  std::filesystem::path file = {};  ///< The file that expires first.
  bool expires_soon = false;        ///< True from kCertificateWarningPeriod before `expires`.
  std::string problem = {};         ///< Why the files are unusable; empty if they are valid.
};

/// Returns the status's problem, or a notice of an approaching expiry, or an empty string.
std::string format_certificate_warning(const CertificateStatus& status);

/// The parsed contents of CertificateFiles (credentials.h).
struct Credentials;

/// Keeps the last usable contents of a set of files. Not thread-safe. Blocks: for files.
///
/// The first contents are used even if they have expired or do not verify, because there is nothing
/// to fall back on and the host's clock may be wrong. A replacement must be valid.
class CertificateLoader {
 public:
  struct Update {
    bool has_changed = false;    ///< True if new contents are in use.
    std::string rejection = {};  ///< Why the files were not accepted; reported once per change.
  };

  explicit CertificateLoader(CertificateFiles files, WallTime now = current_time());

  /// Errors, while nothing has been loaded: kIo (a file is missing or invalid, or other users can
  /// read the key), kInvalidArgument (the certificate has the wrong name).
  Result<void> check_loaded() const;

  /// Reads any changed files. A new revocation list is applied even if the other files are
  /// rejected, and a certificate that is not yet valid is accepted once it becomes valid.
  Update update(WallTime now = current_time());

  CertificateStatus status(WallTime now = current_time()) const;

  /// Requires: check_loaded() succeeds.
  boost::asio::ssl::context& context() const;
  /// Returns null while nothing has been loaded.
  const std::shared_ptr<const Credentials>& credentials() const { return current_; }

  static WallTime current_time();

 private:
  void read_files();
  bool apply_revocations();

  CertificateFiles files_;
  std::string stamp_;  ///< The files' metadata when they were last read.
  std::shared_ptr<const Credentials> current_;
  std::shared_ptr<const Credentials> pending_;  ///< A replacement that has not been accepted.
  std::optional<Error> error_;                  ///< Why the files on disk are not in use.
};

/// Returns paths to in-memory copies of the last usable `authority`, `certificate` and `key`, for
/// libraries that open the files themselves. Call it before each connection. If the files have
/// never been usable, returns `files`, so that the library reports the error. Thread-safe.
CertificateFiles verified_copies(const CertificateFiles& files);

/// Returns why a connection rejected its peer's certificate, such as "certificate has expired", or
/// an empty string. `ssl` is OpenSSL's SSL object, as other libraries expose it; it may be null.
std::string explain_rejected_certificate(const void* ssl);

}  // namespace cohort::net
