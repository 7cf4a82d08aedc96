// Precompiled header for the console's tests.
#pragma once

#include "qt_test.h"
#include "widgets.h"

#ifdef __clang__  // See test.h.
#include "console/made_plant.h"
#include "console/pages/common/data_table.h"
#include "console/window_fixture.h"
#include "services.h"
#endif
