#include "services/running/gateways/adapters/account_file.h"

#include <fmt/format.h>
#include <openssl/evp.h>

#include <array>
#include <cerrno>
#include <fstream>
#include <iterator>

#include "platform/net/runtime.h"

namespace cohort::services::gateways {

std::string hash_of(std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned int size = 0;
  EVP_Digest(text.data(), text.size(), digest.data(), &size, EVP_sha256(), nullptr);
  std::string digits;
  for (unsigned int i = 0; i < size; ++i) digits += fmt::format("{:02x}", digest.at(i));
  return digits;
}

const Accounts& AccountFile::current() {
  const MonotonicTime now = net::Runtime::now();
  if (now < next_look_) return accounts_;
  next_look_ = now + seconds(1);
  std::error_code absent;
  const auto size = std::filesystem::file_size(path_, absent);
  std::string stamp = "none";
  if (!absent) {
    const auto changed = std::filesystem::last_write_time(path_, absent);
    stamp = fmt::format("{} {}", changed.time_since_epoch().count(), size);
  }
  if (stamp != stamp_) {
    stamp_ = std::move(stamp);
    read();
  }
  return accounts_;
}

void AccountFile::read() {
  std::ifstream file(path_, std::ios::binary);
  file.peek();  // A folder can be opened; only reading it fails.
  if (!file) {
    const std::string cause = std::generic_category().message(errno);
    accounts_ = {};
    return log_(
        fmt::format("cannot read {}, so all accounts are disabled: {}", path_.string(), cause));
  }
  const std::string text{std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
  auto accounts = Accounts::parse(text, path_.string());
  if (!accounts) return log_(accounts.error().text + "; keeping the previous accounts");
  accounts_ = std::move(*accounts);
  log_(fmt::format("loaded {} accounts from {}", accounts_.size(), path_.string()));
}

}  // namespace cohort::services::gateways
