#include "platform/wire/message.h"

#include <algorithm>
#include <tuple>

#include "platform/base/assert.h"
#include "platform/base/limits.h"
#include "platform/wire/codec.h"
#include "platform/wire/encoded_size.h"

namespace cohort::wire {

namespace {

using Fields = std::vector<std::pair<std::string, Message::Value>>;

template <typename T>
T value_or(const Message::Value* value, T fallback) {
  if (value == nullptr) return fallback;
  const T* held = std::get_if<T>(value);
  return held == nullptr ? fallback : *held;
}

template <typename T>
const T& value_or_empty(const Message::Value* value) {
  static const T kEmpty;
  const T* held = std::get_if<T>(value);
  return held == nullptr ? kEmpty : *held;
}

template <typename T, typename... Args>
T& append_field(Fields& fields, std::string_view name, Args&&... args) {
  auto& field = fields.emplace_back(
      std::piecewise_construct, std::forward_as_tuple(name),
      std::forward_as_tuple(std::in_place_type<T>, std::forward<Args>(args)...));
  return *std::get_if<T>(&field.second);
}

template <typename T>
Message& put(Message& self, Fields& fields, std::string_view name, T value) {
  COHORT_ASSERT(!name.empty() && name.size() <= limits::kNameBytes,
                "a field name must be 1 to kNameBytes bytes long");
  const auto found =
      std::find_if(fields.begin(), fields.end(), [&](const auto& f) { return f.first == name; });
  if (found != fields.end()) {
    found->second = std::move(value);
    return self;
  }
  COHORT_ASSERT(fields.size() < limits::kMessageFields,
                "a message must not exceed kMessageFields fields");
  std::string key(name);  // `name` may point into a field that is about to move.
  // Most messages have either one field or several, so skip the small reallocations.
  constexpr std::size_t kTypicalFields = 6;
  if (fields.size() == 1) fields.reserve(kTypicalFields);
  fields.emplace_back(std::move(key), std::move(value));
  return self;
}

template <typename Out>
void write_message(Out& out, const Message& message);

/// `Out` is an Encoder, or an EncodedSize that only counts the bytes.
template <typename Out>
struct ValueWriter {
  Out& out;
  void operator()(bool value) const { out.boolean(value); }
  void operator()(std::int64_t value) const { out.zigzag(value); }
  void operator()(double value) const { out.real(value); }
  void operator()(const std::string& value) const { out.text(value); }
  void operator()(const Bytes& value) const { out.bytes(value); }
  void operator()(ProcessId value) const { out.process(value); }
  void operator()(GroupId value) const { out.group(value); }
  void operator()(const Message& value) const { write_message(out, value); }
  void operator()(const Message::List& value) const {
    out.varint(value.size());
    for (const Message& item : value) write_message(out, item);
  }
};

template <typename Out>
void write_message(Out& out, const Message& message) {
  out.varint(message.size());
  for (const auto& [name, value] : message.fields()) {
    out.text(name);
    out.u8(static_cast<std::uint8_t>(value.index()));
    std::visit(ValueWriter<Out>{out}, value);
  }
}

std::string_view read_text(Decoder& in, std::size_t limit) {
  const ByteView bytes = in.bytes(limit);
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

}  // namespace

// These are defined here so that every program gets fully optimized versions. Of an inline
// function, the linker may choose the copy from a lightly optimized library (cmake/Layers.cmake).
Message::Message(const Message& other) = default;
Message& Message::operator=(const Message& other) = default;
Message& Message::operator=(Message&& other) noexcept = default;
Message::~Message() = default;

void Message::read_field(Decoder& in, std::string_view name, std::size_t depth) {
  switch (in.u8()) {
    case 0:
      append_field<bool>(fields_, name, in.boolean());
      return;
    case 1:
      append_field<std::int64_t>(fields_, name, in.zigzag());
      return;
    case 2:
      append_field<double>(fields_, name, in.real());
      return;
    case 3:
      append_field<std::string>(fields_, name, read_text(in, in.left()));
      return;
    case 4: {
      const ByteView view = in.bytes(in.left());
      append_field<Bytes>(fields_, name, view.begin(), view.end());
      return;
    }
    case 5:
      append_field<ProcessId>(fields_, name, in.process());
      return;
    case 6:
      append_field<GroupId>(fields_, name, in.group());
      return;
    case 7:
      append_field<Message>(fields_, name).read(in, depth + 1);
      return;
    case 8: {
      List& items = append_field<List>(fields_, name);
      const std::size_t count = in.count(in.left());
      while (items.size() < count && !in.failed()) items.emplace_back().read(in, depth + 1);
      return;
    }
    default:
      in.fail("a field has an unknown type");
      return;
  }
}

void Message::read(Decoder& in, std::size_t depth) {
  if (depth > limits::kMessageDepth) {
    in.fail("a message is nested too deep");
    return;
  }
  const std::size_t count = in.count(limits::kMessageFields);
  fields_.reserve(count);
  for (std::size_t i = 0; i < count && !in.failed(); ++i) {
    const std::string_view name = read_text(in, limits::kNameBytes);
    if (name.empty() || has(name)) {
      in.fail("a field has no name or the name of another field");
      return;
    }
    read_field(in, name, depth);
  }
}

Message& Message::set(std::string_view name, bool value) {
  return put(*this, fields_, name, value);
}
Message& Message::set(std::string_view name, std::int64_t value) {
  return put(*this, fields_, name, value);
}
Message& Message::set(std::string_view name, double value) {
  return put(*this, fields_, name, value);
}
Message& Message::set(std::string_view name, std::string_view value) {
  return put(*this, fields_, name, std::string(value));
}
Message& Message::set(std::string_view name, Bytes value) {
  return put(*this, fields_, name, std::move(value));
}
Message& Message::set(std::string_view name, ProcessId value) {
  return put(*this, fields_, name, value);
}
Message& Message::set(std::string_view name, GroupId value) {
  return put(*this, fields_, name, value);
}
Message& Message::set(std::string_view name, Message value) {
  return put(*this, fields_, name, std::move(value));
}
Message& Message::set(std::string_view name, List value) {
  return put(*this, fields_, name, std::move(value));
}

void Message::erase(std::string_view name) {
  std::erase_if(fields_, [&](const auto& field) { return field.first == name; });
}

const Message::Value* Message::find(std::string_view name) const {
  for (const auto& [key, value] : fields_) {
    // Keys are never empty, and most differ in their length or first character.
    if (key.size() == name.size() && key.front() == name.front() && key == name) return &value;
  }
  return nullptr;
}

bool Message::flag(std::string_view name, bool fallback) const {
  return value_or<bool>(find(name), fallback);
}
std::int64_t Message::integer(std::string_view name, std::int64_t fallback) const {
  return value_or<std::int64_t>(find(name), fallback);
}
double Message::real(std::string_view name, double fallback) const {
  return value_or<double>(find(name), fallback);
}
std::string Message::text(std::string_view name, std::string_view fallback) const {
  const std::string* const held = std::get_if<std::string>(find(name));
  return held == nullptr ? std::string(fallback) : *held;
}
Bytes Message::bytes(std::string_view name) const {
  return value_or<Bytes>(find(name), {});
}
ProcessId Message::process(std::string_view name) const {
  return value_or<ProcessId>(find(name), {});
}
GroupId Message::group(std::string_view name) const {
  return value_or<GroupId>(find(name), {});
}
Message Message::message(std::string_view name) const {
  return value_or<Message>(find(name), {});
}
Message::List Message::list(std::string_view name) const {
  return value_or<List>(find(name), {});
}
const Message& Message::message_ref(std::string_view name) const& {
  return value_or_empty<Message>(find(name));
}
const Message::List& Message::list_ref(std::string_view name) const& {
  return value_or_empty<List>(find(name));
}

Bytes Message::encode() const {
  Encoder out;
  encode_to(out);
  return out.take();
}

void Message::encode_to(Encoder& out) const {
  write_message(out, *this);
}

std::size_t Message::encoded_size() const {
  EncodedSize size;
  write_message(size, *this);
  return size.total();
}

Result<Message> Message::decode(ByteView bytes) {
  Decoder in(bytes);
  Message message;
  message.read(in, 1);
  if (auto done = in.finish(); !done) return std::unexpected(done.error());
  return message;
}

}  // namespace cohort::wire
