#include "services/programs/app/terminal_member.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "platform/config/plant_checks.h"
#include "services/clients/authorization/password.h"
#include "services/running/gateways/adapters/http_target.h"

namespace cohort::services::app {

namespace {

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

}  // namespace

Result<std::unique_ptr<TerminalMember>> TerminalMember::create(
    client::Host& host, gateways::MesSettings settings, gateways::MesGateway::Options options) {
  if (!options.calendar) return std::unexpected(options.calendar.error());
  Result<Bytes> secret = find_terminal_secret(host, options.member.credentials);
  if (!secret) return std::unexpected(secret.error());
  return std::unique_ptr<TerminalMember>(
      new TerminalMember(host, std::move(settings), std::move(options), std::move(*secret)));
}

TerminalMember::TerminalMember(client::Host& host, gateways::MesSettings settings,
                               gateways::MesGateway::Options options, Bytes secret)
    : host_(host),
      settings_(std::move(settings)),
      door_(host, settings_),
      terminal_(host.process(),
                {.name = host.plant().plant.name,
                 .secret = std::move(secret),
                 .calendar = *options.calendar,
                 .has_operators_service = options.member.closed,
                 .wall_now = options.member.wall_now,
                 .run_in_background = std::bind_front(&TerminalMember::run_in_background, this)}) {
  door_.provide_accounts(options);
  gateway_.emplace(host.process(), std::move(options));
}

task::Task<Result<void>> TerminalMember::start() {
  host_.scheduler().spawn(keep_listening());
  const Result<void> started = co_await gateway_->start();
  if (started) door_.serve();
  co_return started;
}

task::Task<gateways::HttpResponse> TerminalMember::answer(gateways::HttpRequest request) {
  // The bare address leads to the terminal.
  if (request.path.empty()) request.path.emplace_back(terminal::kRoot);
  if (request.path.front() != terminal::kRoot)
    co_return co_await gateway_->answer(std::move(request));
  gateways::HttpRequest form;
  if (!request.body.empty() &&
      !gateways::read_target("/?" + std::exchange(request.body, {}), form)) {
    co_return gateways::HttpResponse{400, "text/plain", "The form is not URL-encoded.\n"};
  }
  request.form = std::move(form.query);
  co_return co_await terminal_.answer(std::move(request));
}

task::Task<void> TerminalMember::keep_listening() {
  std::string last_problem;
  while (!host_.stopping()) {
    reread_settings();
    const Result<void> listening = is_listening_ ? Result<void>() : listen();
    is_listening_ = listening.has_value();
    const std::string problem = listening ? "" : listening.error().text;
    if (std::exchange(last_problem, problem) != problem && !listening) {
      host_.log(client::LogLevel::kWarning,
                "the browser terminal is not available yet: " + problem);
    }
    co_await host_.scheduler().sleep_for(kSettingsCheckInterval);
  }
}

void TerminalMember::reread_settings() {
  std::error_code error;
  const auto time = std::filesystem::last_write_time(host_.plant().path, error);
  if (error || std::exchange(settings_time_, time) == time) return;
  // A file with an error, such as an unfinished edit, changes nothing.
  const auto settings =
      gateways::read_gateway_table(host_.plant().path, &gateways::Gateways::mes, "mes");
  if (!settings || !settings->has_terminal || *settings == settings_) return;
  settings_ = *settings;
  is_listening_ = false;
}

Result<void> TerminalMember::listen() {
  const std::filesystem::path file =
      gateways::terminal_address_path(host_.plant(), host_.site().number);
  const std::string last_address = config::read_text_file(file).value_or("");
  const std::string address = settings_.address.empty() ? host_.site().address : settings_.address;
  terminal::Access access{settings_.host_names, settings_.port, !settings_.certificate.empty(),
                          config::is_loopback(address),
                          std::chrono::minutes(settings_.idle_minutes)};
  if (address != "0.0.0.0" && address != "::") access.host_names.push_back(address);
  if (access.is_local) access.host_names.emplace_back("localhost");
  std::vector<int> ports;
  for (int port = settings_.port;
       port < settings_.port + (access.is_local ? kLocalPortCount : 1) && port <= UINT16_MAX;
       ++port) {
    // The port that was used last comes first, because open pages and bookmarks refer to it.
    ports.insert(last_address.contains(fmt::format(":{}/", port)) ? ports.begin() : ports.end(),
                 port);
  }
  Result<void> result;
  for (const int port : ports) {
    gateways::WebSettings web = settings_;
    web.port = access.port = static_cast<std::uint16_t>(port);
    result = door_.listen(web, std::bind_front(&TerminalMember::answer, this), "/v1",
                          {std::string(terminal::kRoot), terminal::kMaxRequestBytes});
    if (result || result.error().code != Errc::kAlreadyExists) break;
  }
  std::error_code ignored;  // If the file stays, it shows an address that does not answer.
  if (!result) std::filesystem::remove(file, ignored);
  if (!result) return result;
  terminal_.set_access(std::move(access));
  if (const Result<void> written = write_private_file(file, terminal_.address()); !written) {
    host_.log(client::LogLevel::kWarning, written.error().text);
  }
  return {};
}

void TerminalMember::run_in_background(std::function<void()> work, std::function<void()> done) {
  jobs_.remove_if([](const std::future<void>& job) {
    return job.wait_for(Duration(0)) == std::future_status::ready;
  });
  jobs_.push_back(std::async(std::launch::async, [&host = host_, task = std::move(work),
                                                  then = std::move(done)]() mutable {
    task();
    host.post(std::move(then));
  }));
}

}  // namespace cohort::services::app
