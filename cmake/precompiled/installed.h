// What the installed libraries with options read first: they carry their own code of CLI11.
#pragma once

#include "command_line.h"
