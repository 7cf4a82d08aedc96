#include "console/bridge/commands/host_command.h"

#include <algorithm>

#include "console/bridge/convert/plant_reading.h"
#include "console/models/common/translate.h"
#include "services/clients/remote_execution/api.h"

namespace cohort::console {

namespace {

namespace remote = services::remote_execution;
using remote::Deployed;

SiteId siteOf(const CommandDraft& draft) {
  return SiteId{static_cast<std::uint16_t>(draft.site)};
}

/// Lists the services of a site. Omits the remote execution service, because it is needed to stop
/// and start the others.
std::vector<Deployed> servicesAt(const config::PlantFile& plant, SiteId site) {
  std::vector<Deployed> found;
  for (const config::Service& service : plant.services) {
    const bool there = std::ranges::find(service.sites, site) != service.sites.end();
    if (service.name == remote::kGroup || !there) continue;
    found.push_back({service.name, static_cast<std::uint32_t>(service.minimum)});
  }
  return found;
}

task::Task<Result<void>> spread(client::Process& process, CommandDraft draft,
                                services::operators::Person person) {
  const auto done = co_await remote::start_at_best(process, draft.target.toStdString(),
                                                   std::uint32_t(draft.count), person);
  if (!done) co_return std::unexpected(done.error());
  co_return Result<void>{};
}

}  // namespace

task::Task<Result<void>> runHostCommand(client::Host& host, CommandDraft draft, Sender sender,
                                        std::function<void(QString)> onProgress) {
  client::Process& process = host.process();
  const SiteId site = siteOf(draft);
  if (draft.action == CommandAction::kMoveService) {
    const SiteId to{static_cast<std::uint16_t>(draft.count)};
    co_return co_await remote::move(process, draft.target.toStdString(), site, to, sender.person);
  }
  if (draft.action == CommandAction::kSpreadService) {
    co_return co_await spread(process, draft, sender.person);
  }
  const std::vector<Deployed> services = servicesAt(host.plant(), site);
  const bool out = draft.action == CommandAction::kTakeHostOut;
  const QString words = out ? tr("%1 of %2 services stopped") : tr("%1 of %2 services started");
  int done = 0;
  const remote::StepCallback step = [&](const std::string&, const auto&) {
    onProgress(words.arg(++done).arg(services.size()));
  };
  if (!out) co_return co_await remote::resume(process, site, services, sender.person, step);
  remote::Absence absence;
  absence.reason = sender.reason;
  absence.who = sender.user;
  absence.until =
      WallTime{client::Loop::wall_now().ns + Duration(std::chrono::minutes(draft.count)).count()};
  co_return co_await remote::drain(process, site, services, absence, sender.person, step);
}

task::Task<Foresight> previewHostCommand(client::Host& host, CommandDraft draft) {
  Foresight foresight;
  foresight.act = actId(draft);
  if (draft.action != CommandAction::kTakeHostOut) co_return foresight;
  const std::vector<Deployed> services = servicesAt(host.plant(), siteOf(draft));
  const std::vector<std::string> reasons =
      co_await remote::drain_blockers(host.process(), siteOf(draft), services);
  foresight.consequence =
      tr("%1 services will stop on %2; none will drop below its minimum member count")
          .arg(services.size())
          .arg(draft.target);
  QStringList lines;
  for (const std::string& reason : reasons) lines += textFrom(reason);
  if (!lines.isEmpty()) {
    foresight.refusal = tr("Cannot take %1 out of service: %2.")
                            .arg(draft.target, lines.join(QStringLiteral("; ")));
  }
  co_return foresight;
}

}  // namespace cohort::console
