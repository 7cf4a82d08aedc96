// What a test with windows reads first.
#pragma once

#include <QTest>

#include "widgets.h"
