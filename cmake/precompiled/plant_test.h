// Precompiled header for station and service tests.
#pragma once

#include "services.h"
#include "services/planning/offline_plant.h"
#include "services/scheduling/member/service.h"
#include "test.h"
#include "unit/services/service_plant.h"
