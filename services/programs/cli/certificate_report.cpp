#include "services/programs/cli/certificate_report.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "platform/client/adapters/host.h"
#include "platform/config/files.h"
#include "platform/config/workstations.h"
#include "platform/task/timeout.h"
#include "platform/wire/message_fields.h"
#include "services/clients/remote_execution/api.h"
#include "services/programs/cli/words.h"
#include "services/running/gateways/config/certificate_uses.h"

namespace cohort::cli {

namespace {

using services::remote_execution::CertificateRow;

/// Short, because `cohort sites` is mostly used when a host has stopped responding.
constexpr Duration kCertificateQueryTimeout = millis(750);

wire::Message to_certificate_message(std::string use, const net::CertificateStatus& status) {
  return wire::to_message(CertificateRow{std::move(use), status.file.string(), status.expires,
                                         status.problem, status.expires_soon});
}

net::CertificateStatus read_certificate_status(const config::PlantFile& plant,
                                               std::optional<SiteId> site) {
  return net::CertificateLoader(
             net::plant_certificate_files(plant.plant.tls_directory, plant.plant.name, site))
      .status();
}

/// Returns false for another host's files, and for gateway files that find_plant_warnings() has
/// already reported as unreadable.
bool has_certificate_files(const net::CertificateFiles& files) {
  std::error_code ignored;
  if (files.site) return std::filesystem::exists(files.certificate, ignored);
  return std::ranges::all_of(
      std::array{files.authority, files.certificate, files.key},
      [](const auto& path) { return path.empty() || config::read_text_file(path).has_value(); });
}

}  // namespace

task::Task<wire::Message::List> query_certificates(Context context) {
  namespace remote_execution = services::remote_execution;
  const config::PlantFile& plant = context.plant();
  wire::Message::List rows;
  // A daemon without a quorum has not assigned an ID, and closes the session on such a request.
  const bool is_serving = context.process().id().valid() && context.process().serving();
  if (is_serving && plant.service(remote_execution::kGroup) != nullptr) {
    auto query =
        task::within(context.host().scheduler(), remote_execution::list_all(context.process()),
                     kCertificateQueryTimeout);
    auto sites = co_await query;
    if (sites && *sites) {
      std::ranges::sort(**sites, {}, &remote_execution::Programs::site);
      for (const remote_execution::Programs& site : **sites) {
        for (const CertificateRow& row : site.certificates) {
          rows.push_back(wire::to_message(row));
          rows.back().set("site", int{site.site});
        }
      }
    }
  }
  const SiteId local = context.host().site().number;
  const auto files = net::plant_certificate_files(plant.plant.tls_directory, {}, local);
  if (config::is_workstation_bundle(plant)) {
    rows.push_back(to_certificate_message("workstation", read_certificate_status(plant, {})));
  } else if (rows.empty() && plant.plant.tls == config::TlsMode::kOn &&
             ::access(files.key.c_str(), R_OK) == 0) {
    rows.push_back(to_certificate_message("site", read_certificate_status(plant, local)));
    rows.back().set("site", int{local.value});
  }
  co_return rows;
}

wire::Message::List check_certificates(const config::PlantFile& plant,
                                       const services::gateways::Gateways& gateways,
                                       wire::Message::List& warnings) {
  wire::Message::List rows;
  std::set<std::string> reported;
  for (const config::Site& site : plant.sites) {
    for (const auto& use :
         services::gateways::list_certificate_uses(plant, gateways, site.number)) {
      if (!has_certificate_files(use.files)) continue;
      const net::CertificateStatus status = net::CertificateLoader(use.files).status();
      rows.push_back(to_certificate_message(use.name, status));
      rows.back().set("site", int{site.number.value});
      const std::string warning = net::format_certificate_warning(status);
      if (warning.empty() || !reported.insert(warning).second) continue;
      const char* const advice =
          use.files.site && status.expires_soon ? "; renew it with: deploy/hosts PLANT renew" : "";
      warnings.emplace_back().set("file", status.file.string()).set("message", warning + advice);
    }
  }
  return rows;
}

void print_certificates(const wire::Message::List& rows, Printer& printer) {
  Table table("CERTIFICATE|>SITE|EXPIRES|STATE");
  for (const wire::Message& row : rows) {
    std::string state = row.text("problem");
    if (state.empty()) state = row.flag("expires_soon") ? "renew " + row.text("file") : "valid";
    table.row({row.text("use"), field_text(row, "site"), moment_field(row, "expires_ns"), state});
  }
  if (table.empty()) return;
  printer.line("");
  printer.table(table);
}

void warn_about_workstation_certificate(const config::PlantFile& plant, Printer& printer) {
  if (!config::is_workstation_bundle(plant)) return;
  const net::CertificateStatus status = read_certificate_status(plant, {});
  // An unusable certificate is explained when the connection fails.
  if (!status.expires_soon || !status.problem.empty()) return;
  printer.problem("warning: " + net::format_certificate_warning(status) +
                  "; request a new bundle for this workstation");
}

}  // namespace cohort::cli
