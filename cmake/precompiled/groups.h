// Precompiled header for group members: the platform's public headers, which rarely change.
#pragma once

#include "platform/client/process.h"
#include "platform/wire/message_fields.h"
#include "standard.h"

#ifdef __clang__
namespace cohort::precompiled {

/// Exists only to instantiate templates and is never called. See standard.h.
inline void instantiate(wire::Message& a, wire::Message& b) {
  a = b;
  b = wire::Message(a);
}

}  // namespace cohort::precompiled
#endif
