/// Bodies of postings: the record of a command to a service, and a posting's words for people.
/// Part of api.h.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/client/process.h"

namespace cohort::services::news {

/// The posting kCommandDone (api.h). `answer`: {ok, error, ..}. Long words are cut, so that it
/// is never too long to be posted.
client::Message command_done(std::string_view service, const client::Message& command,
                             const client::Message& answer);

/// The body, with its longest texts cut, and then the ends of its lists left out, until there is
/// room for it in a posting.
client::Message fitting(client::Message body);

/// The parts of a posting for people: tables in it, which programs fold, are left out, or put in
/// words (lists of {name}) if there is no other content.
client::Message for_people(const client::Message& body);

/// Returns the description and the new state of each alarm in a kAlarmChanged posting. Alarms that
/// have been removed from the table are omitted.
std::vector<std::pair<std::string, std::string>> changed_alarms(const client::Message& body);

}  // namespace cohort::services::news
