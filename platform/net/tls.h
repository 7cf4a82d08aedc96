/// Authentication and encryption: TLS 1.3 with certificates on both sides, signed by the plant's
/// own authority. The name in a certificate identifies the site or workstation (docs/security.md).
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <utility>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/net/certificate_loader.h"
#include "platform/net/frame_connection.h"

namespace cohort::net {

/// Secures connections with the files of a site or workstation (see plant_certificate_files()).
class Tls {
 public:
  /// Errors: those of CertificateLoader::check_loaded(). Blocks: for files.
  static Result<std::shared_ptr<Tls>> open(const std::filesystem::path& folder,
                                           const std::string& plant, SiteId site);
  /// Like open(), but reads workstation.pem and workstation.key.
  static Result<std::shared_ptr<Tls>> open_workstation(const std::filesystem::path& folder,
                                                       const std::string& plant);

  /// Makes the connection use TLS, with the certificates that were accepted last. Call before its
  /// start().
  void secure(FrameConnection& connection, SecureLayer::Side side) const;

  /// Verifies the peer of an established connection against the current time and files.
  /// Errors: kRefused.
  Result<void> verify_peer(const FrameConnection& connection) const;

  CertificateLoader& loader() { return loader_; }

 private:
  explicit Tls(CertificateFiles files) : loader_(std::move(files)) {}
  static Result<std::shared_ptr<Tls>> open_files(CertificateFiles files);

  CertificateLoader loader_;
};

}  // namespace cohort::net
