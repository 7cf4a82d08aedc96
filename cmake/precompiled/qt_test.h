// Qt Test, for precompiled headers that extend another one.
#pragma once

#include <QtTest>

#include "program/test_program.h"

// Qt Test includes headers that name parameters __N and __P. In an extending precompiled header,
// clang 19 then forgets the system macros of these names, unless they are defined again.
#pragma push_macro("__N")
#undef __N
#pragma pop_macro("__N")
#pragma push_macro("__P")
#undef __P
#pragma pop_macro("__P")
