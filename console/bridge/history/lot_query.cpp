#include "console/bridge/history/lot_query.h"

#include "console/bridge/convert/plant_reading.h"
#include "services/catalog/causes.h"
#include "services/clients/recorder/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

namespace {

namespace recorder = services::recorder;

constexpr std::int64_t kMaxEntriesPerLot = 60;

/// Drops the time of the reply, so that the details of an unchanged lot compare equal.
LotDetails lotDetailsFrom(scheduling::LotDetail detail) {
  detail.plant_time_ms = 0;
  return {std::move(detail)};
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
