// Precompiled header for the console's tests.
#pragma once

#include "console/made_plant.h"
#include "console/pages/common/data_table.h"
#include "console/window_fixture.h"
#include "qt_test.h"
#include "services.h"
#include "widgets.h"
