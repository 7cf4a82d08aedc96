/// Turns the platform's answers into the console's values: pure, no waiting, no Qt objects.
#pragma once

#include "console/bridge/convert/lot_conversion.h"
#include "console/models/common/replies.h"
#include "console/models/history/history_question.h"
#include "console/models/state/plant_event.h"
#include "platform/client/process.h"
#include "platform/config/plant_file.h"
#include "platform/tools/news.h"
#include "sensors/api.h"
#include "services/clients/alarms/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

PlantInfo plantInfoFrom(const config::PlantFile& file, int periodMs);
GroupChange groupChangeFrom(const client::ViewChange& change);
/// `departed` as in wire::Sites; empty for the view at the session's start.
/// From the daemon's answer to "why-left".
PastDepartures pastDeparturesFrom(const wire::Message& answer);
SitesChange sitesChangeFrom(const client::SiteView& view,
                            const std::vector<std::pair<SiteLife, std::string>>& departed);
/// The sites that the daemon suspects, with its evidence, from its answer to "links".
QList<std::pair<int, QString>> suspectsFrom(const wire::Message& answer);
NewsItem newsItemFrom(const tools::NewsItem& item);
/// Of an entry of the plant's record.
NewsRow newsRowFrom(const services::recorder::Entry& entry);

/// From the report and the list of stations; takeovers come from the station services.
Figures figuresFrom(const services::scheduling::Report& report,
                    const std::vector<services::scheduling::StationRow>& stations);
/// What moves carriers and what keeps them.
void addTransport(const services::scheduling::Transport& answer, Figures& figures);
PlantAlarm alarmFrom(const services::alarms::AlarmRow& row);
AlarmTable alarmsFrom(const services::alarms::Alarms& answer);
/// Answers of services/clients/station_service/protocol.h, question "running".
QList<Request> requestsFrom(const std::string& service, const client::Message& answer);

SensorInfo sensorInfoFrom(const sensors::ListedSensor& sensor);
Sample sampleFrom(const sensors::Reading& reading);
sensors::Reading readingFrom(const Sample& sample);
Trend trendFrom(const sensors::WindowAnswer& answer);
Readings readingsFrom(const sensors::IntervalAnswer& answer);
/// Of a window of one point and of the aggregates time average and percent good.
Statistics statisticsFrom(const sensors::WindowAnswer& window,
                          const sensors::AggregateAnswer& aggregates);
Noted notedFrom(const sensors::Event& event);

QString textFrom(const std::string& text);

}  // namespace cohort::console
