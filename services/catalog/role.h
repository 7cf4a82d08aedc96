/// The roles of a plant's users (docs/guide/operators.md).
#pragma once

#include <cstdint>

namespace cohort::services::catalog {

enum class Role : std::uint8_t {
  kViewer = 1,      ///< May read, and change the user's own password.
  kOperator = 2,    ///< May handle lots and alarms.
  kEngineer = 4,    ///< Includes kOperator, and may change the process.
  kMaintainer = 8,  ///< May handle services and alarms.
  kAdmin = 16,      ///< May do everything, including user management.
};

/// A set of roles.
class Roles {
 public:
  constexpr Roles() = default;
  constexpr Roles(Role role) : bits_(static_cast<std::uint8_t>(role)) {}
  constexpr Roles operator|(Roles other) const { return from_bits(bits_ | other.bits_); }
  static constexpr Roles from_bits(int bits) {
    Roles roles;
    roles.bits_ = static_cast<std::uint8_t>(bits & 31);
    return roles;
  }
  constexpr std::uint8_t bits() const { return bits_; }
  constexpr bool has(Role role) const { return (bits_ & static_cast<std::uint8_t>(role)) != 0; }
  constexpr bool empty() const { return bits_ == 0; }
  bool operator==(const Roles&) const = default;

 private:
  std::uint8_t bits_ = 0;
};

constexpr Roles operator|(Role one, Role other) {
  return Roles(one) | Roles(other);
}

}  // namespace cohort::services::catalog
