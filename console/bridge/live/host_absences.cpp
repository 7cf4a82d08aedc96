#include "console/bridge/live/host_absences.h"

#include "console/models/common/sample.h"
#include "services/clients/news/api.h"
#include "services/clients/remote_execution/api.h"

namespace cohort::console {

namespace {

/// Returns true if the posting reports a stop command that was issued to drain a host.
bool takesHostOutOfService(std::string_view subject, const wire::Message& body) {
  return subject == services::news::kCommandDone &&
         body.text("service") == services::remote_execution::kGroup &&
         body.text("command") == "stop" && body.flag("ok") && body.flag("drains");
}

}  // namespace

void HostAbsences::handleNews(std::string_view subject, const wire::Message& body, WallTime at) {
  const bool out = takesHostOutOfService(subject, body);
  // A host starts its programs automatically after a restart, so a program start marks the end of
  // the maintenance period.
  const bool back = subject == services::news::ProgramStarted::kSubject;
  if (!out && !back) return;
  Known& known = sites_[int(body.integer("site"))];
  const qint64 atMs = at.ns / kNsPerMs;
  if (atMs < known.updatedMs) return;
  known.updatedMs = atMs;
  if (back) {
    known.absence = {};
    return;
  }
  if (known.absence.sinceMs == 0) known.absence.sinceMs = atMs;
  known.absence.untilMs = body.integer("until_ns") / kNsPerMs;
  known.absence.who = QString::fromStdString(body.text("who"));
  known.absence.reason = QString::fromStdString(body.text("reason"));
}

HostAbsence HostAbsences::of(int site) const {
  const auto known = sites_.find(site);
  return known == sites_.end() ? HostAbsence{} : known->second.absence;
}

}  // namespace cohort::console
