// cohort-operators: operators' member at one site.
#include <filesystem>
#include <system_error>

#include "services/clients/operators/api.h"
#include "services/programs/app/audit_files.h"
#include "services/programs/app/member_main.h"
#include "services/running/operators/service.h"

namespace {

using namespace cohort;
using services::operators::OperatorsService;

std::unique_ptr<OperatorsService> make(client::Host& host, services::MemberOptions member) {
  const std::filesystem::path site = config::site_directory(host.plant(), host.site().number);
  OperatorsService::Options options;
  options.member = std::move(member);
  options.session_minutes = host.plant().people.session_minutes;
  options.second_person = host.plant().people.second_person;
  const auto files = std::make_shared<services::app::AuditFiles>(site / "audit");
  options.keep_trail = [files](const services::operators::Trail& trail) {
    return files->keep(trail);
  };
  options.read_trail = [files](std::uint64_t from) { return files->read(from); };
  options.is_to_forget = [wish = site / "forget-users"] {
    std::error_code error;
    return std::filesystem::exists(wish, error);
  };
  options.forgotten = [wish = site / "forget-users"] {
    std::error_code error;
    std::filesystem::remove(wish, error);
  };
  return std::make_unique<OperatorsService>(host.process(), std::move(options));
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<OperatorsService>(
      argc, argv, services::operators::kGroup,
      "Runs the operators service at one site. Manages users, forwards their commands to the "
      "services and keeps the audit trail.",
      make);
}
