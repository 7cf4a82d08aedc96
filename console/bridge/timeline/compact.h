/// Compact binary encoding for aggregates of numbers, strings, pairs, lists and maps. Each string
/// is stored once, in a separate table. The encoding is not stable: only the program that packed a
/// value can unpack it.
#pragma once

#include <QByteArray>
#include <QHash>
#include <QList>
#include <QStringList>
#include <boost/pfr/core.hpp>
#include <cstring>
#include <string>
#include <type_traits>
#include <vector>

#include "console/models/common/compact_string.h"
#include "console/models/common/generate_list.h"

namespace cohort::console {

/// Interned strings, numbered in insertion order. Number 0 is the empty string.
class TextTable {
 public:
  TextTable() : texts_{QString()} {}
  /// Creates a read-only table from the texts() of another table.
  explicit TextTable(QStringList texts) : texts_(std::move(texts)) {}

  qint64 numberOf(const QString& text) {
    if (text.isEmpty()) return 0;
    const auto known = numbers_.constFind(text);
    if (known != numbers_.constEnd()) return *known;
    texts_.append(text);
    return *numbers_.insert(text, texts_.size() - 1);
  }
  const QStringList& texts() const { return texts_; }

 private:
  QStringList texts_;
  QHash<QString, qint64> numbers_;
};

template <typename T>
concept PackedText = std::is_same_v<T, QString> || std::is_same_v<T, CompactString>;
template <typename T>
concept PackedPair = requires { typename T::first_type; };
template <typename T>
concept PackedList = requires(T& list) { list.append(list.first()); } ||
                     std::is_same_v<T, std::vector<typename T::value_type>>;
template <typename T>
concept PackedMap = requires { typename T::mapped_type; };

class Packer {
 public:
  /// Appends to `bytes` and `texts`, which must outlive the packer.
  Packer(QByteArray& bytes, TextTable& texts) : bytes_(bytes), texts_(texts) {}

  template <typename T>
  void put(const T& value) {
    if constexpr (std::is_enum_v<T> || std::is_integral_v<T>) {
      putNumber(static_cast<qint64>(value));
    } else if constexpr (std::is_floating_point_v<T>) {
      bytes_.append(reinterpret_cast<const char*>(&value), sizeof value);
    } else if constexpr (PackedText<T>) {
      putNumber(texts_.numberOf(value));
    } else if constexpr (std::is_same_v<T, QByteArray>) {
      putNumber(value.size());
      bytes_.append(value);
    } else if constexpr (std::is_same_v<T, std::string>) {
      put(QString::fromStdString(value));
    } else if constexpr (PackedPair<T>) {
      put(value.first);
      put(value.second);
    } else if constexpr (PackedList<T> || PackedMap<T>) {
      putNumber(static_cast<qint64>(value.size()));
      for (const auto& item : value) put(item);
    } else if constexpr (!std::is_empty_v<T>) {
      boost::pfr::for_each_field(value, [this](const auto& field) { this->put(field); });
    }
  }

 private:
  /// Writes a zigzag varint, so that small values of either sign take one byte.
  void putNumber(qint64 value) {
    auto rest = (static_cast<quint64>(value) << 1) ^ static_cast<quint64>(value >> 63);
    for (; rest >= 0x80; rest >>= 7) bytes_.append(static_cast<char>(rest | 0x80));
    bytes_.append(static_cast<char>(rest));
  }

  QByteArray& bytes_;
  TextTable& texts_;
};

class Unpacker {
 public:
  /// Requires: values are read in the order in which a Packer wrote them.
  Unpacker(const char* at, const QStringList& texts) : at_(at), texts_(texts) {}

  template <typename T>
  void take(T& value) {
    if constexpr (std::is_enum_v<T> || std::is_integral_v<T>) {
      value = static_cast<T>(takeNumber());
    } else if constexpr (std::is_floating_point_v<T>) {
      std::memcpy(&value, at_, sizeof value);
      at_ += sizeof value;
    } else if constexpr (PackedText<T>) {
      const qint64 number = takeNumber();
      if (number > 0) value = texts_.at(number);
    } else if constexpr (std::is_same_v<T, QByteArray>) {
      const qint64 size = takeNumber();
      value = QByteArray(at_, size);
      at_ += size;
    } else if constexpr (std::is_same_v<T, std::string>) {
      value = texts_.value(takeNumber()).toStdString();
    } else if constexpr (PackedMap<T>) {
      QList<std::pair<typename T::key_type, typename T::mapped_type>> items;
      takeList(items);
      value = T(items.cbegin(), items.cend());
    } else if constexpr (PackedPair<T>) {
      take(value.first);
      take(value.second);
    } else if constexpr (PackedList<T>) {
      takeList(value);
    } else if constexpr (!std::is_empty_v<T>) {
      boost::pfr::for_each_field(value, [this](auto& field) { this->take(field); });
    }
  }
  /// Returns the read position.
  const char* at() const { return at_; }

 private:
  template <typename T>
  void takeList(QList<T>& list) {
    list = generateList<T>(takeNumber(), [this](T& item) { this->take(item); });
  }
  template <typename T>
  void takeList(std::vector<T>& list) {
    list.resize(static_cast<std::size_t>(takeNumber()));
    for (T& item : list) take(item);
  }
  template <typename List>
  void takeList(List& list) {
    const qint64 size = takeNumber();
    list = {};
    if constexpr (requires { list.reserve(size); }) list.reserve(size);
    for (qint64 taken = 0; taken < size; ++taken) {
      typename List::value_type item{};
      take(item);
      list.append(std::move(item));
    }
  }

  qint64 takeNumber() {
    quint64 value = 0;
    int shift = 0;
    for (; (*at_ & 0x80) != 0; ++at_, shift += 7) value |= quint64(*at_ & 0x7f) << shift;
    value |= quint64(*at_++) << shift;
    return static_cast<qint64>(value >> 1) ^ -static_cast<qint64>(value & 1);
  }

  const char* at_;
  const QStringList& texts_;
};

}  // namespace cohort::console
