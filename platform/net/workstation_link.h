/// A workstation's TLS connection to the gateway of one site (platform/wire/client-protocol.md).
/// Private to Cohort's own programs.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/net/runtime.h"
#include "platform/wire/client_link.h"
#include "platform/wire/plant_record.h"

namespace cohort::net {

struct WorkstationLinkSettings {
  std::filesystem::path tls_directory;
  std::string plant;
  SiteId site;
  wire::Endpoint gateway;
};

/// Starts connecting. The link sends nothing until the gateway has presented the site's
/// certificate. It reports a failed connection, or five missed heartbeats, through on_closed.
/// Errors: those of Tls::open_workstation(); kInvalidArgument for an invalid address.
Result<std::unique_ptr<wire::ClientLink>> connect_workstation(Runtime& runtime,
                                                              WorkstationLinkSettings settings);

/// Returns true if a link's close reason says that the gateway rejected this workstation's
/// certificate.
bool is_certificate_rejection(std::string_view reason);

}  // namespace cohort::net
