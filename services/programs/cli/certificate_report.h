/// Certificate expiry dates and warnings for `cohort sites`, `plant check` and workstations.
#pragma once

#include "platform/config/plant_file.h"
#include "platform/wire/message.h"
#include "services/programs/cli/context.h"
#include "services/running/gateways/config/gateway_file.h"

namespace cohort::cli {

// A row has the fields of remote_execution::CertificateRow and, except for a workstation's
// certificate, `site`.

/// Returns the rows of all sites that respond, and of this workstation. Without a quorum, reads the
/// local site's files instead.
task::Task<wire::Message::List> query_certificates(Context context);

/// Returns a row for each certificate that the plant file names and this machine has. Adds a
/// warning for each one that is unusable or about to expire.
wire::Message::List check_certificates(const config::PlantFile& plant,
                                       const services::gateways::Gateways& gateways,
                                       wire::Message::List& warnings);

/// Prints nothing if there are no rows.
void print_certificates(const wire::Message::List& rows, Printer& printer);

/// On a workstation, prints a notice if its certificate is about to expire.
void warn_about_workstation_certificate(const config::PlantFile& plant, Printer& printer);

}  // namespace cohort::cli
