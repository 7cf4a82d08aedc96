/// Derives a site's certificate alarms from the state of its files. Does no I/O.
#pragma once

#include <vector>

#include "services/clients/news/api.h"
#include "services/clients/remote_execution/api.h"

namespace cohort::services::remote_execution {

class CertificateWatch {
 public:
  void update(SiteId site, std::vector<CertificateRow> rows, WallTime now);
  /// Returns the alarms as of the last update.
  const std::vector<news::Standing>& standing() const { return alarms_; }

 private:
  std::vector<CertificateRow> previous_;
  std::vector<news::Standing> alarms_;
};

}  // namespace cohort::services::remote_execution
