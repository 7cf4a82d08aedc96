/// The machine accounts of the interface, as their file holds them: the role of each, and the hash
/// of its token. Pure.
///
/// One account a line: NAME ROLE HASH; the hash is SHA-256 in hexadecimal, which is enough as
/// tokens are 256 random bits (deploy/accounts makes them). Lines that begin with '#' are comments.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"

namespace cohort::services::gateways {

enum class Role : std::uint8_t {
  kReader,    ///< asks
  kOperator,  ///< and changes
};

/// "reader", "operator".
std::optional<Role> parse_role(std::string_view name);

struct Account {
  std::string name;
  Role role = Role::kReader;
  std::string token_hash;
};

class Accounts {
 public:
  static constexpr std::size_t kAccounts = 256;

  /// `file` is for the errors' text. Errors: kInvalidArgument, kLimit: "FILE:LINE: what is wrong;
  /// allowed: what is allowed".
  static Result<Accounts> parse(std::string_view text, std::string_view file);

  /// Null where no account has a token of that hash.
  const Account* find(std::string_view token_hash) const;
  std::size_t size() const { return accounts_.size(); }

 private:
  std::vector<Account> accounts_;
};

}  // namespace cohort::services::gateways
