/// Names of the queries in operate/api.h. client.cpp needs them, but cannot include that header,
/// which depends on this folder.
#pragma once

namespace cohort::services::scheduling {

inline constexpr const char* kOperateQuery = "operate";
inline constexpr const char* kScanQuery = "scan";

}  // namespace cohort::services::scheduling
