// What the console's sources without widgets read first.
#pragma once

#include <QAbstractTableModel>
#include <QCoreApplication>
#include <QDateTime>
#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include "standard.h"
