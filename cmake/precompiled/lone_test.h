// What a test that is a program of its own reads first.
#pragma once

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include "groups.h"
#include "sockets.h"
