/// Finds the index of a type in a std::variant. Not part of the stable interface.
#pragma once

#include <cstddef>
#include <type_traits>
#include <variant>

namespace cohort {

namespace detail {

template <typename Type, typename... Alternatives>
consteval std::size_t find_alternative(const std::variant<Alternatives...>* /*variant*/) {
  std::size_t index = 0;
  static_cast<void>(((std::is_same_v<Type, Alternatives> || (++index, false)) || ...));
  return index;
}

}  // namespace detail

/// Is satisfied if `Type` is an alternative of `Variant`.
template <typename Type, typename Variant>
concept AlternativeOf =
    detail::find_alternative<Type>(static_cast<Variant*>(nullptr)) < std::variant_size_v<Variant>;

/// The value of `Variant::index()` while the variant holds a `Type`.
template <typename Variant, AlternativeOf<Variant> Type>
inline constexpr std::size_t kVariantIndex =
    detail::find_alternative<Type>(static_cast<Variant*>(nullptr));

}  // namespace cohort
