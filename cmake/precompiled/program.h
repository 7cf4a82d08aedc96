// Precompiled header for the services' programs and the `cohort` commands.
#pragma once

#include <future>

#include "cli11.h"
#include "services.h"
