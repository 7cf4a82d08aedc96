// What the console's sources that talk to the plant read first.
#pragma once

#include "console/bridge/plant_reading.h"
#include "groups.h"
#include "models.h"
#include "services/news/api.h"
