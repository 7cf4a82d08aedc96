/// The replies of the scheduling service that are plain data. They depend on neither the platform
/// nor the plant book, so the console's models use them as they arrive. To send a query, include
/// services/clients/scheduling/api.h.
#pragma once

#include "services/clients/scheduling/replies/details.h"
#include "services/clients/scheduling/replies/history_rows.h"
#include "services/clients/scheduling/replies/lists.h"
#include "services/clients/scheduling/replies/operate.h"
#include "services/clients/scheduling/replies/rows.h"
