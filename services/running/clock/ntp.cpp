#include "services/running/clock/ntp.h"

namespace cohort::services::clock {

namespace {

constexpr std::uint8_t kClient = 3;
constexpr std::uint8_t kServer = 4;
constexpr std::uint8_t kVersion = 4;
constexpr std::uint8_t kStrata = 15;
constexpr std::size_t kRootDelayAt = 4;
constexpr std::size_t kRootDispersionAt = 8;
constexpr std::size_t kReferenceAt = 12;
constexpr std::size_t kOriginAt = 24;
constexpr std::size_t kTransmitAt = 40;
constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kFrom1900To1970 = 2'208'988'800;
/// No server is of use that does not know the time better.
constexpr std::int64_t kWorst = 16 * kSecond;
constexpr std::int64_t kUtcDay = 86'400 * kSecond;
constexpr std::int64_t kLeapMargin = 2 * kSecond;

std::uint64_t number_at(ByteView bytes, std::size_t at, std::size_t length) {
  std::uint64_t number = 0;
  for (const std::uint8_t byte : bytes.subspan(at, length)) number = number << 8U | byte;
  return number;
}

/// Seconds in 16.16 bits.
std::int64_t length_at(ByteView bytes, std::size_t at) {
  return static_cast<std::int64_t>(number_at(bytes, at, 4)) * kSecond >> 16;
}

/// Seconds since 1900 in 32.32 bits, which begin anew in 2036.
std::int64_t moment_at(ByteView bytes, std::size_t at) {
  auto seconds = static_cast<std::int64_t>(number_at(bytes, at, 4));
  if (seconds < std::int64_t{1} << 31) seconds += std::int64_t{1} << 32;
  const auto part = static_cast<std::int64_t>(number_at(bytes, at + 4, 4));
  return (seconds - kFrom1900To1970) * kSecond + (part * kSecond >> 32);
}

}  // namespace

Bytes encode_ntp_question(std::uint64_t number) {
  Bytes bytes(kNtpBytes);
  bytes[0] = kVersion << 3U | kClient;
  for (std::size_t i = 0; i < 8; ++i) {
    bytes[kTransmitAt + i] = static_cast<std::uint8_t>(number >> (56 - 8 * i));
  }
  return bytes;
}

std::optional<NtpRefusal> decode_ntp_refusal(ByteView bytes) {
  const bool is_one = bytes.size() >= kNtpBytes && (bytes[0] & 7U) == kServer && bytes[1] == 0;
  if (!is_one) return std::nullopt;
  NtpRefusal refusal{number_at(bytes, kOriginAt, 8), {}};
  for (const std::uint8_t letter : bytes.subspan(kReferenceAt, 4)) {
    if (letter >= 'A' && letter <= 'Z') refusal.code += static_cast<char>(letter);
  }
  return refusal;
}

Result<NtpAnswer> decode_ntp_answer(ByteView bytes) {
  if (bytes.size() < kNtpBytes || (bytes[0] & 7U) != kServer) {
    return make_error(Errc::kMalformed, "not a valid NTP reply");
  }
  NtpAnswer answer;
  answer.number = number_at(bytes, kOriginAt, 8);
  answer.stratum = bytes[1];
  answer.follows = static_cast<std::uint32_t>(number_at(bytes, kReferenceAt, 4));
  if (answer.stratum == 0)
    return make_error(Errc::kRefused, "the time server is rate-limiting requests");
  const unsigned leap = bytes[0] >> 6U;
  const std::int64_t error =
      length_at(bytes, kRootDelayAt) / 2 + length_at(bytes, kRootDispersionAt) + 1'000;
  if (leap == 3 || answer.stratum > kStrata || error > kWorst) {
    return make_error(Errc::kRefused, "the time server is not synchronized");
  }
  if (number_at(bytes, kTransmitAt, 8) == 0) {
    return make_error(Errc::kMalformed, "the time server's reply has no transmit time");
  }
  const std::int64_t moment = moment_at(bytes, kTransmitAt);
  // Servers announce a leap second up to a month ahead. Only the time around it is ambiguous.
  if (leap != 0 && (moment + kLeapMargin) % kUtcDay < 2 * kLeapMargin) {
    return make_error(Errc::kRefused, "the time server is applying a leap second");
  }
  answer.time = {moment - error, moment + error};
  return answer;
}

}  // namespace cohort::services::clock
