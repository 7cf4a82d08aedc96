// What tests of instrumented libraries read first: nothing of the core, which differs for them.
#pragma once

#include <QtTest>

#include "groups.h"
