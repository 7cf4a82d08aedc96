// Precompiled header for station and service tests.
#pragma once

#include "test.h"

#ifdef __clang__  // See test.h.
#include "services.h"
#include "services/planning/forecast/offline_plant.h"
#include "services/running/scheduling/member/service.h"
#include "unit/services/service_plant.h"
#endif
