#include "console/bridge/history/lot_query.h"

#include <algorithm>

#include "console/bridge/convert/plant_reading.h"
#include "services/catalog/causes.h"
#include "services/clients/recorder/api.h"
#include "services/clients/scheduling/api.h"
#include "stations/wafer_outcome.h"

namespace cohort::console {

namespace {

namespace recorder = services::recorder;
namespace scheduling = services::scheduling;

constexpr std::int64_t kMaxEntriesPerLot = 60;

QList<WaferValue> waferValuesFrom(const std::vector<scheduling::ValueRow>& rows) {
  QList<WaferValue> values;
  values.reserve(std::ssize(rows));
  for (const scheduling::ValueRow& row : rows) {
    values.append(
        {textFrom(row.wafer), int(row.slot), int(row.site), row.value, textFrom(row.verdict)});
  }
  return values;
}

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
  done.job = step.order;
  done.beginUtcMs = step.started_utc_ms;
  done.endUtcMs = step.completed_utc_ms;
  done.isAbridged = step.details_omitted || step.omitted_values > 0;
  for (const auto& material : step.details.materials) {
    done.materials += textFrom(material.substance + ' ' + material.name).trimmed();
  }
  for (const scheduling::QuantityRow& each : step.quantities) {
    done.quantities.append({textFrom(each.name), textFrom(each.unit), each.mean, each.low,
                            each.high, int(each.count), int(each.out_of_limits),
                            waferValuesFrom(each.values)});
    done.isAbridged = done.isAbridged || each.omitted_values > 0;
  }
  if (step.quantities.empty()) done.waferMeans = waferValuesFrom(step.wafer_values);
  for (const scheduling::OutcomeRow& each : step.wafer_outcomes) {
    if (each.outcome == to_string(stations::WaferOutcome::kProcessed)) continue;
    done.abnormalOutcomes.append(
        {textFrom(each.wafer), int(each.slot), 0, 0, textFrom(each.outcome)});
  }
  return done;
}

LotNote noteFrom(const scheduling::NoteRow& note) {
  return {textFrom(note.kind),
          int(note.step),
          note.at_ms,
          note.at_utc_ms,
          textFrom(note.details.user),
          int(note.hold),
          textFrom(note.text),
          textFrom(note.reason),
          {},
          note.history_size};
}

MergedWafers mergedWafersFrom(const scheduling::LotDetail::WaferGroup& row) {
  MergedWafers group{namesFrom(row.wafers), namesFrom(row.lots)};
  for (const auto& step : row.history) group.done.append(stepFrom(step));
  for (const auto& note : row.notes) group.notes.append(noteFrom(note));
  group.omittedNotes = int(row.omitted_notes);
  group.isIncomplete = row.incomplete;
  return group;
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
      // A note's position differs between the histories.
      const auto isSame = [&note](LotNote other) {
        other.stepsBefore = note.stepsBefore;
        return other == note;
      };
      if (std::ranges::any_of(known, isSame)) continue;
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
    details.holds.append({int(hold.hold), textFrom(hold.reason), int(hold.step),
                          textFrom(hold.kind), textFrom(hold.station)});
  }
  for (const auto& slot : detail.wafer_slots) {
    details.wafers.append({int(slot.slot), textFrom(slot.wafer)});
  }
  for (const auto& step : detail.history) details.done.append(stepFrom(step));
  addNotes(detail, details);
  for (const auto& group : detail.wafer_groups) details.groups.append(mergedWafersFrom(group));
  for (const auto& scrap : detail.scraps) {
    details.scraps.append({textFrom(scrap.wafer), int(scrap.slot), textFrom(scrap.reason)});
  }
  // This is the format of dispatch::place_of().
  details.seen = textFrom(
      detail.finished_ms ? detail.state : detail.state + " at S" + std::to_string(detail.step));
  for (const auto& [step, station] : detail.dedications) {
    details.dedications.insert(int(step), textFrom(station));
  }
  return details;
}

}  // namespace

task::Task<Result<LotDetails>> readLotDetails(client::Process& process, LotDetailsQuery question) {
  scheduling::LotDetail::Question about;
  about.lot = question.lot.toStdString();
  about.page.job = question.job;
  const auto detail = co_await scheduling::ask<scheduling::LotDetail>(process, about);
  if (!detail) co_return std::unexpected(detail.error());
  LotDetails details = lotDetailsFrom(*detail);
  if (question.job != 0) co_return details;
  recorder::ListingQuery record;
  record.lot = about.lot;
  record.limit = kMaxEntriesPerLot;
  const auto entries = co_await recorder::ask(process, record);
  if (!entries) co_return details;
  for (const recorder::Entry& entry : entries->entries) details.news.append(newsRowFrom(entry));
  co_return details;
}

task::Task<Result<LotSet>> readLotSet(client::Process& process, LotSetQuery query) {
  LotSet set;
  scheduling::LotDetail::Question question;
  for (const QString& lot : std::as_const(query.lots)) {
    question.lot = lot.toStdString();
    const auto detail = co_await scheduling::ask<scheduling::LotDetail>(process, question);
    if (detail) {
      set.lots.append(lotDetailsFrom(*detail));
    } else if (detail.error().cause != catalog::cause::kLotUnknown) {
      co_return std::unexpected(detail.error());
    }
  }
  co_return set;
}

}  // namespace cohort::console
