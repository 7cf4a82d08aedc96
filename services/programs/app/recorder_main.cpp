// cohort-recorder: the recorder's member at one site.
#include <algorithm>

#include "platform/config/restore_marker.h"
#include "platform/config/retention_table.h"
#include "services/catalog/lost_period.h"
#include "services/programs/app/member_main.h"
#include "services/programs/app/record_shelf.h"
#include "services/running/recorder/service.h"

namespace {

using namespace cohort;
using services::app::Member;
using services::recorder::RecorderService;

services::recorder::RecordRetention retention_of(const config::PlantFile& plant) {
  const config::RetentionRule& rule = plant.retention.record;
  services::recorder::RecordRetention retention{.max_bytes = rule.max_mb * config::kBytesPerMb,
                                                .min_days = rule.min_days,
                                                .max_days = rule.max_days,
                                                .note_max_days = plant.retention.results.max_days};
  // Release 0.3 kept a number of chapters, whatever their size. An upgrade must not delete any.
  if (!rule.has_explicit_budget) {
    retention.min_chapters =
        std::max(retention.min_chapters,
                 config::limit_of_files(plant, services::recorder::limits::kLegacyChapters));
  }
  return retention;
}

Member<RecorderService> make(client::Host& host, services::MemberOptions member) {
  const auto site = config::site_directory(host.plant(), host.site().number);
  const auto shelf = std::make_shared<services::app::RecordShelf>(
      site / "record", [&host](std::function<void()> function) { host.post(std::move(function)); },
      config::space_path(host.plant(), host.site().number));
  RecorderService::Options options;
  options.member = std::move(member);
  options.clock_factor = host.plant().plant.clock_factor;
  for (const config::Service& service : host.plant().services) {
    options.services.push_back(service.name);
  }
  options.retention = retention_of(host.plant());
  if (host.plant().sites.size() == 1) {
    options.on_loss = [&host](WallTime from, WallTime until) {
      const config::LocalLoss loss{std::string(services::catalog::loss::kEvents), from, until};
      const Result<void> noted = config::note_local_loss(host.plant(), host.site().number, loss);
      if (!noted) host.log(client::LogLevel::kError, noted.error().text);
    };
  }
  options.on_failure = services::app::stop_on_failure(host);
  return {std::make_unique<RecorderService>(host.process(), std::move(options), *shelf), shelf};
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<RecorderService>(
      argc, argv, services::recorder::kGroup,
      "Runs the recorder at one site. Writes the plant's events to disk in order, so that any past "
      "state can be reconstructed.",
      make);
}
