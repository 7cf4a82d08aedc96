/// Lists the certificate files that a plant file makes a site use.
#pragma once

#include <string>
#include <vector>

#include "platform/net/certificate_loader.h"
#include "services/running/gateways/config/gateway_file.h"

namespace cohort::services::gateways {

struct CertificateUse {
  std::string name;  ///< See remote_execution::CertificateRow::use.
  net::CertificateFiles files;
};

/// Returns the site's own certificate, if it needs one, and those of the gateways that it runs.
std::vector<CertificateUse> list_certificate_uses(const config::PlantFile& plant,
                                                  const Gateways& gateways, SiteId site);

}  // namespace cohort::services::gateways
