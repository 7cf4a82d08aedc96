#include "services/running/gateways/mes/accounts.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace cohort::services::gateways {
namespace {

constexpr std::size_t kHashDigits = 64;
constexpr std::size_t kNameBytes = 64;

bool is_hash(std::string_view text) {
  return text.size() == kHashDigits &&
         text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

Result<Account> parse_line(const std::string& line) {
  std::istringstream words(line);
  Account account;
  std::string role;
  std::string rest;
  words >> account.name >> role >> account.token_hash;
  const auto known = parse_role(role);
  if (account.name.size() > kNameBytes || !is_hash(account.token_hash) || words >> rest) {
    return make_error(Errc::kInvalidArgument, "invalid account line; expected NAME ROLE HASH");
  }
  if (!known) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("'{}' is not a role; allowed: reader, operator", role));
  }
  account.role = *known;
  return account;
}

}  // namespace

std::optional<Role> parse_role(std::string_view name) {
  if (name == "reader") return Role::kReader;
  if (name == "operator") return Role::kOperator;
  return std::nullopt;
}

Result<Accounts> Accounts::parse(std::string_view text, std::string_view file) {
  Accounts read;
  std::istringstream lines{std::string(text)};
  std::size_t number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    const std::size_t first = line.find_first_not_of(" \t\r");
    if (first == std::string::npos || line[first] == '#') continue;
    Result<Account> account = parse_line(line);
    if (account && read.accounts_.size() == kAccounts) {
      account =
          make_error(Errc::kLimit, fmt::format("too many accounts; the maximum is {}", kAccounts));
    }
    const bool is_known = account && std::ranges::any_of(read.accounts_, [&](const Account& other) {
                            return other.name == account->name;
                          });
    if (is_known) {
      account =
          make_error(Errc::kInvalidArgument, fmt::format("duplicate account '{}'", account->name));
    }
    if (!account) {
      return make_error(account.error().code,
                        fmt::format("{}:{}: {}", file, number, account.error().text));
    }
    read.accounts_.push_back(std::move(*account));
  }
  return read;
}

const Account* Accounts::find(std::string_view token_hash) const {
  const auto found = std::ranges::find(accounts_, token_hash, &Account::token_hash);
  return found == accounts_.end() ? nullptr : &*found;
}

}  // namespace cohort::services::gateways
