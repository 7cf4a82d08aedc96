#include "console/pages/commands/downtime_fields.h"

#include <QFormLayout>
#include <QSpinBox>

#include "console/pages/commands/command_form.h"
#include "console/pages/common/label.h"
#include "console/pages/stations/what_if_view.h"

namespace cohort::console {

namespace {

constexpr int kDefaultDowntimeHours = 4;
constexpr int kMaxDowntimeHours = 7 * 24;

}  // namespace

DowntimeFields::DowntimeFields(const CommandDraft* draft, QFormLayout* form, QWidget* parent)
    : QObject(parent), draft_(draft), hours_(new QSpinBox(parent)), view_(new WhatIfView(parent)) {
  hours_->setRange(1, kMaxDowntimeHours);
  hours_->setValue(kDefaultDowntimeHours);
  hours_->setSuffix(tr(" h"));
  setTip(hours_, tr("The tool does not return to production automatically."));
  addFormRow(form, tr("Duration (for the forecast)"), hours_);
}

QWidget* DowntimeFields::forecastView() const {
  return view_;
}

void DowntimeFields::startForecast(PlantSource* source, const Snapshot& snapshot) {
  snapshot_ = snapshot;
  requests_.emplace([source](const HistoryQuestion& question) { source->ask(question); },
                    nextDialogQueryRange());
  connect(source, &PlantSource::answered, this, &DowntimeFields::showForecast);
  connect(hours_, &QSpinBox::valueChanged, this, &DowntimeFields::requestForecast);
  requestForecast();
}

void DowntimeFields::requestForecast() {
  const WhatIfQuery query{draft_->target, hours_->value() * kHourMs};
  if (!requests_ || query == requested_ || query.station.isEmpty()) return;
  requested_ = query;
  view_->showWaiting(query);
  requests_->want(QStringLiteral("forecast"), query);
}

void DowntimeFields::showForecast(const HistoryAnswer& answer) {
  // If another request is pending, the duration has changed and this reply is out of date.
  if (requests_->take(answer).first.isEmpty() || requests_->waiting()) return;
  const auto* const forecast = std::get_if<WhatIf>(&answer.body);
  if (answer.fault.isEmpty() && forecast != nullptr) {
    view_->showAnswer(*forecast, snapshot_);
  } else {
    view_->showError(answer.fault);
  }
  emit changed();
}

}  // namespace cohort::console
