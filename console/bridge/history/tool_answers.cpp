#include "console/bridge/history/tool_answers.h"

#include <algorithm>
#include <tuple>

#include "console/bridge/convert/plant_reading.h"
#include "console/models/common/translate.h"
#include "services/clients/emulsion/api.h"
#include "services/clients/processing/api.h"
#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "stations/manual_request.h"

namespace cohort::console {

namespace {

constexpr qsizetype kMaxMessageCharacters = 20'000;
constexpr std::size_t kMaxSummaryBytes = 400;

struct MemberLogEntry {
  stations::LogEntry entry;
  ProcessId member;
  WallTime sortTime;  ///< Never decreases within one log, even if its host's clock was set back.
};

/// The merged logs of one service.
struct ServiceLog {
  bool hasStation = false;
  std::vector<MemberLogEntry> entries;
  ToolMessages result;
};

ToolMessage toolMessageFrom(const MemberLogEntry& row) {
  using Direction = ToolMessage::Direction;
  const stations::LogEntry& entry = row.entry;
  const bool isNote = !entry.note.empty();
  const std::string text = isNote ? entry.note : stations::sml_of(entry);
  ToolMessage message;
  message.id = QStringLiteral("%1 %2").arg(textFrom(to_string(row.member))).arg(entry.number);
  message.atMs = entry.at.ns / kNsPerMs;
  message.site = row.member.site().value;
  if (!isNote) message.direction = entry.is_outgoing ? Direction::kSent : Direction::kReceived;
  message.summary = textFrom(stations::sml_on_one_line(text.substr(0, kMaxSummaryBytes)));
  message.text = textFrom(text).trimmed();
  if (message.text.size() > kMaxMessageCharacters) {
    message.text = message.text.left(kMaxMessageCharacters) +
                   tr("\n(truncated; cohort stations messages prints the whole message)");
  }
  if (entry.size > 0 && entry.body.empty()) {
    message.text += tr("\n(body of %1 bytes not logged)").arg(entry.size);
  }
  return message;
}

/// Adds the newest entries of one member. Returns false if its service does not have the station.
task::Task<bool> readMemberLog(client::Process& process, ProcessId member, std::string station,
                               ServiceLog* log) {
  stations::LogFilter filter;
  filter.station = std::move(station);
  filter.last = ToolMessagesQuery::kMaxMessages;
  WallTime latest;
  for (bool hasMore = true; hasMore;) {
    auto page = co_await services::station_service::read_messages(process, member, filter);
    if (!page) co_return true;  // The site stays listed as silent.
    if (!page->has_station) co_return false;
    log->hasStation = true;
    const qint64 completeFromMs = std::max(page->started, page->dropped_until).ns / kNsPerMs;
    log->result.completeFromMs = std::max(log->result.completeFromMs, completeFromMs);
    for (stations::LogEntry& entry : page->entries) {
      latest = std::max(latest, entry.at);
      log->entries.push_back({std::move(entry), member, latest});
    }
    filter.after = page->cursor;
    filter.last = 0;
    hasMore = page->has_more;
  }
  log->result.silentSites.removeAll(int{member.site().value});
  co_return true;
}

task::Task<ServiceLog> readServiceLog(client::Process& process, const config::Service* service,
                                      std::string station) {
  ServiceLog log;
  for (const SiteId site : service->sites) log.result.silentSites.append(site.value);
  const Result<client::GroupView> view = co_await process.look_up(service->name);
  if (!view) co_return log;
  for (const ProcessId member : view->members) {
    const bool mayHaveStation = co_await readMemberLog(process, member, station, &log);
    if (!mayHaveStation && !log.hasStation) break;
  }
  co_return log;
}

ToolMessages newestMessages(ServiceLog log) {
  std::ranges::sort(log.entries, std::ranges::greater(), [](const MemberLogEntry& row) {
    return std::tuple(row.sortTime.ns, row.member.site().value, row.entry.number);
  });
  for (const MemberLogEntry& row : log.entries) {
    if (log.result.messages.size() == ToolMessagesQuery::kMaxMessages) break;
    log.result.messages.append(toolMessageFrom(row));
  }
  return std::move(log.result);
}

}  // namespace

task::Task<Result<ToolDetails>> readToolDetails(client::Process& process, ToolDetailsQuery query) {
  using services::scheduling::Materials;
  using services::scheduling::StationDetail;
  const StationDetail::Question question{query.station.toStdString()};
  const auto station = co_await services::scheduling::ask<StationDetail>(process, question);
  if (!station) co_return std::unexpected(station.error());
  ToolDetails tool{*station};
  if (station->kind != "scanner" && station->kind != "track") co_return tool;
  const auto materials = co_await services::scheduling::ask<Materials>(process);
  if (!materials) co_return std::unexpected(materials.error());
  if (station->kind == "scanner") tool.materials.reticles = materials->reticles;
  if (station->kind == "track") tool.materials.bottles = materials->bottles;
  co_return tool;
}

task::Task<Result<ToolMessages>> readToolMessages(client::Process& process,
                                                  const config::PlantFile& file,
                                                  ToolMessagesQuery query) {
  const std::string station = query.station.toStdString();
  for (const char* const name :
       {services::processing::kGroup, services::emulsion::kGroup, services::transport::kGroup}) {
    const config::Service* const service = file.service(name);
    if (service == nullptr) continue;
    ServiceLog log = co_await readServiceLog(process, service, station);
    if (log.hasStation) co_return newestMessages(std::move(log));
  }
  co_return make_error(Errc::kUnknownGroup,
                       "no member of the tool's service has answered with a message log; check "
                       "the Groups screen, and that the hosts run release 0.4 or later");
}

}  // namespace cohort::console
