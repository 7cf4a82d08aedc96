/// Names of the queries in operate/api.h and families/api.h. client.cpp needs them, but cannot
/// include those headers, which depend on this folder.
#pragma once

namespace cohort::services::scheduling {

inline constexpr const char* kOperateQuery = "operate";
inline constexpr const char* kScanQuery = "scan";
inline constexpr const char* kFamiliesQuery = "families";

}  // namespace cohort::services::scheduling
