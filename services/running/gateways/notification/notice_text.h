/// How a notice reads. Pure.
#pragma once

#include <string>

#include "services/running/gateways/notification/notice_table.h"

namespace cohort::services::gateways {

/// Formats a notification for the rule's receiver (docs/guide/gateways.md). Chat services do not
/// interpret mentions or markup in alarm texts.
std::string format_notice(const std::string& plant, const NotificationRule& rule,
                          const Notice& notice);

/// Returns the leading alarms that fit into one message of the rule's format, and at least one.
std::vector<NoticedAlarm> fit_to_message(const std::string& plant, const NotificationRule& rule,
                                         std::vector<NoticedAlarm> alarms);

/// The same each time that the notice is sent, and of no other one.
std::string key_of(const std::string& plant, const std::string& rule, const Notice& notice);

}  // namespace cohort::services::gateways
