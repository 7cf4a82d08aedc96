#include "console/pages/commands/downtime_fields.h"

#include <QComboBox>
#include <QFormLayout>
#include <QSpinBox>

#include "console/pages/stations/what_if_view.h"

namespace cohort::console {

namespace {

constexpr int kDefaultDowntimeHours = 4;
constexpr int kMaxDowntimeHours = 7 * 24;

/// Reserves request numbers for one dialog, so that it never receives an earlier dialog's reply.
quint64 nextDowntimeQueryRange() {
  static quint64 first = 40'000'000'000'000ULL;
  return first += 1'000'000;
}

}  // namespace

DowntimeFields::DowntimeFields(CommandDraft* draft, QFormLayout* form, QWidget* parent)
    : QObject(parent),
      station_(draft->target),
      hours_(new QSpinBox(parent)),
      view_(new WhatIfView(parent)) {
  auto* type = new QComboBox(parent);
  type->addItems({tr("PM (scheduled)"), tr("Unscheduled")});
  type->setCurrentIndex(draft->isUnscheduled ? 1 : 0);
  form->addRow(tr("Type"), type);
  connect(type, &QComboBox::currentIndexChanged, this, [this, draft](int index) {
    draft->isUnscheduled = index == 1;
    emit changed();
  });
  hours_->setRange(1, kMaxDowntimeHours);
  hours_->setValue(kDefaultDowntimeHours);
  hours_->setSuffix(tr(" h"));
  hours_->setToolTip(tr("The station does not return to production automatically."));
  form->addRow(tr("Duration (for the forecast)"), hours_);
  QWidget::setTabOrder(type, hours_);
}

QWidget* DowntimeFields::forecastView() const {
  return view_;
}

void DowntimeFields::startForecast(PlantSource* source, const Snapshot& snapshot) {
  snapshot_ = snapshot;
  requests_.emplace([source](const HistoryQuestion& question) { source->ask(question); },
                    nextDowntimeQueryRange());
  connect(source, &PlantSource::answered, this, &DowntimeFields::showForecast);
  connect(hours_, &QSpinBox::valueChanged, this, &DowntimeFields::requestForecast);
  requestForecast();
}

void DowntimeFields::requestForecast() {
  const WhatIfQuery query{station_, hours_->value() * kHourMs};
  view_->showWaiting(query);
  requests_->want(station_, query);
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
