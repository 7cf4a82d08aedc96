/// Authentication and encryption: TLS 1.3 with certificates on both sides, signed by the plant's
/// own authority. The name in a certificate identifies the site or workstation (docs/security.md).
#pragma once

#include <boost/asio/ssl/context.hpp>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/net/frame_connection.h"

namespace cohort::net {

/// The name in a site's certificate: a URI among the subject's alternative names, for example
/// "cohort:minifab/site/3".
std::string certificate_name(const std::string& plant, SiteId site);

/// Extracts "desk-1" from "cohort:PLANT/workstation/desk-1". Returns nullopt for any other name.
std::optional<std::string> parse_workstation_name(const std::string& plant,
                                                  const std::string& certificate_name);

/// The keys of one site and the certificates that it trusts, read from a folder:
///     authority.pem  the certificate of the plant's authority
///     site-N.pem     this site's certificate
///     site-N.key     its key; readable only by its owner
///     revoked.pem    revoked certificates (one CRL per authority); may be absent
/// Changed files are read again without a restart.
class Tls {
 public:
  /// Errors: kIo (a file is missing, or other users can read the key), kInvalidArgument (the
  /// certificate names another site, or does not match the key); the text says what to do. Blocks:
  /// for files.
  static Result<std::shared_ptr<Tls>> open(const std::filesystem::path& folder,
                                           const std::string& plant, SiteId site);
  /// Like open(), but reads workstation.pem and workstation.key.
  static Result<std::shared_ptr<Tls>> open_workstation(const std::filesystem::path& folder,
                                                       const std::string& plant);

  /// Makes the connection use TLS, with the certificates that were read last. Call before its
  /// start().
  void secure(FrameConnection& connection, SecureLayer::Side side) const;

  /// Verifies the peer of an established connection against the current time and files.
  /// Errors: kRefused.
  Result<void> verify_peer(const FrameConnection& connection) const;

  /// Reads the files again if one of them has changed. Returns true if they had. On an error the
  /// previous certificates stay in use.
  Result<bool> reload_if_changed();

 private:
  Tls(std::filesystem::path folder, std::string plant, std::optional<SiteId> site)
      : folder_(std::move(folder)), plant_(std::move(plant)), site_(site) {}
  std::filesystem::path file(const std::string& name) const { return folder_ / name; }
  std::string file_stem() const;
  Result<void> load();
  std::string stamp() const;

  std::filesystem::path folder_;
  std::string plant_;
  std::optional<SiteId> site_;  ///< Empty on a workstation.
  std::shared_ptr<boost::asio::ssl::context> context_;
  std::string stamp_;  ///< times and sizes of the files from which context_ was made
};

}  // namespace cohort::net
