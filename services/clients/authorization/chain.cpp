#include "services/clients/authorization/chain.h"

#include <fmt/format.h>

#include <charconv>

#include "services/clients/authorization/seal.h"

namespace cohort::services::operators {

namespace {

constexpr std::size_t kHashDigits = 2 * kHashBytes;

std::uint64_t number_of(std::string_view json) {
  constexpr std::string_view kBegin = "{\"number\":";
  std::uint64_t number = 0;
  if (json.starts_with(kBegin)) {
    std::from_chars(json.data() + kBegin.size(), json.data() + json.size(), number);
  }
  return number;
}

}  // namespace

Bytes chained(const Bytes& before, const std::string& json) {
  const std::string text = to_hex(before) + json;
  return sha256(ByteView(reinterpret_cast<const std::uint8_t*>(text.data()), text.size()));
}

Result<void> ChainCheck::next(std::string_view line) {
  const std::size_t tail = kHashField.size() + kHashDigits + 2;
  const std::uint64_t number = number_of(line);
  const auto broken = [&](std::string_view why) {
    return make_error(Errc::kCorrupt,
                      fmt::format("record {} {}", number != 0 ? number : last_ + 1, why));
  };
  if (number == 0 || line.size() < tail ||
      line.substr(line.size() - tail, kHashField.size()) != kHashField) {
    return broken("is malformed: it must start with a number and end with a hash");
  }
  const std::string json = std::string(line.substr(0, line.size() - tail)) + "}";
  const auto hash = from_hex(line.substr(line.size() - kHashDigits - 2, kHashDigits));
  if (!hash) return broken("has no hash");
  if (!hash_.empty() && number != last_ + 1) {
    return broken(fmt::format("follows record {}: the records in between are missing", last_));
  }
  const bool first = number == 1;
  if ((first || !hash_.empty()) && chained(first ? Bytes(kHashBytes) : hash_, json) != *hash) {
    return broken("or the one before it has been changed (hash mismatch)");
  }
  hash_ = *hash;
  last_ = number;
  ++records_;
  return {};
}

}  // namespace cohort::services::operators
