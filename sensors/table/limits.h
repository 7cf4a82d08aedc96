/// Limits of the table reader. Larger input is rejected with Errc::kLimit.
#pragma once

#include <cstddef>
#include <cstdint>

namespace cohort::table {

inline constexpr std::uint64_t kMaxFileBytes = std::uint64_t{16} << 30;
/// Maximum size of piped input, which is held in memory because a table is read more than once.
inline constexpr std::uint64_t kMaxPipeBytes = std::uint64_t{2} << 30;
/// Maximum total size of a workbook's parts after unpacking.
inline constexpr std::uint64_t kMaxWorkbookBytes = std::uint64_t{1} << 30;
inline constexpr std::size_t kMaxColumns = 16'384;
inline constexpr std::size_t kMaxRowBytes = 1 << 20;
inline constexpr int kMaxTitleRows = 100;

}  // namespace cohort::table
