// cohort-terminal-gateway: serves the shop-floor terminal to browsers at one site.
#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <future>
#include <list>

#include "platform/config/files.h"
#include "platform/config/plant_checks.h"
#include "services/clients/authorization/password.h"
#include "services/clients/operators/local_reads.h"
#include "services/programs/app/member_main.h"
#include "services/programs/app/plant_calendar.h"
#include "services/running/gateways/adapters/http_server.h"
#include "services/running/gateways/adapters/http_target.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/terminal/terminal.h"

namespace {

using namespace cohort;
using namespace cohort::services;

constexpr Duration kSettingsCheckInterval = millis(500);
/// Number of ports that a local terminal tries, so that one machine can run several plants.
constexpr int kLocalPortCount = 50;

/// Replaces a file atomically with one that only its owner can read.
Result<void> write_private_file(const std::filesystem::path& path, const std::string& text) {
  const std::string temporary = path.string() + ".new";
  ::unlink(temporary.c_str());
  const int file = ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  const bool is_written = file >= 0 &&
                          ::write(file, text.data(), text.size()) == std::ssize(text) &&
                          ::fsync(file) == 0 && ::rename(temporary.c_str(), path.c_str()) == 0;
  const int cause = errno;
  if (file >= 0) ::close(file);
  if (is_written) return {};
  return make_error(Errc::kIo,
                    fmt::format("cannot write {}: {}", path.string(), std::strerror(cause)));
}

/// Returns the plant's shared secret, or else one that this site keeps for itself.
Result<Bytes> find_terminal_secret(const client::Host& host, const Bytes& members_secret) {
  if (!members_secret.empty()) return members_secret;
  const std::filesystem::path path =
      config::site_directory(host.plant(), host.site().number) / "terminal.secret";
  const Result<Bytes> stored = operators::from_hex(config::read_text_file(path).value_or(""));
  if (stored && stored->size() == operators::Seal::kKeyBytes) return stored;
  const Bytes secret = operators::random_bytes(operators::Seal::kKeyBytes);
  if (auto written = write_private_file(path, operators::to_hex(secret)); !written)
    return std::unexpected(written.error());
  return secret;
}

/// Joins its group without waiting for its port, so that a busy port cannot keep a plant from
/// starting. It follows changes of its settings in the plant file.
class TerminalGateway {
 public:
  TerminalGateway(client::Host& host, const MemberOptions& member, catalog::Calendar calendar,
                  Bytes secret)
      : host_(host),
        member_(host.process(), member, {}),
        terminal_(host.process(), {.name = host.plant().plant.name,
                                   .secret = std::move(secret),
                                   .calendar = std::move(calendar),
                                   .has_operators_service = member.closed,
                                   .wall_now = member.wall_now,
                                   .run_in_background = std::bind_front(
                                       &TerminalGateway::run_in_background, this)}) {}

  task::Task<Result<void>> start() {
    operators::prefer_local_reads(host_.process());
    if (const Result<void> read = read_settings(); !read) co_return read;
    ensure_listening();
    const Result<GroupId> joined = co_await member_.join();
    if (!joined) co_return std::unexpected(joined.error());
    host_.scheduler().spawn(follow_settings());
    co_return Result<void>();
  }

 private:
  task::Task<void> answer(gateways::HttpRequest request, gateways::HttpServer::Respond respond) {
    gateways::HttpRequest form;
    if (!request.body.empty() &&
        !gateways::read_target("/?" + std::exchange(request.body, {}), form)) {
      respond({400, "text/plain", "The form is not URL-encoded.\n"});
      co_return;
    }
    request.form = std::move(form.query);
    respond(co_await terminal_.answer(std::move(request)));
  }

  task::Task<void> follow_settings() {
    while (!host_.stopping()) {
      co_await host_.scheduler().sleep_for(kSettingsCheckInterval);
      if (const Result<void> read = read_settings(); !read) {
        host_.log(client::LogLevel::kInfo, "keeping the previous settings: " + read.error().text);
      }
      ensure_listening();
    }
  }

  /// Reads the plant file if it has changed, and stops listening if the settings have.
  Result<void> read_settings() {
    std::error_code ignored;  // Reading reports a missing file.
    const auto time = std::filesystem::last_write_time(host_.plant().path, ignored);
    if (std::exchange(settings_time_, time) == time) return {};
    const Result<gateways::Gateways> file = gateways::read_gateway_file(host_.plant().path);
    if (!file) return std::unexpected(file.error());
    if (std::exchange(settings_, file->terminal) != file->terminal) server_.reset();
    return {};
  }

  void ensure_listening() {
    if (server_ != nullptr) return;
    const std::filesystem::path file =
        gateways::terminal_address_path(host_.plant(), host_.site().number);
    Result<void> result = listen(config::read_text_file(file).value_or(""));
    if (result) result = write_private_file(file, terminal_.address());
    std::error_code ignored;  // If the file stays, it shows an address that does not answer.
    if (!result) std::filesystem::remove(file, ignored);
    const std::string problem = result ? "" : result.error().text;
    if (std::exchange(last_problem_, problem) != problem && !result) {
      host_.log(client::LogLevel::kWarning,
                "the browser terminal is not available yet: " + problem);
    }
  }

  Result<void> listen(const std::string& last_address) {
    const std::string& address = settings_.address;
    terminal::Access access{settings_.host_names, settings_.port, !settings_.certificate.empty(),
                            config::is_loopback(address),
                            std::chrono::minutes(settings_.idle_minutes)};
    if (address != "0.0.0.0" && address != "::") access.host_names.push_back(address);
    if (access.is_local) access.host_names.emplace_back("localhost");
    std::vector<int> ports;
    const int end =
        std::min(settings_.port + (access.is_local ? kLocalPortCount : 1), UINT16_MAX + 1);
    for (int port = settings_.port; port < end; ++port) {
      // The port that was used last comes first, because open pages and bookmarks refer to it.
      ports.insert(last_address.contains(fmt::format(":{}/", port)) ? ports.begin() : ports.end(),
                   port);
    }
    const auto log = [this](const std::string& text) { host_.log(client::LogLevel::kInfo, text); };
    const auto handle = [this](gateways::HttpRequest request,
                               gateways::HttpServer::Respond respond) {
      host_.scheduler().spawn(answer(std::move(request), std::move(respond)));
    };
    Result<std::unique_ptr<gateways::HttpServer>> server;
    for (const int port : ports) {
      access.port = static_cast<std::uint16_t>(port);
      server = gateways::HttpServer::open(host_.loop().runtime(),
                                          {address, access.port, settings_.certificate,
                                           settings_.key, log, terminal::kMaxRequestBytes},
                                          handle);
      if (server || server.error().code != Errc::kAlreadyExists) break;
    }
    if (!server) return std::unexpected(server.error());
    server_ = std::move(*server);
    log(fmt::format("listening on port {} of {}", access.port, address));
    terminal_.set_access(std::move(access));
    return {};
  }

  void run_in_background(std::function<void()> work, std::function<void()> done) {
    jobs_.remove_if([](const std::future<void>& job) {
      return job.wait_for(Duration(0)) == std::future_status::ready;
    });
    jobs_.push_back(std::async(std::launch::async, [&host = host_, task = std::move(work),
                                                    then = std::move(done)]() mutable {
      task();
      host.post(std::move(then));
    }));
  }

  client::Host& host_;
  ServiceMember member_;
  terminal::Terminal terminal_;
  gateways::TerminalSettings settings_;
  std::optional<std::filesystem::file_time_type> settings_time_;
  std::unique_ptr<gateways::HttpServer> server_;
  std::string last_problem_;
  std::list<std::future<void>> jobs_;
};

Result<app::Member<TerminalGateway>> make(client::Host& host, const MemberOptions& member) {
  const Result<catalog::Calendar> calendar = app::read_calendar(host.plant());
  if (!calendar) return std::unexpected(calendar.error());
  const Result<Bytes> secret = find_terminal_secret(host, member.credentials);
  if (!secret) return std::unexpected(secret.error());
  return std::make_unique<TerminalGateway>(host, member, *calendar, *secret);
}

}  // namespace

int main(int argc, char** argv) {
  return app::run_member<TerminalGateway>(argc, argv, gateways::kTerminalService,
                                          "Serves the shop-floor terminal to browsers at one site.",
                                          make);
}
