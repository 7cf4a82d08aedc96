/// Binary serialization (platform/wire/codec.md) from one field list for both reading and writing.
///
///     void fields(auto& io, Of<Hold> auto& x) {  // in Hold's namespace, found by ADL
///       io(x.number, at_most(256, x.reason), at_most(16, x.slots));
///     }
///     ByteWriter{out}(hold);  // appends the fields to an Encoder
///     ByteReader{in}(hold);   // reads them from a Decoder, which fails if a limit is exceeded
///
/// Unsigned integers are varints, signed ones are zig-zag encoded, and 8-bit values and enums take
/// one byte. An optional is a boolean followed by the value, if any. Every list needs a limit, and
/// every enum needs a `last_of(Enum)` function in its namespace. Strings default to the limit for
/// names.
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

#include "platform/base/limits.h"
#include "platform/wire/codec.h"
#include "platform/wire/message.h"

namespace cohort::wire {

/// Matches `Struct` (for reading) and `const Struct` (for writing).
template <typename T, typename Struct>
concept Of = std::same_as<std::remove_const_t<T>, Struct>;

/// A field with an upper bound on its numeric value, string length in bytes, or element count.
template <typename T>
struct AtMost {
  std::uint64_t limit;
  T& value;
};
template <typename T>
AtMost<T> at_most(std::uint64_t limit, T& value) {
  return {limit, value};
}

/// A list whose elements are serialized by `each(io, element)`. Map elements are pairs.
template <typename List, typename Each>
struct Elements {
  std::uint64_t limit;
  List& list;
  Each each;
};
template <typename List, typename Each>
Elements<List, Each> elements(std::uint64_t limit, List& list, Each each) {
  return {limit, list, each};
}

/// Serializes only the values of a map. When reading, `key` extracts each key from its value.
template <typename Map, typename Key>
auto by_key(std::uint64_t limit, Map& map, Key key) {
  return elements(limit, map, [key]<typename Entry>(auto& io, Entry& entry) {
    io(entry.second);
    if constexpr (!std::is_const_v<Entry>) entry.first = std::invoke(key, entry.second);
  });
}

/// An integer stored in exactly four bytes.
template <typename T>
struct Fixed {
  T& value;
};
/// An optional that is serialized with a default value as padding when it is empty.
template <typename T>
struct Padded {
  T& value;
};

template <typename T>
concept ByteList = !std::same_as<T, std::string> && requires(const T& list) { *list.begin(); };

/// Default serializer for list elements.
inline constexpr auto kDefaultElementCodec = [](auto& io, auto& element) { io(element); };

class ByteWriter {
 public:
  explicit ByteWriter(Encoder& out) : out_(out) {}

  void operator()(const auto&... values) { (put(values), ...); }

 private:
  template <typename T>
  void put(const T& value) {
    if constexpr (std::same_as<T, bool>) {
      out_.boolean(value);
    } else if constexpr (std::same_as<T, std::uint8_t> || std::is_enum_v<T>) {
      out_.u8(static_cast<std::uint8_t>(value));
    } else if constexpr (std::unsigned_integral<T>) {
      out_.varint(value);
    } else if constexpr (std::signed_integral<T>) {
      out_.zigzag(value);
    } else if constexpr (std::same_as<T, double>) {
      out_.real(value);
    } else if constexpr (std::same_as<T, std::string>) {
      out_.text(value);
    } else if constexpr (std::same_as<T, ProcessId>) {
      out_.process(value);
    } else if constexpr (std::same_as<T, Message>) {
      out_.bytes(value.encode());
    } else {
      fields(*this, value);
    }
  }
  template <typename T>
  void put(const std::optional<T>& value) {
    out_.boolean(value.has_value());
    if (value) put(*value);
  }
  template <typename T, std::size_t N>
  void put(const std::array<T, N>& values) {
    for (const T& value : values) put(value);
  }
  template <typename First, typename Second>
  void put(const std::pair<First, Second>& value) {
    put(value.first);
    put(value.second);
  }
  template <typename T>
  void put(const AtMost<T>& limited) {
    if constexpr (ByteList<std::remove_const_t<T>>) {
      put(elements(limited.limit, limited.value, kDefaultElementCodec));
    } else {
      put(limited.value);
    }
  }
  template <typename List, typename Each>
  void put(const Elements<List, Each>& all) {
    out_.varint(all.list.size());
    for (const auto& element : all.list) all.each(*this, element);
  }
  template <typename T>
  void put(const Fixed<T>& number) {
    out_.fixed32(number.value);
  }
  template <typename T>
  void put(const Padded<T>& optional) {
    out_.boolean(optional.value.has_value());
    put(optional.value.value_or(typename T::value_type{}));
  }

  Encoder& out_;
};

class ByteReader {
 public:
  /// `text_bytes` is the default length limit for strings.
  explicit ByteReader(Decoder& in, std::size_t text_bytes = limits::kNameBytes)
      : in_(in), text_bytes_(text_bytes) {}

  void operator()(auto&&... values) { (take(values), ...); }

 private:
  template <typename T>
  void take(T& value) {
    if constexpr (std::same_as<T, bool>) {
      value = in_.boolean();
    } else if constexpr (std::is_enum_v<T>) {
      take_number(value, static_cast<std::uint64_t>(last_of(value)));
    } else if constexpr (std::unsigned_integral<T>) {
      take_number(value, std::numeric_limits<T>::max());
    } else if constexpr (std::signed_integral<T>) {
      value = in_.zigzag();
    } else if constexpr (std::same_as<T, double>) {
      value = in_.real();
    } else if constexpr (std::same_as<T, std::string>) {
      value = in_.text(text_bytes_);
    } else if constexpr (std::same_as<T, ProcessId>) {
      value = in_.process();
    } else if constexpr (std::same_as<T, Message>) {
      auto message = Message::decode(in_.bytes(limits::kPayloadBytes));
      if (!message) return in_.fail(message.error().text);
      value = std::move(*message);
    } else {
      fields(*this, value);
    }
  }
  template <typename T>
  void take_number(T& value, std::uint64_t limit) {
    const bool is_byte = sizeof(T) == 1;
    const std::uint64_t read = is_byte ? in_.u8() : in_.varint();
    if (read > limit) return in_.fail("a value is above its limit");
    value = static_cast<T>(read);
  }
  template <typename T>
  void take(std::optional<T>& value) {
    if (in_.boolean()) take(value.emplace());
  }
  template <typename T, std::size_t N>
  void take(std::array<T, N>& values) {
    for (T& value : values) take(value);
  }
  template <typename First, typename Second>
  void take(std::pair<First, Second>& value) {
    take(value.first);
    take(value.second);
  }
  template <typename T>
  void take(AtMost<T>& limited) {
    if constexpr (ByteList<T>) {
      auto all = elements(limited.limit, limited.value, kDefaultElementCodec);
      take(all);
    } else if constexpr (std::same_as<T, std::string>) {
      limited.value = in_.text(limited.limit);
    } else {
      take_number(limited.value, limited.limit);
    }
  }
  template <typename List, typename Each>
  void take(Elements<List, Each>& all) {
    const std::size_t count = in_.count(all.limit);
    for (std::size_t i = 0; i < count && !in_.failed(); ++i) {
      if constexpr (requires { all.list.emplace_back(); }) {
        all.each(*this, all.list.emplace_back());
      } else {
        typename ElementOf<List>::Type element{};
        all.each(*this, element);
        if (!all.list.insert(std::move(element)).second) in_.fail("an element is there twice");
      }
    }
  }
  template <typename T>
  void take(Fixed<T>& number) {
    number.value = in_.fixed32();
  }
  template <typename T>
  void take(Padded<T>& optional) {
    const bool has_value = in_.boolean();
    typename T::value_type value{};
    take(value);
    if (has_value) optional.value = std::move(value);
  }

  /// Mutable element type of a set or map.
  template <typename List>
  struct ElementOf {
    using Type = typename List::key_type;
  };
  template <typename List>
    requires requires { typename List::mapped_type; }
  struct ElementOf<List> {
    using Type = std::pair<typename List::key_type, typename List::mapped_type>;
  };
  Decoder& in_;
  std::size_t text_bytes_;
};

}  // namespace cohort::wire
