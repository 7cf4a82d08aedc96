/// Properties used to compare recipe bodies.
#pragma once

#include <cstdint>
#include <string>

#include "stations/host/recipe_format.h"

namespace cohort::services::dispatch {

struct BodyFacts {
  stations::BodyFormat format = stations::BodyFormat::kText;
  std::uint64_t size = 0;  ///< Size of the recipe body, in bytes.
  std::string sha256;      ///< SHA-256 digest in hexadecimal.
  bool operator==(const BodyFacts&) const = default;
};

/// An approved recipe body, as listed by the scheduling service and sent to the station services.
struct BodyRow {
  std::string tool;    ///< Tool kind.
  std::string format;  ///< Name of a stations::BodyFormat.
  std::uint64_t size = 0;
  std::string sha256;
  std::string who;
  std::int64_t since_ms = 0;
  std::string reason;
  bool operator==(const BodyRow&) const = default;
  static void fields(auto& io, auto& x) {
    io("tool", x.tool), io("format", x.format), io("size", x.size), io("sha256", x.sha256);
    io.unless_default("who", x.who), io("since_ms", x.since_ms), io("reason", x.reason);
  }
};

}  // namespace cohort::services::dispatch
