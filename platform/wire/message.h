/// A message: a symbol table of named, typed fields (paper section 4.1). A field may hold another
/// message or a list of messages. Sender, group and view are not fields: the platform delivers them
/// with the message, so that they cannot be forged.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace cohort::wire {

class Decoder;
class Encoder;

class Message {
 public:
  using List = std::vector<Message>;
  /// The index of the alternative is the type's number on the wire.
  using Value = std::variant<bool, std::int64_t, double, std::string, Bytes, ProcessId, GroupId,
                             Message, List>;

  Message() = default;
  Message(const Message& other);
  Message(Message&& other) noexcept = default;
  Message& operator=(const Message& other);
  Message& operator=(Message&& other) noexcept;
  ~Message();

  /// Sets or replaces the field `name`.
  /// Requires: `name` has 1 to limits::kNameBytes bytes; at most limits::kMessageFields fields.
  /// Both are asserted, because field names come from the caller's code.
  Message& set(std::string_view name, bool value);
  Message& set(std::string_view name, std::int64_t value);
  Message& set(std::string_view name, int value) { return set(name, std::int64_t{value}); }
  Message& set(std::string_view name, std::uint32_t value) {
    return set(name, std::int64_t{value});
  }
  Message& set(std::string_view name, std::uint64_t value) {
    return set(name, static_cast<std::int64_t>(value));
  }
  Message& set(std::string_view name, double value);
  Message& set(std::string_view name, std::string_view value);
  Message& set(std::string_view name, const char* value) {
    return set(name, std::string_view(value));
  }
  Message& set(std::string_view name, Bytes value);
  Message& set(std::string_view name, ProcessId value);
  Message& set(std::string_view name, GroupId value);
  Message& set(std::string_view name, Message value);
  Message& set(std::string_view name, List value);

  bool has(std::string_view name) const { return find(name) != nullptr; }
  void erase(std::string_view name);
  std::size_t size() const { return fields_.size(); }
  bool empty() const { return fields_.empty(); }

  /// The field's value, or the fallback if it is absent or of another type.
  bool flag(std::string_view name, bool fallback = false) const;
  std::int64_t integer(std::string_view name, std::int64_t fallback = 0) const;
  double real(std::string_view name, double fallback = 0) const;
  std::string text(std::string_view name, std::string_view fallback = {}) const;
  Bytes bytes(std::string_view name) const;
  ProcessId process(std::string_view name) const;
  GroupId group(std::string_view name) const;
  Message message(std::string_view name) const;
  List list(std::string_view name) const;
  /// Return the same as message() and list(), without a copy. The reference is valid until this
  /// message is modified.
  const Message& message_ref(std::string_view name) const&;
  const List& list_ref(std::string_view name) const&;
  void message_ref(std::string_view name) const&& = delete;
  void list_ref(std::string_view name) const&& = delete;

  /// The field's value; null if it is absent.
  const Value* find(std::string_view name) const;

  /// The fields in the order in which they were first set.
  const std::vector<std::pair<std::string, Value>>& fields() const { return fields_; }

  /// Format: platform/wire/message.md.
  Bytes encode() const;
  /// Appends the same bytes to `out`.
  void encode_to(Encoder& out) const;
  /// The length of encode()'s result, computed without encoding.
  std::size_t encoded_size() const;
  /// Errors: kMalformed, kLimit (number of fields, depth, length of a name). Never returns a
  /// partial message.
  static Result<Message> decode(ByteView bytes);

  /// For logs and `--json`: one JSON object, with bytes in hexadecimal and addresses in their text
  /// form.
  std::string to_json() const;

  bool operator==(const Message&) const = default;

 private:
  void read(Decoder& in, std::size_t depth);
  void read_field(Decoder& in, std::string_view name, std::size_t depth);

  std::vector<std::pair<std::string, Value>> fields_;
};

}  // namespace cohort::wire
