#include "services/running/remote_execution/certificate_watch.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/wire/message_fields.h"

namespace cohort::services::remote_execution {

namespace {

constexpr std::chrono::days kUrgentPeriod{7};

news::PlantAlarm make_certificate_alarm(SiteId site, const CertificateRow& row, WallTime now) {
  news::PlantAlarm alarm{fmt::format("site.{}.certificate-{}", site.value, row.use),
                         fmt::format("site {}", site.value)};
  if (!row.problem.empty() || !row.expires) {
    alarm.text = "has an unusable certificate: " + row.problem;
    alarm.priority = 1;
    return alarm;
  }
  const std::time_t expires = row.expires->ns / 1'000'000'000;
  alarm.text = fmt::format(
      "has a certificate file that is valid only until {:%Y-%m-%d %H:%M} UTC; "
      "{} {}",
      fmt::gmtime(expires),
      row.use == "site" ? "run 'deploy/hosts PLANT renew' to replace" : "replace", row.file);
  alarm.priority = Duration(row.expires->ns - now.ns) <= kUrgentPeriod ? 1 : 2;
  return alarm;
}

}  // namespace

void CertificateWatch::update(SiteId site, std::vector<CertificateRow> rows, WallTime now) {
  alarms_.clear();
  for (const CertificateRow& row : rows) {
    if (row.problem.empty() && !row.expires_soon) continue;
    // A key and its certificate do not match while they are being replaced, so a problem counts
    // only when it is seen twice.
    const bool is_open = !row.problem.empty() && std::ranges::count(previous_, row) == 0;
    alarms_.push_back({news::PlantAlarm::kSubject,
                       wire::to_message(make_certificate_alarm(site, row, now)), is_open});
  }
  previous_ = std::move(rows);
}

}  // namespace cohort::services::remote_execution
