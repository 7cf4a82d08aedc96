#include "console/bridge/history/shift_report.h"

#include "console/models/common/sample.h"
#include "platform/client/adapters/loop.h"
#include "services/clients/shift/reader.h"
#include "services/clients/shift/sheet.h"

namespace cohort::console {

task::Task<Result<ShiftReport>> readShiftReport(client::Process& process,
                                                const config::PlantFile& plant, ShiftQuery query) {
  namespace shift = services::shift;
  shift::Request request;
  request.from = WallTime{query.fromMs * kNsPerMs};
  request.to = query.toMs == 0 ? client::Loop::wall_now() : WallTime{query.toMs * kNsPerMs};
  request.area = query.area.toStdString();
  request.set_plant(plant);
  const Result<shift::Report> report = co_await shift::read_report(process, request);
  if (!report) co_return std::unexpected(report.error());
  const shift::Sheet sheet = shift::make_sheet(*report, [&query](WallTime time) {
    return dateTimeText(time.ns / kNsPerMs, query.zone).toStdString();
  });
  co_return ShiftReport{QString::fromStdString(shift::html_body(sheet)),
                        QString::fromStdString(shift::html_page(sheet))};
}

}  // namespace cohort::console
