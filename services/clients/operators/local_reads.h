/// An option for clients that poll services, such as the console.
#pragma once

#include "platform/client/process.h"

namespace cohort::services::operators {

/// Makes read_service() query the member at this process's site first, so that one member computes
/// the reply instead of all. If that member fails, declines or takes more than half a second, the
/// query is repeated to the whole group.
void prefer_local_reads(client::Process& process);

}  // namespace cohort::services::operators
