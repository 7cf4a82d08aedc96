#include "console/pages/commands/recall_dialog.h"

#include <QMap>
#include <QTimer>

#include "console/models/common/translate.h"
#include "console/models/operations/lot_batches.h"

namespace cohort::console {

namespace {

constexpr QLatin1String kTraceKey("trace");
constexpr QLatin1String kHoldKey("hold");
constexpr int kTypingPauseMs = 400;
constexpr int kMaxRecallReasonLength = 200;

catalog::Command recallForm() {
  using catalog::FieldType;
  using catalog::Presence;
  using catalog::Target;
  catalog::Command form = {};
  form.fields = {{"station",
                  {},
                  "Tool",
                  "only jobs at this tool",
                  FieldType::kName,
                  Presence::kAnyOf,
                  Target::kStation},
                 {"material",
                  {},
                  "Material",
                  "ID of a bottle, reticle, mask or material batch",
                  FieldType::kName,
                  Presence::kAnyOf},
                 {"recipe",
                  {},
                  "Recipe",
                  "only jobs that ran this recipe",
                  FieldType::kName,
                  Presence::kAnyOf,
                  Target::kRecipe},
                 {"from_ns",
                  {},
                  "From",
                  "only jobs that ended at or after this time, such as 13:42 or 8 h",
                  FieldType::kTime},
                 {"to_ns", {}, "To", "only jobs that started before this time", FieldType::kTime}};
  return form;
}

QString recallStatusText(const RecallResult::Row& row) {
  if (row.holdResult == u"already-held") return tr("already held");
  if (!row.holdResult.isEmpty()) return row.holdResult;
  return row.status == u"wip" || row.status == u"finished" ? tr("to be held") : row.status;
}

}  // namespace

RecallDialog::RecallDialog(const Snapshot& snapshot, PlantSource* source,
                           const catalog::Arguments& filter, const QString& user, QWidget* parent)
    : LotListDialog(
          snapshot, source,
          {tr("Recall lots"),
           tr("Holds every lot with wafers that the tool, material or recipe has affected. "
              "Take the tool or material out of use first, because later jobs are not covered."),
           recallForm(), draftOf(CommandAction::kHoldLot, {}, filter), kMaxRecallReasonLength,
           user},
          parent),
      typingPause_(new QTimer(this)) {
  typingPause_->setSingleShot(true);
  typingPause_->setInterval(kTypingPauseMs);
  connect(typingPause_, &QTimer::timeout, this, [this] {
    if (!filter_ || isConfirmed_) return;
    requests().want(kTraceKey, RecallQuery{*filter_});
    requests().renew(kTraceKey);
  });
  RecallDialog::refresh();
}

void RecallDialog::refresh() {
  const auto filter = isFormComplete() ? std::optional(arguments()) : std::nullopt;
  if (!isConfirmed_ && filter != filter_) {
    filter_ = filter;
    result_.reset();
    error_.clear();
    typingPause_->start();
  }
  View view = result_.value_or(View());
  if (!result_) {
    view.confirmText = tr("Hold lots");
    view.message = isConfirmed_ ? tr("Holding the lots…") : tr("Tracing…");
  }
  if (!error_.isEmpty()) view.message = error_;
  if (const QString refused = refusal(); !isConfirmed_ && !refused.isEmpty()) {
    view.canConfirm = false;
    view.message = result_ ? refused + u' ' + view.message : refused;
  }
  view.isConfirmed = isConfirmed_;
  view.closeText = isConfirmed_ ? tr("Close") : tr("Cancel");
  showView(view);
}

void RecallDialog::take(const QuestionDesk::Body& query, const HistoryAnswer& answer) {
  const auto& asked = std::get<RecallQuery>(query);
  if (asked.filter != filter_ || asked.holdsLots != isConfirmed_) return;
  error_.clear();
  if (const auto* const result = std::get_if<RecallResult>(&answer.body)) {
    showResult(*result);
  } else if (isConfirmed_) {
    error_ = tr("The recall failed: %1. Some lots may not be on hold; it is safe to repeat it.")
                 .arg(answer.fault);
  } else {
    error_ = tr("Cannot trace: %1.").arg(answer.fault);
  }
  refresh();
}

void RecallDialog::showResult(const RecallResult& result) {
  View view;
  QStringList wip;
  QMap<QString, int> counts;
  for (const RecallResult::Row& row : result.rows) {
    const QString status = recallStatusText(row);
    QString details = tr("wafers: %1; first job: %2, %3")
                          .arg(QString::number(row.wafers), row.firstJob,
                               dateTimeText(row.firstJobMs, snapshot().zone));
    if (!row.holdDetail.isEmpty()) details = tr("%1; %2").arg(row.holdDetail, details);
    const bool hasEscaped =
        row.holdResult == u"failed" || row.holdResult == u"closed" || row.status == u"shipped";
    view.rows += makeRow(row.lot, status, details, hasEscaped);
    if (row.status == u"wip" || row.status == u"finished") {
      wip += row.lot;
    } else {
      view.rows.last().id += u' ' + row.status;
    }
    ++counts[status];
  }
  QStringList parts;
  for (const auto [status, count] : counts.asKeyValueRange())
    parts += tr("%1 %2").arg(count).arg(status);
  view.message = parts.isEmpty() ? tr("No wafers found.")
                                 : tr("Lots: %1.").arg(parts.join(QStringLiteral(", ")));
  for (const QString& warning : result.warnings) view.message += tr(" Warning: %1.").arg(warning);
  view.canConfirm = !isConfirmed_ && !wip.isEmpty();
  view.confirmText = wip.isEmpty() ? tr("Hold lots") : tr("Hold %1").arg(lotCountText(wip));
  result_ = view;
}

void RecallDialog::confirm() {
  if (!filter_) return;
  isConfirmed_ = true;
  result_.reset();
  requests().want(kHoldKey, RecallQuery{*filter_, true, reason(), user()});
  refresh();
}

void RecallDialog::reject() {
  if (!isConfirmed_ || isFinished()) QDialog::reject();
}

}  // namespace cohort::console
