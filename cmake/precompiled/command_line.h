// What sources with options read first. CLI11 runs once, when a program starts, and optimising it
// takes longer than all the rest of such a source. So the standard headers that it uses come
// before it: their code stays optimised.
#pragma once

#include <cmath>
#include <fstream>
#include <iomanip>
#include <iostream>
#include <locale>
#include <numeric>
#include <sstream>

#include "standard.h"

#pragma clang optimize off
#include <CLI/CLI.hpp>
#pragma clang optimize on
