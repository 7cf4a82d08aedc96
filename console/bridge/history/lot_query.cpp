#include "console/bridge/history/lot_query.h"

#include "console/bridge/convert/plant_reading.h"
#include "services/recorder/api.h"
#include "services/scheduling/api.h"

namespace cohort::console {

namespace {

namespace recorder = services::recorder;
namespace scheduling = services::scheduling;

constexpr std::int64_t kMaxEntriesPerLot = 60;

LotStepDone stepFrom(const scheduling::StepRow& step) {
  LotStepDone done{int(step.step),
                   int(step.pass.value_or(0)),
                   textFrom(step.station),
                   step.started_ms,
                   step.completed_ms,
                   step.short_batch,
                   step.measured,
                   textFrom(step.skip_reason),
                   textFrom(step.details.recipe),
                   textFrom(step.details.operation),
                   textFrom(step.details.user)};
  done.startedBy = textFrom(step.details.started_by);
  done.isVoid = step.is_void;
  for (const auto& material : step.details.materials) {
    done.materials += textFrom(material.substance + ' ' + material.name).trimmed();
  }
  for (const scheduling::QuantityRow& each : step.quantities) {
    done.quantities.append({textFrom(each.name), textFrom(each.unit), each.mean, each.low,
                            each.high, int(each.count), int(each.out_of_limits)});
  }
  return done;
}

LotNote noteFrom(const scheduling::NoteRow& note) {
  return {textFrom(note.kind),         int(note.step), note.at_ms,          note.at_utc_ms,
          textFrom(note.details.user), int(note.hold), textFrom(note.text), textFrom(note.reason)};
}

/// Adds the lot's notes, preceded by those that merged wafers received in their former lots.
void addNotes(const scheduling::LotDetail& detail, LotDetails& details) {
  for (const auto& note : detail.notes) details.notes.append(noteFrom(note));
  details.omittedNotes = int(detail.omitted_notes);
  QList<LotNote> known = details.notes;
  qsizetype position = 0;
  for (const auto& group : detail.wafer_groups) {
    QStringList lots;
    for (const std::string& lot : group.lots) lots += textFrom(lot);
    for (const auto& row : group.notes) {
      LotNote note = noteFrom(row);
      if (known.contains(note)) continue;
      known.append(note);
      note.mergedFrom = lots.join(QStringLiteral(", "));
      details.notes.insert(position++, note);
    }
  }
}

LotDetails lotDetailsFrom(const scheduling::LotDetail& detail) {
  LotDetails details;
  details.lot = textFrom(detail.lot);
  details.why = textFrom(detail.why);
  for (const std::string& text : detail.user_texts) details.userTexts += textFrom(text);
  for (const auto& hold : detail.holds) {
    details.holds.append({int(hold.hold), textFrom(hold.reason), int(hold.step)});
  }
  for (const auto& slot : detail.wafer_slots) {
    details.wafers.append({int(slot.slot), textFrom(slot.wafer)});
  }
  for (const auto& step : detail.history) details.done.append(stepFrom(step));
  addNotes(detail, details);
  for (const auto& [step, station] : detail.dedications) {
    details.dedications.insert(int(step), textFrom(station));
  }
  return details;
}

}  // namespace

task::Task<Result<LotDetails>> readLotDetails(client::Process& process, LotDetailsQuery question) {
  scheduling::LotDetail::Question about;
  about.lot = question.lot.toStdString();
  const auto detail = co_await scheduling::ask<scheduling::LotDetail>(process, about);
  if (!detail) co_return std::unexpected(detail.error());
  LotDetails details = lotDetailsFrom(*detail);
  recorder::ListingQuery record;
  record.lot = about.lot;
  record.limit = kMaxEntriesPerLot;
  const auto entries = co_await recorder::ask(process, record);
  if (!entries) co_return details;
  for (const recorder::Entry& entry : entries->entries) details.news.append(newsRowFrom(entry));
  co_return details;
}

}  // namespace cohort::console
