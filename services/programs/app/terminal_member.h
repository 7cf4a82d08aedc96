/// A member of the MES gateway that also serves the browser terminal.
#pragma once

#include <future>
#include <list>

#include "services/programs/app/web_door.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/gateways/terminal/terminal.h"

namespace cohort::services::app {

/// Unlike a WebMember, it joins its group without waiting for its port, so that a busy port cannot
/// keep a plant from starting. It also follows changes of its address in the plant file.
class TerminalMember {
 public:
  /// Requires: the host outlives the member. Errors: kIo if the site's secret cannot be stored.
  static Result<std::unique_ptr<TerminalMember>> create(client::Host& host,
                                                        gateways::MesSettings settings,
                                                        gateways::MesGateway::Options options);

  task::Task<Result<void>> start();

 private:
  TerminalMember(client::Host& host, gateways::MesSettings settings,
                 gateways::MesGateway::Options options, Bytes secret);

  task::Task<gateways::HttpResponse> answer(gateways::HttpRequest request);
  task::Task<void> keep_listening();
  void reread_settings();
  Result<void> listen();
  void run_in_background(std::function<void()> work, std::function<void()> done);

  client::Host& host_;
  gateways::MesSettings settings_;
  std::filesystem::file_time_type settings_time_;
  WebDoor door_;
  terminal::Terminal terminal_;
  std::optional<gateways::MesGateway> gateway_;
  bool is_listening_ = false;
  std::list<std::future<void>> jobs_;
};

}  // namespace cohort::services::app
