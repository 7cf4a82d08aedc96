// Precompiled header for sources that parse options. CLI11 runs only at startup and is slow to
// optimise, so it is left unoptimised. Standard headers are included first to keep them optimised.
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
