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
      span_(span),
      to_(to),
      desk_([this](const HistoryQuestion& question) { emit asked(question); }, kFirstNumber),
      fromNs_(span.fromNs) {}

void ReadingsExport::askOn() {
  if (sensor_ == sensors_.size()) {
    emit finished({}, written_);
    return;
  }
  const QString key = QString::fromLatin1(kKey);
  desk_.forget(key);
  desk_.want(key, PageQuestion{sensors_.at(sensor_).name, {fromNs_, span_.toNs}});
}

void ReadingsExport::take(const HistoryAnswer& answer) {
  if (desk_.take(answer).first.isEmpty()) return;
  if (!answer.fault.isEmpty()) {
    emit finished(answer.fault, written_);
    return;
  }
  const auto& page = std::get<ReadingsPage>(answer.body);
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
    fromNs_ = span_.fromNs;
  }
  emit progressed(share(), written_);
  askOn();
}

double ReadingsExport::share() const {
  const double length = double(std::max<qint64>(span_.length(), 1));
  const double ofSensor = double(fromNs_ - span_.fromNs) / length;
  return (sensor_ + ofSensor) / double(sensors_.size());
}

}  // namespace cohort::console
