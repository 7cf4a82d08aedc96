#include "services/running/clock/packet.h"

#include "platform/wire/codec.h"

namespace cohort::services::clock {

using cohort::clock::Answer;
using cohort::clock::Question;

namespace {

constexpr std::uint32_t kMagic = 0x314b4c43;  // "CLK1"
constexpr std::int64_t kWidest = std::int64_t{86'400} * 1'000'000'000;
constexpr std::int64_t kLatest = std::int64_t{8'836'000'000} * 1'000'000'000;

enum class Kind : std::uint8_t { kQuestion = 1, kAnswer = 2, kAnswerWithTime = 3 };

bool is_width(std::int64_t ns) {
  return ns >= 0 && ns <= kWidest;
}

}  // namespace

Bytes encode(const Packet& packet) {
  const auto* const question = std::get_if<Question>(&packet.what);
  const auto* const answer = std::get_if<Answer>(&packet.what);
  Kind kind = Kind::kQuestion;
  if (answer != nullptr) kind = answer->has_time ? Kind::kAnswerWithTime : Kind::kAnswer;
  const bool has_time = kind == Kind::kAnswerWithTime;
  wire::Encoder out;
  out.fixed32(kMagic);
  out.u8(static_cast<std::uint8_t>(kind));
  out.u8(0);
  out.u8(static_cast<std::uint8_t>(packet.from.value));
  out.u8(static_cast<std::uint8_t>(packet.from.value >> 8U));
  out.fixed64(question != nullptr ? question->number : answer->number);
  out.fixed64(
      static_cast<std::uint64_t>(question != nullptr ? question->half_width_ns : answer->doubt_ns));
  out.fixed64(has_time ? static_cast<std::uint64_t>(answer->time.low) : 0);
  out.fixed64(has_time ? static_cast<std::uint64_t>(answer->time.high) : 0);
  out.fixed64(0);  // for later
  return out.take();
}

Result<Packet> decode_packet(ByteView bytes) {
  wire::Decoder in(bytes);
  const std::uint32_t magic = in.fixed32();
  const auto kind = static_cast<Kind>(in.u8());
  in.u8();
  const unsigned low_byte = in.u8();
  const SiteId from{static_cast<std::uint16_t>(low_byte | unsigned{in.u8()} << 8U)};
  const std::uint64_t number = in.fixed64();
  const auto width = static_cast<std::int64_t>(in.fixed64());
  const auto low = static_cast<std::int64_t>(in.fixed64());
  const auto high = static_cast<std::int64_t>(in.fixed64());
  in.fixed64();
  if (const Result<void> done = in.finish(); !done) return std::unexpected(done.error());
  const bool has_time = kind == Kind::kAnswerWithTime;
  const bool is_known = kind == Kind::kQuestion || kind == Kind::kAnswer || has_time;
  const bool is_time = low >= 0 && high >= low && high <= kLatest && high - low <= kWidest;
  if (magic != kMagic || !is_known || !is_width(width) || (has_time && !is_time)) {
    return make_error(Errc::kMalformed, "invalid plant clock packet");
  }
  if (kind == Kind::kQuestion) return Packet{from, Question{number, width}};
  Answer answer{number, has_time, {}, width};
  if (has_time) answer.time = {low, high};
  return Packet{from, answer};
}

}  // namespace cohort::services::clock
