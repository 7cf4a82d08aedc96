/// Permissions: the one table of all commands of people and the roles that they need. Commands
/// without a row here are refused to all users.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/wire/message.h"

namespace cohort::services::operators {

enum class Role : std::uint8_t {
  kViewer = 1,      ///< has a name here; may change only the own password
  kOperator = 2,    ///< lots and alarms
  kEngineer = 4,    ///< all of an operator's, and how the plant works
  kMaintainer = 8,  ///< services and alarms
  kAdmin = 16,      ///< everything, users included
};

/// Several of them.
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

/// "operator, maintainer".
std::string to_string(Roles roles);
/// "operator,maintainer". Errors: kInvalidArgument, naming those that there are.
Result<Roles> parse_roles(std::string_view text);

/// One command of people.
struct Permission {
  std::string_view service;  ///< whose command it is
  std::string_view command;
  Roles roles;             ///< any of these may
  bool dangerous = false;  ///< a second person has to approve, if the plant file says so
  std::string_view dangerous_with = {};  ///< only with this flag set; empty: always
};
std::span<const Permission> permissions();

/// The command's name, in the field that its service reads it from.
std::string command_of(std::string_view service, const wire::Message& change);
/// Null: no role may.
const Permission* permission_for(std::string_view service, std::string_view command);
/// Returns the level below which a command must be refused as unknown, because members of releases
/// 0.1 and 0.2 refuse it that way. Returns kFirstLevel for the commands of those releases.
std::uint32_t first_level_of(std::string_view service, std::string_view command);
/// Errors: kRefused; the text says which role is needed.
Result<void> check_roles(Roles roles, std::string_view service, std::string_view command);

}  // namespace cohort::services::operators
