/// How a notice reads. Pure.
#pragma once

#include <string>

#include "services/gateways/notification/notice_table.h"

namespace cohort::services::gateways {

/// For people: one line an alarm, and how to acknowledge them.
std::string text_of(const std::string& plant, const Notice& notice);

/// For a webhook: {plant, rule, number, text, alarms: {alarm, source, text, priority,
/// raised_ns}..}; `text` is that for people, which is what chat services show.
std::string json_of(const std::string& plant, const std::string& rule, const Notice& notice);

/// The same each time that the notice is sent, and of no other one.
std::string key_of(const std::string& plant, const std::string& rule, const Notice& notice);

}  // namespace cohort::services::gateways
