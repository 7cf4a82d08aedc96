#include "services/programs/cli/plant_file/terminal_command.h"

#include <fmt/format.h>

#include "platform/config/files.h"
#include "services/clients/operators/api.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/plant_file/data_commands.h"
#include "services/running/gateways/config/gateway_file.h"

namespace cohort::cli {

namespace {

struct TerminalOptions {
  std::vector<std::string> names;
  std::string certificate;
  std::string key;

  Result<void> complete(Invocation& /*invocation*/, const config::PlantFile& /*plant*/) const {
    for (const std::string& file : {certificate, key}) {
      if (file.empty()) continue;
      if (const auto text = config::read_text_file(file); !text)
        return std::unexpected(text.error());
    }
    return {};
  }
};

task::Task<Exit> open_terminal_to_network(Context context, TerminalOptions options) {
  const services::operators::SessionQuery question;
  const auto session = co_await services::operators::ask(context.process(), question);
  if (!session && context.plant().service(services::operators::kGroup) != nullptr) {
    co_return failed_at(context, services::operators::kGroup, session.error(), false);
  }
  if (!session || session->open) {
    const Error refusal{Errc::kRefused,
                        "the plant has no users, so anyone on the network could change it; first "
                        "add one: cohort users add NAME --roles admin"};
    co_return failed(context, refusal, false);
  }
  std::vector<std::string> words = {"--file=" + context.plant().path.string()};
  for (const std::string& name : options.names) words.push_back("--name=" + name);
  if (!options.certificate.empty()) {
    words.push_back("--certificate=" + options.certificate);
    words.push_back("--key=" + options.key);
  }
  if (context.json) words.emplace_back("--json");
  co_return run_deploy_script("terminal_access.py", std::move(words), *context.printer);
}

task::Task<Exit> run_terminal_command(Context context, TerminalOptions options) {
  if (!options.names.empty())
    co_return co_await open_terminal_to_network(context, std::move(options));
  const Result<std::string> address =
      read_terminal_address(context.plant(), context.host().site().number);
  if (!address) co_return failed(context, address.error(), false);
  context.line(context.json ? wire::Message().set("address", *address).to_json()
                            : harmless(*address));
  co_return Exit::kOk;
}

}  // namespace

Result<std::string> read_terminal_address(const config::PlantFile& plant, SiteId site) {
  if (plant.service(services::gateways::kTerminalService) == nullptr) {
    return make_error(
        Errc::kRefused,
        fmt::format("{} lacks the service terminal-gateway; see docs/guide/terminal.md",
                    plant.path.string()));
  }
  auto address = config::read_text_file(services::gateways::terminal_address_path(plant, site));
  if (address) return address;
  const std::string& problem = address.error().text;
  return make_error(
      Errc::kRefused,
      fmt::format("the browser terminal's address is not available ({}); run this as the "
                  "plant's owner on a host of terminal-gateway, and check that service's log",
                  problem));
}

void add_plant_terminal_command(CLI::App& plant, Invocation& invocation) {
  const auto command = add_command(
      plant, invocation, "terminal",
      "Print the browser terminal's address, or open it to the network", run_terminal_command);
  CLI::Option* const names =
      command
          ->add_option("--open", command.options.names,
                       "serve other machines under this host name or IP address; may be repeated")
          ->type_name("NAME")
          ->allow_extra_args(false);
  CLI::Option* const certificate =
      command
          ->add_option("--certificate", command.options.certificate,
                       "the site's certificate and its chain, as PEM (default: create one)")
          ->type_name("FILE")
          ->needs(names);
  certificate->needs(
      command->add_option("--key", command.options.key, "the certificate's private key")
          ->type_name("FILE")
          ->needs(certificate));
}

}  // namespace cohort::cli
