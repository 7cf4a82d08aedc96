#include "console/models/history/readings_export.h"

#include <algorithm>

namespace cohort::console {

namespace {

const char* const kKey = "export";
/// Apart from the numbers of the screen's own questions.
constexpr quint64 kFirstNumber = 1ULL << 32;

}  // namespace

ReadingsExport::ReadingsExport(QList<SensorInfo> sensors, const TimeSpan& span, HistoryFile& to,
                               QObject* parent)
    : QObject(parent),
      sensors_(std::move(sensors)),
      spans_{span},
      to_(to),
      desk_([this](const HistoryQuestion& question) { emit asked(question); }, kFirstNumber),
      fromNs_(span.fromNs) {}

void ReadingsExport::askOn() {
  if (sensor_ == sensors_.size() && run_ + 1 < spans_.size()) {
    sensor_ = 0;
    fromNs_ = spans_.at(++run_).fromNs;
  }
  to_.beginRun(run_, spans_.at(run_).fromNs);
  if (sensor_ == sensors_.size()) {
    emit finished({}, written_);
    return;
  }
  const QString key = QString::fromLatin1(kKey);
  desk_.forget(key);
  desk_.want(key, PageQuestion{sensors_.at(sensor_).name, {fromNs_, spans_.at(run_).toNs}});
}

void ReadingsExport::take(const HistoryAnswer& answer) {
  if (desk_.take(answer).first.isEmpty()) return;
  if (!answer.fault.isEmpty()) {
    emit finished(answer.fault, written_);
    return;
  }
  const auto& page = std::get<ReadingsPage>(answer.body);
  expiredBeforeNs_ = std::max(expiredBeforeNs_, page.expiredBeforeNs);
  to_.add(sensors_.at(sensor_), page.samples);
  if (!to_.flush()) {
    emit finished(tr("the disk is full or not writable"), written_);
    return;
  }
  written_ += page.samples.size();
  if (page.more && !page.samples.isEmpty()) {
    fromNs_ = page.samples.last().atNs + 1;
  } else {
    ++sensor_;
    fromNs_ = spans_.at(run_).fromNs;
  }
  emit progressed(share(), written_);
  askOn();
}

double ReadingsExport::share() const {
  const double length = double(std::max<qint64>(spans_.at(run_).length(), 1));
  const double ofSensor = double(fromNs_ - spans_.at(run_).fromNs) / length;
  return (double(run_) + (sensor_ + ofSensor) / double(sensors_.size())) / double(spans_.size());
}

}  // namespace cohort::console
